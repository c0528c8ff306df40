// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

namespace csis {

/// Studio sets this for the commands whose output it shows, so that they name buttons instead of options.
inline constexpr const char *studioVariable = "CSIS_STARTED_BY_STUDIO";
/// Studio sets this to its language, such as "de", so that the commands it starts use it too.
inline constexpr const char *languageVariable = "CSIS_LANGUAGE";

/// `'a', 'b'`, or "none".
QString plainList(const QStringList &names);

/// Run summaries and the run journal store an error with this prefix.
inline constexpr QLatin1StringView runErrorPrefix("LifecycleRunError: ");
QString withoutRunErrorPrefix(const QString &stored);

} // namespace csis
