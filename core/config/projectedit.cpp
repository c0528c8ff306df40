// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/projectedit.h"

#include "core/base/linediff.h"
#include "core/base/names.h"
#include "core/config/impliedvalues.h"
#include "core/config/inactiveoverlays.h"
#include "core/config/say.h"
#include "core/config/sharedsettingsedits.h"
#include "core/model/instancedefaults.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/schema/shorthand.h"
#include "core/yaml/derived.h"
#include "core/yaml/keylines.h"
#include "core/yaml/textmap.h"
#include "core/yaml/unsharing.h"

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

using Edits = Result<QList<TextEdit>>;

QList<QByteArrayView> linesWithEnds(QByteArrayView bytes)
{
    QList<QByteArrayView> lines;
    for (qsizetype at = 0; at < bytes.size();) {
        const qsizetype end = bytes.indexOf('\n', at);
        const qsizetype next = end < 0 ? bytes.size() : end + 1;
        lines.append(bytes.sliced(at, next - at));
        at = next;
    }
    return lines;
}

QList<TextEdit> changedLines(const QByteArray &before, const QByteArray &after)
{
    const QList<QByteArrayView> was = linesWithEnds(before);
    const QList<QByteArrayView> now = linesWithEnds(after);
    const yaml::TextMap map(before);
    const auto offset = [](const QList<QByteArrayView> &lines, QByteArrayView all, int line) {
        return line < lines.size() ? lines.at(line).data() - all.data() : all.size();
    };
    QList<TextEdit> edits;
    for (const Hunk &hunk : diffLines(was, now)) {
        const qsizetype from = offset(now, after, hunk.newBegin);
        edits.append({map.range(offset(was, before, hunk.oldBegin), offset(was, before, hunk.oldEnd)),
                      QString::fromUtf8(after.sliced(from, offset(now, after, hunk.newEnd) - from))});
    }
    return edits;
}

// Without an instance's `users`, its whole group gets accounts.
bool mustStayWhenEmpty(const Place &list)
{
    const bool isShared = list.parent().path == yaml::Path{{model::instanceDefaultsKey}};
    return (isInstanceKey(list) || isShared) && list.path.last().key == "users"_L1;
}

yaml::Node parsedValue(const QString &text)
{
    return yaml::read({{}, text.toUtf8()}).root;
}

// An edit is for one place, so whatever shares that place through an anchor keeps its value.
void unshare(ProjectEdit &edit, const Place &place, yaml::PlannedEdit planned)
{
    if (!isInstanceKey(place) || planned == yaml::PlannedEdit::Extend)
        copyInherited(edit, place);
    const Result<QByteArray> before = edit.contents(place.file);
    if (!before)
        return;
    const Result<QByteArray> after =
        yaml::unshared({place.file, *before}, edit.at({place.file}), place.path, planned);
    if (!after)
        edit.fail(std::unexpected(after.error()));
    else if (*after != *before)
        edit.take(QList<FileEdit>{{place.file, yaml::editBetween(*before, *after)}});
}

} // namespace

ProjectEdit::ProjectEdit(const Loaded &loaded, const QMap<QString, QByteArray> &texts)
    : ProjectEdit(loaded, [texts](const QString &file) { return texts.value(file); })
{
}

ProjectEdit::ProjectEdit(const yaml::Source &source)
    : m_text([bytes = source.bytes](const QString &) { return bytes; })
{
    open(source.file);
}

ProjectEdit::File &ProjectEdit::open(const QString &name)
{
    if (const auto known = m_files.find(name); known != m_files.end())
        return known->second;
    const QByteArray bytes = m_text(name);
    return m_files[name] = {{name, bytes}, bytes};
}

yaml::Node ProjectEdit::at(const Place &place)
{
    File &file = open(place.file);
    if (!file.root)
        file.root = yaml::read(file.source).root;
    return yaml::at(*file.root, place.path);
}

void ProjectEdit::fail(const std::unexpected<Error> &error)
{
    if (m_status)
        m_status = error;
}

void ProjectEdit::take(const Result<QList<FileEdit>> &edits)
{
    if (!edits)
        fail(std::unexpected(edits.error()));
    for (const FileEdit &edit : m_status ? *edits : QList<FileEdit>()) {
        File &file = open(edit.file);
        file.onlyEdit = file.source.bytes == file.original ? std::optional(edit.edits) : std::nullopt;
        file.source.bytes = yaml::apply(file.source, edit.edits);
        file.root.reset();
    }
}

