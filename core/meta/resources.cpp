// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/resources.h"
#include "core/meta/decodedfiles.h"
#include "core/meta/fields.h"

namespace csis::meta {

void ResourceRecord::completeRename()
{
    formerNames += std::exchange(movedFrom, {});
    formerNames.removeDuplicates();
}

Resources::Resources(const MetaState &meta)
    : m_original(meta.files.value(QString(file::resources))), m_file(m_original), m_decoded(meta.decoded)
{
}

ResourceRecord Resources::find(const QString &kind, const QString &name) const
{
    const yaml::Record &entry = m_file[kind][name];
    if (m_decoded) {
        const auto section = m_decoded->resources.value(kind);
        if (const auto known = section.find(name); known != section.end() && known->source == entry)
            return known->value;
    }
    return entry.isMap() ? decode<ResourceRecord>(entry) : ResourceRecord();
}

void Resources::set(const QString &kind, const QString &name, const ResourceRecord &record)
{
    yaml::Record section = takeSection(kind);
    section.set(name, meta::encode(record, section[name]));
    m_file.set(kind, std::move(section));
}

void Resources::remove(const QString &kind, const QString &name)
{
    if (!m_file[kind].has(name))
        return;
    yaml::Record section = takeSection(kind);
    section.remove(name);
    m_file.set(kind, std::move(section));
}

// A section that nothing else refers to can be edited without being copied.
yaml::Record Resources::takeSection(const QString &kind)
{
    yaml::Record section = m_file[kind];
    m_file.remove(kind);
    return section;
}

QStringList Resources::unfinished() const
{
    QStringList names;
    for (const auto &[name, entry] : m_file[QStringLiteral("instances")].map()) {
        if (entry[QStringLiteral("unfinished")].boolean())
            names.append(name);
    }
    return names;
}

} // namespace csis::meta
