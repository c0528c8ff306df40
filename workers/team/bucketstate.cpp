// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/bucketstate.h"

#include "workers/cloud/accounts.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool isImplemented(const terraform::Setting &setting)
{
    static const QByteArrayList names{"bucket",
                                      "key",
                                      "region",
                                      "profile",
                                      "encrypt",
                                      "use_lockfile",
                                      "skip_credentials_validation",
                                      "skip_metadata_api_check",
                                      "skip_region_validation",
                                      "skip_requesting_account_id"};
    return names.contains(setting.name);
}

bool changesBackend(const QProcessEnvironment &environment)
{
    return std::ranges::any_of(QStringList{u"TF_ENCRYPTION"_s, u"TF_WORKSPACE"_s, u"TF_CLI_ARGS"_s,
                                           u"TF_CLI_ARGS_init"_s, u"TF_CLI_ARGS_state"_s,
                                           u"AWS_SSE_CUSTOMER_KEY"_s, u"AWS_S3_ENDPOINT"_s},
                               [&](const QString &name) { return !environment.value(name).isEmpty(); });
}

} // namespace

std::unique_ptr<BucketState> BucketState::of(const terraform::Binding &binding, const QString &workspace,
                                             const QProcessEnvironment &environment)
{
    const auto *backend = dynamic_cast<const model::S3Backend *>(binding.backend);
    if (!backend || changesBackend(environment))
        return nullptr;
    const terraform::StateOf state = binding.stateOf(workspace);
    const Result<QString> location = binding.kind->location(*backend, state);
    if (!location || !std::ranges::all_of(binding.kind->fileSettings(*backend, state), isImplemented))
        return nullptr;
    return std::unique_ptr<BucketState>(
        new BucketState(*backend, location->section(u"://"_s, 1), environment));
}

BucketState::BucketState(const model::S3Backend &backend, QString path, QProcessEnvironment environment)
    : m_path(std::move(path)), m_environment(std::move(environment)), m_encrypts(backend.encrypt),
      m_locks(backend.useLockfile)
{
    m_signIn.region = backend.region;
    m_signIn.credentials.profileName = backend.profile;
}

Result<QByteArray> BucketState::send(const QByteArray &method, const QString &path, const QByteArray &body,
                                     QByteArrayList headers, const std::stop_token &stop)
{
    {
        const std::scoped_lock guard(m_signingIn);
        if (!m_client) {
            // A state can be large, so only a stalled transfer times out.
            const Result<cloud::AwsClient> client =
                cloud::clientOf(m_signIn, m_environment, {.timeoutMs = 0}, stop);
            if (!client)
                return std::unexpected(client.error());
            m_client = *client;
        }
    }
    const live::AwsCall call{.service = u"s3"_s,
                             .name = u"s3://"_s + path,
                             .method = method,
                             .path = QString::fromLatin1(QUrl::toPercentEncoding(path, "/")),
                             .body = body,
                             .headers = std::move(headers)};
    constexpr int firstFailure = 300;
    const cloud::AwsConnection &connection = m_client->connection();
    return connection.send(call, stop).and_then([&](const net::Response &response) -> Result<QByteArray> {
        if (response.status >= firstFailure)
            return std::unexpected(connection.errorIn(response, call.name));
        return response.body;
    });
}

Result<QByteArray> BucketState::get(const QString &path, const std::stop_token &stop)
{
    Result<QByteArray> body = send("GET", path, {}, {}, stop);
    return !body && body.error().code == "NoSuchKey"_L1 ? QByteArray() : body;
}

// S3 can deny for a while that a new object exists.
Result<QByteArray> BucketState::getExisting(const QString &path)
{
    using namespace std::chrono_literals;
    Result<QByteArray> body = get(path, {});
    for (auto pause = 200ms; body && body->isEmpty() && pause < 2s && cloud::waitFor(pause, {}); pause *= 2)
        body = get(path, {});
    return body;
}

// Writes cannot be cancelled: an interrupted run must still release its lock and its lease.
Result<void> BucketState::put(const QString &path, const QByteArray &body, QByteArrayList headers)
{
    // A bucket with Object Lock requires the checksum.
    headers.append("Content-MD5: " + QCryptographicHash::hash(body, QCryptographicHash::Md5).toBase64());
    if (m_encrypts)
        headers.append("x-amz-server-side-encryption: AES256");
    return send("PUT", path, body, std::move(headers), {}).transform([](const QByteArray &) {});
}

Result<QByteArray> BucketState::read(const std::stop_token &stop)
{
    return get(m_path, stop);
}

Result<bool> BucketState::isLocked(const std::stop_token &stop)
{
    if (!m_locks)
        return false;
    return get(lockPath(), stop).transform([](const QByteArray &holder) { return !holder.isEmpty(); });
}

// The fields are those of OpenTofu's own lock, which its messages and `force-unlock` read.
Result<bool> BucketState::lock()
{
    const QByteArray holder =
        QJsonDocument(
            QJsonObject{{u"ID"_s, QUuid::createUuid().toString(QUuid::WithoutBraces)},
                        {u"Operation"_s, u"state-push"_s},
                        {u"Who"_s, u"%1@%2"_s.arg(qEnvironmentVariable("USER"), QSysInfo::machineHostName())},
                        {u"Created"_s, QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs)},
                        {u"Path"_s, m_path}})
            .toJson(QJsonDocument::Compact);
    const Result<void> created = put(lockPath(), holder, {"If-None-Match: *"});
    if (created)
        return true;
    // The lock can exist although its answer was lost, and a repeated request then conflicts with it.
    const Result<QByteArray> found =
        created.error().code == "AccessDenied"_L1 ? get(lockPath(), {}) : getExisting(lockPath());
    if (found && !found->isEmpty())
        return *found == holder;
    return std::unexpected(created.error());
}

Result<BucketState::Write> BucketState::replace(const QByteArray &expected, const QByteArray &state)
{
    if (const Result<bool> isOurs = m_locks ? lock() : true; !isOurs.value_or(false))
        return isOurs.transform([](bool) { return Write::Locked; });
    const Result<QByteArray> current = expected.isEmpty() ? read({}) : getExisting(m_path);
    Result<Write> written = current.and_then([&](const QByteArray &stored) -> Result<Write> {
        if (stored != expected)
            return Write::Outdated;
        // A backend with lock files has conditional writes.
        const Result<void> done =
            put(m_path, state,
                m_locks && stored.isEmpty() ? QByteArrayList{"If-None-Match: *"} : QByteArrayList());
        if (!done && done.error().code == "PreconditionFailed"_L1)
            return Write::Outdated;
        return done.transform([] { return Write::Done; });
    });
    if (const Result<QByteArray> unlocked = m_locks ? send("DELETE", lockPath(), {}, {}, {}) : QByteArray();
        !unlocked)
        return std::unexpected(unlocked.error());
    return written;
}

} // namespace csis::runs
