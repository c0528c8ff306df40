// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/series.h"

namespace csis::packer {

/// The value of `fingerprint_scheme` in lineage.yaml. Fingerprints of another scheme cannot be compared.
inline constexpr QLatin1StringView fingerprintScheme{"studio-1"};

/// A SHA-256 of the settings and files that decide the contents of a build. It leaves out the parent's AMI,
/// which the lineage records, and all generated text, so that upgrading this program makes no bake due.
QString fingerprintOf(const config::Configuration &configuration, const Series &series);

} // namespace csis::packer
