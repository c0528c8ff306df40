// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/cost/estimate.h"
#include "core/meta/records.h"

#include <QCoreApplication>
#include <QJsonObject>

namespace csis::operations {

/// An instance that has another type in AWS than was applied, or a volume that has another size.
struct ResizedItem
{
    Q_DECLARE_TR_FUNCTIONS(csis::operations::ResizedItem)

public:
    model::ItemRef item;
    QString applied; ///< this and the next: an instance type, or GiB
    QString actual;
    std::optional<double> appliedMonthly = {}; ///< this and the next: nothing if a price is unknown
    std::optional<double> monthly = {};

    /// The key of its entry that sets that.
    QString key() const;
    /// The difference and its cost, in sentences.
    QString text() const;
    QJsonObject toJson() const;
    static ResizedItem fromJson(const QJsonValue &json);

    bool operator==(const ResizedItem &) const = default;
};

QList<ResizedItem> resizedItems(const config::Configuration &configuration, const meta::MetaState &meta,
                                const cost::Reported::Settings &inAws, const cost::PriceBook &prices);

} // namespace csis::operations
