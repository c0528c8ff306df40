// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

#include <QJsonObject>

/// Run folders of formats 1 and 2 have some facts only in titles and messages. Those texts no longer change,
/// so these functions recover the fields from them. They do nothing to an event that has the fields.
namespace csis::events {

void upgrade(const QJsonObject &stored, Step &step);
void upgrade(const QJsonObject &stored, Gate &gate);
void upgrade(const QJsonObject &stored, RunFinished &finished);
/// Up to format 4, a side effect names its item without the kind.
void upgrade(SideEffect &effect);
/// Up to format 7, some problems have a second, better text among their arguments.
void upgrade(Diagnostic &problem);

} // namespace csis::events
