// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/resourcedetails.h"

#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"
#include "core/pending/rowtext.h"
#include "widgets/overview/billedcommands.h"
#include "widgets/overview/buttonrow.h"
#include "widgets/overview/rowcommands.h"
#include "widgets/overview/usagechart.h"

#include <QHBoxLayout>
#include <QTextBrowser>

using namespace Qt::StringLiterals;

namespace csis::shell {

using overview::OverviewText;

ResourceDetails::ResourceDetails(Workspace *workspace, ResourceView *view)
    : m_workspace(workspace), m_view(view), m_text(new QTextBrowser), m_chart(new UsageChart),
      m_buttons(new ButtonRow)
{
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setTabChangesFocus(true);
    m_text->setAccessibleName(tr("Details of the selected row"));
    m_text->viewport()->setAutoFillBackground(false);
    auto *side = new QVBoxLayout;
    side->addWidget(m_chart, 1);
    side->addWidget(m_buttons, 0, Qt::AlignTop);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(look::space, look::spaceSmall, look::space, look::spaceTiny);
    row->setSpacing(look::spaceLarge);
    row->addWidget(m_text, 1);
    row->addLayout(side, 1);
    connect(view, &ResourceView::shownChanged, this, &ResourceDetails::refresh);
    hide();
}

void ResourceDetails::refresh()
{
    constexpr int mostLines = 8;
    const QList<overview::DeployedRow> rows = m_view->selectedItems();
    const QList<operations::BilledResource> billed = m_view->selectedBilled();
    const qsizetype count = rows.size() + billed.size();
    const overview::DeployedRow row = count == 1 ? rows.value(0) : overview::DeployedRow();
    QStringList lines;
    QList<PaletteEntry> entries;
    if (count > 1) {
        lines << tr("%n row(s) selected", nullptr, int(count));
        if (rows.isEmpty() || billed.isEmpty())
            entries = rows.isEmpty() ? BilledCommands(m_workspace, billed).entries()
                                     : RowCommands(m_workspace, rows).buttons();
    } else if (!rows.isEmpty()) {
        lines = describe(row);
        if (row.ssh)
            entries.append(RowCommands(m_workspace, rows).sshInstructions());
        if (row.isDeclared)
            entries.append({{}, tr("Show its history"), {}, {}, [this, item = row.item] {
                                m_workspace->showItem(item);
                                m_workspace->action(u"view.history"_s)->trigger();
                            }});
    } else if (count == 1) {
        lines << BilledCommands::title(billed.first()) << billed.first().id;
    }
    lines.removeAll(QString());
    const bool hasChart = row.usage && row.usage->hourly && !row.usage->hourly->isEmpty();
    m_chart->setVisible(hasChart);
    m_chart->setRow(row, m_view->resources()->summary().facts.now);
    m_buttons->setEntries(entries, row.item.name);
    if (const QString text = lines.join(u'\n'); m_text->toPlainText() != text)
        m_text->setPlainText(text);
    setFixedHeight(
        ((hasChart ? mostLines : std::min(int(lines.size()) + 1, mostLines)) * fontMetrics().lineSpacing()) +
        look::spaceLarge);
    setVisible(!lines.isEmpty());
}

QStringList ResourceDetails::describe(const overview::DeployedRow &row) const
{
    const overview::Summary &summary = m_view->resources()->summary();
    QStringList lines{RowCells(summary, *m_workspace->live(), row).note().detail};
    if (row.isInstance())
        return lines + describeInstance(row);
    lines << QString(row.id + u"  "_s + row.address).trimmed();
    if (!row.logins.isEmpty())
        lines << tr("Has an account on %1.").arg(row.logins.join(u", "_s));
    if (!row.hosts.isEmpty())
        lines << tr("Mounted on %1.").arg(row.hosts.join(u", "_s));
    return lines + (row.monthly ? cost::CostText::details(*row.monthly) : QStringList());
}

QStringList ResourceDetails::describeInstance(const overview::DeployedRow &row) const
{
    const QDateTime &now = m_view->resources()->summary().facts.now;
    QStringList lines{row.isRunning() ? OverviewText::logins(row, now) : OverviewText::stopping(row, now)};
    lines << OverviewText::ssh(row);
    meta::InstanceReport report = row.report;
    // What kept it awake at an earlier apply says nothing about now.
    if (row.loggedIn)
        lines << meta::UpkeepReport{report.upkeep.idle, {}}.lines();
    report.upkeep.idle.reset();
    if (row.usage)
        lines << OverviewText::use(row);
    lines << QString(row.id + u"  "_s + row.address).trimmed();
    if (!row.people.isEmpty())
        lines << tr("Accounts: %1").arg(row.people.join(u", "_s));
    if (row.schedule)
        lines << tr("Schedule: %1").arg(pending::RowText::schedule(*row.schedule));
    for (QString *time : {&report.time, report.upkeep.updates ? &report.upkeep.updates->time : nullptr}) {
        if (const QDateTime parsed = time ? QDateTime::fromString(*time, Qt::ISODate) : QDateTime();
            parsed.isValid())
            *time = OverviewText::dateAndTime(parsed);
    }
    return lines + report.lines();
}

} // namespace csis::shell

#include "moc_resourcedetails.cpp"
