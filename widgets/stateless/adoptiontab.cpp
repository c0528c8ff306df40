// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/adoptiontab.h"

#include "widgets/look/paddeddelegate.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace csis::stateless {

AdoptionTab::AdoptionTab()
    : m_decisions(
          new DecisionList(tr("Adoption candidates"), {tr("Adopt as"), tr("Existing resource"), tr("Match")}))
{
    auto *help = new QLabel(
        tr("Select the existing resources that this folder should manage instead of creating new ones, then "
           "plan again. The apply tags them and changes them to match the configuration."));
    help->setWordWrap(true);
    m_unownedTitle->setFont(look::Look::heading(font()));
    m_filter->setPlaceholderText(tr("Filter"));
    m_filter->setAccessibleName(tr("Filter"));
    m_unownedList->setAccessibleName(tr("Resources without an estate"));
    m_unownedList->setHeaderLabels({tr("Type"), tr("ID"), tr("Region"), tr("Name")});
    m_unownedList->setItemDelegate(new look::PaddedDelegate(this));
    m_unownedList->setRootIsDecorated(false);
    m_unownedList->setUniformRowHeights(true);
    m_unownedList->setFrameShape(QFrame::NoFrame);
    m_unownedList->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    auto *titleRow = new QHBoxLayout;
    titleRow->addWidget(m_unownedTitle, 1);
    titleRow->addWidget(m_filter);
    auto *column = new QVBoxLayout(this);
    column->setSpacing(look::spaceSmall);
    column->addWidget(help);
    column->addWidget(m_decisions, 1);
    column->addLayout(makeEntryRow());
    column->addSpacing(look::spaceSmall);
    column->addLayout(titleRow);
    column->addWidget(m_unownedList, 1);
    m_searched->setTextFormat(Qt::PlainText);
    m_searched->setWordWrap(true);
    m_searched->setForegroundRole(QPalette::PlaceholderText);
    column->addWidget(m_searched);
    connect(m_filter, &QLineEdit::textChanged, this, &AdoptionTab::listUnowned);
    connect(m_unownedList, &QTreeWidget::itemSelectionChanged, this, [this] {
        if (const QTreeWidgetItem *item = m_unownedList->selectedItems().value(0))
            m_id->setText(item->text(1));
    });
}

QLayout *AdoptionTab::makeEntryRow()
{
    m_address->setEditable(true);
    m_address->setInsertPolicy(QComboBox::NoInsert);
    m_address->setCompleter(nullptr);
    m_address->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_address->setAccessibleName(tr("Address"));
    m_address->lineEdit()->setPlaceholderText(tr("Address, such as aws_vpc.main"));
    m_id->setAccessibleName(tr("ID"));
    m_id->setPlaceholderText(tr("ID, or select a resource below"));
    auto *add = new QPushButton(tr("Add"));
    add->setEnabled(false);
    const auto enable = [this, add] {
        add->setEnabled(m_address->currentText().contains(u'.') && !m_id->text().trimmed().isEmpty());
    };
    connect(m_address, &QComboBox::currentTextChanged, this, enable);
    connect(m_id, &QLineEdit::textChanged, this, enable);
    connect(m_id, &QLineEdit::returnPressed, add, &QPushButton::click);
    connect(add, &QPushButton::clicked, this, [this] {
        const QString address = m_address->currentText().trimmed();
        const QString id = m_id->text().trimmed();
        m_decisions->addChecked(
            {{desk::Decision::Kind::Adopt, address, id}, {address, id, tr("Entered by you")}});
        m_address->clearEditText();
        m_address->setFocus();
        m_id->clear();
    });
    auto *row = new QHBoxLayout;
    row->addWidget(m_address, 1);
    row->addWidget(m_id, 1);
    row->addWidget(add);
    return row;
}

void AdoptionTab::setPlan(const events::Estate &estate)
{
    QList<DecisionList::Row> rows;
    for (const events::AdoptionCandidate &one : estate.foreign.candidates) {
        const QString match =
            one.blocks ? tr("The name is taken: adopt it, or use another name") : one.matched.join(u", "_s);
        rows.append({{desk::Decision::Kind::Adopt, one.address, one.id}, {one.address, one.id, match}});
    }
    m_decisions->offer(rows);
    m_address->clear();
    for (const events::EstateChange &change : estate.changes) {
        if (change.action == "create"_L1)
            m_address->addItem(change.address);
    }
    m_address->setCurrentIndex(-1);
    m_unowned = estate.foreign.resources;
    m_unownedTitle->setText(
        estate.foreign.searched.isEmpty()
            ? tr("Resources without an estate: not searched")
            : tr("Resources without an estate, of the searched types (%1)").arg(m_unowned.size()));
    QStringList lines;
    if (!estate.foreign.searched.isEmpty())
        lines.append(tr("Searched types: %1.").arg(estate.foreign.searched.join(u", "_s)));
    for (const auto &[name, count] : estate.foreign.otherEstates.asKeyValueRange())
        lines.append(tr("Resources of estate %2: %1.").arg(count).arg(name));
    m_searched->setText(lines.join(u' '));
    listUnowned();
}

void AdoptionTab::listUnowned()
{
    constexpr qsizetype mostRows = 1000;
    QList<QTreeWidgetItem *> items;
    for (const events::UnownedResource &one : std::as_const(m_unowned)) {
        const QStringList cells{one.type, one.id, one.region, one.name};
        if (!cells.join(u' ').contains(m_filter->text(), Qt::CaseInsensitive))
            continue;
        if (items.size() == mostRows) {
            items.append(new QTreeWidgetItem(QStringList{tr("Use the filter to see more")}));
            break;
        }
        items.append(new QTreeWidgetItem(cells));
    }
    m_unownedList->clear();
    m_unownedList->addTopLevelItems(items);
}

} // namespace csis::stateless

#include "moc_adoptiontab.cpp"
