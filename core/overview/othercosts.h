// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"
#include "core/overview/billingmonth.h"

namespace csis::overview {

/// A billed resource that is none of the project's instances and storages.
struct OtherResource
{
    QString id;
    QString kind;                     ///< see operations::BilledResource::kind
    QString name = {};                ///< its Name tag
    model::ItemRef source = {};       ///< the instance or the storage that a snapshot was taken of
    QDateTime since = {};             ///< invalid if AWS does not report it
    QList<cost::CostLine> lines = {}; ///< with their rates
    QString runtime = {};
    QString region = {};

    /// Empty unless it is a bucket or a file system.
    QList<Metric> metrics() const;
};

/// The value of UsageReport::others. `items` are the estimates of the instances and storages.
QMap<model::ItemRef, ItemUsage> otherCosts(const config::Configuration &configuration,
                                           const meta::MetaState &meta, const cost::PriceBook &prices,
                                           const BillingMonth &month, const QList<OtherResource> &resources,
                                           const QMap<model::ItemRef, ItemUsage> &items,
                                           const MetricValues &metrics, const PresentSizes &present);

} // namespace csis::overview
