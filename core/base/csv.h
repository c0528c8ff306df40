// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::csv {

/// RFC 4180, in UTF-8 with a byte order mark. A cell that a spreadsheet would take for a formula gets a
/// leading apostrophe.
QByteArray write(const QList<QStringList> &rows);

} // namespace csis::csv
