// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

namespace csis::model {

/// The `backup` key of a storage.
struct Backup
{
    static constexpr int weekly = 168;

    bool enabled = true;
    int keepDays = 14;
    int everyHours = 24;

    friend bool operator==(const Backup &, const Backup &) = default;
};

const schema::Kind &backupKind();

} // namespace csis::model
