// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/commanddialog.h"

#include "core/base/remedies.h"
#include "widgets/look/card.h"
#include "widgets/look/look.h"
#include "widgets/run/targetstrip.h"

#include <QAction>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QTextCursor>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace csis::shell {

CommandDialog::CommandDialog(const CommandRequest &request, std::optional<run::Target> target,
                             QWidget *parent)
    : QDialog(parent), m_form(new CommandForm(request.fields)), m_output(new QPlainTextEdit),
      m_progress(new QProgressBar), m_result(new look::MessageBar),
      m_confirm(new QPushButton(request.confirmation)), m_close(new QPushButton(tr("Cancel")))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(request.title);
    setMinimumWidth(640);
    auto *title = new QLabel(request.title);
    title->setTextFormat(Qt::PlainText);
    title->setFont(look::Look::heading(font()));
    auto *strip = new run::TargetStrip;
    strip->setTarget(target.value_or(run::Target::Cloud), {});
    auto *header = new QHBoxLayout;
    header->addWidget(title, 1);
    header->addWidget(strip);
    if (!target || request.editsOnlyFiles)
        strip->hide();
    m_explanation->setText(request.explanation);
    for (QLabel *label : {m_explanation, m_lastLines}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_lastLines->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_output->setReadOnly(true);
    m_output->setFont(look::Look::fixedFont());
    m_output->setMinimumHeight(220);
    m_output->setAccessibleName(tr("Command output"));
    m_progress->setRange(0, 0);
    m_progress->setAccessibleName(tr("The command is running"));
    auto *buttons = new QHBoxLayout;
    m_printsJson = !request.applyPrompt.isEmpty();
    m_printsDocument = request.printsDocument || !request.outputName.isEmpty();
    m_showLog->setText(tr("Show the log"));
    m_showLog->setCheckable(true);
    m_showLog->setAutoDefault(false);
    connect(m_showLog, &QPushButton::toggled, m_output, &QWidget::setVisible);
    buttons->addWidget(m_showLog);
    buttons->addWidget(m_progress);
    buttons->addStretch(1);
    if (!request.outputName.isEmpty()) {
        buttons->addWidget(m_save = new QPushButton(tr("Save as…")));
        m_save->hide();
        connect(m_save, &QPushButton::clicked, this, [this] { Q_EMIT saveAsked(m_resultBytes); });
    }
    buttons->addWidget(m_close);
    buttons->addWidget(m_confirm);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(look::space);
    layout->addLayout(header);
    layout->addWidget(m_explanation);
    layout->addWidget(m_form);
    layout->addWidget(m_typed);
    m_typed->ask(tr("This cannot be undone."), request.namesToConfirm);
    if (!request.namesToConfirm.isEmpty())
        look::emphasize(m_confirm, look::Role::Destroy);
    layout->addWidget(m_lastLines);
    layout->addWidget(m_output, 100);
    layout->addStretch(1);
    layout->addWidget(m_result);
    layout->addLayout(buttons);
    m_output->hide();
    m_lastLines->hide();
    m_showLog->hide();
    m_progress->hide();
    m_form->setVisible(!request.fields.isEmpty());
    // Enter chooses the marked button, which is the action unless that cannot be undone.
    QPushButton *marked = request.isIrreversible ? m_close : m_confirm;
    marked->setDefault(true);
    (m_form->focusProxy() ? static_cast<QWidget *>(m_form) : marked)->setFocus(Qt::TabFocusReason);
    const auto enableConfirm = [this] {
        m_confirm->setEnabled(m_form->isComplete() && m_typed->isConfirmed());
    };
    enableConfirm();
    connect(m_typed->input(), &QLineEdit::textChanged, this, enableConfirm);
    if (!m_form->focusProxy() && !m_typed->isHidden())
        m_typed->setFocus();
    connect(m_form, &CommandForm::changed, this, enableConfirm);
    connect(m_close, &QPushButton::clicked, this, &CommandDialog::reject);
    connect(m_confirm, &QPushButton::clicked, this, &CommandDialog::confirmed);
}

