// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/rules.h"

namespace csis::rules {

QList<Rule> singleFileRules();

/// Moves problems of implied values to the `defaults` key of the single file, where the user can see and
/// suppress them.
void relocateImplied(QList<Diagnostic> &problems, const yaml::Node &singleFile, const yaml::Node &implied);

} // namespace csis::rules
