// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/backendcache.h"

#include "core/base/text.h"
#include "workers/files/usercache.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::files {
namespace {

UserCacheFile backendCacheFile(const QString &root)
{
    return {u"backends"_s, QDir(root).canonicalPath()};
}

QString metaStateDigest(const BackendCache::Files &project)
{
    QByteArray all;
    for (const auto &[path, bytes] : project.asKeyValueRange()) {
        if (path.startsWith("meta-state/"_L1))
            all += path.toUtf8() + '\0' + bytes + '\0';
    }
    return sha256Hex(all);
}

} // namespace

std::optional<BackendCache> BackendCache::load(const QString &root, const Files &project)
{
    const QJsonDocument stored = QJsonDocument::fromJson(backendCacheFile(root).read());
    if (!stored.isObject() || stored["base"_L1] != metaStateDigest(project))
        return std::nullopt;
    BackendCache cache{QDateTime::fromString(stored["read"_L1].toString(), Qt::ISODate), {}};
    const QJsonObject files = stored["files"_L1].toObject();
    for (const QString &path : files.keys()) {
        if (path.startsWith("meta-state/"_L1))
            cache.files.insert(path, files[path].toString().toUtf8());
    }
    return cache;
}

Result<void> BackendCache::save(const QString &root, const Files &project) const
{
    QJsonObject texts;
    for (const auto &[path, bytes] : files.asKeyValueRange())
        texts.insert(path, QString::fromUtf8(bytes));
    const QJsonObject stored{{u"base"_s, metaStateDigest(project)},
                             {u"read"_s, read.toUTC().toString(Qt::ISODate)},
                             {u"files"_s, texts}};
    return backendCacheFile(root).write(QJsonDocument(stored).toJson());
}

} // namespace csis::files
