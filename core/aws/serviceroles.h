// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::aws {

// The IAM roles through which AWS acts for a project while nobody runs anything. `bootstrap` creates them.

inline constexpr QLatin1StringView backupsPurpose{"backups"};
inline constexpr QLatin1StringView schedulesPurpose{"schedules"};

QString serviceRoleName(const model::GlobalSettings &settings, const model::AwsRuntime &runtime,
                        QLatin1StringView purpose);

/// The purposes of the roles that the runtime's storages and instances need, by role name.
QMap<QString, QString> serviceRolesOf(const config::Configuration &configuration,
                                      const model::AwsRuntime &runtime);

} // namespace csis::aws
