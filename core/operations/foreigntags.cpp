// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/foreigntags.h"
#include "core/meta/resources.h"

#include <QCoreApplication>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

QStringList tagKeysIn(const QJsonValue &resource)
{
    return resource["tags_all"_L1].toObject().keys() + resource["tags"_L1].toObject().keys();
}

// The state cannot tell, because it also has a tag that something added during the last apply.
bool wasDeclared(const meta::MetaState &meta, const QString &key)
{
    const auto hasIt = [&](const QString &kind, const QString &name) {
        const meta::ResourceRecord record = meta::Resources(meta).find(kind, name);
        return record.tags.contains(key) && !record.moduleTags.contains(key);
    };
    return std::ranges::any_of(meta.storageState.keys(), std::bind_front(hasIt, u"storages"_s)) ||
           std::ranges::any_of(meta.launchParams.keys(), std::bind_front(hasIt, u"instances"_s));
}

} // namespace

QStringList foreignTagNotes(const gate::DetailedPlan &plan, const meta::MetaState &meta)
{
    QMap<QString, QStringList> owners;
    const auto compare = [&](const QString &owner, const QJsonValue &now, const QJsonValue &planned) {
        const QStringList ours = tagKeysIn(planned);
        for (const QString &key : tagKeysIn(now)) {
            if (!ours.contains(key) && !key.startsWith("csis"_L1) && !key.startsWith("tofu-"_L1) &&
                !owners[key].contains(owner))
                owners[key].append(owner);
        }
    };
    const auto root = [](const QJsonValue &instance) {
        return QJsonObject{{u"tags"_s, instance["root_block_device"_L1][0]["tags"_L1]}};
    };
    for (const gate::ResourceChange &change : plan.resources) {
        if (!change.isCurrent() || !change.after.isObject() || change.afterUnknown["tags"_L1] == true)
            continue;
        const QString name = change.before["tags"_L1]["Name"_L1].toString(change.priorId());
        compare(name, change.before, change.after);
        compare(change.before["root_block_device"_L1][0]["volume_id"_L1].toString(), root(change.before),
                root(change.after));
    }
    owners.removeIf([&](const auto &tag) { return wasDeclared(meta, tag.key()); });
    QStringList notes;
    for (const auto &[key, names] : owners.asKeyValueRange())
        notes.append(QCoreApplication::translate("csis::operations",
                                                 "This apply removes the tag %1, which the project does not "
                                                 "declare, from %2. To keep it, add it to `ignore_tags`.")
                         .arg(key, names.join(u", "_s)));
    return notes;
}

QList<events::Note> lostRootTagNotes(const gate::DetailedPlan &plan)
{
    QList<events::Note> notes;
    for (const gate::ResourceChange &change : plan.resources) {
        const QJsonValue now = change.before["root_block_device"_L1][0];
        if (!change.isCurrent() || change.destroys() || !now["tags_all"_L1].isObject())
            continue;
        const QJsonObject planned = change.after["root_block_device"_L1][0]["tags"_L1].toObject();
        QStringList keys = planned.keys();
        keys.removeIf([&](const QString &key) {
            return now["tags"_L1][key] != planned[key] || !now["tags_all"_L1][key].isUndefined();
        });
        if (!keys.isEmpty())
            notes.append(events::makeNote(
                events::Notice::RootTagsLost,
                QCoreApplication::translate(
                    "csis::operations", "These tags were deleted from the root volume %1 of %2: %3. The AWS "
                                        "provider cannot put them back, so add them in the AWS console.")
                    .arg(now["volume_id"_L1].toString(),
                         change.before["tags"_L1]["Name"_L1].toString(change.priorId()),
                         keys.join(u", "_s))));
    }
    return notes;
}

} // namespace csis::operations
