// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/spiffe.h"

#include <openssl/x509v3.h>

#include <memory>

namespace csis::stateserver {

bool hasAllowedSpiffeId(const QSslCertificate &certificate, const QStringList &allowed)
{
    // QSslCertificate does not expose URI names.
    const QByteArray der = certificate.toDer();
    const auto *bytes = reinterpret_cast<const unsigned char *>(der.constData());
    const std::unique_ptr<X509, decltype(&X509_free)> parsed(d2i_X509(nullptr, &bytes, der.size()),
                                                             X509_free);
    if (!parsed || X509_check_ca(parsed.get()) != 0)
        return false;
    const std::unique_ptr<GENERAL_NAMES, decltype(&GENERAL_NAMES_free)> names(
        static_cast<GENERAL_NAMES *>(X509_get_ext_d2i(parsed.get(), NID_subject_alt_name, nullptr, nullptr)),
        GENERAL_NAMES_free);
    QStringList uris;
    for (int i = 0; names && i < sk_GENERAL_NAME_num(names.get()); ++i) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names.get(), i);
        if (name->type == GEN_URI) {
            const ASN1_IA5STRING *uri = name->d.uniformResourceIdentifier;
            uris.append(
                QString::fromLatin1(QByteArrayView(ASN1_STRING_get0_data(uri), ASN1_STRING_length(uri))));
        }
    }
    // A leaf SVID has exactly one URI, and that URI has a path.
    if (uris.size() != 1 || uris.front().section(u'/', 3).isEmpty())
        return false;
    return allowed.contains(uris.front()) || allowed.contains(uris.front().section(u'/', 0, 2));
}

} // namespace csis::stateserver
