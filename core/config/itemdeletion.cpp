// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/itemdeletion.h"

#include "core/base/names.h"
#include "core/config/say.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"

#include <map>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

std::unexpected<Error> requiredReference(const yaml::Node &root, const yaml::Path &path)
{
    const yaml::Node holder = yaml::at(root, path.first(2));
    return failure(u"edit.required"_s,
                   Say::tr("%1 requires its %2. Choose another one, or delete that item first")
                       .arg(holder.find(u"name").text(), path.last().key));
}

Result<void> requireNoHome(const Configuration &configuration, const model::ItemRef &ref)
{
    for (const model::Instance &instance : configuration.instances) {
        const bool isHome = std::ranges::any_of(instance.storages, [&](const model::StorageMapping &mount) {
            return mount.isHome && mount.storage == ref.name;
        });
        if (isHome && ref.kind == "storages"_L1)
            return failure(u"edit.required"_s,
                           Say::tr("%1 holds the home directories of instance %2. Remove that instance, or "
                                   "first give it `home: none`.")
                               .arg(ref.name, instance.name));
    }
    return {};
}

Result<QList<TextEdit>> removeMention(const yaml::Source &source, const yaml::Node &root,
                                      const yaml::Path &path)
{
    if (path.isEmpty())
        return QList<TextEdit>();
    if (path.last().index >= 0)
        return removeEntry(source, root, path);
    if (mustStayWhenEmpty(path))
        return QList<TextEdit>{{yaml::at(root, path).range(), u"[]"_s}};
    const yaml::Path holder = path.first(path.size() - 1);
    // A mount, or an overlay's entry for the item, is deleted as a whole.
    if (holder.size() >= 2 && holder.last().index >= 0 && path.last().key == "name"_L1)
        return removeEntry(source, root, holder);
    if (holder.size() == 2 && holder.last().index >= 0) {
        const yaml::Node item = yaml::at(root, holder);
        const schema::Kind *kind = model::listKind(holder.first().key, item.find(u"type").text());
        const schema::Field *field = kind ? kind->field(path.last().key) : nullptr;
        if (field && field->required)
            return requiredReference(root, path);
    }
    return yaml::removeKey(source, root, holder, path.last().key);
}

// The field that describes the key at a path; null for an entry of a list.
const schema::Field *fieldAtPath(const QString &file, const yaml::Node &root, const yaml::Path &path)
{
    const schema::Kind *document = model::documentKindOf(file);
    if (!document || path.isEmpty() || path.last().index >= 0)
        return nullptr;
    QList<schema::PathPart> parts;
    for (const yaml::PathStep &step : path.first(path.size() - 1)) {
        if (step.index < 0)
            parts.append({step.key, -1});
        else if (!parts.isEmpty())
            parts.last().index = step.index;
    }
    const schema::Kind *kind = parts.isEmpty() ? document : schema::kindAt(*document, root, parts);
    return kind ? kind->field(path.last().key) : nullptr;
}

// The default that applies without the key, once an item is gone.
QString fallbackValue(const Configuration &tree, const schema::Field &field, const model::ItemRef &gone)
{
    if (!model::builderClassKeys().contains(field.refersTo))
        return field.defaultText;
    const model::Builder *builder = tree.defaultBuilder(field.refersTo);
    return builder && builder->ref() != gone ? builder->displayName : QString();
}

Result<void> addRequest(FileDraft &file, const model::RemovalRequest &request)
{
    QString lines = u"kind: %1\nname: %2\nid: %3"_s.arg(request.kind, yaml::writeScalar(request.name),
                                                        yaml::writeScalar(request.id));
    if (request.keep)
        lines += u"\nkeep: true"_s;
    if (request.finalSnapshot)
        lines += u"\nfinal_snapshot: true"_s;
    return withdrawRequests(file, request.id).and_then([&] {
        return file.take(yaml::appendItem(file.source, file.root(), {{u"removed"_s}}, lines));
    });
}

} // namespace

bool mustStayWhenEmpty(const yaml::Path &list)
{
    return list.size() == 3 && list.first().key == "instances"_L1 && list.last().key == "users"_L1;
}

yaml::Path entryPath(const yaml::Node &root, const model::ItemRef &ref)
{
    const yaml::Node list = root.find(ref.kind);
    const QList<yaml::Node> &entries = list.items();
    for (qsizetype i = 0; i < entries.size(); ++i) {
        if (safeName(entries.at(i).find(u"name").text()) == ref.name)
            return {{ref.kind, -1}, {{}, i}};
    }
    return {};
}

Result<QList<TextEdit>> removeEntry(const yaml::Source &source, const yaml::Node &root,
                                    const yaml::Path &path)
{
    const yaml::Path list = path.first(path.size() - 1);
    if (yaml::at(root, list).size() <= 1 && list.size() > 1 && !mustStayWhenEmpty(list))
        return yaml::removeKey(source, root, list.first(list.size() - 1), list.last().key);
    return yaml::removeItem(source, root, path);
}

