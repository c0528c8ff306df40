// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/slots.h"

#include "core/stateless/say.h"

#include <QSet>

#include <algorithm>
#include <limits>
#include <numeric>
#include <set>

using namespace Qt::StringLiterals;

namespace csis::stateless {

Result<SlotMatch> SlotMatch::match(const QList<SetMember> &given)
{
    SlotMatch made;
    made.m_carried = std::ranges::any_of(given, [](const SetMember &one) { return one.slot.has_value(); });
    // A run that was broken off has numbered some of them: the others are what their address says.
    QList<SetMember> members = given;
    for (SetMember &one : members) {
        if (!made.m_carried || one.slot)
            continue;
        if (!one.index) {
            return failure(u"stateless.mixed-slots"_s,
                           tr("%1 has no tofu-slot tag, unlike other instances of its block. Tag it with an unused number.").arg(one.id));
        }
        one.slot = quint32(*one.index);
    }
    made.m_indices.resize(members.size());
    if (!made.m_carried) {
        QMap<qint64, QString> claimed;
        for (qsizetype i = 0; i < members.size(); ++i) {
            const SetMember &one = members[i];
            if (!one.index) {
                return failure(u"stateless.no-slot"_s,
                               tr("%1 belongs to a block with `count` but has no index or slot. Add a tofu-slot tag.").arg(one.id));
            }
            if (claimed.contains(*one.index)) {
                return failure(u"stateless.duplicate-marker"_s, tr("%1 and %2 are both tagged with index %3. Delete one, or remove its ownership tags.")
                                                                    .arg(claimed.value(*one.index), one.id).arg(*one.index));
            }
            claimed.insert(*one.index, one.id);
            made.m_indices[i] = *one.index;
        }
        return made;
    }
    QList<qsizetype> order(members.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, [&members](qsizetype i) { return *members[i].slot; });
    QSet<qint64> named;
    for (const SetMember &one : std::as_const(members)) {
        if (one.index)
            named.insert(*one.index);
    }
    for (qsizetype rank = 0; rank < order.size(); ++rank) {
        const SetMember &one = members[order[rank]];
        if (rank > 0 && members[order[rank - 1]].slot == one.slot) {
            return failure(u"stateless.duplicate-slot"_s, tr("%1 and %2 both have slot %3. Delete one, or tag it with an unused number.")
                                                              .arg(members[order[rank - 1]].id, one.id).arg(*one.slot));
        }
        const qint64 index = named.size() == members.size() ? *one.index : rank;
        made.m_indices[order[rank]] = index;
        made.m_slots.insert(index, *one.slot);
    }
    return made;
}

Result<quint32> SlotMatch::slotOf(qint64 index) const
{
    if (m_slots.contains(index))
        return m_slots.value(index);
    quint64 slot = quint64(index);
    const QList<quint32> held = m_slots.values();
    if (m_carried && index > m_slots.lastKey()) {
        slot = std::max(quint64(std::ranges::max(held)), quint64(m_slots.lastKey())) + quint64(index - m_slots.lastKey());
    } else if (m_carried) { // the nth gap among the indices gets the nth gap among the slots
        slot -= quint64(std::distance(m_slots.begin(), m_slots.lowerBound(index)));
        for (const quint32 taken : std::set<quint32>(held.begin(), held.end()))
            slot += taken <= slot ? 1 : 0;
    }
    if (slot > std::numeric_limits<quint32>::max())
        return failure(u"stateless.slot-exhausted"_s, tr("No slot numbers are left. Remove the tofu-slot tag from all instances of the block."));
    return quint32(slot);
}

} // namespace csis::stateless
