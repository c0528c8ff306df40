// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/rowcells.h"

#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"
#include "widgets/look/icons.h"
#include "widgets/overview/tiletexts.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

using overview::OverviewText;

QString RowCells::heading(int column)
{
    return QStringList{tr("Name"), tr("Status"), tr("Use"), tr("Logged in"), tr("This month")}.value(column);
}

RowCells::Cell RowCells::cell(int column) const
{
    switch (column) {
    case Name:
        return {m_row.item.name, OverviewText::type(m_row)};
    case Status:
        return status();
    case Use:
        return use();
    case People:
        return people();
    case Cost:
        return cost();
    default:
        return {};
    }
}

RowCells::Cell RowCells::note() const
{
    using enum LiveStatus::Activity::Phase;
    using look::Role;
    if (const auto activity = m_live.activity(m_row.item); activity && !activity->result.isEmpty())
        return {{},
                activity->result,
                activity->phase == Failed   ? Role::Error
                : activity->phase == Passed ? Role::Ok
                                            : Role::Muted};
    if (const QString pending = OverviewText::pending(m_row); !pending.isEmpty())
        return {{}, pending, Role::Change};
    const overview::Attention *entry = m_summary.attentionOf(m_row.item);
    if (!entry || entry->level == overview::Attention::Level::Advice)
        return {};
    return {{},
            entry->brief,
            entry->level == overview::Attention::Level::Error ? Role::Error
            : entry->isProblem()                              ? Role::Warning
                                                              : Role::Muted};
}

RowCells::Cell RowCells::status() const
{
    const QDateTime &now = m_summary.facts.now;
    Cell shown = note();
    const QString state = !m_row.isDeployed ? u"not-launched"_s
                          : m_row.archived  ? u"archived"_s
                                            : m_row.state;
    const auto activity = m_live.activity(m_row.item);
    // An earlier status does not say that the instance has run ever since.
    if ((!activity || activity->text.isEmpty()) && m_summary.isChecked())
        shown.text = OverviewText::uptime(m_row, now);
    if (shown.text.isEmpty())
        shown.text = m_row.isVolume() && state == "available"_L1 && !activity
                         ? tr("not attached")
                         : m_live.text(m_row.item, state);
    if (shown.text.isEmpty())
        shown.text = tr("not read");
    const QString routine =
        m_row.isInstance() ? OverviewText::stopping(m_row, now) : OverviewText::backup(m_row, now);
    if (shown.detail.isEmpty())
        return {shown.text, routine};
    return shown;
}

RowCells::Cell RowCells::use() const
{
    if (m_row.isInstance())
        return {!m_row.usage                     ? QString()
                : !m_row.usage->hourly           ? tr("unknown")
                : m_row.usage->hourly->isEmpty() ? tr("no metrics")
                                                 : QString()};
    return {OverviewText::space(m_row)};
}

RowCells::Cell RowCells::people() const
{
    if (!m_row.isInstance() || !m_row.isRunning())
        return {};
    if (!m_row.loggedIn)
        return {{}, tr("not known")};
    const QStringList &names = *m_row.loggedIn;
    return {names.isEmpty()     ? tr("nobody")
            : names.size() == 1 ? names.first()
                                : tr("%1 people").arg(names.size()),
            OverviewText::when(QDateTime::fromString(m_row.report.time, Qt::ISODate), m_summary.facts.now)};
}

RowCells::Cell RowCells::cost() const
{
    if (!m_row.isDeployed)
        return {};
    const double monthly = m_row.monthly ? m_row.monthly->monthly : 0;
    const QString price = m_row.hourly  ? tr("%1 an hour").arg(cost::CostText::money(*m_row.hourly))
                          : monthly > 0 ? tr("%1 a month").arg(OverviewText::roughly(monthly))
                                        : QString();
    if (!m_row.usage)
        return {{}, price};
    return {m_row.usage->cost ? tr("%1 so far").arg(OverviewText::roughly(*m_row.usage->cost))
                              : tr("not known"),
            price};
}

QIcon RowCells::icon() const
{
    using enum LiveStatus::Activity::Phase;
    using State = overview::Condition::State;
    const auto activity = m_live.activity(m_row.item);
    if (activity && activity->phase <= Finished)
        return look::icon(u"waiting"_s, look::Role::Accent);
    const State state = activity && activity->phase == Failed ? State::Error : m_summary.stateOf(m_row);
    auto [name, role] = TileTexts::symbol(state);
    if (state < State::Unchecked ||
        (m_row.isDeployed && (m_row.state.isEmpty() || m_row.state == "unknown"_L1)))
        return look::icon(name, role);
    const bool works = m_row.isVolume() ? m_row.state == "in-use"_L1
                                        : m_row.state == "running"_L1 || m_row.state == "available"_L1 ||
                                              m_row.state == "active"_L1;
    if (m_row.item.kind == "storages"_L1)
        name = u"storage-"_s + m_row.type;
    else if (!works)
        name = m_row.state == "stopped"_L1 ? u"stop"_s : u"pending"_s;
    return look::icon(name, works ? role : look::Role::Muted);
}

} // namespace csis::shell
