// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/command.h"
#include "workers/runs/machines.h"

#include <QJsonObject>

namespace csis::cli {

/// Prints an answer: what it says to standard output, what is wrong to standard error; with --json one object, which also has the fields of `document`. Its exit code.
int tell(const GlobalOptions &global, const runs::CommandAnswer &answer, QJsonObject document = {});

/// True when nothing stops but what encrypted values need, an identity: then it has said so, and the exit code is 2.
bool lacksIdentity(const QList<Diagnostic> &found);

} // namespace csis::cli
