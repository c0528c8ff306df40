// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/machines.h"

#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/meta/resources.h"
#include "workers/cloud/accounts.h"
#include "workers/runs/events.h"
#include "workers/runs/say.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace csis::runs {

CommandAnswer refusalWith(const Advice &advice)
{
    return refusal(offering(advice), advice);
}

CommandAnswer refusal(const QString &line, const Advice &advice, const QString &option)
{
    return {1, {}, {line}, advice, option};
}

CommandAnswer refusal(const Error &error, const QString &option)
{
    return refusal(error.message, adviceOf(error), option);
}

std::optional<CommandAnswer> loadFailure(const Result<LoadedTree> &tree)
{
    if (!tree)
        return CommandAnswer{1, {}, {u"Error reading config file : "_s + tree.error().message}};
    if (tree->loads)
        return std::nullopt;
    CommandAnswer answer{1, {}, {}};
    for (const Diagnostic &one : tree->diagnostics) {
        if (one.severity == Severity::Error)
            answer.err.append(formatDiagnostic(one));
    }
    return answer;
}

QString MachineAccess::recordedId(const meta::MetaState &meta) const
{
    const meta::ResourceRecord record = meta::Resources(meta).find(instance->kind, instance->name);
    return record.isUnfinished ? record.id : meta::instanceId(meta, instance->name);
}

Result<live::Machine> MachineAccess::machine(const meta::MetaState &meta) const
{
    return cloud::machineNamed(client, instance->name, recordedId(meta));
}

Result<MachineAccess> accessTo(const QString &verb, const config::Configuration &configuration, const QString &name,
                               const QProcessEnvironment &environment, SessionUse session)
{
    const model::Instance *instance = configuration.instance(name);
    if (!instance)
        return failure(u"machine.unknown"_s, u"%1: instance '%2' is not declared"_s.arg(verb, name));
    const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, instance->type);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    if (!runtime)
        return failure(u"machine.unknown"_s, u"%1: instance '%2' names runtime '%3', which is not configured"_s.arg(verb, name, instance->runtime));
    if (session == SessionUse::Required && runtime->sessionMechanism.isEmpty()) {
        return failure(u"machine.session"_s,
                       u"%1: "_s.arg(verb) + tr("runtime '%1' has no session_mechanism, so its instances cannot be reached").arg(runtime->name));
    }
    Result<cloud::AwsClient> client = cloud::clientOf(*runtime, environment);
    if (!client)
        return failure(client.error().id, u"%1: %2: %3"_s.arg(verb, runtime->name, client.error().message));
    return MachineAccess{instance, runtime, std::move(*client)};
}

QString recordTime()
{
    return QDateTime::currentDateTimeUtc().toString(u"yyyy-MM-dd'T'HH:mm:ss'+00:00'"_s);
}

} // namespace csis::runs
