// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/fields.h"
#include "core/meta/records.h"

#include <algorithm>
#include <initializer_list>

using namespace Qt::StringLiterals;

namespace csis::meta {
namespace {

constexpr qsizetype mostRuns = 200;

QByteArray withSection(yaml::Record file, const QString &key, const yaml::Record &section)
{
    file.set(key, section);
    return yaml::writeRecord(file);
}

} // namespace

QByteArray encodeStorageState(const QMap<QString, StorageRecord> &state, const yaml::Record &before)
{
    return withSection(before, u"storages"_s, encode(state));
}

QByteArray encodeLaunchParams(const QMap<QString, LaunchParameters> &params, const yaml::Record &before)
{
    return withSection(before, u"instances"_s, encode(params));
}

QByteArray encodePins(const Pins &pins)
{
    Pins open = pins;
    open.replacementIds.removeIf([&](const auto &id) { return !pins.pendingReplacements.contains(id.key()); });
    return yaml::writeRecord(encode(open));
}

QByteArray encodeLineage(const QList<BuildRecord> &lineage, const yaml::Record &before)
{
    return withSection(before, u"builds"_s, encode(lineage));
}

QByteArray encodeInstanceState(const QMap<QString, InstanceGenerations> &state, const yaml::Record &before)
{
    yaml::Record::Map instances;
    for (const auto &[name, entry] : state.asKeyValueRange())
        (instances[name] = entry.raw).set(u"generation"_s, encode<GenerationCounts>(entry, entry.raw[u"generation"_s]));
    return withSection(before, u"instances"_s, instances);
}

yaml::Record withRun(const yaml::Record &runs, const yaml::Record &entry)
{
    yaml::Record::List list = runs[u"runs"_s].list();
    const QString run = entry[u"run"_s].text();
    const auto same = std::ranges::find_if(list, [&](const yaml::Record &old) { return old[u"run"_s].text() == run; });
    if (same != list.end())
        *same = entry;
    else
        list.push_back(entry);
    if (qsizetype(list.size()) > mostRuns)
        list.erase(list.begin(), list.end() - mostRuns);
    yaml::Record record = runs;
    record.set(u"runs"_s, list);
    return record;
}

QString seriesHead(const MetaState &meta, const QString &series, const QString &runtime)
{
    for (auto it = meta.lineage.crbegin(); it != meta.lineage.crend(); ++it) {
        if (it->series == series && (it->runtime.isEmpty() || it->runtime == runtime))
            return it->buildId;
    }
    return {};
}

} // namespace csis::meta
