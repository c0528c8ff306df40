// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/backup.h"

#include "core/model/describecommon.h"

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

QString checkKeepDays(const QString &name, const QString &value)
{
    if (value.toInt() >= 1 && value.toInt() <= 36500)
        return {};
    return Say::tr("storage '%1': keep_days must be from 1 to 36500, but is %2").arg(name, value);
}

QString checkEveryHours(const QString &name, const QString &value)
{
    if (value.toInt() == Backup::weekly || (value.toInt() > 0 && 24 % value.toInt() == 0))
        return {};
    return Say::tr("storage '%1': every_hours must be 1, 2, 3, 4, 6, 8, 12, 24 or 168, but is %2")
        .arg(name, value);
}

} // namespace

const Kind &backupKind()
{
    static const Kind kind =
        Describe<Backup>({.key = u"backup"_s,
                          .singular = Say::tr("backup"),
                          .doc = Say::tr("Backups that AWS takes by itself.")})
            .add(&Backup::enabled, {.name = u"enabled"_s,
                                    .type = FieldType::Boolean,
                                    .defaultText = u"true"_s,
                                    .doc = Say::tr("Whether new backups are taken."),
                                    .form = {Say::tr("Enabled"), Section::General, 0, {}, Control::Switched}})
            .add(&Backup::keepDays,
                 {.name = u"keep_days"_s,
                  .type = FieldType::Integer,
                  .defaultText = u"14"_s,
                  .doc = Say::tr(
                      "How long EBS keeps a snapshot, and S3 an old version. EFS keeps backups for 35 days."),
                  .check = checkKeepDays,
                  .synonyms = {u"retention"_s, u"retention_days"_s, u"keep"_s, u"days"_s},
                  .form = {Say::tr("Keep for"), Section::General, Traits::Ebs | Traits::S3, Say::tr("days")}})
            .add(
                &Backup::everyHours,
                {.name = u"every_hours"_s,
                 .type = FieldType::Integer,
                 .defaultText = u"24"_s,
                 .doc = Say::tr(
                     "EBS only. Hours between snapshots: 1, 2, 3, 4, 6, 8, 12, 24, or 168 for every Sunday."),
                 .check = checkEveryHours,
                 .form = {Say::tr("Every"),
                          Section::General,
                          Traits::Ebs,
                          Say::tr("hours"),
                          Control::Plain,
                          {u"1"_s, u"2"_s, u"3"_s, u"4"_s, u"6"_s, u"8"_s, u"12"_s, u"24"_s, u"168"_s}}})
            .done();
    return kind;
}

} // namespace csis::model
