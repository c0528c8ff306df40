// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/resourcedetails.h"

#include "core/cost/costtext.h"
#include "widgets/look/icons.h"
#include "widgets/overview/attentionview.h"
#include "widgets/overview/billedcommands.h"
#include "widgets/overview/buttonrow.h"
#include "widgets/overview/rowcommands.h"
#include "widgets/overview/usagechart.h"

#include <QGridLayout>
#include <QLabel>

using namespace Qt::StringLiterals;

namespace csis::shell {

ResourceDetails::ResourceDetails(Workspace *workspace, ResourceView *view, AttentionSource *attention)
    : m_workspace(workspace), m_view(view), m_attention(attention), m_title(new QLabel),
      m_entries(new AttentionView), m_chart(new UsageChart), m_body(new QBoxLayout(QBoxLayout::TopToBottom)),
      m_grid(new QGridLayout), m_buttons(new ButtonRow)
{
    QFont large = look::Look::heading(font());
    large.setPointSizeF(large.pointSizeF() * 1.2);
    m_title->setFont(large);
    m_title->setTextFormat(Qt::PlainText);
    m_title->setWordWrap(true);
    m_grid->setColumnStretch(1, 1);
    m_grid->setHorizontalSpacing(look::space);
    m_grid->setVerticalSpacing(look::spaceTiny);
    m_grid->setAlignment(Qt::AlignTop);
    m_body->setSpacing(look::spaceLarge);
    m_body->addWidget(m_chart, 1, Qt::AlignTop);
    m_body->addLayout(m_grid, 1);
    auto *header = new QHBoxLayout;
    header->addWidget(m_title, 1);
    header->addWidget(m_buttons);
    auto *column = new QVBoxLayout(new QWidget);
    column->setContentsMargins(look::spaceLarge, look::spaceSmall, look::space, look::spaceSmall);
    column->setSpacing(look::spaceSmall);
    column->addLayout(header);
    column->addWidget(m_entries);
    column->addLayout(m_body);
    column->addStretch(1);
    setWidget(column->parentWidget());
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(tr("Details of the selected row"));
    connect(view, &ResourceView::shownChanged, this, &ResourceDetails::refresh);
}

void ResourceDetails::setWide(bool isWide)
{
    m_body->setDirection(isWide ? QBoxLayout::RightToLeft : QBoxLayout::TopToBottom);
    m_body->setStretch(0, isWide ? 1 : 0);
}

void ResourceDetails::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    const int line = fontMetrics().height();
    const bool isWide = m_body->direction() != QBoxLayout::TopToBottom;
    m_chart->setFixedHeight(std::clamp(isWide ? height() - (4 * line) : height() / 3, 6 * line, 20 * line));
}

void ResourceDetails::refresh()
{
    const QList<overview::DeployedRow> rows = m_view->selectedItems();
    const QList<operations::BilledResource> billed = m_view->selectedBilled();
    const qsizetype count = rows.size() + billed.size();
    const QList<overview::DeployedRow> &all = m_view->resources()->summary().rows;
    if (billed.isEmpty() && count < 2 && !all.isEmpty())
        return showItem(count == 1 ? rows.first() : all.first());
    QList<overview::ItemFact> facts;
    QList<PaletteEntry> buttons;
    if (billed.size() == 1 && count == 1) {
        const operations::BilledResource &one = billed.first();
        m_title->setText(BilledCommands::title(one));
        facts = {{tr("Price"), cost::CostText::amount(BilledCommands::costOf(one))}, {tr("ID"), one.id}};
    } else {
        m_title->setText(tr("%n row(s) selected", nullptr, int(count)));
        if (rows.isEmpty() != billed.isEmpty())
            buttons = rows.isEmpty() ? BilledCommands(m_workspace, billed).entries()
                                     : RowCommands(m_workspace, rows).buttons();
    }
    m_chart->hide();
    m_entries->setEntries({});
    m_buttons->setEntries(buttons, {});
    showFacts(facts);
}

void ResourceDetails::showItem(const overview::DeployedRow &row)
{
    const overview::Summary &summary = m_view->resources()->summary();
    m_title->setText(row.item.name);
    m_entries->setEntries(m_attention->groupedEntriesOf(row.item));
    m_chart->setVisible(row.usage && row.usage->hourly && !row.usage->hourly->isEmpty());
    m_chart->setRow(row, summary.facts.now);
    QList<overview::ItemFact> facts = overview::itemFacts(summary, row);
    if (const auto activity = m_workspace->live()->activity(row.item);
        activity && !activity->result.isEmpty())
        facts.prepend({tr("Result"), activity->result});
    showFacts(facts);
    QList<PaletteEntry> buttons;
    if (!row.people.isEmpty())
        buttons.append(
            {{},
             row.people.size() == 1 ? tr("1 person") : tr("%1 people").arg(row.people.size()),
             {},
             {},
             [this, row] { Q_EMIT m_attention->peopleAsked(row.people, tr("on %1").arg(row.item.name)); }});
    if (row.isDeclared)
        buttons.append({{}, tr("Show its history"), {}, look::icon(u"runs"_s), [this, item = row.item] {
                            m_workspace->showItem(item);
                            m_workspace->action(u"view.history"_s)->trigger();
                        }});
    if (row.ssh) {
        buttons.append(RowCommands(m_workspace, {row}).sshInstructions());
        buttons.last().icon = look::icon(u"key"_s);
    }
    m_buttons->setEntries(buttons, row.item.name);
}

void ResourceDetails::showFacts(const QList<overview::ItemFact> &facts)
{
    while (m_facts.size() < facts.size()) {
        const auto row = int(m_facts.size());
        const auto [label, value] = m_facts.emplace_back(new QLabel, new QLabel);
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setAlignment(Qt::AlignTop);
        value->setTextFormat(Qt::PlainText);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        value->setWordWrap(true);
        value->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        m_grid->addWidget(label, row, 0);
        m_grid->addWidget(value, row, 1);
    }
    for (qsizetype i = 0; i < m_facts.size(); ++i) {
        const auto [label, value] = m_facts[i];
        const overview::ItemFact fact = facts.value(i);
        label->setText(fact.label);
        value->setText(fact.value);
        value->setAccessibleDescription(fact.label);
        label->setVisible(i < facts.size());
        value->setVisible(i < facts.size());
    }
}

} // namespace csis::shell

#include "moc_resourcedetails.cpp"
