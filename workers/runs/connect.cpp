// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/connect.h"

#include "workers/cloud/toolsignin.h"
#include "workers/files/system.h"
#include "workers/process/foreground.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString instanceKnownAs(const LoadedTree &tree, const QString &name)
{
    for (const auto &[instance, launch] : tree.meta.launchParams.asKeyValueRange()) {
        if (!name.isEmpty() && (launch.alias == name || launch.hostname == name) &&
            !tree.configuration->instance(name))
            return instance;
    }
    return name;
}

process::Command sessionCommand(const ConnectRequest &request, const model::AwsRuntime &runtime,
                                const QString &id)
{
    process::Command command{u"aws"_s,
                             {u"ssm"_s, u"start-session"_s, u"--target"_s, id, u"--region"_s, runtime.region},
                             QDir::currentPath(),
                             cloud::environmentFor(runtime, QProcessEnvironment::systemEnvironment())};
    if (!runtime.credentials.profileName.isEmpty())
        command.arguments << u"--profile"_s << runtime.credentials.profileName;
    if (request.user.isEmpty())
        return command;
    command.arguments << u"--document-name"_s << u"AWS-StartSSHSession"_s << u"--parameters"_s
                      << u"portNumber=22"_s;
    command.arguments = {u"-o"_s, u"ProxyCommand="_s + command.line().replace(u'%', u"%%"_s), u"-l"_s,
                         request.user};
    command.program = u"ssh"_s;
    if (!request.identityFile.isEmpty())
        command.arguments << u"-i"_s << request.identityFile;
    command.arguments << u"--"_s << id << request.command;
    return command;
}

} // namespace

CommandAnswer connectToInstance(const ConnectRequest &request)
{
    if (request.tree.target == Target::Sandbox)
        return refusal(
            tr("connect: instances in the sandbox are simulated, so there is nothing to log in to"));
    const Result<LoadedTree> tree = loadTree(request.tree, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const auto access = accessTo(u"connect"_s, *tree->configuration, instanceKnownAs(*tree, request.instance),
                                 QProcessEnvironment::systemEnvironment());
    if (!access)
        return refusal(access.error().message);
    if (!tree->meta.launchParams.value(access->instance->name).launched)
        return refusal(tr("connect: instance '%1' has not been launched; run `cs-image-system apply` first")
                           .arg(request.instance));
    const Result<live::Machine> machine = access->machine(tree->meta);
    if (!machine)
        return refusal(u"connect: "_s + machine.error().message);
    if (machine->state != "running"_L1)
        return refusal(tr("connect: instance '%1' (%2) is %3, not running")
                           .arg(request.instance, machine->id, machine->state));
    const process::Command command = sessionCommand(request, *access->runtime, machine->id);
    if (request.printOnly)
        return {0, {command.line()}, {}};
    for (const QString &program : {u"aws"_s, u"session-manager-plugin"_s}) {
        if (!process::resolveProgram(program, command.environment))
            return refusal(
                tr("connect: `%1` is not on PATH; install the AWS CLI and its Session Manager plugin")
                    .arg(program));
    }
    const Result<int> code = process::runInForeground(command);
    return code ? CommandAnswer{*code, {}, {}} : refusal(u"connect: "_s + code.error().message);
}

} // namespace csis::runs
