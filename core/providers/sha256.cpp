// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/sha256.h"

#include <openssl/evp.h>

namespace csis::providers {

Sha256::Sha256()
    : m_context(EVP_MD_CTX_new(), EVP_MD_CTX_free),
      m_ok(m_context && EVP_DigestInit_ex(m_context.get(), EVP_sha256(), nullptr) == 1)
{
}

void Sha256::add(QByteArrayView bytes)
{
    m_ok = m_ok && EVP_DigestUpdate(m_context.get(), bytes.data(), size_t(bytes.size())) == 1;
}

QByteArray Sha256::finish()
{
    QByteArray digest(32, '\0');
    auto *bytes = reinterpret_cast<unsigned char *>(digest.data());
    return m_ok && EVP_DigestFinal_ex(m_context.get(), bytes, nullptr) == 1 ? digest : QByteArray();
}

QByteArray Sha256::of(QByteArrayView bytes)
{
    Sha256 hash;
    hash.add(bytes);
    return hash.finish();
}

} // namespace csis::providers
