// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/statelesscontroller.h"

#include "workers/desk/proposals.h"
#include "workers/desk/statelessenvironment.h"
#include "workers/live/windowstate.h"

#include <QApplication>
#include <QtConcurrentRun>

namespace csis::studio {

StatelessController::StatelessController(Context context) : m_context(std::move(context))
{
    using live::RunClient;
    using stateless::FolderWindow;
    connect(&m_window, &FolderWindow::runAsked, this, &StatelessController::start);
    connect(&m_window, &FolderWindow::stopAsked, this, [this] {
        m_stopAsked = true;
        m_client.stop();
    });
    connect(&m_client, &RunClient::started, this, [this] {
        if (m_stopAsked)
            m_client.stop();
    });
    connect(&m_window, &FolderWindow::answerGiven, this, [this](const events::Ask &question, bool yes) {
        if (yes)
            rememberFolder();
        m_client.answer(events::answerLine(question, yes));
    });
    connect(&m_client, &RunClient::output, &m_window, &FolderWindow::feedOutput);
    connect(&m_client, &RunClient::errorOutput, m_window.follower(), &run::RunFollower::feedError);
    connect(&m_client, &RunClient::finished, m_window.follower(), &run::RunFollower::childEnded);
    connect(m_window.follower(), &run::RunFollower::finished, this, &StatelessController::finish);
    connect(&m_client, &RunClient::failedToStart, this,
            [this](const QString &message) { fail(tr("Cannot start cs-image-system: %1").arg(message)); });
    loadFolders();
    QtConcurrent::run(desk::awsProfileNames).then(this, [this](const Result<QStringList> &names) {
        m_window.form()->setProfiles(names.value_or(QStringList()));
    });
}

void StatelessController::loadFolders()
{
    m_folders = live::WindowState(m_context.stateFile).terraformFolders();
    m_window.form()->setKnownFolders(m_folders);
}

void StatelessController::start(desk::StatelessAction action, const desk::StatelessOptions &options)
{
    m_options = options;
    m_stopAsked = false;
    QtConcurrent::run(desk::statelessEnvironment, options, m_context.preferences())
        .then(this, [this, action](const Result<QProcessEnvironment> &environment) {
            const QString program = m_context.program();
            if (m_stopAsked)
                fail({});
            else if (!environment)
                fail(environment.error().message);
            else if (program.isEmpty())
                fail(tr("Cannot find cs-image-system. Install it next to Studio or on PATH."));
            else
                m_client.start(program, m_options.arguments(action), m_options.folder, *environment);
        });
}

void StatelessController::finish()
{
    // A mistyped estate finds no resources, and must not replace the remembered name.
    if (const std::optional<events::Estate> &estate = m_window.follower()->review().estate();
        estate && (estate->known > 0 || !m_folders.contains(m_options.folder)))
        rememberFolder();
    if (!m_window.isBusy() && m_context.preferences().notify)
        QApplication::alert(&m_window);
}

void StatelessController::fail(const QString &message)
{
    m_window.follower()->feedError(message.toUtf8());
    m_window.follower()->childEnded(1, m_stopAsked);
}

void StatelessController::rememberFolder()
{
    m_folders.insert(m_options.folder, m_options.toSettings());
    m_window.form()->setKnownFolders(m_folders);
    if (m_context.preferences().rememberTrees)
        live::WindowState(m_context.stateFile).setTerraformFolder(m_options.folder, m_options.toSettings());
}

} // namespace csis::studio

#include "moc_statelesscontroller.cpp"
