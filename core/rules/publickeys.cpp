// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/publickeys.h"

#include "core/base/encoding.h"
#include "core/meta/resources.h"
#include "core/rules/findings.h"
#include "core/rules/keyreader.h"
#include "core/rules/mending.h"
#include "core/terraform/sources.h"

#include <QCryptographicHash>
#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

bool isKeyPath(const QString &text)
{
    static const QRegularExpression path(
        uR"(\A(?!.* AAAA)(?:(?:~|\$HOME|\$\{HOME\}|\.{0,2})/.+|.+\.pub|.*\.ssh[/\\].+|id_\w+)\z)"_s);
    return path.match(text).hasMatch();
}

QString publicFileOf(const QString &path)
{
    return path.endsWith(".pub"_L1) ? path : QString(path + u".pub"_s);
}

void checkKeysAreComplete(const Subject &subject, Findings &findings)
{
    const auto check = [&](const model::ItemRef &item, const QString &list, const QStringList &keys) {
        for (qsizetype i = 0; i < keys.size(); ++i) {
            if (!publicKeyFault(keys[i]).isEmpty())
                continue;
            const QString path = item == terraform::settingsRef() ? list : u"%1[%2]"_s.arg(list).arg(i);
            if (const QString cause = whyKeyIsUnusable(keys[i]); !cause.isEmpty())
                findings.add(item, path,
                             RuleText::tr("Nobody can log in with key %1 of `%2`. %3")
                                 .arg(QString::number(i + 1), list, cause));
            else if (!isCompleteKey(keys[i]))
                findings.add(item, path,
                             RuleText::tr("key %1 of `%2` is cut off or damaged, so nobody can log in with "
                                          "it; paste the whole line of the .pub file")
                                 .arg(i + 1)
                                 .arg(list));
        }
    };
    const config::Configuration &configuration = subject.configuration;
    for (const model::User &user : configuration.users)
        check(user.ref(), u"public_keys"_s, user.publicKeys);
    check(terraform::settingsRef(), u"admin_public_keys"_s, configuration.settings.config.adminPublicKeys);
    for (const config::BuilderPtr &builder : configuration.builders.value(config::BuilderClass::Os)) {
        if (const auto *os = dynamic_cast<const model::OsBuilder *>(builder.get()))
            check(os->ref(), u"admin_public_keys"_s, os->adminPublicKeys);
    }
}

// A project in which nobody has a key logs in some other way, and `public_keys: []` is deliberate.
void checkUsersHaveKeys(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    if (std::ranges::all_of(configuration.users, &QStringList::isEmpty, &model::User::publicKeys))
        return;
    for (const model::User &user : configuration.users) {
        if (!user.node.entry(u"public_keys") && user.isEnabled && !user.isServiceAccount &&
            user.managed.value_or(true) &&
            configuration.builderAs<model::PosixUserBuilder>(config::BuilderClass::User, user.type))
            findings.add(
                user.ref(), u"name"_s,
                RuleText::tr("user '%1' has no SSH key and cannot log in; add one under `public_keys`")
                    .arg(user.name));
    }
}

// An unknown key is only a warning, but here the next apply would take it for a revocation.
void checkMisspelledKeys(const Subject &subject, Findings &findings)
{
    const auto hasKeys = [&](const model::User &user) {
        return std::ranges::any_of(subject.configuration.instances, [&](const model::Instance &one) {
            return !meta::Resources(subject.meta)
                        .find(one.kind, one.name)
                        .contents.accounts.value(user.name)
                        .keys.isEmpty();
        });
    };
    for (const model::User &user : subject.configuration.users) {
        if (user.node.entry(u"public_keys") || !user.isEnabled)
            continue;
        for (const yaml::Entry &entry : user.node.entries()) {
            const QString &key = entry.key.text();
            if (!model::userKind().field(key) && model::userKind().keysLike(key).contains("public_keys"_L1) &&
                hasKeys(user))
                findings.add(
                    user, entry.key,
                    RuleText::tr(
                        "'%1' would lose every SSH key, because `%2` is not read; write `public_keys`")
                        .arg(user.name, key));
        }
    }
}

// Empty unless the file has public keys.
QStringList keysInFile(QString path, const QString &project, const Files &files,
                       const Environment &environment)
{
    static const QRegularExpression home(uR"(\A(?:~|\$HOME|\$\{HOME\})/)"_s);
    if (const QRegularExpressionMatch match = home.match(path); match.hasMatch())
        path = environment.value(u"HOME"_s).value_or(QString()) + u'/' + path.sliced(match.capturedLength());
    return files.read(QDir::cleanPath(path.startsWith(u'/') ? path : project + u'/' + path))
        .and_then(decodeText)
        .and_then(readPublicKeys)
        .value_or(QStringList());
}

