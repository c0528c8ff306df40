// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/pending/texts.h"
#include "tests/simulation/project.h"

// Questions about the simulated account, by the names in the YAML.
namespace csis::test {

inline QString instanceId(const char *name)
{
    return SimulatedAccount()
        .named(QStringLiteral("aws_instance"), QString::fromUtf8(name))
        .value(u"id")
        .toString();
}

/// Starts an instance, which the next `staleReads` lists of EC2 still have as stopped.
inline void startFromOutside(const char *name, int staleReads)
{
    using namespace Qt::StringLiterals;
    SimulatedAccount().set(u"aws_instance"_s, instanceId(name), u"instance_state"_s, u"running"_s);
    SimulatedAccount().set(u"aws_instance"_s, instanceId(name), u"stale_reads"_s, staleReads);
}

/// Calls `action` whenever the project's runs start a step whose title begins with `title`.
inline void beforeStep(SimulatedProject &project, const char *title, const std::function<void()> &action)
{
    project.onEvent = [=, ids = QStringList()](const events::Event &event, runs::ProjectRun &) mutable {
        for (const events::Step &step : event.as<events::StepsPlanned>()
                                            ? event.as<events::StepsPlanned>()->steps
                                            : QList<events::Step>()) {
            if (step.title.startsWith(QLatin1StringView(title)))
                ids.append(step.id);
        }
        if (const auto *started = event.as<events::StepStarted>(); started && ids.contains(started->step))
            action();
    };
}

inline QJsonObject volumeOf(const char *storage)
{
    return SimulatedAccount().named(QStringLiteral("aws_ebs_volume"), QString::fromUtf8(storage));
}

/// The IDs of the instances to which a storage is attached.
inline QString holderOf(const char *storage)
{
    QString ids;
    for (const QJsonObject &one : SimulatedAccount().all(QStringLiteral("aws_volume_attachment"))) {
        if (one[u"volume_id"] == volumeOf(storage).value(u"id"))
            ids += one[u"instance_id"].toString();
    }
    return ids;
}

inline QStringList namesLeftBy(const SimulatedRun &run)
{
    QStringList names;
    for (const events::PendingItem &item : run.review.remaining.value_or(events::Remaining()).items)
        names.append(item.name);
    return names;
}

} // namespace csis::test
