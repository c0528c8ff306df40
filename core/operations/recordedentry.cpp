// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/recordedentry.h"

#include "core/aws/addresses.h"
#include "core/aws/instancegrants.h"
#include "core/aws/place.h"
#include "core/aws/recordedsettings.h"
#include "core/aws/stockimage.h"
#include "core/base/settingchange.h"
#include "core/config/impliedvalues.h"
#include "core/config/ownimage.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/resources.h"
#include "core/model/instancekeys.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/yaml/reader.h"
#include "core/yaml/rewrite.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

yaml::Record mountRecord(const meta::LaunchMount &mount)
{
    return yaml::Record::Map{{u"name"_s, mount.storage}, {u"mount_point"_s, mount.mountPoint}};
}

QString withNameFirst(yaml::Record entry)
{
    const QByteArray name = yaml::writeRecord(yaml::Record::Map{{u"name"_s, entry[u"name"_s]}});
    entry.remove(u"name"_s);
    return QString::fromUtf8(name + (entry.map().empty() ? QByteArray() : yaml::writeRecord(entry)))
        .chopped(1);
}

yaml::Record listRecord(const QStringList &entries)
{
    return yaml::Record::List(entries.begin(), entries.end());
}

yaml::Record typedRecord(const QString &value)
{
    if (value == "true"_L1 || value == "false"_L1)
        return value == "true"_L1;
    if (value.startsWith(u'['))
        return listRecord(entriesOfListValue(value));
    return QString::number(value.toInt()) == value ? yaml::Record(value.toInt()) : yaml::Record(value);
}

// The recorded settings that are keys of the entry and differ from their defaults. Secrets stay encrypted.
yaml::Record settingsAsKeys(const meta::ResourceRecord &record, const schema::Kind &kind)
{
    QMap<QString, QString> awsDefaults{{u"backup"_s, u"false"_s}, {u"throughput_mode"_s, u"bursting"_s}};
    if (record.settings.value(u"volume_type"_s) == "gp3"_L1)
        awsDefaults.insert({{u"iops"_s, u"3000"_s}, {u"throughput"_s, u"125"_s}});
    yaml::Record entry;
    for (const auto &[path, value] :
         record.settings.asKeyValueRange()) { // `backup` comes before `backup.keep_days`
        const QString key = path.section(u'.', 0, 0);
        const QString inner = path.section(u'.', 1);
        const schema::Field *field = kind.field(key);
        if (!field || (field->isList() && !inner.isEmpty()) || valueOrUnset(value) == unsetValue ||
            value == awsDefaults.value(path) ||
            (key == "availability_zone"_L1 && kind.key == aws::instancesKind))
            continue;
        if (const schema::Field *nested = field->object ? field->object()->field(inner) : nullptr)
            field = nested;
        if (value == field->defaultText &&
            key != "internet"_L1) // a single file implies another value for that
            continue;
        yaml::Record mapping = entry[key];
        mapping.set(inner, typedRecord(value));
        entry.set(key, inner.isEmpty() ? typedRecord(value) : mapping);
    }
    return entry;
}

void addContents(yaml::Record &entry, const config::Configuration &configuration,
                 const aws::RecordedSettings &recorded)
{
    model::InstanceOptions applied;
    recorded.readInto(applied);
    if (!applied.packages.isEmpty())
        entry.set(u"packages"_s, listRecord(applied.packages));
    if (applied.docker)
        entry.set(u"docker"_s, true);
    if (applied.securityUpdates)
        entry.set(u"updates"_s, u"security"_s);
    if (applied.idleMinutes > 0)
        entry.set(u"idle_stop"_s, model::idleStopValue(applied.idleMinutes));
    yaml::Record limits;
    for (const model::LimitKey &key : model::limitKeys) {
        if (applied.limits.*key.member > 0)
            limits.set(key.name, typedRecord(key.valueIn(applied.limits)));
    }
    if (!applied.limits.isEmpty())
        entry.set(u"limits"_s, limits);
    const meta::InstanceContents &contents = recorded.record().contents;
    if (!contents.report.time.isEmpty() && !contents.fileSystems.contains(meta::InstanceContents::rootVolume))
        entry.remove(u"root_volume_size"_s); // it came from the image
    // Without `users`, the rest of the group would gain access.
    const model::Image *image = configuration.image(entry[u"image"_s].text());
    const model::Group *group =
        image && contents.managesAccounts ? configuration.group(image->group) : nullptr;
    QStringList members = group ? group->members : QStringList();
    if (members.removeIf([&](const QString &name) { return !contents.accounts.contains(name); }) > 0)
        entry.set(u"users"_s, listRecord(members));
}

