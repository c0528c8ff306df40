// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/sandboxpreview.h"

#include "widgets/preview/previewview.h"
#include "widgets/run/runfollower.h"
#include "workers/desk/sandboxfiles.h"

#include <QtConcurrentRun>

namespace csis::studio {

SandboxPreview::SandboxPreview(shell::MainWindow *window) : QObject(window), m_window(window)
{
    using shell::Workspace;
    for (const auto signal : {&Workspace::projectChanged, &Workspace::targetChanged, &Workspace::rescanAsked})
        connect(window->workspace(), signal, this, &SandboxPreview::updateOffer);
    connect(window->runsPage()->current(), &run::RunFollower::finished, this, &SandboxPreview::updateOffer);
    connect(window->editPage()->preview(), &preview::PreviewView::sandboxFilesAsked, this,
            &SandboxPreview::compare);
}

QString SandboxPreview::sandboxProject() const
{
    return m_window->workspace()->target() == run::Target::Sandbox ? m_window->workspace()->root()
                                                                   : QString();
}

void SandboxPreview::updateOffer()
{
    const QString project = sandboxProject();
    if (project.isEmpty())
        return m_window->editPage()->preview()->offerSandbox(false);
    QtConcurrent::run(desk::hasSandboxFiles, project).then(this, [this, project](bool exists) {
        if (project == sandboxProject())
            m_window->editPage()->preview()->offerSandbox(exists);
    });
}

void SandboxPreview::compare()
{
    const rules::VerdictPtr verdict = m_window->workspace()->verdict();
    if (!verdict || !verdict->emitted || !m_window->editPage()->showsAllFiles() ||
        std::exchange(m_comparing, true))
        return;
    const auto work = [verdict, shown = m_window->editPage()->preview()->model()->shown()] {
        return preview::comparison(desk::compareSandboxFiles(*verdict), shown);
    };
    QtConcurrent::run(work).then(
        this, [this, verdict, project = sandboxProject()](const preview::ComparisonPtr &files) {
            m_comparing = false;
            if (project == sandboxProject())
                m_window->editPage()->preview()->setSandboxFiles(files);
            if (verdict != m_window->workspace()->verdict())
                compare();
        });
}

} // namespace csis::studio

#include "moc_sandboxpreview.cpp"
