// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/mentions.h"

#include "core/base/names.h"
#include "core/config/inactiveoverlays.h"
#include "core/config/naming.h"
#include "core/config/projectedit.h"
#include "core/model/registry.h"
#include "core/schema/shorthand.h"
#include "core/template/syntax.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

/// The lists whose entries a field can name.
QStringList kindsNamedBy(const schema::Field &field)
{
    static const QHash<QString, QStringList> several{
        {u"source_images"_s, {u"images"_s, u"os_builders"_s}},
        {u"identity_roots"_s, {u"group_builders"_s, u"user_builders"_s}},
        {u"storage_roots"_s, {u"storage_builders"_s, u"runtime_builders"_s}},
        {u"instance_roots"_s, {u"instance_builders"_s, u"runtime_builders"_s}},
        {u"release_runtimes"_s, {u"runtime_builders"_s}}};
    const auto found = several.constFind(field.refersTo);
    return found == several.cend() ? QStringList{field.refersTo} : *found;
}

/// Walks a document along its description and collects its references.
class MentionWalker
{
public:
    MentionWalker(const Loaded &loaded, QString file)
        : m_project(*loaded.configuration), m_file(std::move(file)), m_isOverlay(isOverlay(m_project, m_file))
    {
        if (loaded.rendered)
            m_rendered = loaded.rendered->value(m_file);
    }

    std::optional<model::ItemRef> only; ///< collects the references to this item alone
    bool findsOmitted = true;

    QList<Mention> document(const yaml::Node &root)
    {
        const schema::Kind *kind = m_isOverlay ? model::documentKind(overlayFolder) : model::documentKindOf(m_file);
        for (const yaml::Entry &entry : root.entries()) {
            const schema::Field *field = kind ? kind->field(entry.key.text()) : nullptr;
            if (!field)
                continue;
            if (field->type != schema::FieldType::ObjectList) {
                m_from = {u"config"_s, {}};
                m_name = {};
                value(*field, entry.value, field->name);
                continue;
            }
            for (const yaml::Node &one : entry.value.items())
                item(*field, one);
        }
        return std::exchange(m_found, {});
    }

private:
    void item(const schema::Field &list, const yaml::Node &node)
    {
        m_name = node.find(u"name");
        m_from = {list.name, safeName(m_name.text())};
        // What an overlay lays over an item names it, and leaves its other keys as they are.
        const model::Item *changed = m_isOverlay ? m_project.item(m_from) : nullptr;
        if (m_isOverlay && m_name.isScalar())
            add({.where = {m_file, m_name.range()}, .style = m_name.style(), .from = m_from, .key = u"name"_s},
                changed ? changed->ref() : m_from);
        const schema::Kind *kind = schema::entryKind(list, node);
        if (!kind)
            return;
        if ((!changed || changed->file == m_file) && !node.entry(u"undeclare"))
            omitted(*kind, node, {});
        mapping(*kind, node, {});
    }

    void mapping(const schema::Kind &kind, const yaml::Node &node, const QString &prefix)
    {
        for (const yaml::Entry &entry : node.entries()) {
            if (const schema::Field *field = kind.field(entry.key.text()))
                value(*field, entry.value, prefix + field->name);
        }
    }

    void value(const schema::Field &field, const yaml::Node &node, const QString &key)
    {
        if (!field.refersTo.isEmpty()) {
            if (only && !kindsNamedBy(field).contains(only->kind))
                return;
            scalar(field, node, key, field.isList());
            for (const yaml::Node &one : node.items())
                scalar(field, one, key, false);
        } else if (field.type == schema::FieldType::ObjectList) {
            const yaml::Node list = schema::longForm(field, node);
            for (const yaml::Node &one : list.items()) {
                if (const schema::Kind *inner = schema::entryKind(field, one)) {
                    omitted(*inner, one, key + u'.');
                    mapping(*inner, one, key + u'.');
                }
            }
        } else if (field.type == schema::FieldType::Object && field.object) {
            mapping(*field.object(), node, key + u'.');
        }
    }

    void scalar(const schema::Field &field, const yaml::Node &node, const QString &key, bool isWholeList)
    {
        if (!node.isScalar() || isNone(node.text()) || (!field.isReference() && field.choices.contains(node.text())))
            return;
        Mention mention{{m_file, node.range()}, node.style(), m_from, key, templates::isTemplate(node.text()), isWholeList};
        if (meansDefault(node.text()))
            return addDefault(mention, field);
        if (!mention.byTemplate)
            return addNamed(mention, field, node.text());
        const auto [first, last] = std::as_const(m_rendered).equal_range(node.range().begin.offset);
        const auto made = std::find_if(first, last, [&](const RenderedText &text) { return text.item == m_from; });
        if (made != last)
            addNamed(mention, field, made->text);
    }

