// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/recordedsettings.h"

#include "core/aws/declaration.h"
#include "core/aws/scheduleactions.h"
#include "core/base/settingchange.h"
#include "core/model/sshranges.h"
#include "core/secrets/opener.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

RecordedSettings::RecordedSettings(meta::ResourceRecord record, const secrets::Opened *opened)
    : m_record(std::move(record)), m_opened(opened)
{
}

QString RecordedSettings::decrypted(const QString &text) const
{
    if (!hasEncryptedPart(text))
        return text;
    const QString plain = m_opened ? m_opened->clear(text) : text;
    return hasEncryptedPart(plain) ? QString() : plain;
}

void RecordedSettings::readInto(model::InstanceOptions &instance) const
{
    if (const QString type = value(u"machine_type"_s); !type.isEmpty())
        instance.machineType = type;
    if (const int size = value(u"root_volume_size"_s).toInt(); size > 0)
        instance.rootVolumeSize = size;
    if (const QString internet = value(u"internet"_s); !internet.isEmpty())
        instance.internet = internet == "true"_L1;
    instance.sshFrom = model::sshRanges(entriesOfListValue(value(model::sshFromKey)));
    if (const QString zone = value(u"schedule.time_zone"_s); zone == unsetValue)
        instance.schedule.reset();
    else if (!zone.isEmpty())
        instance.schedule =
            recordedSchedule([this](const QString &key) { return value(u"schedule."_s + key); });
    if (!m_record.contents.report.time.isEmpty())
        readUpkeepEntries(m_record.contents.upkeep, instance);
}

void RecordedSettings::readInto(model::Storage &storage) const
{
    if (const int size = value(u"size"_s).toInt(); size > 0)
        storage.size = size;
    if (const QString type = value(u"volume_type"_s); !type.isEmpty())
        storage.volumeType = type;
    for (const auto &[key, member] :
         {std::pair(u"iops"_s, &storage.iops), std::pair(u"throughput"_s, &storage.throughput)}) {
        if (const QString text = value(key); !text.isEmpty())
            *member = text == unsetValue ? std::nullopt : std::optional(text.toInt());
    }
    std::optional<model::Backup> &backup = storage.backup;
    const QString isOn = value(u"backup"_s);
    if (isOn == "false"_L1)
        backup.reset();
    if (isOn != "true"_L1)
        return;
    backup = model::Backup();
    for (const auto &[key, member] : {std::pair(u"backup.keep_days"_s, &backup->keepDays),
                                      std::pair(u"backup.every_hours"_s, &backup->everyHours)}) {
        if (const int number = value(key).toInt(); number > 0)
            *member = number;
    }
}

bool isUnmanagedTag(const model::AwsRuntime &runtime, const QString &key)
{
    return key.startsWith("aws:"_L1) || key.startsWith("tofu-"_L1) || ignoresTag(runtime, key);
}

} // namespace csis::aws
