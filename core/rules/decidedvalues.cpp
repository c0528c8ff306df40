// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/decidedvalues.h"

#include "core/base/names.h"
#include "core/config/inactiveoverlays.h"
#include "core/config/naming.h"
#include "core/config/projectedit.h"
#include "core/model/registry.h"
#include "core/rules/effectivevalues.h"
#include "core/schema/scalars.h"

#include <QCoreApplication>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

class DecidedValueFinder
{
    Q_DECLARE_TR_FUNCTIONS(csis::rules::DecidedValueFinder)

public:
    DecidedValueFinder(const config::Loaded &loaded, const meta::MetaState &meta, Location lines)
        : m_loaded(loaded), m_project(*loaded.configuration), m_meta(meta), m_lines(std::move(lines))
    {
    }

    QList<DecidedValue> find()
    {
        const yaml::Node root = m_loaded.documents.value(m_lines.file).root;
        if (const yaml::Entry *settings = root.entry(u"config");
            settings && isInView(settings->value.range()))
            addOverlays(settings->value, settings->key,
                        [](const yaml::Node &overlay) { return overlay.find(u"config"); });
        for (const QString &kind : model::itemKeys()) {
            for (const yaml::Node list = root.find(kind); const yaml::Node &entry : list.items()) {
                if (isInView(entry.range()))
                    addEntry(kind, entry);
            }
        }
        if (!m_project.isSingleFile)
            addTemplates();
        m_found.removeIf([this](const DecidedValue &one) { return !isInView({{one.line}, {one.line}}); });
        return m_found;
    }

private:
    bool isInView(const SourceRange &range) const
    {
        return range.begin.line <= m_lines.range.end.line && range.end.line >= m_lines.range.begin.line;
    }

    void addEntry(const QString &kind, const yaml::Node &entry)
    {
        const yaml::Node name = entry.find(u"name");
        if (!name.isScalar())
            return;
        const model::ItemRef ref{kind, safeName(name.text())};
        addOverlays(entry, name, [&](const yaml::Node &overlay) {
            for (const yaml::Node &one : QList{name} + yaml::asList(entry.find(u"aliases"))) {
                if (const yaml::Path path = config::entryPath(overlay, {kind, safeName(one.text())});
                    !path.isEmpty())
                    return yaml::at(overlay, path);
            }
            return yaml::Node();
        });
        const model::Item *item = m_project.forEmission().item(ref);
        if (item && item->file == m_lines.file && !m_project.isSingleFile)
            addBuilders(*item, name);
    }

    // `changeIn` finds an overlay's counterpart of `mapping`, whose first line is that of `head`.
    void addOverlays(const yaml::Node &mapping, const yaml::Node &head,
                     const std::function<yaml::Node(const yaml::Node &overlay)> &changeIn)
    {
        const qsizetype own = m_project.overlays.indexOf(m_lines.file);
        if (own < 0 && config::isInOverlayFolder(m_lines.file))
            return;
        QSet<QString> decided{u"name"_s, u"undeclare"_s};
        for (const QStringList later = m_project.overlays.mid(own + 1);
             const QString &file : later | std::views::reverse) {
            const yaml::Node change = changeIn(m_loaded.documents.value(file).root);
            const QString overlay = file.section(u'/', -1);
            if (const yaml::Node undeclare = change.find(u"undeclare");
                schema::booleanWord(undeclare.text()).value_or(false)) {
                m_found.append(
                    {head.range().begin.line, tr("%1 removes it").arg(overlay), {file, undeclare.range()}});
                return;
            }
            for (const yaml::Entry &key : change.entries()) {
                if (!decided.contains(key.key.text()))
                    addOverride(mapping, head, key, file);
                decided.insert(key.key.text());
            }
        }
    }

