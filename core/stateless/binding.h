// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/markers.h"
#include "core/stateless/movedblock.h"
#include "core/stateless/slots.h"

#include <QHash>
#include <QJsonObject>
#include <QSet>

namespace csis::stateless {

/// An object that a service told of.
struct LiveObject {
    QString type;
    QString id;       ///< the provider's
    QString region;
    QString provider; ///< alias of the configuration that reaches it
    Tags tags;
    bool isClaimed = false; ///< its tags are those that it shall have: a state or a person says whose it is
    QJsonObject attributes = {}; ///< what the provider needs in addition to the id

    friend bool operator==(const LiveObject &, const LiveObject &) = default;
};

/// An object and the instance that it is.
struct BoundObject {
    Address address;
    LiveObject object;
};

/// Which objects are which instances of one estate.
struct Binding {
    QList<BoundObject> bound;
    QHash<QString, SlotMatch> sets; ///< by the address of the block, modules' keys included
    QList<Error> problems;          ///< with one of these nothing may be planned: two of one, one that cannot be read
};

/// What is known of the source when objects are bound.
struct BindingScope {
    QString estate;
    QSet<QString> sets;       ///< declarations of `count` whose instances are alike
    QList<Address> declared;  ///< every instance, once a plan told them; empty before
    QList<MovedBlock> movedBlocks = {};
    QSet<QString> numericKeys = {}; ///< see Inspection::numericKeys
};

/// Binds by tags alone: never by resemblance, and never one of two. Foreign objects and other estates' are passed over.
Binding bindObjects(const QList<LiveObject> &objects, const BindingScope &scope);

/// The tags that each declared instance shall carry. Errors: those of `markerTags` and of SlotMatch::slotOf.
Result<Tags> tagsFor(const Address &address, const BindingScope &scope, const Binding &binding);

} // namespace csis::stateless
