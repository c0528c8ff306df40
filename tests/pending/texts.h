// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/pending/changetext.h"
#include "core/runreview/reviewtext.h"
#include "tests/simulation/project.h"

#define VERIFY_HAS(text, part)                                                                               \
    do {                                                                                                     \
        const QString whole = (text);                                                                        \
        QVERIFY2(whole.contains(QString::fromUtf8(part)), qPrintable(whole));                                \
    } while (false)

namespace csis::test {

inline QString summaryOf(const runreview::Review &review)
{
    QStringList lines;
    for (const runreview::ChangeRow &row : review.rows)
        lines.append(runreview::ReviewText::line(row));
    return forTerminal((lines + review.commonTexts()).join(u'\n'));
}

/// How an apply ended, or else all that it printed.
inline QString conclusionOf(const SimulatedRun &run)
{
    return run.review.remaining
               ? forTerminal(pending::ChangeText::conclusion(*run.review.remaining, {}).join(u'\n'))
               : run.err;
}

inline const QString inEffect = QStringLiteral("Everything is in effect.");

} // namespace csis::test
