// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/applyhistorywindow.h"

#include "core/aws/addresses.h"
#include "core/meta/applied.h"
#include "core/pending/changetext.h"
#include "core/pending/historytext.h"
#include "widgets/run/historyview.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QTextBrowser>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

using pending::HistoryText;

QStringList cellsInLocalTime(const pending::HistoryEntry &entry)
{
    QStringList cells = HistoryText::cells(entry);
    if (const QDateTime time = entry.time(); time.isValid())
        cells[int(HistoryText::Column::When)] = QLocale().toString(time.toLocalTime(), u"d MMM yyyy, HH:mm");
    return cells;
}

} // namespace

void ApplyHistoryWindow::showFor(Workspace *workspace, const model::ItemRef &item)
{
    auto *window = new ApplyHistoryWindow(workspace, item);
    workspace->closeWithProject(window);
    window->show();
}

ApplyHistoryWindow::ApplyHistoryWindow(Workspace *workspace, model::ItemRef item)
    : QDialog(workspace->window()), m_workspace(workspace), m_item(std::move(item)),
      m_itemFilter(new QComboBox), m_rootFilter(new QComboBox), m_table(new QTreeWidget),
      m_details(new QTextBrowser), m_note(new QLabel), m_showRun(new QPushButton(tr("&Show the run"))),
      m_export(new QPushButton(tr("&Export…")))
{
    constexpr QSize preferredSize{1100, 600};
    constexpr int changesWidth = 300;
    setAttribute(Qt::WA_DeleteOnClose);
    resize(preferredSize.boundedTo(workspace->window()->size()));
    m_table->setHeaderLabels(HistoryText::columns().first(int(HistoryText::Column::Allowed)));
    m_table->setAccessibleName(tr("Applies, newest first"));
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setColumnWidth(int(HistoryText::Column::Changes), changesWidth);
    m_details->setAccessibleName(tr("Details of the selected apply"));
    m_note->setForegroundRole(QPalette::PlaceholderText);
    m_note->setWordWrap(true);
    auto *split = new QSplitter(Qt::Vertical);
    split->addWidget(m_table);
    split->addWidget(m_details);
    split->setChildrenCollapsible(false);
    split->setSizes({preferredSize.height() * 2 / 3, preferredSize.height() / 3});
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(makeFilters());
    layout->addWidget(split, 1);
    layout->addLayout(makeButtons());
    connect(m_table, &QTreeWidget::currentItemChanged, this, &ApplyHistoryWindow::showDetails);
    connect(workspace, &Workspace::verdictChanged, this, &ApplyHistoryWindow::readHistory);
    connect(&look::Look::instance(), &look::Look::changed, this, &ApplyHistoryWindow::fillTable);
    readHistory();
    m_table->setFocus();
}

QLayout *ApplyHistoryWindow::makeFilters()
{
    auto *row = new QHBoxLayout;
    for (const auto &[text, filter] :
         {std::pair(tr("&Item"), m_itemFilter), std::pair(tr("&Root module"), m_rootFilter)}) {
        auto *label = new QLabel(text);
        label->setBuddy(filter);
        filter->setAccessibleName(QString(text).remove(u'&'));
        filter->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        row->addWidget(label);
        row->addWidget(filter);
        row->addSpacing(look::space);
        connect(filter, &QComboBox::currentIndexChanged, this, [this] {
            m_item = m_items.value(m_itemFilter->currentIndex());
            m_root = m_rootFilter->currentData().toString();
            fillTable();
        });
    }
    row->addStretch();
    return row;
}

QLayout *ApplyHistoryWindow::makeButtons()
{
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    for (QPushButton *button : {m_showRun, m_export})
        buttons->addButton(button, QDialogButtonBox::ActionRole);
    m_showRun->setToolTip(tr("Only the runs of this folder have their review and their logs."));
    m_export->setToolTip(tr("Saves the rows that are shown as a CSV file."));
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::close);
    connect(m_showRun, &QPushButton::clicked, this, [this] {
        Q_EMIT m_workspace->pastRunNeeded(currentEntry()->run);
        close();
    });
    connect(m_export, &QPushButton::clicked, this,
            [this] { Q_EMIT m_workspace->saveBytesAsked(u"history.csv"_s, HistoryText::csv(m_shown)); });
    auto *row = new QHBoxLayout;
    row->addWidget(m_note, 1);
    row->addWidget(buttons);
    return row;
}

