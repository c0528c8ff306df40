// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/disposal.h"

#include "core/aws/projecttag.h"
#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/lifecycle/recording.h"
#include "core/operations/releaseplan.h"
#include "core/operations/say.h"
#include "core/terraform/declarations.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

std::unexpected<Error> notDisposed(const QString &why)
{
    return failure(u"dispose.refused"_s, u"dispose: "_s + why);
}

// The instances that stand on a build, or are to.
QStringList usersOf(const meta::MetaState &meta, const QString &build)
{
    QStringList users;
    const auto collect = [&](const QMap<QString, QString> &pins) {
        for (const auto &[name, pinned] : pins.asKeyValueRange()) {
            if (pinned == build && !users.contains(name))
                users.append(name);
        }
    };
    collect(meta.pins.instances);
    collect(meta.pins.pendingReplacements);
    for (const auto &[name, launched] : meta.launchParams.asKeyValueRange()) {
        if (launched.launched && launched.build == build && !users.contains(name))
            users.append(name);
    }
    return users;
}

// The image that is baked from a build. The pin of an undeclared image, or on an ephemeral runtime, ends with that image's last build.
QString pinnedChild(const config::Configuration &configuration, const meta::MetaState &meta, const QString &build, const QStringList &deleted)
{
    for (const QString &key : meta.pins.images.keys(build)) {
        QString child = key.section(u'@', 0, 0);
        const QString runtimeName = key.section(u'@', 1);
        const auto *runtime = configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtimeName);
        const bool hasBuild = std::ranges::any_of(meta.lineage, [&](const meta::BuildRecord &one) {
            return one.series == child && (runtimeName.isEmpty() || one.runtime == runtimeName) && !deleted.contains(one.buildId);
        });
        if (hasBuild || (configuration.image(child) && !(runtime && runtime->ephemeral)))
            return child;
    }
    return {};
}

int ancestorCount(const meta::MetaState &meta, QString build)
{
    int count = 0;
    for (; count < meta.lineage.size(); ++count) {
        const auto found = std::ranges::find(meta.lineage, build, &meta::BuildRecord::buildId);
        if (found == meta.lineage.end())
            break;
        build = found->raw[u"parent"_s].text();
    }
    return count;
}

void sortChildrenFirst(const meta::MetaState &meta, QList<Disposable> &builds)
{
    QMap<QString, int> depth;
    for (const Disposable &one : std::as_const(builds))
        depth.insert(one.build, ancestorCount(meta, one.build));
    std::ranges::stable_sort(builds, std::greater(), [&](const Disposable &one) { return depth.value(one.build); });
}

// How many builds of a series stay on a runtime; nothing: all of them.
std::optional<int> keptOf(const config::Configuration &configuration, const meta::BuildRecord &build)
{
    const auto *runtime = configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, build.runtime);
    if (runtime && runtime->ephemeral)
        return 0;
    const model::Image *image = configuration.image(build.series);
    const yaml::Node keep = image ? image->retention.find(u"keep") : yaml::Node();
    bool isNumber = false;
    const int own = keep.text().toInt(&isNumber);
    if (isNumber)
        return own;
    return runtime ? runtime->retentionKeep : std::nullopt;
}

// The number of newer builds in its series. An import records old builds last, so run IDs count where both builds have one.
qsizetype newerCount(const meta::MetaState &meta, const meta::BuildRecord &build)
{
    if (build.buildId == meta::seriesHead(meta, build.series, build.runtime))
        return 0;
    const QString run = build.raw[u"run"_s].text();
    return std::ranges::count_if(meta.lineage, [&](const meta::BuildRecord &other) {
        if (other.series != build.series || other.runtime != build.runtime || other.raw[u"external"_s].boolean())
            return false;
        const QString otherRun = other.raw[u"run"_s].text();
        return run.isEmpty() || otherRun.isEmpty() || run == otherRun ? &other > &build : otherRun > run;
    });
}

bool isBeyondRetention(const config::Configuration &configuration, const meta::MetaState &meta, const meta::BuildRecord &build)
{
    const std::optional<int> kept = keptOf(configuration, build);
    return kept && newerCount(meta, build) >= *kept;
}

Result<DisposalPlan> named(const config::Configuration &configuration, const meta::MetaState &meta, const QStringList &builds, const BuildUses &uses)
{
    DisposalPlan plan;
    QStringList users;
    QStringList used;
    for (const QString &id : builds) {
        const auto build = std::ranges::find(meta.lineage, id, &meta::BuildRecord::buildId);
        if (build == meta.lineage.end())
            return notDisposed(u"build '%1' is not recorded in lineage"_s.arg(id));
        if (std::ranges::any_of(meta.lineage, [&](const meta::BuildRecord &one) { return one.buildId == id && one.raw[u"external"_s].boolean(); }))
            return notDisposed(tr("'%1' is a stock or shared image, which this project does not own").arg(id));
        if (!releasedModels(meta, id).isEmpty())
            return notDisposed(tr("build '%1' is released; release another build of '%2' first").arg(id, build->series));
        if (const QString child = pinnedChild(configuration, meta, id, builds); !child.isEmpty())
            return notDisposed(tr("image '%2' is pinned to build '%1'; run `%3` first")
                                  .arg(id, child, mention(Remedies::upgradeParent(child))));
        const QStringList own = usersOf(meta, id);
        if (!own.isEmpty()) {
            users += own;
            used.append(id);
        } else if (uses.contains(id)) {
            return notDisposed(tr("build '%1' is kept, because %2").arg(id, uses.value(id)));
        }
        plan.builds.append({id, build->series, build->runtime});
    }
    if (!used.isEmpty()) {
        return notDisposed(u"instance(s) %1 are pinned to / launched from the build(s) %2; decommission them first"_s.arg(terraform::listOfNames(users),
                                                                                                                         terraform::listOfNames(used)));
    }
    sortChildrenFirst(meta, plan.builds);
    return plan;
}

