// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/text.h"

#include <openssl/sha.h>

#include <array>

using namespace Qt::StringLiterals;

namespace csis {

QString sha256Hex(QByteArrayView bytes)
{
    // Qt's own SHA-256 is several times slower, and every launch script is hashed.
    QByteArray digest(SHA256_DIGEST_LENGTH, Qt::Uninitialized);
    if (!SHA256(reinterpret_cast<const uchar *>(bytes.data()), size_t(bytes.size()), reinterpret_cast<uchar *>(digest.data())))
        qFatal("OpenSSL cannot compute SHA-256. Check its configuration file (OPENSSL_CONF).");
    return QString::fromLatin1(digest.toHex());
}

QString shortestText(double value, std::chars_format format)
{
    std::array<char, 512> buffer{}; // none has more digits, written out
    const auto end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, format).ptr;
    return QString::fromLatin1(buffer.data(), end - buffer.data());
}

QString shellQuote(QStringView argument)
{
    constexpr QStringView safe = u"_-./=:,@%+";
    bool bare = !argument.isEmpty();
    for (const QChar c : argument) {
        const bool ascii = c.unicode() < 128;
        if (!(ascii && (c.isLetterOrNumber() || safe.contains(c))))
            bare = false;
    }
    if (bare)
        return argument.toString();
    QString quoted = argument.toString();
    quoted.replace(u"'"_s, u"'\\''"_s);
    return u'\'' + quoted + u'\'';
}

} // namespace csis
