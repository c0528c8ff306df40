// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/commandcheck.h"

#include "core/providers/say.h"
#include "workers/files/largefile.h"
#include "workers/providers/providerprocess.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

QString realProgram(const QString &program, const QProcessEnvironment &environment)
{
    return QFileInfo(process::resolveProgram(program, environment).value_or(QString())).canonicalFilePath();
}

// A script or a shim may select another workspace, or start OpenTofu where it cannot reach the socket.
bool isOpenTofuItself(const QString &path)
{
    const QString name = QFileInfo(path).fileName();
    QFile file(path);
    return (name.contains("tofu"_L1) || name.contains("terraform"_L1)) && file.open(QIODevice::ReadOnly) &&
           file.read(4) == "\177ELF";
}

// These options bring in types from outside the configuration and its state.
bool namesOtherTypes(const QString &argument)
{
    const QString option = argument.section(u'=', 0, 0);
    return option.endsWith("-state"_L1) || option.endsWith("-generate-config-out"_L1) ||
           option.endsWith("-query"_L1);
}

// Every file that OpenTofu or Terraform might read.
QStringList cliConfigurationFiles(const process::Command &command)
{
    const QProcessEnvironment &environment = command.environment;
    for (const QString &name : {u"TF_CLI_CONFIG_FILE"_s, u"TERRAFORM_CONFIG"_s}) {
        if (!environment.value(name).isEmpty())
            return {QDir(command.folder).filePath(environment.value(name))};
    }
    const QString home = environment.value(u"HOME"_s, QDir::homePath());
    const QString xdg = environment.value(u"XDG_CONFIG_HOME"_s, home + u"/.config"_s) + u"/opentofu"_s;
    QStringList paths{home + u"/.tofurc"_s, home + u"/.terraformrc"_s, xdg + u"/tofurc"_s};
    for (const QDir &folder : {QDir(home + u"/.terraform.d"_s), QDir(xdg)}) {
        for (const QString &name :
             folder.entryList({u"*.tfrc"_s, u"*.tfrc.json"_s}, QDir::Files | QDir::Hidden))
            paths.append(folder.filePath(name));
    }
    return paths;
}

Result<void> checkEnvironment(const process::Command &command)
{
    for (const QString &name : command.environment.keys()) {
        const QString value = command.environment.value(name);
        // The relay discards the provider's logs.
        const bool conflicts = name == reattachVariable || name.startsWith("TF_LOG"_L1) ||
                               (name.startsWith("TF_CLI_ARGS"_L1) &&
                                std::ranges::any_of(QProcess::splitCommand(value), namesOtherTypes));
        if (conflicts && !value.isEmpty())
            return failure(u"reuse.environment"_s, tr("%1 is set").arg(name));
    }
    // These files are JSON or HCL 1, which the parser does not read, so any mention counts.
    for (const QString &path : cliConfigurationFiles(command)) {
        if (files::readLargeFile(path).value_or(QByteArray()).contains("dev_overrides"))
            return failure(u"reuse.environment"_s, tr("%1 has development overrides").arg(path));
    }
    return {};
}

} // namespace

Result<void> checkCommand(const process::Command &command, const QString &tofu)
{
    for (const QProcessEnvironment &environment :
         {command.environment, QProcessEnvironment::systemEnvironment()}) {
        if (environment.value(u"CSIS_PROVIDER_REUSE"_s).compare("off"_L1, Qt::CaseInsensitive) == 0)
            return failure(u"reuse.off"_s, tr("CSIS_PROVIDER_REUSE is off"));
    }
    const QString program = realProgram(tofu, command.environment);
    if (!isOpenTofuItself(program))
        return failure(u"reuse.command"_s,
                       tr("%1 is not the OpenTofu or Terraform program itself").arg(tofu));
    const QStringList subcommands{u"plan"_s, u"show"_s, u"validate"_s, u"console"_s, u"apply"_s};
    const bool pullsState = command.arguments == QStringList{u"state"_s, u"pull"_s};
    const bool isDirect = realProgram(command.program, command.environment) == program;
    if ((isDirect && !pullsState && !subcommands.contains(command.arguments.value(0))) ||
        std::ranges::any_of(command.arguments, namesOtherTypes))
        return failure(u"reuse.command"_s,
                       tr("this subcommand or one of its options needs the provider's whole schema"));
    return checkEnvironment(command);
}

} // namespace csis::providers
