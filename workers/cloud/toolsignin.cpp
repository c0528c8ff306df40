// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/toolsignin.h"

#include "core/base/text.h"
#include "workers/cloud/credentials.h"
#include "workers/cloud/say.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/process/command.h"

#include <QDir>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

void nameAwsFiles(QProcessEnvironment &environment)
{
    if (environment.value(u"CSIS_AWS_DIR"_s).isEmpty())
        return;
    const AwsHome home = awsHome(environment);
    environment.insert(u"AWS_CONFIG_FILE"_s, home.config);
    environment.insert(u"AWS_SHARED_CREDENTIALS_FILE"_s, home.credentials);
}

Result<QString> writePrivateFile(const QByteArray &bytes)
{
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    static const QTemporaryDir folder(
        (!runtime.isEmpty() && QFileInfo(runtime).isWritable() ? runtime : QDir::tempPath()) +
        u"/csis-aws"_s);
    if (!folder.isValid())
        return failure(u"aws.file"_s,
                       tr("Cannot create a temporary directory: %1").arg(folder.errorString()));
    const QString path = folder.filePath(sha256Hex(bytes).left(16));
    return files::replaceFile(path, bytes, {.mode = 0600}).transform([&] { return path; });
}

} // namespace

QProcessEnvironment environmentFor(const model::AwsRuntime &runtime, QProcessEnvironment environment)
{
    nameAwsFiles(environment);
    const model::AwsCredentials &declared = runtime.credentials;
    if (!declared.profileName.isEmpty() || declared.accessKeyId.isEmpty())
        return environment;
    for (const QString &name : {u"AWS_PROFILE"_s, u"AWS_DEFAULT_PROFILE"_s, u"AWS_SESSION_TOKEN"_s,
                                u"AWS_WEB_IDENTITY_TOKEN_FILE"_s})
        environment.remove(name);
    environment.insert(u"AWS_ACCESS_KEY_ID"_s, declared.accessKeyId);
    environment.insert(u"AWS_SECRET_ACCESS_KEY"_s, declared.secretAccessKey);
    if (!declared.sessionToken.isEmpty())
        environment.insert(u"AWS_SESSION_TOKEN"_s, declared.sessionToken);
    return environment;
}

Result<QProcessEnvironment> withCliProfiles(QProcessEnvironment environment, const QString &region,
                                            live::SsoSessions sessions)
{
    nameAwsFiles(environment);
    const QString original = QFileInfo(awsHome(environment).config).absoluteFilePath();
    const Result<UserSettings> user = readSettings(awsHome(environment));
    const Result<QString> cli = process::resolveProgram(u"aws"_s, environment);
    // Signing in reports an unreadable file or a missing CLI.
    const QStringList profiles =
        user && cli ? live::profilesNeedingCli(user->settings, sessions) : QStringList();
    if (profiles.isEmpty())
        return environment;
    QMap<QString, QString> commands;
    for (const QString &profile : profiles) {
        QString variables = u"AWS_CONFIG_FILE="_s + shellQuote(original);
        if (const auto login = live::loginRegionOf(user->settings, profile, region);
            login && !login->isEmpty())
            variables += u" AWS_REGION="_s + shellQuote(*login);
        // The SDKs differ in how they quote and strip a setting, so the command line is in a script.
        const Result<QString> script =
            writePrivateFile(u"%1 exec %2 configure export-credentials --format process %3\n"_s
                                 .arg(variables, shellQuote(*cli), shellQuote(u"--profile="_s + profile))
                                 .toUtf8());
        if (!script)
            return std::unexpected(script.error());
        commands.insert(profile, u"/bin/sh "_s + shellQuote(*script));
    }
    return files::DiskFiles()
        .read(original)
        .and_then([&](const QByteArray &config) {
            return writePrivateFile(live::withCredentialProcesses(config, commands));
        })
        .transform([&](const QString &copy) {
            environment.insert(u"AWS_CONFIG_FILE"_s, copy);
            return environment;
        });
}

} // namespace csis::cloud
