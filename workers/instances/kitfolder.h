// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/memberkit.h"

namespace csis::runs {

/// A member's kit, and the directory for it.
struct KitFolder
{
    QString path;
    QList<aws::KitFile> kit;

    /// Whether save() would change the files of an earlier export. It is an error if anything else is in the
    /// way, so call this first.
    Result<bool> hasOtherKit() const;
    Result<void> save() const;
};

} // namespace csis::runs
