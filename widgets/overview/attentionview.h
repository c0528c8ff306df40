// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/attentionsource.h"

#include <QScrollArea>

class QLabel;
class QVBoxLayout;

namespace csis::shell {

class ButtonRow;

/// "Needs attention": the first few entries with their buttons, and the others on request. Without entries it
/// is one line that says what was checked.
class AttentionView : public QScrollArea
{
    Q_OBJECT

public:
    AttentionView(Workspace *workspace, const AttentionSource *source);

protected:
    void resizeEvent(QResizeEvent *event) override;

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
    void showLine(qsizetype position, const QIcon &icon, const QString &text,
                  const QList<PaletteEntry> &buttons);
    void showQuietLine(qsizetype position);
    void fit();

    Workspace *m_workspace;
    const AttentionSource *m_source;
    QVBoxLayout *m_column;
    QLabel *m_heading;
    ButtonRow *m_more;
    QList<Line> m_lines;
    bool m_showsAll = false;
};

} // namespace csis::shell
