// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>

#include <array>
#include <chrono>
#include <map>

namespace csis::statestore {

/// Request statistics in the Prometheus text format. No label names a state or a user. Not thread-safe.
class Metrics
{
public:
    struct Gauge
    {
        QByteArray name;
        QByteArray help;
        qint64 value = 0;
    };

    void count(const QByteArray &route, int status, std::chrono::microseconds duration);
    QByteArray render(const QList<Gauge> &gauges) const;

private:
    static constexpr std::array bucketBounds{0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10.0};
    struct RouteTotals
    {
        std::map<int, qint64> byStatus;
        std::array<qint64, bucketBounds.size()> buckets{};
        qint64 requests = 0;
        double seconds = 0;
    };
    std::map<QByteArray, RouteTotals> m_routes;
};

} // namespace csis::statestore
