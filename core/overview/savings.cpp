// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/savings.h"

#include "core/aws/liveupdates.h"
#include "core/aws/place.h"
#include "core/cost/instancetypes.h"
#include "core/overview/overviewtext.h"
#include "core/overview/usageestimator.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Turns what was observed into advice.
class SavingsFinder
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::Savings)

public:
    explicit SavingsFinder(const Facts &facts) : m_facts(facts), m_project(facts.project()) {}

    QList<Attention> run(const QList<DeployedRow> &rows)
    {
        for (const DeployedRow &row : rows) {
            if (row.usage && row.isInstance())
                addQuietInstance(row, *row.usage);
            else if (row.usage && row.usage->isUnused)
                addUnusedVolume(row);
        }
        addOldSnapshots();
        m_found.removeIf([this](const Attention &one) { return m_facts.dismissed.contains(one.key()); });
        std::ranges::stable_sort(m_found, std::greater(), &Attention::saving);
        return m_found;
    }

private:
    void add(Attention advice, double saving)
    {
        advice.level = Attention::Level::Advice;
        advice.saving = saving;
        m_found.append(advice);
    }

    // Others may depend on an instance that has internal ports, however little its CPU has to do. The users
    // of `ssh_from` could not start theirs again.
    bool mayStopWhenIdle(const model::Instance &instance) const
    {
        const model::Builder *builder = m_project.builder(config::BuilderClass::Instance, instance.type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_project, *builder) : nullptr;
        return runtime && aws::hasLiveUpdates(m_project, instance) && instance.sshFrom.isEmpty() &&
               (!runtime->networking || runtime->networking->internalPorts.isEmpty());
    }

    void addQuietInstance(const DeployedRow &row, const ItemUsage &usage)
    {
        constexpr double fewestHours = 48;
        constexpr double largestBusyShare = 0.25;
        const model::Instance *instance = m_project.instance(row.item.name);
        if (!instance || instance->idleMinutes > 0 || row.idleMinutes > 0 || !mayStopWhenIdle(*instance) ||
            usage.measuredHours < fewestHours || usage.busyHours > largestBusyShare * usage.measuredHours ||
            usage.quietCost < 1)
            return;
        // CloudWatch knows nothing about a GPU, but idle stop checks it on the instance.
        const cost::InstanceType *type =
            cost::instanceType(row.actualType.isEmpty() ? row.size : row.actualType);
        const bool mayUseGpu = !type || type->gpus > 0;
        const QString saving = OverviewText::roughly(usage.quietCost);
        const QString observed =
            tr("%1 ran %2 hours in %3 days, and its CPU was busy in %4 of them.")
                .arg(row.item.name, QString::number(qRound(usage.measuredHours)),
                     QString::number(observedDays), QString::number(qRound(usage.busyHours)));
        add({.id = u"saving.idle-stop"_s,
             .item = row.item,
             .text = observed + u' ' +
                     (mayUseGpu ? tr("Its GPU is not measured, but idle stop checks that too, and would have "
                                     "saved up to %1.")
                                : tr("Stopping it when idle would have saved up to %1."))
                         .arg(saving),
             .buttons = {{Attention::Fix::SetValue, tr("Add idle stop"), u"idle_stop"_s, u"1h"_s}},
             .brief = tr("idle stop would save up to %1 a month").arg(saving)},
            usage.quietCost);
    }

    void addUnusedVolume(const DeployedRow &row)
    {
        const model::Storage *storage = m_project.storage(row.item.name);
        if (!storage || !row.monthly || row.monthly->monthly <= 0 || !row.hosts.isEmpty() ||
            !row.pending.isEmpty() || row.state == "in-use"_L1 ||
            std::ranges::any_of(m_project.instances, [&](const model::Instance &instance) {
                return std::ranges::contains(instance.storages, row.item.name,
                                             &model::StorageMapping::storage);
            }))
            return;
        const QString saving = OverviewText::roughly(row.monthly->monthly);
        QString text = tr("No instance has used %1 for %2 days. Archiving it would save up to %3 a month.")
                           .arg(row.item.name, QString::number(observedDays), saving);
        const std::optional<double> rate =
            pricesFor(m_facts.configuration ? *m_facts.configuration : m_project, m_facts.meta,
                      m_facts.prices, row.item)
                .rate(cost::Meter::Snapshot);
        text += u' ' + (rate && row.gibibytes > 0
                            ? tr("A snapshot then keeps its data, and costs up to %1 a month.")
                                  .arg(OverviewText::roughly(*rate * row.gibibytes))
                            : tr("A snapshot then keeps its data, and is billed by its size."));
        add({.id = u"saving.archive"_s,
             .item = row.item,
             .text = text,
             .buttons = {{Attention::Fix::Archive, tr("Archive…")}},
             .brief = tr("unused: archiving would save up to %1 a month").arg(saving)},
            row.monthly->monthly);
    }

    // An archive, the source of a volume, and a backup within its retention are meant to exist.
    bool isNeeded(const operations::BilledResource &snapshot) const
    {
        const model::Storage *storage = m_project.storage(snapshot.storage);
        return m_facts.meta.storageState.value(snapshot.storage).state == "archived"_L1 ||
               std::ranges::contains(m_project.storages, snapshot.id, &model::Storage::snapshotId) ||
               (storage && storage->backup &&
                snapshot.created.daysTo(m_facts.now) <= storage->backup->keepDays);
    }

    void addOldSnapshots()
    {
        constexpr int oldDays = 90;
        if (!m_facts.configuration || !m_facts.status.billed)
            return;
        QStringList ids;
        double monthly = 0;
        bool hasLastCopy = false;
        for (const operations::BilledResource &one : *m_facts.status.billed) {
            if (one.kind != "snapshot"_L1 || !one.created.isValid() ||
                one.created.daysTo(m_facts.now) <= oldDays || isNeeded(one))
                continue;
            ids.append(one.id);
            monthly += one.monthly.value_or(0);
            hasLastCopy |= m_facts.meta.storageState.value(one.storage).state != "active"_L1;
        }
        if (monthly <= 0)
            return;
        QString text =
            (ids.size() == 1
                 ? tr("A snapshot is older than %1 days. Deleting it would save up to %2 a month.")
                 : tr("%3 snapshots are older than %1 days. Deleting them would save up to %2 a month.")
                       .replace("%3"_L1, QString::number(ids.size())))
                .arg(QString::number(oldDays), OverviewText::roughly(monthly));
        if (hasLastCopy)
            text += u' ' + tr("That can include the last copy of a deleted volume.");
        add({.id = u"saving.snapshots"_s,
             .text = text,
             .buttons = {{Attention::Fix::DeleteSnapshots, tr("Delete…")}},
             .snapshots = ids},
            monthly);
    }

    const Facts &m_facts;
    const config::Configuration &m_project;
    QList<Attention> m_found;
};

} // namespace

QList<Attention> findSavings(const Facts &facts, const QList<DeployedRow> &rows)
{
    return SavingsFinder(facts).run(rows);
}

} // namespace csis::overview
