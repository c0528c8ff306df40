// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/recording.h"

#include "core/aws/addresses.h"
#include "core/aws/efsoptions.h"
#include "core/aws/removalrecords.h"
#include "core/aws/storageviews.h"
#include "core/aws/unfinishedwork.h"
#include "core/aws/volumemoves.h"
#include "core/deployed/appliedresource.h"
#include "core/identity/serverregistry.h"
#include "core/lifecycle/appliedsettings.h"
#include "core/lifecycle/emit.h"
#include "core/gate/projectedstate.h"
#include "core/lifecycle/resourcerecording.h"
#include "core/lifecycle/revocations.h"
#include "core/lifecycle/usagerecording.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using csis::config::BuilderClass;

namespace csis::lifecycle {
namespace {

const QString active = u"active"_s;
const QString destroyed = u"destroyed"_s;

QString archiveName(const QString &storage)
{
    return u"csis-"_s + hclLabel(storage).replace(u'_', u'-') + u"-archive"_s;
}

// Moves a record to a state and writes that into its history.
void move(meta::StorageRecord &record, bool existed, const QString &to, const QString &run, const QString &action)
{
    meta::StorageTransition transition;
    if (existed)
        transition.from = record.state;
    const bool again = existed && record.state == destroyed && to == active;
    if (again)
        ++record.generation;
    transition.to = to;
    transition.run = run;
    transition.generation = record.generation;
    transition.action = again ? u"regenerate"_s : action;
    record.state = to;
    record.history.append(transition);
}

// The settings as applied, from which Studio tells resizes and replacements. Encrypted ones are not recorded.
void noteSettings(QMap<QString, QString> &facts, const config::Configuration &configuration, const model::Storage &storage)
{
    const model::Builder *builder = configuration.builder(BuilderClass::Storage, storage.type);
    const bool isSecret = builder && std::ranges::any_of(configuration.encryptedValues, [&](const config::EncryptedValue &value) {
        return value.item == builder->ref() || (value.item == storage.ref() && (value.key == "size"_L1 || value.key == "encrypted"_L1));
    });
    const auto note = [&](const QString &key, const QString &value) {
        facts.remove(key);
        if (!isSecret && !value.isEmpty())
            facts.insert(key, value);
    };
    const auto flag = [](std::optional<bool> value) { return !value ? QString() : *value ? u"true"_s : u"false"_s; };
    if (const auto *ebs = dynamic_cast<const model::EbsBuilder *>(builder)) {
        note(u"size"_s, QString::number(aws::volumeSettingsOf(*ebs, storage).size));
        note(u"encrypted"_s, flag(aws::isEncrypted(builder, storage)));
    } else if (const auto *efs = dynamic_cast<const model::EfsBuilder *>(builder)) {
        note(u"performance_mode"_s, efs->performanceMode);
        note(u"encrypted"_s, flag(aws::isEncrypted(builder, storage)));
    }
}

// The state that a storage reached on its way to `wanted`; empty when an unfinished apply left it as it was.
QString reachedState(const meta::MetaState &meta, const AppliedRun &run, const QString &name, const QString &type, const QString &wanted)
{
    if (!run.partial)
        return wanted;
    const model::ItemRef item{aws::storagesKind, name};
    if (run.state->modules.value(aws::moduleAddress(item)).parts.contains(aws::dataAddress(type)))
        return active;
    if (isInState(*run.state, meta, item) || meta.storageState.value(name).state != active)
        return {};
    if (wanted != active && wanted != "archived"_L1)
        return wanted;
    const meta::ResourceRecord record = meta::Resources(meta).find(item.kind, name);
    return record.snapshot.complete && record.snapshot.volume == record.id ? u"archived"_s : QString();
}

void recordStorages(const config::Configuration &configuration, const meta::MetaState &meta, const Root &root, const AppliedRun &run,
                    RecordFiles &files)
{
    const QString &runId = run.occasion.run;
    QMap<QString, meta::StorageRecord> records = meta.storageState;
    bool changed = false;
    for (const model::Storage &storage : configuration.storages) {
        if (storage.type != root.name || (run.partial && awaitsRename(meta, storage.ref())))
            continue;
        const bool existed = records.contains(storage.name);
        if (!existed && storage.state != active)
            continue; // nothing was created
        const QMap<QString, QString> facts = storageFacts(configuration, storage);
        const QString reached = reachedState(meta, run, storage.name, facts.value(u"type"_s), storage.state);
        const bool isRestored = aws::isRestoredInPlace(storage, meta);
        if (reached.isEmpty() || (isRestored && reached != active))
            continue;
        meta::StorageRecord &record = records[storage.name];
        const QMap<QString, QString> before = record.facts;
        if (!existed || record.state != reached) {
            move(record, existed, reached, runId, {});
            record.facts = facts;
            sealState(record, configuration, storage);
            changed = true;
        }
        if (facts.contains(u"adopted"_s) && !record.facts.contains(u"adopted"_s) && !aws::adoptedFileSystem(storage, meta).isEmpty())
            record.facts.insert(u"adopted"_s, storage.fileSystemId);
        if (isRestored && run.state && run.state->modules.value(aws::moduleAddress(storage.ref())).parts.value(u"aws_ebs_volume.this"_s) != storage.replacesVolume)
            record.facts.insert(u"snapshot_id"_s, storage.snapshotId);
        if (!run.isPartialFor(storage.ref())) {
            record.facts.insert(u"builder"_s, root.name); // a retained archive may come back under another builder
            noteSettings(record.facts, configuration, storage);
            if (!storage.snapshotId.isEmpty() && !meta::Resources(meta).find(storage.kind, storage.name).lost.isEmpty())
                record.facts.insert(u"snapshot_id"_s, storage.snapshotId);
        }
        changed = changed || record.facts != before;
    }
    for (auto record = records.begin(); record != records.end(); ++record) {
        const bool ours = record->facts.value(u"builder"_s) == root.name;
        if (!ours || record->state == destroyed || configuration.storage(record.key()))
            continue;
        const bool retain = aws::recordAtRemoval(configuration, meta, {aws::storagesKind, record.key()}).retain;
        const QString wanted = retain ? u"retained"_s : destroyed;
        if ((retain && record->state != active) || reachedState(meta, run, record.key(), record->facts.value(u"type"_s), wanted) != wanted)
            continue;
        move(*record, true, wanted, runId, u"undeclared"_s);
        changed = true;
    }
    if (changed)
        files.insert(u"storage-state.yaml"_s, meta::encodeStorageState(records, meta.files.value(QString(meta::file::storageState))));
}

QString moduleOf(const QString &instance)
{
    return u"module.instance_"_s + hclLabel(instance);
}

/// The records of the instances of one root, on their way from what stood to what the apply left.
class InstanceRecords
{
public:
    InstanceRecords(const config::Configuration &configuration, const meta::MetaState &meta, const Root &root, const AppliedRun &run)
        : m_configuration(configuration), m_meta(meta), m_root(root), m_run(run), m_launch(meta.launchParams), m_pins(meta.pins),
          m_generations(meta.instanceState)
    {
    }

