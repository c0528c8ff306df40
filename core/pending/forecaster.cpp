// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/forecaster.h"

#include "core/aws/addresses.h"
#include "core/aws/volumesettings.h"
#include "core/base/remedies.h"
#include "core/cost/estimate.h"
#include "core/cost/plancost.h"
#include "core/lifecycle/appliedsettings.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/model/instancekeys.h"
#include "core/model/sshranges.h"
#include "core/pending/changetext.h"
#include "core/pending/rowtext.h"
#include "core/secrets/opener.h"

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

void describeCreation(events::PendingItem &item, const config::Configuration &configuration,
                      const meta::MetaState &meta, lifecycle::InstanceUpdates &updates)
{
    const auto runtimeOfRoot = [&] {
        return aws::runtimeOf(configuration,
                              *configuration.builder(config::BuilderClass::Instance, item.root));
    };
    const auto add = [&](const QString &key, const QString &value) {
        if (!value.isEmpty() && value != "false"_L1 && lifecycle::isPublicValue(configuration, value))
            item.settings.append({key, {}, value});
    };
    if (item.kind == aws::storagesKind) {
        const model::Storage &storage = *configuration.storage(item.name);
        if (const auto *ebs =
                configuration.builderAs<model::EbsBuilder>(config::BuilderClass::Storage, storage.type))
            add(u"size"_s, QString::number(aws::volumeSettingsOf(*ebs, storage).size));
        add(u"snapshot_id"_s, storage.snapshotId);
        add(u"backup"_s, flagValue(storage.backup && storage.backup->enabled));
    } else if (item.isEphemeral) {
        const aws::InstanceView view = aws::viewOf({.configuration = configuration, .meta = meta},
                                                   *configuration.instance(item.name), *runtimeOfRoot());
        add(u"machine_type"_s, view.machineType);
        add(u"image"_s, view.image);
        add(u"internet"_s, flagValue(view.internet));
        for (const aws::MountView &mount : view.mounts)
            item.attached.append(mount.storage);
    } else if (const std::optional<aws::InstanceView> view =
                   updates.viewOf(*configuration.instance(item.name))) {
        add(u"machine_type"_s, view->machineType);
        add(u"image"_s, view->image);
        add(u"internet"_s, flagValue(view->internet));
        if (!view->sshFrom.isEmpty())
            add(model::sshFromKey, listValue(view->sshFrom));
        add(u"schedule"_s, view->schedule ? RowText::schedule(*view->schedule) : QString());
        add(u"idle_stop"_s, view->idleMinutes > 0 ? model::idleStopValue(view->idleMinutes) : QString());
        if (const QList<model::PortRange> ports = aws::viewOf(*runtimeOfRoot()).internalPorts;
            !ports.isEmpty())
            add(model::internalPortsKey, model::portsValue(ports));
        for (const aws::MountView &mount : view->mounts)
            item.attached.append(mount.storage);
        item.access = lifecycle::InstanceUpdates::accessAtLaunch(*view);
        for (AccessChange &change : item.access)
            change.user = configuration.opened ? configuration.opened->conceal(change.user) : change.user;
    }
}

void explainWhyLeft(events::PendingItem &item, const ApplyProgress &progress)
{
    const QString module = aws::moduleAddress(item.ref());
    if (const QStringList advice = progress.refusals.value(module); !advice.isEmpty()) {
        item.obstacle = ChangeText::tr("The gate blocked that.") + byReader(u' ' + advice.join(u' '));
    } else if (progress.failures.contains(module)) {
        item.obstacle = progress.failures[module].message;
        item.advice = progress.failures[module].advice;
    } else if (!progress.roots.contains(item.root) && progress.isBlocked) {
        item.obstacle = ChangeText::tr("That waits, because the run was blocked.");
    } else if (!progress.roots.contains(item.root) && progress.hasFailed) {
        item.obstacle = ChangeText::tr("The run ended before it finished that. Apply again.");
    } else if (!progress.roots.contains(item.root)) {
        item.obstacle = ChangeText::tr("This run did not apply %1. Run an apply that includes and allows it.")
                            .arg(item.root);
        item.advice = {ChangeText::tr("This run did not include that.")};
    } else if (!item.updates.isEmpty() && !item.waitsForStart()) {
        item.advice = {ChangeText::tr("The instance has not confirmed that. Check it, and apply again."),
                       {Remedies::bootMessages(item.name)}};
    } else {
        item.advice = {ChangeText::tr("The applied state does not have that. Apply again; if it stays, "
                                      "upgrade the project's modules."),
                       {Remedies::upgradeModules()}};
    }
    if (item.obstacle.isEmpty())
        item.obstacle = offering(item.advice);
}

