// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/runspage/runconfigurationdialog.h"

#include "core/config/inactiveoverlays.h"
#include "widgets/look/look.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QGuiApplication>
#include <QLineEdit>
#include <QScopedValueRollback>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// Rows are only added, so that the one under the pointer stays where it is.
void showTicks(QListWidget *list, const QStringList &offered, const QStringList &ticked)
{
    constexpr int mostRows = 6;
    for (const QString &name : offered + ticked) {
        const QList<QListWidgetItem *> found = list->findItems(name, Qt::MatchExactly);
        QListWidgetItem *row = found.isEmpty() ? new QListWidgetItem(name, list) : found.first();
        row->setCheckState(ticked.contains(name) ? Qt::Checked : Qt::Unchecked);
    }
    list->setVisible(list->count() > 0);
    list->setFixedHeight((std::clamp(list->count(), 1, mostRows) * std::max(list->sizeHintForRow(0), 0)) +
                         (2 * list->frameWidth()) + look::spaceTiny);
}

// In the order in which they were ticked, since a later overlay overrides an earlier one.
QStringList ticksOf(const QListWidget *list, QStringList before)
{
    for (int row = 0; row < list->count(); ++row) {
        const QListWidgetItem *item = list->item(row);
        if (item->checkState() != Qt::Checked)
            before.removeAll(item->text());
        else if (!before.contains(item->text()))
            before.append(item->text());
    }
    return before;
}

QPushButton *plainButton(const QString &text)
{
    auto *button = new QPushButton(text);
    button->setAutoDefault(false);
    return button;
}

} // namespace

RunConfigurationDialog::RunConfigurationDialog(Workspace *workspace)
    : QDialog(workspace->window()), m_workspace(workspace)
{
    setWindowTitle(tr("Run configuration"));
    setAttribute(Qt::WA_DeleteOnClose);
    workspace->closeWithProject(this);
    for (const run::Target target : {run::Target::Sandbox, run::Target::Cloud})
        m_target->addItem(run::targetWord(target));
    m_form->addRow(tr("&Target:"), m_target);
    addOverlayRow();
    addScopeRows();
    m_commits->setText(tr("Commit generated files and meta-state after cloud runs"));
    m_form->addRow(QString(), m_commits);
    addCommandRow();
    addNameRow();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(m_form);
    layout->addWidget(buttons);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    for (const QComboBox *box : {m_target, m_runtime})
        connect(box, &QComboBox::currentIndexChanged, this, &RunConfigurationDialog::takeInput);
    for (const QListWidget *list : {m_overlays, m_builders})
        connect(list, &QListWidget::itemChanged, this, &RunConfigurationDialog::takeInput);
    for (const QCheckBox *box : m_lifecycles + QList{m_appliesRuntime, m_commits})
        connect(box, &QCheckBox::toggled, this, &RunConfigurationDialog::takeInput);
    for (const auto signal : {&Workspace::runConfigurationChanged, &Workspace::verdictChanged})
        connect(workspace, signal, this, &RunConfigurationDialog::showConfiguration);
    connect(workspace, &Workspace::namedRunsChanged, this, &RunConfigurationDialog::showNames);
    showConfiguration();
    showNames();
}

void RunConfigurationDialog::addOverlayRow()
{
    m_overlays->setAccessibleName(tr("Overlays"));
    QPushButton *other = plainButton(tr("Add an &overlay…"));
    connect(other, &QPushButton::clicked, this, [this] {
        const QString path = QFileDialog::getOpenFileName(this, tr("Add an overlay"), m_workspace->root(),
                                                          tr("YAML files (*.yaml *.yml)"));
        if (!path.isEmpty())
            m_workspace->setOverlays(m_workspace->runConfiguration().overlays +
                                     QStringList{QDir(m_workspace->root()).relativeFilePath(path)});
    });
    auto *column = new QVBoxLayout;
    column->addWidget(m_overlays);
    column->addWidget(other, 0, Qt::AlignLeft);
    m_form->addRow(tr("Overlays:"), column);
}

void RunConfigurationDialog::addScopeRows()
{
    auto *parts = new QHBoxLayout;
    for (const QString &name : run::lifecycleNames()) {
        m_lifecycles.append(new QCheckBox(run::RunConfiguration::lifecycleLabel(name)));
        m_lifecycles.last()->setObjectName(name);
        parts->addWidget(m_lifecycles.last());
    }
    parts->addStretch(1);
    m_form->addRow(tr("Include:"), parts);
    m_runtime->addItem(tr("All runtimes"), QString());
    m_form->addRow(tr("&Runtime:"), m_runtime);
    m_appliesRuntime->setText(tr("Allow this runtime to be applied, whatever the settings say"));
    m_form->addRow(QString(), m_appliesRuntime);
    m_builders->setToolTip(tr("Without a tick, the run has every root module."));
    m_form->addRow(tr("Only these &builders:"), m_builders);
}

