// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/statusquery.h"

#include "core/aws/addresses.h"
#include "core/aws/bootstraproot.h"
#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/unseen.h"
#include "core/meta/applied.h"
#include "core/operations/drifttext.h"
#include "core/pending/pendingchanges.h"
#include "workers/cloud/pricelist.h"
#include "workers/cloud/resourceactions.h"
#include "workers/instances/accountdrift.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/livereports.h"
#include "workers/instances/realityquery.h"
#include "workers/instances/scheduledwork.h"
#include "workers/instances/storagestatus.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// An instance whose entry was removed exists, and is billed, until the next apply.
QStringList declaredAndDeployed(const LoadedTree &tree)
{
    QStringList names = tree.configuration->names(aws::instancesKind);
    // An entry that a colleague has renamed or removed is not waiting for its launch.
    names.removeIf([&, unseen = lifecycle::UnseenChanges(tree.meta)](const QString &name) {
        const model::ItemRef item{aws::instancesKind, name};
        return unseen.byAddress().contains(aws::moduleAddress(item)) &&
               !lifecycle::isDeployed(tree.meta, item);
    });
    for (const model::ItemRef &item : lifecycle::deployedItems(tree.meta)) {
        if (item.kind == aws::instancesKind)
            names.append(item.name);
    }
    names.removeDuplicates();
    return names;
}

