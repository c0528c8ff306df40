// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

namespace csis::schema {

/// If a common typing mistake, such as a missing space or a wrong indentation, has caused an error, gives the
/// error that cause as its message and location, and a quick fix. `bytes` is the file, and `document` may be
/// null.
void explainSlip(Diagnostic &error, const Kind *document, const QByteArray &bytes);

} // namespace csis::schema
