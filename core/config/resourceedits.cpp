// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/resourceedits.h"

#include "core/base/names.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {

yaml::Path entryPath(const Loaded &loaded, const model::Item &item)
{
    const Position name = item.node.find(u"name").range().begin;
    yaml::Path path = yaml::pathAt(loaded.documents.value(item.file).root, name.line, name.column);
    if (!path.isEmpty())
        path.removeLast();
    return path;
}

Result<QList<FileEdit>> renameKeepingResource(const Loaded &loaded, const QMap<QString, QByteArray> &files,
                                              const model::ItemRef &item, const QString &name)
{
    Result<QList<FileEdit>> edits = renameItem(loaded, item, name, mentionsOf(loaded, item));
    if (!edits || (item.kind != "storages"_L1 && item.kind != "instances"_L1 && item.kind != "users"_L1) ||
        safeName(name) == item.name)
        return edits;
    const model::Item &declared = *loaded.configuration->item(item);
    const QString key = u"moved_from"_s;
    const yaml::Node earlier = declared.node.find(key);
    if (std::ranges::any_of(yaml::asList(earlier),
                            [&](const yaml::Node &node) { return safeName(node.text()) == item.name; }))
        return edits;

    const yaml::Source source{declared.file, files.value(declared.file)};
    const yaml::Node root = loaded.documents.value(declared.file).root;
    const yaml::Path entry = entryPath(loaded, declared);
    const QString oldName = yaml::writeScalar(item.name);
    const Result<QList<TextEdit>> added =
        earlier.isMissing() ? yaml::insertKey(source, root, entry, key, u"- "_s + oldName)
                            : yaml::appendItem(source, root, entry + yaml::Path{{key}}, oldName);
    if (!added)
        return std::unexpected(added.error());
    FileEdit &own = *std::ranges::find(*edits, declared.file, &FileEdit::file);
    own.edits += *added;
    std::ranges::stable_sort(own.edits, {}, [](const TextEdit &edit) { return edit.range.begin.offset; });
    return edits;
}

} // namespace csis::config
