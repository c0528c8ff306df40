// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/modulestate.h"

#include "core/base/settingchange.h"

#include <QJsonArray>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::aws {

QJsonValue ModuleState::at(const QString &path) const
{
    QJsonValue value = resources.value(path.section(u'.', 0, 1));
    for (const QString &step : path.split(u'.').sliced(2)) {
        value = value[step.section(u'[', 0, 0)];
        if (step.endsWith("[0]"_L1))
            value = value[0];
    }
    return value;
}

QStringList ModuleState::keysOf(const QString &resource) const
{
    QStringList keys;
    for (const QString &address : resources.keys()) {
        if (address.startsWith(resource + u"[\""_s))
            keys.append(address.section(u'"', 1, -2));
    }
    keys.sort();
    return keys;
}

model::Schedule ModuleState::schedule() const
{
    static const QRegularExpression cron(uR"(\Acron\((\d+) (\d+) \? \* (\S+) \*\)\z)"_s);
    model::Schedule found;
    // The start comes last, because the days of a stop after midnight are shifted.
    for (const auto &[action, time] : {std::pair(u"stop", &found.stop), std::pair(u"start", &found.start)}) {
        const QJsonObject resource = resources.value(u"aws_scheduler_schedule.this[\"%1\"]"_s.arg(action));
        if (resource.isEmpty())
            continue;
        const QString expression = resource[u"schedule_expression"].toString();
        const QRegularExpressionMatch match = cron.match(expression);
        *time = match.hasMatch() ? match.captured(2) + u':' + match.captured(1) : expression;
        found.days = match.captured(3).toLower().split(u',');
    }
    if (const QStringList keys = keysOf(u"aws_scheduler_schedule.this"_s); !keys.isEmpty())
        found.timeZone =
            at(u"aws_scheduler_schedule.this[\"%1\"].schedule_expression_timezone"_s.arg(keys.first()))
                .toString();
    return found;
}

QJsonValue ModuleState::bucketRule(QStringView id) const
{
    for (const QJsonValue rule : at(u"aws_s3_bucket_lifecycle_configuration.this[0].rule"_s).toArray()) {
        if (rule[u"id"].toString() == id)
            return rule;
    }
    return {};
}

QString ModuleState::transitionDays(QStringView policy) const
{
    for (const QJsonValue one : at(u"aws_efs_file_system.this[0].lifecycle_policy"_s).toArray()) {
        if (const QString text = one[policy].toString(); !text.isEmpty())
            return text.section(u'_', 1, 1);
    }
    return unsetValue;
}

QString ModuleState::publicAccess() const
{
    const QJsonObject block = resources.value(u"aws_s3_bucket_public_access_block.this"_s);
    if (block.isEmpty())
        return {};
    const std::array switches{u"block_public_acls", u"block_public_policy", u"ignore_public_acls",
                              u"restrict_public_buckets"};
    return std::ranges::all_of(switches, [&](QStringView name) { return block[name].toBool(); })
               ? u"blocked"_s
               : u"not blocked"_s;
}

QString settingValue(const QJsonValue &attribute)
{
    if (attribute.isBool())
        return flagValue(attribute.toBool());
    return attribute.toInteger() != 0 ? QString::number(attribute.toInteger())
                                      : valueOrUnset(attribute.toString());
}

} // namespace csis::aws
