// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/storages.h"

#include "core/model/describeremoval.h"
#include "core/model/shorthands.h"
#include "core/model/wishes.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

const QStringList storageTypes{u"tf-aws-ebs"_s, u"tf-aws-efs"_s, u"tf-aws-s3"_s};
const QStringList volumeTypes{u"gp3"_s, u"gp2"_s, u"io1"_s, u"io2"_s, u"st1"_s, u"sc1"_s, u"standard"_s};

template<class T> Describe<T> awsStorage(const QString &type, const QString &doc)
{
    Describe<T> d({.key = u"storage_builders"_s, .singular = Say::tr("storage builder"), .type = type, .where = u"cfg"_s, .doc = doc});
    describeBuilder(d, BuilderKeys::WithRuntimeAndState, storageTypes, u"tofu"_s);
    describeRequiredPlugins(d);
    return d;
}

template<class T> Describe<T> variables()
{
    Describe<T> d({.key = u"variables"_s, .singular = Say::tr("module input"),
                   .doc = Say::tr("Inputs of the storage module. Omitted ones use the module's defaults.")});
    d.add(&T::variableTags, {.name = u"tags"_s, .type = FieldType::TextMap,
                             .doc = Say::tr("Tags of every storage of this builder; a storage's own tags win."),
                             .form = {Say::tr("Tags")}});
    return d;
}

/// `variables:` is a mapping of its own whose values land in the builder's members.
template<class T> void addVariables(Describe<T> &d, const Kind &(*kind)())
{
    d.custom({.name = u"variables"_s, .type = FieldType::Object, .doc = Say::tr("Inputs of the storage module."),
              .object = [kind] { return &kind(); },
              .form = {Say::tr("Module inputs")}},
             [kind](T &builder, const yaml::Node &node, const Field &field, schema::Binder &binder) {
                 if (binder.isMapping(node, field))
                     binder.bind(kind(), &builder, node);
             });
}

Field encrypted()
{
    return {.name = u"encrypted"_s, .type = FieldType::Boolean, .doc = Say::tr("Encrypts at rest; the module's default is true."),
            .form = {Say::tr("Encrypted")}};
}

const Kind &ebsVariablesKind()
{
    static const Kind kind =
        variables<EbsBuilder>()
            .add(&EbsBuilder::volumeType, {.name = u"volume_type"_s,
                                           .choices = volumeTypes,
                                           .doc = Say::tr("Type of volume; the module's default is gp3."),
                                           .form = {Say::tr("Volume type")}})
            .add(&EbsBuilder::encrypted, encrypted())
            .done();
    return kind;
}

const Kind &efsVariablesKind()
{
    static const Kind kind =
        variables<EfsBuilder>()
            .add(&EfsBuilder::performanceMode,
                 {.name = u"performance_mode"_s, .choices = {u"generalPurpose"_s, u"maxIO"_s},
                  .doc = Say::tr("Performance mode; the module's default is generalPurpose."),
                  .form = {Say::tr("Performance mode")}})
            .add(&EfsBuilder::encrypted, encrypted())
            .done();
    return kind;
}

const Kind &s3VariablesKind()
{
    static const Kind kind =
        variables<S3Builder>()
            .add(&S3Builder::forceDestroy, {.name = u"force_destroy"_s, .type = FieldType::Boolean,
                                            .doc = Say::tr("Lets a bucket that still has objects be destroyed."),
                                            .form = {Say::tr("Delete objects with the bucket")}})
            .done();
    return kind;
}

void readGroups(Storage &storage, const yaml::Node &node, const Field &field, schema::Binder &binder)
{
    QStringList groups;
    binder.read(groups, node, field);
    for (const QString &group : std::as_const(groups)) {
        if (group.trimmed() == u"ALL"_s) {
            const auto at = std::ranges::find_if(node.items(), [](const yaml::Node &item) { return item.text().trimmed() == u"ALL"_s; });
            binder.report(u"storage.groups-all"_s, Severity::Error,
                          Say::tr("Storage '%1' uses the retired 'ALL' group value; declare the specific allowed groups, or 'public_read: "
                          "true' for an open mount").arg(binder.itemName()),
                          at != node.items().end() ? *at : node);
        } else {
            storage.groups.append(group.trimmed());
        }
    }
}

/// A storage's `config:` is free-form, except for `file_system_id`.
Kind withAdoption(Kind kind)
{
    Field &config = *std::ranges::find(kind.fields, u"config"_s, &Field::name);
    config.doc = Say::tr("Your own values, for templates. On EFS, file_system_id adopts an existing file system instead of creating one.");
    config.store = [](void *target, const yaml::Node &node, const Field &field, schema::Binder &binder) {
        Storage &storage = *static_cast<Storage *>(target);
        binder.read(storage.config, node, field);
        if (const yaml::Node id = node.find(u"file_system_id"); !id.isMissing() && !id.isNull())
            binder.read(storage.fileSystemId, id, {.name = u"file_system_id"_s});
    };
    return kind;
}

