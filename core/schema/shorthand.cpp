// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/shorthand.h"

#include "core/yaml/derived.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::schema {
namespace {

// Missing if the node is read as written.
yaml::Node expansionOf(const Field &field, const yaml::Node &node)
{
    if (!field.shorthand || !node.isScalar() || node.isNull())
        return {};
    return field.shorthand->expand(node).value_or(yaml::Node());
}

yaml::Node longFormOfList(const Field &field, const yaml::Node &value)
{
    if (value.isSequence() && !field.shorthand)
        return value;
    bool changed = false;
    QList<yaml::Node> items;
    for (const yaml::Node &item : yaml::asList(value)) {
        const yaml::Node expansion = expansionOf(field, item);
        if (expansion.isSequence())
            items += expansion.items();
        else
            items.append(expansion.isMissing() ? item : expansion);
        changed = changed || (value.isScalar() ? !expansion.isMissing() : yaml::isDerived(expansion));
    }
    const bool isOneText = value.isScalar() && !value.isNull() && field.type != FieldType::ObjectList &&
                           !field.oneTextForList && isOneEntry(value.text());
    return changed || isOneText ? yaml::derivedList(value, items) : value;
}

yaml::Node withLongFormsInside(const Field &field, const yaml::Node &value)
{
    if (!field.object && !field.variant)
        return value;
    if (value.isMapping()) {
        const Kind *kind = entryKind(field, value);
        return kind ? longForm(*kind, value) : value;
    }
    bool changed = false;
    QList<yaml::Node> items = value.items();
    for (qsizetype i = 0; i < items.size(); ++i) {
        const yaml::Node item =
            items.at(i).isMapping() ? withLongFormsInside(field, items.at(i)) : items.at(i);
        if (item.data() != items.at(i).data()) {
            items[i] = item;
            changed = true;
        }
    }
    return changed ? yaml::derivedList(value, items) : value;
}

} // namespace

QString oneEntryPattern()
{
    return uR"(^[^\s,\[\]]+$)"_s;
}

bool isOneEntry(const QString &text)
{
    // The text of a template or an encrypted value is checked once it is known.
    static const QRegularExpression entry(oneEntryPattern() + uR"(|\{\{|\{%|^ENC\[)"_s);
    return entry.match(text).hasMatch() && !text.contains(u'\n');
}

yaml::Node longForm(const Field &field, const yaml::Node &value)
{
    if (field.isList())
        return longFormOfList(field, value);
    const yaml::Node expansion = expansionOf(field, value);
    return expansion.isMissing() ? value : expansion;
}

yaml::Node longForm(const Kind &kind, const yaml::Node &mapping)
{
    bool changed = false;
    QList<yaml::Entry> entries = mapping.entries();
    for (qsizetype i = 0; i < entries.size(); ++i) {
        const Field *field = kind.field(entries.at(i).key.text());
        if (!field)
            continue;
        const yaml::Node value = withLongFormsInside(*field, longForm(*field, entries.at(i).value));
        if (value.data() != entries.at(i).value.data()) {
            entries[i].value = value;
            changed = true;
        }
    }
    return changed ? yaml::derivedMapping(mapping, entries) : mapping;
}

const Field &scalarField(const Field &field)
{
    const bool hasKey = field.shorthand && !field.shorthand->key.isEmpty();
    return hasKey ? *field.object()->field(field.shorthand->key) : field;
}

QString fullDoc(const Field &field)
{
    return field.shorthand ? QString(field.doc + u' ' + field.shorthand->doc) : field.doc;
}

} // namespace csis::schema
