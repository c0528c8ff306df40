// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/yaml/node.h"

namespace csis::rules {

/// Drops the problems of a csis.yaml that another at the same key explains. A project that has an error keeps
/// one.
void dropRepeatedProblems(QList<Diagnostic> &problems, const yaml::Node &singleFile);

} // namespace csis::rules
