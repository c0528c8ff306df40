// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/sideeffects.h"

#include "core/aws/addresses.h"
#include "core/aws/directssh.h"
#include "core/aws/instanceviews.h"
#include "core/aws/leftover.h"
#include "core/aws/storageviews.h"
#include "core/aws/volumemoves.h"
#include "core/base/remedies.h"
#include "core/lifecycle/intent.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

class EffectResolver
{
    Q_DECLARE_TR_FUNCTIONS(csis::operations::EffectResolver)
    using enum terraform::EffectKind;

public:
    EffectResolver(const gate::DetailedPlan &plan, const config::Configuration &configuration,
                   const meta::MetaState &meta, const EffectLookups &lookups)
        : m_configuration(configuration), m_meta(meta), m_lookups(lookups)
    {
        for (const gate::ResourceChange &change : plan.resources) {
            if (change.isCurrent())
                m_changes.insert(change.address, change);
            m_plannedIds.insert(change.priorId());
        }
    }

    Result<void> resolve(const terraform::EffectStep &step)
    {
        m_step = step.step();
        m_item = step.item.section(u':', 0, 0);
        m_record = meta::Resources(m_meta).find(aws::storagesKind, m_item);
        QString id;
        switch (step.kind) {
        case Snapshot:
        case FinalSnapshot:
            return snapshot(step.kind == Snapshot);
        case RootSnapshot:
            return rootSnapshot();
        case Empty:
            return emptyBucket();
        case Restore:
            return restore();
        case DeleteSnapshot:
            return deleteArchive();
        case DeleteLeftover:
            return deleteLeftover({m_item.section(u'/', 0, 0), m_item.section(u'/', 1)},
                                  step.item.section(u':', -1));
        case CheckImage:
            return checkImage();
        case Detach:
            if (!storageChange(u"ebs"_s).address.isEmpty())
                return detachForRestore();
            detachMovedVolumes();
            break;
        case CheckDetached:
            id = deletedId(storageChange(u"ebs"_s)) + deletedId(storageChange(u"efs"_s));
            add(CheckDetached, aws::storagesKind, id, tr("Check that no instance uses %1").arg(id));
            break;
        case Stop:
            id = deletedId(instanceChange());
            add(Stop, aws::instancesKind, id,
                tr("Stop instance %1 (%2) before its volumes are detached").arg(m_item, id));
            break;
        case Unmount:
            id = instanceChange().priorId();
            add(Unmount, aws::instancesKind, id,
                (instanceChange().before["instance_state"_L1] == "stopped"_L1
                     ? tr("Take %1 from instance %2 (%3), which stays stopped")
                     : tr("Unmount %1 on instance %2 (%3), ending the processes that use it"))
                    .arg(step.item.section(u':', 1), m_item, id));
            break;
        case SetTypes:
        case SecureSsh:
        case ReleaseAddresses:
        case AssignAddresses:
            return changeInPlace(step.kind, step.item);
        default: // the caller lists UpdateInstances and GrantAccess, because they need AWS
            break;
        }
        return {};
    }

    const QList<events::SideEffect> &effects() const { return m_effects; }

private:
    static std::unexpected<Error> unsafe(const QString &message, const Advice &advice = {})
    {
        return failureWith(u"side-effect.unsafe"_s, message, advice);
    }

    static QString deletedId(const gate::ResourceChange &change)
    {
        return change.destroys() ? change.priorId() : QString();
    }

    gate::ResourceChange storageChange(const QString &type) const
    {
        return m_changes.value(aws::moduleAddress({aws::storagesKind, m_item}) + u'.' +
                               aws::dataAddress(type));
    }

    gate::ResourceChange instanceChange() const
    {
        const QString module = aws::moduleAddress({aws::instancesKind, m_item});
        return m_changes.value(module + u".aws_instance.this"_s,
                               m_changes.value(module + u"[0].aws_instance.this"_s));
    }

    void add(terraform::EffectKind kind, const QString &itemKind, const QString &id, const QString &text,
             bool destroysData = false)
    {
        if (!id.isEmpty())
            m_effects.append({m_step, kind, {itemKind, m_item}, id, text, destroysData});
    }

