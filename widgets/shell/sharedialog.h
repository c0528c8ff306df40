// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/sharingstatus.h"

#include <QDialog>

class QLineEdit;
class QPlainTextEdit;
class QProgressBar;

namespace csis::look {
class MessageBar;
}

namespace csis::shell {

/// Shows what would be shared, and asks for a message. The first time it also asks for the repository.
class ShareDialog : public QDialog
{
    Q_OBJECT

public:
    ShareDialog(const desk::SharingStatus &status, const QString &message, QWidget *parent);

    /// For notices and failures.
    look::MessageBar *messages() const { return m_messages; }
    void setBusy(bool busy);

Q_SIGNALS:
    void shareAsked(const csis::desk::ShareRequest &request);

private:
    void refreshButton();

    look::MessageBar *m_messages;
    QPlainTextEdit *m_message;
    QLineEdit *m_remote;
    QLineEdit *m_name;
    QLineEdit *m_email;
    QProgressBar *m_progress;
    QPushButton *m_share;
    desk::SharingStatus m_status;
};

} // namespace csis::shell
