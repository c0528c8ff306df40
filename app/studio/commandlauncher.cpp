// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/commandlauncher.h"

#include "app/studio/commandcontroller.h"
#include "core/base/names.h"

#include <QApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::studio {
namespace {

void warnWhileDeclared(shell::Workspace *workspace, const QString &snapshot)
{
    const auto update = [workspace, snapshot, wasDeclared = false]() mutable {
        const auto project = workspace->configuration();
        if (!project ||
            wasDeclared == std::ranges::contains(project->storages, snapshot, &model::Storage::snapshotId))
            return;
        look::MessageBar *bar = workspace->message(shell::Topic::SandboxSnapshot);
        if (std::exchange(wasDeclared, !wasDeclared))
            bar->dismiss();
        else
            bar->showMessage(look::MessageBar::Kind::Warning,
                             CommandLauncher::tr("%1 exists only in the sandbox. Take it out of the YAML "
                                                 "before you share the project or apply it to AWS.")
                                 .arg(snapshot));
    };
    QObject::connect(workspace, &shell::Workspace::verdictChanged, workspace->project(), update);
}

} // namespace

CommandLauncher::CommandLauncher(shell::MainWindow *window, SaveGuard *saving,
                                 std::function<Invocation()> project)
    : m_window(window), m_workspace(window->workspace()), m_saving(saving), m_project(std::move(project))
{
    connect(m_workspace, &shell::Workspace::commandAsked, this, &CommandLauncher::launch);
    // Its "Try again" is for the other target.
    connect(m_workspace, &shell::Workspace::targetChanged, m_workspace->message(shell::Topic::Command),
            &look::MessageBar::dismiss);
}

void CommandLauncher::launch(const shell::CommandRequest &request)
{
    if (request.declaration.isEmpty()) {
        QStringList globalOptions{u"--root-dir"_s, u"--overlay"_s};
        if (request.arguments.first() != "sandbox"_L1)
            globalOptions.append(u"--target"_s);
        showDialog(request, invocationOf(request, globalOptions));
        return;
    }
    if (m_declarations.isEmpty()) {
        readDeclarations(request);
        return;
    }
    const auto found =
        std::ranges::find(m_declarations, request.declaration, &desk::CommandDeclaration::name);
    const desk::CommandDeclaration declaration =
        found == m_declarations.end() ? desk::CommandDeclaration{request.declaration} : *found;
    if (const Result<shell::CommandRequest> complete = shell::withDeclaration(request, declaration))
        showDialog(*complete, invocationOf(request, declaration.globalOptions));
    else
        m_workspace->showMessage(look::MessageBar::Kind::Error, complete.error().message);
}

void CommandLauncher::readDeclarations(const shell::CommandRequest &request)
{
    auto *command = new BackgroundCommand;
    command->setParent(m_workspace->project());
    const auto output = std::make_shared<QByteArray>();
    connect(command, &BackgroundCommand::output, this,
            [output](const QByteArray &bytes) { *output += bytes; });
    connect(command, &BackgroundCommand::finished, this,
            [this, command, output, request](int, const QString &errors) {
                command->deleteLater();
                const auto declarations = desk::commandDeclarationsFromJson(*output);
                if (!declarations) {
                    m_workspace->showMessage(look::MessageBar::Kind::Error,
                                             errors.isEmpty() ? declarations.error().message : errors);
                    return;
                }
                m_declarations = *declarations;
                launch(request);
            });
    command->start(invocationOf({.title = {}, .explanation = {}, .arguments = {u"commands"_s}}, {}));
}

Invocation CommandLauncher::invocationOf(const shell::CommandRequest &request,
                                         const QStringList &globalOptions) const
{
    Invocation invocation = m_project();
    QStringList arguments;
    for (qsizetype i = 0; i + 1 < invocation.arguments.size(); i += 2) {
        if (globalOptions.contains(invocation.arguments[i]))
            arguments += invocation.arguments.sliced(i, 2);
    }
    arguments += request.arguments;
    if (globalOptions.contains("--target"_L1))
        arguments << u"--target"_s << run::targetName(m_workspace->target());
    invocation.arguments = arguments;
    if (m_workspace->root().isEmpty())
        invocation.directory = QDir::homePath();
    return invocation;
}

