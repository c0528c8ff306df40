// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/commandhint.h"

#include "core/base/text.h"

using namespace Qt::StringLiterals;

namespace csis {
namespace {

QString repeatedOption(QLatin1StringView option, const QStringList &values)
{
    QString text;
    for (const QString &value : values)
        text += u" %1 %2"_s.arg(option, shellQuote(value));
    return text;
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
    QString line = u"cs-image-system"_s;
    for (const QString &argument : std::as_const(arguments))
        line += u' ' + shellQuote(argument);
    if (arguments.contains("--root-dir"_L1)) // another project
        return line;
    if ((options & RootDir) != 0 && !directory.isEmpty())
        line += repeatedOption("--root-dir"_L1, {directory});
    if ((options & Overlay) != 0)
        line += repeatedOption("--overlay"_L1, overlays);
    return line;
}

QString CommandHints::withoutPaths(QString message) const
{
    return message.remove(repeatedOption("--overlay"_L1, overlays))
        .remove(repeatedOption("--root-dir"_L1, {directory}));
}

} // namespace csis
