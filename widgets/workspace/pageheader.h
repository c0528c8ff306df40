// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAction>
#include <QLabel>
#include <QWidget>

namespace csis::shell {

/// The first row of a view: a line of explanation, and the view's actions, whose accessible name is `title`.
class PageHeader : public QWidget
{
    Q_OBJECT
public:
    PageHeader(const QString &title, const QList<QAction *> &actions);
    void setSubtitle(const QString &text)
    {
        m_subtitle->setText(text);
        m_subtitle->setToolTip(text);
    }

private:
    QLabel *m_subtitle;
};

} // namespace csis::shell
