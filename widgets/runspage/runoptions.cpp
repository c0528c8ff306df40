// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/runspage/runoptions.h"

#include "widgets/run/runchoice.h"

#include <QMenu>

using namespace Qt::StringLiterals;

namespace csis::shell {

RunOptionsButton::RunOptionsButton(Workspace *workspace)
    : m_workspace(workspace),
      m_commit(workspace->actions()->add(u"run.commit"_s, {},
                                         tr("Commit generated files and meta-state after cloud runs"), {},
                                         [this] { updateLabel(); }))
{
    m_commit->setCheckable(true);
    workspace->actions()->add(u"run.overlay"_s, {}, tr("Add overlay…"), {},
                              [this] { Q_EMIT overlayFileAsked(); });
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &RunOptionsButton::fillMenu);
    connect(workspace, &Workspace::overlaysChanged, this, &RunOptionsButton::updateLabel);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_runtime.clear();
        m_commit->setChecked(false);
        updateLabel();
    });
}

QStringList RunOptionsButton::arguments() const
{
    QStringList flags;
    if (m_commit->isChecked() && m_workspace->target() == run::Target::Cloud)
        flags << u"--commit"_s;
    if (!m_runtime.isEmpty())
        flags << u"--only-runtime"_s << m_runtime;
    return flags;
}

void RunOptionsButton::fillMenu()
{
    const auto addChoice = [this](const QString &text, bool checked, const auto &choose) {
        QAction *action = menu()->addAction(text, this, choose);
        action->setCheckable(true);
        action->setChecked(checked);
    };
    menu()->clear();
    menu()->addAction(m_commit);
    menu()->addSeparator();
    QStringList runtimes{QString()};
    if (const auto project = m_workspace->configuration()) {
        for (const config::BuilderPtr &runtime : project->builders.value(config::BuilderClass::Runtime))
            runtimes.append(runtime->name);
    }
    for (const QString &name : std::as_const(runtimes))
        addChoice(name.isEmpty() ? tr("All runtimes") : tr("Only runtime %1").arg(name), name == m_runtime,
                  [this, name] {
                      m_runtime = name;
                      updateLabel();
                  });
    menu()->addSeparator();
    for (const QString &overlay : std::as_const(m_workspace->project()->overlays))
        addChoice(tr("Overlay %1").arg(overlay), true, [this, overlay] {
            QStringList rest = m_workspace->project()->overlays;
            rest.removeAll(overlay);
            m_workspace->setOverlays(rest);
        });
    menu()->addAction(m_workspace->action(u"run.overlay"_s));
}

void RunOptionsButton::updateLabel()
{
    QStringList active{m_commit->isChecked() ? tr("commit") : QString(), m_runtime,
                       m_workspace->project()->overlays.isEmpty() ? QString() : tr("overlay")};
    active.removeAll(QString());
    if (!active.isEmpty())
        Q_EMIT optionChosen();
    setText(active.isEmpty() ? tr("Options") : tr("Options: %1").arg(active.join(u", "_s)));
}

} // namespace csis::shell

#include "moc_runoptions.cpp"