    void addOverride(const yaml::Node &mapping, const yaml::Node &head, const yaml::Entry &change,
                     const QString &file)
    {
        const QString &key = change.key.text();
        const yaml::Entry *written = mapping.entry(key);
        // A key that comes through an anchor is written in another entry.
        const bool hasLine = written && written->key.range().begin.offset >= mapping.range().begin.offset;
        const int line = (hasLine ? written->key : head).range().begin.line;
        const QString value = shortValue(change.value);
        const QString overlay = file.section(u'/', -1);
        QString text = tr("%1 sets %2").arg(overlay, key);
        if (!value.isEmpty())
            text = line == head.range().begin.line ? tr("%1 sets %2: %3").arg(overlay, key, value)
                                                   : tr("%1 sets %2").arg(overlay, value);
        m_found.append({line, text, {file, change.value.range()}});
    }

    static QString shortValue(const yaml::Node &value)
    {
        constexpr qsizetype longest = 60;
        const QString &text = value.text();
        return text.size() > longest || text.contains(u'\n') || text.contains("ENC["_L1, Qt::CaseInsensitive)
                   ? QString()
                   : text;
    }

    void addBuilders(const model::Item &item, const yaml::Node &name)
    {
        const EffectiveValues values(m_project, m_meta, item.ref());
        for (const schema::Field &field : model::itemKind(item.kind)->fields) {
            const yaml::Node written = item.node.find(field.name);
            const bool asksForDefault = field.type == schema::FieldType::Reference && written.isScalar() &&
                                        meansDefault(written.text()) && !config::isNone(written.text()) &&
                                        item.placeOf(written).file == item.file;
            // Of the many keys that an entry omits, these decide what it costs or where its data is.
            const bool isNotable =
                written.isMissing() && (field.name == "machine_type"_L1 || field.name == "size"_L1 ||
                                        field.name == "bucket_name"_L1);
            if (!asksForDefault && !isNotable)
                continue;
            const EffectiveValue value = values.of({}, field);
            const model::Item *source = m_project.itemAt(value.where.file, value.where.range.begin.line);
            if (!source || source->ref() == item.ref())
                continue;
            const QString text =
                value.text.contains("ENC["_L1, Qt::CaseInsensitive) ? field.name : value.text;
            if (asksForDefault)
                m_found.append({written.range().begin.line, tr("default: %1").arg(text), value.where});
            else
                m_found.append(
                    {name.range().begin.line,
                     (field.name == "size"_L1 && text != field.name ? tr("%1 GiB from %2") : tr("%1 from %2"))
                         .arg(text, source->name),
                     value.where});
        }
    }

    void addTemplates()
    {
        const auto texts =
            m_loaded.rendered ? m_loaded.rendered->value(m_lines.file) : config::RenderedTexts::mapped_type();
        for (const auto &[offset, rendered] : texts.asKeyValueRange()) {
            // A text that several entries share through an anchor has a value for each.
            if (!isInView(rendered.range) || texts.count(offset) > 1)
                continue;
            Location source;
            for (const config::TemplatePart &part : rendered.parts) {
                const auto origin =
                    std::ranges::find(part.origins, templates::Origin::Kind::File, &templates::Origin::kind);
                if (source.file.isEmpty() && origin != part.origins.end())
                    source = origin->where;
            }
            // A variable can hold a token, which must not be in view all the time.
            const QStringList variables = rendered.variables();
            QString text = u"= "_s + rendered.text.simplified();
            if (rendered.encrypted)
                text = tr("has an encrypted value");
            else if (!variables.isEmpty())
                text = tr("from your environment: %1").arg(variables.join(u", "_s));
            m_found.append({rendered.range.begin.line, text, source});
        }
    }

    const config::Loaded &m_loaded;
    const config::Configuration &m_project;
    const meta::MetaState &m_meta;
    Location m_lines;
    QList<DecidedValue> m_found;
};

} // namespace

QList<DecidedValue> decidedValues(const config::Loaded &loaded, const meta::MetaState &meta,
                                  const Location &lines)
{
    return loaded.configuration ? DecidedValueFinder(loaded, meta, lines).find() : QList<DecidedValue>();
}

} // namespace csis::rules
