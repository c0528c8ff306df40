// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/yaml/reader.h"

namespace csis::config {

/// If csis.yaml has nothing but comments, replaces the errors about its missing keys with one, whose quick
/// fix writes a small project that is named after `directory`.
void offerStart(QList<Diagnostic> &problems, const QByteArray &bytes, const yaml::Document &document,
                const QString &directory);

} // namespace csis::config
