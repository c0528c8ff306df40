// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/resourceview.h"

#include "widgets/look/icons.h"
#include "widgets/overview/billedcommands.h"
#include "widgets/overview/buttonrow.h"
#include "widgets/overview/resourcedelegate.h"
#include "widgets/overview/rowcommands.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QToolButton>

#include <array>

using namespace Qt::StringLiterals;

namespace csis::shell {

// About how many characters each column of RowCells needs.
constexpr std::array columnCharacters{25, 29, 17, 12, 18};

ResourceView::ResourceView(Workspace *workspace)
    : m_workspace(workspace), m_model(new ResourceModel(workspace->live(), this))
{
    setModel(m_model);
    setItemDelegate(new ResourceDelegate(m_model, this));
    setAccessibleName(tr("Instances and storages"));
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(ExtendedSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setExpandsOnDoubleClick(false);
    header()->setSectionResizeMode(QHeaderView::Fixed);
    header()->setSectionsMovable(false);
    m_placing.setSingleShot(true);
    connect(&m_placing, &QTimer::timeout, this, &ResourceView::placeButtons);
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &ResourceView::refresh);
    connect(workspace->live(), &LiveStatus::changed, this, [this] { // an activity is not part of the summary
        viewport()->update();
        m_placing.start();
    });
    connect(workspace, &Workspace::projectChanged, this, [this] { m_folds.clear(); });
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (!m_isArranging)
            Q_EMIT shownChanged();
    });
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, &m_placing,
            qOverload<>(&QTimer::start));
    for (const auto signal : {&QTreeView::expanded, &QTreeView::collapsed}) {
        connect(this, signal, this, [this](const QModelIndex &index) {
            if (!m_isArranging)
                m_folds.insert(m_model->key(index), isExpanded(index));
            Q_EMIT heightChanged();
        });
    }
    connect(this, &QTreeView::activated, this, [this](const QModelIndex &index) {
        if (const overview::DeployedRow *row = m_model->item(index))
            m_workspace->showItem(row->item);
        else
            setExpanded(index.siblingAtColumn(0), !isExpanded(index.siblingAtColumn(0)));
    });
}

void ResourceView::refresh()
{
    QStringList selected;
    for (const QModelIndex &index : selectionModel()->selectedRows())
        selected.append(m_model->key(index));
    const QString current = m_model->key(currentIndex());
    const int position = verticalScrollBar()->value();
    const QPersistentModelIndex first(m_model->index(0, 0, {}));
    {
        const QScopedValueRollback arranging(m_isArranging, true);
        m_model->refresh();
        if (!first.isValid()) { // the model was reset
            arrangeGroups();
            selectionModel()->setCurrentIndex(m_model->find(current), QItemSelectionModel::NoUpdate);
            for (const QString &key : std::as_const(selected))
                selectionModel()->select(m_model->find(key),
                                         QItemSelectionModel::Select | QItemSelectionModel::Rows);
            executeDelayedItemsLayout();
            verticalScrollBar()->setValue(position);
        }
    }
    m_placing.start();
    Q_EMIT heightChanged();
    Q_EMIT shownChanged();
}

// The storages of a small project are unfolded. In a larger one, they would push the instances out of view.
void ResourceView::arrangeGroups()
{
    using enum ResourceModel::Kind;
    constexpr int mostUnfoldedRows = 8;
    const auto resources = std::ranges::count_if(
        m_model->summary().rows, [](const overview::DeployedRow &row) { return !row.isPerson(); });
    scheduleDelayedItemsLayout();
    for (int row = 0; row < m_model->rowCount({}); ++row) {
        const QModelIndex index = m_model->index(row, 0, {});
        const ResourceModel::Kind kind = m_model->kind(index);
        if (m_model->isGroup(index))
            setFirstColumnSpanned(row, {}, true);
        setExpanded(index,
                    m_folds.value(m_model->key(index),
                                  kind == AlsoBilled ? resources == 0 : resources <= mostUnfoldedRows));
    }
}

model::ItemRef ResourceView::currentItem() const
{
    const overview::DeployedRow *row = m_model->item(currentIndex());
    return row ? row->item : model::ItemRef();
}

QList<overview::DeployedRow> ResourceView::selectedItems() const
{
    QList<overview::DeployedRow> rows;
    for (const QModelIndex &index : selectionModel()->selectedRows()) {
        if (const overview::DeployedRow *row = m_model->item(index))
            rows.append(*row);
    }
    std::ranges::sort(rows, {}, &overview::DeployedRow::item);
    return rows;
}

QList<operations::BilledResource> ResourceView::selectedBilled() const
{
    QList<operations::BilledResource> resources;
    for (const QModelIndex &index : selectionModel()->selectedRows()) {
        if (const operations::BilledResource *one = m_model->billed(index))
            resources.append(*one);
    }
    return resources;
}

QModelIndexList ResourceView::rowsInView() const
{
    QModelIndexList rows;
    for (QModelIndex index = indexAt({0, 0});
         index.isValid() && visualRect(index).top() < viewport()->height(); index = indexBelow(index))
        rows.append(index);
    return rows;
}

QStringList ResourceView::instancesInView() const
{
    QStringList names;
    for (const QModelIndex &index : rowsInView()) {
        if (const overview::DeployedRow *row = m_model->item(index);
            row && row->isInstance() && row->formerName.isEmpty())
            names.append(row->item.name);
    }
    return names;
}

void ResourceView::reveal(const QString &key)
{
    if (const QModelIndex index = m_model->find(key); index.isValid()) {
        setCurrentIndex(index);
        scrollTo(index);
    }
}

