// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/settingsdrift.h"

#include "core/aws/settingstable.h"

using namespace Qt::StringLiterals;

namespace csis::operations {

bool isUnmanagedTag(const model::AwsRuntime &runtime, const QString &key)
{
    return key.startsWith("aws:"_L1) || key.startsWith("tofu-"_L1) || aws::ignoresTag(runtime, key);
}

SettingsDrift compareWithApplied(const meta::ResourceRecord &record, const model::Builder &builder,
                                 const model::AwsRuntime &runtime, const QMap<QString, QString> &settings,
                                 const live::AwsTags &tags)
{
    if (record.settings.isEmpty() && record.tags.isEmpty())
        return {{}, {u"the settings and tags"_s}};
    SettingsDrift drift;
    const auto compare = [&](const QString &what, const QString &applied, const QString &actual) {
        if (applied.isEmpty())
            drift.skipped.append(what);
        else if (actual != applied)
            drift.differences.append(u"%1 is '%2' in AWS, but '%3' was applied"_s.arg(what, actual, applied));
    };
    const auto *storage = dynamic_cast<const model::StorageBuilder *>(&builder);
    for (const auto &[key, applied] : record.settings.asKeyValueRange()) {
        const auto isOnlyRecorded = [&](const auto &row) {
            return row.key == key && row.tracking == aws::Tracking::Recorded;
        };
        if (storage ? std::ranges::none_of(aws::storageSettings(storage->traits().kind), isOnlyRecorded)
                    : std::ranges::none_of(aws::instanceSettings(), isOnlyRecorded))
            compare(key, settings.contains(key) ? applied : QString(), settings.value(key));
    }
    for (const auto &[key, applied] : record.tags.asKeyValueRange()) {
        if (isUnmanagedTag(runtime, key))
            continue;
        if (tags.contains(key))
            compare(u"tag "_s + key, applied, tags.value(key));
        else
            drift.differences.append(u"tag %1 was removed"_s.arg(key));
    }
    for (const QString &key : tags.keys()) {
        if (!record.tags.contains(key) && !isUnmanagedTag(runtime, key))
            drift.differences.append(
                u"tag %1 was added; the next apply removes it unless it is in the runtime's `ignore_tags`"_s
                    .arg(key));
    }
    return drift;
}

} // namespace csis::operations
