// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/backupbucket.h"

#include "workers/cloud/credentials.h"
#include "workers/stateserver/leftovers.h"
#include "workers/stateserver/vault.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QFile>
#include <QUrl>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr const char *storeIdHeader = "x-amz-meta-store-id";
constexpr qint64 uploadPartSize = qint64(16) << 20; // S3 allows 10,000 parts

QStringList xmlTexts(const QByteArray &xml, QStringView element)
{
    QStringList texts;
    QXmlStreamReader reader(xml);
    while (!reader.atEnd()) {
        if (reader.readNext() == QXmlStreamReader::StartElement && reader.name() == element)
            texts.append(reader.readElementText());
    }
    return texts;
}

QString queryValue(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

std::unexpected<Error> bucketFailure(const QString &message)
{
    return failure(u"backup.bucket"_s, message);
}

Result<live::AwsKeys> keysFromVault(const statestore::ServerSettings &settings)
{
    const auto secret = readVaultSecret(settings.vault, settings.bucket.vaultPath);
    if (!secret)
        return bucketFailure(u"cannot get the bucket's access key from Vault. "_s + secret.error().message);
    live::AwsKeys keys{secret->fields[u"access_key_id"].toString(),
                       secret->fields[u"secret_access_key"].toString(),
                       secret->fields[u"session_token"].toString()};
    if (keys.isEmpty())
        return bucketFailure(u"the secret %1 must have the fields access_key_id and secret_access_key"_s.arg(
            settings.bucket.vaultPath));
    return keys;
}

Result<cloud::Access> bucketAccess(const statestore::ServerSettings &settings)
{
    const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    if (!settings.bucket.vaultPath.isEmpty()) {
        return keysFromVault(settings).transform([&](const live::AwsKeys &keys) {
            return cloud::Access{keys, environment,
                                 [settings](const std::stop_token &) { return keysFromVault(settings); }};
        });
    }
    model::AwsRuntime runtime;
    runtime.region = settings.bucket.region;
    return cloud::accessOf(runtime, environment).or_else([](const Error &error) -> Result<cloud::Access> {
        return bucketFailure(u"no access key for the bucket (%1); set AWS_PROFILE, AWS_ACCESS_KEY_ID and "
                             "AWS_SECRET_ACCESS_KEY, or backup_bucket.vault_path"_s.arg(error.message));
    });
}

} // namespace

Result<BackupBucket> BackupBucket::open(const statestore::ServerSettings &settings)
{
    const statestore::BucketSettings &bucket = settings.bucket;
    if (bucket.name.isEmpty())
        return bucketFailure(u"no bucket is configured; add backup_bucket to the configuration"_s);
    return bucketAccess(settings).transform([&](cloud::Access access) {
        if (!bucket.endpoint.isEmpty()) {
            access.environment.insert(u"AWS_ENDPOINT_URL_S3"_s, bucket.endpoint);
            access.environment.remove(u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s);
        }
        if (!bucket.caFile.isEmpty())
            access.environment.insert(u"AWS_CA_BUNDLE"_s, bucket.caFile);
        return BackupBucket(bucket, {std::move(access), bucket.region, {.connectMs = 10000, .timeoutMs = 0}});
    });
}

QString BackupBucket::objectPath(const QString &name) const
{
    return u'/' + m_settings.prefix + name;
}

Result<net::Response> BackupBucket::send(const QByteArray &method, const QString &target,
                                         const QByteArray &body, QIODevice *sink,
                                         const QByteArrayList &headers) const
{
    live::AwsCall call{u"s3"_s, u"bucket "_s + m_settings.name, method, m_settings.name + target,
                       body,    "application/octet-stream"};
    call.headers += headers;
    if (method == "PUT") // buckets with Object Lock require it
        call.headers.append("Content-MD5: " +
                            QCryptographicHash::hash(body, QCryptographicHash::Md5).toBase64());
    Result<net::Response> response = m_connection.send(call, {}, sink);
    if (!response || response->status / 100 == 2)
        return response;
    return std::unexpected(m_connection.errorIn(
        *response, u"%1 returned HTTP %2"_s.arg(call.name, QString::number(response->status))));
}