std::unexpected<Error> missingItem(const Loaded &loaded, const model::ItemRef &ref)
{
    if (const model::Item *item = loaded.configuration ? loaded.configuration->item(ref) : nullptr;
        item && item->file == model::impliedFile)
        return failure(
            u"edit.implied"_s,
            Say::tr(
                "%1 is implied. To edit it, first convert the project to separate files (`write-defaults`).")
                .arg(ref.name));
    return failure(u"edit.missing"_s, Say::tr("%1 is no longer in the project").arg(ref.name));
}

QString settingsFileOf(const Loaded &loaded, const QString &key)
{
    QString last;
    for (const auto &[file, document] : loaded.documents.asKeyValueRange()) {
        if (file.startsWith("cfg/"_L1) && document.root.entry(key))
            last = std::max(last, file);
    }
    return last.isEmpty() ? loaded.configuration->settings.file : last;
}

Result<void> withdrawRequests(FileDraft &file, const QString &id)
{
    const QString key = u"removed"_s;
    for (qsizetype i = file.root().find(key).items().size() - 1; i >= 0; --i) {
        const yaml::Node root = file.root();
        if (root.find(key).items().at(i).find(u"id").text() != id)
            continue;
        const auto edits = root.find(key).size() == 1 ? yaml::removeKey(file.source, root, {}, key)
                                                      : yaml::removeItem(file.source, root, {{key}, {{}, i}});
        if (Result<void> done = file.take(edits); !done)
            return done;
    }
    return {};
}

QList<Fallback> fallbacksOf(const Loaded &loaded, const model::ItemRef &ref, const QList<Mention> &mentions)
{
    QList<Fallback> found;
    for (const Mention &mention : mentions) {
        if (mention.from == ref)
            continue;
        const yaml::Node root = loaded.documents.value(mention.where.file).root;
        const Position at = mention.where.range.begin;
        const schema::Field *field =
            fieldAtPath(mention.where.file, root, yaml::pathAt(root, at.line, at.column));
        if (field && !field->required && !field->defaultText.isEmpty())
            found.append({mention, fallbackValue(*loaded.configuration, *field, ref)});
    }
    return found;
}

Result<QList<FileEdit>> deleteItem(const Loaded &loaded, const model::ItemRef &ref, const TextOf &text,
                                   const QList<Mention> &mentions, Referrers referrers,
                                   const QList<model::RemovalRequest> &requests)
{
    const model::Item *item = loaded.configuration ? loaded.configuration->item(ref) : nullptr;
    if (!item && requests.isEmpty())
        return missingItem(loaded, ref);
    if (const Result<void> unused = item ? requireNoHome(*loaded.configuration, ref) : Result<void>();
        !unused)
        return std::unexpected(unused.error());
    std::map<QString, FileDraft> drafts;
    const auto draft = [&](const QString &file) -> FileDraft & {
        return drafts.try_emplace(file, file, text(file)).first->second;
    };
    // Backward, so that an edit does not shift the positions that are still needed.
    const QList<Mention> found = referrers == Referrers::Keep ? QList<Mention>() : mentions;
    QSet<std::pair<QString, qsizetype>> kept;
    if (referrers == Referrers::Remove) {
        for (const Fallback &fallback : fallbacksOf(loaded, ref, found))
            kept.insert({fallback.mention.where.file, fallback.mention.where.range.begin.offset});
    }
    for (auto it = found.crbegin(); it != found.crend(); ++it) {
        if (it->from == ref && it->key != "name"_L1)
            continue; // it goes with the item
        if (kept.contains({it->where.file, it->where.range.begin.offset}))
            continue;
        FileDraft &file = draft(it->where.file);
        const yaml::Node root = file.root();
        const Position at = it->where.range.begin;
        if (const auto done =
                file.take(removeMention(file.source, root, yaml::pathAt(root, at.line, at.column)));
            !done)
            return std::unexpected(done.error());
    }
    if (item) {
        FileDraft &own = draft(item->file);
        const yaml::Node root = own.root();
        const yaml::Path path = entryPath(root, ref);
        if (path.isEmpty())
            return missingItem(loaded, ref);
        if (const auto done = own.take(yaml::removeItem(own.source, root, path)); !done)
            return std::unexpected(done.error());
    }
    for (const model::RemovalRequest &request : requests) {
        if (const auto done = addRequest(draft(settingsFileOf(loaded, u"removed"_s)), request); !done)
            return std::unexpected(done.error());
    }
    QList<FileEdit> edits;
    for (const auto &[file, one] : drafts)
        edits.append(one.edit());
    return edits;
}

} // namespace csis::config
