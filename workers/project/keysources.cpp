// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/keysources.h"

#include "core/base/encoding.h"
#include "core/people/csvreader.h"
#include "core/people/userlist.h"
#include "core/rules/keyreader.h"
#include "core/rules/publickeys.h"
#include "workers/net/transfer.h"

#include <QCoreApplication>
#include <QFile>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using rules::KeyAccount;

constexpr auto siteErrorId = "key.site"_L1;

/// GitHub or GitLab, which publish the keys of NAME at /NAME.keys.
class KeySite
{
    Q_DECLARE_TR_FUNCTIONS(csis::runs::KeySite)

public:
    KeySite(KeyAccount::Site site, const QProcessEnvironment &environment)
        : m_name(KeyAccount::siteName(site)), m_variable(u"CSIS_%1_URL"_s.arg(m_name.toUpper())),
          m_address(environment.value(m_variable))
    {
        if (m_address.isEmpty())
            m_address = u"https://%1.com"_s.arg(m_name.toLower());
        if (!m_address.endsWith(u'/'))
            m_address += u'/';
    }

    Result<QStringList> keysOf(const QString &user, const std::stop_token &stop) const
    {
        // Whoever could change the answer on its way would get a login.
        if (const QUrl url(m_address); url.scheme() != "https"_L1 && url.host() != "127.0.0.1"_L1)
            return failure(siteErrorId,
                           tr("%1 must be an address that begins with https://.").arg(m_variable));
        const QString address = m_address + user + u".keys"_s;
        Result<net::Response> response = get(address, stop);
        // GitLab redirects to its own spelling of the name. It also redirects a former name, and an unknown
        // one.
        if (const QString next =
                response ? QString::fromUtf8(response->headers.value("location")) : QString();
            next.compare(address, Qt::CaseInsensitive) == 0)
            response = get(next, stop);
        if (!response)
            return failure(
                siteErrorId,
                tr("%1 cannot be reached (%2). Check the network and try again, or paste the keys.")
                    .arg(m_name, response.error().message));
        return read(*response, user);
    }

private:
    static Result<net::Response> get(const QString &address, const std::stop_token &stop)
    {
        constexpr int timeoutMs = 20000;
        return net::transfer({.url = address,
                              .headers = {"User-Agent: csis-studio"},
                              .timeoutMs = timeoutMs,
                              .largestBody = people::largestUserList},
                             stop);
    }

    Result<QStringList> read(const net::Response &response, const QString &user) const
    {
        const int status = response.status;
        if (status == 404 || status / 100 == 3)
            return failure(u"key.unknown"_s,
                           tr("%1 has no user named %2. Check the spelling.").arg(m_name, user));
        if (status == 429 || (status == 403 && (response.headers.contains("retry-after") ||
                                                response.headers.value("x-ratelimit-remaining") == "0"))) {
            const int seconds = response.headers.value("retry-after").toInt();
            return failure(
                siteErrorId,
                seconds > 0
                    ? tr("%1 has received too many requests. Try again in %2 seconds, or paste the keys.")
                          .arg(m_name)
                          .arg(seconds)
                    : tr("%1 has received too many requests. Try again later, or paste the keys.")
                          .arg(m_name));
        }
        if (status != 200)
            return failure(siteErrorId,
                           tr("%1 answered with the error %2. Try again later, or paste the keys.")
                               .arg(m_name)
                               .arg(status));
        const QString body = QString::fromUtf8(response.body).trimmed();
        if (body.startsWith(u'<'))
            return failure(
                siteErrorId,
                tr("%1 answered with a web page instead of keys. Check the network, or paste the keys.")
                    .arg(m_name));
        QStringList keys;
        for (const QString &line : body.split(u'\n')) {
            if (const Result<QString> key = rules::cleanPublicKey(line)) // sshd no longer accepts DSA keys
                keys.append(*key);
        }
        if (keys.isEmpty())
            return failure(
                u"key.none"_s,
                tr("%2 has no usable SSH key on %1. Ask them to add one there, or paste their key.")
                    .arg(m_name, user));
        return keys;
    }

    QString m_name;
    QString m_variable;
    QString m_address;
};

Result<QString> readTextFile(const QString &path, decltype(decodeText) &decode)
{
    const auto rejected = [&path](const QString &cause) {
        return failure(u"file.unreadable"_s, u"%1: %2"_s.arg(path, cause));
    };
    QFile file(path);
    if (!(path == u'-' ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
        return rejected(file.errorString());
    const QByteArray bytes = file.read(people::largestUserList + 1);
    if (file.error() != QFile::NoError)
        return rejected(file.errorString());
    const Result<QString> text = decode(bytes);
    // The limit may have cut a character in two.
    if (bytes.size() > people::largestUserList && (text || text.error().id == "text.encoding"_L1))
        return rejected(KeySite::tr("It is larger than 1 MiB. Split the list."));
    return text ? text : rejected(text.error().message);
}

} // namespace

void fetchPublishedKeys(const QList<KeyAccount> &accounts, const QProcessEnvironment &environment,
                        const rules::KeysFetched &report, const std::stop_token &stop)
{
    QMap<KeyAccount::Site, Error> failed;
    for (const KeyAccount &account : accounts) {
        const Result<QStringList> keys = failed.contains(account.site)
                                             ? std::unexpected(failed[account.site])
                                             : KeySite(account.site, environment).keysOf(account.name, stop);
        if (stop.stop_requested())
            return;
        if (!keys && keys.error().id == siteErrorId)
            failed.insert(account.site, keys.error());
        report(account, keys);
    }
}

Result<QString> readListFile(const QString &path)
{
    return readTextFile(path, csv::decode);
}

Result<QStringList> readKeyFile(const QString &path)
{
    return readTextFile(path, decodeText).and_then([&path](const QString &text) {
        return rules::readPublicKeys(text).transform_error([&path](Error error) {
            error.message.prepend(path + u": "_s);
            return error;
        });
    });
}

} // namespace csis::runs
