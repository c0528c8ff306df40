// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/config/volumezones.h"

#include <QMap>

namespace csis::config {

/// The files, by path, of a project with directories that declares what a valid single file declares and
/// implies. The user's entries keep their layout and comments. Errors: those of YAML edits.
Result<QMap<QString, QByteArray>> splitSingleFile(const QByteArray &written, const VolumeZones &deployed);

} // namespace csis::config
