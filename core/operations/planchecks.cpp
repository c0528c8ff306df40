// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/planchecks.h"

#include "core/aws/addresses.h"
#include "core/aws/directssh.h"
#include "core/aws/policytag.h"
#include "core/aws/pythonmodules.h"
#include "core/aws/removalrecords.h"
#include "core/aws/usagehistory.h"
#include "core/aws/volumemoves.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/deployed/resourcekind.h"
#include "core/events/notices.h"
#include "core/gate/datalesstypes.h"
#include "core/lifecycle/revocations.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"
#include "core/terraform/backendstateless.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

using deployed::ResourceKind;

QHash<QString, model::ItemRef> itemsByAddress(const QString &kind, const QStringList &names)
{
    QHash<QString, model::ItemRef> items;
    for (const QString &name : names)
        items.insert(aws::moduleAddress({kind, name}), {kind, name});
    return items;
}

} // namespace

QList<model::ItemRef> PlanChecks::createdItems() const
{
    const QString kind = lifecycle::itemKindOf(root);
    const auto declared = itemsByAddress(kind, configuration.names(kind));
    QList<model::ItemRef> created;
    for (const gate::ResourceChange &change : plan.resources) {
        const QString module = moduleCallOf(change.address);
        if (change.action == gate::PlanAction::Create && ResourceKind::isItem(change.type) &&
            declared.contains(module) && !gate::isAllowed(allowed, change.address, gate::duplicateRule))
            created.append(declared.value(module));
    }
    return created;
}

gate::Block PlanChecks::duplicateBlock(const Untracked &existing)
{
    const QString address = aws::moduleAddress(existing.item);
    const bool isInstance = existing.item.kind == aws::instancesKind;
    const bool isVolume = existing.id.startsWith("vol-"_L1);
    const QString fix =
        isInstance ? tr("To keep it, run again with --adopt %1. To terminate it and launch another, use "
                        "--discard %1.")
                         .arg(existing.id)
        : isVolume ? tr("To replace it after a snapshot, run again with --discard %1. If it holds data, "
                        "run `%2` to keep it.")
                         .arg(existing.id, mentionCommand({u"state"_s, u"import"_s}))
                   : tr("Run `%1` to keep it.").arg(mentionCommand({u"state"_s, u"import"_s}));
    gate::Block block = gate::allowableBlock(
        gate::duplicateRule,
        tr("DUPLICATE: %1 already has the tags of %2 '%3' but is in no state, probably after an "
           "interrupted apply. %4 If it belongs to something else, pass --allow-change %5=duplicate.")
            .arg(existing.id, existing.item.kind.chopped(1), existing.item.name, fix, address),
        address, gate::duplicateRule);
    block.advice.sentence =
        tr("%1 already has the tags of %2, probably from an interrupted apply. Allow a second "
           "one only if it belongs to something else.")
            .arg(existing.id, existing.item.name);
    // A second resource is rarely what anybody wants, so that choice comes last.
    const QList<gate::Remedy> second = std::exchange(block.advice.remedies, {});
    block.advice.remedies.append(
        isInstance ? gate::Remedy::runAgain(tr("Keep %1").arg(existing.id), {u"--adopt"_s, existing.id})
                   : gate::Remedy::command(tr("Keep %1").arg(existing.id), {u"state"_s, u"import"_s}));
    if (isInstance || isVolume)
        block.advice.remedies.append(
            gate::Remedy::runAgain(tr("Replace %1").arg(existing.id), {u"--discard"_s, existing.id}));
    block.advice.remedies += second;
    return block;
}

