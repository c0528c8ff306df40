// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QSslCertificate>
#include <QStringList>

namespace csis::stateserver {

/// True if a verified client certificate is a leaf X.509-SVID whose ID, or whose trust domain
/// (`spiffe://example.org`), is in `allowed`.
bool hasAllowedSpiffeId(const QSslCertificate &certificate, const QStringList &allowed);

} // namespace csis::stateserver
