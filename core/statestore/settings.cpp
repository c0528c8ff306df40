// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/settings.h"

#include "core/base/names.h"
#include "core/yaml/record.h"

#include <QDir>
#include <QUrl>

#include <limits>

using namespace Qt::StringLiterals;
using csis::yaml::Record;

namespace csis::statestore {
namespace {

constexpr qint64 mebi = qint64(1) << 20;
constexpr qint64 largestStateEver = 1024; // MB; a cipher takes no more at once than fits an int

// Reads one mapping: each key is asked for, and what is left over is unknown.
class Section
{
public:
    Section(const Record &record, QString name, QString folder) : m_record(record), m_name(std::move(name)), m_folder(std::move(folder))
    {
        if (!record.isMap())
            fail(u"config.value"_s, u"%1 must be a mapping"_s.arg(m_name.isEmpty() ? u"the configuration"_s : m_name));
    }

    const Record &take(const QString &key)
    {
        m_known.append(key);
        return m_record[key];
    }
    void text(const QString &key, QString &into)
    {
        if (const Record &value = take(key); value.isText())
            into = value.text();
        else if (!value.isNull())
            fail(u"config.value"_s, u"%1 must be a string"_s.arg(place(key)));
    }
    void path(const QString &key, QString &into)
    {
        text(key, into);
        if (!into.isEmpty())
            into = QDir::cleanPath(QDir(m_folder).filePath(into));
    }
    template<class T> void number(const QString &key, T &into, qint64 least, qint64 most)
    {
        const Record &value = take(key);
        if (value.isNull())
            return;
        bool isNumber = false;
        const qint64 read = value.text().toLongLong(&isNumber);
        if (!isNumber || read < least || read > most)
            return fail(u"config.value"_s, u"%1 must be an integer from %2 to %3"_s.arg(place(key)).arg(least).arg(most));
        into = T(read);
    }
    void flag(const QString &key, bool &into)
    {
        const Record &value = take(key);
        if (!value.isNull() && value.text() != "true"_L1 && value.text() != "false"_L1)
            return fail(u"config.value"_s, u"%1 must be true or false"_s.arg(place(key)));
        into = value.boolean(into);
    }
    void list(const QString &key, QStringList &into)
    {
        const Record &value = take(key);
        if (!value.isNull() && !value.isList())
            return fail(u"config.value"_s, u"%1 must be a list"_s.arg(place(key)));
        for (const Record &one : value.list())
            into.append(one.text());
    }
    void url(const QString &key, QString &into)
    {
        text(key, into);
        while (into.endsWith(u'/'))
            into.chop(1);
        const QUrl url(into, QUrl::StrictMode);
        require((url.scheme() == "http"_L1 || url.scheme() == "https"_L1) && !url.host().isEmpty() && url.userInfo().isEmpty() && !url.hasQuery(),
                key, u"must be an http:// or https:// URL without credentials or a query"_s);
    }
    void require(bool holds, const QString &key, const QString &rule)
    {
        if (!holds)
            fail(u"config.value"_s, place(key) + u' ' + rule);
    }
    // Reads an optional nested mapping.
    template<class T> void nested(const QString &key, T &into, void (*read)(Section &, T &))
    {
        const Record &value = take(key);
        if (value.isNull())
            return;
        Section inner(value, place(key), m_folder);
        read(inner, into);
        if (const Error error = inner.end(); !error.id.isEmpty())
            fail(error.id, error.message);
    }
    void fail(const QString &id, const QString &message)
    {
        if (m_error.id.isEmpty())
            m_error = {id, message};
    }
    Error end()
    {
        for (const auto &[key, value] : m_record.map()) {
            if (m_known.contains(key))
                continue;
            const QStringList near = didYouMean(key, m_known);
            fail(u"config.key"_s, u"%1 is unknown%2"_s.arg(place(key), near.isEmpty() ? QString() : u"; did you mean %1?"_s.arg(near.front())));
        }
        return m_error;
    }

private:
    QString place(const QString &key) const { return m_name.isEmpty() ? key : m_name + u'.' + key; }

