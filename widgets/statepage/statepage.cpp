// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/statepage.h"

#include "widgets/workspace/pageheader.h"

#include <QAction>
#include <QVBoxLayout>
#include <QWidget>

using namespace Qt::StringLiterals;

namespace csis::shell {

StatePage::StatePage(Workspace *workspace, ResourceOperations *resources)
    : m_deployed(new DeployedView(workspace)), m_images(new ImagesView(workspace, resources)),
      m_view(new StateView)
{
    const auto command = [workspace](const QString &id, const QString &icon, CommandRequest request,
                                     bool isIrreversible = false) {
        request.isIrreversible = isIrreversible;
        return workspace->actions()->add(
            id, icon, request.confirmation.isEmpty() ? request.title : request.title + u'…', {},
            [workspace, request] { Q_EMIT workspace->commandAsked(request); });
    };
    const auto inSandbox = [](CommandRequest request) {
        request.isAboutSandbox = true;
        return request;
    };
    command(u"sandbox.start"_s, u"sandbox"_s,
            inSandbox({tr("Start the sandbox"),
                       tr("Starts the AWS emulator with the resources that it had."),
                       {u"sandbox"_s, u"start"_s}}));
    QAction *drift =
        command(u"state.drift"_s, u"compare"_s,
                {.title = tr("Check for drift"),
                 .explanation =
                     tr("Compares the meta-state with the resources in the account. No resource is changed."),
                 .arguments = {u"state"_s, u"query"_s},
                 .isCheck = true});
    QAction *sync =
        command(u"state.sync"_s, u"refresh"_s,
                {tr("Update meta-state"),
                 tr("Reads from the state backends what other checkouts and CI jobs have applied, and "
                    "records it in the meta-state. No resource is changed."),
                 {u"state"_s, u"sync"_s}});
    QAction *adopt = command(u"state.import"_s, u"add"_s,
                             {tr("Import by tag"),
                              tr("Adds this project's images and storages that exist in the account but are "
                                 "missing from the meta-state. No resource is changed."),
                              {u"state"_s, u"import"_s},
                              tr("Import")});
    QAction *reset =
        command(u"sandbox.reset"_s, u"reset"_s,
                inSandbox({tr("Reset sandbox"),
                           tr("Deletes the sandbox's emulated resources, states and meta-state. Your "
                              "configuration and your AWS account are not affected."),
                           {u"sandbox"_s, u"reset"_s},
                           tr("Reset")}),
                true);
    command(
        u"sandbox.move-records"_s, u"sandbox"_s,
        inSandbox(
            {tr("Move old sandbox records"),
             tr("Earlier versions wrote the results of sandbox runs to the real meta-state. This moves them "
                "to the sandbox. Nothing is deleted."),
             {u"sandbox"_s, u"move-records"_s},
             tr("Move")}));
    auto *header = new PageHeader(tr("State"), {sync, drift, adopt, reset});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addWidget(m_tabs, 1);
    m_tabs->setDocumentMode(true);
    m_tabs->setAccessibleName(tr("State"));
    m_tabs->addTab(m_deployed, tr("Overview"));
    m_tabs->addTab(m_view, tr("Meta-state"));
    const int imagesTab = m_tabs->addTab(m_images, tr("Images"));
    connect(workspace, &Workspace::verdictChanged, this, [this, workspace, imagesTab] {
        if (const auto project = workspace->configuration())
            m_tabs->setTabVisible(imagesTab, project->settings.config.bakeImages);
    });
    setFocusProxy(m_tabs);

    const auto showTarget = [workspace, header, reset] {
        reset->setVisible(workspace->target() == run::Target::Sandbox);
        header->setSubtitle(tr("%1 target, recorded in %2meta-state/")
                                .arg(run::targetWord(workspace->target()), workspace->targetDirectory()));
    };
    showTarget();
    connect(workspace, &Workspace::targetChanged, this, showTarget);
    connect(workspace, &Workspace::projectChanged, this, [this] { m_view->setState({}); });
    workspace->refresher()->add(u"state"_s, this, [this, workspace] {
        if (workspace->verdict())
            m_view->setVerdict(workspace->verdict());
    });
    connect(m_view, &StateView::itemAsked, workspace, &Workspace::showItem);
    connect(m_view, &StateView::operationAsked, resources, &ResourceOperations::start);
}

} // namespace csis::shell

#include "moc_statepage.cpp"
