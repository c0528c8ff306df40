// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/palette.h"

#include <QWidget>

class QToolButton;

namespace csis::shell {

/// Buttons at the right end of a row. They are reused, so that a refresh takes neither the focus nor a click.
class ButtonRow : public QWidget
{
    Q_OBJECT

public:
    explicit ButtonRow(QWidget *parent = nullptr);

    /// An entry with an icon shows only that. `subject` completes the accessible names.
    void setEntries(const QList<PaletteEntry> &entries, const QString &subject);
    void setTakesFocus(bool takesFocus);
    QList<QToolButton *> buttons() const { return m_buttons.first(m_entries.size()); }

    /// An entry that opens a window with the raw text.
    static PaletteEntry logEntry(QWidget *window, const QString &log);

private:
    QList<PaletteEntry> m_entries;
    QList<QToolButton *> m_buttons;
    bool m_takesFocus = true;
};

} // namespace csis::shell
