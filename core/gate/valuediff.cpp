// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/valuediff.h"

#include "core/base/linediff.h"

using namespace Qt::StringLiterals;

namespace csis::gate {

QStringList changedLines(const Attribute &attribute)
{
    constexpr int context = 6; // reaches the effect and the actions of a short statement
    if (attribute.before.isEmpty() || attribute.after.isEmpty() ||
        !(attribute.before.contains(u'\n') || attribute.after.contains(u'\n')))
        return {};
    const QStringList before = attribute.before.split(u'\n');
    const QStringList after = attribute.after.split(u'\n');
    QStringList lines;
    const auto add = [&lines](QChar sign, const QStringList &from, qsizetype begin, qsizetype end) {
        for (qsizetype i = begin; i < end; ++i)
            lines.append(sign + from[i]);
    };
    const auto addUnchanged = [&](qsizetype begin, qsizetype end, qsizetype head, qsizetype tail) {
        if (end - begin > head + tail + 1) {
            add(u' ', before, begin, begin + head);
            lines.append(u" …"_s);
            begin = end - tail;
        }
        add(u' ', before, begin, end);
    };
    qsizetype shown = 0;
    for (const Hunk &hunk : diffLines(before, after)) {
        addUnchanged(shown, hunk.oldBegin, lines.isEmpty() ? 0 : context, context);
        add(u'-', before, hunk.oldBegin, hunk.oldEnd);
        add(u'+', after, hunk.newBegin, hunk.newEnd);
        shown = hunk.oldEnd;
    }
    if (!lines.isEmpty())
        addUnchanged(shown, before.size(), context, 0);
    return lines;
}

} // namespace csis::gate
