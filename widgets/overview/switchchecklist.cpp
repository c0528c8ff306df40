// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/switchchecklist.h"

#include "core/base/remedies.h"
#include "widgets/look/icons.h"
#include "widgets/overview/buttonrow.h"

#include <QGridLayout>
#include <QLabel>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

constexpr auto foldedChecklistKey = "python.switch"_L1; // among the dismissed advice

} // namespace

SwitchChecklist::SwitchChecklist(Workspace *workspace)
    : m_workspace(workspace), m_grid(new QGridLayout(this)), m_heading(new QLabel), m_fold(new ButtonRow)
{
    setAccessibleName(tr("Switch from the Python program"));
    m_heading->setFont(look::Look::heading(font()));
    m_grid->setContentsMargins(look::spaceLarge, 0, look::spaceSmall, look::spaceSmall);
    m_grid->setHorizontalSpacing(look::spaceSmall);
    m_grid->setVerticalSpacing(2);
    m_grid->setColumnStretch(1, 1);
    m_grid->addWidget(m_heading, 0, 0, 1, 2);
    m_grid->addWidget(m_fold, 0, 2);
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &SwitchChecklist::refresh);
    connect(&look::Look::instance(), &look::Look::changed, this, &SwitchChecklist::refresh);
    hide();
}

const SwitchChecklist::Line &SwitchChecklist::lineAt(qsizetype position)
{
    if (position == m_lines.size()) {
        const Line &added = m_lines.emplace_back(new QLabel, new QLabel, new ButtonRow);
        added.text->setTextFormat(Qt::PlainText);
        added.text->setWordWrap(true);
        const int row = int(m_lines.size());
        m_grid->addWidget(added.icon, row, 0);
        m_grid->addWidget(added.text, row, 1);
        m_grid->addWidget(added.button, row, 2);
    }
    return m_lines.at(position);
}

void SwitchChecklist::refresh()
{
    constexpr int iconSize = 16;
    const overview::Summary &summary = *m_workspace->live()->summary();
    const QList<overview::SwitchStep> &steps = summary.switchSteps;
    setVisible(!steps.isEmpty());
    if (steps.isEmpty())
        return;
    const qsizetype next = overview::nextStep(steps);
    const bool isFolded = summary.facts.dismissed.contains(foldedChecklistKey);
    m_heading->setText(tr("Switch from the Python program: step %1 of %2").arg(next + 1).arg(steps.size()));
    m_fold->setEntries({{{},
                         isFolded ? tr("Show the steps") : tr("Hide the steps"),
                         {},
                         {},
                         [this, isFolded] { setFolded(!isFolded); }}},
                       accessibleName());
    for (qsizetype i = 0; i < steps.size(); ++i) {
        const overview::SwitchStep &step = steps[i];
        const Line &line = lineAt(i);
        const QIcon icon = step.isDone ? look::icon(u"ok"_s, look::Role::Ok)
                           : i == next ? look::icon(u"jump"_s, look::Role::Accent)
                                       : look::icon(u"pending"_s, look::Role::Muted);
        line.icon->setPixmap(icon.pixmap({iconSize, iconSize}, devicePixelRatioF()));
        line.text->setText(u"%1. %2"_s.arg(i + 1).arg(withoutCodeMarks(step.text)));
        line.text->setAccessibleDescription(step.isDone ? tr("Done") : tr("Not done"));
        line.text->setForegroundRole(step.isDone ? QPalette::PlaceholderText : QPalette::WindowText);
        QList<PaletteEntry> buttons;
        if (!step.isDone)
            buttons.append({{}, step.button, {}, {}, [this, step] { perform(step); }});
        line.button->setEntries(buttons, line.text->text());
        for (QWidget *widget : std::initializer_list<QWidget *>{line.icon, line.text, line.button})
            widget->setVisible(!isFolded);
    }
}

void SwitchChecklist::setFolded(bool isFolded)
{
    LiveStatus *live = m_workspace->live();
    QStringList dismissed = live->facts().dismissed;
    dismissed.removeAll(foldedChecklistKey);
    if (isFolded)
        dismissed.append(foldedChecklistKey);
    live->setDismissed(dismissed);
    Q_EMIT live->adviceDismissed(dismissed);
}

void SwitchChecklist::perform(const overview::SwitchStep &step)
{
    using enum overview::SwitchStep::Task;
    static const QMap<overview::SwitchStep::Task, QString> actions{
        {Commit, u"team.share"_s},
        {Validate, u"view.problems"_s},
        {Plan, u"run.plan"_s},
        {Apply, u"run.apply"_s},
        {TakeOverAccounts, u"run.apply"_s},
        {UpgradeModules, u"command.upgrade-modules"_s}};
    if (actions.contains(step.task)) {
        m_workspace->action(actions[step.task])->trigger();
        return;
    }
    if (!m_workspace->requireValidated([this, step] { perform(step); }))
        return;
    const rules::VerdictPtr verdict = m_workspace->validated();
    if (!verdict->loaded.configuration) {
        m_workspace->showMessage(look::MessageBar::Kind::Info, tr("Fix the errors in the project first."));
        return;
    }
    config::ProjectEdit edit(verdict->loaded, verdict->tree.files);
    overview::editForSwitch(edit, step.task, verdict->meta);
    const Result<QList<FileEdit>> edits = edit.edits();
    const auto madeFor = [verdict](const QString &file) { return verdict->tree.files.value(file); };
    if (!edits || !m_workspace->applyEdits(*edits, step.button, madeFor))
        m_workspace->showMessage(look::MessageBar::Kind::Warning,
                                 edits ? tr("Nothing was edited: the file has changed or is read-only.")
                                       : edits.error().message);
}

} // namespace csis::shell

#include "moc_switchchecklist.cpp"