QList<gate::Block> PlanChecks::otherResourceBlocks(const QList<lifecycle::RemovalDecision> &removals) const
{
    QHash<QString, lifecycle::RemovalDecision> byModule;
    for (const lifecycle::RemovalDecision &removal : removals)
        byModule.insert(aws::moduleAddress(removal.item), removal);
    QList<gate::Block> blocks;
    for (const gate::ResourceChange &change : plan.resources) {
        const auto removal = byModule.constFind(moduleCallOf(change.address));
        if (removal == byModule.cend() || !change.isCurrent() || !change.destroys() ||
            !ResourceKind::isItem(change.type))
            continue;
        const QString id = change.priorId();
        const model::ItemRef &item = removal->item;
        const model::RemovalRequest *request = aws::requestFor(configuration, item.kind, id);
        const bool isDecided = removal->outcome == lifecycle::RemovalDecision::Outcome::Destroy &&
                               (removal->id == id || removal->id.contains(u'@'));
        if (isDecided || (request && !request->keep))
            continue;
        const QStringList command{u"remove"_s, item.kind.chopped(1), item.name, u"--id"_s, id};
        blocks.append(gate::advisedBlock(
            u"other-resource"_s,
            {tr("The plan deletes %1, which is not what the meta-state records for %2. Get your colleagues' "
                "changes first.")
                 .arg(id, item.name),
             {{gate::Remedy::Kind::Command, command, tr("Delete %1").arg(id)}}},
            {}, change.address));
    }
    return blocks;
}

QList<gate::Block> PlanChecks::unimportedBlocks() const
{
    if (!meta::appliedRoots(meta).value(root.name).hasLostState)
        return {};
    QSet<QString> planned;
    for (const gate::ResourceChange &change : plan.resources)
        planned.insert(aws::ownPartName(change.address));
    QList<gate::Block> blocks;
    for (const model::ItemRef &item : lifecycle::deployedItems(meta)) {
        const meta::ResourceRecord record = meta::Resources(meta).find(item.kind, item.name);
        const bool isLeft = std::ranges::any_of(record.parts.keys(), [&](const QString &part) {
            return !part.startsWith("aws_ssm_parameter."_L1) &&
                   !planned.contains(aws::moduleAddress(item) + u'.' + part);
        });
        if (record.root == root.name && isLeft && meta.storageState.value(item.name).state != "archived"_L1)
            blocks.append(
                {u"lost-state"_s,
                 tr("The state is being rebuilt, so this run cannot remove the %1 or a part of it. First "
                    "apply its entry as it was, and then repeat the edit.")
                     .arg(lifecycle::describeItem(item)),
                 {},
                 {item}});
    }
    return blocks;
}

QList<gate::Block> PlanChecks::policyTagBlocks() const
{
    const QString kind = lifecycle::itemKindOf(root);
    const meta::Resources resources(meta);
    const auto recorded = itemsByAddress(kind, meta.storageState.keys() + meta.launchParams.keys());
    const auto policiesIn = [](const QJsonValue &values) {
        return values["tags"_L1][aws::policyTag].toString().split(u' ', Qt::SkipEmptyParts);
    };
    QList<gate::Block> blocks;
    for (const gate::ResourceChange &change : plan.resources) {
        const QString module = moduleCallOf(change.address);
        const meta::ResourceRecord record = resources.find(kind, recorded.value(module).name);
        QStringList known =
            aws::policyTagValue(record.protect, record.retain, record.finalSnapshot).split(u' ');
        if (!change.destroys())
            known += policiesIn(change.after);
        QStringList dropped = policiesIn(change.before);
        dropped.removeIf([&](const QString &policy) { return known.contains(policy); });
        if (dropped.isEmpty() || !ResourceKind::isItem(change.type) ||
            gate::isAllowed(allowed, module, gate::overwriteRule))
            continue;
        blocks.append(gate::allowableBlock(
            u"behind"_s,
            tr("CHECKOUT BEHIND: the tags of %1 have the policy %2, which this checkout has not seen and the "
               "plan ignores. Pull the latest commit, or pass --allow-change %1=overwrite.")
                .arg(module, dropped.join(u", "_s)),
            module, gate::overwriteRule));
    }
    return blocks;
}

gate::PlanTerms PlanChecks::policyChanges() const
{
    const meta::Resources resources(meta);
    gate::PlanTerms terms;
    const auto compare = [&](const auto &item) {
        if (item.type != root.name)
            return;
        const meta::ResourceRecord record = resources.find(item.kind, item.name);
        const QString declared = aws::policyTagValue(item.protect, item.onRemove == "retain"_L1,
                                                     aws::takesFinalSnapshot(configuration, item));
        if (!record.root.isEmpty() &&
            declared != aws::policyTagValue(record.protect, record.retain, record.finalSnapshot))
            terms.insert(u"policy of "_s + aws::moduleAddress(item.ref()),
                         {{u"update"_s}, {{u"after.policy"_s, sha256Hex(declared.toUtf8()).toLatin1()}}});
    };
    if (lifecycle::itemKindOf(root) == aws::storagesKind)
        std::ranges::for_each(configuration.storages, compare);
    else
        std::ranges::for_each(configuration.instances, compare);
    return terms;
}

