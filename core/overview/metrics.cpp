// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/metrics.h"

#include "core/live/awselement.h"

#include <QTimeZone>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::overview {

qint64 hourOf(const QDateTime &time)
{
    return time.toSecsSinceEpoch() / secondsPerHour;
}

QDateTime startOfHour(qint64 hour)
{
    return QDateTime::fromSecsSinceEpoch(hour * secondsPerHour, QTimeZone::UTC);
}

QDateTime startOfMonth(const QDateTime &time)
{
    const QDate day = time.toUTC().date();
    return {QDate(day.year(), day.month(), 1), QTime(0, 0), QTimeZone::UTC};
}

qint64 firstNeededHour(const QDateTime &now)
{
    return hourOf(std::min(startOfMonth(now), now.toUTC().addDays(-observedDays)));
}

live::AwsRequest metricsRequest(const QString &id, qint64 firstHour, const QDateTime &now)
{
    const bool isVolume = id.startsWith("vol-"_L1);
    return {u"cloudwatch"_s,
            u"GetMetricStatistics"_s,
            {{u"Namespace"_s, isVolume ? u"AWS/EBS"_s : u"AWS/EC2"_s},
             {u"MetricName"_s, isVolume ? u"VolumeIdleTime"_s : u"CPUUtilization"_s},
             {u"Dimensions.member.1.Name"_s, isVolume ? u"VolumeId"_s : u"InstanceId"_s},
             {u"Dimensions.member.1.Value"_s, id},
             {u"StartTime"_s, startOfHour(firstHour).toString(Qt::ISODate)},
             {u"EndTime"_s, startOfHour(hourOf(now) + 1).toString(Qt::ISODate)},
             {u"Period"_s, QString::number(secondsPerHour)},
             {u"Statistics.member.1"_s, u"SampleCount"_s},
             {u"Statistics.member.2"_s, u"Average"_s},
             {u"Statistics.member.3"_s, u"Maximum"_s}}};
}

Result<HourlyUse> readMetrics(const QByteArray &xml)
{
    const Result<live::Element> answer = live::parse(xml, "GetMetricStatisticsResponse"_L1);
    if (!answer)
        return std::unexpected(answer.error());
    const live::Element &points = (*answer)["GetMetricStatisticsResult"_L1]["Datapoints"_L1];
    if (points.isMissing())
        return live::noList("Datapoints"_L1);
    HourlyUse use;
    for (const live::Element &point : points.children) {
        const QDateTime time = QDateTime::fromString(point["Timestamp"_L1].text, Qt::ISODate);
        if (!time.isValid())
            return live::noId("Timestamp"_L1);
        const auto number = [&](QLatin1StringView name, double largest) {
            const double value = point[name].text.toDouble();
            return value > 0 ? std::min(std::round(value * 100) / 100, largest) : 0;
        };
        // EC2 takes a sample each minute.
        use.insert(hourOf(time), {int(number("SampleCount"_L1, minutesPerHour)), number("Average"_L1, 100),
                                  number("Maximum"_L1, 100)});
    }
    return use;
}

QJsonArray toJson(const HourlyUse &use)
{
    QJsonArray json;
    for (const auto &[hour, one] : use.asKeyValueRange())
        json.append(QJsonArray{hour * secondsPerHour, one.minutes, one.cpu, one.peakCpu});
    return json;
}

HourlyUse hourlyUseFromJson(const QJsonArray &json)
{
    HourlyUse use;
    for (const QJsonValue one : json)
        use.insert(one[0].toInteger() / secondsPerHour,
                   {one[1].toInt(), one[2].toDouble(), one[3].toDouble()});
    return use;
}

} // namespace csis::overview
