// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>

namespace csis::gate {

// A state can carry a text of ours as the input of a `terraform_data` resource, whose ID counts the writes.
inline constexpr QLatin1StringView storedValueType{"terraform_data"};
/// The resource that holds a root module's share of meta-state.
inline constexpr QLatin1StringView sharedRecordsName{"csis_meta_state"};
/// The resource that a migration leaves in the old state, with the new location. No root module declares it,
/// so the gate of every version blocks a plan of that state.
inline constexpr QLatin1StringView newLocationName{"csis_moved"};

struct StoredValue
{
    qint64 revision = 0; ///< 0 if the state has no such resource
    QByteArray text;
    QString lineage; ///< empty if there is no state
    qint64 serial = 0;
    bool hasOtherResources = false;
};

/// `state` is what `state pull` prints, which may be nothing. Errors: "state.unreadable".
Result<StoredValue> readStoredValue(const QByteArray &state, QLatin1StringView name);

/// The state with the next revision of the value and the next serial. Every other member is copied byte for
/// byte. `lineage` is used if there is no state yet. Errors: "state.unreadable".
Result<QByteArray> withStoredValue(const QByteArray &state, QLatin1StringView name, const QByteArray &text,
                                   const QString &lineage);

} // namespace csis::gate
