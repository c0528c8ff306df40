// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QJsonArray>
#include <QStringList>

namespace csis::desk {

/// What a command of `cs-image-system`, or one of its actions, accepts. Studio builds forms from it.
struct CommandDeclaration
{
    struct Option
    {
        enum class Type { Text, Flag, Number, List };

        QString name; ///< without leading dashes for a positional argument
        Type type = Type::Text;
        QString help = {};
        bool isRequired = false;
        QStringList choices = {};
    };

    QString name; ///< as in "snapshot delete"
    QString summary = {};
    QList<Option> options = {};
    QStringList globalOptions = {}; ///< those that it reads
    bool readsDeployed = false;     ///< it depends on what is deployed
};

QJsonArray toJson(const QList<CommandDeclaration> &commands);
/// Reads the output of `commands`. Error: "commands.unreadable".
Result<QList<CommandDeclaration>> commandDeclarationsFromJson(const QByteArray &json);

} // namespace csis::desk
