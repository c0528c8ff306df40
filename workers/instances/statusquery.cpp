// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/statusquery.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/base/remedies.h"
#include "core/lifecycle/removals.h"
#include "core/meta/applied.h"
#include "core/operations/untracked.h"
#include "core/pending/pendingchanges.h"
#include "workers/cloud/pricelist.h"
#include "workers/cloud/resourceactions.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/livereports.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// An instance whose entry was removed exists, and is billed, until the next apply.
QStringList declaredAndLaunched(const LoadedTree &tree)
{
    QStringList names;
    for (const model::Instance &instance : tree.configuration->instances)
        names.append(instance.name);
    for (const auto &[name, launch] : tree.meta.launchParams.asKeyValueRange()) {
        if (launch.launched)
            names.append(name);
    }
    names += meta::Resources(tree.meta).unfinished();
    names.removeDuplicates();
    return names;
}

// Without the console, the reason is only less exact.
operations::StopReason stopReasonOf(const FoundInstance &found, const meta::ResourceRecord &record,
                                    bool readsConsole)
{
    const auto reason = operations::StopReason::of(found.machine);
    if (reason.kind == "request"_L1 && record.unconfirmed.contains("machine_type"_L1))
        return {u"failed-change"_s};
    if (reason.kind != "shutdown"_L1 || !readsConsole)
        return reason;
    return operations::StopReason::of(
        found.machine, cloud::consoleOutputOf(found.access.client, found.machine.id).value_or(QString()));
}

/// Builds the report of plain `status`.
class StatusQuery
{
public:
    StatusQuery(const DeployedProject &project, StatusDetail detail)
        : m_project(project), m_tree(project.tree()), m_detail(detail)
    {
    }

    operations::StatusReport run(const QStringList &names)
    {
        InstanceFinder finder(u"status"_s, m_project, SessionUse::None);
        for (const QString &name : names.isEmpty() ? declaredAndLaunched(m_tree) : names)
            addInstance(name, finder.find(name));
        m_report.problems.removeDuplicates();
        m_liveReports.askAndAddTo(m_report.instances);
        if (names.isEmpty()) {
            addVolumes();
            addUnrecorded();
        }
        m_report.resized = operations::resizedItems(*m_tree.configuration, m_tree.meta, m_report.inAws,
                                                    cloud::cachedPrices());
        m_report.appliedElsewhere = m_project.missed;
        m_report.isShutDown = m_project.isShutDown;
        if (m_project.errors.isEmpty() && !m_project.isShutDown)
            addPending(names.isEmpty());
        return m_report;
    }

private:
    void addInstance(const QString &name, const Result<FoundInstance> &found)
    {
        if (!found) {
            const QString &cause = found.error().id;
            m_report.needsSignIn |= lacksCredentials(found.error());
            const bool isLaunched = cause != "machine.not-launched"_L1;
            const QString state = !isLaunched                    ? u"not-launched"_s
                                  : cause == "machine.absent"_L1 ? u"missing"_s
                                                                 : u"unknown"_s;
            m_report.instances.append({name, state, {}, {}, {}, {}});
            // The next apply only finishes the removal of an instance that is gone already.
            if (isLaunched && (cause != "machine.absent"_L1 || !m_project.errors.isEmpty() ||
                               m_tree.configuration->instance(name)))
                m_report.problems.append(found.error().message);
            return;
        }
        const live::Machine &machine = found->machine;
        const model::ItemRef item = found->access.instance->ref();
        const meta::ResourceRecord record = m_resources.find(item.kind, item.name);
        m_report.instances.append(
            {item.name,
             machine.state,
             machine.id,
             m_tree.meta.launchParams.value(item.name).hostname,
             {},
             machine.settings.value(u"address"_s),
             record.contents.instance == machine.id ? record.contents.report : meta::InstanceReport(),
             stopReasonOf(*found, record, !m_detail.isQuick),
             machine.settings.value(u"machine_type"_s),
             QDateTime::fromString(machine.started, Qt::ISODate)});
        if (m_detail.asksInstances && machine.state == "running"_L1)
            m_liveReports.prepare(*found);
        m_report.inAws.insert(item, machine.settings);
        m_rootVolumes.insert(item, machine.rootVolume);
        m_isStopped.insert(item.name, machine.state.startsWith("stop"_L1));
    }

    // A failure is reported with the unrecorded resources, which are in the same list.
    QMap<QString, QString> volumeSettings(const model::ItemRef &item, const QString &id) const
    {
        AwsView &aws = m_project.aws();
        const QList<live::Resource> volumes = aws.volumes(aws.rootOf(item)).value_or(QList<live::Resource>());
        const auto found = std::ranges::find(volumes, id, &live::Resource::id);
        return found == volumes.end() ? QMap<QString, QString>() : found->settings;
    }

