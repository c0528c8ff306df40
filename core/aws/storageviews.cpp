// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storageviews.h"

#include "core/aws/policytag.h"
#include "core/aws/removalrecords.h"
#include "core/aws/serviceroles.h"
#include "core/aws/volumemoves.h"
#include "core/base/names.h"
#include "core/base/settingchange.h"
#include "core/meta/applied.h"
#include "core/terraform/modulesource.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

StorageRootView viewOf(const Scope &scope, const model::AwsStorageBuilder &builder, const model::AwsRuntime &runtime)
{
    const model::GlobalSettings &settings = scope.configuration.settings;
    StorageRootView view;
    static_cast<model::StorageTraits &>(view) = builder.traits();
    view.place = placeOf(scope.configuration, u"storage"_s, builder.name, u"storage-generation"_s);
    view.runtime = viewOf(runtime);
    view.builder = builder.ref();
    view.plugin = builder.type;
    view.moduleSource = terraform::moduleSource(settings.config.moduleSourceBase,
                                                u"aws_storage_"_s + view.capability, view.place.folder);
    view.alias = superSafeName(builder.name);
    view.tags = runtime.defaultTags;
    view.tags.insert(builder.variableTags);
    if (const QString tag = configTag(settings); !tag.isEmpty())
        view.tags.insert(u"csis_config"_s, tag);
    view.backupRole = serviceRoleName(settings, runtime, backupsPurpose);
    if (const auto *efs = dynamic_cast<const model::EfsBuilder *>(&builder)) {
        view.performanceMode = efs->performanceMode;
    } else if (const auto *s3 = dynamic_cast<const model::S3Builder *>(&builder)) {
        view.bucketName = s3->bucketName;
        view.forceDestroy = s3->forceDestroy;
    }
    view.mayApply = scope.mayApply(settings.config.applyStorage, builder, runtime.name);
    return view;
}

StorageView viewOf(const Scope &scope, const model::Storage &storage, const QStringList &attachments)
{
    StorageView view;
    static_cast<model::StorageOptions &>(view) = storage;
    view.name = storage.name;
    view.label = hclLabel(storage.name);
    view.finalSnapshot = takesFinalSnapshot(scope.configuration, storage);
    view.isRestoredInPlace = isRestoredInPlace(storage, scope.meta);
    view.allowedGroups = storage.groups;
    for (const QString &group : storage.groups) {
        if (const auto identity = identity::identityOf(scope.configuration, group))
            view.groups.append(*identity);
    }
    view.zone = storage.availabilityZone;
    view.bucket = storage.bucketName;
    for (const yaml::Entry &entry : storage.lifecycle.entries())
        view.lifecycle.insert(entry.key.text(), entry.value.text());
    view.fileSystemId = adoptedFileSystem(storage, scope.meta);
    const model::Builder *builder = scope.configuration.builder(config::BuilderClass::Storage, storage.type);
    if (dynamic_cast<const model::EfsBuilder *>(builder))
        view.efs = efsOptionsOf(scope.configuration, scope.meta, storage);
    if (const auto *ebs = dynamic_cast<const model::EbsBuilder *>(builder))
        view.volume = volumeSettingsOf(*ebs, storage);
    view.encrypted = isEncrypted(builder, storage);
    if (view.backup && (!view.backup->enabled || !view.fileSystemId.isEmpty()))
        view.backup.reset();
    view.tags = tagsOf(scope.configuration, storage);
    view.attachments = attachments;
    if (const auto record = scope.meta.storageState.constFind(storage.name);
        record != scope.meta.storageState.constEnd()) {
        view.current = record->state;
        view.generation = record->generation;
        view.recorded = meta::Resources(scope.meta).find(storage.kind, storage.name);
        view.isStateLost = record->state == "active"_L1 && meta::appliedRoots(scope.meta).value(storage.type).hasLostState;
        view.archive = view.recorded.snapshot.id.isEmpty() ? record->facts.value(u"archive"_s) : view.recorded.snapshot.name;
        if (record->state == "destroyed"_L1 && storage.state == "active"_L1)
            ++view.generation;
    }
    if (const model::AwsRuntime *runtime = builder && view.efs.admitsAttachedOnly ? runtimeOf(scope.configuration, *builder) : nullptr) {
        // A mount target costs nothing, and has to outlast the instance that moves away.
        if (view.current != u"destroyed"_s)
            view.clientZones = entriesOfListValue(view.recorded.settings.value(u"mount_target_zones"_s));
        for (const model::Instance &instance : scope.configuration.instances) {
            if (!instance.availabilityZone.isEmpty() && std::ranges::contains(instance.storages, storage.name, &model::StorageMapping::storage))
                view.clientZones.append(ownZoneOf(instance, *runtime));
        }
        view.clientZones.removeAll(QString());
        view.clientZones.removeDuplicates();
        view.clientZones.sort();
    }
    return view;
}

std::optional<bool> isEncrypted(const model::Builder *builder, const model::Storage &storage)
{
    if (storage.encrypted)
        return storage.encrypted;
    if (const auto *ebs = dynamic_cast<const model::EbsBuilder *>(builder))
        return ebs->encrypted;
    const auto *efs = dynamic_cast<const model::EfsBuilder *>(builder);
    return efs ? efs->encrypted : std::nullopt;
}

StorageView leftView(const QString &name, const meta::StorageRecord &record)
{
    StorageView view;
    view.name = name;
    view.label = hclLabel(name);
    view.state = u"destroyed"_s;
    view.declared = false;
    view.current = record.state;
    view.generation = record.generation;
    view.bucket = record.facts.value(u"bucket_name"_s);
    return view;
}

bool isLive(const StorageRootView &root, const StorageView &storage)
{
    return storage.declared && storage.state != "destroyed"_L1
        && !(storage.state == "archived"_L1 && root.archives);
}

QString bucketOf(const StorageRootView &root, const StorageView &storage)
{
    if (!storage.bucket.isEmpty())
        return storage.bucket;
    return root.bucketName.isEmpty() ? storage.name : root.bucketName;
}

QString archiveName(const StorageView &storage)
{
    if (!storage.archive.isEmpty())
        return storage.archive;
    QString label = storage.label;
    return u"csis-%1-archive"_s.arg(label.replace(u'_', u'-'));
}

} // namespace csis::aws
