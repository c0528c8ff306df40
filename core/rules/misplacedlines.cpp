// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/misplacedlines.h"

#include "core/base/names.h"
#include "core/config/projectedit.h"
#include "core/model/registry.h"
#include "core/rules/mending.h"
#include "core/yaml/comments.h"
#include "core/yaml/keylines.h"
#include "core/yaml/nodedata.h"
#include "core/yaml/unsharing.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {

namespace {

bool acceptsKey(const schema::Kind *kind, const QString &key)
{
    const schema::Field *field = kind ? kind->field(key) : nullptr;
    return field && field->retired.isEmpty();
}

bool isBlockMapping(const yaml::Node &node)
{
    return node.isMapping() && node.style() == yaml::Style::Block;
}

bool fitsList(const schema::Field *list, const yaml::Node &entry)
{
    const schema::Kind *kind =
        list && list->type == schema::FieldType::ObjectList ? schema::entryKind(*list, entry) : nullptr;
    return kind && entry.entry(u"name") && std::ranges::all_of(entry.entries(), [&](const yaml::Entry &one) {
               return acceptsKey(kind, one.key.text());
           });
}

QStringList commentTexts(const QByteArray &bytes)
{
    QStringList texts;
    const yaml::Source source{{}, bytes};
    for (const yaml::Comment &comment : yaml::commentsWith(source, yaml::read(source).root, "#"))
        texts.append(comment.text.trimmed());
    return texts;
}

/// Finds the blocks of one file to which the lines at a path could belong.
class LineMover
{
public:
    LineMover(const Ground &ground, const QString &file, const schema::Kind &document)
        : m_source{file, ground.texts.value(file)}, m_root(ground.loaded.documents.value(file).root),
          m_document(document)
    {
    }

    const yaml::Node &root() const { return m_root; }

    /// The entry at `path` becomes an entry of a top-level list.
    void moveEntry(const yaml::Path &path, MoveFixes &fixes) const
    {
        const config::Place entry{m_source.file, path};
        const yaml::Path list = entry.parent().path;
        const yaml::Node node = yaml::at(m_root, path);
        if (list.isEmpty() || yaml::at(m_root, list).style() != yaml::Style::Block)
            return;
        const bool fitsHere = fitsList(fieldAt(list), node);
        if (fitsHere && list.size() == 1)
            return;
        QList<Fix> &found = fitsHere ? fixes.possible : fixes.likely;
        const QString &own = list.last().key;
        const QString &outer = list.first().key;
        // After an entry that belongs here, a dash more likely begins the next entry of the outer list.
        const bool followsNested =
            path.last().index > 0 && !isNewIn(own, yaml::at(m_root, list).items().at(path.last().index - 1));
        QStringList targets;
        if (list.size() > 1)
            targets = followsNested ? QStringList{outer, own} : QStringList{own, outer};
        targets.removeIf([&](const QString &key) { return !isNewIn(key, node); });
        if (targets.isEmpty() && !fitsHere) {
            targets = m_document.fieldNames();
            targets.removeIf(
                [&](const QString &key) { return list == yaml::Path{{key}} || !isNewIn(key, node); });
        }
        targets.removeDuplicates();
        const QString name = node.find(u"name").text();
        for (const QString &target : std::as_const(targets)) {
            const bool isNextEntry = target == outer && list.size() == 3;
            if (const QStringList keys = isNextEntry ? keysAfter(path) : QStringList(); !keys.isEmpty())
                offerEntries(FixWords::tr("Move '%1' to `%2`, with %3").arg(name, target, keys.join(u", "_s)),
                             {entry}, target, keys, found);
            const QList<config::Place> entries = target == own ? newEntries(list, target) : QList{entry};
            offerEntries(entries.size() > 1
                             ? FixWords::tr("Move these entries to the top-level `%1`").arg(target)
                         : target == own ? FixWords::tr("Move '%1' to the top-level `%2`").arg(name, target)
                                         : FixWords::tr("Move '%1' to `%2`").arg(name, target),
                         entries, target, {}, found);
        }
    }

