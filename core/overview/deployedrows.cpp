// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/deployedrows.h"

#include "core/aws/imageage.h"
#include "core/aws/place.h"
#include "core/aws/recordedsettings.h"
#include "core/cost/estimate.h"
#include "core/lifecycle/moves.h"
#include "core/meta/resources.h"
#include "core/operations/partdrift.h"
#include "core/overview/usageestimator.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Joins meta-state, the configuration and the live status.
class RowBuilder
{
public:
    explicit RowBuilder(const Facts &facts)
        : m_facts(facts), m_project(facts.project()),
          m_meta(lifecycle::withDeclaredMoves(m_project, facts.meta)), m_resources(m_meta),
          m_status(facts.status), m_drift(facts.allDrift())
    {
    }

    QList<DeployedRow> rows()
    {
        for (const auto &[name, launch] : m_meta.launchParams.asKeyValueRange()) {
            if (launch.launched)
                addInstance(name);
        }
        for (const auto &[name, storage] : m_meta.storageState.asKeyValueRange()) {
            if (storage.state != "destroyed"_L1)
                addStorage(name, storage);
        }
        if (m_instances.isEmpty() && m_storages.isEmpty())
            return {};
        for (const operations::ResizedItem &one : m_status.resized) {
            QMap<QString, DeployedRow> &rows = one.item.kind == "instances"_L1 ? m_instances : m_storages;
            if (rows.contains(one.item.name))
                rows[one.item.name].resized = one;
        }
        addDeclared();
        for (const pending::Pending &item : m_facts.pending)
            addPending(item);
        addCosts();
        return m_instances.values() + m_storages.values() + m_people.values();
    }

private:
    // The status knows only the saved files, in which a rename may be missing.
    template<class Status> static const Status *addStatus(DeployedRow &row, const QList<Status> &list)
    {
        auto live = std::ranges::find(list, row.item.name, &Status::name);
        if (live == list.end())
            live = std::ranges::find(list, row.formerName, &Status::name);
        if (live == list.end())
            return nullptr;
        row.state = live->state;
        row.address = live->address;
        if (!live->id.isEmpty())
            row.id = live->id;
        return &*live;
    }

    DeployedRow &rowOf(QMap<QString, DeployedRow> &rows, const model::ItemRef &item,
                       const QString &type) const
    {
        DeployedRow &row = rows[item.name];
        row.item = item;
        row.type = type;
        row.isDeclared = m_project.item(item) != nullptr;
        return row;
    }

