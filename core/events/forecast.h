// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/accesschange.h"
#include "core/base/settingchange.h"
#include "core/model/item.h"

#include <QStringList>

namespace csis::events {

/// What holds the home directories of people who lose their accounts.
struct HomeLocation
{
    /// An InstanceStorage is deleted with its instance.
    enum class Kind { Storage, InstanceStorage, RootVolume };

    Kind kind = Kind::Storage;
    QString name;              ///< of the storage, or of the instance whose root volume it is
    bool isEndangered = false; ///< a pending change deletes or replaces it

    bool operator==(const HomeLocation &) const = default;
};

/// How an instance, a storage, a person or an account differs from the YAML. pending::pendingChanges() finds
/// these.
struct PendingItem
{
    enum class Action { Update, Create, Replace, Destroy, Forget };
    /// Of an instance. WasStopped is what the last apply found.
    enum class Power { Unknown, Running, Stopped, WasStopped };

    QString root; ///< empty for a person
    QString kind; ///< "instances", "storages", "users" or "accounts"
    QString name;
    Action action = Action::Update;
    QString type = {}; ///< of a storage: "ebs", "efs" or "s3"
    QString formerName = {};
    QList<SettingChange> settings = {};
    QStringList attached = {};
    QStringList detached = {};
    QStringList updates = {}; ///< the work inside a running instance, for people
    QList<AccessChange> access = {};
    bool keepsSnapshot = false; ///< of what is destroyed
    bool startsEmpty = false;   ///< a storage of this name was deleted, and its data does not come back
    QString obstacle = {};      ///< why an apply stops at this item, and what to do, in sentences
    Power power = Power::Unknown;
    bool updatesAtBoot = false; ///< it fetches what an apply has published
    // Only a forecast has prices.
    double monthly = 0; ///< the difference in US dollars
    bool addsUsage = false;
    bool hasUnknownPrice = false;
    Advice advice = {};        ///< for `obstacle`
    QStringList restated = {}; ///< those of `updates` that only repeat one of `settings`
    bool joinsGroups = false;  ///< those of `ssh_from` and of the file systems in `attached`, and no other
    QStringList changedInAws = {};  ///< keys; only in Forecast::drift
    bool isUnfinished = false;      ///< an instance whose launch did not finish exists, and is billed
    bool changesHostKey = false;    ///< a replacement answers at the same fixed address
    QList<HomeLocation> homes = {}; ///< of those who lose their login in `access`
    /// The apply verifies and removes it. It launches it first, unless an earlier run has left it running.
    bool isEphemeral = false;
    double snapshotMonthly = 0; ///< the most that the snapshot of `keepsSnapshot` costs; 0 if it is unknown

    bool operator==(const PendingItem &) const = default;
    model::ItemRef ref() const { return {kind, name}; }
    bool isDeleted() const { return action == Action::Destroy || action == Action::Replace; }
    bool waitsForStart() const { return power >= Power::Stopped && !updates.isEmpty(); }
    const SettingChange *setting(QStringView key) const
    {
        const auto found = std::ranges::find(settings, key, &SettingChange::key);
        return found == settings.end() ? nullptr : &*found;
    }
};

/// The key of a port that was opened in AWS. Its item has no kind, and the name of its root module.
inline constexpr QLatin1StringView openedPortKey{"port"};

/// The pending changes when a run begins to plan.
struct Forecast
{
    QList<PendingItem> items;
    /// The items whose type, tags or ports were changed in AWS, compared with those instead of the applied
    /// ones.
    QList<PendingItem> drift = {};
};

/// The pending changes after an apply, and in `status`.
struct Remaining
{
    QList<PendingItem> items;
    QStringList unchecked = {}; ///< the names of the items that could not be compared fully

    bool operator==(const Remaining &) const = default;
    bool isEmpty() const { return items.isEmpty() && unchecked.isEmpty(); }
};

} // namespace csis::events