    /// The builders of a single-file project are implied, so nobody looks for their uses.
    void omitted(const schema::Kind &kind, const yaml::Node &node, const QString &prefix)
    {
        if (!findsOmitted || m_project.isSingleFile || !m_name.isScalar() || (only && model::itemKeys().contains(only->kind)))
            return;
        for (const schema::Field &field : kind.fields) {
            if (field.type == schema::FieldType::Reference && !field.defaultText.isEmpty() && !node.entry(field.name))
                addDefault({.where = {m_file, m_name.range()}, .from = m_from, .key = prefix + field.name}, field);
        }
    }

    void addDefault(Mention mention, const schema::Field &field)
    {
        mention.byDefault = true;
        const model::Item *target = meansDefault(field.defaultText) ? m_project.defaultBuilder(kindsNamedBy(field).last())
                                                                    : m_project.item({field.refersTo, field.defaultText});
        if (target && !followsAnotherEntry(mention.key))
            add(mention, target->ref());
    }

    /// An item has the runtime of its builder, a mount the builder of its storage, and a builder the backend of its runtime.
    bool followsAnotherEntry(const QString &key) const
    {
        if (key == "state_configuration"_L1) {
            const model::Item *item = model::builderClassKeys().contains(m_from.kind) ? m_project.item(m_from) : nullptr;
            const auto *builder = static_cast<const model::Builder *>(item); // NOLINT(*-static-cast-downcast): Item is not polymorphic
            const model::Builder *runtime = builder ? m_project.builder(BuilderClass::Runtime, builder->runtime) : nullptr;
            return runtime && !runtime->stateConfiguration.isEmpty();
        }
        return key == "storages.type"_L1 || (key == "runtime"_L1 && model::itemKeys().contains(m_from.kind));
    }

    /// A reference means the first entry of that name, and config.apply_… all of them.
    void addNamed(const Mention &mention, const schema::Field &field, const QString &name)
    {
        const QStringList kinds = kindsNamedBy(field);
        bool isKnown = false;
        for (const QString &kind : kinds) {
            if (const model::Item *target = isKnown && field.isReference() ? nullptr : m_project.item({kind, name})) {
                add(mention, target->ref());
                isKnown = true;
            }
        }
        if (!isKnown)
            add(mention, {kinds.first(), safeName(name)});
    }

    void add(Mention mention, const model::ItemRef &target)
    {
        mention.to = target;
        if (!only || *only == target)
            m_found.append(std::move(mention));
    }

    const Configuration &m_project;
    QString m_file;
    bool m_isOverlay;
    QMultiMap<qsizetype, RenderedText> m_rendered; ///< of the file
    model::ItemRef m_from;
    yaml::Node m_name; ///< of m_from
    QList<Mention> m_found;
};

} // namespace

QList<Mention> mentionsIn(const Loaded &loaded, const QString &file, const yaml::Node &root)
{
    return loaded.configuration ? MentionWalker(loaded, file).document(root) : QList<Mention>();
}

QList<Mention> mentionsOf(const Loaded &loaded, const model::ItemRef &ref)
{
    if (!loaded.configuration)
        return {};
    const model::Item *item = loaded.configuration->item(ref);
    QStringList files = loaded.documents.keys();
    files.sort();
    QList<Mention> found;
    for (const QString &file : std::as_const(files)) {
        MentionWalker walker(loaded, file);
        walker.only = item ? item->ref() : ref;
        found += walker.document(loaded.documents.value(file).root);
    }
    const Location declared = declarationOf(loaded, ref);
    found.removeIf([&](const Mention &one) {
        const Position &at = one.where.range.begin;
        return one.key == "name"_L1 && one.where.file == declared.file && declared.range.contains(at.line, at.column);
    });
    return found;
}

std::optional<Mention> mentionAt(const Loaded &loaded, const QString &file, const yaml::Node &root, int line, int column)
{
    if (!loaded.configuration)
        return std::nullopt;
    MentionWalker walker(loaded, file);
    walker.findsOmitted = false;
    for (const QList<Mention> all = walker.document(root); const Mention &mention : all) {
        if (mention.where.range.contains(line, column))
            return mention;
    }
    return std::nullopt;
}

Location declarationOf(const Loaded &loaded, const model::ItemRef &ref)
{
    if (!loaded.configuration)
        return {};
    if (loaded.configuration->item(ref))
        return loaded.configuration->locate(ref);
    QStringList files = loaded.documents.keys();
    std::ranges::sort(files, {}, [&](const QString &file) { return std::pair(isOverlay(*loaded.configuration, file), file); });
    for (const QString &file : std::as_const(files)) {
        const yaml::Node root = loaded.documents.value(file).root;
        if (const yaml::Path path = entryPath(root, ref); !path.isEmpty() && !yaml::at(root, path).entry(u"undeclare"))
            return {file, yaml::at(root, path).range()};
    }
    return {};
}

} // namespace csis::config
