// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Ignored tags.
#include "core/aws/place.h"
#include "core/config/runtimes.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/rules/schedulerules.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkIgnoredTagsOf(const Subject &subject, Findings &findings, const model::AwsRuntime &runtime)
{
    const config::Configuration &configuration = subject.configuration;
    for (const QString &key :
         {u"Name"_s, u"csis_config"_s, u"csis_backup"_s, u"csis_schedule"_s, u"csis_policy"_s,
          u"csis:group"_s, u"tofu-estate"_s, u"tofu-address"_s, u"tofu-slot"_s}) {
        if (aws::ignoresTag(runtime, key)) {
            findings.add(runtime.ref(), u"ignore_tags"_s,
                         RuleText::tr("runtime '%1': `ignore_tags` covers the tag %2, which CSIS Studio "
                                      "manages; use a longer prefix or exact keys")
                             .arg(runtime.name, key));
            findings.rewordForSingleFile(RuleText::tr(
                "`ignore_tags` covers a tag that this project sets. Use a longer prefix, or other keys."));
            return;
        }
    }
    const auto check = [&](const model::Item &item, const model::Tags &tags, const model::Builder *builder) {
        for (const QString &key : tags.keys()) {
            if (aws::ignoresTag(runtime, key) && builder &&
                aws::runtimeOf(configuration, *builder) == &runtime) {
                findings.add(item.ref(), u"tags"_s,
                             RuleText::tr("'%1' declares the tag %2, which runtime '%3' ignores; remove it "
                                          "from `tags` or from `ignore_tags`")
                                 .arg(item.name, key, runtime.name));
                findings.rewordForSingleFile(RuleText::tr("`ignore_tags` covers a tag that this project "
                                                          "sets. Use a longer prefix, or other keys."));
            }
        }
    };
    for (const model::Instance &instance : configuration.instances)
        check(instance, instance.tags, configuration.builder(config::BuilderClass::Instance, instance.type));
    for (const Facts::Owner &owner : subject.facts->owners()) {
        if (const auto *builder = dynamic_cast<const model::AwsStorageBuilder *>(owner.builder))
            check(*builder, builder->variableTags, builder);
        for (const model::Storage *storage : owner.storages)
            check(*storage, storage->tags, owner.builder);
    }
}

void checkIgnoredTags(const Subject &subject, Findings &findings)
{
    for (const model::AwsRuntime *runtime : config::awsRuntimes(subject.configuration)) {
        if (!runtime->ignoreTags.isEmpty())
            checkIgnoredTagsOf(subject, findings, *runtime);
    }
}

} // namespace

QList<Rule> operationRules()
{
    return {
        {u"instance.schedule"_s, Severity::Error, checkSchedules},
        {u"tags.ignored"_s, Severity::Error, checkIgnoredTags},
    };
}

} // namespace csis::rules
