// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"
#include "core/terraform/effectkind.h"

namespace csis::events {

using terraform::EffectKind;

/// Work outside a plan, bound to the resource that it acts on.
struct SideEffect
{
    QString step;                          ///< that carries it out: "final-snapshot:results"
    EffectKind kind = EffectKind::Unknown; ///< what it does, so every step that takes a snapshot has Snapshot
    model::ItemRef item;
    QString id;
    QString text;
    bool destroysData = false;
};

} // namespace csis::events