// A window does not grow by itself for text that wraps.
bool CommandDialog::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest && isVisible() && heightForWidth(width()) > height())
        resize(width(), heightForWidth(width()));
    return QDialog::event(event);
}

void CommandDialog::setRunning()
{
    m_exitCode.reset();
    m_confirm->hide();
    m_typed->setEnabled(false);
    m_form->setEnabled(false);
    m_stopClicks = {};
    m_result->dismiss();
    m_output->clear();
    m_resultBytes.clear();
    m_lastLines->clear();
    m_showLog->setVisible(!m_printsDocument);
    m_progress->show();
    m_close->setText(tr("Stop"));
    if (!m_printsDocument)
        return;
    m_output->show();
    resize(size().expandedTo({720, 440}));
}

void CommandDialog::appendOutput(const QByteArray &bytes)
{
    m_output->moveCursor(QTextCursor::End);
    m_output->insertPlainText(m_decoder.decode(bytes));
    m_output->ensureCursorVisible();
    m_lastLines->setText(lastLines());
    m_lastLines->setVisible(!m_printsDocument && !m_printsJson);
}

// They have the result, or what the user must do, such as entering the code of a sign-in.
QString CommandDialog::lastLines() const
{
    constexpr int mostLines = 10;
    constexpr int mostCharacters = 1500;
    return withoutCodeMarks(output().right(mostCharacters).trimmed().section(u'\n', -mostLines));
}

void CommandDialog::appendResult(const QByteArray &bytes)
{
    if (!m_printsJson)
        appendOutput(bytes);
    if (m_save || m_printsJson)
        m_resultBytes += bytes;
}

void CommandDialog::setFinished(int exitCode, bool stopped)
{
    using enum look::MessageBar::Kind;
    m_exitCode = exitCode;
    // The user can correct a value that the command rejected.
    const bool mayRetry = exitCode != 0 && !m_form->isHidden();
    m_form->setEnabled(mayRetry);
    m_confirm->setVisible(mayRetry);
    (mayRetry ? m_confirm : m_close)->setDefault(true);
    m_progress->hide();
    if (m_save)
        m_save->setVisible(exitCode == 0);
    m_close->setText(tr("Close"));
    if (!mayRetry)
        m_close->setFocus();
    const auto result = desk::CommandResult::read(m_resultBytes, output());
    if (m_printsJson && !output().contains(result.text))
        appendOutput(result.text.toUtf8());
    if (stopped)
        m_result->showMessage(Info, tr("Stopped."), {}, false);
    else if (exitCode == 0)
        m_result->showMessage(Ok, tr("Finished."), {}, false);
    else if (m_printsJson)
        showProblem(result);
    else
        m_result->showMessage(
            Error, m_printsDocument || lastLines().isEmpty() ? tr("That did not succeed.") : lastLines(), {},
            false);
    if (exitCode != 0)
        m_lastLines->hide();
}

void CommandDialog::showProblem(const desk::CommandResult &result)
{
    if (result.problem.remedies.isEmpty() && m_form->showProblem(result.option, result.problem.sentence))
        return;
    QList<QAction *> actions;
    for (const Remedy &remedy : result.problem.remedies) {
        actions.append(new QAction(QString(remedy.title).replace(u'&', u"&&"_s), this));
        connect(actions.last(), &QAction::triggered, this, [this, remedy] {
            QDialog::reject();
            Q_EMIT remedyChosen(remedy);
        });
    }
    m_result->showMessage(look::MessageBar::Kind::Error, result.problem.sentence, actions, false);
}

void CommandDialog::reject()
{
    using enum run::StopClicks::Meaning;
    if (m_progress->isHidden()) {
        QDialog::reject();
    } else if (const auto meaning = m_stopClicks.click(); meaning == Stop) {
        Q_EMIT stopAsked();
    } else if (meaning == Force) {
        auto *force = new QAction(tr("Force stop"), this);
        connect(force, &QAction::triggered, this, &CommandDialog::stopAsked);
        m_result->showMessage(look::MessageBar::Kind::Warning,
                              tr("The command is already stopping. Forcing it can leave its work half done."),
                              {force});
    }
}

} // namespace csis::shell

#include "moc_commanddialog.cpp"
