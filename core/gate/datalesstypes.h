// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringView>

namespace csis::gate {

/// Whether the configuration describes all that a resource of this type is, so that creating it again loses
/// nothing. A type that is not known counts as one with data.
bool holdsNoData(QStringView type);

/// Whether the address is a parameter that the instance module derives from the declared accounts.
bool isAccountList(QStringView address);
/// Whether it is the Elastic IP of `ssh_from`.
bool isFixedAddress(QStringView address);

/// The parameters with a copy of the reconciler. They come and go with the instances that fetch it.
inline constexpr QLatin1StringView publishedProgram{"aws_ssm_parameter.csis_reconciler"};
bool isPublishedProgram(QStringView address);

} // namespace csis::gate