void ProjectEdit::change(const Place &collection, const schema::MakeEdits &make)
{
    if (!m_status)
        return;
    const yaml::Path &path = collection.path;
    const yaml::Node root = at({collection.file});
    const yaml::Source &source = open(collection.file).source;
    const schema::Kind *item =
        path.size() >= 2 && path[1].index >= 0
            ? model::listKind(path[0].key, yaml::at(root, path.first(2)).find(u"type").text())
            : nullptr;
    const Edits edits = schema::editLongForm(source, root, item ? *item : model::globalSettingsKind(),
                                             item ? 2 : 0, path, make);
    take(edits.transform(
        [&](const QList<TextEdit> &list) { return QList<FileEdit>{{collection.file, list}}; }));
}

Place ProjectEdit::entry(const model::ItemRef &item)
{
    const model::Item *loaded = m_loaded.configuration ? m_loaded.configuration->item(item) : nullptr;
    const bool isImplied = loaded && loaded->file == model::impliedFile;
    QStringList files;
    if (loaded)
        files.append(isImplied ? QString(model::singleFile) : loaded->file);
    for (const auto &[name, file] : m_files) // it may have been added
        files.append(name);
    for (const QString &file : std::as_const(files)) {
        if (const yaml::Path path = entryPath(at({file}), loaded ? loaded->ref() : item); !path.isEmpty())
            return {file, path};
    }
    if (isImplied && isEditable(*loaded))
        return declareImplied(loaded->ref());
    // A name that is a template or is encrypted differs from the text.
    if (loaded && !isImplied) {
        const yaml::Node root = m_loaded.documents.value(loaded->file).root;
        const Position name = loaded->node.find(u"name").range().begin;
        Place found{loaded->file, yaml::pathAt(root, name.line, name.column).mid(0, 2)};
        if (found.path.size() == 2 &&
            at(found / u"name").text() == yaml::at(root, found.path).find(u"name").text())
            return found;
    }
    fail(isImplied ? failure(u"edit.implied"_s, Say::tr("%1 is implied. To edit it, first convert the "
                                                        "project to separate files (`write-defaults`).")
                                                    .arg(item.name))
                   : failure(u"edit.missing"_s, Say::tr("%1 is no longer in the project").arg(item.name)));
    return Place{files.value(0)} / item.kind / qsizetype(0);
}

// A written entry implies most of the same keys. The others are written out.
Place ProjectEdit::declareImplied(const model::ItemRef &storage)
{
    const Place file{model::singleFile};
    const auto entryIn = [&](const QByteArray &implied) {
        const yaml::Node root = yaml::read({model::impliedFile, implied}).root;
        return yaml::at(root, entryPath(root, storage));
    };
    const QByteArray implied = impliedText(at(file));
    const yaml::Node before = entryIn(implied);
    Place added = append(file / storage.kind, u"name: "_s + yaml::writeScalar(storage.name));
    const yaml::Node after = entryIn(impliedText(at(file)));
    for (const yaml::Entry &key : before.entries()) {
        if (const SourceRange range = key.value.range(); !after.entry(key.key.text()))
            setYaml(added / key.key.text(), QString::fromUtf8(implied.sliced(
                                                range.begin.offset, range.end.offset - range.begin.offset)));
    }
    return added;
}

Place ProjectEdit::setting(const QString &key) const
{
    QString last;
    for (const auto &[file, document] : m_loaded.documents.asKeyValueRange()) {
        if (file.startsWith("cfg/"_L1) && document.root.entry(key))
            last = std::max(last, file);
    }
    return Place{last.isEmpty() ? m_loaded.configuration->settings.file : last} / key;
}

QString ProjectEdit::lines(const Place &entry)
{
    ProjectEdit copy = *this;
    unshare(copy, entry, yaml::PlannedEdit::Copy);
    const Result<QString> text = copy.m_status.and_then(
        [&] { return yaml::itemLines(copy.open(entry.file).source, copy.at({entry.file}), entry.path); });
    if (!text)
        fail(std::unexpected(text.error()));
    return text.value_or(QString());
}

