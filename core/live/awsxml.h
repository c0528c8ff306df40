// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/account.h"
#include "core/live/awserrors.h"
#include "core/live/profiles.h"

#include <QByteArray>

namespace csis::live {

/// One page of a list. nextPageToken() finds the next.
template<class T> struct Page {
    QList<T> items;
};

// Answers of the EC2 and STS query APIs. Errors: "aws.answer", for whatever is not the whole answer to that question:
// no XML, cut off, of another question.
Result<Page<Vpc>> readVpcs(const QByteArray &xml);
Result<Page<Subnet>> readSubnets(const QByteArray &xml);
Result<Page<SecurityGroup>> readSecurityGroups(const QByteArray &xml);
Result<Page<Zone>> readZones(const QByteArray &xml);
Result<CallerIdentity> readCallerIdentity(const QByteArray &xml);
/// The keys that AssumeRole answered.
Result<AwsKeys> readAssumedRole(const QByteArray &xml);

} // namespace csis::live
