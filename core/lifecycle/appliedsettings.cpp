// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/appliedsettings.h"

#include "core/aws/addresses.h"
#include "core/aws/recordedsettings.h"
#include "core/aws/settingstable.h"
#include "core/aws/storagetype.h"
#include "core/secrets/opener.h"
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

/// Reads one item's settings from its state. `sealed` is the same call with the encrypted texts.
template<typename Call> struct SettingsReader
{
    const config::Configuration &configuration;
    const aws::ModuleState &state;
    Call open;
    Call sealed;

    QString storable(const QString &value, const QString &declared, const QString &encrypted) const
    {
        if (declared != encrypted)
            return value == declared && aws::hasEncryptedPart(encrypted) ? encrypted : QString();
        return isPublicSetting(configuration, value) ? value : QString();
    }

    QMap<QString, QString> settings(const QList<aws::Setting<Call>> &rows) const
    {
        QMap<QString, QString> values;
        for (const aws::Setting<Call> &row : rows) {
            for (const aws::Tracked<Call> &tracked : row.tracked) {
                const QString declared = tracked.declared(open);
                // Only a plan can tell which subnet is the default one.
                const bool isRead = tracked.read && declared != "default"_L1 &&
                                    !(tracked.isUnreadable && tracked.isUnreadable(open));
                const QString value = isRead ? tracked.read(state) : declared;
                if ((declared.isEmpty() || tracked.isOptional) && valueOrUnset(value) == unsetValue)
                    continue;
                if (const config::EncryptedValue *secret =
                        encryptedSource(configuration, sourcesOf(row, tracked, open)))
                    values.insert(tracked.key, secret->plain == value ? secret->marker : QString());
                else
                    values.insert(tracked.key, storable(value, declared, tracked.declared(sealed)));
            }
        }
        return values;
    }

    void readTags(const QString &address, const model::AwsRuntime &runtime,
                  meta::ResourceRecord &record) const
    {
        const model::Tags declared = aws::declaredTags(open.root, open.item);
        const model::Tags encrypted = aws::declaredTags(sealed.root, sealed.item);
        const QJsonObject tags = state.at(address + u".tags"_s).toObject();
        for (const QString &key : tags.keys()) {
            if (aws::isUnmanagedTag(runtime, key))
                continue;
            record.tags.insert(key,
                               storable(tags[key].toString(), declared.value(key), encrypted.value(key)));
            if (!declared.contains(key))
                record.moduleTags.append(key);
        }
    }
};

// After a failed update, a state may have values that AWS rejected. So an unfinished apply confirms nothing,
// unless it created the resource.
void keepSettings(meta::ResourceRecord &record, const meta::ResourceRecord &read, bool isReliable)
{
    if (isReliable) {
        record.settings = read.settings;
        record.tags = read.tags;
        record.moduleTags = read.moduleTags;
        record.unconfirmed.clear();
        return;
    }
    for (const auto &[key, value] : record.settings.asKeyValueRange()) {
        if (read.settings.value(key) != value)
            record.unconfirmed.append(key);
    }
    if (record.tags != read.tags)
        record.unconfirmed.append(u"tags"_s);
    record.unconfirmed.removeDuplicates();
}

// The cost so far prices each day by the volume of that day.
void noteFormerVolume(meta::ResourceRecord &record, const QMap<QString, QString> &before,
                      const AppliedRun &run)
{
    const auto isKnown = [](const QString &value) {
        return !value.isEmpty() && !aws::hasEncryptedPart(value);
    };
    for (const QString &key :
         {u"size"_s, u"volume_type"_s, u"iops"_s, u"throughput"_s, u"root_volume_size"_s}) {
        const QString after = record.settings.value(key);
        if (isKnown(before[key]) && isKnown(after) && before[key] != after)
            record.formerSettings.append({key, before[key], run.occasion.at});
    }
}

aws::ModuleState stateOf(const AppliedRun &run, const model::ItemRef &item)
{
    return run.state ? run.state->modules.value(aws::moduleAddress(item)).state : aws::ModuleState();
}

bool isReliable(const AppliedRun &run, const meta::MetaState &meta, const model::ItemRef &item,
                const QString &address)
{
    const QString id = stateOf(run, item).at(address + u".id"_s).toString();
    const QMap<QString, QString> known = meta::Resources(meta).find(item.kind, item.name).parts;
    const bool isCreated =
        !id.isEmpty() && (!known.contains(address) || (!known[address].isEmpty() && known[address] != id));
    return run.state && (!run.isPartialFor(item) || isCreated);
}

} // namespace

