// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/rules.h"

namespace csis::rules {

/// The names of the pages in docs/rules. Each has the rules of a few related ID prefixes.
QStringList areaNames();
QString markdownArea(const QString &name);
/// Where the manual describes a rule, relative to docs/.
QString manualLink(const Rule &rule);
/// The index of all rules, with a section for each ID prefix.
QString markdownIndex();

} // namespace csis::rules