    Result<void> snapshot(bool isArchive)
    {
        const QString volume = deletedId(storageChange(u"ebs"_s));
        if (volume.isEmpty() && isArchive &&
            !(m_record.snapshot.complete && m_record.snapshot.volume == m_record.id)) {
            return unsafe(tr("Storage '%1' cannot be archived: its volume no longer exists, and no snapshot "
                             "of it is recorded. Check the account and the region.")
                              .arg(m_item));
        }
        QString text = isArchive ? tr("Archive %1 (%2) as a new snapshot").arg(m_item, volume)
                                 : tr("Take a final snapshot of %1 (%2)").arg(m_item, volume);
        if (m_record.snapshot.volume == volume)
            text = tr("%1, replacing %2 from an unfinished run").arg(text, m_record.snapshot.id);
        add(Snapshot, aws::storagesKind, volume, text);
        return {};
    }

    void detachMovedVolumes()
    {
        for (const aws::VolumeMove &move : aws::volumeMoves(m_configuration, m_meta)) {
            m_item = move.from;
            const gate::ResourceChange attachment =
                m_changes.value(uR"(%1.aws_volume_attachment.this["%2"])"_s.arg(
                    aws::moduleAddress({aws::instancesKind, move.from}), move.storage));
            if (const QString volume = attachment.before["volume_id"_L1].toString(); attachment.destroys())
                add(Detach, aws::instancesKind, volume,
                    tr("Detach %1 (%2) from %3 before it is attached to %4")
                        .arg(move.storage, volume, move.from, move.to));
        }
    }

    Result<void> detachForRestore()
    {
        const gate::ResourceChange change = storageChange(u"ebs"_s);
        const QString volume = deletedId(change);
        if (volume.isEmpty())
            return {};
        const model::Storage *storage = m_configuration.storage(m_item);
        if (!storage || storage->replacesVolume != volume ||
            change.after["snapshot_id"_L1] != storage->snapshotId)
            return unsafe(tr("The plan replaces %1, but not as storage '%2' requests. Run `%3`, and then "
                             "`%4` again.")
                              .arg(volume, m_item, mention(Remedies::sync()), mention(Remedies::rollBack())),
                          {{}, {Remedies::sync(), Remedies::rollBack()}});
        const Result<QStringList> snapshots = m_lookups.snapshotsNamed({});
        if (!snapshots)
            return std::unexpected(snapshots.error());
        if (!snapshots->contains(storage->snapshotId))
            return unsafe(
                tr("Storage '%1' is not replaced, because snapshot %2 does not exist. Choose one from "
                   "`%3`.")
                    .arg(m_item, storage->snapshotId, mention(Remedies::listSnapshots(m_item))),
                {{}, {Remedies::listSnapshots(m_item)}});
        const QString holder = lifecycle::instancesMounting(m_meta, m_item).value(0);
        if (aws::changesZone(*storage, m_meta) && !holder.isEmpty()) {
            add(Detach, aws::storagesKind, volume,
                tr("Detach %1 (%2) from the stopped instance %3, to move it to %4. The root volume does not "
                   "move, and that zone may have no capacity either.")
                    .arg(m_item, volume, holder, storage->availabilityZone));
            return {};
        }
        add(Detach, aws::storagesKind, volume,
            holder.isEmpty() ? tr("Check that no instance uses %1").arg(volume)
                             : tr("Unmount and detach %1 (%2) on %3, ending the processes that use it")
                                   .arg(m_item, volume, holder));
        return {};
    }

    Result<void> rootSnapshot()
    {
        const gate::ResourceChange change = instanceChange();
        if (deletedId(change).isEmpty())
            return {};
        const QString volume = change.before["root_block_device"_L1][0]["volume_id"_L1].toString();
        if (volume.isEmpty())
            return unsafe(tr("Instance '%1' has no EBS root volume to take a snapshot of. To go on without "
                             "one, first apply its entry with `final_snapshot: false`.")
                              .arg(m_item));
        add(Snapshot, aws::instancesKind, volume,
            tr("Take a final snapshot of the root volume of %1 (%2)").arg(m_item, volume));
        return {};
    }

