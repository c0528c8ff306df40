// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/differences.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/model/timetable.h"
#include "core/operations/drifttext.h"
#include "core/overview/overviewtext.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Reports each difference once, in the most specific words that it has.
class DifferenceFinder
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::Attention)

public:
    DifferenceFinder(const Facts &facts, const QList<DeployedRow> &rows) : m_facts(facts), m_rows(rows) {}

    QList<Attention> run()
    {
        for (const DeployedRow &row : m_rows) {
            addMissing(row);
            addResized(row);
            addDetached(row);
            addStopped(row);
        }
        for (const operations::UnrecordedResource &one : m_facts.status.unrecorded)
            m_found.append({u"resource.unrecorded"_s, Level::Warning, {{}, one.id}, one.text, {review()}});
        for (const operations::Drift &one : m_facts.allDrift()) {
            if (!isExplained(one) && !addOpenPort(one))
                addDrift(one);
        }
        addIncompleteCheck();
        return m_found;
    }

private:
    using Level = Attention::Level;
    using Fix = Attention::Fix;
    using Button = Attention::Button;

    static Button review() { return {Fix::Review, tr("Review")}; }

    void addMissing(const DeployedRow &row)
    {
        const bool isGone = row.state == "missing"_L1 || row.state == "terminated"_L1;
        if (row.isDeclared && (isGone || row.state == "error"_L1))
            m_found.append({.id = isGone ? u"item.missing"_s : u"item.failed"_s,
                            .level = Level::Error,
                            .item = row.item,
                            .text = (isGone ? tr("%1 was applied, but does not exist in AWS.")
                                            : tr("AWS reports that %1 has failed. Restore it from a backup."))
                                        .arg(row.item.name),
                            .buttons = {isGone ? review() : Button{Fix::ShowItem, tr("Show it")}},
                            .hosts = row.hosts});
    }

    void addResized(const DeployedRow &row)
    {
        if (!row.resized)
            return;
        const operations::ResizedItem &one = *row.resized;
        QList<Button> buttons{review()};
        if (row.isDeclared && !row.pendingValue(one.key()))
            buttons.prepend(
                {Fix::SetValue,
                 tr("Keep %1").arg(one.item.kind == aws::instancesKind ? one.actual : one.actual + u" GiB"_s),
                 one.key(), one.actual});
        m_found.append({u"item.resized"_s, one.monthly > one.appliedMonthly ? Level::Error : Level::Warning,
                        row.item, one.text(), buttons, tr("changed in AWS")});
    }

    void addDetached(const DeployedRow &row)
    {
        if (!row.isVolume() || row.state != "available"_L1 || row.hosts.isEmpty() || m_facts.isRunActive ||
            has(u"item.missing"_s, {aws::instancesKind, row.hosts.first()}))
            return;
        m_found.append({.id = u"volume.detached"_s,
                        .level = Level::Error,
                        .item = row.item,
                        .text = tr("%1 is no longer attached to %2, which cannot reach its data.")
                                    .arg(row.item.name, OverviewText::some(row.hosts)),
                        .buttons = {review()},
                        .brief = tr("detached in AWS"),
                        .hosts = row.hosts});
    }

    void addStopped(const DeployedRow &row)
    {
        constexpr int secondsToStart = 10 * 60;
        if (!row.isInstance() || row.state != "stopped"_L1 || m_facts.isSandbox || m_facts.isStale)
            return;
        const QDateTime &now = m_facts.status.read;
        const QString &reason = row.stopReason.kind;
        const QList<Button> start{{Fix::Start, tr("Start")}};
        if (row.schedule && model::isScheduledOn(*row.schedule, now) &&
            model::lastStart(*row.schedule, now).secsTo(now) > secondsToStart) {
            // Idle stop may end a scheduled period early.
            const bool wasIdle = row.idleMinutes > 0 && (reason == "idle"_L1 || reason == "shutdown"_L1) &&
                                 row.since >= model::lastStart(*row.schedule, now);
            m_found.append({u"schedule.off"_s, wasIdle ? Level::Info : Level::Warning, row.item,
                            tr("%1 is stopped in its scheduled hours, which began %2.")
                                .arg(row.item.name,
                                     OverviewText::when(model::lastStart(*row.schedule, now), m_facts.now)),
                            start, tr("off in its scheduled hours")});
        } else if (reason == "aws"_L1 || reason == "failed-change"_L1) {
            m_found.append({u"instance.stopped"_s, Level::Warning, row.item,
                            u"%1: %2"_s.arg(row.item.name, row.stopReason.text()), start});
        }
    }

    static model::ItemRef itemOf(const operations::Drift &drift) { return {drift.kind + u's', drift.name}; }

    bool has(const QString &id, const model::ItemRef &item) const
    {
        return std::ranges::any_of(m_found,
                                   [&](const Attention &one) { return one.id == id && one.affects(item); });
    }

    bool isExplained(const operations::Drift &drift) const
    {
        const model::ItemRef item = itemOf(drift);
        const bool isAttachment = drift.resource.contains(".aws_volume_attachment."_L1);
        const auto isResize = [&](const operations::ResizedItem &one) {
            return one.item == item && one.key() == drift.setting;
        };
        const auto isSame = [&](const Attention &one) {
            return one.text == drift.detail || (one.id == "item.missing"_L1 && one.item == item);
        };
        return std::ranges::any_of(m_facts.status.resized, isResize) ||
               std::ranges::any_of(m_found, isSame) ||
               (isAttachment && (has(u"volume.detached"_s, item) || has(u"item.missing"_s, item)));
    }

    /// What the instances of a root module share concerns each of them.
    Attention entryFor(const operations::Drift &drift) const
    {
        Attention entry{.id = u"item.drift"_s,
                        .level = drift.hard || drift.setting == "ingress"_L1 ? Level::Error
                                 : drift.drift == "stale"_L1                 ? Level::Info
                                                                             : Level::Warning,
                        .item = itemOf(drift),
                        .buttons = {review()},
                        .brief = tr("changed in AWS")};
        for (const DeployedRow &row : m_rows) {
            if (drift.kind == "builder"_L1 && row.isInstance() && row.root == drift.root)
                entry.others.append(row.item.name);
        }
        if (!entry.others.isEmpty())
            entry.item = {aws::instancesKind, entry.others.takeFirst()};
        return entry;
    }

    bool addOpenPort(const operations::Drift &drift)
    {
        QStringList ports;
        for (const QString &rule : drift.setting == "ingress"_L1 ? drift.added : QStringList()) {
            if (rule.endsWith(" 0.0.0.0/0"_L1) || rule.endsWith(" ::/0"_L1))
                ports.append(rule.section(u' ', 0, 0));
        }
        ports.removeDuplicates();
        if (ports.isEmpty())
            return false;
        Attention &entry = m_found.emplace_back(entryFor(drift));
        entry.id = u"port.open"_s;
        entry.text = tr("Port %1 of %2 is open to the internet, which the project does not allow.")
                         .arg(ports.join(u", "_s), OverviewText::some(entry.names()));
        entry.brief = tr("port %1 is open to the internet").arg(ports.join(u", "_s));
        entry.log = operations::DriftText::sentence(drift);
        return true;
    }

    void addDrift(const operations::Drift &drift)
    {
        Attention &entry = m_found.emplace_back(entryFor(drift));
        entry.text = withoutCodeMarks(operations::DriftText::sentence(drift));
    }

    void addIncompleteCheck()
    {
        if (!m_facts.drift || m_facts.drift->unavailable.isEmpty() || m_facts.status.needsSignIn)
            return;
        const DriftCheck &check = *m_facts.drift;
        const bool lacksOnlyValues = check.needsApply && check.unavailable.size() == 1;
        m_found.append({.id = u"drift.unchecked"_s,
                        .level = Level::Unchecked,
                        .text = lacksOnlyValues
                                    ? tr("Ports, schedules and policies can be checked after the next apply.")
                                    : tr("Some ports, schedules or policies could not be read."),
                        .buttons = {lacksOnlyValues ? review() : Button{Fix::Refresh, tr("Try again")}},
                        .log = withoutCodeMarks(check.unavailable.join(u'\n'))});
    }

    const Facts &m_facts;
    const QList<DeployedRow> &m_rows;
    QList<Attention> m_found;
};

} // namespace

QList<Attention> findDifferences(const Facts &facts, const QList<DeployedRow> &rows)
{
    return DifferenceFinder(facts, rows).run();
}

} // namespace csis::overview
