// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/pinning.h"

#include "core/aws/place.h"
#include "core/aws/stockimage.h"
#include "core/lifecycle/bakeplan.h"
#include "core/meta/resources.h"
#include "core/operations/say.h"
#include "core/terraform/declarations.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

std::unexpected<Error> refused(const QString &why)
{
    return failure(u"upgrade.refused"_s, u"upgrade: "_s + why);
}

/// What a pin may stand on: builds of one series on one runtime.
struct Series {
    QString name;
    QString runtime;
};

Result<QString> target(const meta::MetaState &meta, const Series &series, const QString &wanted)
{
    if (wanted.isEmpty()) {
        const QString head = meta::seriesHead(meta, series.name, series.runtime);
        if (head.isEmpty())
            return refused(u"no build of series '%1' is recorded in lineage; build it first or pass --to <build id>"_s.arg(series.name));
        return head;
    }
    const auto build = aws::findBuild(meta, wanted, series.name, series.runtime);
    if (build == meta.lineage.end())
        return refused(u"build '%1' is not recorded in lineage"_s.arg(wanted));
    if (build->series != series.name)
        return refused(u"build '%1' belongs to series '%2', not '%3'"_s.arg(wanted, build->series, series.name));
    if (!build->runtime.isEmpty() && !series.runtime.isEmpty() && build->runtime != series.runtime)
        return refused(u"build '%1' was baked on runtime '%2', not '%3'"_s.arg(wanted, build->runtime, series.runtime));
    return wanted;
}

// The one runtime that is meant of those an image is baked on.
Result<QString> runtimeOf(const config::Configuration &configuration, const model::Image &image, const QString &asked)
{
    const QStringList baked = lifecycle::bakedRuntimes(configuration, image);
    if (asked.isEmpty()) {
        if (baked.size() > 1)
            return refused(u"image '%1' is baked on runtimes %2; pass --runtime"_s.arg(image.name, terraform::listOfNames(baked)));
        return baked.value(0);
    }
    const model::Builder *runtime = configuration.builder(config::BuilderClass::Runtime, asked);
    const QString name = runtime ? runtime->name : asked;
    if (!baked.contains(name))
        return refused(u"image '%1' is not baked on runtime '%2' (has %3)"_s.arg(image.name, name, terraform::listOfNames(baked)));
    return name;
}

QString movedLine(const QString &kind, const QString &name, const QString &from, const QString &to)
{
    return u"%1 %2: pin moved %3 -> %4"_s.arg(kind, name, from.isEmpty() ? u"unbound"_s : from, to);
}

} // namespace

Result<RecordChange> upgrade(const config::Configuration &configuration, const meta::MetaState &meta, const Upgrade &upgrade, const QString &run)
{
    meta::Pins pins = meta.pins;
    Series series;
    QString name;
    QString *pin = nullptr;
    if (upgrade.kind == "instance"_L1) {
        const model::Instance *instance = configuration.instance(upgrade.name);
        if (!instance)
            return refused(u"instance '%1' is not defined in the configuration"_s.arg(upgrade.name));
        const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, instance->type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
        series = {instance->image, runtime ? runtime->name : instance->runtime};
        name = instance->name;
        pin = &pins.instances[name];
    } else if (upgrade.kind == "image"_L1) {
        const model::Image *image = configuration.image(upgrade.name);
        if (!image)
            return refused(u"instance image '%1' is not defined in the configuration"_s.arg(upgrade.name));
        if (image->sourceImage.isEmpty())
            return refused(u"image '%1' has no source image to pin to"_s.arg(image->name));
        const Result<QString> runtime = runtimeOf(configuration, *image, upgrade.runtime);
        if (!runtime)
            return std::unexpected(runtime.error());
        series = {image->sourceImage, *runtime};
        name = image->name;
        pin = &pins.images[name + u'@' + *runtime];
    } else {
        return refused(u"kind must be 'instance' or 'image', got '%1'"_s.arg(upgrade.kind));
    }
    const Result<QString> to = target(meta, series, upgrade.to);
    if (!to)
        return std::unexpected(to.error());
    const QString from = *pin;
    if (from == *to)
        return refused(u"%1 '%2' is already pinned to %3"_s.arg(upgrade.kind, name, *to));
    *pin = *to;
    if (upgrade.kind == "instance"_L1) {
        // An upgrade that is taken back before a run leaves the machine that stands.
        const meta::LaunchParameters stands = meta.launchParams.value(name);
        if (stands.launched && stands.build == *to)
            pins.pendingReplacements.remove(name);
        else
            meta::requestReplacement(pins, meta, name, *to);
    }
    yaml::Record entry = lifecycle::historyEntry({upgrade.kind, name, u"upgrade"_s, from, *to}, run);
    if (upgrade.kind == "image"_L1)
        entry.set(u"runtime"_s, series.runtime);
    pins.upgrades.append(std::move(entry));
    return RecordChange{{{QString(meta::file::pins), meta::encodePins(pins)}}, {movedLine(upgrade.kind, name, from, *to)}};
}

