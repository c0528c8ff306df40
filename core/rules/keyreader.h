// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QStringList>

namespace csis::rules {

/// Reads one or more SSH public keys as people paste or save them: in the format of OpenSSH or of PuTTY
/// (RFC 4716), with wrapped lines and with comments. Each comes back as its type and its encoded part,
/// because the comment is usually an email address. The error never quotes the text, which could be a private
/// key.
Result<QStringList> readPublicKeys(const QString &text);

/// Whether a text has a key or a part of one, be it public or private.
bool looksLikeKey(const QString &text);

/// The position of a private key in a text, or -1.
qsizetype indexOfPrivateKey(const QString &text);

/// Whether the encoded part of a line in the format of OpenSSH has all the fields of its type.
bool isCompleteKey(const QString &key);

/// Why sshd admits nobody with such a line although it is well formed, and what to do; empty if it is usable.
QString whyKeyIsUnusable(const QString &key);

} // namespace csis::rules
