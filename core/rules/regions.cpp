// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/regions.h"

#include "core/base/names.h"
#include "core/base/suggest.h"
#include "core/config/runtimes.h"
#include "core/live/awstables.h"
#include "core/model/backends.h"
#include "core/model/singlefile.h"
#include "core/rules/findings.h"
#include "core/secrets/markers.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkRegionName(const Subject &subject, Findings &findings, const model::Item &item,
                     const QString &region)
{
    if (region.isEmpty() || secrets::isMarker(region) || live::knownRegions().contains(region))
        return;
    // A suggestion would reveal an encrypted value.
    const auto &opened = subject.configuration.opened;
    const QString suggestion = opened && opened->hidden.contains(region) ? QString() : regionLike(region);
    const QString problem = model::regionOfZone(region).isEmpty()
                                ? RuleText::tr("'%1' is not a known AWS region")
                                : RuleText::tr("'%1' is an availability zone, not a region");
    findings.add(item.ref(), u"region"_s,
                 problem.arg(region) + (suggestion.isEmpty() ? RuleText::tr("; use a name such as us-east-1")
                                                             : didYouMeanText({suggestion})));
}

void checkRegionNames(const Subject &subject, Findings &findings)
{
    for (const model::AwsRuntime *runtime : config::awsRuntimes(subject.configuration))
        checkRegionName(subject, findings, *runtime, runtime->region);
    for (const config::BuilderPtr &builder :
         subject.configuration.builders.value(config::BuilderClass::StateBackend)) {
        if (const auto *s3 = dynamic_cast<const model::S3Backend *>(builder.get());
            s3 && !s3->skipRegionValidation)
            checkRegionName(subject, findings, *s3, s3->region);
    }
}

} // namespace

QString regionLike(const QString &text)
{
    const QString ofZone = model::regionOfZone(text);
    return didYouMean(ofZone.isEmpty() ? text : ofZone, live::knownRegions()).value(0);
}

QList<Rule> regionRules()
{
    return {
        {u"runtime.unknown-region"_s, Severity::Warning, checkRegionNames},
    };
}

} // namespace csis::rules
