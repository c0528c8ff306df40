// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/yaml/reader.h"

#include <QHash>

namespace csis::rules {

/// A misspelled key leaves its default in effect, which its author never meant. This drops the problems that
/// may be about that default: those in the same entry, and, if the intended key is evident, the errors of the
/// rules that compare entries.
void dropConsequencesOfUnknownKeys(QList<Diagnostic> &problems,
                                   const QHash<QString, yaml::Document> &documents);

} // namespace csis::rules