    void take(Recorded &recorded)
    {
        for (const model::Instance &instance : m_configuration.instances) {
            if (instance.type != m_root.name)
                continue;
            if (m_run.isPartialFor(instance.ref()) && (!wasLaunched(instance.name) || awaitsRename(m_meta, instance.ref())))
                continue;
            if (instance.ephemeral && isGone(instance.name)) {
                countMoment(instance.name);
                forget(instance.name, u"ephemeral"_s);
            } else {
                stands(instance);
            }
        }
        const QStringList recordedNames = m_meta.launchParams.keys() + m_meta.pins.instances.keys();
        for (const QString &name : recordedNames) {
            // Decommissioned: the machine is gone, and so is what was known of it.
            if (m_configuration.instance(name))
                continue;
            const meta::ResourceRecord record = aws::recordAtRemoval(m_configuration, m_meta, {aws::instancesKind, name});
            if (m_run.partial ? record.root == m_root.name && !record.retain && !isInState(*m_run.state, m_meta, {aws::instancesKind, name})
                              : m_root.sanctions.contains(moduleOf(name)))
                forget(name, u"decommission"_s);
        }
        put(recorded.files, meta::file::launchParams, meta::encodeLaunchParams(m_launch, before(meta::file::launchParams)),
            meta::encodeLaunchParams(m_meta.launchParams, before(meta::file::launchParams)));
        put(recorded.files, meta::file::pins, meta::encodePins(m_pins), meta::encodePins(m_meta.pins));
        put(recorded.files, meta::file::instanceState, meta::encodeInstanceState(m_generations, before(meta::file::instanceState)),
            meta::encodeInstanceState(m_meta.instanceState, before(meta::file::instanceState)));
        recorded.notes += m_notes;
    }

private:
    yaml::Record before(QLatin1StringView file) const { return m_meta.files.value(QString(file)); }

