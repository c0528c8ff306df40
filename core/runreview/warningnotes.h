// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

namespace csis::runreview {

/// A review's notes: the validation `warnings` that its changes bring, folded by rule, a count of the others,
/// and then the run's own `notes`.
QList<events::Note> notesWithWarnings(const QList<Diagnostic> &warnings, QList<events::Note> notes);

} // namespace csis::runreview
