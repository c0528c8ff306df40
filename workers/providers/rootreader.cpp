// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/rootreader.h"

#include "core/providers/say.h"
#include "workers/files/largefile.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

QByteArray contents(const QString &path)
{
    return files::readLargeFile(path).value_or(QByteArray());
}

std::optional<RootModule> namedPlan(const process::Command &command)
{
    if (command.arguments.startsWith(u"plan"_s)) // it may name the file that it is going to replace
        return std::nullopt;
    for (const QString &argument : command.arguments) {
        QFile file(QDir(command.folder).filePath(argument));
        if (!QFileInfo(file).isFile() || !file.open(QIODevice::ReadOnly) || file.peek(2) != "PK")
            continue;
        if (std::optional<RootModule> plan = readSavedPlan(file.readAll()))
            return plan;
    }
    return std::nullopt;
}

Result<QList<hcl::Syntax>> readModule(const QDir &folder)
{
    QList<hcl::Syntax> module;
    for (const QString &name : folder.entryList({u"*.tf"_s, u"*.tofu"_s, u"*.tf.json"_s, u"*.tofu.json"_s},
                                                QDir::Files | QDir::CaseSensitive)) {
        const std::optional<QByteArray> text = files::readLargeFile(folder.filePath(name));
        if (!text)
            return failure(u"reuse.syntax"_s, tr("cannot read %1").arg(folder.filePath(name)));
        module.append(hcl::parse(folder.filePath(name), *text));
    }
    return module;
}

Result<QByteArray> readState(const process::Command &command, const QString &tofu)
{
    constexpr int timeoutMs = 30000;
    if (const std::optional<QByteArray> state = localState(command))
        return *state;
    const Result<process::Captured> pulled =
        process::capture({tofu, {u"state"_s, u"pull"_s}, command.folder, command.environment}, timeoutMs);
    // Its output is not quoted, because it can contain secrets. The command will report the same problem.
    if (!pulled || pulled->exitCode != 0)
        return failure(u"reuse.state"_s, tr("cannot read the state"));
    return pulled->out;
}

} // namespace

QString dataFolder(const process::Command &command)
{
    const QString chosen = command.environment.value(u"TF_DATA_DIR"_s);
    return QDir(command.folder).absoluteFilePath(chosen.isEmpty() ? u".terraform"_s : chosen);
}

std::optional<QByteArray> localState(const process::Command &command)
{
    const QString data = dataFolder(command);
    const QJsonValue backend =
        QJsonDocument::fromJson(contents(data + u"/terraform.tfstate"_s))["backend"_L1];
    const bool isLocal =
        !QFileInfo::exists(data + u"/terraform.tfstate"_s) || backend["type"_L1] == "local"_L1;
    if (!isLocal || command.environment.contains(u"TF_WORKSPACE"_s) ||
        QFileInfo::exists(data + u"/environment"_s))
        return std::nullopt;
    const QString path =
        QDir(command.folder).filePath(backend["config"_L1]["path"_L1].toString(u"terraform.tfstate"_s));
    const std::optional<QByteArray> state =
        QFileInfo::exists(path) ? files::readLargeFile(path) : QByteArray();
    return state && state->contains("\"encrypted_data\"") ? std::nullopt : state;
}

Result<RootModule> readRootModule(const process::Command &command, const QString &tofu,
                                  const std::optional<QByteArray> &knownState)
{
    if (const std::optional<RootModule> plan = namedPlan(command))
        return *plan;

    QHash<QString, QString> folders{{QString(), u"."_s}};
    const QJsonDocument manifest =
        QJsonDocument::fromJson(contents(dataFolder(command) + u"/modules/modules.json"_s));
    for (const QJsonValue &entry : manifest["Modules"_L1].toArray())
        folders.insert(entry["Key"_L1].toString(), entry["Dir"_L1].toString());

    RootModule root;
    QHash<QString, QList<hcl::Syntax>> parsed; // many calls share a directory
    for (const auto &[key, folder] : folders.asKeyValueRange()) {
        if (key.startsWith("test."_L1) && command.arguments.startsWith(u"validate"_s))
            return failure(u"reuse.command"_s, tr("validate also reads the modules of the tests"));
        if (!parsed.contains(folder)) {
            const Result<QList<hcl::Syntax>> module = readModule(QDir(command.folder).filePath(folder));
            if (!module)
                return std::unexpected(module.error());
            parsed.insert(folder, *module);
        }
        root.modules.insert(key, parsed.value(folder));
    }
    return (knownState ? *knownState : readState(command, tofu)).transform([&root](const QByteArray &state) {
        root.states.append(state);
        return root;
    });
}

} // namespace csis::providers
