// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

namespace csis::cli {

/// A problem for a person: its position, message and rule ID, and then its line of the file in `project`.
QString problemText(const Diagnostic &problem, const QString &project);

/// Prints that on a terminal. A pipe gets the one line that scripts know, and below it the rule ID with any
/// plainer sentence.
void printProblem(const Diagnostic &problem, const QString &project);
/// If `mayFold`, a terminal gets the errors first, and one line for the many warnings of a rule.
void printProblems(const QList<Diagnostic> &problems, const QString &project, bool mayFold);

} // namespace csis::cli
