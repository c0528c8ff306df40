// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/backendclient.h"

#include "workers/cloud/awsconnection.h"
#include "workers/files/atomic.h"
#include "workers/files/localstate.h"
#include "workers/providers/providerprocess.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString backendErrorCode(const QString &message)
{
    static const QRegularExpression denial(u"StatusCode: 403|AccessDenied|endpoint invalid auth"_s);
    if (message.contains("NoSuchBucket"_L1))
        return u"NoSuchBucket"_s;
    return message.contains(denial) ? u"AccessDenied"_s : QString();
}

} // namespace

BackendClient::BackendClient(process::Command tool, QStringList appended)
    : m_tool(std::move(tool)), m_appended(std::move(appended))
{
}

Result<QByteArray> BackendClient::run(const QStringList &arguments, int extraSeconds,
                                      const std::stop_token &stop, const QByteArray &input) const
{
    constexpr int timeoutSeconds = 300;
    process::Command command = m_tool;
    command.arguments += arguments + m_appended;
    if (!input.isEmpty())
        command.arguments.append(u"-"_s);
    const Result<process::Captured> done =
        process::capture(command, (timeoutSeconds + extraSeconds) * 1000, stop, input);
    if (!done)
        return std::unexpected(done.error());
    if (done->exitCode == 0)
        return done->out;
    const QString message = QString::fromUtf8(done->err).trimmed();
    return failure(u"state.command"_s, message, backendErrorCode(message.simplified()));
}

Result<void> BackendClient::initialize(const QString &backendFile, const QByteArray &stamp,
                                       const std::stop_token &stop) const
{
    const QString stampFile = m_tool.folder + u"/.terraform/csis-init"_s;
    // Every command would compute the checksums of the providers in a lock file, and none of them is needed.
    const auto removeProviders = qScopeGuard([this] {
        QFile::remove(m_tool.folder + u"/.terraform.lock.hcl"_s);
        QDir(m_tool.folder + u"/.terraform/providers"_s).removeRecursively();
    });
    if (contentsOf(stampFile) == stamp)
        return {};
    QFile::remove(stampFile);
    // `init` installs the providers that the state names, except those that it believes to be running.
    BackendClient client = *this;
    client.m_tool.environment.insert(providers::reattachVariable,
                                     uR"({"hashicorp/aws":{"Addr":{"Network":"unix","String":"unused"}}})"_s);
    return client
        .run({u"init"_s, u"-no-color"_s, u"-input=false"_s, u"-reconfigure"_s,
              u"-backend-config="_s + backendFile},
             0, stop)
        .and_then([&](const QByteArray &) { return files::replaceFile(stampFile, stamp); });
}

Result<QByteArray> BackendClient::pull(const std::stop_token &stop) const
{
    return run({u"state"_s, u"pull"_s, u"-no-color"_s}, 0, stop);
}

Result<void> BackendClient::push(const QByteArray &state, int lockTimeoutSeconds) const
{
    using namespace std::chrono_literals;
    if (Result<void> prepared = files::protectLocalStates(m_tool.folder); !prepared)
        return prepared;
    for (std::chrono::seconds pause = 1s;; pause *= 2) {
        const Result<QByteArray> pushed =
            run({u"state"_s, u"push"_s, u"-no-color"_s, u"-lock-timeout=%1s"_s.arg(lockTimeoutSeconds)},
                lockTimeoutSeconds, {}, state);
        // GCS allows one write to an object in a second, and a lease can be taken and released faster.
        if (pushed || pause > 4s || !pushed.error().message.simplified().contains("googleapi: Error 429"_L1))
            return pushed.transform([](const QByteArray &) {});
        cloud::waitFor(pause, {});
    }
}

// No command only takes the lock. This one does nothing else for an address that does not exist.
Result<void> BackendClient::waitForLock(int timeoutSeconds, const std::stop_token &stop) const
{
    BackendClient client = *this;
    client.m_appended.append(u"terraform_data.csis_lock_check"_s);
    return client
        .run({u"untaint"_s, u"-no-color"_s, u"-allow-missing"_s, u"-lock-timeout=%1s"_s.arg(timeoutSeconds)},
             timeoutSeconds, stop)
        .transform([](const QByteArray &) {});
}

Result<void> BackendClient::releaseLock(const QString &id) const
{
    BackendClient client = *this;
    client.m_appended.append(id);
    return client.run({u"force-unlock"_s, u"-no-color"_s, u"-force"_s}, 0, {})
        .transform([](const QByteArray &) {});
}

std::optional<StateLock> StateLock::in(const QString &output)
{
    const auto find = [&](const QString &pattern) {
        return QRegularExpression(pattern).match(output).captured(1);
    };
    if (!output.contains("acquiring the state lock"_L1))
        return std::nullopt;
    // With an HTTP backend, the details can be those of the request that failed.
    const QString held = find(uR"(\bID=(\w[\w-]*))"_s);
    const QString described = find(uR"( ID: +(\w[\w-]*)\n)"_s);
    if (!held.isEmpty() && held != described)
        return StateLock{held, {}};
    if (described.isEmpty())
        return std::nullopt;
    return StateLock{described,
                     u"%1, %2 UTC"_s.arg(find(uR"(Who: +(\S+))"_s), find(uR"(Created: +([\d-]+ [\d:]+))"_s))};
}

} // namespace csis::runs