    static void put(RecordFiles &files, QLatin1StringView name, const QByteArray &now, const QByteArray &before)
    {
        if (now != before)
            files.insert(QString(name), now);
    }

    std::optional<StateMachine> seen(const QString &name) const
    {
        if (!m_run.state || !m_run.state->modules.contains(moduleOf(name)))
            return std::nullopt;
        return m_run.state->modules.value(moduleOf(name));
    }

    // Whether the state has a complete instance that meta-state does not know yet.
    bool wasLaunched(const QString &name) const
    {
        const QString id = seen(name).value_or(StateMachine()).parts.value(u"aws_instance.this"_s);
        const QString recorded = meta::instanceId(m_meta, name);
        return !id.isEmpty() && (recorded.isEmpty() ? !m_meta.launchParams.value(name).launched : id != recorded);
    }

    // The teardown of an ephemeral is the last thing its root does.
    bool isGone(const QString &name) const { return m_run.state ? !seen(name) : m_run.complete; }

    // Launched and torn down by one apply of the root: a generation all the same.
    void countMoment(const QString &name)
    {
        meta::InstanceGenerations &generations = m_generations[name];
        if (!generations.raw[u"current"_s].isMap())
            noteStanding(generations, {name, u"ephemeral"_s, m_run.launchParams.value(name), {}, false, false}, m_run.occasion);
    }

    void stands(const model::Instance &instance)
    {
        const QString &name = instance.name;
        if (m_run.state && !seen(name))
            return; // not made after all
        const auto old = m_meta.launchParams.constFind(name);
        const bool stood = old != m_meta.launchParams.constEnd() && old->launched;
        meta::LaunchParameters now = m_run.launchParams.value(name, m_meta.launchParams.value(name));
        const bool replaced = stood && isReplaced(instance, now);
        if (old != m_meta.launchParams.constEnd()) {
            now.raw = old->raw;
            now.run = old->run;
        }
        now.launched = true;
        now.launchedRun = stood && !replaced ? old->launchedRun : m_run.occasion.run;
        if (old != m_meta.launchParams.constEnd() && now != *old)
            now.run = m_run.occasion.run;
        m_launch.insert(name, now);
        pin(instance, now, !stood);
        noteStanding(m_generations[name],
                     {name, instance.ephemeral ? u"ephemeral"_s : u"durable"_s, now, seen(name), replaced, stood}, m_run.occasion);
    }

    bool isReplaced(const model::Instance &instance, const meta::LaunchParameters &now) const
    {
        if (m_meta.pins.pendingReplacements.contains(instance.name))
            return true;
        return instance.imagePolicy == "follow"_L1 && !followTarget(instance, now).isEmpty();
    }

    QString followTarget(const model::Instance &instance, const meta::LaunchParameters &now) const
    {
        const QString pin = m_meta.pins.instances.value(instance.name);
        const bool moves = !pin.isEmpty() && now.build != pin && now.build != "unbound"_L1 && !m_meta.pins.pendingReplacements.contains(instance.name);
        return moves ? now.build : QString();
    }

    void pin(const model::Instance &instance, const meta::LaunchParameters &now, bool isNew)
    {
        const QString &name = instance.name;
        m_pins.pendingReplacements.remove(name);
        if (instance.ephemeral)
            return;
        if (instance.imagePolicy == "follow"_L1) {
            if (const QString target = followTarget(instance, now); !target.isEmpty()) {
                m_pins.upgrades.append(historyEntry({u"instance"_s, name, u"follow"_s, m_pins.instances.value(name), target}, m_run.occasion.run));
                m_pins.instances.insert(name, target);
                return;
            }
        }
        const std::optional<StateMachine> machine = seen(name);
        // A pin that did not hold for the new instance ends here.
        if (const QString old = m_pins.instances.value(name, now.build); old != now.build && machine && machine->image != old)
            m_pins.instances.remove(name);
        if (m_pins.instances.contains(name) || !machine || machine->image.isEmpty())
            return;
        const bool known = std::ranges::any_of(m_meta.lineage, [&](const meta::BuildRecord &build) { return build.buildId == machine->image; });
        if (known) {
            m_pins.instances.insert(name, machine->image);
            m_pins.upgrades.append(historyEntry({u"instance"_s, name, u"bind"_s, {}, machine->image}, m_run.occasion.run));
        } else if (isNew) {
            m_notes.append(u"Instance %1 booted %2, which lineage does not record; pin left unbound"_s.arg(name, machine->image));
        }
    }

