// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/peopletab.h"

#include "widgets/look/elidedlabel.h"
#include "widgets/look/emptystate.h"
#include "widgets/look/icons.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/operations/userremovalsheet.h"
#include "widgets/overview/peopledetails.h"
#include "widgets/overview/peoplesheets.h"
#include "widgets/overview/peopleview.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QShortcut>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {

using overview::PeopleText;
using overview::PersonRow;

PeopleTab::PeopleTab(Workspace *workspace, ItemOperations *items)
    : m_workspace(workspace), m_model(new PeopleModel(this)), m_view(new PeopleView(m_model)),
      m_details(new PeopleDetails), m_empty(new look::EmptyState), m_filter(new QLineEdit),
      m_only(new QPushButton), m_count(new QLabel), m_sources(new look::ElidedLabel(Qt::ElideRight)),
      m_body(new QBoxLayout(QBoxLayout::TopToBottom))
{
    m_body->addWidget(m_view, 1);
    m_body->addWidget(m_empty, 1);
    m_body->addWidget(m_details, 1);
    m_sources->setContentsMargins(look::space, look::spaceTiny, look::space, look::spaceTiny);
    m_sources->setForegroundRole(QPalette::PlaceholderText);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(makeFilterRow(items));
    column->addLayout(makeButtonRow());
    column->addLayout(m_body, 1);
    column->addWidget(m_sources);
    setFocusProxy(m_view);

    connect(workspace->live(), &LiveStatus::summaryChanged, this, &PeopleTab::refresh);
    connect(&look::Look::instance(), &look::Look::changed, this, &PeopleTab::showSelection);
    connect(workspace, &Workspace::projectChanged, this, &PeopleTab::clearFilters);
    connect(m_model, &PeopleModel::modelReset, this, &PeopleTab::showSelection);
    connect(m_view, &PeopleView::selected, this, &PeopleTab::showSelection);
    connect(m_view, &PeopleView::selected, this, &PeopleTab::askInstancesOfSelection);
    connect(m_view, &PeopleView::activated, this, [this](const QModelIndex &index) {
        if (const PersonRow &person = m_model->person(index.row()); person.isUser)
            m_workspace->showItem(person.ref());
    });
    m_view->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_view, &PeopleView::customContextMenuRequested, this,
            [this](const QPoint &position) { showMenu(m_view->viewport()->mapToGlobal(position)); });
    connect(new QShortcut(QKeySequence::Delete, m_view, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, m_buttons.last(), &QPushButton::click);
    showSelection();
}

QLayout *PeopleTab::makeFilterRow(ItemOperations *items)
{
    constexpr int filterWidth = 340;
    m_filter->setPlaceholderText(tr("Filter by name, instance or state"));
    m_filter->setAccessibleName(tr("Filter the people"));
    m_filter->setClearButtonEnabled(true);
    m_filter->setMaximumWidth(filterWidth);
    connect(m_filter, &QLineEdit::textChanged, m_model, &PeopleModel::setFilter);
    m_only->setIcon(look::icon(u"close"_s));
    m_only->setToolTip(tr("Show everyone"));
    m_only->hide();
    connect(m_only, &QPushButton::clicked, this, &PeopleTab::clearFilters);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(look::space, look::spaceSmall, look::space, 0);
    row->setSpacing(look::spaceSmall);
    row->addWidget(m_filter, 2);
    row->addWidget(m_only);
    row->addStretch(1);
    for (const auto &[id, text] : {std::pair(u"add.users"_s, tr("Add a person…")),
                                   std::pair(u"add.user-list"_s, tr("Import a list…"))}) {
        auto *button = new QPushButton(text);
        connect(button, &QPushButton::clicked, this, [items, id] {
            for (const PaletteEntry &entry : items->addEntries()) {
                if (entry.id == id)
                    entry.run();
            }
        });
        row->addWidget(button);
    }
    return row;
}

QLayout *PeopleTab::makeButtonRow()
{
    auto *row = new QHBoxLayout;
    row->setContentsMargins(look::space, look::spaceSmall, look::space, look::spaceSmall);
    row->setSpacing(look::spaceSmall);
    for (const Command &command : commands()) {
        auto *button = new QPushButton(command.text);
        connect(button, &QPushButton::clicked, this,
                [this, position = m_buttons.size()] { commands().at(position).run(); });
        m_buttons.append(button);
        row->addWidget(button);
    }
    row->addStretch(1);
    row->addWidget(m_count);
    return row;
}

QList<PeopleTab::Command> PeopleTab::commands() const
{
    const QList<PersonRow> selected = m_view->selectedPeople();
    const auto those = [&](const auto &isMeant) {
        QStringList names;
        for (const PersonRow &person : selected) {
            if (person.isUser && std::invoke(isMeant, person))
                names.append(person.name);
        }
        return names;
    };
    const QStringList all = those(&PersonRow::isUser);
    const QStringList ending = those([](const PersonRow &one) { return one.lastDay.isValid(); });
    const QStringList withSudo = those(&PersonRow::hasSudo);
    const QStringList withoutSudo = those([](const PersonRow &one) {
        return !one.hasSudo || !std::ranges::all_of(one.accounts, &PersonRow::Account::hasSudo);
    });
    Workspace *workspace = m_workspace;
    const auto remove = [workspace, all] {
        QList<model::ItemRef> users;
        for (const QString &name : all)
            users.append({u"users"_s, name});
        for (const PaletteEntry &entry : UserRemovalSheet::entries(workspace, users))
            entry.run();
    };
    return {{tr("Set last day…"), all, [=] { PeopleSheets::setLastDay(workspace, all); }},
            {tr("Clear last day…"), ending, [=] { PeopleSheets::clearLastDay(workspace, ending); }},
            {tr("Give sudo…"), withoutSudo, [=] { PeopleSheets::setSudo(workspace, withoutSudo, true); }},
            {tr("Take sudo…"), withSudo, [=] { PeopleSheets::setSudo(workspace, withSudo, false); }},
            {tr("Add a key…"), selected.size() == 1 ? all : QStringList(),
             [=] { PeopleSheets::addKey(workspace, all.value(0)); }},
            {tr("Remove…"), all, remove}};
}

