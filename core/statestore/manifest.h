// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"

#include <QMap>

namespace csis::statestore {

/// What a backup says of itself: `manifest.json` at its top.
struct Manifest {
    QByteArray at;                   ///< when it was taken, RFC 3339
    QByteArrayList keys;             ///< digests of the keys that its states need, the active one first
    QMap<QString, QByteArray> files; ///< relative name → SHA-256 in hexadecimal digits
    QByteArray sampleId;             ///< identifies id_secret; empty in backups of earlier releases
    QByteArray storeId;              ///< empty in backups of earlier releases
};

QByteArray writeManifest(const Manifest &manifest);
/// Error: "backup.manifest".
Result<Manifest> readManifest(const QByteArray &text);

/// What makes an archive something else than its manifest says; empty when nothing does. `found`: the files that are there.
QString manifestFault(const Manifest &manifest, const QMap<QString, QByteArray> &found);

/// The digests of keys that the ring lacks.
QByteArrayList missingKeys(const Manifest &manifest, const KeyRing &keys);

} // namespace csis::statestore
