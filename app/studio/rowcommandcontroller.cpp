// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/rowcommandcontroller.h"

#include "core/desk/commandresult.h"
#include "workers/desk/desk.h"
#include "workers/desk/terminal.h"

#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace csis::studio {

using Phase = shell::LiveStatus::Activity::Phase;

RowCommandController::RowCommandController(shell::Workspace *workspace, shell::CommandRequest request,
                                           Invocation invocation, std::function<void()> retry,
                                           QObject *parent)
    : QObject(parent), m_workspace(workspace), m_request(std::move(request)),
      m_invocation(std::move(invocation)), m_retry(std::move(retry)), m_root(workspace->root()),
      m_target(workspace->target())
{
    connect(&m_command, &BackgroundCommand::output, this,
            [this](const QByteArray &bytes) { m_output += bytes; });
    connect(&m_command, &BackgroundCommand::finished, this, &RowCommandController::conclude);
    connect(workspace->live(), &shell::LiveStatus::cancelAsked, this, [this](const model::ItemRef &item) {
        if (!isShown() || !m_request.items.contains(item))
            return;
        m_command.cancel();
        finish({tr("reading…"), Phase::Finished});
    });
}

void RowCommandController::start()
{
    m_workspace->live()->setActivity(m_request.items, {m_request.activity});
    Invocation invocation = m_invocation;
    if (m_request.interactive)
        invocation.arguments << u"--check"_s << u"--json"_s;
    m_command.start(invocation);
}

void RowCommandController::conclude(int exitCode, const QString &errors)
{
    const auto result = desk::CommandResult::read(m_output, errors);
    if (exitCode != 0)
        fail(result.problem, result.text);
    else if (m_request.interactive)
        openTerminal();
    else if (!m_request.isCheck)
        finish({m_request.activity, Phase::Finished});
    else if (result.outcome == "passed"_L1)
        finish({{}, Phase::Passed, tr("It passed the verification."), result.text});
    else
        finish({{},
                Phase::Inconclusive,
                result.outcome == "simulated"_L1 ? tr("The verification was only simulated.")
                : result.outcome == "skipped"_L1 ? tr("Not verified, because it is stopped.")
                                                 : tr("The verification has no result."),
                result.text});
}

void RowCommandController::openTerminal()
{
    const auto open = [invocation = m_invocation] {
        return desk::openTerminal(QStringList{invocation.program} + invocation.arguments,
                                  invocation.directory, desk::runEnvironment(invocation.preferences));
    };
    QtConcurrent::run(open).then(this, [this](const Result<void> &opened) {
        if (opened)
            finish({{}, Phase::Finished});
        else
            fail({opened.error().message}, opened.error().message);
    });
}

void RowCommandController::fail(const Advice &problem, const QString &log)
{
    if (!isShown())
        m_workspace->showMessage(look::MessageBar::Kind::Error,
                                 u"%1: %2"_s.arg(m_request.title, problem.sentence));
    finish({{}, Phase::Failed, problem.sentence.simplified(), log, m_retry, problem.remedies});
}

void RowCommandController::finish(const shell::LiveStatus::Activity &activity)
{
    m_workspace->live()->disconnect(this);
    if (isShown())
        m_workspace->live()->setActivity(m_request.items, activity);
    Q_EMIT finished();
    deleteLater();
}

} // namespace csis::studio

#include "moc_rowcommandcontroller.cpp"
