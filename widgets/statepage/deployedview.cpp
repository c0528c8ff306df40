// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/deployedview.h"

#include "widgets/look/emptystate.h"
#include "widgets/look/fittingtoolbar.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/statepage/columnfitter.h"
#include "widgets/statepage/resizedbar.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLocale>
#include <QPlainTextEdit>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <chrono>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

bool hasSharedBackend(const config::Configuration &project)
{
    return project.settings.config.useStateBackends &&
           std::ranges::any_of(project.builders.value(config::BuilderClass::StateBackend),
                               [](const config::BuilderPtr &backend) { return backend->type != "local"_L1; });
}

/// The first few sentences, so that a message cannot push the table out of the window.
QString firstSentences(const QStringList &sentences)
{
    constexpr qsizetype most = 3;
    QStringList shown = sentences.mid(0, most);
    if (sentences.size() > most)
        shown.append(DeployedView::tr("… and %n more", nullptr, int(sentences.size() - most)));
    return shown.join(u'\n');
}

} // namespace

DeployedView::DeployedView(Workspace *workspace) : m_workspace(workspace)
{
    makeTable();
    const auto addEmptyState = [this](const QString &title, const QString &text) {
        auto *empty = new look::EmptyState;
        empty->setContent(u"state"_s, title, text);
        m_stack->addWidget(empty);
    };
    addEmptyState(tr("Nothing is deployed"),
                  tr("Instances and storages appear here after an apply to this target."));
    addEmptyState(tr("A run is active"), tr("What it creates appears here when it has finished."));
    m_stack->addWidget(m_table);
    m_readTime->setForegroundRole(QPalette::PlaceholderText);
    m_report->setReadOnly(true);
    m_report->setTabChangesFocus(true);
    m_report->setAccessibleName(tr("Details of the selected row"));
    m_progress->setRange(0, 0);
    m_progress->setMaximumWidth(120);
    m_progress->setAccessibleName(tr("Reading the status…"));
    auto *footer = new QHBoxLayout;
    footer->setContentsMargins(look::space, look::spaceTiny, look::space, look::spaceTiny);
    footer->setSpacing(look::spaceSmall);
    footer->addWidget(m_readTime, 1);
    footer->addWidget(m_progress);
    footer->addWidget(m_refresh);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_colleague);
    layout->addWidget(m_problems);
    layout->addWidget(new ResizedBar(workspace));
    layout->addWidget(makeActionBar());
    layout->addLayout(m_stack, 3);
    layout->addWidget(m_report);
    layout->addWidget(m_billed, 1);
    layout->addLayout(footer);
    setFocusProxy(m_table);

    m_expiry.setSingleShot(true);
    m_expiry.setInterval(std::chrono::minutes(2));
    connect(&m_expiry, &QTimer::timeout, this, [this] {
        m_workspace->live()->setCurrent(false);
        m_due = true;
        m_awaitsBackend = false;
        readIfDue();
    });
    connect(m_refresh, &QPushButton::clicked, this, [this] { isReading() ? cancel() : read(); });
    m_startSandbox->setText(tr("Start the sandbox"));
    connect(m_startSandbox, &QAction::triggered, this,
            [workspace] { workspace->action(u"sandbox.start"_s)->trigger(); });
    connect(workspace->live(), &LiveStatus::changed, this, &DeployedView::refreshRows);
    connect(workspace, &Workspace::verdictChanged, this, [this] {
        if (m_isWatched || m_awaitsBackend)
            readIfDue();
    });
    connect(workspace, &Workspace::rescanAsked, this, [this] {
        m_awaitsBackend = true;
        readIfDue();
    });
    connect(workspace, &Workspace::projectChanged, this, &DeployedView::clear);
    connect(workspace, &Workspace::targetChanged, this, &DeployedView::clear);
    workspace->refresher()->add(u"deployed"_s, this, [this] {
        refreshRows();
        readIfDue();
    });
    clear();
}

