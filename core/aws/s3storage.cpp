// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storagetype.h"
#include "core/secrets/markers.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

/// A bucket, with a prefix for each group.
class S3Storage : public StorageType
{
public:
    QString dataAddress() const override { return u"aws_s3_bucket.this"_s; }

    void writeArguments(StorageArguments &call) const override
    {
        const StorageView &storage = call.storage;
        call.addIfSet("force_destroy", call.root.forceDestroy, {call.builder(u"variables.force_destroy"_s)});
        call.add("bucket_name", bucketOf(call.root, storage),
                 {call.builder(u"bucket_name"_s), call.own(u"name"_s), call.own(u"bucket_name"_s)});
        if (!storage.lifecycle.isEmpty())
            call.add("lifecycle_rules", hcl::Value::list({lifecycleRule(storage.lifecycle)}),
                     {call.own(u"lifecycle"_s)});
        if (!storage.allowedGroups.isEmpty()) {
            QStringList groups = storage.allowedGroups;
            groups.sort();
            call.add("group_prefixes", hcl::Value::texts(groups), {call.own(u"groups"_s)});
        }
        if (storage.publicRead)
            call.add("public_read", true, {call.own(u"public_read"_s)});
        if (storage.backup)
            call.add("backup",
                     hcl::Value::map({{u"keep_days"_s, storage.backup->keepDays}}, hcl::Layout::OneLine),
                     {call.own(u"backup"_s)});
    }

    QStringList mountFunctions() const override { return {}; }

    QList<MountVariable> mountVariables(const InstanceView &, const MountView &) const override { return {}; }

    QList<ScriptPart> mountCommands(const InstanceView &instance, const MountView &mount) const override
    {
        return {{shellComment(u"storage %1: objects are reached with the AWS CLI, nothing is mounted"_s.arg(
                     mount.storage)),
                 mountSources(instance, mount)}};
    }

    terraform::EffectKind effectBeforeDeletion() const override { return terraform::EffectKind::Empty; }

    bool declaresPart(const StorageView &storage, const QString &part) const override
    {
        if (part.startsWith("aws_s3_object.group_prefix["_L1))
            return storage.allowedGroups.contains(part.section(u'"', 1, -2));
        if (part.startsWith("aws_s3_bucket_versioning."_L1))
            return storage.backup.has_value();
        if (part.startsWith("aws_s3_bucket_lifecycle_configuration."_L1))
            return storage.backup || !storage.lifecycle.isEmpty();
        return storage.publicRead || !part.endsWith(".public_read[0]"_L1);
    }

    // The empty objects that mark prefixes are written again.
    QString importId(const StorageRootView &root, const StorageView &storage,
                     const QString &part) const override
    {
        return part.startsWith("aws_s3_object."_L1) ? QString() : bucketOf(root, storage);
    }

    QMap<QString, QString> settings(const StorageView &storage) const override
    {
        QMap<QString, QString> values{{u"public_access"_s, u"blocked"_s}};
        if (storage.backup)
            values.insert(u"versioning"_s, u"Enabled"_s);
        return values;
    }

    model::Tags moduleTags(const StorageRootView &, const StorageView &) const override { return {}; }

    QString uncompared() const override
    {
        return u"the policies, object ownership, prefixes and lifecycle rules of buckets"_s;
    }

private:
    static hcl::Value lifecycleRule(const QMap<QString, QString> &lifecycle)
    {
        const auto number = [&](const QString &key) { // an encrypted value is a number once it is decrypted
            const QString value = lifecycle.value(key);
            return secrets::isMarker(value) ? hcl::Value(value) : hcl::Value(value.toInt());
        };
        return hcl::Value::map({{u"expire_days"_s, number(u"expire_days"_s)},
                                {u"id"_s, u"csis"_s},
                                {u"prefix"_s, lifecycle.value(u"prefix"_s)},
                                {u"storage_class"_s, lifecycle.value(u"storage_class"_s)},
                                {u"transition_days"_s, number(u"transition_days"_s)}},
                               hcl::Layout::Lines);
    }
};

} // namespace

const StorageType &s3StorageType()
{
    static const S3Storage type;
    return type;
}

} // namespace csis::aws