bool isPinnedByPlan(const meta::MetaState &meta, const QString &instance)
{
    QString last;
    for (const yaml::Record &entry : meta.pins.upgrades.list()) {
        if (entry[u"kind"_s].text() == "instance"_L1 && entry[u"name"_s].text() == instance)
            last = entry[u"op"_s].text();
    }
    return last == "bind"_L1 && !meta.launchParams.value(instance).launched && meta::instanceId(meta, instance).isEmpty();
}

RecordChange repinNewInstances(const config::Configuration &configuration, const meta::MetaState &meta, const QString &image,
                               const QString &runtime, const QString &run)
{
    meta::Pins pins = meta.pins;
    RecordChange change;
    const QString head = meta::seriesHead(meta, image, runtime);
    for (const model::Instance &instance : configuration.instances) {
        const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, instance.type);
        const model::AwsRuntime *own = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
        const QString pin = pins.instances.value(instance.name, head);
        if (instance.image != image || !own || own->name != runtime || pin == head || !isPinnedByPlan(meta, instance.name))
            continue;
        pins.instances.insert(instance.name, head);
        pins.upgrades.append(lifecycle::historyEntry({u"instance"_s, instance.name, u"bind"_s, pin, head}, run));
        change.lines.append(movedLine(u"instance"_s, instance.name, pin, head));
    }
    if (!change.lines.isEmpty())
        change.files.insert(QString(meta::file::pins), meta::encodePins(pins));
    return change;
}

Result<RecordChange> forgetInstance(const config::Configuration &configuration, const meta::MetaState &meta, const QString &instance,
                                    const lifecycle::Occasion &occasion)
{
    if (configuration.instance(instance)) {
        return failure(u"forget.declared"_s,
                       u"forget: instance '%1' is still declared -- undeclare it and let its destroy apply"_s.arg(instance));
    }
    const QString pin = meta.pins.instances.value(instance);
    const bool isLaunched = meta.launchParams.contains(instance);
    if (pin.isEmpty() && !isLaunched && !meta.pins.pendingReplacements.contains(instance))
        return RecordChange{{}, {u"forget: nothing recorded for instance '%1'"_s.arg(instance)}};
    const auto before = [&](QLatin1StringView file) { return meta.files.value(QString(file)); };
    RecordChange change;
    QStringList dropped;
    if (!pin.isEmpty() || meta.pins.pendingReplacements.contains(instance)) {
        meta::Pins pins = meta.pins;
        pins.instances.remove(instance);
        pins.pendingReplacements.remove(instance);
        pins.upgrades.append(lifecycle::historyEntry({u"instance"_s, instance, u"forget"_s, pin}, occasion.run));
        change.files.insert(QString(meta::file::pins), meta::encodePins(pins));
        dropped.append(tr("its pin (%1)").arg(pin));
    }
    if (isLaunched) {
        QMap<QString, meta::LaunchParameters> launches = meta.launchParams;
        launches.remove(instance);
        change.files.insert(QString(meta::file::launchParams), meta::encodeLaunchParams(launches, before(meta::file::launchParams)));
        dropped.append(tr("its launch parameters"));
    }
    if (meta.instanceState.contains(instance)) {
        QMap<QString, meta::InstanceGenerations> generations = meta.instanceState;
        lifecycle::closeGeneration(generations[instance], u"forget"_s, occasion);
        change.files.insert(QString(meta::file::instanceState), meta::encodeInstanceState(generations, before(meta::file::instanceState)));
    }
    change.lines.append(tr("forget: instance '%1': dropped %2").arg(instance, dropped.join(u", "_s)));
    return change;
}

} // namespace csis::operations