    Result<void> changeInPlace(terraform::EffectKind kind, const QString &root)
    {
        for (const model::Instance &instance : m_configuration.instances) {
            m_item = instance.name;
            const gate::ResourceChange change = instanceChange();
            if (instance.type != root || change.priorId().isEmpty() || change.destroys())
                continue;
            Result<void> listed;
            if (kind == terraform::EffectKind::SetTypes)
                listed = setType(instance, change);
            else if (kind == terraform::EffectKind::SecureSsh)
                listed = secureSsh(instance, change);
            else
                switchAddress(kind == terraform::EffectKind::AssignAddresses, instance, change);
            if (!listed)
                return listed;
        }
        return {};
    }

    Result<void> secureSsh(const model::Instance &instance, const gate::ResourceChange &change)
    {
        if (!aws::mustSecureSsh(m_meta, instance))
            return {};
        if (change.before["instance_state"_L1].toString().startsWith("stop"_L1)) {
            const Advice advice = aws::startToSecureSsh(m_item);
            return unsafe(offering(advice), advice);
        }
        add(SecureSsh, aws::instancesKind, change.priorId(),
            tr("Turn off password logins on instance %1 (%2) before its SSH port opens")
                .arg(m_item, change.priorId()));
        return {};
    }

    Result<void> setType(const model::Instance &instance, const gate::ResourceChange &change)
    {
        const QString type = aws::machineTypeOf(m_configuration, instance);
        if (change.after["instance_type"_L1] == type)
            return {};
        if (change.before["instance_state"_L1] != "stopped"_L1)
            return unsafe(tr("Instance '%1' is %2, so this plan cannot change its type. Apply again.")
                              .arg(m_item, change.before["instance_state"_L1].toString()));
        add(SetTypes, aws::instancesKind, change.priorId(),
            tr("Change the type of instance %1 (%2) from %3 to %4. It stays stopped.")
                .arg(m_item, change.priorId(), change.before["instance_type"_L1].toString(), type));
        return {};
    }

    // An address is assigned after the apply sets the tag, and released before it removes the tag. Whatever
    // fails in between, no instance has an address that its tags deny.
    void switchAddress(bool assigns, const model::Instance &instance, const gate::ResourceChange &change)
    {
        const bool hadTag = change.before["tags"_L1][aws::internetTag].isString();
        const bool lacksAddress = change.before["instance_state"_L1] == "running"_L1 &&
                                  change.before["public_ip"_L1].toString().isEmpty();
        if (assigns && instance.internet && (!hadTag || lacksAddress))
            add(AssignAddresses, aws::instancesKind, change.priorId(),
                tr("Give instance %1 (%2) a public address").arg(m_item, change.priorId()));
        if (!assigns && !instance.internet && hadTag)
            add(ReleaseAddresses, aws::instancesKind, change.priorId(),
                tr("Release the public address of instance %1 (%2), ending its connections to the internet")
                    .arg(m_item, change.priorId()));
    }

    Result<void> deleteLeftover(const model::ItemRef &item, const QString &id)
    {
        using Kind = aws::LeftoverKind;
        const Kind kind = aws::leftoverKindOf(id);
        if (kind == Kind::Unknown)
            return unsafe(
                tr("%1 is nothing that an apply creates. Generate the runner script again.").arg(id));
        const std::array<QString, std::size_t(Kind::Unknown)> texts{
            tr("Delete the schedule %1, which an unfinished apply left"),
            tr("Delete the parameter %1, which an unfinished apply left"),
            tr("Terminate the unrecorded instance %1 after a snapshot of its root volume"),
            tr("Delete the backup policy %1, which an unfinished apply left"),
            tr("Delete the unrecorded volume %1 after a snapshot"),
            tr("Delete the access point %1, which an unfinished apply left"),
            tr("Delete the mount target %1, which an unfinished apply left"),
            tr("Delete the security group %1, which an unfinished apply left"),
            tr("Release the Elastic IP %1, which an unfinished apply left")};
        if (!m_plannedIds.contains(id))
            m_effects.append({m_step, DeleteLeftover, item, id, texts.at(std::size_t(kind)).arg(id),
                              kind == Kind::Instance || kind == Kind::Volume});
        return {};
    }

