// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/sharingstatus.h"
#include "widgets/look/elidedlabel.h"
#include "widgets/workspace/workspace.h"

#include <QLabel>
#include <QStatusBar>
#include <QTimer>
#include <QToolButton>

namespace csis::shell {

/// The status bar: cursor position, file format, and the status of validation and the run.
class StatusLine : public QStatusBar
{
    Q_OBJECT
public:
    explicit StatusLine(Workspace *workspace);
    void setBusy(bool busy);
    void setRunStatus(const QString &text) { m_running->setText(text); }
    void setSharing(const desk::SharingStatus &status);
    QString statusText() const;

private:
    void refreshPlace();
    void refreshStatus();

    Workspace *m_workspace;
    QLabel *m_place = nullptr;
    QLabel *m_text = nullptr;
    QLabel *m_saved = nullptr;
    QLabel *m_validation = nullptr;
    QLabel *m_running = nullptr;
    QToolButton *m_sharing = new QToolButton;
    bool m_isBehind = false;
    QLabel *m_news = new look::ElidedLabel(Qt::ElideRight);
    QTimer m_newsExpiry;
    QTimer m_validationSoon;
    bool m_busy = false;
};

} // namespace csis::shell
