// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/intent.h"

#include "core/config/filedraft.h"
#include "core/config/itemdeletion.h"
#include "core/schema/shorthand.h"
#include "core/schema/shorthandedit.h"
#include "core/yaml/derived.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::forms {
namespace {

QString written(const QString &value, bool plain)
{
    return plain ? value : yaml::writeScalar(value);
}

yaml::Path join(const yaml::Path &path, const QString &key)
{
    yaml::Path longer(path);
    longer.append({key, -1});
    return longer;
}

yaml::Path join(const yaml::Path &path, qsizetype index)
{
    yaml::Path longer(path);
    longer.append({{}, index});
    return longer;
}

std::unexpected<Error> missing(const QString &key)
{
    return failure(u"edit.missing"_s,
                   QCoreApplication::translate("csis::forms", "The file no longer has '%1' here.").arg(key));
}

yaml::Writing writing(const Intent &intent)
{
    return intent.plain ? yaml::Writing::Plain : yaml::Writing::Keep;
}

Result<QList<TextEdit>> set(const yaml::Source &source, const yaml::Node &root, const Intent &intent)
{
    // The mapping itself may be new: its first key brings it along.
    if (!intent.path.isEmpty() && yaml::at(root, intent.path).isMissing())
        return yaml::insertAt(source, root, join(intent.path, intent.key), written(intent.value, intent.plain));
    return yaml::setKey(source, root, intent.path, intent.key, intent.value, writing(intent));
}

// `lines` at the end of a list; an absent one comes along, with the mapping that holds it.
Result<QList<TextEdit>> append(const yaml::Source &source, const yaml::Node &root, const Intent &intent, const QString &lines)
{
    const yaml::Path list = join(intent.path, intent.key);
    if (yaml::at(root, list).isMissing())
        return yaml::insertAt(source, root, list, u"- "_s + lines);
    return yaml::appendItem(source, root, list, lines);
}

QString entryLines(const Intent &intent)
{
    return yaml::writeScalar(intent.entry) + u": "_s + written(intent.value, intent.plain);
}

Result<QList<TextEdit>> setEntry(const yaml::Source &source, const yaml::Node &root, const Intent &intent)
{
    const yaml::Path path = join(intent.path, intent.key);
    if (yaml::at(root, path).isMissing())
        return yaml::insertAt(source, root, path, entryLines(intent));
    return yaml::setKey(source, root, path, intent.entry, intent.value, writing(intent));
}

Result<QList<TextEdit>> setItem(const yaml::Source &source, const yaml::Node &root, const Intent &intent)
{
    const yaml::Path path = join(intent.path, intent.key);
    const yaml::Node list = yaml::at(root, path);
    if (!list.isScalar())
        return yaml::setScalar(source, root, join(path, intent.index), intent.value, writing(intent));
    if (schema::isOneEntry(intent.value))
        return yaml::setScalar(source, root, path, intent.value, writing(intent));
    const yaml::Node entry = yaml::read({{}, yaml::writeScalar(intent.value).toUtf8()}).root;
    return yaml::replaceWithCollection(source, root, path, yaml::derivedList(list, {entry}));
}

Result<QList<TextEdit>> setYaml(const yaml::Source &source, const yaml::Node &root, const Intent &intent)
{
    const yaml::Path path = join(intent.path, intent.key);
    const yaml::Node old = yaml::at(root, path);
    if (old.isScalar() && !old.isNull())
        return yaml::replaceWithCollection(source, root, path, yaml::read({{}, intent.value.toUtf8()}).root);
    if (old.style() == yaml::Style::Flow && old.alias().isEmpty())
        return QList<TextEdit>{{old.range(), intent.value}};
    config::FileDraft draft(source.file, source.bytes);
    const Result<void> removed = old.isMissing() ? Result<void>() : draft.take(yaml::removeKey(source, root, intent.path, intent.key));
    return removed.and_then([&] { return draft.take(yaml::insertAt(draft.source, draft.root(), path, intent.value)); })
        .transform([&] { return draft.edit().edits; });
}

Result<QList<TextEdit>> editsOfMapping(const yaml::Source &source, const yaml::Node &root, const Intent &intent)
{
    switch (intent.action) {
    case Intent::Action::Set: return set(source, root, intent);
    case Intent::Action::SetYaml: return setYaml(source, root, intent);
    case Intent::Action::Remove: return yaml::removeKey(source, root, intent.path, intent.key);
    case Intent::Action::RenameKey: return yaml::renameKey(source, root, intent.path, intent.key, intent.value);
    case Intent::Action::Append: return append(source, root, intent, written(intent.value, intent.plain));
    case Intent::Action::SetItem: return setItem(source, root, intent);
    case Intent::Action::RemoveItem: {
        const yaml::Path list = join(intent.path, intent.key);
        const yaml::Node entries = yaml::at(root, list);
        const bool mustStay = config::mustStayWhenEmpty(list);
        if (mustStay && entries.isScalar())
            return QList<TextEdit>{{entries.range(), QStringLiteral("[]")}};
        if (!mustStay && entries.size() <= 1)
            return yaml::removeKey(source, root, intent.path, intent.key);
        return yaml::removeItem(source, root, join(list, intent.index));
    }
    case Intent::Action::MoveItem:
        return yaml::move(source, root, join(join(intent.path, intent.key), intent.index), intent.target);
    case Intent::Action::AppendEntry: return append(source, root, intent, entryLines(intent));
    case Intent::Action::SetEntry: return setEntry(source, root, intent);
    case Intent::Action::RemoveEntry: {
        const yaml::Path map = join(intent.path, intent.key);
        if (yaml::at(root, map).size() <= 1)
            return yaml::removeKey(source, root, intent.path, intent.key);
        return yaml::removeKey(source, root, map, intent.entry);
    }
    }
    return missing(intent.key);
}

} // namespace

Result<QList<TextEdit>> editsFor(const yaml::Source &source, const yaml::Node &root, const Intent &intent)
{
    const auto edit = [&](const yaml::Source &text, const yaml::Node &tree) { return editsOfMapping(text, tree, intent); };
    return intent.itemKind ? schema::editLongForm(source, root, *intent.itemKind, intent.itemDepth, intent.path, edit) : edit(source, root);
}

} // namespace csis::forms