QList<gate::Block> PlanChecks::startBlocks() const
{
    const auto declared = itemsByAddress(aws::instancesKind, configuration.names(aws::instancesKind));
    QList<gate::Block> blocks;
    for (const gate::ResourceChange &change : plan.resources) {
        const QJsonValue &before = change.before;
        const QString name = declared.value(moduleCallOf(change.address)).name;
        if (change.action == gate::PlanAction::Update &&
            before["instance_state"_L1].toString().startsWith("stop"_L1) &&
            before["instance_type"_L1] != change.after["instance_type"_L1])
            blocks.append(gate::advisedBlock(
                u"stopped"_s,
                {tr("Instance %1 has just stopped, and this plan would start it to change its "
                    "type. Plan again, and it stays stopped.")
                     .arg(name),
                 {}},
                {}, change.address));
    }
    return blocks;
}

QList<gate::Block> PlanChecks::homeBlocks() const
{
    const QString rule = u"root-volume"_s;
    const auto declared = itemsByAddress(aws::instancesKind, configuration.names(aws::instancesKind));
    QList<gate::Block> blocks;
    for (const gate::ResourceChange &change : plan.resources) {
        const model::Instance *instance =
            configuration.instance(declared.value(moduleCallOf(change.address)).name);
        if (!instance || change.type != "aws_instance"_L1 || !change.destroys() ||
            (change.isImported && change.priorId() != meta::instanceId(meta, instance->name)) ||
            gate::isAllowed(allowed, change.address, rule))
            continue;
        const auto home = std::ranges::find(instance->storages, true, &model::StorageMapping::isHome);
        if (home == instance->storages.end())
            continue;
        const meta::InstanceContents contents =
            meta::Resources(meta).find(instance->kind, instance->name).contents;
        const bool hasMoved = contents.report.time.isEmpty()
                                  ? lifecycle::instancesMounting(meta, home->storage).contains(instance->name)
                                  : contents.fileSystems.contains(home->storage);
        if (hasMoved)
            continue;

        blocks.append(gate::allowableBlock(
            u"loss"_s,
            tr("The homes of instance %1 are not on %2 yet, so the replacement would lose them. Keep the "
               "instance, and apply first.")
                    .arg(instance->name, home->storage) +
                byReader(u' ' + tr("`%1` keeps it. To go on without them, pass --allow-change %2=%3.")
                                    .arg(mentionCommand({u"replace"_s, instance->name, u"--cancel"_s}),
                                         change.address, rule)),
            change.address, rule));
    }
    return blocks;
}

QStringList PlanChecks::emptyVolumes() const
{
    const auto declared = itemsByAddress(aws::storagesKind, configuration.names(aws::storagesKind));
    QStringList names;
    for (const gate::ResourceChange &change : plan.resources) {
        const model::Storage *storage =
            configuration.storage(declared.value(moduleCallOf(change.address)).name);
        if (storage && change.type == "aws_ebs_volume"_L1 && change.creates() &&
            (aws::startsEmpty(*storage, meta) ||
             (aws::changesZone(*storage, meta) &&
              aws::UsageHistory(meta).mayFormat({.configuration = configuration, .meta = meta}, *storage,
                                                {}))))
            names.append(storage->name);
    }
    return names;
}

QList<gate::Block> PlanChecks::formatBlocks() const
{
    QList<gate::Block> blocks;
    for (const gate::ResourceChange &change : plan.resources) {
        const QString name = change.index.toString();
        if (change.type != "aws_volume_attachment"_L1 || !change.creates() || !root.newVolumes.contains(name))
            continue;
        const meta::ResourceRecord record = meta::Resources(meta).find(aws::storagesKind, name);
        if (meta.storageState.value(name).state == "active"_L1 && record.id != record.createdEmpty)
            blocks.append(gate::advisedBlock(
                u"volume-exists"_s,
                {tr("The volume of %1 existed already, but this plan would let an instance format it. The "
                    "volume is recorded now, so plan again.")
                     .arg(name),
                 {}},
                {}, change.address));
    }
    return blocks;
}

