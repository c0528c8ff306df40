// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace csis::test {

/// An age file in ASCII armor, which the product only reads.
inline QByteArray armored(const QByteArray &file)
{
    constexpr qsizetype bytesPerLine = 48;
    QByteArray text = "-----BEGIN AGE ENCRYPTED FILE-----\n";
    for (qsizetype at = 0; at < file.size(); at += bytesPerLine)
        text += file.mid(at, bytesPerLine).toBase64() + '\n';
    return text + "-----END AGE ENCRYPTED FILE-----\n";
}

} // namespace csis::test
