// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <array>

namespace csis::terraform {

/// The kinds of work outside a plan.
enum class EffectKind {
    // Steps of a runner script. `side-effect list` carries out CheckImage, and Unmount has a command of its
    // own. The others are subcommands of `side-effect`.
    CheckDetached,
    Stop,
    Snapshot,
    FinalSnapshot,
    Empty,
    DeleteSnapshot,
    Restore,
    UpdateInstances,
    Unmount,
    CheckImage,
    RootSnapshot,
    SetTypes,
    ReleaseAddresses,
    AssignAddresses,
    Detach,
    SecureSsh,
    DeleteLeftover,
    GrantAccess,
    // A run carries these out itself.
    Retire,
    Alias,
    Bake,
    Release,
    TagRelease,
    UntagRelease,
    DeleteImage,
    Unknown ///< from a newer version
};

/// The steps as runner scripts spell them, in the order of the enumerators.
inline constexpr std::array<QStringView, 18> effectNames{u"check-detached",
                                                         u"stop",
                                                         u"snapshot",
                                                         u"final-snapshot",
                                                         u"empty",
                                                         u"delete-snapshot",
                                                         u"restore",
                                                         u"update-instances",
                                                         u"unmount",
                                                         u"check-image",
                                                         u"root-snapshot",
                                                         u"set-types",
                                                         u"release-addresses",
                                                         u"assign-addresses",
                                                         u"detach",
                                                         u"secure-ssh",
                                                         u"delete-leftover",
                                                         u"grant-access"};

inline QString effectName(EffectKind kind)
{
    return effectNames.at(std::size_t(kind)).toString();
}

} // namespace csis::terraform