void ProjectEdit::set(const Place &place, const QString &text, yaml::Writing writing)
{
    const Place holder = place.parent();
    const bool isEntry = place.path.last().index >= 0;
    // One word in place of a list stays that.
    if (isEntry && at(holder).isScalar() && schema::isOneEntry(text)) {
        set(holder, text, writing);
        return;
    }
    unshare(*this, place, yaml::PlannedEdit::Replace);
    change(holder, [&](const yaml::Source &source, const yaml::Node &root) {
        const yaml::Node collection = yaml::at(root, holder.path);
        if (isEntry && collection.isScalar())
            return yaml::replaceWithCollection(
                source, root, holder.path,
                yaml::derivedList(collection, {parsedValue(yaml::writeScalar(text))}));
        if (isEntry)
            return yaml::setScalar(source, root, place.path, text, writing);
        if (!holder.path.isEmpty() && collection.isMissing())
            return yaml::insertAt(source, root, place.path,
                                  writing == yaml::Writing::Plain ? text : yaml::writeScalar(text));
        return yaml::setKey(source, root, holder.path, place.path.last().key, text, writing);
    });
}

void ProjectEdit::setYaml(const Place &place, const QString &value)
{
    const auto isReplaceable = [](const yaml::Node &old) {
        return (old.isScalar() && !old.isNull()) ||
               (old.style() == yaml::Style::Flow && old.alias().isEmpty());
    };
    unshare(*this, place, yaml::PlannedEdit::Replace);
    if (const yaml::Node old = at(place); !old.isMissing() && !isReplaceable(old))
        remove(place);
    change(place.parent(), [&](const yaml::Source &source, const yaml::Node &root) -> Edits {
        const yaml::Node old = yaml::at(root, place.path);
        const yaml::Node parsed = parsedValue(value);
        if (old.isMissing())
            return yaml::insertAt(source, root, place.path, value);
        if (!old.isScalar())
            return QList<TextEdit>{{old.range(), value}};
        if (!parsed.isScalar())
            return yaml::replaceWithCollection(source, root, place.path, parsed);
        return yaml::setKey(source, root, place.parent().path, place.path.last().key, parsed.text(),
                            parsed.style() == yaml::Style::Plain ? yaml::Writing::Plain
                                                                 : yaml::Writing::Text);
    });
}

void ProjectEdit::addAfter(const Place &place, const QString &previous, const QString &text)
{
    const Place holder = place.parent();
    const QString &key = place.path.last().key;
    if (at(holder).entry(key) || at(holder).style() != yaml::Style::Block) {
        set(place, text, yaml::Writing::Text);
        return;
    }
    unshare(*this, place, yaml::PlannedEdit::Replace);
    change(holder, [&](const yaml::Source &source, const yaml::Node &root) {
        return yaml::insertKeyLines(source, root, holder.path,
                                    yaml::writeScalar(key) + u": "_s + yaml::writeScalar(text), previous);
    });
}

Place ProjectEdit::append(const Place &list, const QString &lines, qsizetype index)
{
    unshare(*this, list, yaml::PlannedEdit::Extend);
    change(list.parent(), [&](const yaml::Source &source, const yaml::Node &root) {
        const yaml::Node entries = yaml::at(root, list.path);
        if (entries.isMissing() && list.path.size() > 1)
            return yaml::insertAt(source, root, list.path,
                                  u"- "_s + QString(lines).replace(u'\n', u"\n  "_s));
        if (index >= yaml::asList(entries).size())
            index = -1;
        return index < 0 ? yaml::appendItem(source, root, list.path, lines)
                         : yaml::insertItem(source, root, list.path, index, lines);
    });
    return list / (index < 0 ? std::max<qsizetype>(at(list).size() - 1, 0) : index);
}

void ProjectEdit::appendAll(const Place &list, QStringList entries)
{
    // The first entries create the list, end its sharing and settle its layout.
    while (!entries.isEmpty() && m_status) {
        append(list, entries.takeFirst());
        if (entries.isEmpty() || at(list).size() < 2)
            continue;
        if (const Edits rest = yaml::appendItems(open(list.file).source, at({list.file}), list.path, entries))
            return take(QList<FileEdit>{{list.file, *rest}});
    }
}

