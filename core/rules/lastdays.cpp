// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A user's `until` that is no day, or that an instance would not enforce.
#include "core/aws/liveupdates.h"
#include "core/meta/resources.h"
#include "core/model/lastday.h"
#include "core/pending/changetext.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/rules/instanceviewing.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkLastDayValues(const Subject &subject, Findings &findings)
{
    for (const model::User &user : subject.configuration.users) {
        const yaml::Node written = user.node.find(u"until");
        if (user.until.isValid() || written.isMissing() || written.isNull())
            continue;
        const QString text = written.isScalar() ? written.text() : u"[]"_s;
        if (const Result<QDate> day = model::LastDay::parse(text); !day)
            findings
                .add(user.ref(), u"until"_s,
                     RuleText::tr("user '%1': `until` is not a day. %2").arg(user.name, day.error().message))
                .severity = user.isEnabled ? Severity::Error : Severity::Warning;
    }
}

/// For each user, the instances on which a last day has no effect.
struct UnenforcedDays
{
    QMap<QString, QStringList> withoutLiveUpdates;
    QMap<QString, QStringList> withForeignAccounts;
};

UnenforcedDays findUnenforcedDays(const Subject &subject)
{
    const config::Configuration &project = subject.configuration;
    const meta::Resources resources(subject.meta);
    UnenforcedDays found;
    forEachView(
        subject, [](const model::Instance &instance) { return !instance.ephemeral; },
        [&](const aws::InstanceView &view, const model::AwsRuntime &) {
            const bool isManaged = view.firstBoot && !view.firstBoot->accounts.group.isEmpty();
            if (isManaged) {
                for (const aws::Login &login : view.firstBoot->accounts.logins) {
                    if (!view.isLive && login.until.isValid())
                        found.withoutLiveUpdates[login.name].append(view.name);
                }
            }
            const model::Group *group = project.group(view.group);
            const bool keepsManagedAccounts =
                !view.firstBoot && view.isLive &&
                resources.record()[view.ref().kind][view.name][u"contents"_s].has(u"accounts"_s);
            if (!group || keepsManagedAccounts)
                return;
            for (const model::User &user : project.users) {
                if (user.until.isValid() && user.isEnabled && (!isManaged || user.managed == false) &&
                    (group->members.contains(user.name) || group->admins.contains(user.name)))
                    found.withForeignAccounts[user.name].append(view.name);
            }
        });
    return found;
}

void checkLastDayEnforcement(const Subject &subject, Findings &findings)
{
    const QList<model::User> &users = subject.configuration.users;
    if (std::ranges::none_of(users, [](const model::User &user) { return user.until.isValid(); }))
        return;
    const UnenforcedDays found = findUnenforcedDays(subject);
    for (const auto &[name, instances] : found.withoutLiveUpdates.asKeyValueRange()) {
        findings.add({u"users"_s, name}, u"until"_s,
                     RuleText::tr("user '%1': nothing would end the login on %2; `until` needs "
                                  "`config.live_updates: true` and `session_mechanism: ssm`")
                         .arg(name, pending::ChangeText::list(instances)));
        findings.rewordForSingleFile(
            RuleText::tr("`%1` needs live updates. Remove `live_updates` under `config`.").arg(u"until"_s));
    }
    for (const auto &[name, instances] : found.withForeignAccounts.asKeyValueRange())
        findings
            .add(
                {u"users"_s, name}, u"until"_s,
                RuleText::tr("user '%1': `until` does not end the login on %2, because this project does not "
                             "manage that account; end it in the AMI or in the identity system")
                    .arg(name, pending::ChangeText::list(instances)))
            .severity = Severity::Warning;
}

} // namespace

QList<Rule> lastDayRules()
{
    return {{u"user.until"_s, Severity::Error, checkLastDayValues},
            {u"user.until-not-enforced"_s, Severity::Error, checkLastDayEnforcement}};
}

} // namespace csis::rules
