// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/partdrift.h"

#include "core/aws/directssh.h"

using namespace Qt::StringLiterals;

namespace csis::operations {

bool addPartDrift(StateReport &report, const RootParts &root)
{
    // The item itself is reported as missing, which says it all.
    QSet<model::ItemRef> missing;
    for (const Part &part : root.parts) {
        if (part.applied.kind()->role == deployed::ResourceKind::Role::Item && part.found && !*part.found)
            missing.insert(part.item);
    }
    bool isSame = root.hasValues && root.omitted.isEmpty() && missing.isEmpty();
    QSet<const deployed::ResourceKind *> unread;
    for (const auto &[item, applied, found] : root.parts) {
        if (missing.contains(item) || !found)
            continue;
        if (applied.hasHiddenValues())
            report.notCompared.append(u"encrypted values"_s);
        const QList<deployed::Difference> differences = applied.compare(*found, *root.runtime);
        isSame = isSame && differences.isEmpty() && !applied.hasHiddenValues();
        for (const deployed::Difference &one : differences) {
            report.drift.append({.kind = item.kind.isEmpty() ? u"builder"_s : item.kind.chopped(1),
                                 .name = item.name,
                                 .drift = u"changed"_s,
                                 .detail = one.sentence,
                                 .resource = applied.fullAddress(),
                                 .setting = one.key,
                                 .added = one.added,
                                 .root = root.root});
            for (const QString &rule : one.key == "ingress"_L1 ? one.added : QStringList())
                report.valuesInAws[item].openedPorts.append(rule.section(u' ', 0, 0));
        }
    }
    for (const Part &part : root.parts) {
        isSame = isSame && part.found;
        // One cause is named once.
        if (!part.found && part.wasAsked() &&
            std::ranges::none_of(
                report.unavailable,
                [&](const QString &line) { return line.endsWith(part.found.error().message); }) &&
            !unread.contains(part.applied.kind())) {
            unread.insert(part.applied.kind());
            report.unavailable.append(
                u"%1/%2: %3"_s.arg(part.applied.kind()->type, root.root, part.found.error().message));
        }
    }
    if (!root.omitted.isEmpty())
        report.notCompared.append(u"%1 in %2"_s.arg(root.omitted.join(u", "_s), root.root));
    if (!root.hasValues)
        report.rootsWithoutValues.append(root.root);
    return isSame;
}

bool hasLostAddress(const QList<Drift> &drift, const QString &instance)
{
    return std::ranges::any_of(drift, [&](const Drift &one) {
        return one.name == instance && one.resource.endsWith(aws::sshAddressPart) &&
               !one.setting.startsWith("tags."_L1);
    });
}

} // namespace csis::operations