config::BuilderClass builderClassOf(const model::ItemRef &item)
{
    return item.kind == aws::storagesKind ? config::BuilderClass::Storage : config::BuilderClass::Instance;
}

// What an entry of that builder gets for the keys that it lacks.
QMap<QString, QString> inheritedValues(const config::Configuration &configuration, const model::ItemRef &item,
                                       const QString &builderName)
{
    QMap<QString, QString> values;
    if (const model::Builder *usual = configuration.defaultBuilder(builderClassOf(item)))
        values.insert(u"type"_s, usual->name);
    const model::Builder *builder = configuration.builder(builderClassOf(item), builderName);
    const auto *ebs = dynamic_cast<const model::EbsBuilder *>(builder);
    if (ebs || item.kind == aws::instancesKind)
        values.insert(u"final_snapshot"_s, flagValue(configuration.settings.config.finalSnapshots));
    if (const auto *efs = dynamic_cast<const model::EfsBuilder *>(builder); efs && efs->encrypted)
        values.insert(u"encrypted"_s, flagValue(*efs->encrypted));
    if (!ebs)
        return values;
    values.insert(u"volume_type"_s, ebs->volumeType);
    if (ebs->encrypted)
        values.insert(u"encrypted"_s, flagValue(*ebs->encrypted));
    if (const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *ebs))
        values.insert(u"availability_zone"_s, aws::viewOf(*runtime).zone);
    return values;
}

// `entry` as the only one in the list `kind`.
yaml::Node listWith(const QString &kind, const yaml::Record &entry)
{
    const yaml::Record file = yaml::Record::Map{{kind, yaml::Record::List{entry}}};
    return yaml::read({model::singleFile, yaml::writeRecord(file)}).root;
}

// Whether a single file would give the entry that same value, if the entry lacked the key.
bool isImplied(const yaml::Node &singleFile, const model::ItemRef &item, yaml::Record entry,
               const QString &key)
{
    const yaml::Node value = listWith(item.kind, entry).find(item.kind).items().first().find(key);
    entry.remove(key);
    QList<yaml::Entry> keys = singleFile.entries();
    keys.removeIf([&](const yaml::Entry &one) { return one.key.text() == item.kind; });
    const QByteArray implied =
        config::impliedText(yaml::withEntries(singleFile, keys + listWith(item.kind, entry).entries()));
    return std::ranges::any_of(
        yaml::read({model::impliedFile, implied}).root.find(item.kind).items(), [&](const yaml::Node &one) {
            return one.find(u"name").text() == item.name && one.find(key).sameValue(value);
        });
}

