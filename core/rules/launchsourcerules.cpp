// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The snapshots and AMIs that an apply would start from, by what the account answered.
#include "core/base/remedies.h"
#include "core/lifecycle/launchsources.h"
#include "core/live/readiness.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/rules/ruletext.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// Each with the architecture that it has, or with nothing if it does not exist.
QList<std::pair<lifecycle::LaunchSource, QString>> unusableSourcesOf(const Subject &subject,
                                                                     const QString &kind)
{
    if (!subject.account || subject.account->unusableSources.isEmpty())
        return {};
    QList<std::pair<lifecycle::LaunchSource, QString>> sources;
    for (const lifecycle::LaunchSource &one : lifecycle::launchSources(subject.configuration, subject.meta)) {
        const live::UnusableSources unusable =
            subject.account->unusableSources.value(one.runtime).value_or(live::UnusableSources());
        const QString architecture = unusable.value(one.id);
        const bool fits =
            !architecture.isEmpty() && (one.architecture.isEmpty() || one.architecture == architecture);
        if (one.item.kind == kind && unusable.contains(one.id) && !fits)
            sources.append({one, architecture});
    }
    return sources;
}

void checkSnapshotsExist(const Subject &subject, Findings &findings)
{
    for (const auto &[source, architecture] : unusableSourcesOf(subject, u"storages"_s)) {
        const bool rollsBack = !subject.configuration.storage(source.item.name)->replacesVolume.isEmpty();
        const QString cause =
            RuleText::tr("The account has no snapshot %1 in this region. It may be deleted, or "
                         "from a rehearsal in the sandbox.")
                .arg(source.id);
        const QString fix =
            rollsBack ? RuleText::tr("Remove `snapshot_id` and `replaces_volume` from storage '%1'.")
                      : RuleText::tr("Name another, or remove `snapshot_id` to create storage '%1' empty.");
        const QString message = cause + u' ' + fix.arg(source.item.name);
        findings.add(source.item, u"snapshot_id"_s, message).advice = {
            message, {Remedies::listSnapshots(rollsBack ? source.item.name : QString())}};
    }
}

void checkAmisExist(const Subject &subject, Findings &findings)
{
    for (const auto &[source, architecture] : unusableSourcesOf(subject, u"instances"_s)) {
        const model::Instance &instance = *subject.configuration.instance(source.item.name);
        const QString &image = instance.image;
        if (!architecture.isEmpty()) {
            findings.add(
                source.item, u"image"_s,
                RuleText::tr(
                    "The AMI of instance '%1' is for %2, but its type is for %3. Choose another AMI or "
                    "another `machine_type`.")
                    .arg(instance.name, architecture, source.architecture));
            continue;
        }
        const QString cause =
            RuleText::tr("Instance '%1' would boot %2, which is not available to the account in "
                         "this region.")
                .arg(source.item.name, source.id);
        if (!source.isRecorded) {
            findings.add(source.item, u"image"_s,
                         cause + u' ' +
                             (subject.configuration.isSingleFile
                                  ? RuleText::tr("Correct its `image`. Each region has its own AMI IDs.")
                              : source.id.startsWith(u'/')
                                  ? RuleText::tr("Give image '%1' another `ssm_parameter`.").arg(image)
                                  : RuleText::tr("Give image '%1' another `ami_id`.").arg(image)));
            continue;
        }
        const Remedy upgrade = subject.meta.pins.instances.contains(source.item.name)
                                   ? Remedies::upgradeImage(source.item.name)
                                   : Remedies::upgradeParent(image);
        findings.advise(source.item, u"image"_s, {cause, {upgrade}});
    }
}

void noteUncheckedSources(const Subject &subject, Findings &findings)
{
    if (!subject.account)
        return;
    for (const auto &[runtime, absent] : subject.account->unusableSources.asKeyValueRange()) {
        if (const model::Builder *builder =
                subject.configuration.builder(config::BuilderClass::Runtime, runtime);
            builder && !absent)
            findings
                .add(builder->ref(), u"region"_s,
                     RuleText::tr("Not checked: whether the snapshots and AMIs exist (%1)")
                         .arg(absent.error().message))
                .advice.sentence =
                live::Readiness{.unchecked = {RuleText::tr("whether the snapshots and AMIs exist")},
                                .causes = {absent.error().message}}
                    .uncheckedSentence();
    }
}

} // namespace

QList<Rule> launchSourceRules()
{
    return {{u"account.snapshot"_s, Severity::Error, checkSnapshotsExist},
            {u"account.ami"_s, Severity::Error, checkAmisExist},
            {u"account.sources-unchecked"_s, Severity::Info, noteUncheckedSources}};
}

} // namespace csis::rules
