// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::cli {

/// The project that `directory` is a subdirectory of. Null if it is a project itself, or is in none.
QString enclosingProject(const QString &directory);

} // namespace csis::cli
