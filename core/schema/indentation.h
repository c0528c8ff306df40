// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"
#include "core/yaml/lineshape.h"

namespace csis::schema {

inline constexpr int indentStep = 2;

/// Finds the column at which a line belongs, from the lists and mappings that the lines above it leave open.
/// It reads only indentation, so the text need not parse. A column that already makes sense is kept.
class Indentation
{
public:
    /// A list or a mapping that the line can continue.
    struct Block
    {
        int column = 0;
        bool isList = false;
        const Field *field = nullptr; ///< whose value it is; null if that is not known
        const Kind *kind = nullptr;   ///< of the mapping, or of the list's entries
        QStringList keys = {};
        bool isEmpty = false; ///< its key is on the line above, so its column is only a proposal
    };

    /// Ignores the text of `line` itself. `document` may be null.
    Indentation(const Kind *document, const QList<QStringView> &lines, int line);

    /// Whether text at `column` continues a value of several lines, such as a script.
    bool isInValue(int column) const
    {
        return m_valueOwner >= 0 && std::max(column, m_nextIndent) > m_valueOwner;
    }
    /// The column of the first line of that value.
    int valueColumn() const { return m_valueColumn >= 0 ? m_valueColumn : m_valueOwner + indentStep; }
    /// The list that a dash at `column` means, or null. `key` is the entry's first key, if it is known.
    const Block *listAt(int column, const QString &key = {}) const;
    int ofDash(int column, const QString &key = {}) const;
    int ofKey(int column, const QString &key) const;
    int ofLine(const yaml::LineShape &line, int column) const;
    /// The column of the line that Enter starts, if `before` precedes the cursor.
    int ofNextLine(QStringView before) const;
    /// Whether any open block has such a key in the schema.
    bool knowsKey(const QString &key) const;
    /// From the outermost to the innermost.
    const QList<Block> &blocks() const { return m_blocks; }

private:
    void read(const yaml::LineShape &line);
    void enter(int column, bool isList);
    void readBelow(const QList<QStringView> &lines, int first);
    bool isFirstInBlock(int column) const;

    QList<Block> m_blocks;
    int m_valueOwner = -1; ///< the column of the key whose value has several lines
    int m_valueColumn = -1;
    int m_nextIndent = 0; ///< of the next line that is not blank
};

} // namespace csis::schema
