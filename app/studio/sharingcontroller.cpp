// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/sharingcontroller.h"

#include "core/runreview/reviewtext.h"
#include "widgets/editpage/mergedialog.h"
#include "widgets/shell/sharedialog.h"

#include <QDir>
#include <QInputDialog>
#include <QRegularExpression>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace csis::studio {

using MessageKind = look::MessageBar::Kind;

template<class Job, class Then> void SharingController::inBackground(const QString &root, Job job, Then then)
{
    QtConcurrent::run(&m_pool, [job, git = desk::GitSharing(root, m_stop.get_token())] { return job(git); })
        .then(this, [this, then, project = m_workspace->root()](
                        const std::invoke_result_t<Job, desk::GitSharing> &result) {
            if (project == m_workspace->root())
                then(result);
        });
}

SharingController::SharingController(shell::MainWindow *window, SaveGuard *saving)
    : m_window(window), m_workspace(window->workspace()), m_saving(saving)
{
    m_pool.setMaxThreadCount(1);
    m_soon.setSingleShot(true);
    m_soon.setInterval(std::chrono::milliseconds(500));
    m_fetching.setInterval(std::chrono::minutes(5));
    connect(&m_soon, &QTimer::timeout, this, [this] { refresh(false); });
    connect(&m_fetching, &QTimer::timeout, this, [this] { refresh(true); });
    connect(m_workspace, &shell::Workspace::rescanAsked, this, &SharingController::refreshSoon);
    connect(m_workspace, &shell::Workspace::projectChanged, this, [this] {
        cancel();
        m_fetchProblem.clear();
        refresh(false);
        refresh(true);
        m_fetching.start();
    });
    connect(m_workspace->action(u"team.get"_s), &QAction::triggered, this,
            [this] { afterSaving([this] { receive({}); }); });
    connect(m_workspace->action(u"team.share"_s), &QAction::triggered, this, [this] {
        afterSaving([this] {
            inBackground(
                m_workspace->root(), [](const desk::GitSharing &git) { return git.status(false); },
                [this](const desk::SharingStatus &status) { showDialog(status); });
        });
    });
    connect(m_workspace->action(u"file.clone"_s), &QAction::triggered, this, &SharingController::clone);
}

SharingController::~SharingController()
{
    m_stop.request_stop();
}

void SharingController::cancel()
{
    std::exchange(m_stop, {}).request_stop();
}

void SharingController::afterSaving(const std::function<void()> &then)
{
    if (m_window->runsPage()->current()->state().isActive()) {
        m_workspace->showMessage(MessageKind::Warning,
                                 tr("A run is active. Wait for it to finish, because it writes meta-state."));
        return;
    }
    cancel(); // a fetch in the background must not keep the user waiting
    m_workspace->commitEdits();
    m_saving->saveThen(then);
}

void SharingController::showProgress(const QString &text)
{
    auto *stop = new QAction(tr("Cancel"), this);
    connect(stop, &QAction::triggered, this, &SharingController::cancel);
    m_workspace->message(shell::Topic::Sharing)->showMessage(MessageKind::Info, text, {stop}, false);
}

void SharingController::refresh(bool fetches)
{
    if (m_workspace->root().isEmpty())
        return;
    inBackground(
        m_workspace->root(), [fetches](const desk::GitSharing &git) { return git.status(fetches); },
        [this, fetches, stop = m_stop.get_token()](desk::SharingStatus status) {
            if (stop.stop_requested())
                return;
            if (fetches)
                m_fetchProblem = status.problem;
            if (status.problem.isEmpty())
                status.problem = m_fetchProblem;
            m_window->statusLine()->setSharing(status);
            m_workspace->live()->setCommitsBehind(status.behind);
            m_workspace->live()->setCommitted(status.isRepository && status.uncommitted.isEmpty());
        });
}

QString SharingController::proposedMessage() const
{
    const runreview::Review review = m_window->runsPage()->current()->review().build();
    QStringList names;
    QStringList lines;
    for (const runreview::ChangeRow &row : review.rows) {
        if (row.isApplied && !row.item.kind.isEmpty() && review.kind == events::RunKind::Project) {
            names.append(row.item.name);
            lines.append(runreview::ReviewText::line(row));
        }
    }
    constexpr qsizetype mostNames = 4;
    const QString subject = names.isEmpty() || names.size() > mostNames
                                ? tr("Update the project")
                                : tr("Update %1").arg(names.join(u", "_s));
    // What a sandbox run applied did not happen to the team's resources.
    return names.isEmpty() || review.sandbox ? subject : subject + u"\n\n"_s + lines.join(u'\n');
}

