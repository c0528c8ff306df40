// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/connect.h"

#include "core/aws/directssh.h"
#include "core/base/remedies.h"
#include "core/operations/partdrift.h"
#include "workers/cloud/agentwait.h"
#include "workers/cloud/toolsignin.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/statusquery.h"
#include "workers/process/foreground.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

process::Command startSession(const model::AwsRuntime &runtime, const QString &id)
{
    process::Command command{u"aws"_s,
                             {u"ssm"_s, u"start-session"_s, u"--target"_s, id, u"--region"_s, runtime.region},
                             QDir::currentPath(),
                             cloud::environmentFor(runtime, QProcessEnvironment::systemEnvironment())};
    if (!runtime.credentials.profileName.isEmpty())
        command.arguments << u"--profile"_s << runtime.credentials.profileName;
    return command;
}

process::Command sshCommand(const ConnectRequest &request, process::Command command,
                            const QStringList &options, const QString &host)
{
    command.program = u"ssh"_s;
    command.arguments.clear();
    for (const QString &option : options)
        command.arguments << u"-o"_s << option;
    command.arguments << u"-l"_s << request.user;
    // Session Manager ends a session after 20 idle minutes.
    command.arguments << u"-o"_s << u"ServerAliveInterval=60"_s;
    if (!request.identityFile.isEmpty())
        command.arguments << u"-i"_s << request.identityFile;
    for (const PortForward &forward : request.forwards)
        command.arguments << u"-L"_s << u"127.0.0.1:%1:localhost:%2"_s.arg(forward.local).arg(forward.remote);
    // Otherwise a port that is in use would lead to another program, with only a warning.
    if (!request.forwards.isEmpty())
        command.arguments << u"-o"_s << u"ExitOnForwardFailure=yes"_s;
    if (request.hasTerminal && !request.command.isEmpty())
        command.arguments << u"-t"_s;
    command.arguments << u"--"_s << host << request.command;
    return command;
}

process::Command sessionCommand(const ConnectRequest &request, const model::AwsRuntime &runtime,
                                const QString &id)
{
    const process::Command session = startSession(runtime, id);
    return request.user.isEmpty()
               ? session
               : sshCommand(request, session, {u"ProxyCommand="_s + sshProxyCommand(runtime, id)}, id);
}

CommandAnswer readyToConnect(const ConnectRequest &request)
{
    return {0, {tr("Nothing is known that would prevent a session on %1.").arg(request.instance)}, {}};
}

CommandAnswer sessionResult(const Result<int> &code)
{
    return code ? CommandAnswer{*code, {}, {}} : refusal(u"connect: "_s + code.error().message);
}

// It trusts only the host key that the instance has reported through Systems Manager.
CommandAnswer connectDirectly(const DeployedProject &project, const ConnectRequest &request,
                              const std::optional<aws::SshEndpoint> &endpoint)
{
    if (!endpoint)
        return refusal(tr("connect: instance '%1' has no fixed address. Give it `ssh_from`, and apply.")
                           .arg(request.instance));
    if (operations::hasLostAddress(listedDrift(project), endpoint->instance))
        return refusal(u"connect: "_s + endpoint->whyLost());
    if (!endpoint->isComplete() || endpoint->hostKey.isEmpty())
        return refusal(u"connect: "_s + aws::SshEndpoint::whyIncomplete(request.instance));
    const process::Command command = sshCommand(
        request, {{}, {}, QDir::currentPath(), QProcessEnvironment::systemEnvironment()},
        {u"KnownHostsCommand=/bin/echo "_s + endpoint->knownHostsLine(), u"UserKnownHostsFile=/dev/null"_s,
         u"StrictHostKeyChecking=yes"_s, u"ConnectTimeout=20"_s},
        endpoint->address);
    if (request.printOnly)
        return {0, {command.line()}, {}};
    request.progress(tr("Using the fixed address %1, which is open to %2.")
                         .arg(endpoint->address, endpoint->ranges.join(u", "_s)));
    return request.checksOnly ? readyToConnect(request) : sessionResult(process::runInForeground(command));
}

} // namespace

QString sshProxyCommand(const model::AwsRuntime &runtime, const QString &id)
{
    process::Command command = startSession(runtime, id);
    command.arguments << u"--document-name"_s << u"AWS-StartSSHSession"_s << u"--parameters"_s
                      << u"portNumber=22"_s;
    return command.line().replace(u'%', u"%%"_s);
}

CommandAnswer connectToInstance(const DeployedProject &project, const ConnectRequest &request)
{
    if (project.options.target == Target::Sandbox)
        return refusal(tr("%1: instances in the sandbox are simulated, so there is nothing to log in to")
                           .arg(u"connect"_s));
    if (const auto failed = project.failure())
        return *failed;
    const auto found = InstanceFinder(u"connect"_s, project, SessionUse::Required).find(request.instance);
    if (!found)
        return refusal(found.error());
    if (found->machine.state != "running"_L1 && found->machine.state != "pending"_L1)
        return refusal(tr("connect: instance '%1' (%2) is %3, not running; run `%4`")
                           .arg(request.instance, found->machine.id, found->machine.state,
                                mention(Remedies::start(request.instance))));
    const model::ItemRef item = found->access.instance->ref();
    const std::optional<aws::SshEndpoint> endpoint = aws::SshEndpoint::recorded(
        item.name, meta::Resources(project.tree().meta).find(item.kind, item.name));
    if (request.isDirect)
        return connectDirectly(project, request, endpoint);
    process::Command command = sessionCommand(request, *found->access.runtime, found->machine.id);
    if (request.printOnly)
        return {0, {command.line()}, {}};
    for (const QString &program : {u"aws"_s, u"session-manager-plugin"_s}) {
        if (process::resolveProgram(program, command.environment))
            continue;
        if (endpoint && !request.user.isEmpty())
            return connectDirectly(project, request, endpoint);
        return refusal(tr("connect: `%1` is not on PATH; install the AWS CLI and its Session Manager plugin")
                           .arg(program));
    }
    const Result<void> reached =
        cloud::awaitStartingAgent(found->access.client, request.instance, found->machine.id, [&] {
            request.progress(tr("Waiting for %1 to accept connections.").arg(request.instance));
        });
    if (!reached) {
        const Remedy messages = Remedies::bootMessages(request.instance);
        return refusal(
            tr("connect: %1. To see why, run `%2`.").arg(reached.error().message, mention(messages)),
            {reached.error().advice.sentenceOr(reached.error().message) + u'.',
             reached.error().advice.remedies + QList{messages}});
    }
    if (request.checksOnly)
        return readyToConnect(request);
    // By itself, the AWS CLI would renew a login in the region of the session.
    const Result<int> code = cloud::withCliProfiles(command.environment, found->access.runtime->region)
                                 .and_then([&](const QProcessEnvironment &signedIn) {
                                     command.environment = signedIn;
                                     return process::runInForeground(command);
                                 });
    return sessionResult(code);
}

} // namespace csis::runs