QStringList PlanChecks::unencryptedInstances() const
{
    const auto declared = itemsByAddress(aws::instancesKind, configuration.names(aws::instancesKind));
    QStringList names;
    for (const gate::ResourceChange &change : plan.resources) {
        const QString module = moduleCallOf(change.address);
        if (declared.contains(module) && change.after["root_block_device"_L1][0]["encrypted"_L1] == false)
            names.append(declared.value(module).name);
    }
    return names;
}

QList<events::Note> PlanChecks::backupNotes() const
{
    const auto declared = itemsByAddress(aws::storagesKind, configuration.names(aws::storagesKind));
    QList<events::Note> notes;
    for (const gate::ResourceChange &change : plan.resources) {
        const QString storage = declared.value(moduleCallOf(change.address)).name;
        if (change.type != "aws_dlm_lifecycle_policy"_L1 || storage.isEmpty())
            continue;
        if (change.before["state"_L1] == "ERROR"_L1)
            notes.append(events::makeWarning(
                events::Notice::BackupsFailing,
                tr("The backup policy of storage %1 is in error, so it takes and deletes no snapshots. "
                   "`%2` shows the cause. Snapshots that came due meanwhile stay until you delete them.")
                    .arg(storage, mention(Remedy::command(tr("Overview"), {u"status"_s, u"--all"_s}))),
                {.item = {aws::storagesKind, storage}}));
        const auto keptDays = [](const QJsonValue &policy) {
            return policy["policy_details"_L1][0]["schedule"_L1][0]["retain_rule"_L1][0]["interval"_L1]
                .toInt();
        };
        if (const int before = keptDays(change.before); before > 0 && before < keptDays(change.after))
            notes.append(events::makeNote(
                events::Notice::BackupsExpireEarlier,
                offering({tr("The higher `keep_days` of storage %1 applies only to new snapshots. To keep "
                             "an existing one, restore it as a new storage.")
                              .arg(storage),
                          {Remedies::listSnapshots(), Remedies::restoreSnapshot(u"ID"_s)}}),
                {.item = {aws::storagesKind, storage}}));
    }
    return notes;
}

QList<events::Note> PlanChecks::addressNotes() const
{
    const auto declared = itemsByAddress(aws::instancesKind, configuration.names(aws::instancesKind));
    const meta::Resources resources(meta);
    QList<events::Note> notes;
    for (const gate::ResourceChange &change : plan.resources) {
        const model::ItemRef item = declared.value(moduleCallOf(change.address));
        if (!change.creates() || !change.address.endsWith(aws::sshAddressPart))
            continue;
        if (const auto old = aws::SshEndpoint::recorded(item.name, resources.find(item.kind, item.name));
            old && !old->address.isEmpty())
            notes.append(events::makeWarning(
                events::Notice::AddressChanges,
                tr("Instance %1 gets a new fixed address, because %2 was released. After the apply, send "
                   "its users new SSH instructions.")
                    .arg(item.name, old->address),
                {.item = item}));
    }
    return notes;
}

QList<gate::Block> PlanChecks::addressBlocks() const
{
    const QString rule = u"address-in-use"_s;
    QSet<QString> own{QString()};
    for (const gate::ResourceChange &change : plan.resources + plan.drift) {
        if (change.type == "aws_instance"_L1)
            own.insert(change.priorId());
    }
    QList<gate::Block> blocks;
    for (const gate::ResourceChange &change : plan.resources) {
        // A NAT gateway or a load balancer holds an address through its network interface.
        const QString instance = change.before["instance"_L1].toString();
        const QString user = instance.isEmpty() ? change.before["network_interface"_L1].toString() : instance;
        if (change.type != "aws_eip"_L1 || own.contains(user) ||
            (!change.destroys() && change.after["instance"_L1] == change.before["instance"_L1]))
            continue;
        blocks.append(gate::advisedBlock(
            rule,
            {tr("The fixed address %1 was moved to %2, which would lose it through this plan. In the EC2 "
                "console, disassociate the address from %2, and then apply again.")
                 .arg(change.before["public_ip"_L1].toString(), user),
             {}},
            {}, change.address));
    }
    return blocks;
}

