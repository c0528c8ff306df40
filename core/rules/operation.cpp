// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Schedules and ignored tags.
#include "core/aws/place.h"
#include "core/config/runtimes.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"

#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// Qt's table of Windows zones is built in, so this reads no file. It lacks a few aliases and new zones.
bool isKnownTimeZone(const QString &name)
{
    return name == "UTC"_L1 || !QTimeZone::ianaIdToWindowsId(name.toUtf8()).isEmpty();
}

void checkSchedule(Findings &findings, const model::Instance &instance, const model::Schedule &schedule)
{
    const auto add = [&](const QString &key, const QString &problem) -> Diagnostic & {
        return findings.add(instance.ref(), key,
                            RuleText::tr("instance '%1': %2").arg(instance.name, problem));
    };
    if (schedule.start.rightJustified(5, u'0') == schedule.stop.rightJustified(5, u'0'))
        add(u"schedule"_s, RuleText::tr("a schedule needs `start`, `stop`, or both with different times"));
    for (const QString &day : schedule.days) {
        if (!model::weekdays().contains(day))
            add(u"schedule.days"_s, RuleText::tr("'%1' is not a day; use %2, or a range such as mon-fri")
                                        .arg(day, model::weekdays().join(u", "_s)));
    }
    if (schedule.days.isEmpty() && instance.node.find(u"schedule").find(u"days").isSequence())
        add(u"schedule.days"_s, RuleText::tr("`days` is empty; name a day, or remove the key for every day"));
    if (!schedule.timeZone.isEmpty() && !isKnownTimeZone(schedule.timeZone))
        add(u"schedule.time_zone"_s,
            RuleText::tr("'%1' is not a known time zone; use an IANA name such as Europe/Berlin")
                .arg(schedule.timeZone))
            .severity = schedule.timeZone.contains(u'/') ? Severity::Warning : Severity::Error;
}

void checkSchedules(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances) {
        if (instance.schedule)
            checkSchedule(findings, instance, *instance.schedule);
    }
}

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
