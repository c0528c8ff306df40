// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/rowcells.h"

#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"
#include "widgets/look/icons.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

using overview::OverviewText;

QString RowCells::heading(int column)
{
    return QStringList{tr("Name"), tr("Type"), tr("Status"), tr("Use"), tr("People"), tr("Cost")}.value(
        column);
}

RowCells::Cell RowCells::cell(int column) const
{
    switch (column) {
    case Name:
        return {m_row.item.name, m_row.hosts.size() > 1 ? tr("on %1").arg(OverviewText::some(m_row.hosts))
                                                        : m_row.storages.join(u", "_s)};
    case Type:
        return {OverviewText::type(m_row),
                m_row.hourly ? tr("%1 an hour").arg(cost::CostText::money(*m_row.hourly)) : QString()};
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
    if (m_row.isPerson() && m_row.isDeclared && !m_row.hasKey)
        return {{}, tr("has no SSH key"), Role::Warning};
    const overview::Attention *entry = m_summary.attentionOf(m_row.item);
    if (!entry || entry->level == overview::Attention::Level::Advice)
        return {};
    if (entry->id == "backup.missed"_L1)
        return {{}, entry->brief + u", "_s + OverviewText::backup(m_row, m_summary.facts.now), Role::Warning};
    return {{}, entry->brief, entry->isProblem() ? Role::Warning : Role::Muted};
}

RowCells::Cell RowCells::status() const
{
    const QDateTime &now = m_summary.facts.now;
    Cell shown = note();
    if (m_row.isPerson()) {
        shown.text =
            m_row.logins.isEmpty() ? tr("no account") : tr("on %1").arg(OverviewText::some(m_row.logins));
        return shown;
    }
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
    if (m_row.isRunning())
        shown.text += u", "_s + routine;
    return shown;
}

RowCells::Cell RowCells::use() const
{
    constexpr double bytesPerGiB = 1 << 30;
    if (m_row.isInstance())
        return {!m_row.usage                     ? QString()
                : !m_row.usage->hourly           ? tr("unknown")
                : m_row.usage->hourly->isEmpty() ? tr("no metrics")
                                                 : QString()};
    return {m_row.percentUsed() ? tr("%1 of %2 GiB")
                                      .arg(qRound(double(m_row.disk->used) / bytesPerGiB))
                                      .arg(qRound(double(m_row.disk->total) / bytesPerGiB))
                                : QString()};
}

RowCells::Cell RowCells::people() const
{
    if (m_row.isPerson()) {
        QStringList hosts;
        for (const overview::DeployedRow &row : m_summary.rows) {
            if (row.loggedIn && row.loggedIn->contains(m_row.item.name))
                hosts.append(row.item.name);
        }
        return hosts.isEmpty() ? Cell() : Cell{tr("logged in"), hosts.join(u", "_s)};
    }
    if (!m_row.isInstance())
        return {};
    QString accounts =
        m_row.people.isEmpty() ? QString() : tr("%n account(s)", nullptr, int(m_row.people.size()));
    if (m_row.ssh)
        accounts = accounts.isEmpty() ? tr("SSH open") : tr("%1, SSH open").arg(accounts);
    if (!m_row.isRunning())
        return {{}, accounts};
    if (!m_row.loggedIn)
        return {tr("logins unknown"), accounts};
    const QStringList &names = *m_row.loggedIn;
    return {names.isEmpty()     ? tr("nobody")
            : names.size() == 1 ? names.first()
                                : tr("%1 people: %2").arg(QString::number(names.size()), names.join(u", "_s)),
            OverviewText::when(QDateTime::fromString(m_row.report.time, Qt::ISODate), m_summary.facts.now)};
}

RowCells::Cell RowCells::cost() const
{
    if (m_row.isPerson() || !m_row.isDeployed)
        return {};
    const QString monthly = m_row.monthly         ? cost::CostText::amount(*m_row.monthly)
                            : m_row.hasOnlyStatus ? QString()
                                                  : tr("unknown");
    if (!m_row.usage)
        return {{}, monthly};
    return {m_row.usage->cost ? tr("%1 so far").arg(OverviewText::roughly(*m_row.usage->cost))
                              : tr("so far unknown"),
            monthly};
}

QIcon RowCells::icon() const
{
    using enum LiveStatus::Activity::Phase;
    using look::Role;
    const auto activity = m_live.activity(m_row.item);
    const overview::Attention *entry = m_summary.attentionOf(m_row.item);
    if (activity && activity->phase <= Finished)
        return look::icon(u"waiting"_s, Role::Accent);
    if (m_row.isPerson())
        return m_row.isDeclared && !m_row.hasKey ? look::icon(u"warning"_s, Role::Warning)
                                                 : look::icon(u"user"_s, Role::Muted);
    if ((activity && activity->phase == Failed) ||
        (entry && entry->level == overview::Attention::Level::Error) || m_row.state == "error"_L1)
        return look::icon(u"error"_s, Role::Error);
    if (entry && entry->isProblem())
        return look::icon(u"warning"_s, Role::Warning);
    if (m_row.isDeployed && (m_row.state.isEmpty() || m_row.state == "unknown"_L1))
        return look::icon(u"help"_s, Role::Muted);
    const bool works = m_row.isVolume() ? m_row.state == "in-use"_L1
                                        : m_row.state == "running"_L1 || m_row.state == "available"_L1 ||
                                              m_row.state == "active"_L1;
    const Role role = works && m_summary.isChecked() ? Role::Ok : Role::Muted;
    if (m_row.item.kind == "storages"_L1)
        return look::icon(u"storage-"_s + m_row.type, role);
    return look::icon(works ? u"ok"_s : m_row.state == "stopped"_L1 ? u"stop"_s : u"pending"_s, role);
}

} // namespace csis::shell