QList<gate::Block> PlanChecks::restorationBlocks(const QStringList &restoredUsers) const
{
    const auto publishedBefore = [](const QList<gate::ResourceChange> &changes) {
        QMap<QString, QMap<int, QString>> parts; // by module
        for (const gate::ResourceChange &change : changes) {
            if (gate::isAccountList(change.address))
                parts[moduleCallOf(change.address)].insert(change.address.section(u'"', 1, 1).toInt(),
                                                           change.before["value"_L1].toString());
        }
        return parts;
    };
    const auto inState = publishedBefore(plan.drift);
    if (inState.isEmpty())
        return {};
    const auto inAws = publishedBefore(plan.resources);
    const lifecycle::DeclaredAccess declared(configuration, meta);
    const QList<meta::Revocation> recorded = lifecycle::recordedRevocations(meta);
    QMap<QString, aws::Grants> restored;
    for (const model::Instance &instance : configuration.instances) {
        QMap<int, QString> parts = inAws.value(aws::moduleAddress(instance.ref()));
        const std::optional<QString> now = aws::joinedParts(parts.values());
        parts.insert(inState.value(aws::moduleAddress(instance.ref())));
        const std::optional<QString> earlier = aws::joinedParts(parts.values());
        if (!now || !earlier)
            continue;
        const auto accounts = meta::Resources(meta).find(instance.kind, instance.name).contents.accounts;
        const auto remaining = aws::AccountList::fromLaunchScript(*now);
        for (meta::Grant grant : aws::grantsOf(aws::AccountList::fromLaunchScript(*earlier))) {
            grant.instance = instance.name;
            const bool isDecided =
                restoredUsers.contains(grant.user) ||
                std::ranges::any_of(recorded, [&](const meta::Grant &one) {
                    return one.user == grant.user && one.what == grant.what && declared.gives(one);
                });
            // A failed update leaves its planned value in the state, but no confirmed account.
            const bool hadAccess = !accounts.contains(grant.user) || !accounts[grant.user].settings.isEmpty();
            if (!isDecided && !aws::hasGrant(remaining, grant) && declared.gives(grant) && hadAccess)
                restored[grant.user].append(grant);
        }
    }
    QList<gate::Block> blocks;
    for (const auto &[user, grants] : restored.asKeyValueRange())
        blocks.append(gate::advisedBlock(
            u"revoked"_s, {tr("The plan gives back %1, which was revoked after the last apply.")
                               .arg(lifecycle::describeGrants(grants)),
                           {lifecycle::restorationRemedy(user)}}));
    return blocks;
}

bool PlanChecks::changesOtherThan(const QStringList &names) const
{
    const auto excluded = itemsByAddress(lifecycle::itemKindOf(root), names);
    return std::ranges::any_of(plan.summary.changes, [&](const gate::Change &change) {
        return !change.isData && change.actions != QStringList{u"delete"_s} &&
               !excluded.contains(moduleCallOf(change.address));
    });
}

QStringList withReceivers(const lifecycle::Root &root, const config::Configuration &configuration,
                          const meta::MetaState &meta, QStringList names)
{
    if (lifecycle::itemKindOf(root) == aws::storagesKind)
        return names;
    const QList<aws::VolumeMove> moves = aws::volumeMoves(configuration, meta);
    for (qsizetype i = 0; i < names.size(); ++i) {
        for (const aws::VolumeMove &move : moves) {
            if (move.from == names[i] && !names.contains(move.to))
                names.append(move.to);
        }
    }
    return names;
}

bool canPostpone(const lifecycle::Root &root, const meta::MetaState &meta, const QStringList &names)
{
    // OpenTofu cannot leave out what it has to move. The teardown of ephemeral instances plans everything.
    const auto isRenamed = [&](const QString &name) {
        const meta::ResourceRecord record = meta::Resources(meta).find(lifecycle::itemKindOf(root), name);
        return !record.movedFrom.isEmpty() || !record.movedMounts.isEmpty();
    };
    return terraform::estateAt(root.location).isEmpty() && std::ranges::none_of(names, isRenamed) &&
           std::ranges::count(root.deferred, lifecycle::StepKind::Plan, &lifecycle::Step::kind) == 1;
}

