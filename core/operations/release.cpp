// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/release.h"

#include "core/aws/stockimage.h"
#include "core/lifecycle/bakeplan.h"
#include "core/operations/verification.h"
#include "core/terraform/declarations.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

std::unexpected<Error> notReleased(const QString &why)
{
    return failure(u"release.refused"_s, u"release refused: "_s + why);
}

// Why the tests of a build do not allow it; empty when they do.
QString testFault(const config::Configuration &configuration, const meta::MetaState &meta, const model::Image &image, const meta::BuildRecord &build)
{
    const QString named = u"build '%1' "_s.arg(build.buildId);
    if (aws::originOf(build).isEmpty() && !build.raw[u"tests"_s][u"in_bake"_s].boolean())
        return named + u"carries no in-bake verification record; rebuild it with the verify provisioner before releasing"_s;
    const yaml::Record mods = meta.files.value(QString(meta::file::modTests));
    for (const yaml::Record &mod : build.raw[u"mods"_s].list()) {
        const yaml::Record &result = mods[u"results"_s][mod[u"content_hash"_s].text()];
        const bool passed = result[u"status"_s].text() == "pass"_L1;
        if (result.isNull() ? configuration.settings.config.requireModTests : !passed)
            return named + u"holds the modification '%1', whose test %2"_s.arg(mod[u"name"_s].text(), result.isNull() ? u"is missing (config.require_mod_tests)"_s : u"failed"_s);
    }
    const yaml::Record tests = meta.files.value(QString(meta::file::imageTests));
    const yaml::Record &tested = tests[u"builds"_s][build.buildId];
    if (tested.isNull()) {
        const bool declares = !image.tests.find(u"post_bake").isMissing();
        return declares && configuration.settings.config.requireImageTests
            ? named + u"has no post-bake test record while '%1' declares tests.post_bake -- launch it (ephemeral) and verify first (config.require_image_tests)"_s.arg(image.name)
            : QString();
    }
    return tested[u"ok"_s].boolean() ? QString()
                                     : named + u"failed its post-bake tests in run %1: %2"_s.arg(tested[u"run"_s].text(), recordedFaults(tested));
}

} // namespace

Result<RecordChange> release(const config::Configuration &configuration, const meta::MetaState &meta, const Release &release, const QString &run)
{
    const model::Image *image = configuration.image(release.image);
    if (!image)
        return failure(u"release.unknown"_s, u"release: image '%1' is not defined in the configuration"_s.arg(release.image));
    QString runtime = release.runtime;
    const QStringList baked = lifecycle::bakedRuntimes(configuration, *image);
    if (const model::Builder *named = configuration.builder(config::BuilderClass::Runtime, runtime); !runtime.isEmpty() && named)
        runtime = named->name;
    if (runtime.isEmpty() && release.build.isEmpty()) {
        if (baked.size() > 1)
            return notReleased(u"image '%1' is baked on runtimes %2; pass --runtime or --build"_s.arg(image->name, terraform::listOfNames(baked)));
        runtime = baked.value(0);
    }
    const QString id = release.build.isEmpty() ? meta::seriesHead(meta, image->name, runtime) : release.build;
    if (id.isEmpty())
        return notReleased(u"no build of '%1' is recorded in lineage"_s.arg(image->name));
    const auto build = aws::findBuild(meta, id, image->name, runtime);
    if (build == meta.lineage.end())
        return notReleased(u"build '%1' is not recorded in lineage; only baked builds can be released"_s.arg(id));
    if (build->series != image->name)
        return notReleased(u"build '%1' belongs to series '%2', not '%3'"_s.arg(id, build->series, image->name));
    if (const QString fault = testFault(configuration, meta, *image, *build); !fault.isEmpty())
        return notReleased(fault);

    const QString declared = image->release.find(u"model").text();
    const QString model = !release.model.isEmpty() ? release.model : !declared.isEmpty() ? declared : u"default"_s;
    yaml::Record entry{yaml::Record::Map{}};
    entry.set(u"image"_s, image->name);
    entry.set(u"build_id"_s, id);
    entry.set(u"model"_s, model);
    entry.set(u"run"_s, run);
    if (!release.note.isEmpty())
        entry.set(u"note"_s, release.note);
    for (const QString &key : {u"name"_s, u"capabilities"_s}) {
        if (build->raw.has(key))
            entry.set(key, build->raw[key]);
    }
    yaml::Record file = meta.files.value(QString(meta::file::releases));
    yaml::Record list = file[u"releases"_s];
    list.append(std::move(entry));
    file.set(u"releases"_s, list);
    yaml::Record current = file[u"current"_s];
    yaml::Record ofModel = current[model];
    ofModel.set(image->name, id);
    current.set(model, ofModel);
    file.set(u"current"_s, current);
    return RecordChange{{{QString(meta::file::releases), yaml::writeRecord(file)}}, {u"released %1 of '%2' for %3"_s.arg(id, image->name, model)}};
}

QStringList releasedModels(const meta::MetaState &meta, const QString &build)
{
    const yaml::Record file = meta.files.value(QString(meta::file::releases));
    const auto runtimeOf = [&](const QString &id) {
        const auto found = std::ranges::find(meta.lineage, id, &meta::BuildRecord::buildId);
        return found == meta.lineage.end() ? QString() : found->runtime;
    };
    QStringList models;
    for (const auto &[model, images] : file[u"current"_s].map()) {
        for (const auto &[image, current] : images.map()) {
            // `current` holds one build for all runtimes. The history has the last one of each other runtime.
            QString latest = current.text();
            const QString own = runtimeOf(build);
            if (const QString other = runtimeOf(latest); !other.isEmpty() && !own.isEmpty() && other != own) {
                for (const yaml::Record &entry : file[u"releases"_s].list()) {
                    if (entry[u"model"_s].text() == model && entry[u"image"_s].text() == image && runtimeOf(entry[u"build_id"_s].text()) == own)
                        latest = entry[u"build_id"_s].text();
                }
            }
            if (latest == build && !models.contains(model))
                models.append(model);
        }
    }
    return models;
}

} // namespace csis::operations
