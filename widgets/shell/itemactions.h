// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/editpage/navigator.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/operations/resourceoperations.h"

namespace csis::shell {

/// Lists what can be done with an item, for its menu on every page and for the palette.
struct ItemActions
{
    Workspace *workspace;
    ItemOperations *items;
    ResourceOperations *resources;
    Navigator *navigator;

    QList<PaletteEntry> operator()(const model::ItemRef &item) const;

    Q_DECLARE_TR_FUNCTIONS(csis::shell::ItemActions)
};

} // namespace csis::shell