void DeployedView::makeTable()
{
    m_table->setModel(m_model);
    m_table->setAccessibleName(tr("Instances, storages and users"));
    m_table->setShowGrid(false);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setTabKeyNavigation(false);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setDefaultSectionSize((2 * fontMetrics().lineSpacing()) + look::spaceTiny);
    QHeaderView *header = m_table->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->setHighlightSections(false);
    header->setMinimumSectionSize(48);
    new ColumnFitter(m_table, 200);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &DeployedView::refreshActions);
    connect(m_table, &QTableView::activated, this, [this] { m_workspace->showItem(currentItem()); });
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_table, &QWidget::customContextMenuRequested, this, [this](const QPoint &position) {
        auto *menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillMoreMenu(menu);
        menu->popup(m_table->viewport()->mapToGlobal(position));
    });
}

QWidget *DeployedView::makeActionBar()
{
    auto *bar = new look::FittingToolBar(tr("Operations"));
    const auto add = [&](const QString &icon, const QString &text, Command command) {
        QAction *action = bar->addAction(look::icon(icon), text, this, [this, command] {
            if (const auto request = (RowCommands(m_workspace, selectedRows()).*command)())
                Q_EMIT m_workspace->commandAsked(*request);
        });
        bar->widgetForAction(action)->setFocusPolicy(Qt::TabFocus);
        m_commands.append({action, command});
    };
    for (const auto &[icon, text, command] : RowCommands::buttons())
        add(icon, text, command);
    add(u"add"_s, tr("Import a storage…"), &RowCommands::importStorage);
    bar->addSeparator();
    auto *more = new QToolButton;
    more->setText(tr("More"));
    more->setPopupMode(QToolButton::InstantPopup);
    auto *menu = new QMenu(more);
    more->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        fillMoreMenu(menu);
    });
    bar->addWidget(more);
    m_cancelCommands = bar->addAction(look::icon(u"close"_s), tr("Stop waiting"), m_workspace->live(),
                                      &LiveStatus::cancelAsked);
    QList<QAction *> shortenable;
    for (const auto &[action, command] : std::as_const(m_commands))
        shortenable.prepend(action);
    bar->setShortenable(shortenable);
    return bar;
}

void DeployedView::fillMoreMenu(QMenu *menu)
{
    const QList<DeployedRow> rows = selectedRows();
    addToMenu(menu, rows.size() == 1 ? m_workspace->itemActions(rows.first().item)
                                     : RowCommands(m_workspace, rows).entries());
    menu->addSeparator();
    const auto addCopy = [&](const QString &text, QString DeployedRow::*field) {
        QStringList values;
        for (const DeployedRow &row : rows)
            values.append(row.*field);
        values.removeAll(QString());
        menu->addAction(text, this, [values] { QGuiApplication::clipboard()->setText(values.join(u'\n')); })
            ->setEnabled(!values.isEmpty());
    };
    addCopy(tr("Copy ID"), &DeployedRow::id);
    addCopy(tr("Copy address"), &DeployedRow::address);
}

QList<DeployedRow> DeployedView::selectedRows() const
{
    QModelIndexList indexes = m_table->selectionModel()->selectedRows();
    std::ranges::sort(indexes, {}, &QModelIndex::row);
    QList<DeployedRow> rows;
    for (const QModelIndex &index : std::as_const(indexes))
        rows.append(m_model->rows().at(index.row()));
    return rows;
}

model::ItemRef DeployedView::currentItem() const
{
    return m_model->rows().value(m_table->currentIndex().row()).item;
}

void DeployedView::clear()
{
    cancel();
    m_due = m_awaitsBackend = true;
    m_workspace->message(Topic::Backend)->dismiss();
    m_colleague->dismiss();
    m_problems->dismiss();
    m_model->setRows({}, nullptr);
    m_stack->setCurrentIndex(0);
    refreshActions();
}

