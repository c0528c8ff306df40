// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::process {

/// The file that starts this program again. In the portable bundle, that is not the process's executable,
/// which is the dynamic loader.
QString ownProgram();

/// The path of the bundle's own copy of a helper program. Outside the bundle, `name` itself.
QString bundledProgram(const QString &name);

} // namespace csis::process
