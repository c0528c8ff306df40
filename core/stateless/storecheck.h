// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/inventory.h"
#include "core/stateless/policy.h"
#include "core/stateless/records.h"

namespace csis::stateless {

/// How a record store compares with what the tags show of its estate.
enum class StoreStatus : quint8 {
    Unused,   ///< the run has no store, and no tag shows that the estate has one
    Omitted,  ///< the run has no store, but earlier applies had one
    Current,  ///< also for a new estate without a store
    Missing,  ///< the estate exists, but the store has nothing for it
    Outdated, ///< an apply changed the estate after the store was written
};

/// `stored` is empty for a run without a store. `blocks` holds the declared resource blocks.
StoreStatus compareStore(const std::optional<StoredRecords> &stored, const Inventory &inventory,
                         const QString &estate, const QStringList &blocks);

/// Errors, unless the policy accepts the status: "stateless.records-missing", "stateless.records-outdated".
Result<void> checkStore(StoreStatus status, const Policy &policy, const QString &estate);

} // namespace csis::stateless