QStringList mountedStoragesToDestroy(const lifecycle::Root &root, const meta::MetaState &meta)
{
    QStringList storages = root.sanctions.isEmpty() ? QStringList() : meta.storageState.keys();
    storages.removeIf([&](const QString &name) {
        return !root.sanctions.contains(aws::moduleAddress({aws::storagesKind, name})) ||
               lifecycle::instancesMounting(meta, name).isEmpty();
    });
    return storages;
}

QList<lifecycle::Block> attachmentBlocks(const QList<lifecycle::Root> &roots,
                                         const config::Configuration &configuration,
                                         const meta::MetaState &meta)
{
    const bool appliesInstancesFirst = std::ranges::any_of(roots, [](const lifecycle::Root &root) {
        return root.lifecycle == "instance-image"_L1 && root.mayApply;
    });
    QList<lifecycle::Block> blocks;
    const bool isSingleFile = configuration.isSingleFile;
    const QString withoutInstances = PlanChecks::tr("Storage '%1' is still mounted on %2, but this run does "
                                                    "not apply the instances. Apply them in the same run.");
    for (const lifecycle::Root &root : roots) {
        for (const QString &storage : mountedStoragesToDestroy(root, meta)) {
            const QString instances = lifecycle::instancesMounting(meta, storage).join(u", "_s);
            const QStringList needed = lifecycle::unappliedMounts(configuration, meta, root.name);
            QString message;
            // The root module would have to be applied both before and after the instances.
            if (!needed.isEmpty() && !canPostpone(root, meta, {storage}))
                message = PlanChecks::tr(
                              "Storage '%1' is still mounted on %2, but the instances can change only after "
                              "builder "
                              "'%3' has applied %4. Keep the entry of '%1' active for one apply, without "
                              "mounting it, and then remove or archive it.")
                              .arg(storage, instances, root.name, needed.join(u", "_s));
            else if (!appliesInstancesFirst)
                message = PlanChecks::tr("Storage '%1' is still mounted on %2. Apply instance-image first, "
                                         "or in the same run.")
                              .arg(storage, instances);
            if (message.isEmpty())
                continue;
            blocks.append({u"attached"_s, message, {}, {{aws::storagesKind, storage}}});
            if (isSingleFile)
                blocks.last().message =
                    !appliesInstancesFirst
                        ? withoutInstances.arg(storage, instances)
                        : PlanChecks::tr("Storage '%1' is still mounted on %2, which can change only once %3 "
                                         "is applied. Keep the entry of '%1' active for one apply, without "
                                         "mounting it, and then remove or archive it.")
                              .arg(storage, instances, needed.join(u", "_s));
        }
    }
    const auto isApplied = [&](const QString &name) {
        return std::ranges::any_of(
            roots, [&](const lifecycle::Root &root) { return root.name == name && root.mayApply; });
    };
    const auto requireHolder = [&](const model::Item &item, const QString &root, const QString &storage) {
        for (const QString &name : lifecycle::instancesMounting(meta, storage)) {
            const model::ItemRef holder{aws::instancesKind, name};
            const QString other = lifecycle::recordedRoot(meta, holder);
            if (isApplied(root) && !other.isEmpty() && !isApplied(other) &&
                lifecycle::isDeployed(meta, holder))
                blocks.append(
                    {u"attached"_s,
                     isSingleFile
                         ? withoutInstances.arg(storage, name)
                         : PlanChecks::tr(
                               "Storage '%1' is still mounted on %2. Apply builder '%3' in the same run.")
                               .arg(storage, name, other),
                     {},
                     {item.ref()}});
        }
    };
    for (const aws::VolumeMove &move : aws::volumeMoves(configuration, meta))
        requireHolder(*configuration.instance(move.to), configuration.instance(move.to)->type, move.storage);
    for (const model::Storage &storage : configuration.storages) {
        if (aws::isRestoredInPlace(storage, meta))
            requireHolder(storage, storage.type, storage.name);
    }
    return blocks;
}

} // namespace csis::operations
