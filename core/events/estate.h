// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/attributes.h"

#include <QMap>
#include <QStringList>

#include <algorithm>

namespace csis::events {

/// An AWS account that a run works on. A project names its runtime, and an estate its region.
struct Account
{
    QString account;
    QString runtime = {};
    QString region = {};

    friend bool operator==(const Account &, const Account &) = default;
};

/// One change of a stateless plan. It holds no sensitive value.
struct EstateChange
{
    QString address;
    QString id;     ///< of the existing resource
    QString action; ///< "create", "update", "replace", "destroy", "forget", or "no-op" for a move
    QList<gate::Attribute> attributes = {};
    QString previousAddress = {};
    bool isDeposed = false; ///< the object is left over from an unfinished replacement at this address
};

/// A resource that leaves the estate and stays in AWS.
struct ReleasedResource
{
    QString address;
    QString id;
};

/// An existing resource that no estate owns.
struct UnownedResource
{
    QString type;
    QString id;
    QString region;
    QString name;
};

/// An unowned resource that matches one which the plan would create.
struct AdoptionCandidate
{
    QString address;
    QString id;
    QStringList matched; ///< the arguments that are equal
    bool blocks = false; ///< it has the name that the new resource needs
};

/// What the search for resources outside the estate found.
struct ForeignResources
{
    QList<UnownedResource> resources;
    QList<AdoptionCandidate> candidates;
    QMap<QString, int> otherEstates; ///< numbers of resources
    QStringList searched;
    QMap<QString, QString> notSearched; ///< the error, by type
};

/// What a stateless run discovered and planned. It replaces the plan file, which stays in memory.
struct Estate
{
    QString estate;
    qint64 known = 0;      ///< existing resources
    bool complete = false; ///< false: some types could not be checked for removed resources
    QList<Account> targets;
    QList<EstateChange> changes;
    QList<ReleasedResource> released;
    QStringList kept; ///< undeclared resources that stay
    QStringList notes;
    ForeignResources foreign;
    bool listsForeign = false; ///< false: `foreign` covers only the types that the plan might duplicate

    bool hasChanges() const
    {
        return !released.isEmpty() ||
               std::ranges::any_of(changes, [](const EstateChange &one) { return one.action != u"no-op"; });
    }
};

} // namespace csis::events
