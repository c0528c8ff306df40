// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/problemfolding.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis {

ProblemFolding::ProblemFolding(const QList<Diagnostic> &problems)
{
    for (const Diagnostic &problem : problems) {
        const bool isChange = problem.id.startsWith("change."_L1) || problem.id == "instance.pending"_L1;
        if (problem.severity != Severity::Error && !isChange)
            ++m_counts[kindOf(problem)];
    }
}

bool ProblemFolding::folds(const Diagnostic &problem) const
{
    constexpr qsizetype fewest = 3;
    return m_counts.value(kindOf(problem)) >= fewest;
}

QString ProblemFolding::lineOf(const QString &message, qsizetype count)
{
    return tr("%1 of this kind, such as: %2").arg(QString::number(count), message);
}

QList<Diagnostic> ProblemFolding::lines(const QList<Diagnostic> &problems)
{
    const ProblemFolding folding(problems);
    QList<Diagnostic> shown;
    QSet<Kind> folded;
    for (const Diagnostic &problem : problems) {
        if (!folding.folds(problem)) {
            shown.append(problem);
        } else if (const Kind kind = kindOf(problem); !folded.contains(kind)) {
            folded.insert(kind);
            Diagnostic &first = shown.emplaceBack(problem);
            first.message = lineOf(first.message, folding.m_counts.value(kind));
            if (!first.advice.sentence.isEmpty())
                first.advice.sentence = lineOf(first.advice.sentence, folding.m_counts.value(kind));
        }
    }
    std::ranges::stable_sort(shown, {}, &Diagnostic::severity);
    return shown;
}

} // namespace csis
