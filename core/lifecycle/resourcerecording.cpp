// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/resourcerecording.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/aws/unfinishedwork.h"
#include "core/base/names.h"
#include "core/lifecycle/appliedsettings.h"
#include "core/lifecycle/instanceupdates.h"
#include "core/meta/resources.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

class ResourceRecorder
{
public:
    ResourceRecorder(const config::Configuration &configuration, const meta::MetaState &meta,
                     const Root &root, const AppliedRun &run)
        : m_decrypted{.configuration = configuration, .meta = meta},
          m_configuration(configuration.forEmission()), m_meta(meta), m_root(root), m_run(run),
          m_resources(meta)
    {
    }

    void storages()
    {
        for (const model::Storage &storage : m_configuration.storages) {
            if (storage.type != m_root.name || (m_run.partial && awaitsRename(m_meta, storage.ref())))
                continue;
            meta::ResourceRecord record = observe(storage);
            const QString type = storageFacts(m_configuration, storage).value(u"type"_s);
            record.groups = storage.groups;
            // Instances read the output, which a state gets only once all parts exist.
            record.isUnfinished =
                m_run.isPartialFor(storage.ref()) && m_run.state &&
                record.parts.contains(aws::dataAddress(type)) &&
                !m_run.state->outputs.contains(u"storage_"_s + hclLabel(storage.name)) &&
                (record.isUnfinished || m_meta.storageState.value(storage.name).state != "active"_L1);
            if (!m_run.isPartialFor(storage.ref()))
                record.shareMode =
                    type != "efs"_L1 || isEncrypted(storage, "share_mode"_L1) ? QString() : storage.shareMode;
            if (isEncrypted(storage, "public_read"_L1))
                record.parts.removeIf(
                    [](const auto &part) { return part.key().contains(".public_read["_L1); });
            if (type == "s3"_L1) {
                for (QString &id : record.parts)
                    id.clear();
            }
            const QString earlier =
                std::exchange(record.id, record.parts.value(aws::dataAddress(type), record.id));
            if (record.id != earlier)
                record.createdEmpty = m_run.emptyVolumes.contains(storage.name) ? record.id : QString();
            // An archive that outlived its storage belongs to no later volume of the same name.
            if (storage.state == "destroyed"_L1 && !m_run.partial)
                record.snapshot.keep = true;
            if (const model::Storage *decrypted = m_decrypted.configuration.storage(storage.name))
                recordSettings(record, m_decrypted, *decrypted, m_run);
            m_resources.set(storage.kind, storage.name, record);
        }
        for (const auto &[name, state] : m_meta.storageState.asKeyValueRange()) {
            if (state.facts.value(u"builder"_s) == m_root.name && state.state != "destroyed"_L1)
                recordRemoval({aws::storagesKind, name});
        }
        forgetAbandonedParts();
    }

    void instances()
    {
        InstanceUpdates updates(m_decrypted.configuration, m_meta);
        for (const model::Instance &instance : m_configuration.instances) {
            if (instance.type != m_root.name || instance.ephemeral ||
                (m_run.partial && awaitsRename(m_meta, instance.ref())))
                continue;
            meta::ResourceRecord record = observe(instance);
            record.id = record.parts.value(u"aws_instance.this"_s, record.id);
            for (QString &id : record.parts) { // a parameter is named after the instance profile
                if (!isPublicValue(m_decrypted.configuration, id))
                    id.clear();
            }
            observeInside(updates, instance.name, record);
            observeLaunch(instance, record);
            m_resources.set(instance.kind, instance.name, record);
        }
        QStringList names = m_meta.launchParams.keys() + m_resources.unfinished();
        names.removeDuplicates();
        for (const QString &name : std::as_const(names)) {
            if (m_resources.find(aws::instancesKind, name).root == m_root.name)
                recordRemoval({aws::instancesKind, name});
        }
    }

    const meta::Resources &resources() const { return m_resources; }

private:
    bool isEncrypted(const model::Item &item, QLatin1StringView key) const
    {
        return std::ranges::any_of(m_configuration.encryptedValues, [&](const config::EncryptedValue &value) {
            return value.key == key && value.item == item.ref();
        });
    }

    // An apply that did not finish may add protection, and never lifts it.
    template<class T> meta::ResourceRecord observe(const T &item) const
    {
        meta::ResourceRecord record = m_resources.find(item.kind, item.name);
        record.root = m_root.name;
        record.file = item.transient ? QString() : item.file;
        const bool isPartial = m_run.isPartialFor(item.ref());
        // Nothing could lift the protection of a resource that a killed apply has deleted.
        const bool isGone =
            isPartial && m_run.state && !record.id.isEmpty() && !isInState(*m_run.state, m_meta, item.ref());
        record.protect = (item.protect && !isGone) || (isPartial && record.protect);
        record.finalSnapshot =
            aws::takesFinalSnapshot(m_configuration, item) || (isPartial && record.finalSnapshot);
        record.retain = item.onRemove == "retain"_L1 || (isPartial && record.retain);
        const QMap<QString, QString> parts =
            m_run.state ? m_run.state->modules.value(aws::moduleAddress(item.ref())).parts : record.parts;
        if (isPartial) {
            record.parts.insert(parts);
            return record;
        }
        record.parts = parts;
        record.retained = false;
        record.completeRename();
        record.movedMounts.clear();
        record.lost.clear();
        return record;
    }

