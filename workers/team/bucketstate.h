// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/backends.h"
#include "core/terraform/backend.h"
#include "workers/cloud/awsclient.h"

#include <mutex>

namespace csis::runs {

/// A state in an S3 backend, read and written without starting OpenTofu, which needs several times as many
/// requests. It takes the same lock file, so it can share a state with OpenTofu and with earlier versions.
/// Every call may block.
class BucketState
{
public:
    /// Null if the backend or the environment has a setting that only OpenTofu implements. The values of
    /// `binding` must be decrypted.
    static std::unique_ptr<BucketState> of(const terraform::Binding &binding, const QString &workspace,
                                           const QProcessEnvironment &environment);

    /// Empty if the state does not exist. Errors: those of AwsClient.
    Result<QByteArray> read(const std::stop_token &stop);
    Result<bool> isLocked(const std::stop_token &stop);

    enum class Write { Done, Outdated, Locked };
    /// Writes `state` under the lock, if the stored one is still `expected`.
    Result<Write> replace(const QByteArray &expected, const QByteArray &state);

private:
    BucketState(const model::S3Backend &backend, QString path, QProcessEnvironment environment);

    Result<QByteArray> send(const QByteArray &method, const QString &path, const QByteArray &body,
                            QByteArrayList headers, const std::stop_token &stop);
    Result<QByteArray> get(const QString &path, const std::stop_token &stop);
    Result<QByteArray> getExisting(const QString &path);
    Result<void> put(const QString &path, const QByteArray &body, QByteArrayList headers = {});
    Result<bool> lock();
    QString lockPath() const { return m_path + QStringLiteral(".tflock"); }

    model::AwsRuntime m_signIn; ///< only its region and its profile
    QString m_path;             ///< BUCKET/KEY
    QProcessEnvironment m_environment;
    bool m_encrypts;
    bool m_locks;
    std::mutex m_signingIn;
    std::optional<cloud::AwsClient> m_client;
};

} // namespace csis::runs
