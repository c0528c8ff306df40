// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/commandlauncher.h"

#include "app/studio/commandcontroller.h"
#include "app/studio/rowcommandcontroller.h"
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

// A command that edits the project refuses an overlay.
QStringList projectOptions(const shell::CommandRequest &request,
                           const QList<desk::CommandDeclaration> &declarations)
{
    const auto refusesOverlay =
        [line = QString(request.arguments.join(u' ') + u' ')](const desk::CommandDeclaration &one) {
            return line.startsWith(one.name + u' ') && !one.globalOptions.contains("--overlay"_L1);
        };
    QStringList options{u"--root-dir"_s};
    if (std::ranges::none_of(declarations, refusesOverlay))
        options.append(u"--overlay"_s);
    if (!request.isAboutSandbox)
        options.append(u"--target"_s);
    return options;
}

std::shared_ptr<QByteArray> collectOutput(const BackgroundCommand *command)
{
    auto output = std::make_shared<QByteArray>();
    QObject::connect(command, &BackgroundCommand::output, command,
                     [output](const QByteArray &bytes) { *output += bytes; });
    return output;
}

} // namespace

CommandLauncher::CommandLauncher(shell::MainWindow *window, SaveGuard *saving,
                                 std::function<Invocation()> project)
    : m_window(window), m_workspace(window->workspace()), m_saving(saving), m_project(std::move(project))
{
    connect(m_workspace, &shell::Workspace::commandAsked, this, &CommandLauncher::launch);
    // Its buttons are for the other target.
    connect(m_workspace, &shell::Workspace::targetChanged, m_workspace->message(shell::Topic::Prepared),
            &look::MessageBar::dismiss);
}

