// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/accountguide.h"

#include "core/model/singlefile.h"
#include "widgets/operations/guided.h"
#include "widgets/operations/itemoperations.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

AccountGuide::AccountGuide(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    QAction *action = workspace->actions()->add(u"project.settings"_s, u"settings"_s,
                                                tr("Account and region…"), {}, [this] { start(); });
    connect(workspace->action(u"run.cloud"_s), &QAction::triggered, this, [this, action] {
        if (lacksAccount())
            m_workspace->showMessage(
                look::MessageBar::Kind::Info,
                tr("This project names no AWS account, so a run uses your default credentials."), {action});
    });
}

bool AccountGuide::lacksAccount() const
{
    const yaml::Node written = m_workspace->configuration()
                                   ? m_workspace->verdict()->loaded.documents.value(model::singleFile).root
                                   : yaml::Node();
    return written.isMapping() && !written.entry(u"profile") && !written.entry(u"account_id");
}

void AccountGuide::start()
{
    if (!m_workspace->requireValidated([this] { start(); }))
        return;
    const auto project = m_workspace->configuration();
    const model::Builder *runtime = project->defaultBuilder(config::BuilderClass::Runtime);
    if (!runtime)
        return;
    if (!lacksAccount()) {
        m_workspace->jump(project->isSingleFile ? Location{model::singleFile, {}}
                                                : project->locate(runtime->ref()));
        Q_EMIT m_workspace->fieldNeeded(u"region"_s);
        return;
    }
    auto *wizard = new ProjectWizard(m_workspace->window());
    wizard->askOnlyForAccount(runtime->node.find(u"region").text());
    m_workspace->closeWithProject(wizard);
    connect(wizard, &ProjectWizard::accountChosen, this, &AccountGuide::previewEdit);
    Q_EMIT wizardOpened(wizard);
    wizard->open();
}

void AccountGuide::previewEdit(const live::StarterValues &account)
{
    EditSheet *sheet = makeEditSheet(
        m_workspace, tr("Use account %1").arg(account.account),
        tr("This edits csis.yaml and selects the Cloud target. Nothing is created until you apply."));
    sheet->setMake([this, account]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, account] {
            const auto textOf = [verdict](const QString &file) { return verdict->tree.files.value(file); };
            const Result<QList<FileEdit>> edits =
                live::fillStarter(account, model::singleFile, textOf(model::singleFile))
                    .transform([&](const QByteArray &bytes) {
                        return QList{wholeFile(*verdict, model::singleFile, bytes)};
                    });
            return EditSheet::Outcome{edits, tr("set the account"), tr("Use this account"), {}, textOf};
        };
    });
    connect(sheet, &QDialog::accepted, this, [this] {
        m_workspace->whenValidated([this] { m_workspace->action(u"run.cloud"_s)->trigger(); });
        m_workspace->message(Topic::Guide)
            ->showMessage(look::MessageBar::Kind::Info,
                          tr("Review and apply the project. That also creates its roles in the account."),
                          {m_workspace->action(u"run.apply"_s)});
    });
    sheet->open();
}

} // namespace csis::shell

#include "moc_accountguide.cpp"
