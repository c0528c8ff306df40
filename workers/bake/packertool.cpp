// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/bake/packertool.h"

#include "core/base/placeholders.h"
#include "core/live/executables.h"
#include "core/packer/modification.h"
#include "workers/cloud/awsconnection.h"
#include "workers/cloud/credentials.h"
#include "workers/cloud/toolsignin.h"
#include "workers/runs/say.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <QUrl>
#include <QVersionNumber>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> checkPackerHelpers(const config::Configuration &configuration, const packer::Series &series,
                                const PackerTool &tool)
{
    const auto lacks = [&](const QString &program) {
        return !process::resolveProgram(program, tool.command.environment);
    };
    if (!tool.site.isSimulated() &&
        std::ranges::any_of(packer::modificationsOf(configuration, series),
                            &packer::Modification::isAnsible) &&
        lacks(u"ansible-playbook"_s))
        return failure(u"bake.tool"_s, tr("'%1' has an Ansible modification, but ansible-playbook is not on "
                                          "PATH. Install the package ansible-core.")
                                           .arg(series.item().name));
    if (!tool.site.isSandbox && !series.sessionProfile().isEmpty() && lacks(u"session-manager-plugin"_s))
        return failure(u"bake.tool"_s, tr("Packer connects through SSM, but session-manager-plugin is not on "
                                          "PATH. Install AWS's Session Manager plugin."));
    return {};
}

// Older plugins ignore AWS_ENDPOINT_URL, so the template has to name the endpoint.
Result<void> pointPackerAtTarget(PackerTool &tool, const model::AwsRuntime &runtime)
{
    QProcessEnvironment &environment = tool.command.environment;
    tool.site.endpoint =
        cloud::configuredEndpoint(u"ec2"_s, cloud::withProfileSettings(runtime, environment));
    const QString host = QUrl(tool.site.endpoint).host();
    const bool isLocal = host == "localhost"_L1 || QHostAddress(host).isLoopback();
    if (isLocal != tool.site.isSandbox)
        return failure(
            u"bake.endpoint"_s,
            isLocal ? tr("The EC2 endpoint is on this computer, so Packer would connect to an invented "
                         "address. Use --target sandbox.")
                    : tr("The sandbox has no endpoint on this computer. Restart it with `%1`.")
                          .arg(mentionCommand({u"sandbox"_s, u"stop"_s})));
    if (!tool.site.isSandbox) {
        // The amazon plugin reads `sso_session` from 1.2.7 on, and Packer 1.9 contains 1.2.1.
        const Result<QProcessEnvironment> signedIn = cloud::withCliProfiles(
            cloud::environmentFor(runtime, environment), runtime.region, live::SsoSessions::Unsupported);
        if (!signedIn)
            return std::unexpected(signedIn.error());
        environment = *signedIn;
    }
    // Packer's debug log would show decrypted values.
    for (const QString &name : {u"PACKER_LOG"_s, u"PACKER_LOG_PATH"_s})
        environment.remove(name);
    environment.insert(u"CHECKPOINT_DISABLE"_s, u"1"_s);
    environment.insert(u"PACKER_NO_COLOR"_s, u"1"_s);
    return {};
}

} // namespace

Result<PackerTool> findPacker(const config::Configuration &configuration, const packer::Series &series,
                              const QProcessEnvironment &environment, packer::BuildSite site)
{
    const QString &declared = series.builder->executable;
    const model::Executable *executable =
        configuration.executable(declared.isEmpty() ? u"packer"_s : declared);
    const QString binary = executable ? live::binaryOf(*executable) : u"packer"_s;
    PackerTool tool{{binary, {}, configuration.root, environment}, std::move(site)};
    if (const Result<void> pointed = pointPackerAtTarget(tool, *series.runtime); !pointed)
        return std::unexpected(pointed.error());

    // Some distributions have an unrelated `packer`, which waits for input.
    constexpr int versionTimeoutMs = 60000;
    process::Command version = tool.command;
    version.arguments = {u"version"_s};
    const Result<QByteArray> printed = process::output(version, versionTimeoutMs, u"bake.tool"_s);
    static const QRegularExpression number(uR"(Packer v(\d+\.\d+))"_s);
    const QVersionNumber found = QVersionNumber::fromString(
        number.match(QString::fromUtf8(printed.value_or(QByteArray()))).captured(1));
    if (found < QVersionNumber(1, 9))
        return failure(u"bake.tool"_s, tr("Baking needs Packer 1.9 or later (%1). Install it from "
                                          "https://developer.hashicorp.com/packer/install, or with "
                                          "`micromamba install -c conda-forge packer`.")
                                           .arg(printed ? tr("%1 is another version or program").arg(binary)
                                                        : printed.error().message));
    if (executable) {
        tool.command.arguments = executable->prependedArguments;
        tool.buildOptions = executable->appendedArguments;
    }
    tool.site.hasBuiltInPlugins = found < QVersionNumber(1, 10);
    return checkPackerHelpers(configuration, series, tool).transform([&] { return tool; });
}

} // namespace csis::runs
