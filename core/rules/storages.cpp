// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/plainmessage.h"
#include "core/aws/efsoptions.h"
#include "core/model/singlefile.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/terraform/declarations.h"

#include <QHash>
#include <QMap>
#include <QSet>

#include <algorithm>
#include <functional>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using config::BuilderClass;

/// What its groups are cannot be told: the loader has said so.
bool hasUnreadGroups(const model::Storage &storage)
{
    const yaml::Node groups = storage.groups.isEmpty() ? storage.node.find(u"groups") : yaml::Node();
    return !groups.isMissing() && !groups.isNull() && !groups.isSequence();
}

void judgeAttachRule(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances) {
        const auto mounted = subject.facts->mounted(instance);
        if (mounted.empty())
            continue;
        const model::Image *image = subject.facts->imageOf(instance);
        if (!image)
            continue; // there is none, or the reference is at fault: both have their own finding
        const QString &group = image->group;
        const auto isAllowed = [&](const model::Storage *storage) {
            return !storage || storage->publicRead || (!group.isEmpty() && storage->groups.contains(group));
        };
        if (std::ranges::all_of(mounted, isAllowed))
            continue;
        for (qsizetype i = 0; i < instance.storages.size(); ++i) {
            const model::StorageMapping &mapping = instance.storages[i];
            const model::Storage *storage = mounted[size_t(i)];
            if (!storage || storage->publicRead || hasUnreadGroups(*storage))
                continue;
            if (group.isEmpty()) {
                findings.add(instance, mapping.node,
                             RuleText::tr("instance '%1' attaches group-gated storage '%2' but its image '%3' has no owning group")
                                 .arg(instance.name, storage->name, image->name));
            } else if (!storage->groups.contains(group)) {
                Diagnostic &found = findings.add(
                    instance, mapping.node,
                    RuleText::tr("instance '%1' (image '%2', group '%3') may not attach storage '%4': allowed groups are %5. Add '%3' to the storage's `groups`.")
                        .arg(instance.name, image->name, group, storage->name, terraform::listOfNames(storage->groups)));
                findings.rewordForSingleFile(RuleText::tr("Instance '%1' cannot attach storage '%2', because its `groups` leave out the "
                                                          "project's users. Remove `groups` from the storage.").arg(instance.name, storage->name));
                found.related.append(findings.claimant(storage->ref(), u"groups"_s, RuleText::tr("the storage's groups")));
                if (image->file != model::impliedFile)
                    found.related.append(findings.claimant(image->ref(), u"group"_s, RuleText::tr("the image's group")));
            }
        }
    }
}

void judgeSingleAttach(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    for (const model::Storage &storage : configuration.storages) {
        const Facts::Stored &known = subject.facts->of(storage);
        const model::StorageBuilder *builder = known.builder;
        if (known.users.size() < 2 || !builder || !known.traits->singleAttach)
            continue;
        const QStringList names = subject.facts->userNames(storage);
        QStringList shared;
        for (const config::BuilderPtr &other : configuration.builders.value(BuilderClass::Storage)) {
            const auto *candidate = dynamic_cast<const model::StorageBuilder *>(other.get());
            if (candidate && !candidate->traits().singleAttach && candidate->runtime == builder->runtime)
                shared.append(candidate->name);
        }
        shared.sort();
        Diagnostic &found = findings.add(
            storage.ref(), {},
            RuleText::tr("storage '%1' (%2) is single-attach but instances %3 all attach it; multi-host storage builders on %4: %5. "
            "Attach it to one instance, or use an EFS or S3 storage.")
                .arg(storage.name, builder->name, terraform::listOfNames(names), builder->runtime,
                     shared.isEmpty() ? u"none"_s : terraform::listOfNames(shared)));
        findings.rewordForSingleFile(RuleText::tr("Storage '%1' can be attached to only one instance, but %2 attach it. Attach it to one of them, "
                                                  "or use an EFS or S3 storage.").arg(storage.name, plainList(names)));
        for (const model::Instance *instance : known.users)
            found.related.append(findings.claimant(instance->ref(), u"storages"_s, RuleText::tr("instance '%1' attaches it").arg(instance->name)));
    }
}

void judgeMountPoints(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances) {
        QMap<QString, QList<const model::StorageMapping *>> taken;
        const bool several = instance.storages.size() > 1;
        const auto placeOf = [](const model::StorageMapping &mapping) {
            const yaml::Node at = mapping.node.find(u"mount_point");
            return at.isMissing() ? mapping.node : at;
        };
        for (const model::StorageMapping &mapping : instance.storages) {
            if (!mapping.mountPoint.startsWith(u'/') && !mapping.mountPoint.trimmed().isEmpty())
                findings.add(instance, placeOf(mapping),
                             RuleText::tr("instance '%1': mount point '%2' of storage '%3' is not absolute; begin it with '/'")
                                 .arg(instance.name, mapping.mountPoint, mapping.storage));
            // A bucket is not mounted, so its default takes no place.
            const bool isBucket = several && mapping.node.find(u"mount_point").isMissing()
                && subject.configuration.builderAs<model::S3Builder>(config::BuilderClass::Storage, mapping.type);
            if (several && !isBucket && !mapping.mountPoint.trimmed().isEmpty())
                taken[mapping.mountPoint].append(&mapping);
        }
        for (auto point = taken.cbegin(); point != taken.cend(); ++point) {
            for (qsizetype i = 1; i < point->size(); ++i) {
                const model::StorageMapping &mapping = *point->at(i);
                Diagnostic &found = findings.add(
                    instance, placeOf(mapping),
                    RuleText::tr("instance '%1' mounts '%2' and '%3' both at '%4'; give each storage its own mount_point")
                        .arg(instance.name, point->first()->storage, mapping.storage, mapping.mountPoint));
                for (const model::StorageMapping *other : *point) {
                    if (other != &mapping)
                        found.related.append({instance.placeOf(placeOf(*other)), RuleText::tr("'%1' is mounted there").arg(other->storage)});
                }
            }
        }
    }
}

