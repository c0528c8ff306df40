// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/commandcontroller.h"

#include "workers/desk/survey.h"

#include <QProcessEnvironment>
#include <QtConcurrentRun>

namespace csis::studio {
namespace {

constexpr int notFoundExitCode = 127;

} // namespace

CommandController::CommandController(shell::CommandDialog *dialog, Invocation invocation)
    : QObject(dialog), m_dialog(dialog), m_invocation(std::move(invocation))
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
    QtConcurrent::run(desk::runEnvironment, m_invocation.preferences)
        .then(this, [this, arguments](const QProcessEnvironment &environment) {
            m_client.start(m_invocation.program, arguments, m_invocation.directory, environment);
        });
}

} // namespace csis::studio

#include "moc_commandcontroller.cpp"
