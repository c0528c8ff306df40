// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What running instances lack of the configuration.
#include "core/lifecycle/instanceupdates.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkPendingUpdates(const Subject &subject, Findings &findings)
{
    if (subject.meta.instanceState.isEmpty())
        return;
    for (const lifecycle::PendingUpdate &update :
         lifecycle::InstanceUpdates(subject.configuration, subject.meta).pending()) {
        Diagnostic &found = findings.add({u"instances"_s, update.instance}, u"name"_s,
                                         lifecycle::InstanceUpdates::describe(update));
        found.arguments = {{u"instance"_s, update.instance}};
        if (update.isLive && update.revoked.isEmpty())
            found.severity = Severity::Info;
    }
}

} // namespace

QList<Rule> pendingUpdateRules()
{
    return {
        {u"instance.pending"_s, Severity::Warning, checkPendingUpdates},
    };
}

} // namespace csis::rules
