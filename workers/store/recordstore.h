// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/stateless/source.h"

#include <QProcessEnvironment>

#include <memory>

namespace csis::stateless {

class FileStore;

/// A key-value store with conditional writes, in a directory or an S3 bucket. It can be used from several
/// threads.
class RecordStore
{
public:
    struct Value
    {
        QByteArray bytes;
        QString version; ///< empty if the key does not exist
    };

    /// `location` is an existing directory or s3://BUCKET/PREFIX[?region=R&profile=P]. S3 is accessed as
    /// `provider` unless the location names a profile. Errors: "stateless.records", those of AwsSite::signIn.
    static Result<std::shared_ptr<FileStore>> open(const QString &location, ProviderPlace provider,
                                                   const QProcessEnvironment &environment, int attempts);

    /// Makes a directory that is relative to `base` absolute. Any other location is returned as it is.
    static QString locate(const QString &location, const QString &base);

    virtual ~RecordStore() = default;
    virtual Result<Value> get(const QString &key) = 0;
    /// What this store has last written, if it knows that without a request. putIf() notices if it is
    /// outdated.
    virtual std::optional<Value> lastWritten(const QString &) const { return std::nullopt; }
    /// Writes only if the key still has `version`. Returns false if it does not.
    virtual Result<bool> putIf(const QString &key, const QByteArray &bytes, const QString &version) = 0;
};

/// A store whose keys are the names of files or objects, so that they can also be listed and deleted.
class FileStore : public RecordStore
{
public:
    /// Deletes only if the key still has `version`. Returns false if it does not. Deleting a key that does
    /// not exist succeeds for the empty version.
    virtual Result<bool> removeIf(const QString &key, const QString &version) = 0;
    /// The keys that start with `prefix`, sorted.
    virtual Result<QStringList> list(const QString &prefix) = 0;
};

} // namespace csis::stateless