Field unread(const QString &name, FieldType type, const QString &governedBy = {})
{
    return {.name = name, .type = type, .effect = Effect::None, .doc = Say::tr("Accepted; the AWS builders do not read it."), .governedBy = governedBy};
}

} // namespace

const Kind &ebsBuilderKind()
{
    static const Kind kind = [] {
        auto d = awsStorage<EbsBuilder>(u"tf-aws-ebs"_s, Say::tr("Block volumes: each attached to one instance at a time."));
        d.add(&EbsBuilder::size, {.name = u"size"_s, .type = FieldType::Integer, .defaultText = u"100"_s,
                                  .doc = Say::tr("Size in GiB of the volumes that have no `size` of their own."),
                                  .check = atLeast(1, Say::tr("storage builder '%1': size must be positive, got %2")),
                                  .shorthand = sizeShorthand(),
                                  .form = {Say::tr("Default size"), Section::Other, 0, u"GiB"_s}});
        addVariables(d, ebsVariablesKind);
        return d.done();
    }();
    return kind;
}

const Kind &efsBuilderKind()
{
    static const Kind kind = [] {
        auto d = awsStorage<EfsBuilder>(u"tf-aws-efs"_s, Say::tr("Shared file systems, with an access point for each group."));
        addVariables(d, efsVariablesKind);
        return d.done();
    }();
    return kind;
}

const Kind &s3BuilderKind()
{
    static const Kind kind = [] {
        auto d = awsStorage<S3Builder>(u"tf-aws-s3"_s, Say::tr("Buckets, with a prefix for each group."));
        d.add(&S3Builder::bucketName, {.name = u"bucket_name"_s, .required = true,
                                       .doc = Say::tr("Bucket of a storage that has no bucket_name."),
                                       .form = {Say::tr("Default bucket")}});
        addVariables(d, s3VariablesKind);
        return d.done();
    }();
    return kind;
}

