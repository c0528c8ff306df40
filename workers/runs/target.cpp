// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/target.h"

#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/lifecycle/sandboxed.h"
#include "core/live/executables.h"
#include "workers/cloud/toolsignin.h"
#include "workers/process/command.h"
#include "workers/runs/runfolder.h"
#include "workers/sandbox/sandbox.h"
#include "workers/tools/providers.h"
#include "workers/runs/say.h"

#include <QCoreApplication>
#include <QDir>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool wantsTofu(const config::Configuration &configuration)
{
    for (const model::Executable &executable : configuration.executables) {
        if (live::binaryOf(executable) == "tofu"_L1)
            return true;
    }
    return false;
}

// "account 123456789012, profile demo" of each AWS runtime.
QStringList accounts(const config::Configuration &configuration)
{
    QStringList lines;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration)) {
        QStringList parts;
        if (!runtime->accountId.isEmpty())
            parts.append(tr("account %1").arg(runtime->accountId));
        if (!runtime->credentials.profileName.isEmpty())
            parts.append(tr("profile %1").arg(runtime->credentials.profileName));
        lines.append(parts.isEmpty() ? runtime->name : runtime->name + u" ("_s + parts.join(u", "_s) + u')');
    }
    return lines;
}

} // namespace

QString targetName(Target target)
{
    return target == Target::Sandbox ? u"sandbox"_s : u"cloud"_s;
}

Target defaultTarget()
{
    return qgetenv(targetVariable.data()) == "sandbox" ? Target::Sandbox : Target::Cloud;
}

QString targetPath(Target target, const QString &path)
{
    return target == Target::Sandbox ? lifecycle::sandboxFolder + u'/' + path : path;
}

Result<QProcessEnvironment> environmentForTarget(const LoadedTree &tree, const QProcessEnvironment &environment)
{
    if (tree.target == Target::Cloud)
        return environment;
    const sandbox::Sandbox sandbox(tree.configuration->root);
    const std::optional<sandbox::Running> running = sandbox.status();
    if (!running)
        return failureWith(u"sandbox.none"_s, {tr("The sandbox is not running."), {Remedies::startSandbox()}});
    return sandbox.environment(environment, *tree.configuration, *running);
}

config::ConfigurationPtr configurationForTarget(const LoadedTree &tree)
{
    return tree.target == Target::Sandbox ? lifecycle::sandboxed(*tree.configuration) : tree.configuration;
}

Result<void> prepareTools(const QString &folder, const config::Configuration &configuration, bool linkTofu, QProcessEnvironment &environment)
{
    const QString mirror = environment.value(u"CSIS_PROVIDER_MIRROR"_s);
    if (mirror.isEmpty() && !environment.contains(u"TF_PLUGIN_CACHE_DIR"_s)) {
        const QString cache = QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) + u"/csis-studio/plugin-cache"_s;
        if (QDir().mkpath(cache))
            environment.insert(u"TF_PLUGIN_CACHE_DIR"_s, cache);
    }
    if (!mirror.isEmpty() && (linkTofu || !environment.contains(u"TF_CLI_CONFIG_FILE"_s))) {
        const Result<QString> file = tools::prepareProviders(QDir(mirror).absolutePath(), folder);
        if (!file)
            return std::unexpected(file.error());
        environment.insert(u"TF_CLI_CONFIG_FILE"_s, *file);
    }
    if (linkTofu && wantsTofu(configuration) && !process::resolveProgram(u"tofu"_s, environment)) {
        if (const Result<QString> terraform = process::resolveProgram(u"terraform"_s, environment)) {
            const Result<QString> bin = tools::linkTool(u"tofu"_s, *terraform, folder);
            if (!bin)
                return std::unexpected(bin.error());
            process::prependPath(environment, *bin);
        }
    }
    return {};
}

Result<TargetEnvironment> prepareTarget(const QString &root, Target target, const LoadedTree &tree, bool contact)
{
    TargetEnvironment made;
    made.environment = tools::toolEnvironment();
    made.environment.insert(targetVariable, targetName(target));
    const Result<QString> folder = makePrivateFolder(root);
    if (!folder)
        return std::unexpected(folder.error());
    if (target == Target::Cloud) {
        if (const auto tools = prepareTools(*folder + u"/tools"_s, *tree.configuration, false, made.environment); !tools)
            return std::unexpected(tools.error());
        const auto runtimes = config::awsRuntimes(*tree.configuration);
        const Result<QProcessEnvironment> signedIn = cloud::withCliProfiles(made.environment, runtimes.isEmpty() ? QString() : runtimes.first()->region);
        if (!signedIn)
            return std::unexpected(signedIn.error());
        made.environment = *signedIn;
        const QStringList named = accounts(tree.configuration->forEmission());
        made.description = tr("Target: cloud, %1").arg(named.isEmpty() ? tr("no account named") : named.join(u"; "_s));
        if (const QStringList redirects = sandbox::endpointVariables(made.environment); !redirects.isEmpty())
            made.description += u"; "_s + tr("endpoints replaced by %1").arg(redirects.join(u", "_s));
        return made;
    }
    if (const QString pinned = made.environment.value(u"CSIS_SANDBOX_PROVIDER_MIRROR"_s);
        !pinned.isEmpty() && made.environment.value(u"CSIS_PROVIDER_MIRROR"_s).isEmpty())
        made.environment.insert(u"CSIS_PROVIDER_MIRROR"_s, pinned);
    sandbox::Sandbox sandbox(root);
    if (!QDir().mkpath(sandbox.folder()))
        return failure(u"run.unwritable"_s, tr("%1 cannot be created").arg(sandbox.folder()));
    if (const auto tools = prepareTools(sandbox.folder(), *tree.configuration, true, made.environment); !tools)
        return std::unexpected(tools.error());
    if (!contact) {
        made.description = tr("Target: sandbox, no real cloud");
        return made;
    }
    const Result<sandbox::Running> running = sandbox.start(*tree.configuration, tree.meta);
    if (!running)
        return std::unexpected(running.error());
    Result<QProcessEnvironment> environment = sandbox.environment(made.environment, *tree.configuration, *running);
    if (!environment)
        return std::unexpected(environment.error());
    made.environment = *environment;
    made.description = tr("Target: sandbox, no real cloud (%1)").arg(running->endpoint.toString());
    return made;
}

} // namespace csis::runs
