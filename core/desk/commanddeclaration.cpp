// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/commanddeclaration.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

// In the order of CommandDeclaration::Option::Type.
QStringList optionTypeNames()
{
    return {u"text"_s, u"flag"_s, u"number"_s, u"list"_s};
}

} // namespace

QJsonArray toJson(const QList<CommandDeclaration> &commands)
{
    QJsonArray array;
    for (const CommandDeclaration &command : commands) {
        QJsonArray options;
        for (const CommandDeclaration::Option &option : command.options)
            options.append(QJsonObject{{u"name"_s, option.name},
                                       {u"type"_s, optionTypeNames().at(int(option.type))},
                                       {u"help"_s, option.help},
                                       {u"required"_s, option.isRequired},
                                       {u"choices"_s, QJsonArray::fromStringList(option.choices)}});
        array.append(QJsonObject{{u"name"_s, command.name},
                                 {u"summary"_s, command.summary},
                                 {u"options"_s, options},
                                 {u"global_options"_s, QJsonArray::fromStringList(command.globalOptions)},
                                 {u"reads_deployed"_s, command.readsDeployed}});
    }
    return array;
}

Result<QList<CommandDeclaration>> commandDeclarationsFromJson(const QByteArray &json)
{
    QList<CommandDeclaration> commands;
    const QJsonArray array = QJsonDocument::fromJson(json).array();
    for (const QJsonValue entry : array) {
        CommandDeclaration &command =
            commands.emplaceBack(entry["name"_L1].toString(), entry["summary"_L1].toString());
        command.globalOptions = entry["global_options"_L1].toVariant().toStringList();
        command.readsDeployed = entry["reads_deployed"_L1].toBool();
        const QJsonArray options = entry["options"_L1].toArray();
        for (const QJsonValue option : options) {
            const qsizetype type =
                std::max<qsizetype>(optionTypeNames().indexOf(option["type"_L1].toString()), 0);
            command.options.append({option["name"_L1].toString(), CommandDeclaration::Option::Type(type),
                                    option["help"_L1].toString(), option["required"_L1].toBool(),
                                    option["choices"_L1].toVariant().toStringList()});
        }
    }
    if (commands.isEmpty())
        return failure(u"commands.unreadable"_s,
                       QCoreApplication::translate("csis::desk",
                                                   "cs-image-system did not list its commands. "
                                                   "Install the version that came with Studio."));
    return commands;
}

} // namespace csis::desk
