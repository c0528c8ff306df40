// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/triggers.h"

#include "workers/stateless/plannedchange.h"
#include "workers/store/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {

TriggerReview reviewTriggers(const PlanView &view, const QSet<QString> &triggers)
{
    QSet<QString> retagged;
    QSet<QString> changed;
    for (const PlannedInstance &instance : view.instances) {
        const QString name = instance.address.type + u'.' + instance.address.name;
        if (triggers.contains(name) && instance.isDeclared() && instance.stands() && !instance.isNoOp())
            (changesOnlyTags(instance, changeOf(instance)) ? retagged : changed).insert(name);
    }
    TriggerReview review{retagged - changed, {}};
    if (!std::ranges::contains(view.instances, u"replace_by_triggers"_s, &PlannedInstance::actionReason))
        return review;
    for (const QString &name : retagged &changed)
        review.problems.append(
            {u"stateless.trigger"_s,
             say("Some instances of %1 only get new ownership tags, which would trigger a replacement too. "
                 "Apply the rename or import first, and the other changes afterwards.")
                 .arg(name)});
    return review;
}

} // namespace csis::stateless