QList<PaletteEntry> ResourceView::buttonEntries(const QModelIndex &index)
{
    if (const operations::BilledResource *one = m_model->billed(index))
        return BilledCommands(m_workspace, {*one}).entries();
    const overview::DeployedRow &row = *m_model->item(index);
    QList<PaletteEntry> entries = RowCommands(m_workspace, {row}).buttons();
    const QString log = m_workspace->live()->activity(row.item).value_or(LiveStatus::Activity()).log;
    if (!log.isEmpty()) // the column has room for three buttons
        entries = QList{ButtonRow::logEntry(m_workspace->window(), log)} +
                  entries.mid(std::max<qsizetype>(entries.size() - 1, 0));
    entries.append({u"more"_s, tr("More"), {}, look::icon(u"more"_s), [this, key = m_model->key(index)] {
                        const QPoint corner =
                            m_buttons[key]->mapToGlobal(m_buttons[key]->rect().bottomLeft());
                        reveal(key);
                        showMenu(corner);
                    }});
    return entries;
}

void ResourceView::placeButtons()
{
    QModelIndexList rows = rowsInView();
    rows.removeIf([this](const QModelIndex &index) { return m_model->isGroup(index); });
    m_buttons.removeIf([&](const auto &entry) {
        if (std::ranges::any_of(rows,
                                [&](const QModelIndex &index) { return m_model->key(index) == entry.key(); }))
            return false;
        entry.value()->hide();
        m_spareButtons.append(entry.value());
        return true;
    });
    for (const QModelIndex &index : std::as_const(rows)) {
        ButtonRow *&buttons = m_buttons[m_model->key(index)];
        if (!buttons)
            buttons = m_spareButtons.isEmpty() ? new ButtonRow(viewport()) : m_spareButtons.takeLast();
        const bool isCurrent = m_model->key(index) == m_model->key(currentIndex());
        buttons->setEntries(buttonEntries(index), index.data().toString());
        buttons->setTakesFocus(isCurrent);
        buttons->setGeometry(visualRect(index.siblingAtColumn(RowCells::Buttons)));
        buttons->show();
        QWidget *previous = this;
        for (QToolButton *button : isCurrent ? buttons->buttons() : QList<QToolButton *>())
            setTabOrder(std::exchange(previous, button), button);
    }
}

void ResourceView::showMenu(const QPoint &position)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const QList<overview::DeployedRow> rows = selectedItems();
    addToMenu(menu, rows.isEmpty()     ? BilledCommands(m_workspace, selectedBilled()).entries()
                    : rows.size() == 1 ? m_workspace->itemActions(rows.first().item)
                                       : RowCommands(m_workspace, rows).entries());
    QStringList ids;
    QStringList addresses;
    for (const overview::DeployedRow &row : rows) {
        ids.append(row.id);
        addresses.append(row.ssh ? row.ssh->address : row.address);
    }
    for (const operations::BilledResource &one : selectedBilled())
        ids.append(one.id);
    menu->addSeparator();
    for (auto [text, values] : {std::pair(tr("Copy ID"), ids), std::pair(tr("Copy address"), addresses)}) {
        values.removeAll(QString());
        if (!values.isEmpty())
            menu->addAction(text, this,
                            [copied = values.join(u'\n')] { QGuiApplication::clipboard()->setText(copied); });
    }
    if (menu->isEmpty())
        menu->deleteLater();
    else
        menu->popup(position);
}

void ResourceView::contextMenuEvent(QContextMenuEvent *event)
{
    showMenu(event->globalPos());
}

// A soft ground keeps the colors of a selected row readable.
void ResourceView::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                           const QModelIndex &index) const
{
    const look::Look &look = look::Look::instance();
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    QStyleOptionViewItem plain = option;
    plain.palette.setColor(QPalette::Highlight, look.softGround(look::Role::Accent));
    if (selectionModel()->isSelected(index))
        painter->fillRect(row, plain.palette.highlight());
    QTreeView::drawRow(painter, plain, index);
    if (!index.parent().isValid() && index.row() > 0)
        painter->fillRect(row.left(), row.top(), row.width(), 1, look.line());
    if (hasFocus() && index == currentIndex().siblingAtColumn(0))
        painter->fillRect(row.left(), row.top(), 3, row.height(), look.colour(look::Role::Accent));
}

int ResourceView::buttonsWidth() const
{
    constexpr int iconsAndMargins = 84;
    return fontMetrics().horizontalAdvance(RowCommands::tr("Stop…") + RowCommands::tr("Connect…")) +
           iconsAndMargins;
}

int ResourceView::neededWidth() const
{
    return buttonsWidth() +
           (fontMetrics().averageCharWidth() * std::ranges::fold_left(columnCharacters, 0, std::plus()));
}

int ResourceView::neededHeight() const
{
    int needed = header()->sizeHint().height();
    for (QModelIndex index = m_model->index(0, 0, {}); index.isValid() && needed < window()->height();
         index = indexBelow(index))
        needed += rowHeight(index);
    return needed;
}

void ResourceView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    const int all = std::ranges::fold_left(columnCharacters, 0, std::plus());
    for (int column = 0; column < RowCells::Buttons; ++column)
        setColumnWidth(column, (viewport()->width() - buttonsWidth()) * columnCharacters.at(column) / all);
    m_placing.start();
}

void ResourceView::scrollContentsBy(int dx, int dy)
{
    QTreeView::scrollContentsBy(dx, dy);
    m_placing.start();
}

void ResourceView::updateGeometries()
{
    QTreeView::updateGeometries();
    m_placing.start();
}

} // namespace csis::shell

#include "moc_resourceview.cpp"
