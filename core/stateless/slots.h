// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QList>
#include <QMap>

#include <optional>

namespace csis::stateless {

/// One live object of a set that `count` makes.
struct SetMember {
    QString id;
    std::optional<quint32> slot;  ///< what its tag says
    std::optional<qint64> index;  ///< the index that its address names; nothing when it names the whole set
};

/// Which member is which instance. Each keeps the index in its address, as it would in a state. Only if those indices are
/// incomplete or repeated, the lowest slots are the lowest instances.
class SlotMatch
{
public:
    /// Errors: "stateless.mixed-slots", "stateless.duplicate-slot", "stateless.no-slot" (a member names neither slot nor
    /// index), "stateless.duplicate-marker" (two without a slot claim one index).
    static Result<SlotMatch> match(const QList<SetMember> &members);

    /// The index of each member, in the order in which they were given.
    const QList<qint64> &indices() const { return m_indices; }
    /// The slot of an instance: the one its object carries, else one that no object holds. Error: "stateless.slot-exhausted".
    Result<quint32> slotOf(qint64 index) const;

private:
    QList<qint64> m_indices;
    QMap<qint64, quint32> m_slots;
    bool m_carried = false; ///< the objects have slots
};

} // namespace csis::stateless