    Result<void> checkImage() const
    {
        const gate::ResourceChange change = instanceChange();
        if (deletedId(change).isEmpty())
            return {};
        const QString ami = change.after["ami"_L1].toString();
        const Result<bool> canLaunch = m_lookups.canLaunch(ami);
        if (!canLaunch)
            return failure(canLaunch.error().id, tr("Cannot check AMI %1 before replacing instance '%2': %3")
                                                     .arg(ami, m_item, canLaunch.error().message));
        if (*canLaunch)
            return {};
        return unsafe(
            tr("Instance '%1' is not replaced, because AMI %2 is not available and no new instance could "
               "be launched. Give its image an available AMI, then run `%3`.")
                .arg(m_item, ami, mention(Remedies::upgradeImage(m_item))),
            {{}, {Remedies::upgradeImage(m_item)}});
    }

    Result<void> emptyBucket()
    {
        const QString bucket = deletedId(storageChange(u"s3"_s));
        if (const model::Storage *user =
                bucket.isEmpty() ? nullptr : lifecycle::storageUsingBucket(m_configuration, bucket))
            return unsafe(tr("The plan deletes the bucket that storage '%1' declares. If this is a rename, "
                             "add `moved_from: [%2]` to '%1'.")
                              .arg(user->name, m_item));
        add(Empty, aws::storagesKind, bucket, tr("Delete every object and version in bucket %1").arg(bucket),
            true);
        return {};
    }

    // A name that several snapshots share identifies none of them, and then nothing is deleted.
    Result<QString> archiveId() const
    {
        if (!m_record.snapshot.id.isEmpty())
            return m_record.snapshot.id;
        const meta::StorageRecord state = m_meta.storageState.value(m_item);
        return m_lookups
            .snapshotsNamed(state.facts.value(u"archive"_s, aws::archiveName(aws::leftView(m_item, state))))
            .transform([](const QStringList &ids) { return ids.size() == 1 ? ids.first() : QString(); });
    }

    Result<void> restore()
    {
        const QString source = storageChange(u"ebs"_s).after["snapshot_id"_L1].toString();
        const Result<QString> archive = archiveId();
        if (!archive)
            return std::unexpected(archive.error());
        if (source != *archive && !m_record.snapshot.id.isEmpty() &&
            m_meta.storageState.value(m_item).state == "archived"_L1) {
            return unsafe(tr("Storage '%1' would not be restored from its archive %2. Make sure that no "
                             "other snapshot has the Name tag %3.")
                              .arg(m_item, *archive, m_record.snapshot.name));
        }
        if (source == *archive && !m_record.snapshot.keep)
            add(DeleteSnapshot, aws::storagesKind, source,
                tr("Delete snapshot %1 after %2 has been restored from it").arg(source, m_item));
        return {};
    }

    Result<void> deleteArchive()
    {
        const model::Storage *declared = m_configuration.storage(m_item);
        if (declared && declared->state != "destroyed"_L1)
            return unsafe(tr("Storage '%1' is declared again, so its archive is kept. Generate the runner "
                             "script again.")
                              .arg(m_item));
        return archiveId().transform([this](const QString &id) {
            add(DeleteSnapshot, aws::storagesKind, id,
                tr("Delete snapshot %1, the only copy of %2").arg(id, m_item), true);
        });
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const EffectLookups &m_lookups;
    QHash<QString, gate::ResourceChange> m_changes;
    QSet<QString> m_plannedIds; ///< in the state, or imported
    QList<events::SideEffect> m_effects;
    QString m_step;
    QString m_item;
    meta::ResourceRecord m_record;
};

} // namespace

Result<QList<events::SideEffect>> resolveSideEffects(const QList<terraform::EffectStep> &steps,
                                                     const gate::DetailedPlan &plan,
                                                     const config::Configuration &configuration,
                                                     const meta::MetaState &meta,
                                                     const EffectLookups &lookups)
{
    EffectResolver resolver(plan, configuration, meta, lookups);
    for (const terraform::EffectStep &step : steps) {
        if (const Result<void> resolved = resolver.resolve(step); !resolved)
            return std::unexpected(resolved.error());
    }
    return resolver.effects();
}

} // namespace csis::operations