yaml::Record entryRecord(const config::Configuration &configuration, const meta::MetaState &meta,
                         const model::ItemRef &item)
{
    const meta::ResourceRecord record = meta::Resources(meta).find(item.kind, item.name);
    yaml::Record entry = settingsAsKeys(record, *model::itemKind(item.kind));
    const auto add = [&](const QString &key, const yaml::Record &value) {
        const bool isSet = value.isText() ? !value.text().isEmpty()
                                          : value.boolean() || !value.list().empty() || !value.map().empty();
        if (const schema::Field *field = model::itemKind(item.kind)->field(key);
            field && isSet && !entry.has(key))
            entry.set(key, field->type == schema::FieldType::Integer ? yaml::Record(value.integer()) : value);
    };
    add(u"name"_s, item.name);
    add(u"type"_s, lifecycle::recordedRoot(meta, item));
    add(u"protect"_s, record.protect);
    add(u"on_remove"_s, record.retain ? u"retain"_s : QString());
    add(u"final_snapshot"_s, record.finalSnapshot);
    const model::Builder *builder = configuration.builder(builderClassOf(item), entry[u"type"_s].text());
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    const model::Tags projectTags = runtime ? runtime->defaultTags : model::Tags();
    yaml::Record tags;
    for (const auto &[key, value] : record.tags.asKeyValueRange()) {
        if (!key.startsWith("csis_"_L1) && !value.isEmpty() && !record.moduleTags.contains(key) &&
            projectTags.value(key) != value && (key != "Name"_L1 || value != item.name))
            tags.set(key, value);
    }
    add(u"tags"_s, tags);
    if (item.kind == aws::storagesKind) {
        const meta::StorageRecord state = meta.storageState.value(item.name);
        add(u"groups"_s, listRecord(record.groups));
        add(u"share_mode"_s, record.shareMode);
        add(u"public_read"_s, meta.storage[item.kind][item.name][u"public_read"_s]);
        add(u"lifecycle"_s, meta.storage[item.kind][item.name][u"lifecycle"_s]);
        add(u"bucket_name"_s, state.facts.value(u"bucket_name"_s));
        add(u"size"_s, state.facts.value(u"size"_s));
        add(u"state"_s, state.state == "archived"_L1 ? state.state : QString());
        if (state.facts.contains(u"adopted"_s))
            add(u"config"_s, yaml::Record::Map{{u"file_system_id"_s, state.facts.value(u"adopted"_s)}});
        return entry;
    }
    const meta::LaunchParameters launch = meta.launchParams.value(item.name);
    yaml::Record mounts;
    QString home = unsetValue;
    for (const meta::LaunchMount &mount : launch.mounts) {
        yaml::Record attachment = mountRecord(mount);
        if (entriesOfListValue(record.settings.value(aws::readOnlySetting)).contains(mount.storage))
            attachment.set(u"read_only"_s, true);
        if (mount.mountPoint == model::homeMountPoint && configuration.isSingleFile)
            home = mount.storage;
        else
            mounts.append(attachment);
    }
    if (configuration.isSingleFile && home != item.name + u"-home"_s) // that one is implied
        add(u"home"_s, home);
    const auto build = aws::findBuild(meta, launch.build, launch.image, {});
    const bool isOwnImage = configuration.isSingleFile && config::OwnImage::isNamed(launch.image);
    add(u"image"_s,
        isOwnImage && build != meta.lineage.end() ? build->raw[u"source"_s].text() : launch.image);
    add(u"userdata"_s, launch.userdata);
    add(u"storages"_s, mounts);
    addContents(entry, configuration, {record, nullptr});
    return entry;
}

} // namespace

QString mountEntry(const meta::LaunchMount &mount)
{
    return withNameFirst(mountRecord(mount));
}

QString recordedEntry(const config::Configuration &configuration, const meta::MetaState &meta,
                      const model::ItemRef &item, const yaml::Node &singleFile)
{
    const yaml::Record whole = entryRecord(configuration, meta, item);
    yaml::Record entry = whole;
    for (const auto &[key, value] :
         inheritedValues(configuration, item, whole[u"type"_s].text()).asKeyValueRange()) {
        const yaml::Record &written = whole[key];
        if (value == (written.isText() ? written.text() : flagValue(written.boolean())))
            entry.remove(key);
    }
    for (const auto &[key, value] : whole.map()) {
        if (singleFile.isMapping() && key != "name"_L1 && entry.has(key) &&
            isImplied(singleFile, item, entry, key))
            entry.remove(key);
    }
    return withNameFirst(entry);
}

QString entryOfCopy(const config::Configuration &configuration, const meta::MetaState &meta,
                    const QString &original, const QString &name)
{
    const yaml::Record whole = entryRecord(configuration, meta, {aws::storagesKind, original});
    yaml::Record entry = yaml::Record::Map{{u"name"_s, name}};
    for (const QString &key :
         {u"type"_s, u"groups"_s, u"backup"_s, u"protect"_s, u"on_remove"_s, u"final_snapshot"_s}) {
        if (whole.has(key))
            entry.set(key, whole[key]);
    }
    return withNameFirst(entry);
}

} // namespace csis::operations
