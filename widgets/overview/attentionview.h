// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/attentionsource.h"

#include <QWidget>

class QLabel;
class QVBoxLayout;

namespace csis::shell {

class ButtonRow;

/// Entries of "Needs attention" with their buttons. Only advice is ever folded.
class AttentionView : public QWidget
{
    Q_OBJECT

public:
    AttentionView();

    /// It hides itself if there are none.
    void setEntries(const QList<AttentionEntry> &entries);

private:
    /// The widgets of one entry.
    struct Line
    {
        QWidget *widget;
        QLabel *icon;
        QLabel *text;
        ButtonRow *buttons;
    };

    void refresh();
    void showLine(qsizetype position, const AttentionEntry &entry);

    QList<AttentionEntry> m_entries;
    QVBoxLayout *m_column;
    QList<Line> m_lines;
    bool m_showsAllAdvice = false;
};

} // namespace csis::shell
