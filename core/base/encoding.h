// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

namespace csis {

// Text is UTF-8, unless a byte order mark says that it is UTF-16 or UTF-32. No encoding is guessed.

/// Converts UTF-16 or UTF-32 to UTF-8 with a byte order mark. All other bytes, and text that would not be
/// converted back to the same bytes, are returned unchanged.
QByteArray asUtf8(const QByteArray &bytes);

/// Reverses asUtf8() for the new contents of a file, which used to begin with `original`.
QByteArray encodedLike(QByteArrayView original, const QByteArray &bytes);

/// The text without its byte order mark. Error: "text.encoding", with notUtf8Message().
Result<QString> decodeText(const QByteArray &bytes);

QString notUtf8Message();

} // namespace csis