    /// The key at `path` goes to a mapping around it, or into the block that ends just above it.
    void moveKey(const yaml::Path &path, MoveFixes &fixes) const
    {
        const QString &key = path.last().key;
        const yaml::Path holder = path.first(path.size() - 1);
        if (!isBlockMapping(yaml::at(m_root, holder)))
            return;
        const QList<config::Place> entries = newEntries(path, key);
        if (!entries.isEmpty() && entries.size() == yaml::at(m_root, path).size()) {
            offerEntries(FixWords::tr("Move `%1` to the top level").arg(key), entries, key, {}, fixes.likely);
            return;
        }
        QList<yaml::Path> targets = blocksAbove(path);
        for (qsizetype depth = holder.size() - 1; depth >= 0; --depth)
            targets.append(holder.first(depth));
        for (const yaml::Path &target : std::as_const(targets)) {
            const yaml::Node mapping = yaml::at(m_root, target);
            if (!isBlockMapping(mapping) || mapping.entry(key) || !acceptsKey(kindAt(target), key))
                continue;
            const QString title = target.isEmpty()
                                      ? FixWords::tr("Move `%1` to the top level").arg(key)
                                      : FixWords::tr("Move `%1` to '%2'").arg(key, labelOf(target));
            offerKey(title, path, target, fixes.likely);
        }
    }

private:
    const schema::Kind *kindAt(const yaml::Path &mapping) const
    {
        if (mapping.isEmpty())
            return &m_document;
        const bool isEntry = mapping.last().index >= 0;
        const schema::Field *field = fieldAt(isEntry ? mapping.first(mapping.size() - 1) : mapping);
        return field && field->isList() == isEntry ? schema::entryKind(*field, yaml::at(m_root, mapping))
                                                   : nullptr;
    }

    const schema::Field *fieldAt(const yaml::Path &key) const
    {
        const schema::Kind *kind = key.isEmpty() ? nullptr : kindAt(key.first(key.size() - 1));
        return kind ? kind->field(key.last().key) : nullptr;
    }

    QString labelOf(const yaml::Path &mapping) const
    {
        if (mapping.last().index < 0)
            return mapping.last().key;
        const QString name = yaml::at(m_root, mapping).find(u"name").text();
        return name.isEmpty() ? yaml::formatPath(mapping) : name;
    }

    bool isNewIn(const QString &list, const yaml::Node &entry) const
    {
        return fitsList(m_document.field(list), entry) &&
               config::entryPath(m_root, {list, safeName(entry.find(u"name").text())}).isEmpty();
    }

    QList<config::Place> newEntries(const yaml::Path &list, const QString &target) const
    {
        QList<config::Place> entries;
        const QList<yaml::Node> items = yaml::at(m_root, list).items();
        for (qsizetype i = 0; i < items.size(); ++i) {
            if (isNewIn(target, items[i]))
                entries.append(config::Place{m_source.file, list} / i);
        }
        return entries;
    }

    // What is typed after the last entry of a nested list ends up in the outer entry.
    QStringList keysAfter(const yaml::Path &entry) const
    {
        const yaml::Node node = yaml::at(m_root, entry);
        QStringList keys;
        if (!isBlockMapping(node) || entry.last().index + 1 != yaml::at(m_root, entry.first(3)).size())
            return keys;
        for (const yaml::Entry &one : yaml::ownEntries(yaml::at(m_root, entry.first(2)))) {
            if (one.key.range().begin.offset > node.range().begin.offset && !node.entry(one.key.text()))
                keys.append(one.key.text());
        }
        return keys;
    }

    // The innermost comes first.
    QList<yaml::Path> blocksAbove(const yaml::Path &key) const
    {
        yaml::Path path = key.first(key.size() - 1);
        const QList<yaml::Entry> siblings = yaml::ownEntries(yaml::at(m_root, path));
        const auto own = std::ranges::find(siblings, key.last().key,
                                           [](const yaml::Entry &one) { return one.key.text(); });
        if (own == siblings.begin() || own == siblings.end())
            return {};
        path.append({std::prev(own)->key.text()});
        QList<yaml::Path> blocks;
        for (yaml::Node node = yaml::at(m_root, path); node.style() == yaml::Style::Block && node.size() > 0;
             node = yaml::at(m_root, path)) {
            blocks.prepend(path);
            path.append(node.isMapping() ? yaml::PathStep{node.entries().last().key.text()}
                                         : yaml::PathStep{{}, node.size() - 1});
        }
        return blocks;
    }