void SharingController::showDialog(const desk::SharingStatus &status)
{
    if (!status.remote.isEmpty() && !status.hasUnshared()) {
        m_workspace->showStatus(tr("Everything is shared already."));
        return;
    }
    auto *dialog = new shell::ShareDialog(status, proposedMessage(), m_window);
    m_workspace->closeWithProject(dialog);
    const auto leadsTo = [this, dialog](const QString &id) {
        auto *action = new QAction(m_workspace->action(id)->text(), dialog);
        connect(action, &QAction::triggered, dialog, &QDialog::reject);
        connect(action, &QAction::triggered, m_workspace->action(id), &QAction::trigger,
                Qt::QueuedConnection);
        return action;
    };
    if (const auto project = m_workspace->configuration();
        project && !shell::SharedStateGuide::isShared(*project))
        dialog->messages()->showMessage(MessageKind::Warning,
                                        tr("The state stays on this computer, so colleagues can edit this "
                                           "project but must not apply it."),
                                        {leadsTo(u"team.state"_s)}, false);
    connect(dialog, &QDialog::rejected, this, [this] {
        cancel();
        refreshSoon();
    });
    connect(dialog, &shell::ShareDialog::shareAsked, this,
            [this, dialog = QPointer(dialog), leadsTo, status](const desk::ShareRequest &request) {
                inBackground(
                    m_workspace->root(),
                    [request](const desk::GitSharing &git) { return git.share(request); },
                    [this, dialog, leadsTo, isLocal = status.remote.isEmpty() && request.remote.isEmpty()](
                        const Result<void> &shared) {
                        refreshSoon();
                        if (shared) {
                            m_fetchProblem.clear();
                            if (!isLocal)
                                m_workspace->message(shell::Topic::Reply)->dismiss();
                            m_workspace->showStatus(
                                isLocal ? tr("Your changes are committed. To share them, add a repository.")
                                        : tr("Your changes are shared."));
                        }
                        if (!dialog)
                            return;
                        dialog->setBusy(false);
                        if (shared)
                            dialog->accept();
                        else
                            dialog->messages()->showMessage(MessageKind::Error, shared.error().message,
                                                            shared.error().id == "share.behind"_L1
                                                                ? QList{leadsTo(u"team.get"_s)}
                                                                : QList<QAction *>(),
                                                            false);
                    });
            });
    dialog->open();
}

void SharingController::receive(const QList<desk::MergeConflict> &resolved)
{
    using Received = desk::GitSharing::Received;
    const auto project = m_workspace->configuration();
    showProgress(tr("Getting the changes…"));
    ++m_merges;
    inBackground(
        m_workspace->root(),
        [this, resolved,
         isShared = project && shell::SharedStateGuide::isShared(*project)](const desk::GitSharing &git) {
            const auto finished = qScopeGuard([this] { --m_merges; });
            return git.receive(resolved, isShared);
        },
        [this](const Result<Received> &received) {
            m_workspace->message(shell::Topic::Sharing)->dismiss();
            Q_EMIT m_workspace->rescanAsked();
            if (!received) {
                m_workspace->showMessage(MessageKind::Error, received.error().message);
                return;
            }
            m_fetchProblem.clear();
            m_window->overview()->schedule()->invalidate();
            if (!received->conflicts.isEmpty())
                askToResolve(received->conflicts);
            else if (received->needsSync)
                m_workspace->message(shell::Topic::Sharing)
                    ->showMessage(MessageKind::Warning,
                                  tr("The changes are merged. You have both applied, so "
                                     "update the meta-state with the Cloud target."),
                                  {m_workspace->action(u"state.sync"_s)});
            else
                m_workspace->showStatus(received->commits == 0
                                            ? tr("There are no new changes.")
                                            : tr("Got %n change(s).", nullptr, received->commits));
        });
}

void SharingController::askToResolve(QList<desk::MergeConflict> conflicts)
{
    const auto open =
        std::ranges::find_if(conflicts, [](const desk::MergeConflict &one) { return !one.resolution; });
    if (open == conflicts.end()) {
        afterSaving([this, conflicts] { receive(conflicts); });
        return;
    }
    const qsizetype index = open - conflicts.begin();
    auto *window = new shell::MergeDialog(open->file, open->base, open->mine, open->theirs, m_window,
                                          shell::MergeDialog::Other::Colleague);
    m_workspace->closeWithProject(window);
    connect(window, &shell::MergeDialog::taken, this, [this, conflicts, index](QString text) mutable {
        desk::MergeConflict &conflict = conflicts[index];
        conflict.resolution =
            (conflict.mine.contains("\r\n") ? text.replace(u'\n', u"\r\n"_s) : text).toUtf8();
        askToResolve(conflicts);
    });
    connect(window, &QDialog::rejected, this, [this] { m_workspace->showStatus(tr("Nothing was merged.")); });
    window->show();
}

void SharingController::clone()
{
    const QString remote = QInputDialog::getText(m_window, tr("Open a shared project"),
                                                 tr("Address of the team's git repository:"))
                               .trimmed();
    const QString parent =
        remote.isEmpty() ? QString() : m_window->askFolder(tr("Directory to put the project in"));
    if (parent.isEmpty())
        return;
    const QString name = remote.section(QRegularExpression(u"[/:]"_s), -1, -1, QString::SectionSkipEmpty)
                             .remove(QRegularExpression(uR"(\.git\z)"_s));
    const QString root = QDir(parent).absoluteFilePath(name);
    showProgress(tr("Getting the project…"));
    inBackground(
        root, [remote](const desk::GitSharing &git) { return git.clone(remote); },
        [this, root](const Result<void> &cloned) {
            m_workspace->message(shell::Topic::Sharing)->dismiss();
            if (cloned)
                Q_EMIT m_window->openAsked(root);
            else
                m_workspace->showMessage(MessageKind::Error, cloned.error().message);
        });
}

} // namespace csis::studio

#include "moc_sharingcontroller.cpp"