void ApplyHistoryWindow::readHistory()
{
    setWindowTitle(tr("History of applies · %1").arg(run::targetWord(m_workspace->target())));
    const meta::MetaState meta =
        m_workspace->isTargetValidated() ? m_workspace->verdict()->meta : meta::MetaState();
    const QList<yaml::Record> source{meta.runs, meta.files.value(meta::file::applied)};
    if (std::exchange(m_source, source) == source)
        return;
    m_history = pending::applyHistory(meta);
    fillFilters();
    fillTable();
}

void ApplyHistoryWindow::fillFilters()
{
    m_items = {{}, m_item};
    QStringList roots{m_root};
    for (const pending::HistoryEntry &entry : std::as_const(m_history)) {
        roots.append(entry.root);
        for (const pending::AppliedChange &change : entry.changes) {
            if (change.item.kind == aws::instancesKind || change.item.kind == aws::storagesKind)
                m_items.append(change.item);
        }
    }
    std::ranges::sort(m_items, std::less());
    m_items.erase(std::ranges::unique(m_items).begin(), m_items.end());
    roots.removeAll(QString());
    roots.removeDuplicates();
    roots.sort();
    const QSignalBlocker itemsBlocked(m_itemFilter);
    const QSignalBlocker rootsBlocked(m_rootFilter);
    m_itemFilter->clear();
    for (const model::ItemRef &item : std::as_const(m_items))
        m_itemFilter->addItem(item.name.isEmpty() ? tr("All items") : pending::ChangeText::name(item));
    m_itemFilter->setCurrentIndex(int(m_items.indexOf(m_item)));
    m_rootFilter->clear();
    m_rootFilter->addItem(tr("All root modules"));
    for (const QString &root : std::as_const(roots))
        m_rootFilter->addItem(root, root);
    m_rootFilter->setCurrentIndex(int(roots.indexOf(m_root)) + 1);
}

void ApplyHistoryWindow::fillTable()
{
    m_table->clear();
    m_shown.clear();
    int unknown = 0; // hidden, although they may match
    for (const pending::HistoryEntry &entry : std::as_const(m_history)) {
        const bool isOfRoot = m_root.isEmpty() || entry.root == m_root;
        if (isOfRoot && (m_item.name.isEmpty() || entry.concerns(m_item)))
            m_shown.append(entry);
        else if (!entry.origin && (isOfRoot || entry.root.isEmpty()))
            ++unknown;
    }
    for (const pending::HistoryEntry &entry : std::as_const(m_shown)) {
        auto *row = new QTreeWidgetItem(m_table, cellsInLocalTime(entry).replaceInStrings(u"\n"_s, u" · "_s));
        row->setIcon(int(HistoryText::Column::Result), run::resultIcon(entry.result));
    }
    for (int column = 0; column < int(HistoryText::Column::Configuration); ++column) {
        if (column != int(HistoryText::Column::Changes))
            m_table->resizeColumnToContents(column);
    }
    m_table->setCurrentItem(m_table->topLevelItem(0));
    m_export->setEnabled(!m_shown.isEmpty());
    m_note->setText(unknown > 0 ? tr("The changes of %n more run(s) are unknown.", nullptr, unknown)
                    : m_history.isEmpty()
                        ? tr("No apply is recorded for this target.")
                        : tr("This is what meta-state has, and what the backends had at the last refresh."));
    showDetails();
}

const pending::HistoryEntry *ApplyHistoryWindow::currentEntry() const
{
    const int row = m_table->indexOfTopLevelItem(m_table->currentItem());
    return row >= 0 && row < m_shown.size() ? &m_shown.at(row) : nullptr;
}

void ApplyHistoryWindow::showDetails()
{
    const pending::HistoryEntry *entry = currentEntry();
    m_showRun->setEnabled(
        entry && std::ranges::contains(m_workspace->project()->runs, entry->run, &desk::PastRun::id));
    const QStringList labels = HistoryText::columns();
    const QStringList cells = entry ? cellsInLocalTime(*entry) : QStringList();
    QString rows;
    for (auto i = qsizetype(HistoryText::Column::Changes); i < cells.size(); ++i)
        rows += uR"(<tr><th align="left">%1</th><td style="white-space:pre-wrap">%2</td></tr>)"_s.arg(
            labels[i].toHtmlEscaped(), cells[i].toHtmlEscaped());
    m_details->setHtml(uR"(<table cellpadding="3">%1</table>)"_s.arg(rows));
}

} // namespace csis::shell

#include "moc_applyhistorywindow.cpp"
