// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArrayList>
#include <QMap>

namespace csis::providers {

/// The entry for the AWS provider in a dependency lock file.
struct LockedProvider
{
    QByteArray address;    ///< such as "registry.opentofu.org/hashicorp/aws"
    QByteArray version;    ///< a release, such as "6.46.0"
    QByteArrayList hashes; ///< the "h1:" checksums; at least one
};

/// True for "hashicorp/aws", with or without a registry's host name.
bool isAwsSource(const QByteArray &source);

/// Error "reuse.lock-file" unless the file has exactly one usable entry for the AWS provider.
Result<LockedProvider> readLockFile(const QByteArray &text);

/// The "h1:" checksum of an unpacked package, from the SHA-256 of each file by its relative path.
QByteArray packageHash(const QMap<QByteArray, QByteArray> &digests);

} // namespace csis::providers
