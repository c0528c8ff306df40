// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A uid stays with the person whose files have it.
#include "core/aws/usagehistory.h"
#include "core/base/names.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

int unusedUidAfter(int uid, const config::Configuration &configuration, const aws::UsageHistory &history)
{
    while (!history.namesOf(QString::number(uid)).isEmpty() ||
           std::ranges::contains(configuration.users, std::optional(uid), &model::User::uid))
        ++uid;
    return uid;
}

void checkUidHistory(const Subject &subject, Findings &findings)
{
    const aws::UsageHistory history(subject.meta);
    for (const model::User &user : subject.configuration.users) {
        if (!user.uid)
            continue;
        const QStringList owners = history.namesOf(QString::number(*user.uid));
        if (owners.contains(user.name) || std::ranges::any_of(user.movedFrom, [&](const QString &name) {
                return owners.contains(safeName(name));
            }))
            continue;
        if (!owners.isEmpty())
            findings.add(
                user.ref(), u"uid"_s,
                RuleText::tr(
                    "user '%1' has the uid that was applied for '%2', and would get their files; for "
                    "the same person, add "
                    "`moved_from: [%2]`, and otherwise set `uid: %3`")
                    .arg(user.name, owners.last(),
                         QString::number(unusedUidAfter(*user.uid, subject.configuration, history))));
        for (const QString &name : user.movedFrom) {
            if (const QStringList uids = history.uidsOf(safeName(name)); !uids.isEmpty())
                findings.add(
                    user.ref(), u"moved_from"_s,
                    RuleText::tr(
                        "user '%1' has another uid than '%2' had, and would lose their files; set %3")
                        .arg(user.name, name,
                             uids.last().toInt() > 0 ? u"`uid: %1`"_s.arg(uids.last())
                                                     : RuleText::tr("the earlier `uid`")));
        }
    }
}

} // namespace

QList<Rule> uidHistoryRules()
{
    return {
        {u"user.uid-reused"_s, Severity::Error, checkUidHistory},
    };
}

} // namespace csis::rules
