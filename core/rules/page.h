// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/rules.h"

namespace csis::rules {

/// A rule's problem, cause, fix and example, for `rules ID` and for Studio's help.
QString markdownPage(const Rule &rule);
/// The same as plain text for a terminal.
QString plainPage(const Rule &rule);

QString severityWords(const Rule &rule);
/// Empty if the rule has no example.
QString markdownExample(const Rule &rule);

} // namespace csis::rules