// What takes the place of one entry of a list. The entry may be written alone, as a shorthand.
QString keysAsYaml(QStringList keys, const yaml::Node &list, const yaml::Node &entry)
{
    for (QString &key : keys)
        key = yaml::writeScalar(key, yaml::Style::Flow);
    if (keys.size() > 1 && (!list.isSequence() || list.range() == entry.range()))
        return u'[' + keys.join(u", "_s) + u']';
    if (list.style() == yaml::Style::Flow)
        return keys.join(u", "_s);
    return keys.join(u'\n' + QString(list.range().begin.column, u' ') + u"- "_s);
}

} // namespace

QString publicKeyFault(const QString &key)
{
    const QString text = key.trimmed();
    if (text.isEmpty())
        return RuleText::tr("empty key");
    if (text.contains("PRIVATE KEY"_L1))
        return RuleText::tr("PRIVATE key material (never allowed; the config repo is public)");
    if (text.contains(u'\n'))
        return RuleText::tr("multi-line value is not a public key");
    if (text.startsWith("https://"_L1) || text.startsWith("http://"_L1))
        return RuleText::tr("this is an address, and a run never fetches keys; paste the keys that it shows");
    if (isKeyPath(text))
        return RuleText::tr("'%1' is a file path, not a key; paste the contents of %2")
            .arg(text, publicFileOf(text));
    const QString type = text.section(u' ', 0, 0);
    const bool known = type == "ssh-ed25519"_L1 || type == "ssh-rsa"_L1 ||
                       type.startsWith("ecdsa-sha2-"_L1) || type.startsWith("sk-ssh-ed25519"_L1) ||
                       type.startsWith("sk-ecdsa-sha2-"_L1);
    if (const QString cause = known ? QString() : whyKeyIsUnusable(text); !cause.isEmpty())
        return cause;
    if (!known || !text.section(u' ', 1, 1).startsWith("AAAA"_L1))
        return RuleText::tr("not an OpenSSH public key line (ssh-ed25519/ssh-rsa/ecdsa-sha2-* AAAA...)");
    return {};
}

Result<QString> cleanPublicKey(const QString &text)
{
    return readPublicKeys(text).and_then([](const QStringList &keys) -> Result<QString> {
        if (keys.size() > 1)
            return failure(u"key.invalid"_s, FixWords::tr("These are several keys. Add one at a time."));
        return keys.first();
    });
}

QString describePublicKey(const QString &key)
{
    const Result<QString> clean = cleanPublicKey(key);
    if (!clean)
        return {};
    const QByteArray digest = QCryptographicHash::hash(
        QByteArray::fromBase64(clean->section(u' ', 1).toLatin1()), QCryptographicHash::Sha256);
    return clean->section(u' ', 0, 0) + u" SHA256:"_s +
           QString::fromLatin1(digest.toBase64(QByteArray::OmitTrailingEquals));
}

void addKeyFileFixes(QList<Diagnostic> &problems, const Ground &ground, const Files &files,
                     const Environment &environment)
{
    for (Diagnostic &problem : problems) {
        if (problem.id != "image.first-boot"_L1 && problem.id != "image.way-in"_L1)
            continue;
        Batch batch;
        Mending mending(ground, problem, batch);
        const yaml::Node written = yaml::at(mending.root(), mending.path());
        const QString path = written.text().trimmed();
        if (written.range() != problem.where.range || !isKeyPath(path))
            continue;
        const QStringList keys =
            keysInFile(publicFileOf(path), mending.configuration.root, files, environment);
        const yaml::Node list = yaml::at(mending.root(), mending.path().mid(0, mending.path().size() - 1));
        if (!keys.isEmpty())
            mending.replace(FixWords::tr("Insert the key from %1").arg(publicFileOf(path)), written,
                            keysAsYaml(keys, list, written));
        problem.fixes += mending.fixes;
    }
}

QList<Rule> publicKeyRules()
{
    return {
        {u"user.damaged-key"_s, Severity::Warning, checkKeysAreComplete},
        {u"user.misspelled-keys"_s, Severity::Error, checkMisspelledKeys},
        {u"user.no-key"_s, Severity::Warning, checkUsersHaveKeys},
    };
}

} // namespace csis::rules
