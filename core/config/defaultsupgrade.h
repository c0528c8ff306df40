// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/yaml/node.h"

namespace csis::config {

inline constexpr QLatin1StringView outdatedDefaultsId{"project.outdated-defaults"};

/// Whether a single file has `defaults: 1`.
bool hasOutdatedDefaults(const yaml::Node &written);

/// Such a file, edited for `defaults: 2`. What that version would change is written out with its old value,
/// except for the safeguards. The root volume's size is not, because a deployed instance keeps its own.
/// Any other file stays as it is. Errors: those of YAML edits.
Result<QByteArray> upgradeDefaults(const QByteArray &written);

} // namespace csis::config
