// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/itemedits.h"

#include "core/base/names.h"
#include "core/config/inactiveoverlays.h"
#include "core/config/namedvalues.h"
#include "core/config/say.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/schema/shorthand.h"
#include "core/yaml/edits.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {

Result<QList<FileEdit>> renameItem(const Loaded &loaded, const model::ItemRef &ref, const QString &name, const QList<Mention> &mentions)
{
    const auto itemOf = [&](const model::ItemRef &one) { return loaded.configuration ? loaded.configuration->item(one) : nullptr; };
    const model::Item *item = itemOf(ref);
    const yaml::Node own = item ? item->node.find(u"name") : yaml::Node();
    if (!own.isScalar())
        return failure(u"edit.missing"_s, Say::tr("%1 is not in the tree any more").arg(ref.name));
    if (item->file == model::impliedFile)
        return failure(u"edit.implied"_s, Say::tr("%1 is implied. To edit it, first convert the project to separate files (`write-defaults`).").arg(ref.name));
    const QString canonical = safeName(name);
    if (canonical.isEmpty())
        return failure(u"edit.name-taken"_s, Say::tr("It needs a name"));
    if (const model::Item *other = itemOf({ref.kind, canonical}); other && other != item)
        return failure(u"edit.name-taken"_s, Say::tr("The name %1 is taken").arg(name));
    // The overlay's entry would become a change of this item.
    if (const QString file = declarationOf(loaded, {ref.kind, canonical}).file; !file.isEmpty() && !itemOf({ref.kind, canonical}))
        return failure(u"edit.name-taken"_s, Say::tr("The name %1 is taken in %2").arg(name, file));
    QMap<QString, QList<TextEdit>> edits;
    edits[item->file].append({own.range(), yaml::writeScalar(name, own.style())});
    edits[item->file] += keepImpliedValues(*item);
    for (const Mention &mention : mentions) {
        const yaml::Node root = loaded.documents.value(mention.where.file).root;
        const Position at = mention.where.range.begin;
        const yaml::Node scalar = yaml::at(root, yaml::pathAt(root, at.line, at.column));
        if (mention.byDefault || safeName(scalar.text()) != ref.name)
            continue;
        const QString text = yaml::writeScalar(name, mention.style == yaml::Style::Plain ? yaml::Style::Flow : mention.style);
        if (const QList<TextEdit> kept = renameKeepingMountPoint(*loaded.configuration, root, mention, ref.name, text); !kept.isEmpty()) {
            edits[mention.where.file] += kept;
            continue;
        }
        // One word can stand for a list, but a name with spaces cannot.
        const bool needsBrackets = mention.isWholeList && !schema::isOneEntry(name);
        edits[mention.where.file].append({mention.where.range, needsBrackets ? u"[%1]"_s.arg(text) : text});
    }
    QList<FileEdit> files;
    for (auto it = edits.begin(); it != edits.end(); ++it) {
        std::ranges::sort(*it, {}, [](const TextEdit &edit) { return edit.range.begin.offset; });
        it->erase(std::unique(it->begin(), it->end()), it->end()); // entries may share a mention through an anchor
        files.append({it.key(), *it});
    }
    return files;
}

QStringList filesFor(const Loaded &loaded, const QStringList &files, const QString &kind)
{
    QStringList found;
    for (const QString &file : files) {
        const schema::Kind *document = model::documentKindOf(file);
        if (document && document->field(kind) && !isInOverlayFolder(file))
            found.append(file);
    }
    // The first builder of its kind joins the other builders, not the settings.
    std::ranges::stable_sort(found, std::ranges::greater(), [&](const QString &file) {
        const yaml::Node root = loaded.documents.value(file).root;
        const auto hasList = [&](const QString &key) { return root.entry(key) != nullptr; };
        return std::pair(root.find(kind).size(), kind == "executables"_L1 ? 0 : std::ranges::count_if(model::builderClassKeys(), hasList));
    });
    return found;
}

QString freeName(const Configuration &configuration, const QString &kind, const QString &wish, const QString &own, const QSet<QString> &labels)
{
    QSet<QString> taken = labels;
    for (const QString &name : configuration.names(kind)) {
        if (name != own)
            taken.insert(hclLabel(name));
    }
    QString name = wish;
    for (int number = 2; taken.contains(hclLabel(name)); ++number)
        name = u"%1-%2"_s.arg(wish).arg(number);
    return name;
}

std::optional<int> nextNumber(const Configuration &configuration, const QString &kind)
{
    std::optional<int> highest;
    for (const model::Group &group : configuration.groups) {
        if (kind == "groups"_L1 && group.gid)
            highest = std::max(highest.value_or(0), *group.gid);
    }
    for (const model::User &user : configuration.users) {
        if (kind == "users"_L1 && user.uid)
            highest = std::max(highest.value_or(0), *user.uid);
    }
    return highest ? std::optional(*highest + 1) : std::nullopt;
}

} // namespace csis::config
