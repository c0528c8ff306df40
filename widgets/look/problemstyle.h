// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "widgets/look/look.h"

namespace csis::look {

Role severityRole(Severity severity);

/// Rich text in the color of the severity, whose name comes first and in bold.
QString problemHtml(const Diagnostic &problem);

} // namespace csis::look
