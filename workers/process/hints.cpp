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

QJsonValue filledValue(const QJsonValue &value)
{
    if (value.isObject()) {
        QJsonObject object = value.toObject();
        for (QJsonValueRef entry : object)
            entry = filledValue(entry);
        return object;
    }
    if (!value.isArray())
        return value.isString() ? filled(value.toString()) : value;
    QJsonArray array;
    for (const QJsonValue entry : value.toArray())
        array.append(filledValue(entry));
    return array;
}

} // namespace

QString CommandHints::command(QStringList arguments) const
{
    const unsigned options =
        optionsByCommand.value(arguments.mid(0, 2).join(u' '), optionsByCommand.value(arguments.value(0)));
    if ((options & Target) != 0) {
        QString chosen = target;
        if (const qsizetype at = arguments.indexOf("--target"_L1); at >= 0 && at + 1 < arguments.size()) {
            chosen = arguments.at(at + 1);
            arguments.remove(at, 2);
        }
        if (chosen != shellTarget)
            arguments << u"--target"_s << chosen;
    }
    if (arguments.contains("--root-dir"_L1)) // another project
        return plainCommandLine(arguments);
    if ((options & RootDir) != 0 && !directory.isEmpty())
        arguments << u"--root-dir"_s << directory;
    for (const QString &overlay : (options & Overlay) != 0 ? overlays : QStringList())
        arguments << u"--overlay"_s << overlay;
    return plainCommandLine(arguments);
}

QString CommandHints::fill(const QString &text) const
{
    return isForStudio ? forStudio(text) : forTerminal(text, std::bind_front(&CommandHints::command, this));
}

CommandHints CommandHints::portable() const
{
    CommandHints copy = *this;
    copy.directory.clear();
    copy.overlays.clear();
    return copy;
}

QString filled(const QString &text)
{
    return hasPlaceholders(text) ? hints().fill(text) : text;
}

QByteArray filledJson(const QByteArray &document, QJsonDocument::JsonFormat format)
{
    if (!hasPlaceholders(QString::fromUtf8(document)))
        return document;
    const QJsonDocument parsed = QJsonDocument::fromJson(document);
    return (parsed.isArray() ? QJsonDocument(filledValue(parsed.array()).toArray())
                             : QJsonDocument(filledValue(parsed.object()).toObject()))
               .toJson(format)
               .trimmed() +
           '\n';
}

CommandHints hints()
{
    const QCoreApplication *program = QCoreApplication::instance();
    const QJsonObject exported = QJsonDocument::fromJson(qgetenv(hintsVariable)).object();
    CommandHints found{.isForStudio = (program && program->inherits("QGuiApplication")) ||
                                      qEnvironmentVariableIsSet(studioVariable),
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
