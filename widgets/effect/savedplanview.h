// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"

#include <QAction>
#include <QLabel>
#include <QListWidget>
#include <QProgressBar>
#include <QWidget>

namespace csis::shell {

/// Shows the plan that was made after a save. It has no way to approve that plan.
class SavedPlanView : public QWidget
{
    Q_OBJECT

public:
    /// `enabled` is the checkable action that turns planning on and off.
    explicit SavedPlanView(QAction *enabled);

    /// Shows a sentence instead of a plan.
    void showNote(const QString &text);
    void showPlanning();
    void showPlan(const runreview::Review &review);
    /// Says that the plan does not include the latest edits.
    void setOutdated(bool outdated);
    QString headline() const { return m_headline->text(); }
    QStringList lines() const;

Q_SIGNALS:
    void itemActivated(const csis::model::ItemRef &item);

private:
    void addLine(const QIcon &icon, const QString &text, const model::ItemRef &item = {});

    QLabel *m_headline = new QLabel;
    QLabel *m_outdated = new QLabel;
    QProgressBar *m_progress = new QProgressBar;
    QListWidget *m_list = new QListWidget;
    QList<model::ItemRef> m_items; ///< of each line
    bool m_hasPlan = false;
};

} // namespace csis::shell
