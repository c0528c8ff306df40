// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/backgroundcommand.h"

#include "workers/desk/survey.h"

#include <QProcessEnvironment>
#include <QtConcurrentRun>

#include <utility>

namespace csis::studio {

void BackgroundCommand::start(const Invocation &invocation)
{
    using live::RunClient;
    cancel();
    m_errorOutput.clear();
    m_client = new RunClient(this);
    connect(m_client, &RunClient::output, this, &BackgroundCommand::output);
    connect(m_client, &RunClient::errorOutput, this, [this](const QByteArray &bytes) {
        constexpr qsizetype keptBytes = 2000;
        m_errorOutput = m_errorOutput.append(bytes).right(keptBytes);
    });
    connect(m_client, &RunClient::finished, this, &BackgroundCommand::finish);
    connect(m_client, &RunClient::failedToStart, this, [this](const QString &message) {
        m_errorOutput = tr("Cannot start cs-image-system: %1").arg(message).toUtf8();
        finish(-1);
    });
    QtConcurrent::run(desk::runEnvironment, invocation.preferences)
        .then(m_client, [client = m_client, invocation](const QProcessEnvironment &environment) {
            client->start(invocation.program, invocation.arguments, invocation.directory, environment);
        });
}

void BackgroundCommand::cancel()
{
    using live::RunClient;
    RunClient *client = std::exchange(m_client, nullptr);
    if (!client)
        return;
    if (!client->isRunning()) {
        delete client;
        return;
    }
    // Deleting a running client would wait for its process.
    client->disconnect(this);
    connect(client, &RunClient::finished, client, &QObject::deleteLater);
    connect(client, &RunClient::started, client, &RunClient::stop);
    client->stop();
}

void BackgroundCommand::finish(int exitCode)
{
    std::exchange(m_client, nullptr)->deleteLater();
    Q_EMIT finished(exitCode, QString::fromUtf8(m_errorOutput).trimmed());
}

} // namespace csis::studio

#include "moc_backgroundcommand.cpp"
