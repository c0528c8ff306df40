// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAction>
#include <QLabel>
#include <QWidget>

namespace csis::shell {

/// The title row of a page, with a line of explanation and the page's actions.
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
