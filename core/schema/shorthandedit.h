// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"
#include "core/yaml/edits.h"

namespace csis::schema {

using MakeEdits = std::function<Result<QList<TextEdit>>(const yaml::Source &source, const yaml::Node &root)>;

/// Makes an edit inside the list or mapping at `collection`. If that is written as a shorthand, or lies
/// within one, only that shorthand is replaced with its long form, and `edit` sees the result.
/// `kind` describes the mapping at the first `depth` steps of the path.
Result<QList<TextEdit>> editLongForm(const yaml::Source &source, const yaml::Node &root, const Kind &kind,
                                     qsizetype depth, const yaml::Path &collection, const MakeEdits &edit);

} // namespace csis::schema
