// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QProcessEnvironment>
#include <QStringList>

namespace csis::desk {

/// Starts `command` in a new terminal window, which stays open if the command fails. The terminal is that of
/// TERMINAL, or else the first common one on PATH. The error contains the command, for the user to run.
Result<void> openTerminal(const QStringList &command, const QString &directory,
                          const QProcessEnvironment &environment);

} // namespace csis::desk
