// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateserver/stateserverpanel.h"

#include "widgets/look/emptystate.h"
#include "widgets/look/icons.h"
#include "widgets/look/paddeddelegate.h"
#include "widgets/stateserver/loginform.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeWidget>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace csis::statestore;

namespace csis::stateserver {
namespace {

constexpr qsizetype mostShownChanges = 2000;

QString localTime(const QString &timestamp)
{
    return QDateTime::fromString(timestamp, Qt::ISODateWithMs).toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss");
}

QLabel *sectionTitle(const QString &text)
{
    auto *label = new QLabel(text);
    label->setTextFormat(Qt::PlainText);
    label->setFont(look::Look::heading(label->font()));
    return label;
}

// Adds a table below a row with its title and controls.
QTreeWidget *addSection(QSplitter *splitter, const char *name, QLabel *title, const QWidgetList &controls,
                        const QStringList &columns)
{
    auto *layout = new QVBoxLayout(new QWidget(splitter));
    layout->setContentsMargins(look::spaceTiny, look::spaceTiny, look::spaceTiny, look::spaceTiny);
    auto *row = new QHBoxLayout;
    layout->addLayout(row);
    row->addWidget(title, 1);
    for (QWidget *control : controls)
        row->addWidget(control);
    auto *table = new QTreeWidget;
    table->setItemDelegate(new look::PaddedDelegate(table));
    table->setObjectName(name);
    table->setAccessibleName(title->text());
    table->setHeaderLabels(columns);
    table->setRootIsDecorated(false);
    table->setUniformRowHeights(true);
    table->setAlternatingRowColors(true);
    layout->addWidget(table);
    return table;
}

void fitColumns(QTreeWidget *table)
{
    const int widest = 44 * table->fontMetrics().averageCharWidth();
    for (int column = 0; column < table->columnCount(); ++column) {
        table->resizeColumnToContents(column);
        if (column + 1 < table->columnCount()) // the last one stretches
            table->setColumnWidth(column, std::min(table->columnWidth(column) + look::space, widest));
    }
}

} // namespace

StateServerPanel::StateServerPanel(QWidget *parent)
    : QWidget(parent), m_login(new LoginForm), m_messages(new look::MessageBar), m_pages(new QStackedWidget)
{
    auto *welcome = new look::EmptyState;
    welcome->setContent(u"backend"_s, tr("Not connected"),
                        tr("Connect to a csis-state-server to see its states, locks and version history."));
    m_pages->addWidget(welcome);
    m_pages->addWidget(createBrowser());
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_login);
    layout->addWidget(m_messages);
    layout->addWidget(m_pages, 1);
    layout->addWidget(createProgress());
    connect(m_login, &LoginForm::submitted, this, [this](const ServerLogin &login) {
        m_messages->dismiss();
        m_pages->setCurrentIndex(0);
        Q_EMIT connectRequested(login);
    });
}

QWidget *StateServerPanel::createBrowser()
{
    m_filter = new QLineEdit;
    m_filter->setPlaceholderText(tr("Filter"));
    m_filter->setAccessibleName(tr("Filter states"));
    m_filter->setClearButtonEnabled(true);
    auto *refresh = new QPushButton(tr("Refresh"));
    refresh->setObjectName("refresh");
    m_unlock = new QPushButton(tr("Force Unlock…"));
    m_unlock->setObjectName("unlock");
    m_rollback = new QPushButton(tr("Roll Back…"));
    m_rollback->setObjectName("rollback");
    m_rollback->setToolTip(tr("Make the selected earlier version current. The state must be unlocked."));
    m_changesTitle = sectionTitle(tr("Changes"));
    m_changesTitle->setMinimumHeight(m_rollback->sizeHint().height());

    auto *browser = new QSplitter(Qt::Vertical);
    m_stateTable = addSection(browser, "states", sectionTitle(tr("States")), {m_filter, refresh, m_unlock},
                              {tr("State"), tr("Serial"), tr("Written"), tr("By"), tr("Lock")});
    auto *history = new QSplitter(browser);
    m_versionTable = addSection(history, "versions", sectionTitle(tr("Versions")), {m_rollback},
                                {tr("Serial"), tr("Written"), tr("By")});
    m_versionTable->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_versionTable->setToolTip(
        tr("Select one version to compare it with the newest, or two to compare them."));
    m_changeTable = addSection(history, "changes", m_changesTitle, {},
                               {tr("Change"), tr("Address"), tr("Before"), tr("After")});
    history->setSizes({1000, 1900});
    browser->setSizes({1000, 1400});

    connect(m_filter, &QLineEdit::textChanged, this, &StateServerPanel::applyFilter);
    connect(refresh, &QPushButton::clicked, m_messages, &look::MessageBar::dismiss);
    connect(refresh, &QPushButton::clicked, this, &StateServerPanel::refreshRequested);
    connect(m_unlock, &QPushButton::clicked, this, &StateServerPanel::confirmUnlock);
    connect(m_rollback, &QPushButton::clicked, this, &StateServerPanel::confirmRollback);
    connect(m_stateTable, &QTreeWidget::itemSelectionChanged, this, &StateServerPanel::stateSelected);
    connect(m_versionTable, &QTreeWidget::itemSelectionChanged, this, &StateServerPanel::versionSelected);
    return browser;
}