    const Record &m_record;
    QString m_name;
    QString m_folder;
    QStringList m_known;
    Error m_error;
};

Result<ListenSettings> readListen(const Record &record, const QString &folder)
{
    ListenSettings one;
    Section section(record, u"listen"_s, folder);
    section.text(u"address"_s, one.address);
    section.number(u"port"_s, one.port, 0, std::numeric_limits<quint16>::max());
    section.path(u"certificate"_s, one.certificate);
    section.path(u"key"_s, one.key);
    section.path(u"client_ca"_s, one.clientCa);
    section.list(u"sources"_s, one.sources);
    section.list(u"client_spiffe_ids"_s, one.clientSpiffeIds);
    static const QRegularExpression spiffeId(u"\\Aspiffe://[a-z0-9._-]+(/[A-Za-z0-9._-]+)*\\z"_s);
    for (const QString &id : std::as_const(one.clientSpiffeIds)) {
        section.require(spiffeId.match(id).hasMatch(), u"client_spiffe_ids"_s, u"must list IDs such as spiffe://example.org/ci"_s);
        section.require(!one.clientCa.isEmpty(), u"client_spiffe_ids"_s, u"requires client_ca, the trust bundle"_s);
    }
    if (one.certificate.isEmpty() != one.key.isEmpty() || (!one.clientCa.isEmpty() && one.isPlain()))
        section.fail(u"config.value"_s, u"listen: certificate and key must be set together, and client_ca requires both"_s);
    if (const Error error = section.end(); !error.id.isEmpty())
        return std::unexpected(error);
    return one;
}

void readPostgreSql(Section &section, PostgreSqlSettings &settings)
{
    section.text(u"connection"_s, settings.connection);
    section.path(u"password_file"_s, settings.passwordFile);
    section.number(u"connections"_s, settings.connections, 1, 32);
    section.number(u"timeout_seconds"_s, settings.timeoutSeconds, 1, 3600);
    section.require(!settings.connection.isEmpty(), u"connection"_s, u"is required"_s);
}

void readVault(Section &section, VaultSettings &settings)
{
    section.url(u"address"_s, settings.address);
    section.path(u"token_file"_s, settings.tokenFile);
    section.path(u"ca_file"_s, settings.caFile);
    section.text(u"namespace"_s, settings.nameSpace);
    section.text(u"mount"_s, settings.mount);
    section.text(u"user"_s, settings.user);
    section.text(u"path"_s, settings.path);
    section.text(u"field"_s, settings.field);
    section.number(u"refresh_seconds"_s, settings.refreshSeconds, 1, 86400);
    section.require(!settings.tokenFile.isEmpty(), u"token_file"_s, u"is required"_s);
}

void readBucket(Section &section, BucketSettings &settings)
{
    section.text(u"name"_s, settings.name);
    section.text(u"endpoint"_s, settings.endpoint);
    if (!settings.endpoint.isEmpty())
        section.url(u"endpoint"_s, settings.endpoint);
    section.text(u"region"_s, settings.region);
    section.text(u"prefix"_s, settings.prefix);
    section.path(u"ca_file"_s, settings.caFile);
    section.text(u"vault_path"_s, settings.vaultPath);
    section.number(u"keep"_s, settings.keep, 0, 100000);
    static const QRegularExpression name(u"\\A\\w[\\w.-]*\\z"_s);
    static const QRegularExpression prefix(u"\\A(\\w[\\w.-]*+/?)*\\z"_s);
    section.require(name.match(settings.name).hasMatch(), u"name"_s, u"must be the name of a bucket"_s);
    section.require(name.match(settings.region).hasMatch(), u"region"_s, u"must be the name of a region"_s);
    section.require(prefix.match(settings.prefix).hasMatch(), u"prefix"_s, u"must be a relative path of letters, digits, '.', '_' and '-'"_s);
}

void readServices(Section &section, ServerSettings &settings)
{
    section.nested(u"postgresql"_s, settings.postgreSql, readPostgreSql);
    section.nested(u"vault"_s, settings.vault, readVault);
    section.nested(u"backup_bucket"_s, settings.bucket, readBucket);
    QString store = u"directory"_s;
    section.text(u"store"_s, store);
    section.require(store == "directory"_L1 || store == "postgresql"_L1, u"store"_s, u"must be directory or postgresql"_s);
    if (store == "postgresql"_L1) {
        settings.store = StoreKind::PostgreSql;
        section.require(!settings.postgreSql.connection.isEmpty(), u"postgresql.connection"_s, u"is required with store: postgresql"_s);
    }
    section.require(settings.bucket.vaultPath.isEmpty() || !settings.vault.address.isEmpty(), u"backup_bucket.vault_path"_s,
                    u"requires the vault section"_s);
}

void readLimits(const Record &record, Limits &limits, Section &whole)
{
    if (record.isNull())
        return;
    Section section(record, u"limits"_s, {});
    const auto seconds = [&section](const QString &key, std::chrono::seconds &into) {
        qint64 count = into.count();
        section.number(key, count, 1, 86400);
        into = std::chrono::seconds(count);
    };
    qint64 state = limits.largestState / mebi;
    qint64 bodies = limits.bodiesAtOnce / mebi;
    section.number(u"state_mb"_s, state, 1, largestStateEver);
    section.number(u"bodies_mb"_s, bodies, 1, largestStateEver * 1024);
    limits.largestState = state * mebi;
    limits.bodiesAtOnce = std::max(bodies, state) * mebi;
    section.number(u"connections"_s, limits.connections, 1, 1000000);
    seconds(u"head_seconds"_s, limits.head);
    seconds(u"idle_seconds"_s, limits.idle);
    seconds(u"stalled_seconds"_s, limits.stalled);
    seconds(u"stop_seconds"_s, limits.stop);
    if (const Error error = section.end(); !error.id.isEmpty())
        whole.fail(error.id, error.message);
}

} // namespace

Result<ServerSettings> readSettings(QByteArrayView text, const QString &folder)
{
    const Result<Record> record = yaml::readRecord(text);
    if (!record)
        return failure(u"config.syntax"_s, record.error().message);
    ServerSettings settings;
    Section section(*record, {}, folder);
    section.path(u"data"_s, settings.data);
    section.path(u"key_file"_s, settings.keyFile);
    section.text(u"key_credential"_s, settings.keyCredential);
    section.require(!settings.keyCredential.contains(u'/'), u"key_credential"_s, u"must be a credential name, not a path"_s);
    readServices(section, settings);
    section.path(u"passwords"_s, settings.passwords);
    section.path(u"log"_s, settings.log);
    section.flag(u"upper_case"_s, settings.upperCase);
    section.flag(u"create_store"_s, settings.createsStore);
    section.flag(u"force_unlock"_s, settings.forceUnlock);
    section.number(u"versions"_s, settings.versions, 0, 100000);
    section.list(u"backup_recipients"_s, settings.backupRecipients);
    QString secret = QString::fromUtf8(settings.idSecret);
    section.text(u"id_secret"_s, secret);
    settings.idSecret = secret.toUtf8();
    for (const auto &[user, file] : section.take(u"own_passwords"_s).map())
        settings.ownPasswords.insert(user, QDir::cleanPath(QDir(folder).filePath(file.text())));
    readLimits(section.take(u"limits"_s), settings.limits, section);

    for (const Record &one : section.take(u"listen"_s).list()) {
        if (const Result<ListenSettings> listen = readListen(one, folder))
            settings.listen.append(*listen);
        else
            section.fail(listen.error().id, listen.error().message);
    }
    if (const Record &access = section.take(u"access"_s); !access.isNull()) {
        if (const Result<AccessRules> rules = AccessRules::read(access, settings.upperCase))
            settings.access = *rules;
        else
            section.fail(rules.error().id, rules.error().message);
    }
    QStringList unlocked{u"project1/example-hosting-provider-addresses"_s};
    settings.writesNeverLocked = !section.take(u"write_without_lock"_s).isList();
    if (!settings.writesNeverLocked)
        unlocked.clear();
    section.list(u"write_without_lock"_s, unlocked);
    for (const QString &one : std::as_const(unlocked)) {
        const Result<Pattern> pattern = Pattern::read(one);
        if (const auto possible = pattern.and_then([&](const Pattern &read) { return read.checkAsPath(settings.upperCase); }))
            settings.writeWithoutLock.append(*pattern);
        else
            section.fail(possible.error().id, u"write_without_lock: "_s + possible.error().message);
    }
    if (settings.data.isEmpty())
        section.fail(u"config.value"_s, u"data is missing; set it to the directory for states and locks"_s);
    if (settings.passwords.isEmpty() && settings.ownPasswords.isEmpty())
        section.fail(u"config.value"_s, u"passwords is missing; set it to the file of user:hash lines"_s);
    if (settings.listen.isEmpty())
        section.fail(u"config.value"_s, u"listen is missing; add at least one address and port"_s);
    if (settings.keyFile.isEmpty())
        settings.keyFile = settings.data + u"/state.key"_s;
    if (const Error error = section.end(); !error.id.isEmpty())
        return std::unexpected(error);
    return settings;
}

} // namespace csis::statestore
