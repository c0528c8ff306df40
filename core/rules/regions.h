// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/rules.h"

namespace csis::rules {

QList<Rule> regionRules();

/// The known region that a misspelled one, or a zone, most likely means; empty if there is none.
QString regionLike(const QString &text);

} // namespace csis::rules
