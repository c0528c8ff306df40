// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/store/recordstore.h"

#include "core/base/text.h"
#include "core/stateless/templates.h"
#include "workers/files/atomic.h"
#include "workers/files/privatefiles.h"
#include "workers/process/filelock.h"
#include "workers/store/awssite.h"
#include "workers/store/say.h"

#include <QDir>
#include <QUrlQuery>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int maxConflicts = 8;
constexpr int storeLockTimeoutMs = 30000;

std::unexpected<Error> keepsChanging(const QString &key)
{
    return failure(
        u"stateless.records"_s,
        say("Other runs keep changing %1 in the record store. Try again when they have finished.").arg(key));
}

class DirectoryStore : public FileStore
{
public:
    explicit DirectoryStore(const QString &path) : m_path(path + u'/') {}

    Result<Value> get(const QString &key) override
    {
        QFile file(m_path + key);
        std::error_code error;
        if (!std::filesystem::exists(file.filesystemFileName(), error) && !error)
            return Value();
        if (!file.open(QIODevice::ReadOnly))
            return failure(u"stateless.records"_s,
                           say("Cannot read %1: %2").arg(file.fileName(), file.errorString()));
        const QByteArray bytes = file.readAll();
        return Value{bytes, sha256Hex(bytes)};
    }

    Result<bool> putIf(const QString &key, const QByteArray &bytes, const QString &version) override
    {
        return changeIf(key, version, [&] {
            // The store may be any directory of a repository. Saving the records matters more than this.
            std::ignore =
                files::ignoreInGit(QFileInfo(m_path + key).path(), {"/records.json*", "/lease.json*"});
            return files::replaceFile(m_path + key, bytes, {.root = {}, .mode = 0600});
        });
    }

    // The lock file stays, because another process may be waiting for it.
    Result<bool> removeIf(const QString &key, const QString &version) override
    {
        return changeIf(key, version, [&]() -> Result<void> {
            QFile file(m_path + key);
            if (version.isEmpty() || file.remove())
                return {};
            return failure(u"stateless.records"_s,
                           say("Cannot delete %1: %2").arg(file.fileName(), file.errorString()));
        });
    }

    Result<QStringList> list(const QString &prefix) override
    {
        QStringList keys;
        for (QStringList folders{QString()}; !folders.isEmpty();) {
            const QString folder = folders.takeLast();
            const QDir directory(m_path + folder);
            if (!directory.isReadable())
                return failure(u"stateless.records"_s,
                               say("Cannot read directory %1. Check its permissions.").arg(directory.path()));
            // Hidden entries are temporary files, and the store of the sandbox.
            for (const QFileInfo &entry : directory.entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot)) {
                const QString key = folder + entry.fileName();
                if (entry.isDir() && !entry.isSymLink())
                    folders.append(key + u'/');
                else if (entry.isFile() && key.startsWith(prefix) && !key.endsWith(".lock"_L1))
                    keys.append(key);
            }
        }
        keys.sort();
        return keys;
    }

private:
    Result<bool> changeIf(const QString &key, const QString &version,
                          const std::function<Result<void>()> &change)
    {
        const Result<process::FileLock> lock =
            process::FileLock::take(m_path + key + u".lock"_s, storeLockTimeoutMs);
        const Result<Value> current = lock ? get(key) : std::unexpected(lock.error());
        if (!current)
            return std::unexpected(current.error());
        if (current->version != version)
            return false;
        return change().transform([] { return true; });
    }

    QString m_path;
};

// Requests cannot be cancelled: an interrupted apply must still store its records and release its lease.
class BucketStore : public FileStore
{
public:
    BucketStore(AwsSite site, QString bucket, QString prefix)
        : m_site(std::move(site)), m_bucket(std::move(bucket)), m_prefix(std::move(prefix))
    {
    }

    Result<Value> get(const QString &key) override
    {
        const ApiRequest request = getObjectRequest(m_bucket, m_prefix + key);
        for (int attempt = 0; attempt < maxConflicts; ++attempt) {
            const Result<QString> etag = etagOf(m_prefix + key);
            if (!etag)
                return std::unexpected(etag.error());
            if (etag->isEmpty())
                return Value();
            const Result<net::Response> response = send(request, {"If-Match: " + etag->toLatin1()});
            if (!isConflict(response))
                return responseBody(request, response).transform([&](const QByteArray &bytes) {
                    return Value{bytes, *etag};
                });
        }
        return keepsChanging(key);
    }

    Result<bool> putIf(const QString &key, const QByteArray &bytes, const QString &version) override
    {
        const ApiRequest request{
            u"s3"_s, u"PutObject"_s,     "PUT", getObjectRequest(m_bucket, m_prefix + key).path,
            bytes,   "application/json", {}};
        const Result<net::Response> response =
            send(request,
                 {version.isEmpty() ? "If-None-Match: *"_ba : QByteArray("If-Match: " + version.toLatin1())});
        // A write that was retried after a lost response conflicts with itself.
        if (isConflict(response))
            return get(key).transform([&](const Value &value) { return value.bytes == bytes; });
        return responseBody(request, response).transform([](const QByteArray &) { return true; });
    }

