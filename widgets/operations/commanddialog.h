// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/commandresult.h"
#include "widgets/look/messagebar.h"
#include "widgets/look/typedconfirmation.h"
#include "widgets/operations/commandform.h"
#include "widgets/run/runchoice.h"
#include "widgets/run/stopclicks.h"
#include "widgets/workspace/commandrequest.h"

#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QStringDecoder>
#include <QWidget>

#include <optional>

namespace csis::shell {

/// Confirms a command, then shows its progress and result, and a problem at its field. The raw output appears
/// only on request, unless it is a document that the user asked for.
class CommandDialog : public QDialog
{
    Q_OBJECT
public:
    CommandDialog(const CommandRequest &request, std::optional<run::Target> target, QWidget *parent);
    /// The arguments that the user entered.
    QStringList arguments() const { return m_form->arguments(); }
    QString value(const QString &option) const { return m_form->value(option); }
    CommandForm *form() const { return m_form; }
    void setExplanation(const QString &text) { m_explanation->setText(text); }
    void showProblem(const desk::CommandResult &result);
    void setRunning();
    void appendOutput(const QByteArray &bytes);
    /// Also keeps the bytes, if the request lets the user save them.
    void appendResult(const QByteArray &bytes);
    void setFinished(int exitCode, bool stopped);
    QString output() const { return m_output->toPlainText(); }
    std::optional<int> exitCode() const { return m_exitCode; }
    /// While the command runs, this asks to stop it and keeps the dialog open.
    void reject() override;
Q_SIGNALS:
    /// The user started the command.
    void confirmed();
    void stopAsked();
    void remedyChosen(const csis::Remedy &remedy);
    void saveAsked(const QByteArray &result);

protected:
    bool event(QEvent *event) override;

private:
    QString lastLines() const;

    run::StopClicks m_stopClicks;
    CommandForm *m_form;
    look::TypedConfirmation *m_typed = new look::TypedConfirmation;
    QLabel *m_explanation = new QLabel;
    QLabel *m_lastLines = new QLabel;
    QPlainTextEdit *m_output;
    QProgressBar *m_progress;
    look::MessageBar *m_result;
    QPushButton *m_confirm;
    QPushButton *m_close;
    QPushButton *m_save = nullptr;
    QPushButton *m_showLog = new QPushButton;
    bool m_printsJson = false;
    bool m_printsDocument = false;
    QByteArray m_resultBytes;
    QStringDecoder m_decoder{QStringDecoder::Utf8};
    std::optional<int> m_exitCode;
};

} // namespace csis::shell