    void addVolumes()
    {
        for (const auto &[name, storage] : m_tree.meta.storageState.asKeyValueRange()) {
            const model::ItemRef item{aws::storagesKind, name};
            if (storage.state == "active"_L1 && storage.facts.value(u"type"_s) == "ebs"_L1)
                m_report.inAws.insert(item, volumeSettings(item, m_resources.find(item.kind, name).id));
        }
        for (const auto &[item, id] : m_rootVolumes.asKeyValueRange()) {
            const QMap<QString, QString> root = volumeSettings(item, id);
            m_report.inAws[item].insert({{u"root_volume_size"_s, root.value(u"size"_s)},
                                         {u"root_volume_type"_s, root.value(u"volume_type"_s)}});
        }
    }

    Result<QList<live::Resource>> resourcesOf(const QString &runtime, const QString &type) const
    {
        const config::Configuration &configuration = *m_tree.configuration;
        QStringList roots =
            rootsOf(configuration,
                    *configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime));
        std::ranges::stable_partition(roots, [applied = meta::appliedRoots(m_tree.meta)](
                                                 const QString &root) { return applied.contains(root); });
        if (type != "instance"_L1)
            return m_project.aws().volumes(roots.value(0));
        return m_project.aws().machines(roots.value(0)).transform([](const QList<live::Machine> &machines) {
            QList<live::Resource> resources;
            for (const live::Machine &machine : machines)
                resources.append({machine.id, machine.state, 0, machine.tags, {}});
            return resources;
        });
    }

    void addUnrecorded()
    {
        const auto found = operations::findUnrecorded(*m_tree.configuration, m_tree.meta,
                                                      std::bind_front(&StatusQuery::resourcesOf, this));
        // A project that was never applied needs no sign-in for its status.
        if (!found && m_report.problems.isEmpty() && !meta::appliedRoots(m_tree.meta).isEmpty())
            m_report.warnings.append(
                tr("It is unknown whether more is billed: %1").arg(found.error().message));
        // Without the backend, what a colleague has added would look like something to delete.
        for (const operations::Untracked &one : found.value_or(QList<operations::Untracked>()))
            m_report.unrecorded.append(
                {one.id, one.item.kind == aws::instancesKind ? u"instance"_s : u"volume"_s, one.item.name,
                 m_project.isDenied ? tr("%1 (%2) has this project's tag, but this checkout has no record of "
                                         "it. Pull to get that.")
                                          .arg(one.id, one.item.name)
                                    : operations::describeUnrecorded(*m_tree.configuration, one)});
    }

    void addPending(bool isWholeProject)
    {
        const pending::PendingChanges pending =
            pending::pendingChanges(*configurationForTarget(m_tree), m_tree.meta,
                                    {.isStopped = m_isStopped,
                                     .expectsAccount = m_tree.target == Target::Cloud,
                                     .omitsUnseen = true});
        m_report.appliedElsewhere += pending.unseen;
        m_report.appliedElsewhere.removeDuplicates();
        for (operations::InstanceStatus &instance : m_report.instances) {
            if (const pending::Pending *item = pending.find({aws::instancesKind, instance.name});
                item && !instance.id.isEmpty())
                instance.pending = item->inside.changes;
            instance.report.confirmed &= instance.pending.isEmpty();
        }
        const auto isAsked = [&](const model::ItemRef &item) {
            return isWholeProject || (item.kind == aws::instancesKind && m_isStopped.contains(item.name));
        };
        for (const events::PendingItem &item : pending.items) {
            if (isAsked(item.ref()))
                m_report.changes.items.append(item);
        }
        for (const model::ItemRef &item : pending.unknown) {
            if (isAsked(item))
                m_report.changes.unchecked.append(item.name);
        }
    }

    const DeployedProject &m_project;
    const LoadedTree &m_tree;
    StatusDetail m_detail;
    const meta::Resources m_resources{m_tree.meta};
    LiveReports m_liveReports{m_project};
    operations::StatusReport m_report;
    QHash<QString, bool> m_isStopped;
    QMap<model::ItemRef, QString> m_rootVolumes; ///< the IDs
};

} // namespace

operations::StatusReport instanceStatus(const DeployedProject &project, const QStringList &names,
                                        StatusDetail detail)
{
    return StatusQuery(project, detail).run(names);
}

} // namespace csis::runs