Result<void> BackupBucket::uploadParts(const QString &object, const QString &uploadId,
                                       const Source &source) const
{
    QString parts;
    for (int number = 1;; ++number) {
        const auto bytes = source(uploadPartSize);
        if (!bytes)
            return std::unexpected(bytes.error());
        if (bytes->isEmpty())
            break;
        const auto sent = send(
            "PUT", u"%1?partNumber=%2&uploadId=%3"_s.arg(object, QString::number(number), uploadId), *bytes);
        if (!sent)
            return std::unexpected(sent.error());
        parts += u"<Part><PartNumber>%1</PartNumber><ETag>%2</ETag></Part>"_s.arg(number).arg(
            QString::fromLatin1(sent->headers.value("etag")).toHtmlEscaped());
    }
    const auto completed = send("POST", object + u"?uploadId="_s + uploadId,
                                "<CompleteMultipartUpload>" + parts.toUtf8() + "</CompleteMultipartUpload>");
    if (!completed)
        return std::unexpected(completed.error());
    if (xmlTexts(completed->body, u"ETag").isEmpty())
        return bucketFailure(u"bucket %1 did not confirm the upload"_s.arg(m_settings.name));
    return {};
}

bool BackupBucket::abortUpload(const QString &target) const
{
    // Without an upload ID, the request would delete an object.
    static const QRegularExpression upload(uR"(\?uploadId=[^&#]+\z)"_s);
    if (!upload.match(target).hasMatch())
        return true;
    const auto aborted = send("DELETE", target);
    return aborted || aborted.error().code == "NoSuchUpload"_L1;
}

Result<QByteArray> BackupBucket::storeIdOf(const QString &name) const
{
    return send("GET", objectPath(name), {}, nullptr, {"Range: bytes=0-0"})
        .transform([](const net::Response &response) { return response.headers.value(storeIdHeader); });
}

Result<QString> BackupBucket::upload(const Source &source, const QString &data,
                                     const QByteArray &storeId) const
{
    CleanupNote::sweep(data, u"upload"_s, [this](const QString &target) { return abortUpload(target); });
    QString name =
        u"csis-state-%1Z.tar"_s.arg(QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmss.zzz"));
    const auto started =
        send("POST", objectPath(name) + u"?uploads="_s, {}, nullptr,
             storeId.isEmpty() ? QByteArrayList()
                               : QByteArrayList{storeIdHeader + ": "_ba + storeId.toPercentEncoding()});
    if (!started)
        return std::unexpected(started.error());
    const QString uploadId = queryValue(xmlTexts(started->body, u"UploadId").value(0));
    if (uploadId.isEmpty())
        return bucketFailure(
            u"%1 is not an S3 endpoint; check backup_bucket.endpoint"_s.arg(m_settings.endpoint));
    const QString target = objectPath(name) + u"?uploadId="_s + uploadId;
    CleanupNote note(data, u"upload"_s, target);
    if (const auto sent = uploadParts(objectPath(name), uploadId, source); !sent) {
        if (!abortUpload(target))
            note.keep();
        return std::unexpected(sent.error());
    }
    return name;
}

Result<QStringList> BackupBucket::list() const
{
    static const QRegularExpression backupName(uR"(\Acsis-state-\d{8}T\d{6}\.\d{3}Z\.tar\z)"_s);
    QStringList names;
    QString token;
    do {
        const QString resume =
            token.isEmpty() ? QString() : u"continuation-token=%1&"_s.arg(queryValue(token));
        const auto page =
            send("GET", u"?%1list-type=2&prefix=%2csis-state-"_s.arg(resume, queryValue(m_settings.prefix)));
        if (!page)
            return std::unexpected(page.error());
        for (const QString &key : xmlTexts(page->body, u"Key"))
            names.append(key.mid(m_settings.prefix.size()));
        token = xmlTexts(page->body, u"NextContinuationToken").value(0);
    } while (!token.isEmpty());
    names.sort();
    return names.filter(backupName);
}

Result<void> BackupBucket::download(const QString &name, const QString &file) const
{
    const auto names = list();
    if (!names)
        return std::unexpected(names.error());
    const QString chosen = name == "latest"_L1 && !names->isEmpty() ? names->back() : name;
    if (!names->contains(chosen))
        return bucketFailure(
            u"bucket %1 has no backup '%2'; 'backups' lists them"_s.arg(m_settings.name, name));
    QFile sink(file);
    if (!sink.open(QIODevice::WriteOnly | QIODevice::Unbuffered))
        return bucketFailure(u"cannot write %1: %2"_s.arg(file, sink.errorString()));
    return send("GET", objectPath(chosen), {}, &sink).transform([](const auto &) {});
}

Result<QStringList> BackupBucket::prune(const QString &newest) const
{
    if (m_settings.keep == 0)
        return {};
    auto names = list();
    if (!names)
        return names;
    names->removeOne(newest);
    names->resize(std::max<qsizetype>(0, names->size() + 1 - m_settings.keep));
    for (const QString &name : std::as_const(*names)) {
        if (const auto deleted = send("DELETE", objectPath(name)); !deleted)
            return std::unexpected(deleted.error());
    }
    return names;
}

} // namespace csis::stateserver
