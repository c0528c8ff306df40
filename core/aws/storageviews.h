// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/efsoptions.h"
#include "core/aws/place.h"
#include "core/aws/volumesettings.h"
#include "core/meta/resources.h"

namespace csis::aws {

/// Everything of a storage builder, its runtime and the settings that the text of one of its storages depends on.
struct StorageRootView : model::StorageTraits {
    Place place;
    RuntimeView runtime;
    model::ItemRef builder;
    QString plugin;      ///< the builder's type
    QString moduleSource;
    QString alias;       ///< of the provider
    model::Tags tags;    ///< of the builder's variables, with the configuration's tag
    QString backupRole;
    QString performanceMode;
    QString bucketName;
    std::optional<bool> forceDestroy;
    bool mayApply = false;

    friend bool operator==(const StorageRootView &, const StorageRootView &) = default;
};

/// Everything of one storage that its text depends on.
struct StorageView : model::StorageOptions {
    QString name;
    QString label;
    bool declared = true; ///< if not, `state` is "destroyed"
    std::optional<QString> current; ///< recorded
    int generation = 1;
    bool finalSnapshot = false;
    bool isRestoredInPlace = false;
    meta::ResourceRecord recorded;
    bool isStateLost = false;
    QString archive; ///< Name tag of the snapshot of an archived volume, as recorded
    QList<identity::GroupIdentity> groups; ///< in declaration order; groups without identity are left out
    QStringList allowedGroups;
    QString zone;
    QString bucket; ///< own or recorded name, empty when none
    QMap<QString, QString> lifecycle;
    QString fileSystemId;
    EfsOptions efs;
    QStringList clientZones; ///< of a file system: where instances outside the runtime's zone are or were
    VolumeSettings volume;
    std::optional<bool> encrypted;
    model::Tags tags;
    QStringList attachments; ///< instances that mount it

    QString originalName() const { return recorded.createdAs.isEmpty() ? name : recorded.createdAs; }
    model::ItemRef ref() const { return {QStringLiteral("storages"), name}; }
    terraform::Source key(const QString &name) const { return {ref(), name}; }
    friend bool operator==(const StorageView &, const StorageView &) = default;
};

StorageRootView viewOf(const Scope &scope, const model::AwsStorageBuilder &builder, const model::AwsRuntime &runtime);
StorageView viewOf(const Scope &scope, const model::Storage &storage, const QStringList &attachments);
/// The storage's own `encrypted`, or else its builder's.
std::optional<bool> isEncrypted(const model::Builder *builder, const model::Storage &storage);
/// A storage that is recorded and left the declaration.
StorageView leftView(const QString &name, const meta::StorageRecord &record);

/// True when the storage has a module call: wanted active, or wanted archived where nothing can be archived.
bool isLive(const StorageRootView &root, const StorageView &storage);
/// The bucket of an S3 storage: its own, else the builder's, else its name.
QString bucketOf(const StorageRootView &root, const StorageView &storage);
/// The name under which an archived volume is kept.
QString archiveName(const StorageView &storage);

} // namespace csis::aws
