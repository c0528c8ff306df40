// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/constant.h"

#include <span>

namespace csis::hcl {

bool isSupportedFunction(QByteArrayView name);

/// The result of one of OpenTofu's pure functions. It is either what OpenTofu returns or unevaluated: invalid
/// arguments, conversions between types, text outside ASCII and very large results are left to OpenTofu.
Constant callFunction(QByteArrayView name, std::span<const Constant> arguments);

} // namespace csis::hcl
