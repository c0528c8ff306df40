// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/releaseplan.h"

#include "core/lifecycle/bakeplan.h"
#include "core/operations/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

/// The entries of the release history for a build, oldest first.
yaml::Record::List historyOf(const meta::MetaState &meta, const QString &build)
{
    yaml::Record::List entries = meta.files.value(meta::file::releases)[u"releases"_s].list();
    std::erase_if(entries, [&](const yaml::Record &entry) { return entry[u"build_id"_s].text() != build; });
    return entries;
}

bool mayTag(const config::Configuration &configuration, const meta::BuildRecord &build)
{
    QStringList names{build.runtime};
    if (const model::Image *image = configuration.image(build.series)) {
        for (const model::ImageRuntime &entry : image->runtimes) {
            const auto *builder = configuration.builder(config::BuilderClass::Image, entry.imageBuilder);
            if (builder && builder->runtime == build.runtime)
                names.append(builder->name);
        }
    }
    return !build.raw[u"external"_s].boolean() &&
           configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, build.runtime) &&
           configuration.settings.config.applyRelease.allows(build.runtime, names);
}

} // namespace

ReleasePlan planReleases(const config::Configuration &configuration, const meta::MetaState &meta,
                         const QString &runtime, const QString &run)
{
    ReleasePlan plan{{}, {}, meta};
    for (const model::Image &image : configuration.images) {
        const QString model = image.release.find(u"model").text();
        const QStringList runtimes = lifecycle::bakedRuntimes(configuration, image);
        for (const QString &one : model.isEmpty() ? QStringList() : runtimes) {
            if (!runtime.isEmpty() && one != runtime)
                continue;
            const Release wanted{image.name, meta::seriesHead(meta, image.name, one), model, {}, one};
            if (std::ranges::any_of(historyOf(meta, wanted.build), [&](const yaml::Record &entry) {
                    return entry[u"image"_s].text() == image.name && entry[u"model"_s].text() == model;
                }))
                continue;
            const Result<RecordChange> change = release(configuration, plan.records, wanted, run);
            if (!change) {
                plan.notes.append(
                    tr("image '%1' is not released on %2 (%3)").arg(image.name, one, change.error().message));
                continue;
            }
            plan.releases.append(wanted);
            plan.records.files[meta::file::releases] =
                yaml::readRecord(change->files.value(meta::file::releases)).value_or(yaml::Record());
        }
    }
    return plan;
}

QStringList taggedRuntimes(const config::Configuration &configuration, const meta::MetaState &meta)
{
    QStringList runtimes;
    for (const meta::BuildRecord &build : meta.lineage) {
        if (!runtimes.contains(build.runtime) && mayTag(configuration, build) &&
            !historyOf(meta, build.buildId).empty())
            runtimes.append(build.runtime);
    }
    return runtimes;
}

QList<ReleaseTags> planReleaseTags(const config::Configuration &configuration, const meta::MetaState &meta,
                                   const QString &runtime, const QList<live::OwnImage> &images)
{
    QList<ReleaseTags> changes;
    for (const meta::BuildRecord &build : meta.lineage) {
        const auto image = std::ranges::find(images, build.buildId, &live::OwnImage::id);
        const yaml::Record::List history = historyOf(meta, build.buildId);
        if (build.runtime != runtime || image == images.end() || history.empty() ||
            !mayTag(configuration, build) || std::ranges::contains(changes, image->id, &ReleaseTags::build))
            continue;
        const QString taggedRun = image->tags.value(releaseRunTag);
        const bool isKnown = taggedRun.isEmpty() || std::ranges::any_of(history, [&](const auto &entry) {
                                 return entry[u"run"_s].text() == taggedRun;
                             });
        const QString models = releasedModels(meta, build.buildId).join(u',');
        if (isKnown && models != image->tags.value(releaseTag))
            changes.append({build.buildId, build.series, runtime, models, history.back()[u"run"_s].text()});
    }
    std::ranges::stable_partition(changes, [](const ReleaseTags &one) { return !one.models.isEmpty(); });
    return changes;
}

} // namespace csis::operations
