// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The sizes and settings of root volumes and EBS storages.
#include "core/aws/addresses.h"
#include "core/aws/stockimage.h"
#include "core/aws/volumemoves.h"
#include "core/aws/volumesettings.h"
#include "core/base/remedies.h"
#include "core/meta/resources.h"
#include "core/model/singlefile.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/secrets/markers.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

constexpr int largestRootVolume = 65536;

void checkRootVolumeSizes(const Subject &subject, Findings &findings)
{
    const auto check = [&](const model::Item &item, const QString &key, std::optional<int> size) {
        if (size && (*size < 1 || *size > largestRootVolume))
            findings.add(item.ref(), key,
                         RuleText::tr("'%1': `%2` must be from 1 to 65536 GiB").arg(item.name, key));
    };
    for (const model::Instance &instance : subject.configuration.instances)
        check(instance, u"root_volume_size"_s, instance.rootVolumeSize);
    for (const model::Image &image : subject.configuration.images)
        check(image, u"primary_disk_size"_s, image.primaryDiskSize);
}

/// What EBS allows for a volume type.
struct VolumeLimits
{
    int leastSize = 1;
    int mostSize = 0;
    int leastIops = 0;
    int mostIops = 0;   ///< 0 if IOPS cannot be provisioned
    int iopsPerGib = 0; ///< 0 if only AWS checks the ratio
};

const QMap<QString, VolumeLimits> &volumeLimits()
{
    static const QMap<QString, VolumeLimits> limits{{u"gp2"_s, {1, 16384}},
                                                    {u"gp3"_s, {1, 65536, 3000, 80000, 500}},
                                                    {u"gp3a"_s, {1, 65536, 1000, 80000, 0}},
                                                    {u"io1"_s, {4, 16384, 100, 64000, 50}},
                                                    {u"io2"_s, {4, 65536, 100, 256000, 1000}},
                                                    {u"io2a"_s, {4, 65536, 100, 256000, 0}},
                                                    {u"st1"_s, {125, 16384}},
                                                    {u"sc1"_s, {125, 16384}},
                                                    {u"standard"_s, {1, 1024}}};
    return limits;
}

void checkTypeAndSize(Findings &findings, const model::Item &item, const QString &typeKey,
                      const aws::VolumeSettings &volume)
{
    static const QString ofStorage = RuleText::tr("storage '%1'");
    static const QString ofBuilder = RuleText::tr("storage builder '%1'");
    const QString subject = (item.kind == aws::storagesKind ? ofStorage : ofBuilder).arg(item.name);
    const auto limit = volumeLimits().constFind(volume.effectiveType());
    if (limit == volumeLimits().cend())
        findings.add(item.ref(), typeKey,
                     RuleText::tr("%1: volume_type must be one of %2")
                         .arg(subject, volumeLimits().keys().join(u", "_s)));
    else if (volume.size < limit->leastSize || volume.size > limit->mostSize)
        findings.add(item.ref(), item.node.entry(u"size") ? u"size"_s : typeKey,
                     RuleText::tr("%1: %2 volumes must have %3 to %4 GiB, but `size` is %5")
                         .arg(subject, limit.key(), QString::number(limit->leastSize),
                              QString::number(limit->mostSize), QString::number(volume.size)));
}

void checkSpeed(Findings &findings, const model::Storage &storage, const aws::VolumeSettings &volume)
{
    constexpr int leastThroughput = 125;
    constexpr int mostThroughput = 2000;
    const QString type = volume.effectiveType();
    const VolumeLimits limit = volumeLimits().value(type);
    const auto check = [&](const QString &key, int value, int least, int most) {
        if (most == 0)
            findings.add(storage.ref(), key,
                         RuleText::tr("storage '%1': %2 volumes have no `%3` setting; remove it or use gp3")
                             .arg(storage.name, type, key));
        else if (value < least || value > most)
            findings.add(storage.ref(), key,
                         RuleText::tr("storage '%1': `%2` must be from %3 to %4 for a %5 volume of this %6")
                             .arg(storage.name, key, QString::number(least), QString::number(most), type,
                                  key == "iops"_L1 ? RuleText::tr("size") : u"`iops`"_s));
    };
    const qint64 bySize = limit.iopsPerGib > 0 ? qint64(volume.size) * limit.iopsPerGib : limit.mostIops;
    if (volume.iops)
        check(u"iops"_s, *volume.iops, limit.leastIops,
              int(std::clamp<qint64>(bySize, limit.leastIops, limit.mostIops)));
    if (volume.throughput)
        check(u"throughput"_s, *volume.throughput, leastThroughput,
              type == "gp3"_L1
                  ? std::clamp(volume.iops.value_or(limit.leastIops) / 4, leastThroughput, mostThroughput)
              : type == "gp3a"_L1 ? mostThroughput
                                  : 0);
}

// A copy of the module lists the types that it accepts.
bool isTooNewForModules(const Subject &subject, const QString &type)
{
    const QByteArray text = subject.moduleVariables.value(u"aws_storage_ebs"_s);
    return (type == "gp3a"_L1 || type == "io2a"_L1) && text.contains("\"sc1\"") &&
           !text.contains(type.toUtf8());
}