void ProjectEdit::setList(const Place &list, const QStringList &entries)
{
    copyInherited(*this, list);
    const qsizetype old = yaml::asList(at(list)).size();
    for (const QString &entry : entries)
        append(list, entry);
    for (qsizetype i = 0; i < old; ++i)
        remove(list / qsizetype(0));
}

void ProjectEdit::remove(const Place &place)
{
    if (isInstanceKey(place) && isInherited(*this, place)) {
        setYaml(place, u"null"_s);
        return;
    }
    unshare(*this, place, yaml::PlannedEdit::Remove);
    const Place holder = place.parent();
    change(holder, [&](const yaml::Source &source, const yaml::Node &root) {
        return place.path.last().index >= 0
                   ? yaml::removeItem(source, root, place.path)
                   : yaml::removeKey(source, root, holder.path, place.path.last().key);
    });
}

void ProjectEdit::removeEntry(const Place &place)
{
    const Place holder = place.parent();
    // Without its list, an overlay would leave the project's list in effect.
    const bool isInOverlay = m_loaded.configuration && isOverlay(*m_loaded.configuration, place.file);
    copyInherited(*this, place);
    const bool overridesShared = isInstanceKey(holder) && !sharedValueAt(*this, holder).isMissing();
    const bool goesToo = at(holder).size() <= 1 && holder.path.size() > 1 && !mustStayWhenEmpty(holder) &&
                         !isInOverlay && !overridesShared;
    remove(goesToo ? holder : place);
}

void ProjectEdit::renameKey(const Place &place, const QString &key)
{
    unshare(*this, place, yaml::PlannedEdit::Remove);
    unshare(*this, place.parent() / key, yaml::PlannedEdit::Replace);
    change(place.parent(), [&](const yaml::Source &source, const yaml::Node &root) {
        return yaml::renameKey(source, root, place.parent().path, place.path.last().key, key);
    });
}

void ProjectEdit::move(const Place &entry, qsizetype to)
{
    unshare(*this, entry.parent(), yaml::PlannedEdit::Extend);
    change(entry.parent(), [&](const yaml::Source &source, const yaml::Node &root) {
        return yaml::move(source, root, entry.path, to);
    });
}

Result<QList<FileEdit>> ProjectEdit::edits() const
{
    QList<FileEdit> all;
    for (const auto &[name, file] : m_files) {
        if (file.source.bytes != file.original)
            all.append(
                {name, file.onlyEdit ? *file.onlyEdit : changedLines(file.original, file.source.bytes)});
    }
    return m_status.transform([&] { return all; });
}

Result<QMap<QString, QByteArray>> ProjectEdit::files() const
{
    QMap<QString, QByteArray> all;
    for (const auto &[name, file] : m_files) {
        if (file.source.bytes != file.original)
            all.insert(name, file.source.bytes);
    }
    return m_status.transform([&] { return all; });
}

Result<QByteArray> ProjectEdit::contents(const QString &file)
{
    return m_status.transform([&] { return open(file).source.bytes; });
}

yaml::Path entryPath(const yaml::Node &root, const model::ItemRef &item)
{
    const QList<yaml::Node> entries = root.find(item.kind).items();
    for (qsizetype i = 0; i < entries.size(); ++i) {
        if (safeName(entries.at(i).find(u"name").text()) == item.name)
            return {{item.kind}, {{}, i}};
    }
    return {};
}

bool isEditable(const model::Item &item)
{
    return item.file != model::impliedFile || item.kind == "storages"_L1;
}

QList<Diagnostic> newErrors(const QList<Diagnostic> &before, const QList<Diagnostic> &after)
{
    QHash<QString, int> growth;
    QSet<QString> known;
    for (const Diagnostic &one : before) {
        growth[one.id] -= one.severity == Severity::Error ? 1 : 0;
        known.insert(one.message);
    }
    QList<Diagnostic> errors = after;
    errors.removeIf([](const Diagnostic &one) { return one.severity != Severity::Error; });
    for (const Diagnostic &one : std::as_const(errors))
        ++growth[one.id];
    errors.removeIf(
        [&](const Diagnostic &one) { return growth[one.id] <= 0 || known.contains(one.message); });
    return errors;
}

} // namespace csis::config
