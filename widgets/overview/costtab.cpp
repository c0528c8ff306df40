// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/costtab.h"

#include "widgets/look/emptystate.h"
#include "widgets/look/look.h"
#include "widgets/overview/costchart.h"
#include "widgets/overview/costfigures.h"
#include "widgets/overview/costtable.h"
#include "widgets/workspace/elsewhere.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QStackedLayout>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QDate firstOfThisMonth()
{
    return overview::startOfMonth(QDateTime::currentDateTimeUtc()).date();
}

} // namespace

CostTab::CostTab(Workspace *workspace)
    : m_workspace(workspace), m_month(new QComboBox), m_view(new QComboBox),
      m_export(new QPushButton(tr("Export as CSV…"))), m_read(new QAction(tr("Read the cost"), this)),
      m_figures(new CostFigures), m_chart(new CostChart), m_table(new CostTable), m_problem(new QLabel),
      m_basis(new QLabel), m_placeholder(new look::EmptyState),
      m_chartAndTable(new QBoxLayout(QBoxLayout::TopToBottom)), m_body(new QStackedLayout)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(look::spaceLarge, look::space, look::spaceLarge, look::space);
    column->setSpacing(look::space);
    column->addLayout(makeHeader());
    column->addLayout(m_body, 1);
    m_body->addWidget(m_placeholder);
    m_body->addWidget(makeContent());
    setFocusProxy(m_month);

    connect(m_month, &QComboBox::currentIndexChanged, this, [this] {
        if (chosenMonth() < firstOfThisMonth())
            askForMonth();
        else
            refresh();
    });
    connect(m_view, &QComboBox::currentIndexChanged, m_chart,
            [this](int index) { m_chart->setRunningTotal(index == 1); });
    connect(m_table, &QTreeWidget::itemSelectionChanged, m_chart,
            [this] { m_chart->setHighlighted(m_table->selectedLine()); });
    connect(m_export, &QPushButton::clicked, this, &CostTab::exportCsv);
    connect(m_read, &QAction::triggered, this, &CostTab::askForMonth);
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &CostTab::refresh);
    connect(workspace, &Workspace::projectChanged, this, &CostTab::clear);
    connect(workspace, &Workspace::targetChanged, this, &CostTab::clear);
    clear();
}

QLayout *CostTab::makeHeader()
{
    m_month->setAccessibleName(tr("Month"));
    m_month->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_view->setAccessibleName(tr("Bars"));
    m_view->addItems({tr("Each day"), tr("Running total")});
    auto *row = new QHBoxLayout;
    row->setSpacing(look::spaceSmall);
    row->addWidget(m_month);
    row->addWidget(m_view);
    row->addStretch();
    row->addWidget(m_export);
    return row;
}

