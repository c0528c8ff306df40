// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/readablesettings.h"

#include "core/yaml/record.h"

#include <QSet>

namespace csis::config {

QByteArray readableSettings(const QByteArray &text)
{
    QByteArray settings;
    QSet<QString> keys;
    for (const QByteArray &line : text.split('\n')) {
        if (line.startsWith(' ') || line.startsWith('\t'))
            continue;
        const yaml::Record entry = yaml::readRecord(line).value_or(yaml::Record());
        if (entry.map().size() != 1)
            continue;
        const auto &[key, value] = *entry.map().begin();
        if (value.isNull() || value.isMap() || value.isList() || keys.contains(key))
            continue;
        keys.insert(key);
        settings += line + '\n';
    }
    return settings;
}

} // namespace csis::config
