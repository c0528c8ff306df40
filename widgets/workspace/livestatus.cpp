// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/livestatus.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

void LiveStatus::setStatus(const Result<operations::DeploymentStatus> &status)
{
    QHash<model::ItemRef, QString> before;
    for (const model::ItemRef &item : m_activities.keys())
        before.insert(item, stateOf(item));
    m_isCurrent = status.has_value();
    m_facts.isStale = !status;
    m_facts.statusError = status ? QString() : status.error().message;
    if (status)
        m_facts.status = *status;
    mergeAnswers();
    m_activities.removeIf([&](const auto &entry) {
        const QString &state = before[entry.key()];
        const QString now = stateOf(entry.key());
        const bool hasChanged = !state.isEmpty() && state != now && now != "unknown"_L1;
        return entry.value().phase == Activity::Phase::Finished ||
               (entry.value().phase != Activity::Phase::Running && hasChanged);
    });
    Q_EMIT changed();
}

void LiveStatus::setLastKnown(const std::optional<operations::DeploymentStatus> &status,
                              const std::optional<overview::UsageReport> &usage)
{
    if (status && !m_facts.status.read.isValid()) {
        // What was wrong then may not be wrong now.
        m_facts.status = {.instances = status->instances,
                          .storages = status->storages,
                          .appliedElsewhere = {},
                          .problems = {},
                          .read = status->read,
                          .billed = status->billed,
                          .resized = status->resized};
        m_facts.isStale = true;
        mergeAnswers();
    }
    if (usage && !m_facts.usage.read.isValid())
        m_facts.usage = *usage;
    Q_EMIT changed();
}

void LiveStatus::addAnswers(const QList<operations::InstanceStatus> &answers)
{
    for (operations::InstanceStatus one : answers) {
        if (!one.logins)
            one.report = m_answers.value(one.id).report;
        m_answers.insert(one.id, one);
        if (one.people)
            m_people.insert(one.id, *one.people);
    }
    mergeAnswers();
    Q_EMIT changed();
}

void LiveStatus::addPeopleReports(QHash<QString, operations::PeopleReport> reports)
{
    reports.insert(m_people);
    m_people = reports;
    mergeAnswers();
    Q_EMIT changed();
}

void LiveStatus::mergeAnswers()
{
    for (operations::InstanceStatus &instance : m_facts.status.instances) {
        if (const auto people = m_people.constFind(instance.id); people != m_people.cend())
            instance.people = *people;
        const auto answer = m_answers.constFind(instance.id);
        if (answer == m_answers.cend())
            continue;
        // A disk is still full after its instance has stopped.
        if (answer->report.time >= instance.report.time)
            instance.report = answer->report;
        if (answer->state != instance.state || answer->started != instance.started)
            continue;
        instance.stopReason = answer->stopReason;
        instance.logins = instance.report == answer->report ? answer->logins : std::nullopt;
        instance.loginsProblem = answer->loginsProblem;
    }
}

void LiveStatus::markStale()
{
    if (m_facts.status.read.isValid() && !std::exchange(m_facts.isStale, true))
        Q_EMIT changed();
}

void LiveStatus::setUsage(const overview::UsageReport &usage)
{
    m_facts.usage = usage;
    Q_EMIT changed();
}

void LiveStatus::setDrift(const std::optional<overview::DriftCheck> &drift)
{
    m_facts.drift = drift;
    Q_EMIT changed();
}

void LiveStatus::setCommitsBehind(int count)
{
    if (std::exchange(m_facts.commitsBehind, count) != count)
        Q_EMIT changed();
}

void LiveStatus::setCommitted(bool isCommitted)
{
    if (std::exchange(m_facts.isCommitted, isCommitted) != isCommitted)
        Q_EMIT changed();
}

void LiveStatus::setDismissed(const QStringList &keys)
{
    m_facts.dismissed = keys;
    Q_EMIT changed();
}

void LiveStatus::setSummary(overview::SummaryPtr summary)
{
    m_summary = std::move(summary);
    Q_EMIT summaryChanged();
}

void LiveStatus::clear()
{
    m_facts = {.commitsBehind = m_facts.commitsBehind,
               .dismissed = m_facts.dismissed,
               .isCommitted = m_facts.isCommitted}; // they are the same for both targets
    m_isCurrent = false;
    m_answers.clear();
    m_people.clear();
    m_activities.clear();
    setSummary(std::make_shared<overview::Summary>());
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

void LiveStatus::forgetResults()
{
    m_activities.removeIf([](const auto &entry) { return entry.value().phase > Activity::Phase::Finished; });
    Q_EMIT changed();
}

QString LiveStatus::stateOf(const model::ItemRef &item) const
{
    const auto stateIn = [&](const auto &list) {
        const auto found = std::ranges::find_if(list, [&](const auto &one) { return one.name == item.name; });
        return found == list.end() ? QString() : found->state;
    };
    return item.kind == "instances"_L1 ? stateIn(status().instances) : stateIn(status().storages);
}

QString LiveStatus::text(const model::ItemRef &item, const QString &state) const
{
    if (const std::optional<Activity> current = activity(item); current && !current->text.isEmpty())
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
