// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/itemedits.h"

#include "core/base/names.h"
#include "core/config/filedraft.h"
#include "core/model/registry.h"
#include "core/schema/shorthand.h"
#include "widgets/forms/controls.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(csis::shell::ItemEdits)
};

const model::Item *itemOf(const config::Loaded &loaded, const model::ItemRef &ref)
{
    return loaded.configuration ? loaded.configuration->item(ref) : nullptr;
}

using config::entryPath;
using config::missingItem;
using config::removeEntry;
using Draft = config::FileDraft;

std::unexpected<Error> taken(const QString &name)
{
    return failure(u"edit.name-taken"_s, name.trimmed().isEmpty() ? Words::tr("Enter a name") : Words::tr("The name %1 is taken").arg(name));
}

// The lines of a list entry, without their indent, under another name.
QStringList linesOfEntry(const yaml::Source &source, const yaml::Node &entry, const QString &name)
{
    const SourceRange range = entry.range();
    QByteArray bytes = source.bytes.sliced(range.begin.offset, range.end.offset - range.begin.offset);
    const yaml::Node own = entry.find(u"name");
    bytes.replace(own.range().begin.offset - range.begin.offset, own.range().end.offset - own.range().begin.offset,
                  yaml::writeScalar(name, own.style()).toUtf8());
    QStringList lines = QString::fromUtf8(bytes).replace(u"\r\n"_s, u"\n"_s).split(u'\n');
    const QString indent(range.begin.column, u' ');
    for (QString &line : lines) {
        if (line.startsWith(indent))
            line.remove(0, indent.size());
    }
    return lines;
}

QString written(const schema::Field &field, const QString &value)
{
    if (forms::isWrittenPlain(field, value.trimmed()))
        return value.trimmed();
    if (!field.isList())
        return yaml::writeScalar(value);
    QStringList entries;
    for (const QString &entry : value.split(u',', Qt::SkipEmptyParts))
        entries.append(yaml::writeScalar(entry.trimmed(), yaml::Style::Flow));
    return u'[' + entries.join(u", "_s) + u']';
}

} // namespace

Result<QList<FileEdit>> setItemKey(const config::Loaded &loaded, const model::ItemRef &ref, const QString &key, const QString &value,
                                   const TextOf &text)
{
    const model::Item *item = itemOf(loaded, ref);
    if (!item)
        return missingItem(loaded, ref);
    Draft own(item->file, text(item->file));
    const yaml::Node root = own.root();
    const yaml::Path path = entryPath(root, ref);
    if (path.isEmpty())
        return missingItem(loaded, ref);
    if (const auto done = own.take(yaml::setKey(own.source, root, path, key, value)); !done)
        return std::unexpected(done.error());
    return QList<FileEdit>{own.edit()};
}

Result<QList<TextEdit>> appendToEntry(const yaml::Source &source, const model::ItemRef &item, const QString &key, const QString &lines)
{
    const yaml::Node root = yaml::read(source).root;
    const yaml::Path entry = entryPath(root, item);
    if (entry.isEmpty())
        return failure(u"edit.missing"_s, Words::tr("%1 has no entry of its own").arg(item.name));
    const yaml::Path list = entry + yaml::Path{{key, -1}};
    return yaml::at(root, list).isMissing() ? yaml::insertAt(source, root, list, u"- "_s + QString(lines).replace(u'\n', u"\n  "_s))
                                            : yaml::appendItem(source, root, list, lines);
}

static Result<QList<FileEdit>> appendToList(const config::Loaded &loaded, const model::ItemRef &ref, const QString &key, const QString &lines, const TextOf &text)
{
    const model::Item *item = itemOf(loaded, ref);
    if (!item)
        return missingItem(loaded, ref);
    const auto edits = appendToEntry({item->file, text(item->file)}, ref, key, lines);
    if (!edits)
        return std::unexpected(edits.error());
    return QList<FileEdit>{{item->file, *edits}};
}

Result<QList<FileEdit>> allowGroup(const config::Loaded &loaded, const QString &storage, const QString &group, const TextOf &text)
{
    return appendToList(loaded, {u"storages"_s, storage}, u"groups"_s, yaml::writeScalar(group), text);
}

Result<QList<FileEdit>> attachStorage(const config::Loaded &loaded, const QString &storage, const QString &instance, const QString &mountPoint,
                                      const TextOf &text)
{
    return appendToList(loaded, {u"instances"_s, instance}, u"storages"_s,
                        u"name: %1\nmount_point: %2"_s.arg(yaml::writeScalar(storage), yaml::writeScalar(mountPoint)), text);
}

Result<QList<FileEdit>> detachStorage(const config::Loaded &loaded, const QString &storage, const QStringList &instances, const TextOf &text)
{
    std::map<QString, Draft> drafts;
    for (const QString &name : instances) {
        const model::ItemRef ref{u"instances"_s, name};
        const model::Item *item = itemOf(loaded, ref);
        if (!item)
            return missingItem(loaded, ref);
        Draft &own = drafts.try_emplace(item->file, item->file, text(item->file)).first->second;
        const yaml::Node root = own.root();
        const yaml::Path mounts = entryPath(root, ref) + yaml::Path{{u"storages"_s, -1}};
        const yaml::Node list = schema::longForm(*model::instanceKind().field(u"storages"), yaml::at(root, mounts));
        const QList<yaml::Node> &entries = list.items();
        const auto mounted = std::ranges::find_if(entries, [&](const yaml::Node &entry) {
            const model::Storage *named = loaded.configuration->storage(entry.find(u"name").text());
            return named && named->name == storage;
        });
        if (mounted == entries.end())
            return failure(u"edit.missing"_s, Words::tr("%1 has no entry of its own that mounts %2").arg(name, storage));
        if (const auto done = own.take(removeEntry(own.source, root, mounts + yaml::Path{{{}, mounted - entries.begin()}})); !done)
            return std::unexpected(done.error());
    }
    QList<FileEdit> edits;
    for (const auto &[file, one] : drafts)
        edits.append(one.edit());
    return edits;
}