void RunConfigurationDialog::addCommandRow()
{
    m_command->setFont(look::Look::fixedFont());
    m_command->setTextFormat(Qt::PlainText);
    m_command->setWordWrap(true);
    m_command->setMinimumSize(m_command->fontMetrics().averageCharWidth() * 56,
                              2 * m_command->fontMetrics().lineSpacing());
    m_command->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_command->setObjectName(u"command"_s);
    QPushButton *copy = plainButton(tr("Co&py"));
    copy->setAccessibleName(tr("Copy the command"));
    connect(copy, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_command->text()); });
    auto *row = new QHBoxLayout;
    row->addWidget(m_command, 1);
    row->addWidget(copy, 0, Qt::AlignTop);
    m_form->addRow(tr("Command:"), row);
}

void RunConfigurationDialog::addNameRow()
{
    m_name->setEditable(true);
    m_name->setInsertPolicy(QComboBox::NoInsert);
    m_name->setAccessibleName(tr("Name of the run configuration"));
    m_name->lineEdit()->setPlaceholderText(tr("Kept on this computer only"));
    QPushButton *save = plainButton(tr("&Save"));
    QPushButton *forget = plainButton(tr("&Forget"));
    const auto name = [this] { return m_name->currentText().trimmed(); };
    const auto enable = [=, this] {
        save->setEnabled(!name().isEmpty());
        forget->setEnabled(m_workspace->project()->namedRuns.contains(name()));
    };
    enable();
    connect(m_name, &QComboBox::currentTextChanged, this, enable);
    connect(m_workspace, &Workspace::namedRunsChanged, this, enable);
    connect(m_name, &QComboBox::textActivated, this, [this](const QString &chosen) {
        m_workspace->setRunConfiguration(
            m_workspace->project()->namedRuns.value(chosen, m_workspace->runConfiguration()));
    });
    connect(save, &QPushButton::clicked, this,
            [this, name] { m_workspace->nameRun(name(), m_workspace->runConfiguration()); });
    connect(forget, &QPushButton::clicked, this, [this, name] { m_workspace->nameRun(name(), {}); });
    auto *row = new QHBoxLayout;
    row->addWidget(m_name, 1);
    row->addWidget(save);
    row->addWidget(forget);
    m_form->addRow(tr("Name:"), row);
}

void RunConfigurationDialog::showConfiguration()
{
    const QScopedValueRollback showing(m_isShowing, true);
    const run::RunConfiguration &now = m_workspace->runConfiguration();
    const auto project = m_workspace->configuration();
    m_target->setCurrentIndex(int(now.target));
    QStringList overlays = m_workspace->files();
    overlays.removeIf(std::not_fn(config::isInOverlayFolder));
    showTicks(m_overlays, overlays, now.overlays);
    for (QCheckBox *box : std::as_const(m_lifecycles))
        box->setChecked(now.lifecycles.contains(box->objectName()));
    const QStringList runtimes = project ? project->names(u"runtime_builders"_s) : QStringList();
    for (const QString &name : runtimes + QStringList{now.scope.runtime}) {
        if (!name.isEmpty() && m_runtime->findData(name) < 0)
            m_runtime->addItem(name, name);
    }
    m_runtime->setCurrentIndex(std::max(m_runtime->findData(now.scope.runtime), 0));
    m_appliesRuntime->setChecked(now.scope.appliesRuntime);
    m_appliesRuntime->setEnabled(!now.scope.runtime.isEmpty());
    QStringList builders;
    for (const RootModule &one :
         m_workspace->views() ? m_workspace->views()->roots.list : QList<RootModule>())
        builders.append(one.root.name);
    showTicks(m_builders, builders, now.scope.builders);
    const bool hasScope = project && (!project->isSingleFile || now.scope != run::RunScope());
    for (QWidget *field : QList<QWidget *>{m_runtime, m_appliesRuntime, m_builders})
        m_form->setRowVisible(field, hasScope);
    m_commits->setChecked(now.commits);
    m_commits->setEnabled(now.target == run::Target::Cloud);
    m_command->setText(now.command());
}

void RunConfigurationDialog::showNames()
{
    const QMap<QString, run::RunConfiguration> &named = m_workspace->project()->namedRuns;
    m_name->clear();
    m_name->addItems(named.keys());
    m_name->setCurrentIndex(m_name->findText(named.key(m_workspace->runConfiguration())));
}

void RunConfigurationDialog::takeInput()
{
    if (m_isShowing)
        return;
    const run::RunConfiguration &before = m_workspace->runConfiguration();
    const QString runtime = m_runtime->currentData().toString();
    // The permission was given for one runtime, and must not pass to the next.
    const bool applies = m_appliesRuntime->isChecked() && runtime == before.scope.runtime;
    run::RunConfiguration now{.target = run::Target(m_target->currentIndex()),
                              .overlays = ticksOf(m_overlays, before.overlays),
                              .lifecycles = {},
                              .scope = {.runtime = runtime,
                                        .appliesRuntime = applies,
                                        .builders = ticksOf(m_builders, before.scope.builders)},
                              .commits = m_commits->isChecked()};
    for (const QCheckBox *box : std::as_const(m_lifecycles)) {
        if (box->isChecked())
            now.lifecycles.append(box->objectName());
    }
    m_workspace->setRunConfiguration(now);
}

} // namespace csis::shell

#include "moc_runconfigurationdialog.cpp"
