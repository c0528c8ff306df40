// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

#include <QString>

namespace csis::live {

/// A setting of the account that keeps instances from working, or exposes data to them.
struct Obstacle
{
    enum class Kind { DnsResolution, DnsHostnames, PrivateDns, ReadsAllParameters };

    Kind kind = Kind::DnsResolution;
    QString resource; ///< a VPC, a VPC endpoint or a role
    QString detail;   ///< the endpoint's service, or the ARN of the role's policy

    /// The cause and the fix.
    QString message() const;
};

} // namespace csis::live
