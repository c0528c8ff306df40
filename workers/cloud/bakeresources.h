// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/series.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

struct BakeImage
{
    QString id;
    QString name;
    QString architecture;
    QString rootDevice;
};

/// Errors: "image.not-found" and those of AwsClient.
Result<BakeImage> describeBakeImage(const AwsClient &client, const QString &id);

/// The ID of the newest available AMI that matches.
Result<QString> findVendorImage(const AwsClient &client, const packer::VendorImage &vendor);

/// Removes the instances, key pairs, security groups and, unless they are among `keptImages`, the AMIs and
/// snapshots that have this value of packer::bakeTag. Returns their IDs. The error names what is left.
Result<QStringList> removeBakeResources(const AwsClient &client, const QString &token,
                                        const QStringList &keptImages);

} // namespace csis::cloud
