// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

namespace csis::schema {

/// Fits pasted text to its place. `before` and `after` are the file's text around the selection. The result
/// replaces the selection and the part of its line that precedes it.
QString fitPastedText(const Kind *document, const QString &before, const QString &after, QString pasted);

} // namespace csis::schema
