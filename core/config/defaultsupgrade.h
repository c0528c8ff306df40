// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

namespace csis::config {

/// A valid single file with `defaults: 1`, edited for `defaults: 2`. What the new version would change about
/// access, networking and mounts is written out with its old value. Errors: those of YAML edits.
Result<QByteArray> upgradeDefaults(const QByteArray &written);

} // namespace csis::config