QWidget *StateServerPanel::createProgress()
{
    m_progress = new QWidget;
    auto *bar = new QProgressBar;
    bar->setRange(0, 0);
    bar->setAccessibleName(tr("Waiting for the server"));
    auto *cancel = new QPushButton(tr("Cancel"));
    cancel->setObjectName("cancel");
    connect(cancel, &QPushButton::clicked, this, &StateServerPanel::cancelRequested);
    auto *row = new QHBoxLayout(m_progress);
    row->setContentsMargins({});
    row->addWidget(bar, 1);
    row->addWidget(cancel);
    QSizePolicy policy = m_progress->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // otherwise the tables would jump with every request
    m_progress->setSizePolicy(policy);
    m_progress->hide();
    return m_progress;
}

void StateServerPanel::suggestServer(const QString &address, const QString &user)
{
    if (m_pages->currentIndex() == 0 && m_progress->isHidden()) // keep showing which server is connected
        m_login->suggest(address, user);
}

void StateServerPanel::setBusy(bool isBusy, bool isWriting)
{
    m_progress->setVisible(isBusy);
    m_login->setEnabled(!isWriting);
    m_pages->setEnabled(!isWriting);
}

void StateServerPanel::showMessage(look::MessageBar::Kind kind, const QString &text)
{
    m_messages->showMessage(kind, text);
}

void StateServerPanel::setStates(const QList<StateSummary> &states)
{
    const QString selected = selectedState().path;
    const QSignalBlocker blocker(m_stateTable);
    m_states = states;
    m_stateTable->clear();
    for (const StateSummary &state : states) {
        const QString serial = state.isLost ? tr("Lost") : state.latest.serial;
        auto *item =
            new QTreeWidgetItem(m_stateTable, {state.path, state.isDeleted ? tr("Deleted") : serial,
                                               localTime(state.latest.writtenAt), state.latest.writtenBy});
        if (!state.lock.id.isEmpty()) {
            const int column = m_stateTable->columnCount() - 1;
            item->setIcon(column, look::icon(u"lock"_s, look::Role::Warning));
            item->setText(column, tr("%1 since %2 (%3)")
                                      .arg(state.lock.who, localTime(state.lock.created),
                                           QString(state.lock.operation).remove("OperationType"_L1)));
        }
        if (state.path == selected || !m_stateTable->currentItem())
            m_stateTable->setCurrentItem(item);
    }
    m_pages->setCurrentIndex(1);
    fitColumns(m_stateTable);
    applyFilter();
    if (states.isEmpty())
        showMessage(look::MessageBar::Kind::Info, tr("The server has no states that this user can read."));
    stateSelected();
}

void StateServerPanel::setVersions(const QList<VersionSummary> &versions)
{
    const QSignalBlocker blocker(m_versionTable);
    m_versions = versions;
    m_versionTable->clear();
    for (const VersionSummary &version : versions) {
        const QString serial =
            version.name == currentVersion ? tr("%1 (current)").arg(version.serial) : version.serial;
        m_versionTable->addTopLevelItem(
            new QTreeWidgetItem({serial, localTime(version.writtenAt), version.writtenBy}));
    }
    m_versionTable->setCurrentItem(m_versionTable->topLevelItem(0));
    fitColumns(m_versionTable);
    versionSelected();
}

