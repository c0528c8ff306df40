// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/providers/grpcconnection.h"

#include <QMultiHash>

namespace csis::providers {

/// The provider's replies to the last plan, for a caller that plans several times to make one plan. A request
/// that the next plan repeats, with the same provider configuration, needs neither the provider nor AWS.
///
/// Each reply is used once per plan, because two equal requests can have different replies, such as random
/// passwords. The replies contain secrets and stay in memory. Use it from one thread at a time.
class PlanReplies
{
public:
    /// Whether a call of this method changes nothing, neither in AWS nor in the provider.
    static bool isRepeatable(QByteArrayView method);

    /// Call before each plan. Drops the replies that the last plan did not need.
    void startPlan();
    /// The last plan's reply to a request, which is also kept for the next plan.
    std::optional<GrpcReply> take(const QByteArray &request);
    void add(const QByteArray &request, const GrpcReply &reply);

private:
    QMultiHash<QByteArray, GrpcReply> m_last;
    QMultiHash<QByteArray, GrpcReply> m_current;
};

} // namespace csis::providers
