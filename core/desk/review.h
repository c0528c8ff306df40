// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/attributes.h"
#include "core/model/item.h"

#include <QDateTime>
#include <QMap>

namespace csis::desk {

/// Ordered from the most to the least destructive.
enum class ReviewAction { Destroy, Replace, Forget, Update, Create, Import, Move };

struct ResourceChange
{
    QString address;
    ReviewAction action = ReviewAction::Update;
    QList<gate::Attribute> attributes;
};

/// The planned changes of one storage or instance. `item.kind` is empty for a root module's shared resources.
struct ItemChanges
{
    model::ItemRef item;
    QString root;
    ReviewAction action = ReviewAction::Move;
    QList<ResourceChange> resources;
    QStringList notes; ///< side effects, outages, and why a deletion is allowed
    bool blocked = false;
    bool destroysData = false;
    bool applied = false;
};

/// An action that resolves a block.
struct Remedy
{
    enum class Kind { RunAgain, ReplaceInstance, ConfirmUnmount, ShowItem };
    Kind kind = Kind::RunAgain;
    QString title;
    QStringList arguments = {}; ///< extra flags for the same run
    model::ItemRef item = {};
    QString storage = {}; ///< the storage to unmount from `item`
    friend bool operator==(const Remedy &, const Remedy &) = default;
};

/// Why a run cannot continue.
struct RunBlock
{
    QString title;
    QStringList reasons; ///< exactly as the run reported them
    QStringList advice = {};
    QList<Remedy> remedies = {};
};

struct ResourceDrift
{
    model::ItemRef item;
    QString address;
    bool deleted = false;
    QList<gate::Attribute> attributes;
};

struct DeployedResource
{
    model::ItemRef item;
    QString id;
    QString address;
};

/// Everything needed to decide about a run. Studio's review page and the `review` command both show this.
struct Review
{
    enum class Status {
        None,
        Running,
        AwaitingApproval,
        Applying,
        DryRunPassed,
        NoChanges,
        Planned,
        Applied,
        Blocked,
        Cancelled,
        Stopped,
        Failed
    };

    QString run;
    QDateTime started;
    Status status = Status::None;
    bool sandbox = false;
    QStringList accounts;
    QMap<ReviewAction, int> totals; ///< numbers of resources
    QList<ItemChanges> items;       ///< those not applied yet first, then the most destructive
    QList<RunBlock> blocks;
    QList<ResourceDrift> drift;
    QList<DeployedResource> resources;
    QStringList notes; ///< the status of each root module, in sentences
    QMap<QString, QString>
        approvable;       ///< root module -> digest of its plan, which passed the gate and awaits an answer
    bool loading = false; ///< attribute changes are still being read

    /// The names that the user must type to approve the `approvable` plans.
    QStringList namesToConfirm() const
    {
        QStringList names;
        for (const ItemChanges &changes : items) {
            if (changes.destroysData && approvable.contains(changes.root))
                names.append(changes.item.name);
        }
        names.removeDuplicates();
        return names;
    }
};

} // namespace csis::desk
