// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <memory>

struct evp_md_ctx_st;

namespace csis::providers {

/// SHA-256 by OpenSSL, which is several times faster than Qt's. The AWS provider is a file of 1 GB.
class Sha256
{
public:
    Sha256();
    void add(QByteArrayView bytes);
    /// The 32 bytes of the digest, or none if OpenSSL failed. Call it once.
    QByteArray finish();

    static QByteArray of(QByteArrayView bytes);

private:
    std::unique_ptr<evp_md_ctx_st, void (*)(evp_md_ctx_st *)> m_context;
    bool m_ok;
};

} // namespace csis::providers