void CommandLauncher::showDialog(const shell::CommandRequest &request, const Invocation &invocation)
{
    using shell::CommandDialog;
    if (!request.items.isEmpty() && request.confirmation.isEmpty()) {
        runInRows(request, invocation);
        return;
    }
    std::optional<run::Target> target;
    if (request.arguments.first() == "sandbox"_L1)
        target = run::Target::Sandbox;
    else if (invocation.arguments.contains("--target"_L1))
        target = m_workspace->target();
    QWidget *parent = QApplication::activeModalWidget();
    auto *dialog = new CommandDialog(request, target, parent ? parent : m_window);
    m_workspace->closeWithProject(dialog);
    dialog->open();
    if (!request.items.isEmpty() || request.run) {
        connect(dialog, &CommandDialog::confirmed, this, [this, dialog, request, invocation] {
            std::optional<run::RunChoice> choice = request.run;
            if (choice)
                choice->arguments += dialog->arguments();
            dialog->accept();
            if (choice)
                Q_EMIT m_workspace->runAsked(*choice);
            else
                runInRows(request, invocation);
        });
        return;
    }
    auto *command = new CommandController(dialog, invocation, request.interactive);
    const auto start = [this, command = QPointer(command), savesFirst = request.savesFirst] {
        const auto run = [command] {
            if (command)
                command->start();
        };
        if (savesFirst)
            m_workspace->commitEdits();
        savesFirst ? m_saving->saveThen(run) : run();
    };
    connect(dialog, &CommandDialog::confirmed, command, start);
    connect(dialog, &CommandDialog::saveAsked, this,
            [this, name = request.outputName](const QByteArray &bytes) {
                Q_EMIT m_workspace->saveBytesAsked(name, bytes);
            });
    connect(command, &CommandController::finished, this, [this, dialog, request](int exitCode) {
        Q_EMIT finished();
        if (exitCode == 0 && !request.applyPrompt.isEmpty())
            m_workspace->showStatus(request.applyPrompt);
        if (exitCode == 0 && request.arguments.mid(0, 2) == QStringList{u"snapshot"_s, u"restore"_s})
            finishRestore(dialog);
    });
    if (request.confirmation.isEmpty())
        start();
}

void CommandLauncher::finishRestore(shell::CommandDialog *dialog)
{
    if (m_workspace->target() == run::Target::Sandbox)
        warnWhileDeclared(m_workspace, dialog->value(u"name"_s));
    m_workspace->action(u"tools.validate"_s)->trigger(); // the edit may have been read already
    const QString storage = safeName(dialog->value(u"--as"_s));
    if (storage.isEmpty())
        return;
    dialog->accept();
    auto *waiting = new QObject(m_workspace->project());
    connect(m_workspace, &shell::Workspace::verdictChanged, waiting, [this, waiting, storage] {
        if (!m_workspace->configuration() || !m_workspace->configuration()->storage(storage))
            return;
        m_workspace->disconnect(waiting);
        waiting->deleteLater();
        m_window->resources()->attach(storage, {});
    });
}

void CommandLauncher::runInRows(const shell::CommandRequest &request, const Invocation &invocation)
{
    using enum shell::LiveStatus::Activity::Phase;
    shell::LiveStatus *live = m_workspace->live();
    auto *command = new BackgroundCommand;
    command->setParent(this);
    connect(live, &shell::LiveStatus::cancelAsked, command, [this, live, command, request] {
        command->cancel();
        command->deleteLater();
        live->setActivity(request.items, {tr("reading…"), Finished});
        Q_EMIT finished();
    });
    connect(command, &BackgroundCommand::finished, this,
            [this, live, command, request, invocation, root = m_workspace->root(),
             target = m_workspace->target()](int exitCode, const QString &errors) {
                command->deleteLater();
                // The user may have gone on to another target or project, whose rows these are not.
                const bool isShown = root == m_workspace->root() && target == m_workspace->target();
                const QString cause =
                    errors.isEmpty() ? tr("The command exited with code %1.").arg(exitCode) : errors;
                if (isShown && exitCode == 0)
                    live->setActivity(request.items, {request.activity, Finished});
                else if (isShown)
                    live->setActivity(request.items, {tr("failed"), Failed, cause.section(u'\n', -1)});
                if (exitCode != 0) {
                    auto *again = new QAction(tr("Try again"), this);
                    connect(
                        again, &QAction::triggered, this,
                        [this, request, invocation] {
                            m_workspace->message(shell::Topic::Command)->dismiss();
                            runInRows(request, invocation);
                        },
                        Qt::QueuedConnection);
                    m_workspace->message(shell::Topic::Command)
                        ->showMessage(look::MessageBar::Kind::Error, u"%1: %2"_s.arg(request.title, cause),
                                      isShown ? QList{again} : QList<QAction *>());
                }
                Q_EMIT finished();
            });
    live->setActivity(request.items, {request.activity});
    command->start(invocation);
}

} // namespace csis::studio

#include "moc_commandlauncher.cpp"