    void forget(const QString &name, const QString &why)
    {
        m_launch.remove(name);
        m_pins.pendingReplacements.remove(name);
        if (const QString pin = m_pins.instances.take(name); !pin.isEmpty())
            m_pins.upgrades.append(historyEntry({u"instance"_s, name, why, pin}, m_run.occasion.run));
        if (const auto entry = m_generations.find(name); entry != m_generations.end())
            closeGeneration(*entry, why, m_run.occasion);
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const Root &m_root;
    const AppliedRun &m_run;
    QMap<QString, meta::LaunchParameters> m_launch;
    meta::Pins m_pins;
    QMap<QString, meta::InstanceGenerations> m_generations;
    QStringList m_notes;
};

// The state of an unfinished apply has values that it read from AWS and did not get to correct.
std::optional<deployed::AppliedResources> appliedResources(const config::Configuration &whole, const Root &root, const AppliedRun &run)
{
    if (run.partial || (root.lifecycle != lifecycleName(Lifecycle::Storage) && root.lifecycle != lifecycleName(Lifecycle::InstanceImage)))
        return std::nullopt;
    QMap<QString, deployed::AppliedResources::Attributes> modules;
    for (const auto &[address, module] : run.state->modules.asKeyValueRange())
        modules.insert(address, module.state.resources);
    return deployed::AppliedResources::from(modules, whole, [&](const QString &text) { return isPublicValue(whole, text); });
}

void recordState(const config::Configuration &whole, const meta::MetaState &meta, const Root &root, const AppliedRun &run,
                 RecordFiles &files)
{
    if (!run.state || run.state->lineage.isEmpty())
        return;
    meta::AppliedRoots roots = meta::appliedRoots(meta);
    const meta::AppliedRoot before = roots.value(root.name);
    meta::AppliedRoot now = before;
    recordUsage(whole, meta, root, *run.state, now);
    const config::Configuration &configuration = whole.forEmission();
    const auto *runtime = configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, root.runtime);
    const QString declared = runtime ? runtime->accountId : QString();
    // A declared account equals the observed one, and may be encrypted.
    now.account = !declared.isEmpty() ? declared : !run.account.isEmpty() ? run.account : before.account;
    if (run.partial && !run.state->tainted.isEmpty())
        now.raw.set(u"tainted"_s, yaml::Record::List(run.state->tainted.begin(), run.state->tainted.end()));
    else
        now.raw.remove(u"tainted"_s);
    // Stateless mode finds by itself what such an apply has left.
    if (run.partial && run.state->lineage != gate::projectedLineage)
        now.raw.set(aws::unfinishedKey, true);
    else
        now.raw.remove(aws::unfinishedKey);
    now.lineage = run.state->lineage;
    now.serial = now.lineage == gate::projectedLineage ? 0 : run.state->serial;
    now.addresses = run.state->addresses;
    if (!run.partial)
        now.unseen.clear(); // the configuration agrees with the state
    for (const meta::Revocation &undone : run.partial || whole.instances.isEmpty() ? QList<meta::Revocation>() : undoneRevocations(whole, meta)) {
        if (now.revoked.removeAll(undone) > 0)
            now.restored.insert(undone.user, run.occasion.at);
    }
    if (!run.partial || before.lineage.isEmpty()) {
        now.project = configuration.settings.id;
        now.isProjectFromTags = false;
        now.region = runtime ? runtime->region : QString();
        now.explicitRemoval = configuration.settings.config.explicitRemoval;
        now.finalSnapshots = configuration.settings.config.finalSnapshots;
    }
    if (!configuration.settings.uuid.isEmpty())
        now.uuid = configuration.settings.uuid;
    now.hasLostState &= run.partial;
    now.isShutDown = run.isShutdown || (run.partial && before.isShutDown);
    const std::optional<deployed::AppliedResources> resources = appliedResources(whole, root, run);
    resources ? resources->storeIn(now) : deployed::AppliedResources::removeFrom(now);
    if (now == before)
        return; // nothing new: the run that left it so stays named
    now.run = run.occasion.run;
    if (resources)
        resources->storeIn(now);
    roots.insert(root.name, now);
    files.insert(QString(meta::file::applied), meta::encodeApplied(roots, meta.files.value(QString(meta::file::applied))));
}

bool neverApplied(const meta::MetaState &meta, const QString &producer)
{
    if (meta::appliedRoots(meta).value(producer).hasLostState)
        return true;
    for (const meta::StorageRecord &record : meta.storageState) {
        if (record.facts.value(u"builder"_s) == producer)
            return false;
    }
    return true;
}

} // namespace

yaml::Record historyEntry(const PinMove &move, const QString &run)
{
    yaml::Record entry{yaml::Record::Map{}};
    entry.set(u"kind"_s, move.kind);
    entry.set(u"name"_s, move.name);
    entry.set(u"op"_s, move.op);
    entry.set(u"run"_s, run);
    if (!move.from.isEmpty())
        entry.set(u"from"_s, move.from);
    if (!move.to.isEmpty())
        entry.set(u"to"_s, move.to);
    return entry;
}

QMap<QString, QString> storageFacts(const config::Configuration &configuration, const model::Storage &storage)
{
    QMap<QString, QString> known{{u"builder"_s, storage.type}};
    const auto *builder = configuration.builderAs<model::StorageBuilder>(BuilderClass::Storage, storage.type);
    if (!builder)
        return known;
    known.insert(u"type"_s, builder->traits().capability);
    if (const auto *s3 = dynamic_cast<const model::S3Builder *>(builder)) {
        const QString bucket = storage.bucketName.isEmpty() ? s3->bucketName : storage.bucketName;
        if (!bucket.isEmpty())
            known.insert(u"bucket_name"_s, bucket);
    }
    if (!storage.fileSystemId.isEmpty() && builder->traits().capability == "efs"_L1)
        known.insert(u"adopted"_s, storage.fileSystemId);
    if (!storage.snapshotId.isEmpty())
        known.insert(u"snapshot_id"_s, storage.snapshotId);
    if (builder->traits().archives)
        known.insert(u"archive"_s, archiveName(storage.name));
    return known;
}

void sealState(meta::StorageRecord &record, const config::Configuration &configuration, const model::Storage &storage)
{
    for (const config::EncryptedValue &value : configuration.encryptedValues) {
        if (value.item == storage.ref() && value.key == "state"_L1)
            record.raw.set(u"state"_s, yaml::Record::encrypted(value.marker, value.plain));
    }
}

Recorded recordApplied(const config::Configuration &whole, const meta::MetaState &meta, const Root &root, const AppliedRun &run)
{
    const config::Configuration &configuration = whole.forEmission();
    Recorded recorded;
    const meta::AppliedRoot before = meta::appliedRoots(meta).value(root.name);
    // A lost, older or foreign state says nothing about what an unfinished apply did.
    if (run.partial && (!run.state || (!before.lineage.isEmpty() && (run.state->lineage != before.lineage || run.state->serial < before.serial))))
        return recorded;
    recordResources(whole, meta, root, run, recorded.files);
    if (root.lifecycle == lifecycleName(Lifecycle::Storage))
        recordStorages(configuration, meta, root, run, recorded.files);
    else if (root.lifecycle == lifecycleName(Lifecycle::InstanceImage))
        InstanceRecords(configuration, meta, root, run).take(recorded);
    recordState(whole, meta, root, run, recorded.files);
    return recorded;
}

QStringList unappliedMounts(const config::Configuration &configuration, const meta::MetaState &meta, const QString &producer, const QString &consumer)
{
    const meta::Resources resources(meta);
    QStringList names;
    for (const model::Instance &instance : configuration.instances) {
        if (!consumer.isEmpty() && instance.type != consumer)
            continue;
        for (const model::StorageMapping &mapping : instance.storages) {
            const model::Storage *storage = configuration.storage(mapping.storage);
            if (!storage || storage->type != producer)
                continue;
            const meta::ResourceRecord record = resources.find(storage->kind, storage->name);
            if (meta.storageState.value(storage->name).state != active || !record.movedFrom.isEmpty() || record.retained
                || record.isUnfinished || aws::isRestoredInPlace(*storage, meta))
                names.append(storage->name);
        }
    }
    names.removeDuplicates();
    return names;
}

QStringList unappliedProducers(const config::Configuration &configuration, const meta::MetaState &meta, const Root &root)
{
    QStringList producers;
    for (const QString &producer : root.dependsOn) {
        const bool isStorage = configuration.builder(BuilderClass::Storage, producer) != nullptr;
        if (isStorage && (neverApplied(meta, producer) || !unappliedMounts(configuration, meta, producer, root.name).isEmpty()))
            producers.append(producer);
        else if (const model::Builder *groups = configuration.builder(BuilderClass::Group, producer);
                 groups && identity::hasIdentityRoot(*groups) && !meta::appliedRoots(meta).contains(producer))
            producers.append(producer);
    }
    return producers;
}

} // namespace csis::lifecycle
