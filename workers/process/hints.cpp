// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/process/hints.h"

#include "core/base/plainmessage.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::process {
namespace {

constexpr const char *hintsVariable = "CSIS_HINT_CONTEXT";

} // namespace

CommandHints hints()
{
    const QCoreApplication *program = QCoreApplication::instance();
    const QJsonObject exported = QJsonDocument::fromJson(qgetenv(hintsVariable)).object();
    CommandHints found{.isForStudio = (program && program->inherits("QGuiApplication")) ||
                                      qEnvironmentVariable(plainMessagesVariable) == startedByStudio,
                       .hasProject = exported[u"hasProject"].toBool(),
                       .target = exported[u"target"].toString(),
                       .shellTarget = exported[u"shellTarget"].toString(),
                       .directory = exported[u"directory"].toString(),
                       .overlays = exported[u"overlays"].toVariant().toStringList()};
    const QJsonObject options = exported[u"options"].toObject();
    for (auto one = options.begin(); one != options.end(); ++one)
        found.optionsByCommand.insert(one.key(), unsigned(one.value().toInt()));
    return found;
}

void exportHints(const CommandHints &hints)
{
    QJsonObject options;
    for (const auto &[command, taken] : hints.optionsByCommand.asKeyValueRange())
        options.insert(command, int(taken));
    const QJsonObject exported{{u"hasProject"_s, hints.hasProject},
                               {u"target"_s, hints.target},
                               {u"shellTarget"_s, hints.shellTarget},
                               {u"directory"_s, hints.directory},
                               {u"overlays"_s, QJsonArray::fromStringList(hints.overlays)},
                               {u"options"_s, options}};
    qputenv(hintsVariable, QJsonDocument(exported).toJson(QJsonDocument::Compact));
}

} // namespace csis::process
