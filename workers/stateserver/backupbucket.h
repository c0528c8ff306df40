// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"
#include "workers/cloud/awsconnection.h"

#include <functional>

namespace csis::stateserver {

/// The backups in an S3-compatible bucket. Other objects in it are never listed or deleted.
/// Errors: "backup.bucket" and those of cloud::AwsConnection::send.
class BackupBucket
{
public:
    /// Returns the next `size` bytes of an archive; fewer only at its end.
    using Source = std::function<Result<QByteArray>(qint64 size)>;

    /// Takes the access key from Vault, or signs in as the CLI does.
    static Result<BackupBucket> open(const statestore::ServerSettings &settings);

    /// Streams an archive and returns its name. If anything fails, no object appears. First aborts the
    /// uploads that interrupted backups of the data directory `data` left open.
    Result<QString> upload(const Source &source, const QString &data, const QByteArray &storeId) const;
    /// The store that a backup was made of. Empty for one of an earlier release.
    Result<QByteArray> storeIdOf(const QString &name) const;
    /// Oldest first.
    Result<QStringList> list() const;
    /// `name` may be "latest".
    Result<void> download(const QString &name, const QString &file) const;
    /// Deletes the oldest backups beyond the number to keep, but never `newest`. Returns their names.
    Result<QStringList> prune(const QString &newest) const;

private:
    BackupBucket(statestore::BucketSettings settings, cloud::AwsConnection connection)
        : m_settings(std::move(settings)), m_connection(std::move(connection))
    {
    }

    Result<net::Response> send(const QByteArray &method, const QString &target, const QByteArray &body = {},
                               QIODevice *sink = nullptr, const QByteArrayList &headers = {}) const;
    Result<void> uploadParts(const QString &object, const QString &uploadId, const Source &source) const;
    bool abortUpload(const QString &target) const;
    QString objectPath(const QString &name) const;

    statestore::BucketSettings m_settings;
    cloud::AwsConnection m_connection;
};

} // namespace csis::stateserver
