// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>

namespace csis::yaml {

/// One line of block YAML, read without its neighbors, so it may be half typed. It refers to the line's text.
struct LineShape
{
    bool blank = true; ///< empty or a comment
    QList<int> dashes; ///< their columns
    int content = 0;   ///< the column after the indentation and the dashes
    QString key;       ///< empty if the line has none
    QStringView rest;  ///< what follows the key's colon, or the content if there is no key
    int restColumn = 0;

    int indent() const { return dashes.isEmpty() ? content : dashes.first(); }
    /// `rest` without its comment and the spaces around it.
    QStringView value() const;
    /// Whether its value is empty, apart from an anchor.
    bool awaitsValue() const;
    /// Whether it is a key whose value is on the next lines.
    bool opensBlock() const { return !key.isEmpty() && awaitsValue(); }
    /// Whether its value is `|` or `>`.
    bool opensText() const;
    /// The quotes and brackets that would close its value, in their order.
    QString missingClosers() const;
};

LineShape shapeOf(QStringView text);

} // namespace csis::yaml
