// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/foreigntags.h"

#include <QCoreApplication>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

QStringList tagKeysIn(const QJsonValue &resource)
{
    return resource["tags_all"_L1].toObject().keys() + resource["tags"_L1].toObject().keys();
}

} // namespace

QStringList foreignTagNotes(const gate::DetailedPlan &plan)
{
    QHash<QString, QJsonValue> applied;
    for (const gate::ResourceChange &change : plan.drift)
        applied.insert(change.address, change.before);
    QMap<QString, QStringList> owners;
    const auto compare = [&](const QString &owner, const QJsonValue &inState, const QJsonValue &now,
                             const QJsonValue &planned) {
        const QStringList ours = tagKeysIn(inState) + tagKeysIn(planned);
        for (const QString &key : tagKeysIn(now)) {
            if (!ours.contains(key) && !key.startsWith("csis_"_L1) && !owners[key].contains(owner))
                owners[key].append(owner);
        }
    };
    const auto root = [](const QJsonValue &instance) {
        return QJsonObject{{u"tags"_s, instance["root_block_device"_L1][0]["tags"_L1]}};
    };
    for (const gate::ResourceChange &change : plan.resources) {
        if (!change.isCurrent() || !change.after.isObject())
            continue;
        const QJsonValue inState = applied.value(change.address, change.before);
        const QString name = change.before["tags"_L1]["Name"_L1].toString(change.priorId());
        compare(name, inState, change.before, change.after);
        compare(change.before["root_block_device"_L1][0]["volume_id"_L1].toString(), root(inState),
                root(change.before), root(change.after));
    }
    QStringList notes;
    for (const auto &[key, names] : owners.asKeyValueRange())
        notes.append(QCoreApplication::translate("csis::operations",
                                                 "This apply removes the tag %1, which the project does not "
                                                 "declare, from %2. To keep it, add it to `ignore_tags`.")
                         .arg(key, names.join(u", "_s)));
    return notes;
}

} // namespace csis::operations
