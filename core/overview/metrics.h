// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/cost/prices.h"
#include "core/live/awsrequest.h"

#include <QDateTime>
#include <QJsonArray>
#include <QMap>

// The hourly metrics that CloudWatch has of every instance and storage, without an agent.
namespace csis::overview {

inline constexpr int secondsPerHour = 3600;
inline constexpr int minutesPerHour = 60;
/// The chart and the advice cover this many days.
inline constexpr int observedDays = 30;
/// S3 reports a bucket's size once a day, and the newest report can be this old.
inline constexpr int storageReportHours = 72;

/// The metric that shows how much of a meter one resource has used.
struct Metric
{
    QString id;
    /// Of a volume's metric, only the presence of an hour has a meaning.
    cost::Meter meter = cost::Meter::Instance;
    QString storageClass = {}; ///< see cost::StorageClass::variant

    auto operator<=>(const Metric &) const = default;
};

struct HourOfUse
{
    int minutes = 0; ///< for which it ran
    double cpu = 0;  ///< this and the next: in percent of all vCPUs
    double peakCpu = 0;
    double amount = 0; ///< instead of the others: stored bytes, or CPU credits that were charged

    bool operator==(const HourOfUse &) const = default;
};

/// By hourOf(). An hour in which it did not run has no entry.
using HourlyUse = QMap<qint64, HourOfUse>;

/// Counts from the epoch.
qint64 hourOf(const QDateTime &time);
QDateTime startOfHour(qint64 hour);
/// AWS bills by the month in UTC.
QDateTime startOfMonth(const QDateTime &time);
/// The first hour of this month or of the observed days, whichever is earlier.
qint64 firstNeededHour(const QDateTime &now);

live::AwsRequest metricsRequest(const Metric &metric, qint64 firstHour, const QDateTime &now);
/// Error: "aws.answer".
Result<HourlyUse> readMetrics(const Metric &metric, const QByteArray &xml);

/// Each hour is an array of its start in seconds since the epoch, its minutes, its CPU, its peak CPU and any
/// amount.
QJsonArray toJson(const HourlyUse &use);
HourlyUse hourlyUseFromJson(const QJsonArray &json);

} // namespace csis::overview
