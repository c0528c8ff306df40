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
    // clang-format off
    return {
        {u"instance.pending"_s, u"A launched instance lacks declared accounts or file systems"_s, Severity::Warning, checkPendingUpdates,
         u"An instance keeps its accounts until it is updated, so someone who was removed can still log in. With live updates, "
         "this is a warning only if access is yet to be revoked."_s,
         u"Set `config.live_updates: true` and apply while the instance is running, or replace the instance."_s, {}, {}, true},
    };
    // clang-format on
}

} // namespace csis::rules
