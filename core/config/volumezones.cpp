// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/volumezones.h"

#include "core/yaml/edits.h"

using namespace Qt::StringLiterals;

namespace csis::config {

VolumeZones VolumeZoneReader::read(const QMap<QString, QByteArray> &files)
{
    const QString path = u"meta-state/resources.yaml"_s;
    const QByteArray bytes = files.value(path);
    if (bytes.isSharedWith(m_bytes) || bytes == m_bytes)
        return m_zones;
    m_bytes = bytes;
    m_zones.clear();
    const yaml::Node storages = yaml::read({path, bytes}).root.find(u"storages");
    for (const yaml::Entry &storage : storages.entries()) {
        // A deleted volume keeps its settings, but has no parts.
        if (storage.value.find(u"parts").entry(u"aws_ebs_volume.this"))
            m_zones.insert(storage.key.text(),
                           storage.value.find(u"settings").find(u"availability_zone").text());
    }
    return m_zones;
}

} // namespace csis::config
