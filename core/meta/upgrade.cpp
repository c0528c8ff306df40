// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/upgrade.h"

using namespace Qt::StringLiterals;

namespace csis::meta {
namespace {

// What is encrypted in one file stays so in another.
void fillSetting(ResourceRecord &record, const QString &key, const yaml::Record &value)
{
    if (const QString text = value.marker().isEmpty() ? value.text() : value.marker();
        !text.isEmpty() && record.settings.value(key).isEmpty())
        record.settings.insert(key, text);
}

// Formats 1 to 4 had only some of the settings, and in other places.
void upgradeStorage(ResourceRecord &record, const yaml::Record &entry, const StorageRecord &state)
{
    for (const QString &key : {u"size"_s, u"encrypted"_s, u"performance_mode"_s, u"bucket_name"_s})
        fillSetting(record, key, state.raw[u"facts"_s][key]);
    fillSetting(record, u"share_mode"_s, entry[u"share_mode"_s]);
    if (record.tags.contains(u"csis_backup"_s))
        fillSetting(record, u"backup"_s, true);
}

void upgradeInstance(ResourceRecord &record, const LaunchParameters &launch)
{
    fillSetting(record, u"machine_type"_s, launch.raw[u"machine_type"_s]);
    fillSetting(record, u"ami"_s, launch.build);
    if (!record.tags.isEmpty())
        fillSetting(record, u"internet"_s, record.tags.contains(u"csis_internet"_s));
}

// Formats 1 to 3 had the project's ID only as a tag.
void upgradeRoot(AppliedRoot &root, const QString &name, const DecodedFiles &records)
{
    for (const auto &section : records.resources) {
        for (const auto &[source, record] : section) {
            if (root.project.isEmpty() && record.root == name && !record.retained) {
                root.project = record.tags.value(u"csis_config"_s);
                root.isProjectFromTags = !root.project.isEmpty();
            }
        }
    }
}

} // namespace

void upgrade(DecodedFiles &records, const MetaState &meta)
{
    for (const auto &[name, state] : meta.storageState.asKeyValueRange()) {
        auto &[source, record] = records.resources[u"storages"_s][name];
        upgradeStorage(record, source, state);
    }
    for (const auto &[name, launch] : meta.launchParams.asKeyValueRange()) {
        if (launch.launched)
            upgradeInstance(records.resources[u"instances"_s][name].value, launch);
    }
    for (const auto &[name, root] : records.applied.value.asKeyValueRange())
        upgradeRoot(root, name, records);
}

} // namespace csis::meta
