// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/settingsdrift.h"

#include "core/aws/recordedsettings.h"
#include "core/aws/settingstable.h"
#include "core/operations/drifttext.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

QMap<QString, QString> checkedSettings(const auto &rows, const meta::ResourceRecord &record)
{
    QMap<QString, QString> checked;
    for (const auto &row : rows) {
        for (const auto &tracked : row.tracked) {
            if (const QString value = record.settings.value(tracked.key, unsetValue);
                tracked.checksDrift && value != unsetValue)
                checked.insert(tracked.key, record.unconfirmed.contains(tracked.key) ? QString() : value);
        }
    }
    return checked;
}

} // namespace

SettingsDrift compareWithApplied(const meta::ResourceRecord &record, const model::Builder &builder,
                                 const model::AwsRuntime &runtime, const QMap<QString, QString> &settings,
                                 const live::AwsTags &tags)
{
    const auto *storage = dynamic_cast<const model::StorageBuilder *>(&builder);
    const QMap<QString, QString> checked =
        storage ? checkedSettings(aws::storageSettings(storage->traits().kind), record)
                : checkedSettings(aws::instanceSettings(), record);
    if (checked.isEmpty() && record.tags.isEmpty())
        return {{}, {u"the settings and tags"_s}};
    SettingsDrift drift;
    const auto compare = [&](const QString &key, const QString &what, const QString &applied,
                             const QString &actual) {
        if (applied.isEmpty() || aws::hasEncryptedPart(applied))
            drift.skipped.append(what);
        else if (actual != applied)
            drift.differences.append(
                {key, DriftText::tr("%1 is '%2' in AWS, but '%3' was applied").arg(what, actual, applied)});
        return !drift.skipped.contains(what) && actual != applied;
    };
    for (const auto &[key, applied] : checked.asKeyValueRange()) {
        if (compare(key, key, settings.contains(key) ? applied : QString(), settings.value(key)) &&
            key == "machine_type"_L1)
            drift.actual.machineType = settings.value(key);
    }
    if (record.unconfirmed.contains("tags"_L1)) {
        drift.skipped.append(u"the tags"_s);
        return drift;
    }
    for (const auto &[key, applied] : record.tags.asKeyValueRange()) {
        if (aws::isUnmanagedTag(runtime, key))
            continue;
        if (!tags.contains(key)) {
            drift.differences.append({u"tags."_s + key, DriftText::tr("tag %1 was removed").arg(key)});
            drift.actual.tags.insert(key, std::nullopt);
        } else if (compare(u"tags."_s + key, u"tag "_s + key, applied, tags.value(key))) {
            drift.actual.tags.insert(key, tags.value(key));
        }
    }
    for (const QString &key : tags.keys()) {
        if (record.tags.contains(key) || aws::isUnmanagedTag(runtime, key))
            continue;
        drift.actual.tags.insert(key, tags.value(key));
        drift.differences.append(
            {u"tags."_s + key,
             DriftText::tr(
                 "tag %1 was added; the next apply removes it unless it is in the runtime's `ignore_tags`")
                 .arg(key)});
    }
    return drift;
}

} // namespace csis::operations