void judgeBuckets(const Subject &subject, Findings &findings)
{
    QHash<QString, const model::Storage *> first;
    QMap<QString, QList<const model::Storage *>> owners; // of buckets that have several
    std::vector<const model::Storage *> storages;
    for (const Facts::Owner &owner : subject.facts->owners()) {
        if (dynamic_cast<const model::S3Builder *>(owner.builder))
            storages.insert(storages.end(), owner.storages.begin(), owner.storages.end());
    }
    std::ranges::sort(storages, std::less<>()); // they stand in one list: as they are declared
    for (const model::Storage *const declared : storages) {
        const model::Storage &storage = *declared;
        const auto *builder = dynamic_cast<const model::S3Builder *>(subject.facts->of(storage).builder);
        if (storage.state == "destroyed"_L1)
            continue;
        const QString bucket = !storage.bucketName.isEmpty() ? storage.bucketName
            : !builder->bucketName.isEmpty()                 ? builder->bucketName
                                                             : storage.name;
        const model::Storage *&known = first[bucket];
        if (known) {
            QList<const model::Storage *> &sharing = owners[bucket];
            if (sharing.isEmpty())
                sharing.append(known);
            sharing.append(&storage);
        } else {
            known = &storage;
        }
    }
    for (auto bucket = owners.cbegin(); bucket != owners.cend(); ++bucket) {
        for (qsizetype i = 1; i < bucket->size(); ++i) {
            const model::Storage &storage = *bucket->at(i);
            Diagnostic &found = findings.add(storage.ref(), u"bucket_name"_s,
                                             RuleText::tr("storages '%1' and '%2' both own the bucket '%3'; give each its own `bucket_name:`")
                                                 .arg(bucket->first()->name, storage.name, bucket.key()));
            found.arguments = {{u"bucket"_s, bucket.key()}};
            for (const model::Storage *other : *bucket) {
                if (other != &storage)
                    found.related.append(findings.claimant(other->ref(), u"bucket_name"_s, RuleText::tr("storage '%1' owns it").arg(other->name)));
            }
        }
    }
}

void judgeUseless(const Subject &subject, Findings &findings)
{
    for (const model::Storage &storage : subject.configuration.storages) {
        const model::StorageTraits *traits = subject.facts->of(storage).traits;
        if (traits && storage.groups.isEmpty() && !storage.publicRead && storage.state == "active"_L1 && !hasUnreadGroups(storage)) {
            findings.add(storage.ref(), subject.configuration.isSingleFile ? u"groups"_s : QString(),
                         RuleText::tr("storage '%1' allows no group and is not public_read, so no instance may attach it; name groups "
                         "under `groups:`").arg(storage.name));
            findings.rewordForSingleFile(RuleText::tr("With no `groups`, no instance can attach it. Remove the key."));
        }
    }
}

void judgeMountTargets(const Subject &subject, Findings &findings)
{
    QSet<QString> told;
    for (const Facts::Owner &owner : subject.facts->owners()) {
        const auto *builder = dynamic_cast<const model::EfsBuilder *>(owner.builder);
        const auto hasOwnTarget = [&](const model::Storage *storage) { return aws::efsOptionsOf(subject.configuration, subject.meta, *storage).admitsAttachedOnly; };
        if (!builder || told.contains(builder->name) || (subject.configuration.isSingleFile && owner.storages.empty())
            || (!owner.storages.empty() && std::ranges::all_of(owner.storages, hasOwnTarget)))
            continue;
        const auto *runtime = subject.configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, builder->runtime);
        if (!runtime)
            continue;
        bool privateSubnet = false;
        if (runtime->networking) {
            for (const model::AwsSubnet &subnet : runtime->networking->subnets)
                privateSubnet = privateSubnet || (!subnet.isPublic && subnet.subnetId != "default"_L1);
        }
        if (privateSubnet && !runtime->networking->additionalSecurityGroups.isEmpty())
            continue;
        told.insert(builder->name);
        const bool isImplied = subject.configuration.isSingleFile;
        findings.add(isImplied ? (*std::ranges::find_if_not(owner.storages, hasOwnTarget))->ref() : builder->ref(),
                     isImplied ? u"mount_targets"_s : QString(),
                     RuleText::tr("storage builder '%1': its file systems get no mount target, so nothing can mount them; runtime '%2' "
                     "needs a private subnet and `addl_security_groups:` under `networking:`, or its storages `mount_targets: attached`").arg(builder->name, runtime->name));
        findings.rewordForSingleFile(RuleText::tr("With this value, no mount target is created for it. Write `attached`, or remove the key."));
    }
}

} // namespace

QList<Rule> storageRules()
{
    return {
        {u"storage.group-rule"_s, Severity::Error, judgeAttachRule},
        {u"storage.single-attach"_s, Severity::Error, judgeSingleAttach},
        {u"storage.mount-point"_s, Severity::Error, judgeMountPoints},
        {u"storage.bucket-owner"_s, Severity::Error, judgeBuckets},
        {u"storage.nobody"_s, Severity::Warning, judgeUseless},
        {u"storage.no-mount-target"_s, Severity::Warning, judgeMountTargets},
    };
}

} // namespace csis::rules