void PeopleTab::showOnly(const QStringList &names, const QString &reason)
{
    constexpr int reasonWidth = 260;
    m_filter->clear();
    m_model->setOnly(QSet<QString>(names.begin(), names.end()));
    m_only->setText(fontMetrics().elidedText(reason, Qt::ElideRight, reasonWidth).replace(u'&', u"&&"_s));
    m_only->setAccessibleName(tr("Clear the filter: %1").arg(reason));
    m_only->show();
}

void PeopleTab::reveal(const QString &name)
{
    clearFilters();
    m_view->select({name});
}

void PeopleTab::clearFilters()
{
    if (m_only->hasFocus())
        m_filter->setFocus();
    m_only->hide();
    m_filter->clear();
    m_model->setOnly(std::nullopt);
}

model::ItemRef PeopleTab::currentItem() const
{
    const QList<PersonRow> selected = m_view->selectedPeople();
    return selected.size() == 1 ? selected.first().ref() : model::ItemRef();
}

void PeopleTab::refresh()
{
    m_isOutdated = !isVisible();
    if (m_isOutdated)
        return;
    const overview::Summary &summary = *m_workspace->live()->summary();
    m_model->setPeople(summary.people, QDateTime::currentDateTimeUtc());
    m_view->fitColumns();
    m_sources->setText(PeopleText::sources(summary.people, m_model->now()));
    m_sources->setVisible(!m_sources->text().isEmpty());
    showSelection();
}

void PeopleTab::showSelection()
{
    const QList<PersonRow> selected = m_view->selectedPeople();
    const qsizetype total = m_model->people().size();
    const int shown = m_model->rowCount({});
    m_count->setText(!selected.isEmpty() ? tr("%1 of %2 selected").arg(selected.size()).arg(total)
                     : shown < total     ? tr("%1 of %2 shown").arg(shown).arg(total)
                     : total == 1        ? tr("1 person")
                                         : tr("%1 people").arg(total));
    for (qsizetype i = 0; const Command &command : commands())
        m_buttons[i++]->setEnabled(!command.names.isEmpty());
    m_details->setPeople(selected, m_model->now());
    m_details->setVisible(shown > 0);
    m_view->setVisible(shown > 0);
    m_empty->setVisible(shown == 0);
    if (shown == 0 && total > 0)
        m_empty->setContent(u"filter"_s, tr("Nobody matches"), tr("Change or clear the filter."));
    else if (shown == 0)
        m_empty->setContent(u"user"_s, tr("No people yet"),
                            tr("Add a person or import a list. Each gets an account on the instances."));
}

// Being asked is load on an instance, so browsing the table must not ask again and again.
void PeopleTab::askInstancesOfSelection()
{
    constexpr qint64 freshSeconds = 600;
    const QList<PersonRow> selected = m_view->selectedPeople();
    QStringList instances;
    for (const PersonRow::Account &account :
         selected.size() == 1 ? selected.first().accounts : QList<PersonRow::Account>()) {
        const bool isFresh = account.reported.isValid() &&
                             account.reported.secsTo(QDateTime::currentDateTimeUtc()) < freshSeconds;
        if (account.isDeployed && !isFresh &&
            m_workspace->live()->stateOf({u"instances"_s, account.instance}) == "running"_L1)
            instances.append(account.instance);
    }
    if (!instances.isEmpty())
        Q_EMIT m_workspace->live()->answersNeeded(instances);
}

void PeopleTab::showMenu(const QPoint &position)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const Command &command : commands()) {
        if (!command.names.isEmpty())
            menu->addAction(command.text, this, command.run);
    }
    if (const model::ItemRef item = currentItem(); !item.name.isEmpty())
        addToMenu(menu, m_workspace->itemActions(item));
    // A keyboard cannot reach the header.
    menu->addSeparator();
    QMenu *order = menu->addMenu(tr("Sort by"));
    for (int column = 0; column < PeopleText::columnCount; ++column) {
        order->addAction(PeopleText::heading(PeopleText::Column(column)), this, [this, column] {
            const QHeaderView *header = m_view->header();
            const bool reverses = header->sortIndicatorSection() == column &&
                                  header->sortIndicatorOrder() == Qt::AscendingOrder;
            m_view->sortByColumn(column, reverses ? Qt::DescendingOrder : Qt::AscendingOrder);
        });
    }
    menu->popup(position);
}

void PeopleTab::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_isOutdated)
        refresh();
}

void PeopleTab::resizeEvent(QResizeEvent *event)
{
    constexpr int widthForTwoPanes = 1300;
    QWidget::resizeEvent(event);
    const bool isWide = width() >= widthForTwoPanes;
    m_body->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_details->setMaximumSize(isWide ? width() / 3 : QWIDGETSIZE_MAX,
                              isWide ? QWIDGETSIZE_MAX : height() / 4);
}

} // namespace csis::shell

#include "moc_peopletab.cpp"
