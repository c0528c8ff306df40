// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::cli {

/// The hidden `complete-words` command, which the completion scripts call. Prints what can replace the last
/// of `typed`.
void completeWords(const QStringList &typed);

} // namespace csis::cli
