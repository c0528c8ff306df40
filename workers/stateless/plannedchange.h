// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/planview.h"

namespace csis::stateless {

/// One change of a plan, ready to display. It holds no sensitive value.
struct PlannedChange
{
    QString address;
    QString id;             ///< of the existing resource
    bool onlyMarks = false; ///< only ownership tags change
    QString verb;           ///< "create", "update", "replace", "destroy", "forget", or "no-op" for a move
    QStringList details;    ///< "size: 3 → 5"
    QJsonObject json;
};

PlannedChange changeOf(const PlannedInstance &instance);

} // namespace csis::stateless
