// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/overviewoutput.h"
#include "app/cli/table.h"
#include "core/cost/costtext.h"
#include "core/lifecycle/removals.h"
#include "core/operations/drifttext.h"
#include "core/overview/ledgertext.h"
#include "core/overview/savings.h"
#include "workers/cloud/pricelist.h"
#include "workers/files/system.h"
#include "workers/instances/statusquery.h"
#include "workers/pipeline/monthcost.h"
#include "workers/process/hints.h"
#include "workers/project/spending.h"

#include <QJsonArray>
#include <QStringDecoder>

#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

using cost::CostText;

QJsonValue roundedOrNull(std::optional<double> value)
{
    return value ? QJsonValue(std::round(*value * 1e6) / 1e6) : QJsonValue();
}

QJsonObject itemCostJson(const cost::ItemCost &item)
{
    const QStringList texts = CostText::details(item);
    QJsonArray lines;
    for (const cost::CostLine &line : item.lines)
        lines.append(QJsonObject{{u"meter"_s, cost::meterName(line.meter)},
                                 {u"variant"_s, line.variant},
                                 {u"quantity"_s, roundedOrNull(line.quantity)},
                                 {u"rate"_s, roundedOrNull(line.rate)},
                                 {u"monthly"_s, roundedOrNull(line.monthly())},
                                 {u"text"_s, texts[lines.size()]}});
    const bool hasAmount = std::ranges::any_of(
        item.lines, [](const cost::CostLine &line) { return line.monthly().has_value(); });
    return {{u"kind"_s, item.item.kind},
            {u"name"_s, item.item.name},
            {u"monthly"_s, hasAmount ? roundedOrNull(item.monthly) : QJsonValue()},
            {u"has_usage"_s, item.hasUsage},
            {u"has_unknown"_s, item.hasUnknown},
            {u"lines"_s, lines}};
}

QJsonObject estimateJson(const cost::Estimate &estimate)
{
    QJsonArray items;
    for (const cost::ItemCost &item : estimate.items)
        items.append(itemCostJson(item));
    return {{u"currency"_s, u"USD"_s},
            {u"monthly"_s, roundedOrNull(estimate.monthly)},
            {u"has_usage"_s, estimate.hasUsage},
            {u"has_unknown"_s, estimate.hasUnknown},
            {u"budget"_s, roundedOrNull(estimate.budget)},
            {u"over_budget"_s, estimate.isOverBudget()},
            {u"sources"_s, QJsonArray::fromStringList(estimate.sources)},
            {u"items"_s, items}};
}

QStringList estimateLines(const cost::Estimate &estimate)
{
    const QHash<QString, QString> titles{{u"instances"_s, tr("Instance %1")},
                                         {u"storages"_s, tr("Storage %1")}};
    QList<QStringList> rows;
    for (const cost::ItemCost &item : estimate.items)
        rows.append({titles.value(item.item.kind, tr("Runtime %1")).arg(item.title), CostText::amount(item)});
    rows.append({tr("Total"), CostText::amount(estimate)});
    const QStringList headings = tableLines(rows);
    QStringList lines;
    for (qsizetype i = 0; i < estimate.items.size(); ++i) {
        lines.append(headings[i]);
        for (const QString &detail : CostText::details(estimate.items[i]))
            lines.append(u"  "_s + detail);
    }
    return lines + QStringList{QString(), headings.last()} + estimate.sources;
}

QStringList ledgerLines(const overview::Ledger &ledger)
{
    using overview::LedgerText;
    QList<QStringList> rows{{LedgerText::month(ledger.month).toUpper(), {}, u"COST"_s, u"FORECAST"_s}};
    for (const overview::LedgerLine &line : ledger.lines) {
        rows.append({LedgerText::title(line), LedgerText::detail(line), LedgerText::amount(line.usage.cost),
                     LedgerText::amount(line.forecast)});
        for (const auto &[charge, dollars] : LedgerText::charges(line))
            rows.append({u"- "_s + charge, {}, LedgerText::amount(dollars), {}});
    }
    if (ledger.isEarlierMonth)
        std::ranges::for_each(rows, &QStringList::removeLast);
    QList<QStringList> figures;
    for (const LedgerText::Figure &figure : LedgerText::figures(ledger))
        figures.append({figure.label, figure.amount, figure.note});
    return tableLines(rows) << QString() << tableLines(figures) << LedgerText::basis(ledger);
}

