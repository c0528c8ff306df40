// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

namespace csis::cli {

/// A problem for a person: its position, message and rule ID, and then its line of the file in `project`.
QString problemText(const Diagnostic &problem, const QString &project);

/// If `mayFold`, the errors come first, and the many warnings of a rule get one line.
void printProblems(const QList<Diagnostic> &problems, const QString &project, bool mayFold);

} // namespace csis::cli
