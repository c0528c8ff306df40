// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::cli {

/// Answers a completion script. The first line is `files`, `folders` or `words`. After `words`, each line
/// has a word, a tab and a description.
void printCompletions(const QStringList &typed);

} // namespace csis::cli
