// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/awscli.h"

#include "workers/cloud/say.h"
#include "workers/cloud/toolsignin.h"
#include "workers/logging/diagnosticlog.h"
#include "workers/process/command.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cloud {

bool hasAwsCli(const QProcessEnvironment &environment)
{
    return process::resolveProgram(u"aws"_s, environment).has_value();
}

Result<live::AwsKeys> exportCredentials(const QString &profile, const QString &region,
                                        const QProcessEnvironment &environment, const std::stop_token &stop)
{
    constexpr int timeoutMs = 60000;
    qCDebug(logging::cloud, "credentials: asking the AWS CLI");
    process::Command command{u"aws"_s,
                             {u"configure"_s, u"export-credentials"_s, u"--format"_s, u"process"_s},
                             QDir::rootPath(),
                             environmentFor(model::AwsRuntime(), environment)};
    command.environment.insert(u"AWS_REGION"_s, region);
    if (!profile.isEmpty())
        command.arguments.append(u"--profile="_s + profile);
    const Result<process::Captured> printed = process::capture(command, timeoutMs, stop);
    live::AwsKeys keys = printed ? live::readProcessKeys(printed->out) : live::AwsKeys();
    if (!keys.isEmpty())
        return keys;
    const QString reason =
        printed ? QString::fromUtf8(printed->err).simplified().left(300) : printed.error().message;
    return failure(u"aws.session"_s, tr("the AWS CLI returned no credentials: %1").arg(reason));
}

} // namespace csis::cloud