/// What EC2 and CloudWatch report about the deployed items.
struct Measurement
{
    operations::DeploymentStatus status;
    overview::UsageReport usage;
    Result<cloud::BudgetReport> budget;

    cost::Reported reported() const
    {
        cost::Reported all{status.inAws};
        for (const auto &[item, one] : usage.items.asKeyValueRange()) {
            if (!one.measured.isEmpty() && !usage.isEarlierMonth)
                all.measured.insert(item, one.measured);
        }
        return all;
    }

    /// Whether an instance or a volume may be larger than the estimate assumes.
    bool isIncomplete() const
    {
        return !status.warnings.isEmpty() ||
               std::ranges::contains(status.instances, u"unknown"_s, &operations::InstanceStatus::state);
    }

    QStringList problems() const
    {
        QStringList all = status.problems + status.warnings;
        if (!usage.problem.isEmpty() && !usage.isDenied)
            all.append(tr("Cannot read the usage from CloudWatch: %1").arg(usage.problem));
        if (!usage.othersProblem.isEmpty())
            all.append(tr("It is unknown whether more is billed: %1").arg(usage.othersProblem));
        all.removeDuplicates();
        return all;
    }
};

class CostCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"cost",
                "Estimate what the project costs per month, and has cost so far",
                CommandGroup::Main,
                DryRun::readOnly(),
                {Globals::Project | Globals::Json},
                "cost\ncost --so-far\ncost --month 2026-12 --csv\ncost --refresh --json",
                Deployed::Status};
    }

    void declare(OptionSet &options) override
    {
        options.flag("--refresh", m_refresh, "Fetch the prices from AWS even if the cached ones are recent");
        options.flag("--so-far", m_soFar,
                     "Also show this month's cost so far, its forecast, and what could be saved");
        options.flag("--declared", m_declared, "Price the configuration without asking AWS what is deployed")
            .excludes("--so-far");
        options.text("--month", m_month, "Show only the cost of this month, given as YYYY-MM")
            .excludes("--declared");
        options.flag("--csv", m_csv, "Print only the month's cost by day and item, as CSV")
            .excludes("--declared");
        options.list("--instance", m_instances, "Show those only for this instance")
            .takesName({u"instances"_s})
            .needs("--so-far");
    }

    int execute(const GlobalOptions &global) override
    {
        const runs::TreeOptions options = treeOptions(global);
        const bool isSandbox = options.target == runs::Target::Sandbox;
        if (isSandbox && m_refresh)
            return tell(global, runs::refusal(tr("cost: the sandbox has no Price List. Use --refresh with "
                                                 "--target cloud.")));
        if (const QString problem = optionsProblem(global); !problem.isEmpty())
            return tell(global, runs::refusal(problem));
        const Result<runs::LoadedTree> tree = runs::loadTree(options, files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return tell(global, *failed);
        const cloud::PriceUpdate update =
            isSandbox
                ? cloud::PriceUpdate{cloud::cachedPrices(), {}}
                : cloud::updatePrices(*tree->configuration, QProcessEnvironment::systemEnvironment(),
                                      m_refresh ? cloud::PriceRefresh::Always : cloud::PriceRefresh::IfOld);
        const runs::DeployedProject *project = m_declared ? nullptr : &deployedWithWarnings(global);
        if (const auto failed = project ? rejection(*project) : std::nullopt)
            return tell(global, *failed);
        const Measurement measured = measure(*tree, project, update.prices);
        cost::Estimate estimate =
            cost::estimate(*tree->configuration, project ? project->tree().meta : tree->meta, update.prices,
                           measured.reported());
        estimate.hasUnknown |= measured.isIncomplete();
        const int code = m_refresh && !update.problems.isEmpty() ? 1 : 0;
        const Result<cloud::BudgetReport> &budget = measured.budget;
        const auto [limit, spent] = budget.value_or(cloud::BudgetReport());
        const std::optional<overview::Summary> summary =
            readsMonth() ? std::optional(summaryOf(*project, measured.status, measured.usage)) : std::nullopt;
        const overview::Ledger ledger =
            summary ? overview::ledgerOf(summary->facts, summary->rows) : overview::Ledger();
        const QList<overview::Attention> advice = summary && !ledger.isEarlierMonth
                                                      ? overview::findSavings(summary->facts, summary->rows)
                                                      : QList<overview::Attention>();
        if (global.json) {
            QJsonObject json = estimateJson(estimate);
            json.insert("exit"_L1, code);
            json.insert("problems"_L1, QJsonArray::fromStringList(update.problems + measured.problems()));
            json.insert("drift"_L1, toJson(measured.status).value("drift"_L1));
            json.insert("account_spent"_L1, roundedOrNull(spent));
            json.insert("account_budget"_L1, budget ? limit : QJsonValue());
            if (summary) {
                json.insert("so_far"_L1, summary->facts.usage.toJson());
                json.insert("month"_L1, ledger.toJson());
                json.insert("savings"_L1, attentionJson(advice));
            }
            printJson(json);
            return code;
        }
        QStringList messages;
        for (const QString &problem : update.problems)
            messages.append(m_refresh ? problem : tr("warning: %1").arg(problem));
        for (const QString &problem : measured.problems())
            messages.append(tr("warning: %1").arg(problem));
        const QString denial = tr("You may not read CloudWatch. `%1` prints the permission to ask for.")
                                   .arg(process::hints().command({u"iam-policy"_s, u"--metrics"_s}));
        if (m_csv || !m_month.isNull()) {
            if (measured.usage.isDenied)
                messages.append(tr("warning: %1").arg(denial));
            if (m_csv)
                print(QStringDecoder(QStringDecoder::Utf8,
                                     QStringDecoder::Flag::ConvertInitialBom)(ledger.toCsv()));
            return tell(global,
                        {code, m_csv ? QStringList() : ledgerLines(ledger) + estimate.sources, messages});
        }
        if (estimate.isOverBudget())
            messages.append(tr("warning: %1").arg(CostText::budgetWarning(estimate)));
        QStringList lines = estimateLines(estimate)
                            << CostText::spending(spent, limit) +
                                   (budget ? QString() : QString(u' ' + budget.error().message));
        lines << operations::DriftText::inStatus(measured.status);
        if (measured.usage.isDenied)
            lines << denial;
        if (summary)
            lines << QString() << ledgerLines(ledger) << attentionLines(tr("Possible savings:"), advice);
        else if (!lifecycle::deployedItems(tree->meta).isEmpty())
            lines << tr("To see what this project has cost this month, add --so-far.");
        return tell(global, {code, lines, messages});
    }

private:
    std::optional<runs::CommandAnswer> rejection(const runs::DeployedProject &project) const
    {
        std::optional<runs::CommandAnswer> failed = project.failure();
        for (const QString &name : m_instances) {
            if (!failed && !project.aws().instance(name))
                failed = runs::refusal(tr("cost: instance '%1' is neither declared nor deployed").arg(name));
        }
        return failed;
    }

    bool readsMonth() const { return m_soFar || m_csv || !m_month.isNull(); }
    QDate month() const { return QDate::fromString(m_month, u"yyyy-MM"); }

    QString optionsProblem(const GlobalOptions &global) const
    {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const QDate oldest = overview::BillingMonth::oldest(now);
        if (m_csv && global.json)
            return tr("cost: --csv and --json cannot be combined.");
        if (m_month.isNull() || (month() >= oldest && month() <= now.date()))
            return {};
        return tr("cost: --month must be from %1 to %2, because CloudWatch keeps its metrics for 15 months.")
            .arg(oldest.toString(u"yyyy-MM"), now.toString(u"yyyy-MM"));
    }

    Measurement measure(const runs::LoadedTree &tree, const runs::DeployedProject *project,
                        const cost::PriceBook &prices) const
    {
        if (!project || (!readsMonth() && lifecycle::deployedItems(project->tree().meta).isEmpty()))
            return {{}, {}, runs::readSpending(tree)};
        const operations::DeploymentStatus status =
            runs::queryStatus(*project, m_instances, {.isQuick = true});
        if (!readsMonth())
            return {status, runs::queryUsage(*project, status, prices, {}), runs::readSpending(tree)};
        const bool isEarlier = month() < overview::startOfMonth(QDateTime::currentDateTimeUtc()).date();
        const runs::MonthCost found =
            runs::readMonthCost(*project, status, prices, {m_instances, isEarlier ? month() : QDate()});
        return {status, found.usage, found.budget};
    }

    QStringList m_instances;
    QString m_month;
    bool m_soFar = false;
    bool m_csv = false;
    bool m_refresh = false;
    bool m_declared = false;
};

const RegisterCommand<CostCommand> registerCost;

} // namespace
} // namespace csis::cli
