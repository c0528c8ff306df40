// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/yaml/node.h"

namespace csis::rules {

/// The rules speak of builders and runtimes, which the author of a csis.yaml never sees. This gives their
/// problems a plain message about the key that is written, and can drop those that only repeat another.
/// A project that has an error keeps one.
void wordForSingleFile(QList<Diagnostic> &problems, const yaml::Node &singleFile, bool dropsRepeats);

} // namespace csis::rules
