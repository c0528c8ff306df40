// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/planreplies.h"

#include <algorithm>
#include <array>
#include <utility>

namespace csis::providers {

bool PlanReplies::isRepeatable(QByteArrayView method)
{
    static constexpr std::array<QByteArrayView, 7> methods{"ValidateResourceTypeConfig",
                                                           "ValidateDataSourceConfig",
                                                           "UpgradeResourceState",
                                                           "UpgradeResourceIdentity",
                                                           "ReadResource",
                                                           "ReadDataSource",
                                                           "PlanResourceChange"};
    return std::ranges::contains(methods, method);
}

void PlanReplies::startPlan()
{
    m_last = std::exchange(m_current, {});
}

std::optional<GrpcReply> PlanReplies::take(const QByteArray &request)
{
    if (!m_last.contains(request))
        return std::nullopt;
    return *m_current.insert(request, m_last.take(request));
}

void PlanReplies::add(const QByteArray &request, const GrpcReply &reply)
{
    if (reply.status == GrpcReply::Ok)
        m_current.insert(request, reply);
}

} // namespace csis::providers
