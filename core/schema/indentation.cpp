// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/indentation.h"

#include <algorithm>
#include <limits>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::schema {

namespace {

bool hasField(const Indentation::Block &block, const QString &key)
{
    const Field *field = block.kind ? block.kind->field(key) : nullptr;
    return field && field->retired.isEmpty();
}

bool takesAnyKey(const Indentation::Block &block)
{
    if (!block.kind)
        return !block.field || block.field->type == FieldType::TextMap || block.field->type == FieldType::Any;
    return block.field && block.kind->unknown == UnknownKeys::Keep;
}

} // namespace

Indentation::Indentation(const Kind *document, const QList<QStringView> &lines, int line)
    : m_blocks{{.kind = document, .isEmpty = true}}
{
    for (const QStringView text : lines | std::views::take(line)) {
        const yaml::LineShape shape = yaml::shapeOf(text);
        if (!isInValue(shape.indent())) {
            if (!shape.blank && !text.startsWith(u"---"))
                read(shape);
        } else if (m_valueColumn < 0 && !text.trimmed().isEmpty()) {
            m_valueColumn = shape.indent();
        }
    }
    readBelow(lines, line + 1);
}

void Indentation::enter(int column, bool isList)
{
    // A list may have the same column as its key.
    if (m_blocks.last().isEmpty && (m_blocks.size() == 1 || isFirstInBlock(column + (isList ? 1 : 0)))) {
        m_blocks.last() = {column, isList, m_blocks.last().field, m_blocks.last().kind};
        return;
    }
    while (m_blocks.size() > 1 &&
           m_blocks.last().column + (m_blocks.last().isList && !isList ? 1 : 0) > column)
        m_blocks.removeLast();
}

void Indentation::read(const yaml::LineShape &line)
{
    for (const int dash : line.dashes) {
        enter(dash, true);
        m_blocks.append({dash + indentStep, false, m_blocks.last().field, m_blocks.last().kind, {}, true});
    }
    m_valueColumn = m_valueOwner = -1;
    if (line.opensText() || !line.missingClosers().isEmpty())
        m_valueOwner = line.key.isEmpty() ? line.indent() : line.content;
    if (line.key.isEmpty()) {
        if (m_blocks.size() > 1 && m_blocks.last().isEmpty && !line.value().isEmpty())
            m_blocks.removeLast();
        return;
    }
    enter(line.content, false);
    Block &mapping = m_blocks.last();
    mapping.keys.append(line.key);
    if (line.key == "type"_L1 && mapping.field && mapping.field->variant) {
        if (const Kind *variant = mapping.field->variant(line.value().toString()))
            mapping.kind = variant;
    }
    if (line.opensBlock()) {
        const Field *field = mapping.kind ? mapping.kind->field(line.key) : nullptr;
        m_blocks.append({line.content + indentStep,
                         field && field->isList(),
                         field,
                         field && field->object ? field->object() : nullptr,
                         {},
                         true});
    }
}

void Indentation::readBelow(const QList<QStringView> &lines, int first)
{
    constexpr int none = std::numeric_limits<int>::max();
    int outermost = none;
    for (const QStringView text : lines | std::views::drop(first)) {
        const yaml::LineShape line = yaml::shapeOf(text);
        if (line.blank || line.indent() > outermost)
            continue;
        const bool isEntry = !line.dashes.isEmpty();
        if (outermost == none) {
            m_nextIndent = line.indent();
            if (isEntry && m_blocks.last().isList && isFirstInBlock(m_nextIndent + 1))
                enter(m_nextIndent, true);
        }
        outermost = line.indent();
        for (Block &block : m_blocks) {
            if (!isEntry && block.column == outermost)
                block.keys.append(line.key);
        }
    }
}

bool Indentation::isFirstInBlock(int column) const
{
    return m_blocks.size() > 1 && m_blocks.last().isEmpty && column > m_blocks.at(m_blocks.size() - 2).column;
}

const Indentation::Block *Indentation::listAt(int column, const QString &key) const
{
    if (isInValue(column))
        return nullptr;
    const Block &last = m_blocks.last();
    if (isFirstInBlock(column + 1) && (last.isList || !last.field || last.field->type == FieldType::Any))
        return &last;
    const Block *found = nullptr;
    for (const Block &block : m_blocks) {
        const bool fits = key.isEmpty() || block.kind || takesAnyKey(block);
        if (block.isList && (!found || (block.column <= column + 1 && (fits || !hasField(*found, key)))))
            found = &block;
    }
    return found;
}

int Indentation::ofDash(int column, const QString &key) const
{
    const Block *list = listAt(column, key);
    return !list || (list->isEmpty && isFirstInBlock(column + 1)) ? column : list->column;
}

int Indentation::ofKey(int column, const QString &key) const
{
    const auto lacks = [&](const Block &block) { return hasField(block, key) && !block.keys.contains(key); };
    const Block &last = m_blocks.last();
    if (isInValue(column) || (isFirstInBlock(column) && (hasField(last, key) || takesAnyKey(last))))
        return column;
    const Block *nearest = nullptr;
    for (const Block &block : m_blocks) {
        if (block.isList)
            continue;
        if (block.column == column && (lacks(block) || takesAnyKey(block)))
            return column;
        // A key further out than the next line would take that line away from its own block.
        if (lacks(block) && block.column >= m_nextIndent &&
            (!nearest || std::abs(block.column - column) < std::abs(nearest->column - column)))
            nearest = &block;
    }
    return nearest ? nearest->column : column;
}

int Indentation::ofLine(const yaml::LineShape &line, int column) const
{
    return line.dashes.isEmpty() ? ofKey(column, line.key) : ofDash(column, line.key);
}

int Indentation::ofNextLine(QStringView before) const
{
    const yaml::LineShape line = yaml::shapeOf(before);
    if (isInValue(line.indent()))
        return line.indent();
    if (before.trimmed().isEmpty() && !m_blocks.last().isEmpty) { // an empty line ends a block
        int outer = m_nextIndent;
        for (const Block &block : m_blocks) {
            if (!block.isList && block.column < line.content)
                outer = std::max(outer, block.column);
        }
        return std::min(outer, line.content);
    }
    const bool continues = line.opensText() || !line.missingClosers().isEmpty();
    if (!line.key.isEmpty())
        return line.content + (continues || line.opensBlock() ? indentStep : 0);
    return line.dashes.isEmpty() || continues || line.awaitsValue() ? line.content : line.dashes.last();
}

bool Indentation::knowsKey(const QString &key) const
{
    return std::ranges::any_of(m_blocks, [&](const Block &block) { return hasField(block, key); });
}

} // namespace csis::schema