Result<QList<FileEdit>> duplicateItem(const config::Loaded &loaded, const model::ItemRef &ref, const QString &name, const TextOf &text)
{
    const model::Item *item = itemOf(loaded, ref);
    if (!item)
        return missingItem(loaded, ref);
    if (const QString canonical = safeName(name); canonical.isEmpty() || itemOf(loaded, {ref.kind, canonical}))
        return taken(name);
    const yaml::Source source{item->file, text(item->file)};
    const yaml::Document document = yaml::read(source);
    const yaml::Path path = entryPath(document.root, ref);
    const yaml::Node entry = yaml::at(document.root, path);
    if (path.isEmpty())
        return missingItem(loaded, ref);
    Draft draft(source.file, source.bytes);
    Result<void> done = draft.take(yaml::appendItem(source, document.root, {path.first()}, linesOfEntry(source, entry, name).join(u'\n')));
    const yaml::Path copy = entryPath(draft.root(), {ref.kind, safeName(name)});
    for (const QString &key : {u"moved_from"_s, u"aliases"_s}) {
        if (done && entry.entry(key))
            done = draft.take(yaml::removeKey(draft.source, draft.root(), copy, key));
    }
    return done.transform([&] { return QList<FileEdit>{draft.edit()}; });
}

Result<QList<FileEdit>> moveItem(const config::Loaded &loaded, const model::ItemRef &ref, const QString &file, const TextOf &text)
{
    const model::Item *item = itemOf(loaded, ref);
    if (!item)
        return missingItem(loaded, ref);
    const schema::Kind *kind = model::documentKindOf(file);
    if (!kind || !kind->field(ref.kind) || file == item->file)
        return failure(u"edit.unsupported"_s, Words::tr("Cannot move %2 to %1").arg(file, ref.name));
    Draft from(item->file, text(item->file));
    const yaml::Node root = from.root();
    const yaml::Path path = entryPath(root, ref);
    const yaml::Node entry = yaml::at(root, path);
    if (path.isEmpty() || entry.style() == yaml::Style::Flow)
        return missingItem(loaded, ref);
    Draft to(file, text(file));
    const Result<QString> lines = yaml::itemLines(from.source, root, path);
    if (!lines)
        return std::unexpected(lines.error());
    if (const auto done = to.take(yaml::appendItem(to.source, to.root(), {{ref.kind, -1}}, *lines)); !done)
        return std::unexpected(done.error());
    if (const auto done = from.take(yaml::removeItem(from.source, root, path)); !done)
        return std::unexpected(done.error());
    return QList<FileEdit>{from.edit(), to.edit()};
}

Result<QList<FileEdit>> addItem(const config::Loaded &loaded, const NewItem &wish, const TextOf &text)
{
    const schema::Kind *kind = model::listKind(wish.kind, wish.type);
    if (!kind || wish.file.isEmpty())
        return failure(u"edit.missing"_s, Words::tr("The project has no file for this kind of item"));
    QStringList lines;
    QString open; // the list whose first entry is being written
    for (const auto &[path, value] : wish.values) {
        const QString list = path.section(u'.', 0, -2);
        const QString key = path.section(u'.', -1);
        const schema::Field *holder = list.isEmpty() ? nullptr : kind->field(list);
        const schema::Kind *mapping = holder && holder->object ? holder->object() : kind;
        const schema::Field *field = mapping->field(key);
        if (path == "name"_L1) {
            if (const QString canonical = safeName(value); canonical.isEmpty() || itemOf(loaded, {wish.kind, canonical}))
                return taken(value);
        }
        if (value.trimmed().isEmpty()) {
            if (field && field->required)
                return failure(u"edit.required"_s, Words::tr("%1 is required").arg(field->label()));
            continue;
        }
        const QString line = key + u": "_s + (field ? written(*field, value) : yaml::writeScalar(value));
        if (!holder) {
            lines.append(line);
            continue;
        }
        const bool ofList = holder->type == schema::FieldType::ObjectList;
        const bool first = list != open;
        if (first)
            lines.append(list + u':');
        lines.append((ofList ? first ? u"  - "_s : u"    "_s : u"  "_s) + line);
        open = list;
    }
    for (const schema::Field &field : kind->fields) {
        const bool nested = field.object && field.required && (field.type == schema::FieldType::ObjectList || field.type == schema::FieldType::Object);
        if (nested && !lines.contains(field.name + u':'))
            return failure(u"edit.required"_s, Words::tr("%1 is required").arg(field.name));
    }
    const yaml::Source source{wish.file, text(wish.file)};
    const yaml::Document document = yaml::read(source);
    const Result<QList<TextEdit>> edits = yaml::appendItem(source, document.root, {{wish.kind, -1}}, lines.join(u'\n'));
    if (!edits)
        return std::unexpected(edits.error());
    return QList<FileEdit>{{wish.file, *edits}};
}

QString kindWord(const QString &kind)
{
    const schema::Kind *described = model::listKind(kind, model::builderTypes(kind).value(0)); // that of a class without a type says less
    return described ? described->singular : kind;
}

QString mentionText(const Mention &mention)
{
    return mention.from.name.isEmpty() ? mention.key : u"%1 %2 · %3"_s.arg(kindWord(mention.from.kind), mention.from.name, mention.key);
}

} // namespace csis::shell
