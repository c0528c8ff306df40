// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/cost/prices.h"

namespace csis::cost {

/// A storage class of S3 or EFS.
struct StorageClass
{
    Meter meter;
    QString variant; ///< its name in CloudWatch; empty for Standard
    QString product; ///< its service and usage type in the Price List
};

const QList<StorageClass> &storageClasses();

/// One search in AWS's Price List.
struct ProductQuery
{
    QString service;
    QMap<QString, QString> filters;

    /// The body of a GetProducts request. `token` is empty for the first page.
    QByteArray request(const QString &region, const QString &token) const;
};

/// The searches that together find the rates of all meters.
const QList<ProductQuery> &productQueries();

/// Adds the rates in a GetProducts response to `table`.
/// A tiered price counts with its first tier. Error "prices.response".
Result<void> addProducts(PriceTable &table, const ProductQuery &query, const QByteArray &response);

} // namespace csis::cost
