// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

#include <QProcessEnvironment>

namespace csis::stateless {

/// Errors for the settings outside the configuration that OpenTofu would follow in `root`, and a stateless
/// run cannot: a workspace, and options in TF_CLI_ARGS that change a plan.
QList<Diagnostic> checkToolSettings(const QString &root, const QProcessEnvironment &environment);

} // namespace csis::stateless
