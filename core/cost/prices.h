// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDate>
#include <QHash>
#include <QMap>

#include <optional>

namespace csis::cost {

/// AWS's convention for the length of a month.
inline constexpr double hoursPerMonth = 730;

/// Something that AWS bills. Some meters have one rate for each variant.
enum class Meter {
    Instance,         ///< per hour, by instance type
    Volume,           ///< per GiB and month, by volume type
    Iops,             ///< per IOPS and month, by volume type; io2 also has "io2.tier2" and "io2.tier3"
    Throughput,       ///< per MiB/s and month, by volume type
    Snapshot,         ///< per GiB and month
    FileSystem,       ///< per GiB and month, by StorageClass::variant
    FileSystemBackup, ///< per GiB and month
    Bucket,           ///< per GiB and month, by StorageClass::variant
    Endpoint,         ///< per hour
    EndpointData,     ///< per GiB
    PublicAddress,    ///< per hour
    FixedAddress,     ///< the same rate, but also while its instance is stopped
    CpuCredits,       ///< per vCPU-hour of surplus credits, by instance family
};

/// The meter's name in price tables and in the output of `cost --json`.
QString meterName(Meter meter);

/// The on-demand prices of one region, in US dollars.
struct PriceTable
{
    struct Source
    {
        QString name;
        QDate date;
        friend bool operator==(const Source &, const Source &) = default;
    };

    QString region;
    QList<Source> sources; ///< never empty
    QMap<Meter, QHash<QString, double>> rates;

    std::optional<double> rate(Meter meter, const QString &variant = {}) const;

    /// The format of the bundled table and of the cache.
    QByteArray toJson() const;
    /// Nothing if the text is damaged.
    static std::optional<PriceTable> fromJson(const QByteArray &json);

    friend bool operator==(const PriceTable &, const PriceTable &) = default;
};

/// The bundled table, and the tables that were fetched. Immutable, cheap to copy and thread-safe.
class PriceBook
{
public:
    /// Equal to a default-constructed book.
    static PriceBook bundled() { return {}; }
    /// A copy in which `table` has the prices of its region.
    PriceBook with(const PriceTable &table) const;

    /// Null if the region's prices were not fetched.
    const PriceTable *fetched(const QString &region) const;
    /// The fetched table, or else the bundled one. The two are never mixed.
    const PriceTable &tableFor(const QString &region) const;

    friend bool operator==(const PriceBook &, const PriceBook &) = default;

private:
    QMap<QString, PriceTable> m_fetched;
};

} // namespace csis::cost