    // Those of the storages whose entries went before an apply could create them.
    void forgetAbandonedParts()
    {
        const meta::Resources before(m_meta);
        for (const auto &[name, entry] : before.record()[QString(aws::storagesKind)].map()) {
            const model::ItemRef item{aws::storagesKind, name};
            if (m_run.partial || m_configuration.item(item) || entry[u"root"_s].text() != m_root.name ||
                aws::abandonedParts(m_meta, name).isEmpty())
                continue;
            meta::ResourceRecord record = m_resources.find(item.kind, name);
            record.parts.clear();
            if (!m_meta.storageState.contains(name))
                m_resources.remove(item.kind, name);
            else if (!record.root.isEmpty() && !record.retained)
                m_resources.set(item.kind, name, record);
        }
    }

    void observeLaunch(const model::Instance &instance, meta::ResourceRecord &record) const
    {
        if (!m_run.state)
            return;
        const QString module = aws::moduleAddress(instance.ref());
        const StateMachine machine = m_run.state->modules.value(module);
        const bool isUnfinished = !machine.id.isEmpty() &&
                                  m_run.state->tainted.contains(module + u".aws_instance.this"_s) &&
                                  machine.id != meta::instanceId(m_meta, instance.name);
        if (isUnfinished || record.isUnfinished)
            record.id = machine.id.isEmpty() ? meta::instanceId(m_meta, instance.name) : machine.id;
        record.isUnfinished = isUnfinished;
    }

    void observeInside(InstanceUpdates &updates, const QString &name, meta::ResourceRecord &record) const
    {
        const model::Instance *instance = m_decrypted.configuration.instance(name);
        const std::optional<aws::InstanceView> view = instance ? updates.viewOf(*instance) : std::nullopt;
        if (!view)
            return;
        const std::optional<meta::InstanceContents> known =
            updates.known(name, record.id, m_run.launchScripts);
        const bool isStopped = m_run.state && m_run.state->modules.value(view->module())
                                                  .state.at(u"aws_instance.this.instance_state"_s)
                                                  .toString()
                                                  .startsWith("stop"_L1);
        record.contents = known
                              ? updates.afterApply(*view, *known, !m_run.isPartialFor(view->ref()), isStopped)
                              : meta::InstanceContents();
        recordSettings(record, m_decrypted, *view, m_run);
    }

    void recordRemoval(const model::ItemRef &item)
    {
        if (m_configuration.item(item) ||
            (m_run.partial && (!m_run.state || isInState(*m_run.state, m_meta, item))))
            return;
        meta::ResourceRecord record = aws::recordAtRemoval(m_configuration, m_meta, item);
        if (m_run.partial && item.kind == aws::storagesKind &&
            m_meta.storageState.value(item.name).state == "archived"_L1)
            return;
        record.completeRename();
        record.retained = record.retain;
        record.isUnfinished = false;
        record.createdEmpty.clear();
        if (!record.retain) { // its settings stay, for `undelete`
            record.parts.clear();
            record.snapshot.keep = true;
        }
        // The volume's ID finds a final snapshot that a killed run did not record.
        const bool mayHaveSnapshot = record.finalSnapshot && record.id.startsWith("vol-"_L1);
        if (record.retain || mayHaveSnapshot || !record.snapshot.id.isEmpty())
            m_resources.set(item.kind, item.name, record);
        else
            m_resources.remove(item.kind, item.name);
    }

    aws::Scope m_decrypted;
    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const Root &m_root;
    const AppliedRun &m_run;
    meta::Resources m_resources;
};

} // namespace

void recordResources(const config::Configuration &configuration, const meta::MetaState &meta,
                     const Root &root, const AppliedRun &run, RecordFiles &files)
{
    ResourceRecorder recorder(configuration, meta, root, run);
    if (root.lifecycle == "storage"_L1)
        recorder.storages();
    else if (root.lifecycle == "instance-image"_L1)
        recorder.instances();
    if (recorder.resources().isModified())
        files.insert(QString(meta::file::resources), recorder.resources().encode());
}

bool awaitsRename(const meta::MetaState &meta, const model::ItemRef &item)
{
    const meta::Resources resources(meta);
    const QStringList names =
        item.kind == aws::storagesKind ? meta.storageState.keys() : meta.launchParams.keys();
    return std::ranges::any_of(names, [&](const QString &name) {
        return resources.find(item.kind, name).movedFrom.contains(item.name);
    });
}

bool isInState(const RootState &state, const meta::MetaState &meta, const model::ItemRef &item)
{
    const QStringList names =
        meta::Resources(meta).find(item.kind, item.name).movedFrom + QStringList{item.name};
    return std::ranges::any_of(names, [&](const QString &name) {
        return state.modules.contains(aws::moduleAddress({item.kind, name}));
    });
}

} // namespace csis::lifecycle