void addPrice(events::PendingItem &item, const config::Configuration &configuration,
              const meta::MetaState &meta, const cost::Estimate &declared, const cost::PriceBook &prices,
              const cost::Reported &reported)
{
    const model::Builder *builder = configuration.builder(
        item.kind == aws::instancesKind ? config::BuilderClass::Instance : config::BuilderClass::Storage,
        item.root);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    if (!runtime || item.action == events::PendingItem::Action::Forget || !isApplicable(item))
        return;
    const auto linesIn = [&](const cost::Estimate &estimate) {
        const cost::ItemCost *found = estimate.find(item.ref());
        return found ? found->lines : QList<cost::CostLine>();
    };
    const cost::PriceTable &table = prices.tableFor(runtime->region);
    const QList<cost::CostLine> before =
        linesIn(cost::estimateApplied(configuration, meta, prices, {item.ref()}, reported));
    const cost::Difference difference = cost::differenceOf(before, linesIn(declared), table);
    const auto volume = std::ranges::find(before, cost::Meter::Volume, &cost::CostLine::meter);
    if (item.keepsSnapshot && item.kind == aws::storagesKind && volume != before.end())
        item.snapshotMonthly = volume->quantity.value_or(0) * table.rate(cost::Meter::Snapshot).value_or(0);
    item.monthly = difference.monthly;
    item.addsUsage = difference.addsUsage || item.snapshotMonthly > 0;
    item.hasUnknownPrice = difference.hasUnknown;
}

} // namespace

QList<Pending> ephemeralLaunches(const config::Configuration &configuration, const meta::MetaState &meta,
                                 const QStringList &roots)
{
    QList<Pending> launches;
    for (const model::Instance &instance : configuration.instances) {
        if (instance.ephemeral && roots.contains(instance.type) &&
            !lifecycle::isDeployed(meta, instance.ref()))
            launches.emplace_back(events::PendingItem{.root = instance.type,
                                                      .kind = instance.kind,
                                                      .name = instance.name,
                                                      .action = Pending::Action::Create,
                                                      .isEphemeral = true});
    }
    return launches;
}

events::Forecast forecastOf(const PendingChanges &pending, const config::Configuration &configuration,
                            const meta::MetaState &meta, const QStringList &roots,
                            const cost::PriceBook &prices, const cost::Reported &reported)
{
    const cost::Estimate declared = cost::estimate(configuration, meta, prices, reported);
    lifecycle::InstanceUpdates updates(configuration, meta);
    events::Forecast forecast;
    for (const events::PendingItem &found : pending.items) {
        if (!roots.contains(found.root))
            continue;
        events::PendingItem &item = forecast.items.emplace_back(found);
        if (item.action == events::PendingItem::Action::Create)
            describeCreation(item, configuration, meta, updates);
        addPrice(item, configuration, meta, declared, prices, reported);
    }
    return forecast;
}

events::Remaining remainingOf(const PendingChanges &pending, const meta::MetaState &meta,
                              const ApplyProgress &progress)
{
    const QStringList &roots = progress.roots;
    events::Remaining remaining;
    for (const events::PendingItem &found : pending.items) {
        events::PendingItem &item = remaining.items.emplace_back(found);
        if (isApplicable(item))
            explainWhyLeft(item, progress);
    }
    for (const model::ItemRef &item : pending.unknown) {
        if (!roots.contains(lifecycle::recordedRoot(meta, item)) && !pending.find(item))
            remaining.unchecked.append(item.name);
    }
    return remaining;
}

} // namespace csis::pending
