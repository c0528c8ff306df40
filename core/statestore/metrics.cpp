// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/metrics.h"

namespace csis::statestore {

void Metrics::count(const QByteArray &route, int status, std::chrono::microseconds duration)
{
    const double seconds = std::chrono::duration<double>(duration).count();
    RouteTotals &totals = m_routes[route];
    ++totals.byStatus[status];
    ++totals.requests;
    totals.seconds += seconds;
    for (size_t i = 0; i < bucketBounds.size(); ++i)
        totals.buckets.at(i) += seconds <= bucketBounds.at(i) ? 1 : 0;
}

QByteArray Metrics::render(const QList<Gauge> &gauges) const
{
    QByteArray text;
    QByteArray family;
    const auto begin = [&](const QByteArray &name, const char *type, const QByteArray &help) {
        family = "csis_state_" + name;
        text += "# HELP " + family + ' ' + help + "\n# TYPE " + family + ' ' + type + '\n';
    };
    const auto sample = [&](const QByteArray &suffix, qint64 value) {
        text += family + suffix + ' ' + QByteArray::number(value) + '\n';
    };

    begin("requests_total", "counter", "Requests by route and status code.");
    for (const auto &[route, totals] : m_routes) {
        for (const auto &[status, requests] : totals.byStatus)
            sample("{route=\"" + route + "\",code=\"" + QByteArray::number(status) + "\"}", requests);
    }
    begin("request_duration_seconds", "histogram", "Time from the first byte of a request to its response.");
    for (const auto &[route, totals] : m_routes) {
        const QByteArray label = "{route=\"" + route + '"';
        for (size_t i = 0; i < bucketBounds.size(); ++i)
            sample("_bucket" + label + ",le=\"" + QByteArray::number(bucketBounds.at(i)) + "\"}",
                   totals.buckets.at(i));
        sample("_bucket" + label + ",le=\"+Inf\"}", totals.requests);
        text += family + "_sum" + label + "} " + QByteArray::number(totals.seconds, 'f') + '\n';
        sample("_count" + label + '}', totals.requests);
    }
    for (const Gauge &gauge : gauges) {
        begin(gauge.name, "gauge", gauge.help);
        sample({}, gauge.value);
    }
    return text;
}

} // namespace csis::statestore
