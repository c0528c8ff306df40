// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/recordedentry.h"

#include "core/aws/addresses.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/resources.h"
#include "core/model/registry.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

yaml::Record mountRecord(const meta::LaunchMount &mount)
{
    return yaml::Record::Map{{u"name"_s, mount.storage}, {u"mount_point"_s, mount.mountPoint}};
}

QString withNameFirst(yaml::Record entry)
{
    const QByteArray name = yaml::writeField(u"name"_s, entry[u"name"_s], 0);
    entry.remove(u"name"_s);
    return QString::fromUtf8(name + (entry.map().empty() ? QByteArray() : yaml::writeRecord(entry)))
        .chopped(1);
}

} // namespace

QString mountEntry(const meta::LaunchMount &mount)
{
    return withNameFirst(mountRecord(mount));
}

QString recordedEntry(const meta::MetaState &meta, const model::ItemRef &item)
{
    const meta::ResourceRecord record = meta::Resources(meta).find(item.kind, item.name);
    yaml::Record entry;
    const auto add = [&](const QString &key, const yaml::Record &value) {
        const bool isSet = value.isText() ? !value.text().isEmpty()
                                          : value.boolean() || !value.list().empty() || !value.map().empty();
        if (const schema::Field *field = model::itemKind(item.kind)->field(key); field && isSet)
            entry.set(key, field->type == schema::FieldType::Integer ? yaml::Record(value.integer()) : value);
    };
    add(u"name"_s, item.name);
    add(u"type"_s, lifecycle::recordedRoot(meta, item));
    add(u"protect"_s, record.protect);
    add(u"on_remove"_s, record.retain ? u"retain"_s : QString());
    add(u"final_snapshot"_s, record.finalSnapshot);
    for (const auto &[key, value] : record.settings.asKeyValueRange())
        add(key, value);
    yaml::Record tags;
    for (const auto &[key, value] : record.tags.asKeyValueRange()) {
        if (!key.startsWith("csis_"_L1) && !value.isEmpty() && (key != "Name"_L1 || value != item.name))
            tags.set(key, value);
    }
    add(u"tags"_s, tags);
    if (item.kind == aws::storagesKind) {
        const meta::StorageRecord state = meta.storageState.value(item.name);
        add(u"groups"_s, yaml::Record::List(record.groups.begin(), record.groups.end()));
        add(u"share_mode"_s, record.shareMode);
        add(u"public_read"_s, meta.storage[item.kind][item.name][u"public_read"_s]);
        add(u"lifecycle"_s, meta.storage[item.kind][item.name][u"lifecycle"_s]);
        add(u"bucket_name"_s, state.facts.value(u"bucket_name"_s));
        add(u"size"_s, state.facts.value(u"size"_s));
        add(u"state"_s, state.state == "archived"_L1 ? state.state : QString());
        if (state.facts.contains(u"adopted"_s))
            add(u"config"_s, yaml::Record::Map{{u"file_system_id"_s, state.facts.value(u"adopted"_s)}});
        return withNameFirst(entry);
    }
    const meta::LaunchParameters launch = meta.launchParams.value(item.name);
    yaml::Record mounts;
    for (const meta::LaunchMount &mount : launch.mounts)
        mounts.append(mountRecord(mount));
    add(u"image"_s, launch.image);
    add(u"userdata"_s, launch.userdata);
    add(u"storages"_s, mounts);
    return withNameFirst(entry);
}

} // namespace csis::operations
