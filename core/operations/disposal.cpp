// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/disposal.h"

#include "core/lifecycle/recording.h"
#include "core/operations/say.h"
#include "core/rules/findings.h"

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

bool isReleasedBuild(const meta::MetaState &meta, const meta::BuildRecord &build)
{
    const yaml::Record releases = meta.files.value(QString(meta::file::releases));
    return std::ranges::any_of(releases[u"current"_s].map(), [&](const auto &model) { return model.second[build.series].text() == build.buildId; });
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

Result<DisposalPlan> named(const meta::MetaState &meta, const QStringList &builds)
{
    DisposalPlan plan;
    QStringList users;
    QStringList used;
    for (const QString &id : builds) {
        const auto build = std::ranges::find(meta.lineage, id, &meta::BuildRecord::buildId);
        if (build == meta.lineage.end())
            return notDisposed(u"build '%1' is not recorded in lineage"_s.arg(id));
        if (build->raw[u"external"_s].boolean())
            return notDisposed(tr("'%1' is a stock or shared image, which this project does not own").arg(id));
        if (isReleasedBuild(meta, *build))
            return notDisposed(tr("build '%1' is released; release another build of '%2' first").arg(id, build->series));
        const QStringList own = usersOf(meta, id);
        if (!own.isEmpty()) {
            users += own;
            used.append(id);
        }
        plan.builds.append({id, build->series, build->runtime});
    }
    if (!used.isEmpty()) {
        return notDisposed(u"instance(s) %1 are pinned to / launched from the build(s) %2; decommission them first"_s.arg(rules::listText(users),
                                                                                                                         rules::listText(used)));
    }
    return plan;
}

} // namespace

Result<DisposalPlan> planDisposal(const config::Configuration &configuration, const meta::MetaState &meta, const Disposal &disposal)
{
    if (!disposal.all && !disposal.retention)
        return named(meta, disposal.builds);
    DisposalPlan plan;
    QMap<QString, int> seen; // builds of a series on a runtime, the newest first
    for (auto build = meta.lineage.rbegin(); build != meta.lineage.rend(); ++build) {
        if (build->raw[u"external"_s].boolean() || (!disposal.runtime.isEmpty() && build->runtime != disposal.runtime))
            continue;
        const int place = seen[build->series + u'@' + build->runtime]++;
        const std::optional<int> kept = keptOf(configuration, *build);
        if (!disposal.all && (!kept || place < *kept))
            continue;
        const QStringList users = usersOf(meta, build->buildId);
        const QString why = !users.isEmpty() ? u"instance(s) %1 use it"_s.arg(rules::listText(users)) : isReleasedBuild(meta, *build) ? u"it is released"_s : QString();
        if (why.isEmpty())
            plan.builds.prepend({build->buildId, build->series, build->runtime});
        else
            plan.notes.prepend(u"retention debt: %1 (%2@%3) would be disposed but %4"_s.arg(build->buildId, build->series, build->runtime, why));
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
