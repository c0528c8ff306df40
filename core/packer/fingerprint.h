// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/series.h"

namespace csis::packer {

/// The value of `fingerprint_scheme` in lineage.yaml. Fingerprints of another scheme cannot be compared.
inline constexpr QLatin1StringView fingerprintScheme{"studio-1"};
/// The same fingerprint, salted because an input is encrypted. The build has the salt, which is encrypted
/// too.
inline constexpr QLatin1StringView saltedFingerprintScheme{"studio-1-salted"};

/// A SHA-256 of the settings and files that decide the contents of a build. It leaves out the parent's AMI,
/// which the lineage records, and all generated text, so that upgrading this program makes no bake due.
QString fingerprintOf(const config::Configuration &configuration, const Series &series);

/// Whether that digest would confirm a guess at an encrypted value.
bool hasEncryptedInputs(const config::Configuration &configuration, const Series &series);

/// An empty salt leaves the digest as it is.
QString saltedDigest(const QString &digest, const QString &salt);

} // namespace csis::packer