void DeployedView::showEvent(QShowEvent * /*event*/)
{
    readIfDue();
}

void DeployedView::invalidate()
{
    // A read that is under way may have missed the change.
    cancel();
    m_workspace->live()->setCurrent(false);
    m_due = m_awaitsBackend = true;
    readIfDue();
}

void DeployedView::setRunActive(bool active)
{
    if (std::exchange(m_runActive, active) == active)
        return;
    m_refresh->setEnabled(!active);
    m_workspace->refresher()->mark(u"deployed"_s);
    invalidate();
}

void DeployedView::setWatched(bool watched)
{
    m_isWatched = watched;
    readIfDue();
}

void DeployedView::connectTo(const QString &instance)
{
    DeployedRow row;
    row.item = {u"instances"_s, instance};
    row.type = u"instance"_s;
    // The table's rows can be older than the run that created the instance.
    row.state = m_workspace->live()->stateOf(row.item);
    row.isDeployed = row.state != "not-launched"_L1 || !m_workspace->live()->isCurrent();
    if (const Result<CommandRequest> request = RowCommands(m_workspace, {row}).connect())
        Q_EMIT m_workspace->commandAsked(*request);
    else
        m_workspace->message(Topic::Reply)
            ->showMessage(look::MessageBar::Kind::Info, tr("%1 is not running now.").arg(instance),
                          {m_workspace->action(u"view.state"_s)});
}

void DeployedView::readIfDue()
{
    if (!m_due || m_runActive || !m_workspace->verdict())
        return;
    const config::ConfigurationPtr project = m_workspace->configuration(); // null after some errors
    const bool readsBackend = std::exchange(m_awaitsBackend, false) &&
                              m_workspace->target() == run::Target::Cloud && project &&
                              hasSharedBackend(*project);
    if (!isVisible() && !m_isWatched && !readsBackend)
        return;
    const meta::MetaState &meta = m_workspace->verdict()->meta;
    // In the cloud, a colleague may have applied what this checkout has no record of.
    if (!meta.storageState.isEmpty() || !meta.launchParams.isEmpty() || !meta.instanceState.isEmpty() ||
        m_workspace->target() == run::Target::Cloud)
        read();
}

void DeployedView::read()
{
    m_due = false;
    m_expiry.stop();
    setReading(true);
    Q_EMIT readAsked();
}

void DeployedView::cancel()
{
    m_expiry.stop();
    setReading(false);
    Q_EMIT cancelAsked();
}

void DeployedView::setReading(bool reading)
{
    m_progress->setVisible(reading);
    m_refresh->setText(reading ? tr("Cancel") : tr("Refresh"));
    if (const QDateTime &read = m_workspace->live()->status().read; read.isValid())
        m_readTime->setText(
            tr("Status read on %1.").arg(QLocale().toString(read.toLocalTime(), u"d MMM yyyy, HH:mm:ss"_s)));
    else
        m_readTime->setText(reading ? tr("Reading the status…") : tr("The status has not been read."));
}

