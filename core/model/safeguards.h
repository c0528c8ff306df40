// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::model {

/// Whether a key withholds access or protects data. A mistake that disables such a key is an error.
inline bool isSafeguard(const QString &key)
{
    static const QStringList keys =
        QStringLiteral("explicit_removal final_snapshots gate_guards live_updates use_state_backends "
                       "require_released_builds require_mod_tests protect on_remove final_snapshot backup "
                       "encrypted mount_policy users is_enabled read_only limits secrets")
            .split(u' ');
    return keys.contains(key);
}

} // namespace csis::model
