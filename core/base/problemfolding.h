// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

#include <QCoreApplication>
#include <QHash>

namespace csis {

/// Folds the many warnings or notes of one rule into one line, so that they cannot bury an error.
class ProblemFolding
{
    Q_DECLARE_TR_FUNCTIONS(csis::ProblemFolding)

public:
    explicit ProblemFolding(const QList<Diagnostic> &problems);

    /// Whether one of the problems shares its line with others. Errors and pending changes never do.
    bool folds(const Diagnostic &problem) const;

    /// The line for `count` problems, given the message of the first.
    static QString lineOf(const QString &message, qsizetype count);
    /// One problem for each line: first the errors, then the warnings, then the notes.
    static QList<Diagnostic> lines(const QList<Diagnostic> &problems);

private:
    using Kind = std::pair<QString, int>;
    static Kind kindOf(const Diagnostic &problem) { return {problem.id, int(problem.severity)}; }

    QHash<Kind, qsizetype> m_counts;
};

} // namespace csis
