// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/forecaster.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/aws/storageviews.h"
#include "core/cost/estimate.h"
#include "core/cost/plancost.h"
#include "core/lifecycle/appliedsettings.h"
#include "core/lifecycle/instanceupdates.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/secrets/opener.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

using ForecastItem = events::Forecast::Item;

/// Collects the items of a Forecast.
class Forecaster
{
public:
    Forecaster(const config::Configuration &configuration, const meta::MetaState &meta,
               const cost::PriceBook &prices)
        : m_configuration(configuration), m_meta(meta), m_resources(meta), m_prices(prices),
          m_estimate(cost::estimate(configuration, meta, prices)), m_updates(configuration, meta)
    {
    }

    void addStorage(const model::Storage &storage)
    {
        const auto *builder =
            m_configuration.builderAs<model::AwsStorageBuilder>(config::BuilderClass::Storage, storage.type);
        const QString state = m_meta.storageState.value(storage.name).state;
        const bool isNew = state.isEmpty() || state == "destroyed"_L1;
        if (!builder || storage.state != "active"_L1 || (!isNew && state != "active"_L1))
            return;
        const meta::ResourceRecord record = m_resources.find(storage.kind, storage.name);
        ForecastItem item{builder->name,
                          storage.kind,
                          storage.name,
                          isNew ? ForecastItem::Action::Create : ForecastItem::Action::Update,
                          builder->traits().capability,
                          record.movedFrom.value(0)};
        QList<cost::CostLine> before;
        QList<cost::CostLine> after = isNew ? linesOf(storage) : before;
        if (const auto *ebs = dynamic_cast<const model::EbsBuilder *>(builder)) {
            aws::VolumeSettings volume = aws::volumeSettingsOf(*ebs, storage);
            const QString applied = isNew ? QString() : record.settings.value(u"size"_s);
            if (addSetting(item, u"size"_s, applied, QString::number(volume.size)) && !isNew) {
                after = cost::volumeLines(volume);
                volume.size = applied.toInt();
                before = cost::volumeLines(volume);
            }
        }
        if (isNew) {
            addSetting(item, u"snapshot_id"_s, {}, storage.snapshotId);
            addSetting(item, u"backup"_s, {},
                       storage.backup && storage.backup->enabled ? u"true"_s : QString());
        }
        add(item, before, after);
    }

    void addInstance(const model::Instance &instance)
    {
        const std::optional<aws::InstanceView> view = m_updates.viewOf(instance);
        if (!view)
            return;
        ForecastItem item{instance.type, instance.kind, instance.name};
        if (!view->launched) {
            item.action = ForecastItem::Action::Create;
            addSetting(item, u"machine_type"_s, {}, view->machineType);
            addSetting(item, u"image"_s, {}, view->image);
            addSetting(item, u"internet"_s, {}, view->internet ? u"true"_s : QString());
            for (const aws::MountView &mount : view->mounts)
                item.attached.append(mount.storage);
            item.access = lifecycle::InstanceUpdates::accessAtLaunch(*view);
            add(item, {}, linesOf(instance));
            return;
        }
        const meta::ResourceRecord record = m_resources.find(instance.kind, instance.name);
        const meta::LaunchParameters launch = m_meta.launchParams.value(instance.name);
        item.formerName = record.movedFrom.value(0);
        addSetting(item, u"machine_type"_s, launch.machineType, view->machineType);
        const QString rootSize = record.settings.value(u"root_volume_size"_s);
        if (instance.rootVolumeSize)
            addSetting(item, u"root_volume_size"_s, rootSize, QString::number(*instance.rootVolumeSize));
        for (const aws::MountView &mount : view->mounts) {
            if (!std::ranges::contains(launch.mounts, mount.storage, &meta::LaunchMount::storage))
                item.attached.append(mount.storage);
        }
        for (const meta::LaunchMount &mount : view->detached)
            item.detached.append(mount.storage);
        if (view->replaced) {
            item.action = ForecastItem::Action::Replace;
            item.keepsSnapshot = view->finalSnapshot;
        }
        if (const auto known = m_updates.known(instance.name, meta::instanceId(m_meta, instance.name));
            known && (view->isLive || view->replaced)) {
            const lifecycle::PendingUpdate update = m_updates.compare(*view, *known);
            item.updates = view->replaced ? QStringList() : update.changes;
            item.access = update.access;
        }
        const QList<cost::CostLine> after = linesOf(instance);
        QList<cost::CostLine> before = after;
        for (cost::CostLine &line : before) {
            if (line.meter == cost::Meter::Instance)
                line.variant = launch.machineType;
            else if (line.purpose == cost::CostLine::Purpose::RootVolume && instance.rootVolumeSize &&
                     !rootSize.isEmpty())
                line.quantity = rootSize.toInt();
        }
        add(item, before, after);
    }

