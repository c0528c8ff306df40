// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/live/account.h"

namespace csis::live {

/// The values that `init-config` writes into a standard template. Empty ones keep the template's
/// placeholders.
struct StarterValues
{
    QString project; ///< any name; it is reduced to what bucket names allow
    QString profile;
    QString account;
    QString region;
    QList<Subnet> subnets; ///< one per zone, all in one VPC; the first is the default
    QString user;
    QStringList publicKeys;
    bool isDefaultVpc = true;        ///< false if the user chose the VPC
    bool hasInternetGateway = false; ///< of the first subnet
    bool hasNatGateway = false;
};

/// Bucket names are global, so they include the account and the region.
QString starterBucket(const StarterValues &values, const QString &suffix);
QString starterRole(const StarterValues &values);

/// One file of a standard template with the values filled in.
Result<QByteArray> fillStarter(const StarterValues &values, const QString &path, const QByteArray &bytes);

} // namespace csis::live
