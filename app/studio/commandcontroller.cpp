// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/commandcontroller.h"

#include "workers/desk/survey.h"
#include "workers/desk/terminal.h"

#include <QProcessEnvironment>
#include <QtConcurrentRun>

namespace csis::studio {
namespace {

constexpr int notFoundExitCode = 127;

} // namespace

CommandController::CommandController(shell::CommandDialog *dialog, Invocation invocation, bool interactive)
    : QObject(dialog), m_dialog(dialog), m_invocation(std::move(invocation)), m_interactive(interactive)
{
    using live::RunClient;
    using shell::CommandDialog;
    connect(dialog, &CommandDialog::stopAsked, &m_client, &RunClient::stop);
    connect(&m_client, &RunClient::output, dialog, &CommandDialog::appendResult);
    connect(&m_client, &RunClient::errorOutput, dialog, &CommandDialog::appendOutput);
    connect(&m_client, &RunClient::finished, dialog, &CommandDialog::setFinished);
    connect(&m_client, &RunClient::finished, this, &CommandController::finished);
    connect(&m_client, &RunClient::failedToStart, dialog, [dialog](const QString &message) {
        dialog->appendOutput(tr("Cannot start cs-image-system: %1").arg(message).toUtf8());
        dialog->setFinished(notFoundExitCode, false);
    });
}

void CommandController::start()
{
    m_dialog->setRunning();
    const QStringList arguments = m_invocation.arguments + m_dialog->arguments();
    if (m_interactive) {
        startInTerminal(arguments);
        return;
    }
    QtConcurrent::run(desk::runEnvironment, m_invocation.preferences)
        .then(this, [this, arguments](const QProcessEnvironment &environment) {
            m_client.start(m_invocation.program, arguments, m_invocation.directory, environment);
        });
}

void CommandController::startInTerminal(const QStringList &arguments)
{
    const auto open = [invocation = m_invocation, arguments] {
        return desk::openTerminal(QStringList{invocation.program} + arguments, invocation.directory,
                                  desk::runEnvironment(invocation.preferences));
    };
    QtConcurrent::run(open).then(this, [this](const Result<void> &opened) {
        if (opened) {
            m_dialog->accept();
            return;
        }
        m_dialog->appendOutput(opened.error().message.toUtf8());
        m_dialog->setFinished(notFoundExitCode, false);
    });
}

} // namespace csis::studio

#include "moc_commandcontroller.cpp"
