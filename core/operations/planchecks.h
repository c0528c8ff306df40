// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"
#include "core/gate/detailedplan.h"
#include "core/gate/guards.h"
#include "core/lifecycle/intent.h"
#include "core/operations/drift.h"

namespace csis::operations {

/// The checks of a root module's plan that need the project, which the gate does not have. Their results can
/// contain decrypted values.
struct PlanChecks
{
    const gate::DetailedPlan &plan;
    const lifecycle::Root &root;
    const config::Configuration &configuration;
    const meta::MetaState &meta;
    const QList<gate::GuardSanction> &allowed;

    /// The items that the plan creates, and that must not exist in AWS already.
    QList<model::ItemRef> createdItems() const;
    static gate::Block duplicateBlock(const Untracked &existing);
    /// Blocks a plan that drops a removal policy which a resource's tag has and meta-state lacks.
    QList<gate::Block> policyTagBlocks() const;
    /// Blocks the deletion of a resource that has an item's address, but is not the one that was decided on.
    QList<gate::Block> otherResourceBlocks(const QList<lifecycle::RemovalDecision> &removals) const;
    /// Blocks a plan that would rebuild a lost state without a recorded resource, which would stay behind.
    QList<gate::Block> unimportedBlocks() const;
    /// Blocks each change of type that would start a stopped instance, as the provider does. A run
    /// avoids that change unless the instance stopped in the meantime.
    QList<gate::Block> startBlocks() const;
    /// Blocks the replacement of an instance whose homes have not moved to their storage yet.
    QList<gate::Block> homeBlocks() const;
    /// The storages whose volumes the plan creates from no snapshot, or moves before their first use.
    QStringList emptyVolumes() const;
    /// Blocks attaching a volume that was expected to be new when the files were generated, and is not.
    QList<gate::Block> formatBlocks() const;
    /// The changes of `protect`, `on_remove` and `final_snapshot` that an apply would record. No plan shows
    /// them.
    gate::PlanTerms policyChanges() const;
    /// The instances that the plan leaves with an unencrypted root volume.
    QStringList unencryptedInstances() const;
    /// What the reviewer should know about the backup policies, which the changes alone do not show.
    QList<events::Note> backupNotes() const;
    /// Warns of each instance whose users have to learn a new address.
    QList<events::Note> addressNotes() const;
    /// Blocks releasing or taking back a fixed address that was moved to something outside the root module.
    QList<gate::Block> addressBlocks() const;
    /// Blocks giving back access that is gone from a published declaration without a record, as when the run
    /// that revoked it was killed or could not write to the backend.
    QList<gate::Block> restorationBlocks(const QStringList &restoredUsers) const;
    /// Whether the plan does anything but delete, apart from what it does to these items.
    bool changesOtherThan(const QStringList &names) const;

    Q_DECLARE_TR_FUNCTIONS(csis::operations::PlanChecks)
};

/// The storages that a root module would destroy while meta-state has them mounted on an instance.
QStringList mountedStoragesToDestroy(const lifecycle::Root &root, const meta::MetaState &meta);

/// Blocks the destroy of a storage that these root modules do not unmount first.
QList<lifecycle::Block> attachmentBlocks(const QList<lifecycle::Root> &roots,
                                         const config::Configuration &configuration,
                                         const meta::MetaState &meta);

/// These items, and the instances that are to get a volume from one of them.
QStringList withReceivers(const lifecycle::Root &root, const config::Configuration &configuration,
                          const meta::MetaState &meta, QStringList names);

/// Whether a pass over a root module can leave out these items.
bool canPostpone(const lifecycle::Root &root, const meta::MetaState &meta, const QStringList &names);

} // namespace csis::operations
