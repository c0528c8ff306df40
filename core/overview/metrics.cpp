// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/metrics.h"

#include "core/live/awselement.h"

#include <QTimeZone>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// The names that CloudWatch has for a Metric.
struct MetricSource
{
    QString space;
    QString name;
    QString dimension;
    QString amount = {}; ///< the statistic that is HourOfUse::amount
    QString classDimension = {};
    QString standardClass = {};
    int periodHours = 1;
};

MetricSource sourceOf(const Metric &metric)
{
    switch (metric.meter) {
    case cost::Meter::Volume:
        return {u"AWS/EBS"_s, u"VolumeIdleTime"_s, u"VolumeId"_s};
    case cost::Meter::CpuCredits:
        return {u"AWS/EC2"_s, u"CPUSurplusCreditsCharged"_s, u"InstanceId"_s, u"Sum"_s};
    case cost::Meter::FileSystem:
        return {u"AWS/EFS"_s, u"StorageBytes"_s, u"FileSystemId"_s,
                u"Average"_s, u"StorageClass"_s, u"Standard"_s};
    case cost::Meter::Bucket:
        return {u"AWS/S3"_s,
                u"BucketSizeBytes"_s,
                u"BucketName"_s,
                u"Average"_s,
                u"StorageType"_s,
                u"StandardStorage"_s,
                24};
    default:
        return {u"AWS/EC2"_s, u"CPUUtilization"_s, u"InstanceId"_s};
    }
}

} // namespace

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

live::AwsRequest metricsRequest(const Metric &metric, qint64 firstHour, const QDateTime &now)
{
    const MetricSource source = sourceOf(metric);
    live::AwsRequest request{
        u"cloudwatch"_s,
        u"GetMetricStatistics"_s,
        {{u"Namespace"_s, source.space},
         {u"MetricName"_s, source.name},
         {u"Dimensions.member.1.Name"_s, source.dimension},
         {u"Dimensions.member.1.Value"_s, metric.id},
         {u"StartTime"_s, startOfHour(firstHour - (firstHour % source.periodHours)).toString(Qt::ISODate)},
         {u"EndTime"_s, startOfHour(hourOf(now) + 1).toString(Qt::ISODate)},
         {u"Period"_s, QString::number(source.periodHours * secondsPerHour)}}};
    int number = 0;
    for (const QString &statistic : source.amount.isEmpty()
                                        ? QStringList{u"SampleCount"_s, u"Average"_s, u"Maximum"_s}
                                        : QStringList{source.amount})
        request.parameters.append({u"Statistics.member.%1"_s.arg(++number), statistic});
    if (!source.classDimension.isEmpty()) {
        request.parameters.append({u"Dimensions.member.2.Name"_s, source.classDimension});
        request.parameters.append({u"Dimensions.member.2.Value"_s, metric.storageClass.isEmpty()
                                                                       ? source.standardClass
                                                                       : metric.storageClass});
    }
    return request;
}

Result<HourlyUse> readMetrics(const Metric &metric, const QByteArray &xml)
{
    const QByteArray amount = sourceOf(metric).amount.toLatin1();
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
        if (!amount.isEmpty())
            use.insert(hourOf(time),
                       {.amount = number(QLatin1StringView(amount), std::numeric_limits<double>::max())});
        else // EC2 takes a sample each minute
            use.insert(hourOf(time), {int(number("SampleCount"_L1, minutesPerHour)),
                                      number("Average"_L1, 100), number("Maximum"_L1, 100)});
    }
    return use;
}

QJsonArray toJson(const HourlyUse &use)
{
    QJsonArray json;
    for (const auto &[hour, one] : use.asKeyValueRange()) {
        QJsonArray entry{hour * secondsPerHour, one.minutes, one.cpu, one.peakCpu};
        if (one.amount > 0)
            entry.append(one.amount);
        json.append(entry);
    }
    return json;
}

HourlyUse hourlyUseFromJson(const QJsonArray &json)
{
    HourlyUse use;
    for (const QJsonValue one : json)
        use.insert(one[0].toInteger() / secondsPerHour,
                   {one[1].toInt(), one[2].toDouble(), one[3].toDouble(), one[4].toDouble()});
    return use;
}

} // namespace csis::overview