// Without the backend, what a colleague has applied would look like drift.
QList<operations::Drift> changedResources(const DeployedProject &project, QList<operations::Drift> drift)
{
    drift.removeIf([&](const operations::Drift &one) {
        return project.isDenied || !project.problems.isEmpty() ||
               (one.resource.isEmpty() && one.kind != "account"_L1);
    });
    return drift;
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

/// Builds the result of `status` from one observation.
class StatusQuery
{
public:
    StatusQuery(const DeployedProject &project, StatusDetail detail)
        : m_project(project), m_tree(project.tree()), m_detail(detail)
    {
    }

    operations::DeploymentStatus run(const QStringList &names)
    {
        AwsView &aws = m_project.aws();
        const Depth depth = !m_detail.isWhole  ? Depth::Listings
                            : m_detail.isQuick ? Depth::Storages
                                               : Depth::Parts;
        const operations::Reality reality = askReality(aws, depth, !m_detail.isQuick);
        InstanceFinder finder(u"status"_s, m_project, SessionUse::None);
        for (const QString &name : names.isEmpty() ? declaredAndDeployed(m_tree) : names)
            addInstance(name, finder.find(name));
        m_liveReports.askAndAddTo(m_report.instances);
        if (names.isEmpty()) {
            addVolumes(reality);
            addUnrecorded(reality.unrecorded);
        }
        m_report.resized = operations::resizedItems(*m_tree.configuration, m_tree.meta, m_report.inAws,
                                                    cloud::cachedPrices());
        m_report.appliedElsewhere = m_project.missed;
        m_report.isShutDown = m_project.isShutDown;
        m_report.age = m_project.age;
        if (m_project.errors.isEmpty() && !m_project.isShutDown)
            addPending(names.isEmpty());
        if (m_detail.isWhole)
            addTheRest(reality);
        else if (names.isEmpty() && !m_detail.isQuick)
            addBackups(reality);
        addDrift(reality, depth, names.isEmpty());
        m_report.problems.removeDuplicates();
        concealSecrets();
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
    void addVolumes(const operations::Reality &reality)
    {
        for (const auto &[name, found] : reality.storages.asKeyValueRange()) {
            const meta::StorageRecord record = m_tree.meta.storageState.value(name);
            if (found && *found && record.state == "active"_L1 && record.facts.value(u"type"_s) == "ebs"_L1)
                m_report.inAws.insert({aws::storagesKind, name}, (*found)->settings);
        }
        AwsView &aws = m_project.aws();
        for (const auto &[item, id] : m_rootVolumes.asKeyValueRange()) {
            const QJsonObject volume = (*aws.account(aws.rootOf(item)))
                                           ->listed(*deployed::ResourceKind::of(u"aws_ebs_volume"), id)
                                           .value_or(std::nullopt)
                                           .value_or(QJsonObject());
            m_report.inAws[item].insert({{u"root_volume_size"_s, deployed::textAt(volume, u"size")},
                                         {u"root_volume_type"_s, deployed::textAt(volume, u"volumeType")}});
        }
    }

    // A member may not read these, so a failure only leaves them unchecked.
    void addBackups(const operations::Reality &reality)
    {
        operations::DeploymentStatus storages;
        addStorageStatus(storages, m_project.aws(), reality);
        if (storages.problems.isEmpty())
            m_report.storages = storages.storages;
    }

    void addTheRest(const operations::Reality &reality)
    {
        addStorageStatus(m_report, m_project.aws(), reality);
        if (m_project.errors.isEmpty()) {
            checkScheduledWork(m_project.aws(), m_report);
            if (!m_detail.isQuick)
                addRoles();
        } else {
            m_report.warnings.prepend(m_project.warnings().first());
        }
        m_report.problems += m_project.problems;
    }

    // The owner of a bucket in another account asks for the ARN.
    void addRoles()
    {
        const config::Configuration &configuration = *m_tree.configuration;
        for (const config::BuilderPtr &builder :
             configuration.builders.value(config::BuilderClass::Instance)) {
            const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *builder);
            const auto declared = runtime ? aws::bootstrapNeeds(configuration, *runtime).access
                                          : QMap<QString, model::Access>();
            for (const auto &[profile, access] : declared.asKeyValueRange()) {
                const auto found = m_project.aws().client(builder->name).and_then([&](const auto &client) {
                    return client.query(
                        {u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, profile}}});
                });
                if (found)
                    m_report.roles.insert(
                        concealed((*found)["GetInstanceProfileResult"_L1]["InstanceProfile"_L1]["Roles"_L1]
                                          ["member"_L1]["Arn"_L1]
                                              .text),
                        access.read + access.write);
                else
                    m_report.warnings.append(found.error().message);
            }
        }
    }

    void addDrift(operations::Reality reality, Depth depth, bool isWholeProject)
    {
        reality.unrecorded = {}; // they have lines of their own
        operations::StateReport report =
            operations::compareState(*m_tree.configuration, m_tree.meta, reality, {});
        if (depth == Depth::Parts && m_project.errors.isEmpty() && m_report.problems.isEmpty()) {
            addAccountDrift(report, m_project.aws());
            for (const QString &reason : std::as_const(report.unavailable))
                m_report.warnings.append(operations::DriftText::tr("Not checked for drift: %1").arg(reason));
        }
        m_report.drift = changedResources(m_project, report.drift);
        m_report.drift.removeIf([&](const operations::Drift &one) {
            return !isWholeProject && (one.kind != "instance"_L1 || !m_isStopped.contains(one.name));
        });
    }

    QString concealed(const QString &text) const
    {
        return m_tree.configuration->opened ? m_tree.configuration->opened->conceal(text) : text;
    }

    // A bucket's name can be an encrypted value.
    void concealSecrets()
    {
        for (operations::StorageStatus &storage : m_report.storages) {
            storage.id = concealed(storage.id);
            storage.address = concealed(storage.address);
        }
        for (operations::Drift &one : m_report.drift)
            one.detail = concealed(one.detail);
        for (QStringList *sentences : {&m_report.problems, &m_report.warnings})
            std::ranges::transform(*sentences, sentences->begin(),
                                   std::bind_front(&StatusQuery::concealed, this));
    }

    void addUnrecorded(const Result<QList<operations::Untracked>> &found)
    {
        // A project that was never applied needs no sign-in for its status.
        if (!found && m_report.problems.isEmpty() && !meta::appliedRoots(m_tree.meta).isEmpty())
            m_report.warnings.append(
                tr("It is unknown whether more is billed: %1").arg(found.error().message));
        // Without the backend, what a colleague has added would look like something to delete.
        for (const operations::Untracked &one : found.value_or(QList<operations::Untracked>()))
            m_report.unrecorded.append(
                {one.id,
                 one.isAddress()                       ? u"address"_s
                 : one.item.kind == aws::instancesKind ? u"instance"_s
                                                       : u"volume"_s,
                 one.item.name,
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
    operations::DeploymentStatus m_report{.read = QDateTime::currentDateTimeUtc()};
    QHash<QString, bool> m_isStopped;
    QMap<model::ItemRef, QString> m_rootVolumes; ///< the IDs
};

} // namespace

operations::DeploymentStatus queryStatus(const DeployedProject &project, const QStringList &names,
                                         StatusDetail detail)
{
    if (const auto failed = project.failure())
        return {.problems = QStringList{tr("The project does not load, so nothing was read.")} + failed->err,
                .read = QDateTime::currentDateTimeUtc()};
    return StatusQuery(project, detail).run(names);
}

QList<operations::Drift> listedDrift(const DeployedProject &project)
{
    const LoadedTree &tree = project.tree();
    const operations::Reality reality = askReality(project.aws(), Depth::Listings);
    return changedResources(project,
                            operations::compareState(*tree.configuration, tree.meta, reality, {}).drift);
}

} // namespace csis::runs
