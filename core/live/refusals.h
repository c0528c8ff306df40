// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

#include <QString>

namespace csis::live {

/// The ways on after one of AWS's common refusals. `error` is AWS's or its provider's text. Empty for any
/// other.
Advice adviceAfter(const QString &error, const QString &instance, bool isLaunched = true);
/// The ways on if a service control policy has denied the request, and otherwise empty.
QString adviceAfterOrganizationDenial(const QString &error);
/// Follows the advice to request a higher quota, which cannot help on that plan.
QString freePlanQuotaAdvice();

/// A sentence on the actions that AWS denied, according to these errors. Empty if it denied none.
QString denialIn(const QString &errors);

} // namespace csis::live
