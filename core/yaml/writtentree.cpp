// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/yaml/writtentree.h"

#include "core/yaml/nodedata.h"

#include <algorithm>

namespace csis::yaml {

namespace {

// Unicode reserves these two for a program's internal use.
constexpr QChar starMask(0xFDD0);
constexpr QChar angleMask(0xFDD1);

} // namespace

QByteArray maskAliases(QByteArray bytes)
{
    return bytes.replace("*", QString(starMask).toUtf8()).replace("<<", WrittenTree::mergeKey().toUtf8());
}

QByteArray unmaskAliases(QByteArray bytes)
{
    return bytes.replace(QString(starMask).toUtf8(), "*").replace(QString(angleMask).toUtf8(), "<");
}

bool mayHaveAliases(QByteArrayView bytes)
{
    return bytes.contains('*') || bytes.contains("<<");
}

WrittenTree::WrittenTree(const Source &source)
    : m_source{source.file, maskAliases(source.bytes)}, m_root(read(m_source).root)
{
    Path path;
    QHash<QString, Path> byName;
    collect(m_root, path, byName);
}

QString WrittenTree::mergeKey()
{
    return QString(2, angleMask);
}

void WrittenTree::collect(const Node &node, Path &path, QHash<QString, Path> &byName)
{
    if (!path.isEmpty() && node.style() == Style::Plain && node.text().startsWith(starMask) &&
        byName.contains(node.text().sliced(1))) {
        const qsizetype key = path.size() - (path.last().index < 0 ? 1 : 2);
        m_aliases.append({path, byName.value(node.text().sliced(1)),
                          path.value(key).key == mergeKey() ? std::optional(path.first(key)) : std::nullopt});
    }
    const auto enter = [&](const Node &child, const PathStep &step) {
        path.append(step);
        collect(child, path, byName);
        path.removeLast();
    };
    for (const Entry &entry : node.entries())
        enter(entry.value, {entry.key.text()});
    for (qsizetype i = 0; i < node.items().size(); ++i)
        enter(node.items().at(i), {{}, i});
    // Only now, so that no alias refers to a value around it.
    if (!anchorAt(node).isEmpty()) {
        byName.insert(anchorAt(node), path);
        m_anchors.append(path);
    }
}

Path WrittenTree::follow(const Path &path) const
{
    const auto alias = std::ranges::find(m_aliases, path, &Alias::path);
    return alias == m_aliases.end() ? path : alias->anchor;
}

QList<Path> WrittenTree::mergedMappings(const Path &mapping) const
{
    const Path merge = mapping + Path{{mergeKey()}};
    const Path value = follow(merge);
    const Node node = at(m_root, value);
    QList<Path> all = node.isMapping() ? QList<Path>{value} : QList<Path>();
    for (qsizetype i = 0; i < node.items().size(); ++i)
        all.append(follow(value + Path{{{}, i}}));
    return all;
}

std::optional<Path> WrittenTree::holderOf(const Path &mapping, const QString &key) const
{
    if (at(m_root, mapping).entry(key))
        return mapping;
    for (const Path &merged : mergedMappings(mapping)) {
        if (std::optional<Path> holder = holderOf(merged, key))
            return holder;
    }
    return std::nullopt;
}

bool WrittenTree::inherits(const Path &mapping, const QString &key) const
{
    return std::ranges::any_of(mergedMappings(mapping),
                               [&](const Path &merged) { return holderOf(merged, key).has_value(); });
}

Path WrittenTree::placeOf(const Path &resolved) const
{
    Path place;
    for (const PathStep &step : resolved) {
        place = follow(place);
        if (const std::optional<Path> holder = step.index < 0 ? holderOf(place, step.key) : place) {
            place = *holder;
        } else {
            while (!mergedMappings(place).isEmpty())
                place = mergedMappings(place).first();
        }
        place.append(step);
    }
    return place;
}

} // namespace csis::yaml
