// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/imagearchitecture.h"

#include "core/aws/instanceviews.h"
#include "core/aws/stockimage.h"
#include "core/model/instancekeys.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QString architectureNamedIn(const QString &text)
{
    const auto has = [&](QLatin1StringView word) { return text.contains(word, Qt::CaseInsensitive); };
    const bool isArm = has("arm64"_L1) || has("aarch64"_L1);
    const bool isX86 = has("x86_64"_L1) || has("amd64"_L1);
    if (isArm == isX86)
        return {};
    return isArm ? u"arm64"_s : u"x86_64"_s;
}

QString recordedArchitecture(const meta::BuildRecord &build)
{
    for (const QString &key : {u"architecture"_s, u"name"_s, u"source"_s}) {
        if (const QString found = architectureNamedIn(build.raw[key].text()); !found.isEmpty())
            return found;
    }
    return {};
}

QString declaredArchitecture(const config::Configuration &configuration, const model::Image &image)
{
    const model::Image *step = &image;
    // `source_image` may have a cycle, which another rule reports.
    for (qsizetype left = configuration.images.size(); step && left > 0; --left) {
        if (!step->architecture.isEmpty())
            return architectureNamedIn(step->architecture);
        step = configuration.image(step->sourceImage);
    }
    return {};
}

} // namespace

QString imageArchitecture(const config::Configuration &configuration, const meta::MetaState &meta,
                          const model::Image &image, const QString &runtime, const QString &pinnedBuild)
{
    const std::optional<StockImage> stock = stockImageOf(configuration, image, runtime);
    const QString source = stock ? stock->description() : QString();
    const meta::BuildRecord *build = newestBuild(meta, image.name, runtime);
    if (build && originOf(*build) == "stock"_L1 && build->raw[u"source"_s].text() != source)
        build = nullptr; // the next run looks up the edited stock image
    if (!pinnedBuild.isEmpty()) {
        const auto pinned = findBuild(meta, pinnedBuild, image.name, runtime);
        if (pinned != meta.lineage.end() && pinned->series == image.name)
            build = &*pinned;
    }
    QString architecture = build ? recordedArchitecture(*build) : QString();
    if (architecture.isEmpty())
        architecture = architectureNamedIn(source);
    return architecture.isEmpty() ? declaredArchitecture(configuration, image) : architecture;
}

QString otherImageOf(const meta::MetaState &meta, const QString &build, const QString &image,
                     const QString &runtime)
{
    const auto found = findBuild(meta, build, image, runtime);
    return found == meta.lineage.end() || found->series == image ? QString() : found->series;
}

QString heldPin(const config::Configuration &configuration, const meta::MetaState &meta,
                const model::Instance &instance, const QString &runtime)
{
    QString pin = meta.pins.instances.value(instance.name);
    const model::Image *image = pin.isEmpty() ? nullptr : configuration.image(instance.image);
    if (!image)
        return pin;
    const auto build = findBuild(meta, pin, image->name, runtime);
    if (build == meta.lineage.end()) {
        const meta::LaunchParameters launch = meta.launchParams.value(instance.name);
        return launch.build == pin && launch.image != image->name ? QString() : pin;
    }
    const QString needed =
        model::isArmType(machineTypeOf(configuration, instance)) ? u"arm64"_s : u"x86_64"_s;
    const QString pinned = recordedArchitecture(*build);
    const bool hasBetterFit = !pinned.isEmpty() && pinned != needed &&
                              imageArchitecture(configuration, meta, *image, runtime, {}) == needed;
    return build->series != image->name || hasBetterFit ? QString() : pin;
}

} // namespace csis::aws