void StateServerPanel::setChanges(const QList<StateChange> &changes)
{
    const QHash<QString, std::pair<QString, QIcon>> actions{
        {u"added"_s, {tr("Added"), look::icon(u"chip-create"_s, look::Role::Create)}},
        {u"removed"_s, {tr("Removed"), look::icon(u"chip-destroy"_s, look::Role::Destroy)}},
        {u"changed"_s, {tr("Changed"), look::icon(u"chip-change"_s, look::Role::Change)}}};
    m_changeTable->clear();
    for (const StateChange &change : changes.mid(0, mostShownChanges)) {
        const auto [word, icon] = actions.value(change.action);
        const QString address =
            change.attribute.isEmpty() ? change.address : change.address + u'.' + change.attribute;
        auto *item = new QTreeWidgetItem(m_changeTable, {word, address, change.before, change.after});
        item->setIcon(0, icon);
        for (int column = 1; column < item->columnCount(); ++column) {
            if (!item->text(column).isEmpty())
                item->setToolTip(column, u"<p>%1</p>"_s.arg(item->text(column).toHtmlEscaped()));
        }
    }
    fitColumns(m_changeTable);
    if (changes.isEmpty() || changes.size() > mostShownChanges) {
        auto *note = new QTreeWidgetItem(m_changeTable);
        note->setText(0, changes.isEmpty()
                             ? tr("No differences in resources or outputs.")
                             : tr("The list is truncated. Run csis-state-server diff to see every change."));
        note->setFirstColumnSpanned(true);
    }
}

StateSummary StateServerPanel::selectedState() const
{
    return m_states.value(m_stateTable->indexOfTopLevelItem(m_stateTable->selectedItems().value(0)));
}

QList<int> StateServerPanel::selectedVersionRows() const
{
    QList<int> rows;
    for (QTreeWidgetItem *item : m_versionTable->selectedItems())
        rows.append(m_versionTable->indexOfTopLevelItem(item));
    std::ranges::sort(rows);
    return rows;
}

void StateServerPanel::applyFilter()
{
    for (int row = 0; row < m_states.size(); ++row) {
        QTreeWidgetItem *item = m_stateTable->topLevelItem(row);
        item->setHidden(!m_states.at(row).path.contains(m_filter->text(), Qt::CaseInsensitive));
        if (item->isHidden() && item->isSelected())
            m_stateTable->clearSelection();
    }
}

void StateServerPanel::stateSelected()
{
    const StateSummary state = selectedState();
    m_unlock->setEnabled(!state.lock.id.isEmpty());
    setVersions({});
    if (!state.path.isEmpty())
        Q_EMIT versionsRequested(state.path);
}

void StateServerPanel::versionSelected()
{
    Q_EMIT cancelRequested();
    const StateSummary state = selectedState();
    const QList<int> rows = selectedVersionRows();
    m_rollback->setText(state.isDeleted ? tr("Undelete…") : tr("Roll Back…"));
    m_rollback->setEnabled(rows.size() == 1 && m_versions.at(rows.front()).name != currentVersion &&
                           state.lock.id.isEmpty());
    m_changeTable->clear();
    m_changesTitle->setText(tr("Changes"));
    if (rows.isEmpty() || m_versions.size() < 2)
        return;
    const VersionSummary &from = m_versions.at(std::max(rows.back(), 1));
    const VersionSummary &to = m_versions.at(rows.size() > 1 ? rows.front() : 0);
    m_changesTitle->setText(tr("Changes from serial %1 to serial %2").arg(from.serial, to.serial));
    Q_EMIT diffRequested(state.path, from.name, to.name);
}

void StateServerPanel::confirmRollback()
{
    const StateSummary state = selectedState();
    const VersionSummary version = m_versions.value(selectedVersionRows().value(0));
    const QString latestAt = m_versions.value(0).writtenAt;
    confirm(state.isDeleted ? tr("Undelete") : tr("Roll Back"),
            tr("Make serial %1 the current state of %2?\n\nThis does not change any infrastructure. "
               "Resources created "
               "after that version will no longer be tracked. Newer versions stay in the history.")
                .arg(version.serial, state.path),
            [=, this] { Q_EMIT rollbackRequested(state.path, version.name, latestAt); });
}

void StateServerPanel::confirmUnlock()
{
    const StateSummary state = selectedState();
    confirm(tr("Force Unlock"),
            tr("Release the lock that %1 holds on %2?\n\nMake sure that the operation has stopped. If it is "
               "still "
               "running, it will not be able to save its state.")
                .arg(state.lock.who, state.path),
            [=, this] { Q_EMIT unlockRequested(state.path, state.lock.id); });
}

void StateServerPanel::confirm(const QString &action, const QString &question,
                               const std::function<void()> &accepted)
{
    auto *box = new QMessageBox(QMessageBox::Warning, action, QString(), QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setText(question);
    QPushButton *proceed = box->addButton(action, QMessageBox::AcceptRole);
    proceed->setObjectName("proceed");
    box->setDefaultButton(QMessageBox::Cancel);
    connect(box, &QMessageBox::finished, this, [box, proceed, accepted] {
        if (box->clickedButton() == proceed)
            accepted();
    });
    box->open();
}

} // namespace csis::stateserver
