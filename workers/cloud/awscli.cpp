// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/awscli.h"

#include "workers/cloud/credentials.h"
#include "workers/cloud/say.h"
#include "workers/process/command.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::cloud {

bool hasAwsCli(const QProcessEnvironment &environment)
{
    return process::resolveProgram(u"aws"_s, environment).has_value();
}

QProcessEnvironment environmentFor(const model::AwsRuntime &runtime, QProcessEnvironment environment)
{
    const AwsHome home = awsHome(environment);
    environment.insert(u"AWS_CONFIG_FILE"_s, home.config);
    environment.insert(u"AWS_SHARED_CREDENTIALS_FILE"_s, home.credentials);
    environment.insert(u"AWS_REGION"_s, runtime.region);
    const model::AwsCredentials &declared = runtime.credentials;
    if (declared.profileName.isEmpty() && declared.accessKeyId.isEmpty())
        return environment;
    const bool byProfile = !declared.profileName.isEmpty();
    const QMap<QString, QString> variables{
        {u"AWS_PROFILE"_s, declared.profileName},
        {u"AWS_ACCESS_KEY_ID"_s, byProfile ? QString() : declared.accessKeyId},
        {u"AWS_SECRET_ACCESS_KEY"_s, byProfile ? QString() : declared.secretAccessKey},
        {u"AWS_SESSION_TOKEN"_s, byProfile ? QString() : declared.sessionToken},
        {u"AWS_WEB_IDENTITY_TOKEN_FILE"_s, {}}};
    for (const auto &[name, value] : variables.asKeyValueRange()) {
        if (value.isEmpty())
            environment.remove(name);
        else
            environment.insert(name, value);
    }
    return environment;
}

Result<live::AwsKeys> exportCredentials(const QString &profile, const QString &region,
                                        const QProcessEnvironment &environment, const std::stop_token &stop)
{
    constexpr int timeoutMs = 60000;
    model::AwsRuntime runtime;
    runtime.region = region;
    process::Command command{u"aws"_s,
                             {u"configure"_s, u"export-credentials"_s, u"--format"_s, u"process"_s},
                             QDir::rootPath(),
                             environmentFor(runtime, environment)};
    if (!profile.isEmpty())
        command.arguments.append(u"--profile="_s + profile);
    const Result<process::Captured> printed = process::capture(command, timeoutMs, stop);
    const QJsonObject object = printed ? QJsonDocument::fromJson(printed->out).object() : QJsonObject();
    live::AwsKeys keys{object["AccessKeyId"_L1].toString(), object["SecretAccessKey"_L1].toString(),
                       object["SessionToken"_L1].toString()};
    if (!keys.isEmpty())
        return keys;
    const QString reason =
        printed ? QString::fromUtf8(printed->err).simplified().left(300) : printed.error().message;
    return failure(u"aws.session"_s, tr("the AWS CLI returned no credentials: %1").arg(reason));
}

} // namespace csis::cloud
