// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/sharededit.h"

#include "core/base/names.h"
#include "core/config/say.h"
#include "core/yaml/unsharing.h"
#include "core/yaml/writtentree.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {

namespace {

qsizetype yamlErrorsIn(const QByteArray &bytes)
{
    return std::ranges::count(yaml::read({{}, bytes}).diagnostics, Severity::Error, &Diagnostic::severity);
}

QStringList changedBesides(const yaml::Node &before, const yaml::Node &after, const yaml::Path &edited)
{
    QStringList names;
    for (const yaml::Entry &entry : before.entries()) {
        const QString &key = entry.key.text();
        const yaml::Node now = after.find(key);
        const QList<yaml::Node> &items = entry.value.items();
        if (!items.value(0).entry(u"name")) {
            if (key != edited.first().key && !entry.value.sameValue(now))
                names.append(key);
            continue;
        }
        for (qsizetype i = 0; i < items.size(); ++i) {
            if (edited.mid(0, 2) != yaml::Path{{key}, {{}, i}} && !items[i].sameValue(now.items().value(i)))
                names.append(items[i].find(u"name").text());
        }
    }
    return names;
}

void collectPathsTo(const yaml::Node &node, const Position &written, const yaml::Path &path,
                    QList<yaml::Path> &found)
{
    if (node.isScalar() && node.range().begin == written)
        found.append(path);
    for (const yaml::Entry &entry : node.entries()) {
        const yaml::Path inner = path + yaml::Path{{entry.key.text()}};
        if (entry.key.range().begin == written)
            found.append(inner);
        else
            collectPathsTo(entry.value, written, inner, found);
    }
    for (qsizetype i = 0; i < node.items().size(); ++i)
        collectPathsTo(node.items().at(i), written, path + yaml::Path{{{}, i}}, found);
}

} // namespace

Result<QList<FileEdit>> editAsWritten(const Loaded &loaded, const TextOf &text,
                                      const std::function<void(ProjectEdit &)> &make)
{
    ProjectEdit edit(loaded, [&](const QString &file) { return yaml::maskAliases(text(file)); });
    make(edit);
    const Result<QMap<QString, QByteArray>> files = edit.files();
    if (!files)
        return std::unexpected(files.error());
    QList<FileEdit> edits;
    for (const auto &[file, masked] : files->asKeyValueRange()) {
        const QByteArray before = text(file);
        const QByteArray after = yaml::unmaskAliases(masked);
        // An alias may have lost its anchor, or a mask may have been written as an escape.
        if (yamlErrorsIn(after) > yamlErrorsIn(before) || after.count("\\u") > before.count("\\u") ||
            yaml::unmaskAliases(before) != before)
            return failure(u"edit.unsupported"_s,
                           Say::tr("This cannot be changed for all entries that share it."));
        edits.append({file, yaml::editBetween(before, after)});
    }
    return edits;
}

std::optional<SharedEdit> editForAll(const yaml::Source &source, const yaml::Path &key, bool removesKey,
                                     const KeyEdit &make)
{
    if (!yaml::mayHaveAliases(source.bytes))
        return std::nullopt;
    const yaml::WrittenTree written(source);
    const yaml::Path place = removesKey ? written.placeOf(key) : written.follow(written.placeOf(key));
    if (place.isEmpty() || place.last().index >= 0)
        return std::nullopt;
    const Result<QList<FileEdit>> edits = editAsWritten(
        {}, [&](const QString &) { return source.bytes; },
        [&](ProjectEdit &edit) { make(edit, {source.file, place}); });
    if (!edits || edits->isEmpty())
        return std::nullopt;
    const yaml::Node after = yaml::read({source.file, yaml::apply(source, edits->first().edits)}).root;
    return SharedEdit{*edits, changedBesides(yaml::read(source).root, after, key)};
}

QList<model::ItemRef> entriesBasedOn(const Loaded &loaded, const model::ItemRef &item)
{
    const model::Item *found = loaded.configuration ? loaded.configuration->item(item) : nullptr;
    const yaml::Node root = found ? loaded.documents.value(found->file).root : yaml::Node();
    const yaml::Path path = entryPath(root, item);
    if (path.isEmpty())
        return {};
    const SourceRange own = yaml::at(root, path).range();
    const auto isWrittenThere = [&](const yaml::Entry &entry) {
        return own.contains(entry.key.range().begin.line, entry.key.range().begin.column);
    };
    QList<model::ItemRef> others;
    for (const QList<yaml::Node> later = root.find(item.kind).items().mid(path.last().index + 1);
         const yaml::Node &entry : later) {
        if (std::ranges::any_of(entry.entries(), isWrittenThere))
            others.append({item.kind, safeName(entry.find(u"name").text())});
    }
    return others;
}

QList<yaml::Path> pathsTo(const yaml::Node &root, const Position &written)
{
    QList<yaml::Path> found;
    collectPathsTo(root, written, {}, found);
    return found;
}

} // namespace csis::config