    // Meta-state does not record a schedule, so the saving of a removed instance is an upper limit.
    void addRemoval(const model::ItemRef &removed)
    {
        const meta::ResourceRecord record = m_resources.find(removed.kind, removed.name);
        ForecastItem item{lifecycle::recordedRoot(m_meta, removed), removed.kind, removed.name,
                          ForecastItem::Action::Destroy};
        item.keepsSnapshot = record.finalSnapshot;
        QList<cost::CostLine> before;
        if (removed.kind == aws::instancesKind) {
            before = {{cost::Meter::Instance, m_meta.launchParams.value(removed.name).machineType,
                       cost::hoursPerMonth},
                      cost::rootVolumeLine(record.settings.value(u"root_volume_size"_s).toInt())};
        } else {
            item.type = m_meta.storageState.value(removed.name).facts.value(u"type"_s);
            if (item.type == "ebs"_L1)
                before = cost::volumeLines({record.settings.value(u"size"_s).toInt(),
                                            record.settings.value(u"volume_type"_s),
                                            {},
                                            {}});
        }
        add(item, before, {});
    }

    QList<ForecastItem> items;

private:
    QList<cost::CostLine> linesOf(const model::Item &item) const
    {
        const cost::ItemCost *found = m_estimate.find(item.ref());
        return found ? found->lines : QList<cost::CostLine>();
    }

    /// Leaves out what is unchanged or encrypted, and a change whose applied value is not known.
    bool addSetting(ForecastItem &item, const QString &key, const QString &before, const QString &after) const
    {
        if (before == after || (before.isEmpty() && item.action != ForecastItem::Action::Create) ||
            !lifecycle::isPublicValue(m_configuration, after))
            return false;
        item.settings.append({key, before, after});
        return true;
    }

    void add(ForecastItem item, const QList<cost::CostLine> &before, const QList<cost::CostLine> &after)
    {
        if (item.action == ForecastItem::Action::Update && item.formerName.isEmpty() &&
            item.settings.isEmpty() && item.attached.isEmpty() && item.detached.isEmpty() &&
            item.updates.isEmpty())
            return;
        const model::Builder *builder = m_configuration.builder(
            item.kind == aws::instancesKind ? config::BuilderClass::Instance : config::BuilderClass::Storage,
            item.root);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_configuration, *builder) : nullptr;
        if (!runtime)
            return;
        const cost::Difference difference =
            cost::differenceOf(before, after, m_prices.tableFor(runtime->region));
        item.monthly = difference.monthly;
        item.addsUsage = difference.addsUsage;
        item.hasUnknownPrice = difference.hasUnknown;
        if (const auto &opened = m_configuration.opened) {
            for (QString &update : item.updates)
                update = opened->conceal(update);
            for (AccessChange &change : item.access)
                change = {opened->conceal(change.user), change.kind, opened->conceal(change.formerName)};
        }
        items.append(item);
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const meta::Resources m_resources;
    const cost::PriceBook &m_prices;
    const cost::Estimate m_estimate;
    lifecycle::InstanceUpdates m_updates;
};

} // namespace

events::Forecast forecastChanges(const config::Configuration &configuration, const meta::MetaState &meta,
                                 const QStringList &roots, const QList<lifecycle::RemovalDecision> &removals,
                                 const cost::PriceBook &prices)
{
    Forecaster forecaster(configuration, meta, prices);
    for (const model::Storage &storage : configuration.storages)
        forecaster.addStorage(storage);
    for (const model::Instance &instance : configuration.instances)
        forecaster.addInstance(instance);
    for (const lifecycle::RemovalDecision &removal : removals) {
        if (removal.outcome == lifecycle::RemovalDecision::Outcome::Destroy &&
            lifecycle::isDeployed(meta, removal.item))
            forecaster.addRemoval(removal.item);
    }
    forecaster.items.removeIf([&](const ForecastItem &item) { return !roots.contains(item.root); });
    return {forecaster.items};
}

} // namespace csis::operations
