// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/keyring.h"

#include <QCryptographicHash>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr size_t activeSize = 32;
constexpr std::array<size_t, 3> sizes{16, 24, 32};
constexpr qsizetype idDigits = 16;
// Its own name before the key, so that no other digest of the same bytes is this one.
constexpr QByteArrayView digestLabel = "csis-state-server key v1:";

StateKey keyOf(QByteArrayView decoded)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(digestLabel);
    hash.addData(decoded);
    const QByteArray digest = hash.result().toHex();
    return {secrets::secretOf(decoded), digest.first(idDigits), digest};
}

} // namespace

Result<KeyRing> KeyRing::read(QByteArrayView text)
{
    KeyRing ring;
    while (!text.isEmpty()) {
        const qsizetype end = text.indexOf('\n');
        const QByteArrayView line = (end < 0 ? text : text.first(end)).trimmed();
        text = end < 0 ? QByteArrayView() : text.sliced(end + 1);
        if (line.isEmpty() || line.startsWith('#'))
            continue;
        auto decoded = QByteArray::fromBase64Encoding(line.toByteArray(), QByteArray::AbortOnBase64DecodingErrors);
        const bool fits = decoded && std::ranges::contains(sizes, size_t(decoded.decoded.size()));
        if (fits)
            ring.m_keys.push_back(keyOf(decoded.decoded));
        secrets::wipe(decoded.decoded);
        if (!fits)
            return failure(u"key.syntax"_s, u"each line of the key file must be a base64 key of 16, 24 or 32 bytes"_s);
    }
    if (ring.m_keys.empty())
        return failure(u"key.syntax"_s, u"the key file contains no key"_s);
    if (ring.active().bytes.size() != activeSize)
        return failure(u"key.syntax"_s, u"the first key in the key file must be 32 bytes long"_s);
    return ring;
}

Result<secrets::SecretBytes> KeyRing::make(Random &random)
{
    secrets::SecretBytes key(activeSize);
    if (!random.fill(key))
        return failure(u"key.random"_s, u"cannot get random bytes from the system"_s);
    QByteArray text = QByteArray::fromRawData(reinterpret_cast<const char *>(key.data()), qsizetype(key.size())).toBase64();
    secrets::SecretBytes line = secrets::secretOf(text);
    secrets::wipe(text);
    line.push_back('\n');
    return line;
}

const StateKey *KeyRing::find(QByteArrayView id) const
{
    const auto found = std::ranges::find_if(m_keys, [id](const StateKey &key) { return key.id == id; });
    return found == m_keys.end() ? nullptr : &*found;
}

} // namespace csis::statestore
