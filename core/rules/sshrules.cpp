// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What an instance needs before its SSH port may open, and what would keep its users out.
#include "core/aws/directssh.h"
#include "core/model/sshranges.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/rules/instanceviewing.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

bool opensSsh(const model::Instance &instance)
{
    return !instance.sshFrom.isEmpty();
}

// With %1 for its name. Empty if it can have the key.
QString whySshCannotOpen(const Subject &subject, const aws::InstanceView &view,
                         const model::AwsRuntime &runtime)
{
    if (view.sshFrom.size() > model::mostSshRanges)
        return RuleText::tr("Instance '%1' has more ranges under `ssh_from` than the 60 that AWS allows in a "
                            "security group. Combine them.");
    if (view.ephemeral)
        return RuleText::tr("Instance '%1' is ephemeral, so it cannot have `ssh_from`.");
    if (!view.fetchesAccounts())
        return RuleText::tr("Instance '%1' cannot have `ssh_from`, because nothing on it would turn off "
                            "passwords and revoke keys. That needs live updates, and accounts that this "
                            "project manages.");
    if (aws::viewOf(runtime).vpc.isEmpty())
        return RuleText::tr("Instance '%1' cannot have `ssh_from` while its runtime has no `networking`.");
    if (!view.internet)
        return RuleText::tr("The fixed address of `ssh_from` gives instance '%1' internet access. Set "
                            "`internet: true` as well, or remove the key.");
    if (!view.isKept()) {
        const meta::BuildRecord *build = aws::newestBuild(subject.meta, view.image, runtime.name);
        if (!build || !aws::originOf(*build).isEmpty())
            return {};
        return RuleText::tr(
            "Instance '%1' cannot launch with `ssh_from`, because its baked image accepts the "
            "keys in it until the first boot has run. Add the key after the launch.");
    }
    const meta::InstanceContents contents =
        meta::Resources(subject.meta).find(view.ref().kind, view.name).contents;
    if (!(contents.hasReconciler && contents.managesAccounts) &&
        aws::mustSecureSsh(subject.meta, *subject.configuration.instance(view.name)))
        return RuleText::tr(
            "Instance '%1' does not have the reconciler yet, which turns off passwords. Apply "
            "once without `ssh_from` while it runs.");
    return {};
}

void checkSshPrerequisites(const Subject &subject, Findings &findings)
{
    forEachView(subject, opensSsh, [&](const aws::InstanceView &view, const model::AwsRuntime &runtime) {
        if (const QString cause = whySshCannotOpen(subject, view, runtime); !cause.isEmpty())
            findings.add(view.ref(), model::sshFromKey, cause.arg(view.name));
    });
}

void checkPrivateRanges(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances) {
        const auto rangesThat = [&](bool (model::AddressRange::*test)() const) {
            QStringList ranges = instance.sshFrom;
            ranges.removeIf([&](const QString &text) {
                return !(model::AddressRange::parse(text).value_or(model::AddressRange()).*test)();
            });
            return ranges;
        };
        if (const QStringList ranges = rangesThat(&model::AddressRange::isExample); !ranges.isEmpty())
            findings.add(
                instance.ref(), model::sshFromKey,
                RuleText::tr("Nobody reaches instance '%1' from %2, because that is only an example. "
                             "Write the public range that your network has on the internet.")
                    .arg(instance.name, ranges.join(u", "_s)));
        if (const QStringList ranges = rangesThat(&model::AddressRange::isPrivate); !ranges.isEmpty())
            findings.add(instance.ref(), model::sshFromKey,
                         RuleText::tr("Nobody reaches instance '%1' from %2, because that is private. Write "
                                      "the public range that your network has on the internet.")
                             .arg(instance.name, ranges.join(u", "_s)));
    }
}

void checkRestarts(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances) {
        if (!opensSsh(instance))
            continue;
        if (instance.schedule ? !instance.schedule->hasStart() : instance.idleMinutes > 0)
            findings.add(
                instance.ref(), instance.schedule ? u"schedule"_s : u"idle_stop"_s,
                RuleText::tr("Instance '%1' stops by itself, and users without an AWS identity cannot "
                             "start it. Give its `schedule` a `start`.")
                    .arg(instance.name));
        else if (instance.idleMinutes > 0)
            findings.add(instance.ref(), u"idle_stop"_s,
                         RuleText::tr("Once instance '%1' has stopped for being idle, users without an AWS "
                                      "identity must wait for its next scheduled start. Remove `idle_stop`, "
                                      "and let the `schedule` stop it.")
                             .arg(instance.name));
    }
}

} // namespace

QList<Rule> sshRules()
{
    return {
        {u"instance.ssh-from"_s, Severity::Error, checkSshPrerequisites},
        {u"instance.ssh-private-range"_s, Severity::Warning, checkPrivateRanges},
        {u"instance.ssh-stays-stopped"_s, Severity::Warning, checkRestarts},
    };
}

} // namespace csis::rules
