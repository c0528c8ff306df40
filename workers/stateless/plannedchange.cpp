// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/plannedchange.h"

#include "core/aws/policytag.h"
using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QString verbOf(const PlannedInstance &instance)
{
    const bool destroys = instance.destroys();
    if (instance.actions.contains("create"_L1))
        return destroys ? u"replace"_s : u"create"_s;
    return destroys ? u"destroy"_s : instance.actions.value(0);
}

} // namespace

events::EstateChange changeOf(const PlannedInstance &instance)
{
    const QList<gate::Attribute> differing = gate::attributesOf(instance.entry);
    QList<gate::Attribute> shown = differing;
    shown.removeIf([&](const gate::Attribute &one) {
        // The provider repeats a resource's own tags among all of them.
        if (one.path.startsWith("tags_all."_L1) &&
            std::ranges::contains(differing, QString("tags."_L1 + one.path.sliced(9)),
                                  &gate::Attribute::path))
            return true;
        // With any update, the provider turns some empty strings into null and recomputes template versions.
        return one.unknown
                   ? instance.address.type == "aws_launch_template"_L1 && one.path == "latest_version"_L1
                   : !one.sensitive && !one.replaces && one.before.isEmpty() && one.after.isEmpty() &&
                         !one.path.startsWith("tag"_L1);
    });
    return {instance.address.text(),  instance.before["id"_L1].toString(),
            verbOf(instance),         shown,
            instance.previousAddress, instance.entry.isDeposed};
}

bool changesOnlyTags(const PlannedInstance &instance, const events::EstateChange &change)
{
    const auto isOwnershipTag = [&instance](const gate::Attribute &one) {
        if (one.path.section(u'[', 0, 0) == "tag"_L1)
            return ownTagBlocks(instance.before) == ownTagBlocks(instance.after);
        const QString key = one.path.section(u'.', 1);
        return (one.path.startsWith("tags."_L1) || one.path.startsWith("tags_all."_L1)) &&
               (isMarkerTag(key) || key == aws::policyTag);
    };
    return (change.action == "update"_L1 || change.action == "no-op"_L1) &&
           std::ranges::all_of(change.attributes, isOwnershipTag);
}

} // namespace csis::stateless