    void addInstance(const QString &name)
    {
        DeployedRow &row = rowOf(m_instances, {u"instances"_s, name}, u"instance"_s);
        const meta::ResourceRecord record = m_resources.find(row.item.kind, name);
        const aws::RecordedSettings recorded(record, nullptr);
        model::InstanceOptions applied;
        recorded.readInto(applied);
        row.size = applied.machineType;
        row.root = record.root;
        row.hasLostSchedule = std::ranges::any_of(m_drift, [&](const operations::Drift &one) {
            return one.name == name && one.resource.contains(".aws_scheduler_schedule."_L1);
        });
        if (!row.hasLostSchedule)
            row.schedule = applied.schedule;
        const model::Builder *builder = m_project.builder(config::BuilderClass::Instance, record.root);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_project, *builder) : nullptr;
        row.canReport =
            !m_facts.isSandbox && row.isDeclared && runtime && !runtime->sessionMechanism.isEmpty();
        row.idleMinutes = applied.idleMinutes;
        row.hasUpdates = applied.securityUpdates;
        row.imageMonths = aws::imageMonths(m_meta, m_meta.launchParams.value(name).build, m_facts.now);
        row.areSettingsKnown = !recorded.value(u"schedule.time_zone"_s).isEmpty();
        row.id = meta::instanceId(m_meta, name);
        if (!operations::hasLostAddress(m_drift, name))
            row.ssh = aws::SshEndpoint::recorded(name, record);
        row.formerName = record.movedFrom.value(0);
        row.gibibytes = applied.rootVolumeSize.value_or(0);
        row.isUnfinished = !record.unconfirmed.isEmpty();
        for (const meta::LaunchMount &mount : m_meta.launchParams.value(name).mounts) {
            row.storages.append(mount.storage);
            m_hosts[mount.storage].append(name);
        }
        if (record.contents.instance == row.id) {
            row.report = record.contents.report;
            row.people = record.contents.accounts.keys();
            for (const auto &[user, account] : record.contents.accounts.asKeyValueRange())
                addLogin(user, name, account.sudo);
        }
        if (const operations::InstanceStatus *live = addStatus(row, m_status.instances)) {
            row.stopReason = live->stopReason;
            row.actualType = live->machineType;
            row.since = live->started;
            row.loginsProblem = live->loginsProblem;
            // An apply can have recorded a newer report, which names nobody.
            if (live->report.time >= row.report.time) {
                row.report = live->report;
                row.loggedIn = live->logins;
            }
            row.report.confirmed &= live->pending.isEmpty();
        }
        m_disks.insert(row.report.disks);
        if (const auto root = row.report.disks.constFind(u"/"_s); root != row.report.disks.cend())
            row.disk = *root;
    }

    void addLogin(const QString &account, const QString &instance, bool hasSudo)
    {
        const auto renamed = std::ranges::find_if(
            m_project.users, [&](const model::User &user) { return user.movedFrom.contains(account); });
        const bool isRenamed = renamed != m_project.users.end() && !m_project.user(account);
        DeployedRow &row = rowOf(m_people, {u"users"_s, isRenamed ? renamed->name : account}, u"user"_s);
        if (isRenamed)
            row.formerName = account;
        if (!row.logins.contains(instance))
            row.logins.append(instance);
        row.hasSudo |= hasSudo;
    }

    void addStorage(const QString &name, const meta::StorageRecord &storage)
    {
        DeployedRow &row = rowOf(m_storages, {u"storages"_s, name}, storage.facts.value(u"type"_s));
        const meta::ResourceRecord record = m_resources.find(row.item.kind, name);
        row.id = record.id;
        row.formerName = record.movedFrom.value(0);
        row.archived = storage.state == "archived"_L1;
        const aws::RecordedSettings recorded(record, nullptr);
        row.hasBackups = recorded.value(u"backup"_s) == "true"_L1;
        row.areSettingsKnown = row.archived || !recorded.value(u"backup"_s).isEmpty();
        row.backupHours = recorded.value(u"backup.every_hours"_s).toInt();
        row.gibibytes = recorded.value(u"size"_s).toInt();
        row.isUnfinished = record.isUnfinished || !record.unconfirmed.isEmpty();
        row.hosts = m_hosts.value(name);
        if (!storage.history.isEmpty())
            row.since = timeOfRun(storage.history.last().run);
        if (const QString size = recorded.value(u"size"_s); !size.isEmpty())
            row.size = size + u" GiB"_s;
        if (const auto disk = m_disks.constFind(m_disks.contains(name) ? name : row.formerName);
            disk != m_disks.cend())
            row.disk = *disk;
        const operations::StorageStatus *live = addStatus(row, m_status.storages);
        if (live && live->snapshotsKnown) {
            row.snapshots = live->snapshots;
            row.snapshots->removeIf([](const operations::SnapshotStatus &one) { return !one.complete; });
        }
    }

    DeployedRow &declaredRow(QMap<QString, DeployedRow> &rows, const model::Item &item,
                             const QString &type) const
    {
        if (!rows.contains(item.name))
            rowOf(rows, item.ref(), type).isDeployed = false;
        return rows[item.name];
    }

    void addPending(const pending::Pending &found)
    {
        using enum events::PendingItem::Power;
        QMap<QString, DeployedRow> &rows = found.kind == "instances"_L1  ? m_instances
                                           : found.kind == "storages"_L1 ? m_storages
                                                                         : m_people;
        const auto row = rows.find(found.name);
        if (row == rows.end())
            return;
        row->isUnfinished |= found.isUnfinished;
        events::PendingItem &item = row->pending.emplace_back(found);
        // Until an apply has published the change, that is the next step even for a stopped instance.
        if (item.power == WasStopped && !row->state.isEmpty() && row->state != "unknown"_L1)
            item.power = row->state.startsWith("stop"_L1) ? Stopped : Running;
        for (const AccessChange &change : found.inside.access + found.access) {
            if (const auto person = m_people.find(change.user);
                person != m_people.end() && !person->pending.contains(item))
                person->pending.append(item);
        }
    }

    void addDeclared()
    {
        for (const model::Instance &instance : m_project.instances)
            declaredRow(m_instances, instance, u"instance"_s);
        for (const model::Storage &storage : m_project.storages) {
            const auto *builder =
                m_project.builderAs<model::StorageBuilder>(config::BuilderClass::Storage, storage.type);
            if (builder && storage.state != "destroyed"_L1)
                declaredRow(m_storages, storage, builder->traits().capability);
        }
        for (const model::User &user : m_project.users)
            declaredRow(m_people, user, u"user"_s).hasKey = !user.publicKeys.isEmpty();
        // An OS builder's administrator has an account too, which the builder declares.
        for (const config::BuilderPtr &builder : m_project.builders.value(config::BuilderClass::Os)) {
            if (const auto *os = dynamic_cast<const model::OsBuilder *>(builder.get());
                os && !m_project.user(os->adminUser) && m_people.contains(os->adminUser)) {
                DeployedRow &row = m_people[os->adminUser];
                row.isDeclared = true;
                row.hasKey |=
                    !os->adminPublicKeys.isEmpty() || !m_project.settings.config.adminPublicKeys.isEmpty();
            }
        }
    }

    void addCosts()
    {
        QList<DeployedRow *> rows;
        QList<model::ItemRef> items;
        for (QMap<QString, DeployedRow> *kind : {&m_instances, &m_storages}) {
            for (DeployedRow &row : *kind) {
                rows.append(&row);
                items.append(row.item);
            }
        }
        const config::Configuration &plain = m_facts.configuration ? *m_facts.configuration : m_project;
        const cost::Estimate applied = cost::estimateApplied(plain, m_meta, m_facts.prices, items);
        for (DeployedRow *row : std::as_const(rows)) {
            const cost::ItemCost *found = applied.find(row->item);
            if (found && !row->resized)
                row->monthly = *found;
            else if (row->resized && row->resized->monthly)
                row->monthly = {.monthly = *row->resized->monthly};
            if (row->isInstance())
                row->hourly = hourlyRate(pricesFor(plain, m_meta, m_facts.prices, row->item),
                                         row->actualType.isEmpty() ? row->size : row->actualType, found);
            for (const QString &name : {row->formerName, row->item.name}) {
                if (const auto usage = m_facts.usage.items.constFind({row->item.kind, name});
                    usage != m_facts.usage.items.cend())
                    row->usage = *usage;
            }
        }
    }

    const Facts &m_facts;
    const config::Configuration &m_project;
    const meta::MetaState m_meta;
    const meta::Resources m_resources;
    const operations::DeploymentStatus &m_status;
    const QList<operations::Drift> m_drift;
    QMap<QString, DeployedRow> m_instances;
    QMap<QString, DeployedRow> m_storages;
    QMap<QString, DeployedRow> m_people;
    QMap<QString, meta::InstanceReport::DiskUse> m_disks;
    QMap<QString, QStringList> m_hosts;
};

} // namespace

QList<DeployedRow> deployedRows(const Facts &facts)
{
    if (facts.hasProject)
        return RowBuilder(facts).rows();
    QMap<QString, DeployedRow> rows;
    for (const operations::InstanceStatus &one : facts.status.instances) {
        if (one.id.isEmpty())
            continue;
        DeployedRow &row = rows[one.name];
        row.item = {u"instances"_s, one.name};
        row.type = u"instance"_s;
        row.hasOnlyStatus = true;
        row.state = one.state;
        row.id = one.id;
        row.actualType = one.machineType;
        if (facts.usage.items.contains(row.item))
            row.usage = facts.usage.items[row.item];
    }
    return rows.values();
}

} // namespace csis::overview
