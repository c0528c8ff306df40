// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The snapshots and AMIs that an apply would start from, by what the account answered.
#include "core/base/remedies.h"
#include "core/lifecycle/launchsources.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/rules/ruletext.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

QList<lifecycle::LaunchSource> absentSourcesOf(const Subject &subject, const QString &kind)
{
    if (!subject.account || subject.account->absentSources.isEmpty())
        return {};
    QList<lifecycle::LaunchSource> sources = lifecycle::launchSources(subject.configuration, subject.meta);
    sources.removeIf([&](const lifecycle::LaunchSource &one) {
        return one.item.kind != kind ||
               !subject.account->absentSources.value(one.runtime).value_or(QStringList()).contains(one.id);
    });
    return sources;
}

void checkSnapshotsExist(const Subject &subject, Findings &findings)
{
    for (const lifecycle::LaunchSource &source : absentSourcesOf(subject, u"storages"_s)) {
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
    for (const lifecycle::LaunchSource &source : absentSourcesOf(subject, u"instances"_s)) {
        const QString &image = subject.configuration.instance(source.item.name)->image;
        const QString cause =
            RuleText::tr("Instance '%1' would boot %2, which is not available to the account in "
                         "this region.")
                .arg(source.item.name, source.id);
        if (!source.isRecorded) {
            findings.add(source.item, u"image"_s,
                         cause + u' ' + RuleText::tr("Give image '%1' another `ami_id`.").arg(image));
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
    for (const auto &[runtime, absent] : subject.account->absentSources.asKeyValueRange()) {
        if (const model::Builder *builder =
                subject.configuration.builder(config::BuilderClass::Runtime, runtime);
            builder && !absent)
            findings.add(builder->ref(), u"region"_s,
                         RuleText::tr("Not checked: whether the snapshots and AMIs exist (%1)")
                             .arg(absent.error().message));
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
