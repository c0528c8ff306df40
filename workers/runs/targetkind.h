// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::runs {

enum class Target { Cloud, Sandbox };

QString targetName(Target target); ///< "cloud", "sandbox"

/// Names the default target. A run sets it for its steps, and `sandbox env` for a shell.
inline constexpr QLatin1StringView targetVariable{"CSIS_TARGET"};
Target defaultTarget();
/// The ID of the run, which it sets for its steps.
inline constexpr QLatin1StringView runVariable{"CSIS_RUN"};
/// Set for the steps of a speculative plan.
inline constexpr QLatin1StringView speculativeVariable{"CSIS_SPECULATIVE"};

/// Where a target keeps `path`, such as "meta-state/pins.yaml". Both are relative to the project.
QString targetPath(Target target, const QString &path);

} // namespace csis::runs