// Empty if nothing keeps the build. `deleted` are the builds that go before it.
QString reasonToKeep(const config::Configuration &configuration, const meta::MetaState &meta, const QString &build, const QStringList &deleted)
{
    if (const QStringList users = usersOf(meta, build); !users.isEmpty())
        return u"instance(s) %1 use it"_s.arg(terraform::listOfNames(users));
    if (!releasedModels(meta, build).isEmpty())
        return u"it is released"_s;
    const QString child = pinnedChild(configuration, meta, build, deleted);
    return child.isEmpty() ? QString() : tr("image '%1' is pinned to it").arg(child);
}

} // namespace

BuildUses usesInAccount(const model::GlobalSettings &settings, const meta::MetaState &meta, const ImageUsers &users)
{
    BuildUses uses;
    for (const QString &image : users.shared)
        uses.insert(image, tr("it is shared with other accounts"));
    for (const auto &[image, name] : users.templates.asKeyValueRange())
        uses.insert(image, tr("launch template %1 names it").arg(name));
    for (const live::OwnImage &image : users.images) {
        if (!std::ranges::contains(meta.lineage, image.id, &meta::BuildRecord::buildId))
            uses.insert(image.tags.value(u"csis_parent"_s), tr("%1, which this checkout does not record, was baked from it").arg(image.id));
    }
    for (const live::OwnImage &image : users.images) {
        if (aws::isForeign(settings, image.tags))
            uses.insert(image.id, tr("it belongs to project %1; if that was this project's name, add it to `former_ids`").arg(image.tags.value(aws::projectTag)));
        if (image.tags.contains(releaseTag))
            uses.insert(image.id, tr("it has the tag %1=%2").arg(releaseTag, image.tags.value(releaseTag)));
    }
    for (const live::Machine &machine : users.machines) {
        if (machine.stands())
            uses.insert(machine.image, tr("instance %1 was launched from it").arg(machine.id));
    }
    return uses;
}

BuildUses usesInBackend(const yaml::Record &files, const QString &builder)
{
    BuildUses uses;
    const auto add = [&](const QString &instance, const yaml::Record &build) {
        uses.insert(build.text(), tr("the backend of %1 records it for instance '%2'").arg(builder, instance));
    };
    for (const auto &[instance, pin] : files[meta::file::pins][u"instances"_s].map())
        add(instance, pin);
    for (const auto &[instance, launch] : files[meta::file::launchParams][u"instances"_s].map()) {
        if (launch[u"launched"_s].boolean())
            add(instance, launch[u"build"_s]);
    }
    return uses;
}

bool declaresRetention(const config::Configuration &configuration)
{
    return std::ranges::any_of(configuration.images, [](const model::Image &image) { return image.retention.isMapping(); })
        || std::ranges::any_of(config::awsRuntimes(configuration), [](const auto *runtime) { return runtime->ephemeral || runtime->retentionKeep; });
}

Result<DisposalPlan> planDisposal(const config::Configuration &configuration, const meta::MetaState &meta, const Disposal &disposal, const BuildUses &uses)
{
    if (!disposal.all && !disposal.retention)
        return named(configuration, meta, disposal.builds, uses);
    QList<Disposable> due;
    BuildUses kept = uses;
    for (const meta::BuildRecord &build : meta.lineage) {
        const bool isSelected = !build.raw[u"external"_s].boolean() && (disposal.runtime.isEmpty() || build.runtime == disposal.runtime);
        if (!isSelected || !(disposal.all || isBeyondRetention(configuration, meta, build)))
            kept.insert(build.buildId, tr("it is also a build of '%1'").arg(build.series));
        else if (!std::ranges::contains(due, build.buildId, &Disposable::build))
            due.append({build.buildId, build.series, build.runtime});
    }
    sortChildrenFirst(meta, due);
    DisposalPlan plan;
    QStringList deleted;
    for (const Disposable &one : std::as_const(due)) {
        QString why = reasonToKeep(configuration, meta, one.build, deleted);
        if (why.isEmpty())
            why = kept.value(one.build);
        if (why.isEmpty()) {
            plan.builds.append(one);
            deleted.append(one.build);
        } else {
            plan.notes.append(u"retention debt: %1 (%2@%3) would be disposed but %4"_s.arg(one.build, one.series, one.runtime, why));
        }
    }
    return plan;
}

RecordChange withoutBuilds(const meta::MetaState &meta, const QStringList &builds, const QString &run)
{
    RecordChange change;
    QList<meta::BuildRecord> lineage = meta.lineage;
    lineage.removeIf([&](const meta::BuildRecord &build) { return builds.contains(build.buildId); });
    if (lineage.size() != meta.lineage.size())
        change.files.insert(QString(meta::file::lineage), meta::encodeLineage(lineage, meta.files.value(QString(meta::file::lineage))));
    meta::Pins pins = meta.pins;
    for (const auto &[key, build] : meta.pins.images.asKeyValueRange()) {
        if (!builds.contains(build))
            continue;
        pins.images.remove(key);
        yaml::Record entry = lifecycle::historyEntry({u"image"_s, key.section(u'@', 0, 0), u"dispose"_s, build}, run);
        entry.set(u"runtime"_s, key.section(u'@', 1));
        pins.upgrades.append(std::move(entry));
    }
    if (pins.images.size() != meta.pins.images.size())
        change.files.insert(QString(meta::file::pins), meta::encodePins(pins));
    return change;
}

} // namespace csis::operations