void DeployedView::setStatus(const Result<operations::DeploymentStatus> &status)
{
    using enum look::MessageBar::Kind;
    m_workspace->live()->setCurrent(status.has_value());
    m_workspace->live()->setStatus(status.value_or(m_workspace->live()->status()));
    setReading(false);
    m_expiry.start();
    QList<QAction *> remedies;
    const auto isUnknown = [](const DeployedRow &row) {
        return row.state == "unknown"_L1 || row.isPerson() || !row.isDeployed;
    };
    if (m_workspace->target() == run::Target::Sandbox && std::ranges::all_of(m_model->rows(), isUnknown))
        remedies.append(m_startSandbox);
    else if (std::ranges::all_of(m_model->rows(), isUnknown))
        remedies.append(m_workspace->action(u"command.sign-in"_s));
    if (!status)
        m_problems->showMessage(
            Error, tr("Cannot read the status: %1").arg(firstSentences(status.error().message.split(u'\n'))));
    else if (!status->problems.isEmpty())
        m_problems->showMessage(Warning, firstSentences(status->problems), remedies);
    else if (!status->warnings.isEmpty())
        m_problems->showMessage(Warning, firstSentences(status->warnings));
    else
        m_problems->dismiss();
    // It is no problem that a member may not read the backend.
    if (status && !status->age.isEmpty() && !status->problems.isEmpty() && m_workspace->verdict() &&
        !m_workspace->verdict()->meta.files.isEmpty())
        m_workspace->message(Topic::Backend)
            ->showMessage(Warning,
                          tr("What your colleagues have applied could not be read.") + u' ' + status->age,
                          {m_workspace->action(u"command.sign-in"_s), m_workspace->action(u"view.state"_s)});
    else if (status)
        m_workspace->message(Topic::Backend)->dismiss();
    // Reading the status has renewed what is known about the backends.
    if (status)
        Q_EMIT backendsRead();

    const QStringList &appliedElsewhere = m_workspace->live()->status().appliedElsewhere;
    if (m_workspace->live()->status().isShutDown)
        m_colleague->showMessage(Info, tr("This project was shut down. A review offers to deploy it again."),
                                 {}, false);
    else if (appliedElsewhere.isEmpty())
        m_colleague->dismiss();
    else
        m_colleague->showMessage(Info,
                                 tr("Changes were applied from another checkout. Get them, or "
                                    "update the meta-state.\n%1")
                                     .arg(firstSentences(appliedElsewhere)),
                                 {m_workspace->action(u"team.get"_s), m_workspace->action(u"state.sync"_s)},
                                 false);
}

void DeployedView::refreshRows()
{
    if (!m_workspace->verdict())
        return;
    m_model->setRows(deployedRows(*m_workspace->verdict(), m_workspace->live()->status()),
                     m_workspace->views());
    m_table->setColumnHidden(DeployedModel::Disk,
                             std::ranges::all_of(m_model->rows(), [this](const DeployedRow &row) {
                                 return m_model->text(row, DeployedModel::Disk).isEmpty();
                             }));
    static_cast<QBoxLayout *>(layout())->setStretchFactor(m_billed, m_model->rows().isEmpty() ? 6 : 1);
    m_stack->setCurrentWidget(m_model->rows().isEmpty() ? m_stack->widget(m_runActive ? 1 : 0) : m_table);
    refreshActions();
}

void DeployedView::refreshReport()
{
    const QList<DeployedRow> rows = selectedRows();
    QStringList lines;
    const DeployedRow row = rows.size() == 1 ? rows.first() : DeployedRow();
    if (rows.size() == 1)
        lines << m_model->text(row, DeployedModel::NextStep) << (row.id + u"  "_s + row.address).trimmed();
    if (!row.logins.isEmpty())
        lines << tr("Has an account on %1.").arg(row.logins.join(u", "_s));
    if (row.isInstance())
        lines << row.stopReason << row.report.lines();
    lines.removeAll(QString());
    const QString text = lines.join(u'\n');
    m_report->setVisible(!text.isEmpty());
    m_report->setFixedHeight(int(std::min<qsizetype>(lines.size() + 1, 6)) * fontMetrics().lineSpacing());
    if (m_report->toPlainText() != text)
        m_report->setPlainText(text);
}

void DeployedView::refreshActions()
{
    refreshReport();
    m_cancelCommands->setVisible(m_workspace->live()->isBusy());
    const RowCommands commands(m_workspace, selectedRows());
    for (const auto &[action, command] : std::as_const(m_commands)) {
        const Result<CommandRequest> request = (commands.*command)();
        action->setEnabled(request.has_value());
        action->setToolTip(request ? action->text() : action->text() + u'\n' + request.error().message);
    }
}

} // namespace csis::shell

#include "moc_deployedview.cpp"
