// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QRegularExpression>

namespace csis {

/// One or more lines without escape sequences and control characters, so that they cannot control a terminal.
inline QString printable(QString text)
{
    static const QRegularExpression controls(
        QStringLiteral(R"(\x1b\[[0-9;?]*[A-Za-z]|[\x00-\x09\x0b-\x1f\x7f-\x9f])"));
    return text.remove(controls);
}

} // namespace csis
