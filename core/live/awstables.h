// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QStringList>

// Facts about AWS from botocore (packaging/aws/make_tables.py). A service has botocore's name, such as "efs".
namespace csis::live {

struct Endpoint
{
    QString host;
    QString signingRegion;
};

/// Error "aws.endpoint" if the region has no such endpoint, or its name is not valid.
Result<Endpoint> endpointOf(const QString &service, const QString &region, bool fips = false);
QString signingName(const QString &service);
/// The environment variable that replaces the service's endpoint.
QString endpointVariable(const QString &service);

/// The regions of all partitions. AWS may have opened more since.
const QStringList &knownRegions();
/// "aws", "aws-cn", "aws-us-gov" and so on.
QString partitionOf(const QString &region);
/// True if botocore does not list the service in the region's partition. AWS may have added it since.
bool isAbsentFromPartition(const QString &service, const QString &region);

bool isThrottlingCode(const QString &code);
bool isTransientCode(const QString &code);
bool isTransientStatus(int status);

} // namespace csis::live
