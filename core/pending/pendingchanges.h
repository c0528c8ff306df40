// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/forecast.h"
#include "core/lifecycle/emit.h"
#include "core/lifecycle/instanceupdates.h"

/// How the deployment differs from the YAML. Every view shows this list, and none compares for itself.
namespace csis::pending {

/// An entry of the list, with what only validation needs.
struct Pending : events::PendingItem
{
    Location location = {}; ///< empty if it is no longer declared
    /// The launch parameters that cannot change, by their names in meta-state, each with its YAML key.
    QMap<QString, QString> immutable = {};
    bool needsLiveUpdates = false; ///< with them, `immutable` would be empty
    lifecycle::PendingUpdate inside = {};
    bool needsRemovalRequest = false;
    QStringList possibleNames = {}; ///< new entries that may be this one, renamed
};

struct PendingChanges
{
    QList<Pending> items;
    /// The deployed items that have a setting whose applied value is not known. They may differ too.
    QList<model::ItemRef> unknown;
    /// See Observations::omitsUnseen: a sentence on each change that made it leave out an item.
    QStringList unseen;

    const Pending *find(const model::ItemRef &item) const;
    /// A note for each instance that has something pending inside it.
    QStringList insideNotes() const;
};

/// What the caller knows beyond the project's files.
struct Observations
{
    const lifecycle::RunOptions *run = nullptr; ///< its confirmations lift obstacles
    QHash<QString, bool> isStopped = {};        ///< by instance, as AWS reports it
    QMap<QString, QString> launchScripts = {};  ///< see InstanceUpdates::known()
    bool expectsAccount = false; ///< the target is AWS, so an account without a record counts too
    /// Leaves out the items that another checkout has changed. Their differences are that checkout's edits,
    /// which this one lacks.
    bool omitsUnseen = false;
};

/// `configuration` has its values decrypted, and `meta` has its declared moves. The result has no secrets.
PendingChanges pendingChanges(const config::Configuration &configuration, const meta::MetaState &meta,
                              const Observations &observed = {});

} // namespace csis::pending