    void offerKey(const QString &title, const yaml::Path &key, const yaml::Path &target,
                  QList<Fix> &fixes) const
    {
        const Result<QString> lines = yaml::keyLines(m_source, m_root, key);
        config::ProjectEdit edit(m_source);
        edit.remove({m_source.file, key});
        const Result<QByteArray> without = edit.contents(m_source.file);
        if (!lines || !without)
            return;
        const yaml::Source source{m_source.file, *without};
        if (const auto edits = yaml::insertKeyLines(source, edit.at({source.file}), target, *lines))
            fixes.append(
                {title, {{source.file, yaml::editBetween(m_source.bytes, yaml::apply(source, *edits))}}});
    }

    // `keys` are those of the outer entry that go along, and `comments` come above the first entry.
    Result<QByteArray> withEntriesMoved(const QList<config::Place> &entries, const QString &target,
                                        const QStringList &keys, const QStringList &comments) const
    {
        config::ProjectEdit edit(m_source);
        const config::Place list = entries.first().parent();
        QStringList texts;
        for (const config::Place &entry : entries)
            texts.append(edit.lines(entry));
        texts.first() = (comments + QStringList{texts.first()}).join(u'\n');
        for (const QString &key : keys) {
            Result<QString> lines = yaml::keyLines(m_source, m_root, (list.parent() / key).path);
            if (!lines)
                return std::unexpected(lines.error());
            texts.last() += u'\n' + *lines;
            edit.remove(list.parent() / key);
        }
        if (entries.size() == edit.at(list).size()) {
            edit.remove(list);
        } else {
            for (auto entry = entries.crbegin(); entry != entries.crend(); ++entry)
                edit.remove(*entry);
        }
        qsizetype index = list.path.first().key == target ? list.path.value(1).index : -1;
        for (const QString &text : std::as_const(texts))
            edit.append(config::Place{m_source.file} / target, text, index < 0 ? -1 : ++index);
        return edit.contents(m_source.file);
    }

    void offerEntries(const QString &title, const QList<config::Place> &entries, const QString &target,
                      const QStringList &keys, QList<Fix> &fixes) const
    {
        Result<QByteArray> moved = withEntriesMoved(entries, target, keys, {});
        if (!moved)
            return;
        // The key of a list that is now gone may have had comments.
        QStringList lost = commentTexts(m_source.bytes);
        for (const QString &kept : commentTexts(*moved))
            lost.removeOne(kept);
        if (!lost.isEmpty())
            moved = withEntriesMoved(entries, target, keys, lost);
        if (moved)
            fixes.append({title, {{m_source.file, yaml::editBetween(m_source.bytes, *moved)}}});
    }

    yaml::Source m_source;
    yaml::Node m_root;
    const schema::Kind &m_document;
};

} // namespace

MoveFixes moveFixesOf(const Ground &ground, const Diagnostic &problem)
{
    const bool isUnknownKey = problem.id == "schema.unknown-key"_L1;
    const schema::Kind *document = model::documentKindOf(problem.where.file);
    if (!document ||
        !(isUnknownKey || problem.id == "schema.type"_L1 || problem.id == "reference.unresolved"_L1))
        return {};
    const LineMover mover(ground, problem.where.file, *document);
    const yaml::Path path =
        yaml::pathAt(mover.root(), problem.where.range.begin.line, problem.where.range.begin.column);
    MoveFixes fixes;
    if (path.isEmpty())
        return fixes;
    const bool isKey = path.last().index < 0;
    const yaml::Path entry = isKey ? path.first(path.size() - 1) : path;
    if (!entry.isEmpty() && entry.last().index >= 0)
        mover.moveEntry(entry, fixes);
    if (isUnknownKey && isKey)
        mover.moveKey(path, fixes);
    return fixes;
}

} // namespace csis::rules
