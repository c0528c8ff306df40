// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::gate {

/// The lineage of the temporary state that stateless mode builds for each plan. Its serial means nothing.
inline constexpr QLatin1StringView projectedLineage("00000000-0000-4000-8000-000000000000");

} // namespace csis::gate
