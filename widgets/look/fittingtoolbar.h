// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QToolBar>

namespace csis::look {

/// A toolbar that drops labels, instead of hiding buttons, when it is too narrow.
class FittingToolBar : public QToolBar
{
    Q_OBJECT

public:
    explicit FittingToolBar(const QString &title);

    /// The first of these loses its label first. Each needs an icon.
    void setShortenable(const QList<QAction *> &actions) { m_shortenable = actions; }
    /// Call when a label has changed.
    void fit();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QList<QAction *> m_shortenable;
};

} // namespace csis::look
