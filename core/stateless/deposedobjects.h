// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/binding.h"
#include "core/stateless/planview.h"
#include "core/stateless/projection.h"

namespace csis::stateless {

/// The value of `tofu-generation`; 0 without the tag.
qint64 generationOf(const Tags &tags);

/// What the provider is first told of a listed resource.
Seed seedOfListed(const Address &address, const LiveObject &object);

/// The old objects that a failed `create_before_destroy` has left, which the next plan destroys. Records name
/// them. Without records, the successor has the same address and a higher `tofu-generation`.
class DeposedObjects
{
public:
    void addRecorded(const Seed &seed) { m_recorded.append(seed); }
    /// Takes the deposed objects out of `owned`. Objects of one generation stay, as duplicates.
    void separate(QList<LiveObject> &owned, const QString &estate);
    /// Forgets the objects that no longer have the estate's tags.
    void dropReleased(const PlanView &view, const QString &estate);
    /// Moves the recorded objects. One that stayed behind would be destroyed while it is still in use.
    void move(const Address &from, const Address &to);
    QList<Seed> seeds(const Binding &binding) const;

private:
    struct Listed
    {
        LiveObject object;
        QString successor; ///< its ID
    };

    QList<Seed> m_recorded;
    QList<Listed> m_listed;
};

} // namespace csis::stateless
