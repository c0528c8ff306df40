// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"

#include <QJsonArray>

namespace csis::aws {

/// The policy for `access.read` and `access.write`. Empty if there is neither.
QJsonObject accessPolicy(const model::Access &access, const QString &partition);

/// A role has this tag for a boundary or a policy that bootstrap gave it, and that bootstrap may therefore
/// take away.
QString boundaryMark(const QString &arn);
QString policyMark(const QString &arn);

/// The roles that tfmodules/aws_bootstrap would create, for an administrator who creates them instead.
QJsonArray roleDocuments(const BootstrapInputs &needs, const model::AwsRuntime &runtime,
                         const QString &partition);

} // namespace csis::aws