QWidget *CostTab::makeContent()
{
    for (QLabel *label : {m_problem, m_basis}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_basis->setForegroundRole(QPalette::PlaceholderText);
    m_chartAndTable->setSpacing(look::spaceLarge);
    m_chartAndTable->addWidget(m_chart, 3);
    m_chartAndTable->addWidget(m_table, 2);
    auto *content = new QWidget;
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(look::spaceSmall);
    column->addWidget(m_figures);
    column->addWidget(m_problem);
    column->addLayout(m_chartAndTable, 1);
    column->addWidget(m_basis);
    return content;
}

QDate CostTab::chosenMonth() const
{
    return m_month->count() > 0 ? m_month->currentData().toDate() : firstOfThisMonth();
}

void CostTab::clear()
{
    const QSignalBlocker quiet(m_month);
    m_month->clear();
    m_asked = {};
    m_report.reset();
    ++m_generation;
    showPlaceholder({});
}

void CostTab::listMonths()
{
    const QList<QDate> months =
        QList{firstOfThisMonth()} +
        overview::earlierMonths(m_workspace->live()->summary()->facts.meta, QDateTime::currentDateTimeUtc());
    if (m_month->count() == months.size() && m_month->itemData(0).toDate() == months.first())
        return;
    const QDate chosen = m_month->currentIndex() > 0 ? chosenMonth() : months.first();
    const QSignalBlocker quiet(m_month);
    m_month->clear();
    for (const QDate month : months)
        m_month->addItem(overview::LedgerText::month(month), month);
    m_month->setCurrentIndex(std::max(m_month->findData(chosen), 0));
}

void CostTab::askForMonth()
{
    m_asked = chosenMonth();
    m_report.reset();
    refresh();
    Q_EMIT monthAsked(m_asked);
}

void CostTab::setReport(const Result<overview::UsageReport> &report)
{
    m_report = report;
    refresh();
}

void CostTab::refresh()
{
    if (!isVisible())
        return;
    listMonths();
    const int generation = ++m_generation;
    const overview::SummaryPtr summary = m_workspace->live()->summary();
    const bool isAsked = m_asked == chosenMonth();
    // The Overview reads no usage once nothing is deployed, although the month can have had a cost.
    const bool followsSummary = chosenMonth() == firstOfThisMonth() && !(isAsked && summary->rows.isEmpty());
    if (!followsSummary && !(isAsked && m_report && *m_report)) {
        showPlaceholder(isAsked && m_report ? m_report->error().message : QString());
        return;
    }
    const overview::UsageReport report = followsSummary ? summary->facts.usage : **m_report;
    workElsewhere(
        this,
        [summary, report] {
            overview::Facts facts = summary->facts;
            facts.usage = report;
            return overview::ledgerOf(facts, summary->rows);
        },
        [this, generation, report](const auto &ledger) {
            if (generation == m_generation)
                showLedger(*ledger, report);
        });
}

void CostTab::showLedger(const overview::Ledger &ledger, const overview::UsageReport &report)
{
    if (ledger.lines.isEmpty()) {
        const overview::Facts &facts = m_workspace->live()->summary()->facts;
        const QString unread = facts.status.needsSignIn ? facts.status.problems.value(0) : facts.statusError;
        showPlaceholder(ledger.month.isValid()     ? report.othersProblem
                        : report.problem.isEmpty() ? unread
                                                   : report.problem);
        if (ledger.month.isValid() && report.othersProblem.isEmpty())
            m_placeholder->setContent(u"state"_s, tr("No cost in %1").arg(m_month->currentText()),
                                      tr("Meta-state records no instance and no storage for this month."));
        return;
    }
    QStringList problems;
    if (report.isDenied)
        problems << tr(
            "You may not read CloudWatch, so running hours and the size of buckets are unknown. Ask "
            "for the permission cloudwatch:GetMetricStatistics.");
    else if (!report.problem.isEmpty())
        problems << tr("Cannot read the usage from CloudWatch: %1").arg(report.problem);
    if (!report.othersProblem.isEmpty())
        problems << tr("It is unknown whether more is billed: %1").arg(report.othersProblem);
    m_problem->setText(problems.join(u'\n'));
    m_problem->setVisible(!problems.isEmpty());
    m_basis->setText(overview::LedgerText::basis(ledger));
    m_basis->setToolTip(report.sources.join(u'\n').toHtmlEscaped());
    m_body->setCurrentIndex(1);
    m_export->setEnabled(true);
    m_view->setEnabled(ledger.outlook.soFar.has_value());
    // Bars without the instances would look like a cheap month.
    m_chart->setVisible(ledger.outlook.soFar.has_value());
    if (ledger == m_ledger)
        return;
    m_ledger = ledger;
    m_figures->setFigures(overview::LedgerText::figures(ledger));
    m_chart->setLedger(ledger);
    m_table->setLedger(ledger);
}

void CostTab::showPlaceholder(const QString &problem)
{
    const overview::Summary &summary = *m_workspace->live()->summary();
    const meta::MetaState &meta = summary.facts.meta;
    const QString icon = u"state"_s;
    if (!problem.isEmpty())
        m_placeholder->setContent(icon, tr("The cost is unknown"), problem,
                                  m_asked == chosenMonth() ? QList{m_read} : QList<QAction *>());
    else if (m_asked == chosenMonth() || !summary.rows.isEmpty() || !summary.facts.hasProject)
        m_placeholder->setContent(icon, tr("Reading the cost…"), {});
    else if (meta.storageState.isEmpty() && meta.instanceState.isEmpty())
        m_placeholder->setContent(icon, tr("Nothing is deployed yet"),
                                  tr("After the first apply, this tab shows what each item costs each day."));
    else
        m_placeholder->setContent(
            icon, tr("Nothing is deployed now"),
            tr("What was deleted this month still had a cost, and snapshots may remain."), {m_read});
    m_ledger = {};
    m_body->setCurrentIndex(0);
    m_export->setEnabled(false);
    m_view->setEnabled(false);
}

void CostTab::exportCsv()
{
    Q_EMIT m_workspace->saveBytesAsked(u"cost-%1.csv"_s.arg(m_ledger.month.toString(u"yyyy-MM")),
                                       m_ledger.toCsv());
}

void CostTab::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void CostTab::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    const bool isWide = width() > fontMetrics().averageCharWidth() * 200;
    m_chartAndTable->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_chartAndTable->setStretch(1, isWide ? 2 : 3);
}

} // namespace csis::shell

#include "moc_costtab.cpp"
