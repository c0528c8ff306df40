// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/effect/effect.h"

// The pending changes of a verdict, as the Changes tab, the outline and the map show them.
namespace csis::shell {

/// Only the first `most` lines are made. Most keystrokes change no pending item, and then the rows of
/// `before` are used.
Effects effectsOf(const rules::Verdict &verdict, int most = readSentences, const Effects &before = {});
QList<desk::MapMark> pendingMarks(const rules::Verdict &verdict);

} // namespace csis::shell
