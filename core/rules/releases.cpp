// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// With config.require_released_builds, instances stand on released builds.
#include "core/aws/stockimage.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

#include <algorithm>
#include <functional>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

bool isReleased(const meta::MetaState &meta, const QString &image, const QString &build)
{
    const yaml::Record releases = meta.files.value(meta::file::releases);
    return std::ranges::any_of(releases[u"current"_s].map(), [&](const auto &model) { return model.second[image].text() == build; });
}

// Why an unreleased build may not be stood on; empty when it may for the time being.
QString noGrace(const Subject &subject, const model::Instance &instance, const QString &pin)
{
    const meta::MetaState &meta = subject.meta;
    const auto build = aws::findBuild(meta, pin, instance.image, instance.runtime);
    if (build == meta.lineage.cend())
        return RuleText::tr("lineage does not record the build");
    if (meta::seriesHead(meta, instance.image, instance.runtime) != pin)
        return RuleText::tr("the build is not the head of series '%1' on its runtime").arg(instance.image);
    if (aws::originOf(*build).isEmpty() && !build->raw[u"tests"_s][u"in_bake"_s].boolean())
        return RuleText::tr("the build carries no in-bake verification record");
    const yaml::Record tests = meta.files.value(meta::file::imageTests);
    const yaml::Record &tested = tests[u"builds"_s][pin];
    if (tested.has(u"ok"_s) && !tested[u"ok"_s].boolean())
        return RuleText::tr("the build FAILED its post-bake tests in run %1").arg(tested[u"run"_s].text());
    const yaml::Record current = meta.instanceState.value(instance.name).raw[u"current"_s];
    const bool stands = current[u"launch_params"_s][u"build"_s].text() == pin;
    if (meta.pins.pendingReplacements.value(instance.name) != pin && !stands)
        return RuleText::tr("'%1' neither stands on the build nor is a pending replacement onto it").arg(instance.name);
    return {};
}

void eachUnreleased(const Subject &subject, const std::function<void(const model::Instance &, const QString &pin, const QString &why)> &report)
{
    if (!subject.configuration.settings.config.requireReleasedBuilds)
        return;
    for (const model::Instance &instance : subject.configuration.instances) {
        const QString pin = subject.meta.pins.instances.value(instance.name);
        if (!pin.isEmpty() && !isReleased(subject.meta, instance.image, pin))
            report(instance, pin, noGrace(subject, instance, pin));
    }
}

void judgeReleased(const Subject &subject, Findings &findings)
{
    eachUnreleased(subject, [&](const model::Instance &instance, const QString &pin, const QString &why) {
        if (!why.isEmpty())
            findings.add(instance.ref(), u"image"_s,
                         RuleText::tr("instance '%1' is pinned to build %2 of '%3', which is not a released build "
                         "(config.require_released_builds; no grace: %4)").arg(instance.name, pin, instance.image, why));
    });
}

void judgeGrace(const Subject &subject, Findings &findings)
{
    eachUnreleased(subject, [&](const model::Instance &instance, const QString &pin, const QString &why) {
        if (why.isEmpty())
            findings.add(instance.ref(), u"image"_s,
                         RuleText::tr("instance '%1' is pinned to build %2 of '%3', which is not released yet; it is allowed while it is the newest "
                         "verified build").arg(instance.name, pin, instance.image));
    });
}

} // namespace

QList<Rule> releaseRules()
{
    return {
        {u"release.required"_s, Severity::Error, judgeReleased},
        {u"release.grace"_s, Severity::Warning, judgeGrace},
    };
}

} // namespace csis::rules
