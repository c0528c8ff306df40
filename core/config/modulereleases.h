// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

// `text` is that of a module's `.tf` files in the order of their names, each followed by a line break.
namespace csis::config {

/// The version that the shipped modules carry.
inline constexpr int moduleVersion = 8;

/// 0 if the copy is from before the modules carried one.
int versionOfModule(const QByteArray &text);

/// Whether it is an unedited copy from this release or an earlier one.
bool isReleasedModule(const QByteArray &text);

} // namespace csis::config
