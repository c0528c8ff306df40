// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/config/sourcetree.h"
#include "core/yaml/reader.h"

namespace csis::config {

/// If csis.yaml has nothing but comments, replaces the errors about its missing keys with one, whose quick
/// fix writes a small project that is named after its directory. A project with meta-state needs its old text
/// instead, and keeps those errors.
void offerStart(QList<Diagnostic> &problems, const SourceTree &tree, const yaml::Document &document);

} // namespace csis::config