bool isPublicValue(const config::Configuration &configuration, const QString &value)
{
    const auto &opened = configuration.opened;
    return !std::ranges::contains(configuration.encryptedValues, value, &config::EncryptedValue::plain) &&
           (!opened || (opened->conceal(value) == value && !std::ranges::contains(opened->texts, value)));
}

bool isPublicSetting(const config::Configuration &configuration, const QString &value)
{
    return value == "true"_L1 || value == "false"_L1 || value == unsetValue ||
           isPublicValue(configuration, value);
}

const config::EncryptedValue *encryptedSource(const config::Configuration &configuration,
                                              const terraform::SourceList &sources)
{
    for (const terraform::Source &source : std::views::reverse(sources)) {
        for (const config::EncryptedValue &value : configuration.encryptedValues) {
            if (value.item == source.item &&
                (value.key == source.key || value.key == source.key + u".enabled"_s ||
                 value.key == u"config."_s + source.key))
                return &value;
        }
    }
    return nullptr;
}

void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, const model::Storage &storage,
                    const AppliedRun &run)
{
    const auto builderIn = [&](const config::Configuration &project) {
        return project.builderAs<model::AwsStorageBuilder>(config::BuilderClass::Storage, storage.type);
    };
    const config::Configuration &configuration = scope.configuration;
    const model::AwsStorageBuilder *builder = builderIn(configuration);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    if (!runtime || storage.state != "active"_L1) {
        keepSettings(record, {}, !run.partial);
        return;
    }
    const auto viewsIn = [&](const config::Configuration &project) {
        const aws::Scope in{.configuration = project, .meta = scope.meta};
        const model::AwsStorageBuilder &owner = *builderIn(project);
        return std::pair(aws::viewOf(in, owner, *aws::runtimeOf(project, owner)),
                         aws::viewOf(in, *project.storage(storage.name), {}));
    };
    const auto [root, view] = viewsIn(configuration);
    const auto [sealedRoot, sealedView] = viewsIn(configuration.forEmission());
    const aws::ModuleState state = stateOf(run, storage.ref());
    const SettingsReader<aws::StorageCall> reader{
        configuration, state, {root, view}, {sealedRoot, sealedView}};
    const QString address = aws::dataAddress(root.capability);
    meta::ResourceRecord read;
    // A module of the user's own may have other resources. Then nothing is known.
    if (state.resources.contains(address) || !view.fileSystemId.isEmpty()) {
        read.settings = reader.settings(aws::storageSettings(root.kind));
        reader.readTags(address, *runtime, read);
    }
    const QMap<QString, QString> before = record.settings;
    keepSettings(record, read, isReliable(run, scope.meta, storage.ref(), address));
    noteFormerVolume(record, before, run);
}

void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, const aws::InstanceView &instance,
                    const AppliedRun &run)
{
    const config::Configuration &configuration = scope.configuration;
    const auto rootIn = [&](const config::Configuration &project) {
        const auto &builder = *project.builderAs<model::TofuInstanceBuilder>(
            config::BuilderClass::Instance, project.instance(instance.name)->type);
        const model::AwsRuntime *runtime = aws::runtimeOf(project, builder);
        return std::pair(aws::viewOf({.configuration = project, .meta = scope.meta}, builder, *runtime),
                         runtime);
    };
    const config::Configuration &sealed = configuration.forEmission();
    const auto [root, runtime] = rootIn(configuration);
    const auto [sealedRoot, sealedRuntime] = rootIn(sealed);
    const aws::InstanceView sealedView = configuration.sealed
                                             ? aws::viewOf({.configuration = sealed, .meta = scope.meta},
                                                           *sealed.instance(instance.name), *sealedRuntime)
                                             : instance;
    const QString address = u"aws_instance.this"_s;
    aws::ModuleState state = stateOf(run, instance.ref());
    meta::ResourceRecord read;
    if (state.resources.contains(address)) {
        // Side effects change the type of a stopped instance and assign a public address. The state shows
        // neither.
        if (run.isCompleteFor(instance.ref()) && state.at(address + u".instance_state"_s) == "stopped"_L1)
            state.resources[address].insert(u"instance_type", instance.machineType);
        const SettingsReader<aws::InstanceCall> reader{
            configuration, state, {root, instance}, {sealedRoot, sealedView}};
        read.settings = reader.settings(aws::instanceSettings());
        reader.readTags(address, *runtime, read);
        if (!run.isCompleteFor(instance.ref()) && instance.isKept() &&
            record.settings.value(u"internet"_s) == "false"_L1)
            read.settings.insert(u"internet"_s, flagValue(false));
    }
    const QMap<QString, QString> before = record.settings;
    keepSettings(record, read, isReliable(run, scope.meta, instance.ref(), address));
    noteFormerVolume(record, before, run);
}

} // namespace csis::lifecycle