void checkVolumes(const Subject &subject, Findings &findings)
{
    static const QRegularExpression snapshotId(uR"(\A(snap-[0-9a-f]{8,17})?\z)"_s);
    for (const Facts::Owner &owner : subject.facts->owners()) {
        const auto *builder = dynamic_cast<const model::EbsBuilder *>(owner.builder);
        if (!builder || builder->size < 1 || secrets::isMarker(builder->volumeType))
            continue;
        checkTypeAndSize(findings, *builder, u"variables.volume_type"_s, aws::volumeSettingsOf(*builder, {}));
        for (const model::Storage *storage : owner.storages) {
            const aws::VolumeSettings volume = aws::volumeSettingsOf(*builder, *storage);
            if (!storage->snapshotId.isEmpty() && !snapshotId.match(storage->snapshotId).hasMatch())
                findings.advise(storage->ref(), u"snapshot_id"_s,
                                {RuleText::tr("%1 is not the ID of a snapshot.").arg(storage->snapshotId),
                                 {Remedies::listSnapshots()}});
            if (!storage->replacesVolume.isEmpty() &&
                (storage->snapshotId.isEmpty() || !storage->replacesVolume.startsWith("vol-"_L1)))
                findings.advise(
                    storage->ref(), u"replaces_volume"_s,
                    {RuleText::tr("`replaces_volume` needs a volume ID and `snapshot_id`. "
                                  "Remove it, or roll %1 back in the Overview, which writes both.")
                         .arg(storage->name),
                     {Remedies::rollBack()}});
            if (secrets::isMarker(volume.type))
                continue;
            if (isTooNewForModules(subject, volume.type))
                findings.advise(
                    storage->ref(), u"volume_type"_s,
                    {RuleText::tr("The project's modules do not support %1. Upgrade them.").arg(volume.type),
                     {Remedies::upgradeModules()}});
            if (storage->size || !storage->volumeType.isEmpty())
                checkTypeAndSize(findings, *storage, u"volume_type"_s, volume);
            if ((volume.iops || volume.throughput) && volumeLimits().contains(volume.effectiveType()))
                checkSpeed(findings, *storage, volume);
        }
    }
}

void checkShrinking(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    const auto check = [&](const model::Item &item, const model::ItemRef &where, const QString &key, int size,
                           const QString &applied) {
        if (size > 0 && size < applied.toInt())
            findings.add(
                where, key,
                RuleText::tr("'%1': its volume has %2 GiB and cannot shrink to %3; set `%4` to at least %2")
                    .arg(item.name, applied, QString::number(size), key));
    };
    for (const auto &[name, record] : subject.meta.storageState.asKeyValueRange()) {
        const model::Storage *storage =
            record.state == "destroyed"_L1 ? nullptr : configuration.storage(name);
        const auto *builder =
            storage ? dynamic_cast<const model::EbsBuilder *>(subject.facts->of(*storage).builder) : nullptr;
        if (builder && storage->state == "active"_L1)
            check(*storage,
                  storage->size || builder->file == model::impliedFile ? storage->ref() : builder->ref(),
                  u"size"_s, aws::volumeSettingsOf(*builder, *storage).size, record.facts.value(u"size"_s));
    }
    const meta::Resources resources(subject.meta);
    for (const model::Instance &instance : configuration.instances) {
        if (instance.rootVolumeSize && !subject.meta.pins.pendingReplacements.contains(instance.name))
            check(instance, instance.ref(), u"root_volume_size"_s, *instance.rootVolumeSize,
                  resources.find(instance.kind, instance.name).settings.value(u"root_volume_size"_s));
    }
}

void checkCreationKeys(const Subject &subject, Findings &findings)
{
    const meta::Resources resources(subject.meta);
    for (const auto &[name, launch] : subject.meta.launchParams.asKeyValueRange()) {
        const model::Instance *instance = launch.launched ? subject.configuration.instance(name) : nullptr;
        const model::Image *image = instance ? subject.facts->imageOf(*instance) : nullptr;
        if (!image || !image->primaryDiskSize || instance->rootVolumeSize ||
            subject.meta.pins.pendingReplacements.contains(name))
            continue;
        const int size = resources.find(instance->kind, name).settings.value(u"root_volume_size"_s).toInt();
        if (size > 0 && size < *image->primaryDiskSize)
            findings.add(
                image->ref(), u"primary_disk_size"_s,
                RuleText::tr("`primary_disk_size` applies at launch, so instance '%1' keeps its root volume "
                             "of %2 GiB; set `root_volume_size` on the instance to grow it")
                    .arg(name, QString::number(size)));
    }
    for (const auto &[name, record] : subject.meta.storageState.asKeyValueRange()) {
        const model::Storage *storage =
            record.state == "destroyed"_L1 ? nullptr : subject.configuration.storage(name);
        if (storage && !storage->snapshotId.isEmpty() && !aws::isRestoredInPlace(*storage, subject.meta) &&
            storage->snapshotId != record.facts.value(u"snapshot_id"_s))
            findings.advise(storage->ref(), u"snapshot_id"_s,
                            {RuleText::tr("Storage %1 exists already, so `snapshot_id` has no effect. "
                                          "Restore the snapshot as a new storage, or roll this one back.")
                                 .arg(name),
                             {Remedies::restoreSnapshot(storage->snapshotId), Remedies::rollBack()}});
    }
}

} // namespace

QList<Rule> volumeRules()
{
    return {
        {u"limits.root-volume-size"_s, Severity::Error, checkRootVolumeSizes},
        {u"limits.volume-size"_s, Severity::Error, checkVolumes},
        {u"volume.shrinks"_s, Severity::Error, checkShrinking},
        {u"volume.creation-only"_s, Severity::Warning, checkCreationKeys},
    };
}

} // namespace csis::rules
