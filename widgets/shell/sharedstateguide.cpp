// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/sharedstateguide.h"

#include "core/config/projectedit.h"
#include "core/model/backends.h"
#include "core/model/singlefile.h"

#include <QLineEdit>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

Result<QList<FileEdit>> sharedStateEdits(const rules::Verdict &verdict, const QString &account)
{
    static const QRegularExpression accountId(uR"(\A\d{12}\z)"_s);
    if (!accountId.match(account).hasMatch())
        return failure(u"edit.required"_s, SharedStateGuide::tr("Enter the 12 digits of the account ID"));
    config::ProjectEdit edit(verdict.loaded, verdict.tree.files);
    edit.set(edit.setting(u"account_id"_s), account);
    edit.set(edit.setting(u"state"_s), u"s3"_s);
    return edit.edits();
}

} // namespace

SharedStateGuide::SharedStateGuide(Workspace *workspace, ItemOperations *items)
    : QObject(workspace), m_workspace(workspace), m_items(items)
{
    workspace->actions()->add(u"team.state"_s, u"backend"_s, tr("Move to shared state…"), {},
                              [this] { start(); });
    connect(workspace, &Workspace::verdictChanged, this, [this] {
        if (!m_workspace->isCurrent() || !std::exchange(m_awaitsValidation, false) || offerMigration())
            return;
        m_workspace->message(Topic::Guide)
            ->showMessage(
                look::MessageBar::Kind::Ok,
                tr("The state will be kept in S3. With the Cloud target, the next apply creates the "
                   "bucket."),
                {m_workspace->action(u"run.cloud"_s), m_workspace->action(u"run.apply"_s)});
    });
}

bool SharedStateGuide::isShared(const config::Configuration &project)
{
    const QList<config::BuilderPtr> backends = project.builders.value(config::BuilderClass::StateBackend);
    const auto isLocal = [](const model::Builder *backend) {
        return dynamic_cast<const model::LocalBackend *>(backend);
    };
    const model::Builder *usual = project.defaultBuilder(config::BuilderClass::StateBackend);
    if (!project.settings.config.useStateBackends || backends.isEmpty() || isLocal(usual))
        return false;
    for (const QList<config::BuilderPtr> &builders : project.builders) {
        for (const config::BuilderPtr &builder : builders) {
            if (isLocal(project.builder(config::BuilderClass::StateBackend,
                                        builder->node.find(u"state_configuration").text())))
                return false;
        }
    }
    return true;
}

bool SharedStateGuide::offerMigration()
{
    const QList<Diagnostic> problems =
        m_workspace->verdict() ? m_workspace->verdict()->diagnostics : QList<Diagnostic>();
    const auto moved = std::ranges::find(problems, u"state.moved"_s, &Diagnostic::id);
    if (moved == problems.end())
        return false;
    auto *migrate = new QAction(tr("Migrate the state…"), this);
    connect(
        migrate, &QAction::triggered, this,
        [this, root = moved->arguments.value(u"root"_s)] { Q_EMIT m_workspace->migrationAsked(root); },
        Qt::QueuedConnection);
    m_workspace->message(Topic::Guide)
        ->showMessage(look::MessageBar::Kind::Info,
                      tr("To finish the move, prepare the account unless the bucket exists, and then migrate "
                         "the state. "
                         "The local state is kept as a backup."),
                      {m_workspace->action(u"tools.bootstrap"_s), migrate});
    return true;
}

void SharedStateGuide::start()
{
    if (!m_workspace->requireValidated([this] { start(); }) || offerMigration())
        return;
    const auto project = m_workspace->configuration();
    if (isShared(*project)) {
        m_workspace->showStatus(tr("This project's state is shared already."));
    } else if (project->isSingleFile) {
        declareBucket();
    } else {
        auto *add = new QAction(tr("Add a state backend…"), this);
        connect(add, &QAction::triggered, this, [this] { m_items->startAdd(u"state_backends"_s); });
        m_workspace->message(Topic::Guide)
            ->showMessage(look::MessageBar::Kind::Info,
                          tr("Add a state backend of the type s3, and make it the default in place of the "
                             "local one. Then "
                             "choose “Move to shared state” again."),
                          {add});
    }
}

void SharedStateGuide::declareBucket()
{
    EditSheet *sheet =
        makeEditSheet(m_workspace, tr("Move to shared state"),
                      tr("The state says which AWS resources belong to the project. It is on this computer "
                         "only, so nobody else can apply. This moves it to an S3 bucket in your account."));
    const QString written =
        m_workspace->verdict()->loaded.documents.value(model::singleFile).root.find(u"account_id").text();
    QLineEdit *account =
        sheet->addLine(tr("AWS account ID"), written, tr("It is part of the bucket's name."));
    account->setReadOnly(!written.isEmpty());
    sheet->setMake([this, account]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, id = account->text().trimmed().remove(u'-')] {
            return EditSheet::Outcome{
                sharedStateEdits(*verdict, id),
                tr("share the state"),
                tr("Use S3"),
                {},
                [verdict](const QString &file) { return verdict->tree.files.value(file); }};
        };
    });
    connect(sheet, &QDialog::accepted, this, [this] { m_awaitsValidation = true; });
    sheet->open();
}

} // namespace csis::shell

#include "moc_sharedstateguide.cpp"
