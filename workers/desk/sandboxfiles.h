// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/ondisk.h"
#include "core/rules/verdict.h"

namespace csis::desk {

/// True if a sandbox run has generated files in this project. Blocks.
bool hasSandboxFiles(const QString &project);
/// Compares what a sandbox run would generate with the files of the last one. Blocks.
QList<lifecycle::ComparedFile> compareSandboxFiles(const rules::Verdict &verdict);

} // namespace csis::desk
