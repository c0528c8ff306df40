// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Keys that are meant to keep people or instances apart, and would not.
#include "core/aws/liveupdates.h"
#include "core/model/instancekeys.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/rules/instanceviewing.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

const aws::MountView *homeMountOf(const aws::InstanceView &view)
{
    const auto home = std::ranges::find(view.mounts, model::homeMountPoint, &aws::MountView::mountPoint);
    return home == view.mounts.end() || !home->bucket.isEmpty() ? nullptr : &*home;
}

void checkHomeQuotas(const Subject &subject, Findings &findings)
{
    forEachView(
        subject, [](const model::Instance &instance) { return instance.limits.home > 0; },
        [&](const aws::InstanceView &view, const model::AwsRuntime &) {
            if (const aws::MountView *home = homeMountOf(view); !home || home->type != "ebs"_L1)
                findings.add(
                    view.ref(), u"limits"_s,
                    (home ? RuleText::tr("The homes of %1 are on EFS, which has no quotas. Remove "
                                         "`home` from `limits`, or give the instance a volume as its `home`.")
                          : RuleText::tr(
                                "The homes of %1 are on its root volume, which has no quotas. "
                                "Remove `home` from `limits`, or give the instance a volume as its `home`."))
                        .arg(view.name));
        });
}

void checkReadOnlyMounts(const Subject &subject, Findings &findings)
{
    const auto hasAny = [](const model::Instance &instance) {
        return std::ranges::any_of(instance.storages, &model::StorageMapping::isReadOnly);
    };
    forEachView(subject, hasAny, [&](const aws::InstanceView &view, const model::AwsRuntime &) {
        const model::Instance &instance = *subject.configuration.instance(view.name);
        for (const aws::MountView &mount : view.mounts) {
            if (!mount.isReadOnly)
                continue;
            const yaml::Node key =
                std::ranges::find(instance.storages, mount.storage, &model::StorageMapping::storage)
                    ->node.find(u"read_only");
            const auto reject = [&](const QString &sentence) {
                findings.add(instance, key, sentence.arg(mount.storage));
            };
            if (&mount == homeMountOf(view))
                reject(RuleText::tr("%1 holds the homes, so it cannot be read-only. Remove the key."));
            else if (!mount.bucket.isEmpty() &&
                     std::ranges::any_of(view.access.write, [&](const QString &url) {
                         return model::s3Location(url).section(u'/', 0, 0) == mount.bucket;
                     }))
                reject(RuleText::tr(
                    "`access.write` also has the bucket of %1, so it would stay writable. Remove it there."));
            else if (mount.bucket.isEmpty() && !view.isLive)
                reject(RuleText::tr("%1 can be mounted read-only only with live updates, which this instance "
                                    "lacks. Turn them on, or remove the key."));
        }
    });
}

// Root on one instance can write to any home on a file system that it reaches, and so log in as its owner.
void checkSharedSudo(const Subject &subject, Findings &findings)
{
    const config::Configuration &project = subject.configuration;
    if (std::ranges::all_of(project.instances,
                            [](const model::Instance &one) { return one.admins.isEmpty(); }))
        return;
    QList<aws::InstanceView> views;
    forEachView(
        subject, [](const model::Instance &) { return true; },
        [&](const aws::InstanceView &view, const model::AwsRuntime &) { views.append(view); });
    const auto hasSudo = [](const aws::InstanceView &view, const QString &name) {
        return view.firstBoot &&
               std::ranges::any_of(view.firstBoot->accounts.logins,
                                   [&](const aws::Login &login) { return login.sudo && login.name == name; });
    };
    for (const aws::InstanceView &view : std::as_const(views)) {
        for (const QString &name : view.admins) {
            const auto other = std::ranges::find_if(views, [&](const aws::InstanceView &one) {
                const aws::MountView *home = homeMountOf(one);
                return home && home->type == "efs"_L1 && hasSudo(view, name) && !hasSudo(one, name) &&
                       (!home->joinsSecurityGroup ||
                        std::ranges::contains(view.mounts, home->storage, &aws::MountView::storage));
            });
            if (other != views.end())
                findings.add(
                    view.ref(), u"admins"_s,
                    RuleText::tr(
                        "With sudo on %1, %2 could change the homes on %3 and log in to %4 as anyone. "
                        "Give %4 a `home` that %1 cannot reach, or list %2 under its `admins` too.")
                        .arg(view.name, name, homeMountOf(*other)->storage, other->name));
        }
    }
}

void checkUnfilteredInstances(const Subject &subject, Findings &findings)
{
    if (aws::everyRuntimeHasLiveUpdates(subject.configuration))
        return;
    forEachView(
        subject, [](const model::Instance &instance) { return !instance.ephemeral; },
        [&](const aws::InstanceView &view, const model::AwsRuntime &) {
            if (!view.isLive && view.firstBoot && view.firstBoot->bakedAdmin.isEmpty() &&
                !view.filters.isEmpty())
                findings.add(
                    view.ref(), u"name"_s,
                    RuleText::tr(
                        "Without live updates, the users of %1 can read its `userdata` and act as root on "
                        "EFS. Turn live updates on, unless you trust each of them with that.")
                        .arg(view.name));
        });
}

} // namespace

QList<Rule> separationRules()
{
    return {
        {u"instance.no-quotas"_s, Severity::Error, checkHomeQuotas},
        {u"instance.read-only"_s, Severity::Error, checkReadOnlyMounts},
        {u"instance.shared-sudo"_s, Severity::Error, checkSharedSudo},
        {u"instance.unfiltered"_s, Severity::Warning, checkUnfilteredInstances},
    };
}

} // namespace csis::rules
