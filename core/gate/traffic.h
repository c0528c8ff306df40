// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/jsonview.h"

#include <QStringList>

namespace csis::gate {

/// The traffic that a security group's inline `rules` allow and `others` do not, such as "tcp 5432".
/// Descriptions and the grouping of addresses into rules do not count. A rule with unknown parts matches only
/// an identical rule, and gives an empty string.
QStringList trafficOnlyIn(const std::optional<json::dom::element> &rules,
                          const std::optional<json::dom::element> &others);

/// Whether all of that traffic is between the members of the group itself.
bool isOnlyAmongMembers(const std::optional<json::dom::element> &rules,
                        const std::optional<json::dom::element> &others);

} // namespace csis::gate