const Kind &storageKind()
{
    static const Kind kind = [] {
        Describe<Storage> d({.key = u"storages"_s, .singular = Say::tr("storage"), .where = u"storages"_s,
                             .doc = Say::tr("A volume, file system or bucket that instances attach."), .wishes = storageWishes()});
        describeItem(d);
        d.add(&Storage::type, {.name = u"type"_s, .type = FieldType::Reference, .defaultText = u"default"_s,
                               .refersTo = u"storage_builders"_s, .doc = Say::tr("The kind of storage. With separate files, this names a storage builder."),
                               .form = {Say::tr("Kind"), Section::General}})
            .add(&Storage::runtime, {.name = u"runtime"_s, .type = FieldType::Reference, .defaultText = u"default"_s,
                                     .refersTo = u"runtime_builders"_s, .effect = Effect::None,
                                     .doc = Say::tr("Accepted; the builder's runtime governs."),
                                     .governedBy = Say::tr("the runtime of its builder governs")})
            .custom({.name = u"groups"_s, .type = FieldType::ReferenceList, .refersTo = u"groups"_s,
                     .doc = Say::tr("Groups that may use it. Each gets a folder, access point or prefix of its own."),
                     .form = {Say::tr("Groups"), Section::Access}},
                    readGroups)
            .add(&Storage::publicRead, {.name = u"public_read"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                        .doc = Say::tr("Anyone may mount it to read."),
                                        .form = {Say::tr("Readable by all groups")}})
            .add(&Storage::shareMode, {.name = u"share_mode"_s, .type = FieldType::Choice, .defaultText = u"2770"_s,
                                       .choices = {u"2770"_s, u"2775"_s},
                                       .doc = Say::tr("Mode of a group's folder: 2770 keeps others out, 2775 lets them read."),
                                       .refusal = Say::tr("Storage '%1' has share_mode '%2'; expected one of (%3)"),
                                       .form = {Say::tr("Folder permissions"), Section::Other, Traits::Ebs | Traits::Efs}})
            .add(&Storage::state, {.name = u"state"_s, .type = FieldType::Choice, .defaultText = u"active"_s,
                                   .choices = {u"active"_s, u"archived"_s, u"destroyed"_s}, .foldCase = true,
                                   .effect = Effect::Gate,
                                   .doc = Say::tr("The desired state. Archived and destroyed storages cannot be attached."),
                                   .form = {Say::tr("Desired state")}})
            .add(&Storage::availabilityZone, {.name = u"availability_zone"_s,
                                              .doc = Say::tr("The zone of a volume. With separate files, the runtime sets the default."),
                                              .synonyms = {u"zone"_s, u"az"_s},
                                              .form = {Say::tr("Availability zone"), Section::Other, Traits::Ebs}})
            .add(&Storage::size, {.name = u"size"_s, .type = FieldType::Integer,
                                  .doc = Say::tr("EBS only. The size in GiB, which can grow but not shrink. With separate files, the builder sets the default."),
                                  .shorthand = sizeShorthand(), .synonyms = {u"size_gb"_s, u"size_gib"_s, u"volume_size"_s, u"disk_size"_s, u"capacity"_s},
                                  .form = {Say::tr("Size"), Section::Size, Traits::Ebs, u"GiB"_s}})
            .add(&Storage::volumeType, {.name = u"volume_type"_s, .choices = volumeTypes,
                                        .doc = Say::tr("EBS only. The volume type. With separate files, the builder sets the default."),
                                        .synonyms = {u"disk_type"_s, u"ebs_type"_s},
                                        .form = {Say::tr("Volume type"), Section::Size, Traits::Ebs}})
            .add(&Storage::iops, {.name = u"iops"_s, .type = FieldType::Integer,
                                  .doc = Say::tr("EBS only. Provisioned operations per second, for gp3, io1 and io2."),
                                  .form = {Say::tr("Operations"), Section::Other, Traits::Ebs, u"IOPS"_s}})
            .add(&Storage::throughput, {.name = u"throughput"_s, .type = FieldType::Integer,
                                        .doc = Say::tr("EBS only. Provisioned throughput in MiB/s, for gp3."),
                                        .form = {Say::tr("Throughput"), Section::Other, Traits::Ebs, u"MiB/s"_s}})
            .add(&Storage::encrypted, {.name = u"encrypted"_s, .type = FieldType::Boolean,
                                       .doc = Say::tr("EBS and EFS. Encrypts the data at rest, and cannot be changed later. With separate files, the builder sets the default."),
                                       .form = {Say::tr("Encrypted"), Section::Protection, Traits::Ebs | Traits::Efs}})
            .add(&Storage::snapshotId, {.name = u"snapshot_id"_s, .mayBeEncrypted = false,
                                        .doc = Say::tr("EBS only. The snapshot that a new volume is restored from."),
                                        .form = {Say::tr("Restore from snapshot"), Section::Other, Traits::Ebs}})
            .add(&Storage::replacesVolume, {.name = u"replaces_volume"_s, .mayBeEncrypted = false,
                                            .doc = Say::tr("EBS only. If the storage has the volume with this ID, an apply takes a snapshot of it and replaces it by one from `snapshot_id`."),
                                            .form = {Say::tr("Volume to replace"), Section::Other, Traits::Ebs}})
            .object(&Storage::backup, {.name = u"backup"_s, .type = FieldType::Object,
                                       .doc = Say::tr("Scheduled snapshots for EBS, automatic backups for EFS, and versioning for S3. It is on by default for a storage that is an instance's `home`."),
                                       .shorthand = backupShorthand(), .synonyms = {u"snapshots"_s},
                                       .form = {Say::tr("Automatic backups"), Section::Backups, 0, {}, Control::Backup}},
                    backupKind)
            .add(&Storage::bucketName, {.name = u"bucket_name"_s,
                                        .doc = Say::tr("S3 only. The bucket's name. With separate files, it defaults to the builder's, or else to the storage's name."),
                                        .synonyms = {u"bucket"_s},
                                        .form = {Say::tr("Bucket name"), Section::General, Traits::S3}})
            .add(&Storage::lifecycle, {.name = u"lifecycle"_s, .type = FieldType::Any,
                                       .doc = Say::tr("When data changes storage class or expires. EFS: ia_days, archive_days. S3: transition_days, storage_class, expire_days, prefix."),
                                       .form = {Say::tr("Lifecycle rules"), Section::Other, Traits::Efs | Traits::S3}})
            .checked({.name = u"mount_targets"_s, .type = FieldType::Choice, .choices = {u"create"_s, u"existing"_s, u"attached"_s},
                      .doc = Say::tr("EFS only. With attached, only the instances that attach the storage can reach it. With create, all in the runtime's `addl_security_groups` can. With existing, no mount target is created. In separate files, the default is existing with config.file_system_id, and create with the Python program's module; a deployed file system keeps its value, and any other gets attached."),
                      .form = {Say::tr("Mount targets"), Section::Other, Traits::Efs}})
            .add(&Storage::throughputMode, {.name = u"throughput_mode"_s, .type = FieldType::Choice, .choices = {u"bursting"_s, u"elastic"_s}, .mayBeEncrypted = false,
                      .doc = Say::tr("EFS only. Bursting slows down under steady load, and elastic is billed by the data moved. By default it is bursting, or elastic with `archive_days`."),
                      .form = {Say::tr("Throughput mode"), Section::Other, Traits::Efs}})
            .checked({.name = u"mount_policy"_s, .type = FieldType::Choice, .defaultText = u"open"_s, .choices = {u"open"_s, u"access-points"_s},
                      .doc = Say::tr("EFS only. With access-points, clients must use TLS and an access point, and the iam_role of its group if that has one."),
                      .form = {Say::tr("Mount policy"), Section::Other, Traits::Efs}})
            .checked(unread(u"mount_point"_s, FieldType::Text, Say::tr("set it on the instance, as in `storages: [{name: NAME, mount_point: PATH}]`")))
            .checked(unread(u"source"_s, FieldType::Any))
            .checked(unread(u"ephemeral"_s, FieldType::Boolean))
            .checked(unread(u"generative"_s, FieldType::Any))
            .checked(unread(u"singleton"_s, FieldType::Boolean))
            .checked(unread(u"is_default"_s, FieldType::Boolean));
        describeRemovalPolicy(d);
        return withAdoption(d.done());
    }();
    return kind;
}

} // namespace csis::model
