// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/condition.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Sorts the checks into those that have run and those that have not.
class CheckList
{
public:
    CheckList(const Facts &facts, const QList<DeployedRow> &rows, Condition &condition)
        : m_facts(facts), m_rows(rows), m_condition(condition)
    {
    }

    void addAll(const CostOutlook &outlook)
    {
        using enum Condition::Check;
        add(States, m_facts.hasProject && !any([](const DeployedRow &row) {
                        return row.isInstance() && (row.state.isEmpty() || row.state == "unknown"_L1);
                    }));
        const bool isCompared = m_facts.drift && m_facts.drift->unavailable.isEmpty();
        if (any(&DeployedRow::isInstance))
            add(Ports, isCompared);
        add(Settings, isCompared);
        if (isCompared && !m_facts.drift->notCompared.isEmpty())
            m_condition.impossible.append(Settings);
        addDisks();
        addBackups();
        if (outlook.limit && !m_facts.isSandbox)
            add(Budget, outlook.accountSpent || (outlook.soFar && m_facts.usage.problem.isEmpty()));
    }

private:
    bool any(const auto &selects) const { return std::ranges::any_of(m_rows, selects); }

    void add(Condition::Check check, bool hasRun)
    {
        const bool isCurrent = m_facts.status.read.isValid() && !m_facts.isStale;
        (hasRun && isCurrent ? m_condition.checked : m_condition.unchecked).append(check);
    }

    // The disks of a stopped instance do not fill.
    void addDisks()
    {
        const auto runs = [](const DeployedRow &row) {
            return row.isInstance() && row.state == "running"_L1;
        };
        if (any([&](const DeployedRow &row) { return runs(row) && row.canReport; }))
            add(Condition::Check::Disks, !any([&](const DeployedRow &row) {
                    return runs(row) && row.canReport && !Condition::hasRecentReport(m_facts, row);
                }));
        if (any([&](const DeployedRow &row) { return runs(row) && !row.canReport; }))
            m_condition.impossible.append(Condition::Check::Disks);
    }

    void addBackups()
    {
        const auto isBackedUp = [](const DeployedRow &row) {
            return row.isVolume() && row.hasBackups && !row.archived;
        };
        if (!any(isBackedUp))
            return;
        if (m_facts.isSandbox)
            m_condition.impossible.append(Condition::Check::Backups);
        else
            add(Condition::Check::Backups,
                !any([&](const DeployedRow &row) { return isBackedUp(row) && !row.snapshots; }));
    }

    const Facts &m_facts;
    const QList<DeployedRow> &m_rows;
    Condition &m_condition;
};

QJsonArray idsOf(const QList<Condition::Check> &checks)
{
    static const QStringList ids{u"states"_s, u"ports"_s,   u"settings"_s,
                                 u"disks"_s,  u"backups"_s, u"budget"_s};
    QJsonArray json;
    for (const Condition::Check check : checks)
        json.append(ids.at(int(check)));
    return json;
}

} // namespace

Condition Condition::of(const Facts &facts, const QList<DeployedRow> &rows, const QList<Attention> &entries,
                        const CostOutlook &outlook)
{
    using Level = Attention::Level;
    Condition condition{.problems =
                            facts.failedCommands + int(std::ranges::count_if(entries, &Attention::isProblem)),
                        .isChecking = facts.isChecking};
    CheckList(facts, rows, condition).addAll(outlook);
    // Without a budget, nothing depends on the metrics.
    const bool hasGap =
        !condition.unchecked.isEmpty() || std::ranges::any_of(entries, [](const Attention &one) {
            return one.level == Level::Unchecked && !one.id.startsWith("metrics."_L1);
        });
    if (facts.failedCommands > 0 || std::ranges::contains(entries, Level::Error, &Attention::level))
        condition.state = State::Error;
    else if (condition.problems > 0)
        condition.state = State::Warning;
    else if (!hasGap)
        condition.state = State::Ok;
    return condition;
}

bool Condition::hasRecentReport(const Facts &facts, const DeployedRow &row)
{
    return row.loggedIn && row.loginsProblem.isEmpty() &&
           QDateTime::fromString(row.report.time, Qt::ISODate).secsTo(facts.status.read) < secondsPerHour;
}

QString Condition::headline() const
{
    if (problems > 0)
        return problems == 1 ? tr("1 thing needs you") : tr("%1 things need you").arg(problems);
    if (state == State::Ok)
        return tr("Nothing needs you");
    return isChecking ? tr("Checking…") : checked.isEmpty() ? tr("Not checked") : tr("Partly checked");
}

QString Condition::words(const QList<Check> &checks)
{
    const QStringList all{tr("states"),     tr("ports"),   tr("settings"),
                          tr("disk space"), tr("backups"), tr("budget")};
    QStringList chosen;
    for (const Check check : checks)
        chosen.append(all.at(int(check)));
    return chosen.join(u", "_s);
}

QString Condition::checkedText() const
{
    return words(checked);
}

QString Condition::uncheckedText() const
{
    QStringList parts{words(unchecked)};
    for (const Check check : impossible) {
        if (!unchecked.contains(check))
            parts << (checked.contains(check) ? tr("some %1").arg(words({check})) : words({check}));
    }
    parts.removeAll(QString());
    return parts.isEmpty() ? QString() : tr("not checked: %1").arg(parts.join(u", "_s));
}

QString Condition::text() const
{
    QStringList parts{checked.isEmpty() ? QString() : tr("checked: %1").arg(checkedText()), uncheckedText()};
    parts.removeAll(QString());
    return u"%1 (%2)"_s.arg(headline(), parts.join(u"; "_s));
}

QJsonObject Condition::toJson() const
{
    static const QStringList states{u"error"_s, u"warning"_s, u"unchecked"_s, u"ok"_s};
    return {{u"state"_s, states.at(int(state))},
            {u"checked"_s, idsOf(checked)},
            {u"unchecked"_s, idsOf(unchecked)},
            {u"limited"_s, idsOf(impossible)}};
}

} // namespace csis::overview
