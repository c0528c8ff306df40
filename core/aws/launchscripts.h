// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::aws {

/// The shell functions in core/aws/launch/NAME.sh, without the file's heading. They are terse because EC2
/// limits user data to 16 KB.
const QString &launchFunctions(const QString &name);

} // namespace csis::aws
