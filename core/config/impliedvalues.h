// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/node.h"

#include <QByteArray>

namespace csis::config {

/// Everything that a single-file project with this content leaves unsaid, as YAML: settings, builders, the
/// group and the image, and for each of its entries the keys that it lacks. `written` may be invalid.
QByteArray impliedText(const yaml::Node &written);
/// The same from the bytes of the file.
QByteArray impliedText(const QByteArray &written);

} // namespace csis::config
