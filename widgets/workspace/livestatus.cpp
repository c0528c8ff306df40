// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/livestatus.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

void LiveStatus::setStatus(const operations::DeploymentStatus &status)
{
    m_status = status;
    forget(Activity::Phase::Finished);
}

void LiveStatus::clear()
{
    m_status = {};
    m_isCurrent = false;
    m_activities.clear();
    Q_EMIT changed();
}

std::optional<LiveStatus::Activity> LiveStatus::activity(const model::ItemRef &item) const
{
    const auto found = m_activities.constFind(item);
    return found == m_activities.cend() ? std::nullopt : std::optional(*found);
}

void LiveStatus::setActivity(const QList<model::ItemRef> &items, const Activity &activity)
{
    for (const model::ItemRef &item : items)
        m_activities.insert(item, activity);
    Q_EMIT changed();
}

void LiveStatus::forget(Activity::Phase phase)
{
    m_activities.removeIf([phase](const auto &entry) { return entry.value().phase == phase; });
    Q_EMIT changed();
}

bool LiveStatus::isBusy() const
{
    return std::ranges::contains(m_activities, Activity::Phase::Running, &Activity::phase);
}

QString LiveStatus::stateOf(const model::ItemRef &item) const
{
    const auto stateIn = [&](const auto &list) {
        const auto found = std::ranges::find_if(list, [&](const auto &one) { return one.name == item.name; });
        return found == list.end() ? QString() : found->state;
    };
    return item.kind == "instances"_L1 ? stateIn(m_status.instances) : stateIn(m_status.storages);
}

QString LiveStatus::text(const model::ItemRef &item, const QString &state) const
{
    if (const std::optional<Activity> current = activity(item))
        return current->text;
    static const QHash<QString, QString> words{
        {u"running"_s, tr("running")},          {u"stopped"_s, tr("stopped")},
        {u"pending"_s, tr("starting")},         {u"stopping"_s, tr("stopping")},
        {u"terminated"_s, tr("terminated")},    {u"shutting-down"_s, tr("terminating")},
        {u"available"_s, tr("available")},      {u"in-use"_s, tr("in use")},
        {u"active"_s, tr("available")},         {u"creating"_s, tr("being created")},
        {u"archived"_s, tr("archived")},        {u"missing"_s, tr("missing")},
        {u"unknown"_s, tr("unknown")},          {u"error"_s, tr("error")},
        {u"not-launched"_s, tr("not deployed")}};
    return words.value(state, state);
}

} // namespace csis::shell

#include "moc_livestatus.cpp"
