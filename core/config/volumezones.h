// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QMap>

namespace csis::config {

/// The zones of the volumes that exist, by the name of their storage.
using VolumeZones = QHash<QString, QString>;

/// Reads them from a project's meta-state, and again only when that has changed.
class VolumeZoneReader
{
public:
    VolumeZones read(const QMap<QString, QByteArray> &files);

private:
    QByteArray m_bytes;
    VolumeZones m_zones;
};

} // namespace csis::config
