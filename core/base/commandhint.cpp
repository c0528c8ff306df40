// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/commandhint.h"

#include "core/base/text.h"

namespace csis {
namespace {

HintCompleter &hintCompleter()
{
    static HintCompleter completer;
    return completer;
}

} // namespace

QString commandHint(const QStringList &arguments)
{
    QString line = QStringLiteral("cs-image-system");
    for (const QString &argument : hintCompleter() ? hintCompleter()(arguments) : arguments)
        line += u' ' + shellQuote(argument);
    return line;
}

void setHintCompleter(HintCompleter completer)
{
    hintCompleter() = std::move(completer);
}

} // namespace csis
