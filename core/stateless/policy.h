// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/stateless/address.h"

#include <QList>
#include <QMap>
#include <QStringList>

namespace csis::stateless {

/// Limits the search for resources without ownership tags. Each list that is not empty narrows it.
struct PolicyScope {
    QStringList services;
    QStringList types;
    QStringList regions;

    bool isEmpty() const { return services.isEmpty() && types.isEmpty() && regions.isEmpty(); }
};

/// Resources that get no ownership tags, so that only their records identify them.
struct RecordOnly {
    QStringList types;
    QStringList addresses;

    bool isEmpty() const { return types.isEmpty() && addresses.isEmpty(); }
    bool covers(const QString &type, const QString &address) const;
};

/// What happens to an object, by whether the source declares it and whether it carries the estate's tags.
struct Policy {
    enum class Undeclared {
        Delete, ///< the plan destroys it, and the gate asks for a sanction
        Keep,   ///< it stays, and is named beside the plan
        Untag,  ///< it stays, and its ownership tags are removed after the apply
    };
    /// For a declared resource that exists without ownership tags.
    enum class Taken { Refuse, Adopt, Report };
    /// For a resource that is neither declared nor tagged.
    enum class Foreign { Keep, Report, Delete };

    bool untagsDeclared = false;
    Taken declaredUntagged = Taken::Refuse;
    Foreign undeclaredUntagged = Foreign::Keep;
    Undeclared undeclaredTagged = Undeclared::Delete;
    /// Declared instances whose object has no tags yet and that may be taken over, by address. Others stop the run.
    QStringList adopt;
    /// Renames of the source that no moved block tells: the old and the new address, each with all below it.
    QList<std::pair<QString, QString>> moves;
    /// Resources to adopt by ID, because the configuration does not identify them: the ID by address.
    QMap<QString, QString> adoptIds;
    /// Addresses of undeclared rules, routes and policies that someone else manages, and IDs whose tags are not read.
    QStringList foreign;
    PolicyScope scope;
    int threshold = 10; ///< the most foreign resources that one run may delete
    QString tagKey;     ///< an undeclared resource with this tag is never deleted
    QString tagValue;   ///< empty: any value
    bool refusesSecrets = false;    ///< in the record store
    bool refusesUnrecorded = false; ///< creating a resource that only the record store could identify
    bool allowsUnrecorded = false;  ///< run without records although plans can differ from those with a state
    bool initsRecords = false;      ///< an estate that exists may get a new record store
    bool acceptsOutdated = false;   ///< a record store may be older than the estate
    RecordOnly recordOnly;
    bool repairsMarkers = true; ///< false: the ownership tags that a record-only resource has are left as they are

    bool adopts(const QString &address) const;
    bool isForeign(const QString &address) const;
    bool preserves(const QMap<QString, QString> &tags) const;
    /// Sets a cell of the policy matrix, such as `undeclared_tagged`. Errors: "stateless.policy-verb".
    Result<void> set(const QString &quadrant, const QString &verb);
    /// Errors: "stateless.policy-scope".
    Result<void> validate() const;
    /// Where an address is now.
    Address moved(const Address &address) const;
};

} // namespace csis::stateless