void CommandLauncher::launch(const shell::CommandRequest &request)
{
    const bool hasOverlays = !m_workspace->runConfiguration().overlays.isEmpty();
    if (m_declarations.isEmpty() && (hasOverlays || !request.declaration.isEmpty())) {
        readDeclarations(request);
        return;
    }
    if (request.declaration.isEmpty()) {
        showDialog(request, invocationOf(request, projectOptions(request, m_declarations)));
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
    const auto output = collectOutput(command);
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
    if (!request.applyPrompt.isEmpty() || (!request.items.isEmpty() && !request.interactive))
        arguments.append(u"--json"_s);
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
    if (request.isAboutSandbox)
        target = run::Target::Sandbox;
    else if (invocation.arguments.contains("--target"_L1))
        target = m_workspace->target();
    QWidget *parent = QApplication::activeModalWidget();
    auto *dialog = new CommandDialog(request, target, parent ? parent : m_window);
    m_workspace->closeWithProject(dialog);
    dialog->open();
    connect(dialog, &CommandDialog::remedyChosen, m_workspace, &shell::Workspace::remedyAsked,
            Qt::QueuedConnection);
    for (const shell::CommandField &field : request.fields) {
        if (!field.listedBy.isEmpty())
            readChoices(dialog, field);
    }
    if (request.currentExplanation) {
        QStringList names;
        for (const model::ItemRef &item : request.items)
            names.append(item.name);
        connect(m_workspace->live(), &shell::LiveStatus::summaryChanged, dialog,
                [dialog, explain = request.currentExplanation] { dialog->setExplanation(explain()); });
        Q_EMIT m_workspace->live()->answersNeeded(names);
    }
    if (!request.items.isEmpty() || request.run) {
        connect(dialog, &CommandDialog::confirmed, this, [this, dialog, request, invocation] {
            std::optional<run::RunChoice> choice = request.run;
            Invocation complete = invocation;
            (choice ? choice->arguments : complete.arguments) += dialog->arguments();
            dialog->accept();
            if (choice)
                Q_EMIT m_workspace->runAsked(*choice);
            else
                runInRows(request, complete);
        });
        return;
    }
    runInDialog(dialog, request, invocation);
}

void CommandLauncher::readChoices(shell::CommandDialog *dialog, const shell::CommandField &field)
{
    auto *command = new BackgroundCommand;
    command->setParent(this);
    connect(dialog, &QObject::destroyed, command, &BackgroundCommand::cancel);
    connect(command, &BackgroundCommand::finished, command, &QObject::deleteLater);
    connect(command, &BackgroundCommand::finished, dialog,
            [dialog, option = field.option, output = collectOutput(command)](int exitCode,
                                                                             const QString &errors) {
                const auto result = desk::CommandResult::read(*output, errors);
                dialog->form()->setChoices(option, result.choices);
                if (exitCode != 0)
                    dialog->showProblem(result);
            });
    const shell::CommandRequest list{.arguments = field.listedBy + QStringList{u"--json"_s}};
    command->start(invocationOf(list, projectOptions(list, m_declarations)));
}

void CommandLauncher::runInDialog(shell::CommandDialog *dialog, const shell::CommandRequest &request,
                                  const Invocation &invocation)
{
    using shell::CommandDialog;
    auto *command = new CommandController(dialog, invocation);
    const auto before = std::make_shared<shell::ReviewOffer::Texts>();
    const auto start = [this, before, command = QPointer(command), savesFirst = request.savesFirst] {
        const auto run = [this, before, command] {
            if (!command)
                return;
            *before = shell::ReviewOffer::textsOf(m_workspace);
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
    connect(command, &CommandController::finished, this, [this, dialog, request, before](int exitCode) {
        Q_EMIT finished();
        if (exitCode == 0 && !request.applyPrompt.isEmpty())
            finishPreparing(dialog, request, *before);
    });
    if (request.confirmation.isEmpty())
        start();
}

void CommandLauncher::finishPreparing(shell::CommandDialog *dialog, const shell::CommandRequest &request,
                                      const shell::ReviewOffer::Texts &before)
{
    using shell::ReviewOffer;
    if (!request.snapshotOption.isEmpty() && m_workspace->target() == run::Target::Sandbox)
        warnWhileDeclared(m_workspace, dialog->value(request.snapshotOption));
    const QString storage = safeName(dialog->value(request.newStorageOption));
    m_workspace->log()->feed(u"%1\n%2\n"_s.arg(request.title, dialog->output().trimmed()).toUtf8());
    dialog->accept();
    const shell::CommandRequest undo{.title = tr("Take back"),
                                     .arguments = request.undoArguments,
                                     .applyPrompt = request.undonePrompt,
                                     .savesFirst = true};
    ReviewOffer::show(
        m_workspace, request.applyPrompt,
        undo.arguments.isEmpty() ? std::function<void()>() : [this, undo] { launch(undo); });
    if (!request.isUndoneByText)
        return;
    // Studio learns of the command's edit by reading the files again.
    auto *waiting = new QObject(m_workspace->project());
    connect(m_workspace->message(shell::Topic::Prepared), &look::MessageBar::dismissed, waiting,
            &QObject::deleteLater);
    connect(m_workspace, &shell::Workspace::unsavedChanged, waiting, [this, waiting] {
        if (!m_workspace->unsaved().isEmpty()) // the user's own edits are not ours to take back
            m_workspace->disconnect(waiting);
    });
    connect(m_workspace, &shell::Workspace::verdictChanged, waiting, [=, this] {
        if (!m_workspace->isCurrent() || ReviewOffer::textsOf(m_workspace) == before)
            return;
        m_workspace->disconnect(waiting);
        waiting->deleteLater();
        const auto offer = [this, text = request.applyPrompt, before] {
            ReviewOffer::showForEdit(m_workspace, text, before);
        };
        offer();
        if (const QDialog *sheet = storage.isEmpty()
                                       ? nullptr
                                       : m_window->resources()->attach(storage, {}, request.proposedInstance))
            connect(sheet, &QDialog::accepted, this, offer);
    });
    m_workspace->action(u"tools.validate"_s)->trigger(); // the edit may have been read already
}

void CommandLauncher::runInRows(const shell::CommandRequest &request, const Invocation &invocation)
{
    auto *command = new RowCommandController(
        m_workspace, request, invocation, [this, request, invocation] { runInRows(request, invocation); },
        this);
    connect(command, &RowCommandController::finished, this, &CommandLauncher::finished);
    command->start();
}

} // namespace csis::studio

#include "moc_commandlauncher.cpp"