    Result<bool> removeIf(const QString &key, const QString &version) override
    {
        const auto isAbsent = [&] {
            return etagOf(m_prefix + key).transform([](const QString &etag) { return etag.isEmpty(); });
        };
        if (version.isEmpty())
            return isAbsent();
        const ApiRequest request{
            u"s3"_s, u"DeleteObject"_s, "DELETE", getObjectRequest(m_bucket, m_prefix + key).path, {}, {},
            {}};
        const Result<net::Response> response = send(request, {"If-Match: " + version.toLatin1()});
        // A request that was retried after a lost response finds nothing to delete.
        if (isConflict(response) || (response && response->status == 404))
            return isAbsent();
        return responseBody(request, response).transform([](const QByteArray &) { return true; });
    }

    Result<QStringList> list(const QString &prefix) override
    {
        QStringList keys;
        QString parameters;
        do {
            const Result<QJsonObject> page = listPage(m_prefix + prefix, parameters);
            if (!page)
                return std::unexpected(page.error());
            for (const QJsonValue &key : valuesAt(*page, u"Contents.Key"_s))
                keys.append(key.toString().mid(m_prefix.size()));
            const QString next = expand(u"{NextContinuationToken}"_s, *page).value_or(QString());
            parameters = next.isEmpty() ? next : u"&continuation-token="_s + encoded(next);
        } while (!parameters.isEmpty());
        keys.sort();
        return keys;
    }

private:
    static QString encoded(const QString &text) { return QString::fromLatin1(QUrl::toPercentEncoding(text)); }

    static bool isConflict(const Result<net::Response> &response)
    {
        return response && (response->status == 412 || response->status == 409);
    }

    Result<net::Response> send(const ApiRequest &request, const QByteArrayList &headers) const
    {
        return m_site.send(request, headers, {});
    }

    Result<QJsonObject> listPage(const QString &prefix, const QString &parameters) const
    {
        const QString path = m_bucket + u"?list-type=2"_s + parameters + u"&prefix="_s + encoded(prefix);
        const ApiRequest request{u"s3"_s, u"ListObjectsV2"_s, "GET", path, {}, {}, {}};
        return responseBody(request, send(request, {}))
            .and_then([](const QByteArray &xml) { return xmlToJson(xml); })
            .transform_error([this](const Error &error) {
                return Error{
                    u"stateless.records"_s,
                    say("Cannot read the record store in bucket %1: %2").arg(m_bucket, error.message)};
            });
    }

    // Unlike a failed GET, a listing tells a missing key from a missing bucket.
    Result<QString> etagOf(const QString &key) const
    {
        return listPage(key, u"&max-keys=1"_s).transform([&key](const QJsonObject &page) {
            const QJsonValue first = valuesAt(page, u"Contents"_s).value(0);
            return first["Key"_L1] == key ? first["ETag"_L1].toString().simplified() : QString();
        });
    }

    AwsSite m_site;
    QString m_bucket;
    QString m_prefix;
};

} // namespace

Result<std::shared_ptr<FileStore>> RecordStore::open(const QString &location, ProviderPlace provider,
                                                     const QProcessEnvironment &environment, int attempts)
{
    const QUrl url(location);
    if (url.scheme() != "s3"_L1 || url.host().isEmpty()) {
        // A mistyped path must not look like an estate without records.
        if (!QFileInfo(location).isDir())
            return failure(u"stateless.records"_s,
                           say("The record store %1 does not exist. If the estate was applied from another "
                               "clone, its records are there, because git ignores them: copy that directory "
                               "to s3://BUCKET/PREFIX, and set `records` to that location in both clones. "
                               "For a new estate, create the directory.")
                               .arg(location));
        return std::make_shared<DirectoryStore>(location);
    }
    const QUrlQuery query(url);
    if (query.hasQueryItem(u"region"_s))
        provider.region = query.queryItemValue(u"region"_s);
    if (query.hasQueryItem(u"profile"_s))
        provider = {{}, provider.region, query.queryItemValue(u"profile"_s)};
    const Result<AwsSite> site = AwsSite::signIn(provider, environment, attempts, {});
    if (!site)
        return std::unexpected(site.error());
    return std::make_shared<BucketStore>(
        *site, url.host(), (url.path().split(u'/', Qt::SkipEmptyParts) << QString()).join(u'/'));
}

QString RecordStore::locate(const QString &location, const QString &base)
{
    return location.isEmpty() || location.contains("://"_L1) ? location
                                                             : QDir(base).absoluteFilePath(location);
}

} // namespace csis::stateless
