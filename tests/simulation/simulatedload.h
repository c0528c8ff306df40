// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/resources.h"
#include "core/overview/metrics.h"
#include "tests/simulation/lab.h"
#include "tests/simulation/project.h"

#include <QJsonArray>
#include <QRegularExpression>

// Gives the instances of a SimulatedProject a past, a load and people.
namespace csis::test {

/// Dates every instance and volume of the project 40 days back.
inline void backdate(const QString &root)
{
    using namespace Qt::StringLiterals;
    const QDateTime then = QDateTime::currentDateTimeUtc().addDays(-40);
    const auto replace = [&](const QString &file, const QString &pattern, const QString &text) {
        const QString path = root + u"/meta-state/"_s + file;
        QVERIFY(writeBytes(
            path, QString::fromUtf8(fileBytes(path)).replace(QRegularExpression(pattern), text).toUtf8()));
    };
    replace(u"instance-state.yaml"_s, u"opened_at: .*"_s,
            u"opened_at: '%1'"_s.arg(then.toString(Qt::ISODate)));
    replace(u"storage-state.yaml"_s, u"run: \\d+_\\d+_\\d+"_s, then.toString(u"'run: 'yyyy_MM_dd"));
}

/// `cpuAt` gets the number of hours before now, and returns a percentage, or -1 for an hour in which it was
/// stopped.
inline void simulateLoad(const char *instance, const std::function<int(int)> &cpuAt)
{
    using namespace Qt::StringLiterals;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    QString points;
    int started = 0;
    for (int ago = 1; ago < 30 * 24; ++ago) {
        const int cpu = cpuAt(ago);
        if (cpu < 0)
            continue;
        started += int(started == ago - 1);
        points +=
            u"<member><Timestamp>%1</Timestamp><SampleCount>60</SampleCount><Average>%2</Average><Maximum>%2</Maximum></member>"_s
                .arg(overview::startOfHour(overview::hourOf(now) - ago).toString(Qt::ISODate),
                     QString::number(cpu));
    }
    SimulatedAccount().set(u"metrics"_s, instanceId(instance), u"CPUUtilization"_s, points);
    SimulatedAccount().set(u"aws_instance"_s, instanceId(instance), u"launch_time"_s,
                           overview::startOfHour(overview::hourOf(now) - started).toString(Qt::ISODate));
}

/// Gives a metric this value at the last 33 midnights. `series` is its name, and its storage class if it has
/// one.
inline void simulateDaily(const QString &id, const char *series, const char *statistic, double value)
{
    using namespace Qt::StringLiterals;
    const qint64 midnight = overview::hourOf(QDateTime::currentDateTimeUtc()) / 24 * 24;
    QString points;
    for (qint64 ago = 0; ago < 33; ++ago)
        points += u"<member><Timestamp>%1</Timestamp><%2>%3</%2></member>"_s.arg(
            overview::startOfHour(midnight - (24 * ago)).toString(Qt::ISODate), QLatin1StringView(statistic),
            QString::number(value, 'f'));
    SimulatedAccount().set(u"metrics"_s, id, QLatin1StringView(series), points);
}

/// Turns all snapshots into backups that a policy took at this time, or into snapshots of another kind.
inline void simulateBackups(const QDateTime &time = QDateTime::currentDateTimeUtc(),
                            const char *kind = "backup")
{
    using namespace Qt::StringLiterals;
    const QString type = u"aws_ebs_snapshot"_s;
    for (QJsonObject one : SimulatedAccount().all(type)) {
        QJsonObject tags = one.value(u"tags").toObject();
        tags.insert(u"Name"_s, u"csis-data-"_s + QLatin1StringView(kind));
        one.insert(u"tags"_s, tags);
        one.insert(u"time"_s, time.toString(Qt::ISODate));
        SimulatedAccount().put(type, one.value(u"id").toString(), one);
    }
}

/// What the instance answers to `status --logins`. `disks` has the used and the total GiB by mount point.
inline void simulateReport(const meta::MetaState &meta, const char *instance, const QStringList &logins,
                           const QMap<QString, std::pair<int, int>> &disks = {}, QJsonObject upkeep = {})
{
    using namespace Qt::StringLiterals;
    QJsonObject mounts;
    for (const auto &[path, use] : disks.asKeyValueRange())
        mounts.insert(path, QJsonObject{{u"size"_s, use.second},
                                        {u"used"_s, qint64(use.first) << 30},
                                        {u"total"_s, qint64(use.second) << 30}});
    upkeep.insert(
        u"entries",
        QJsonArray::fromStringList(
            meta::Resources(meta).find(u"instances"_s, QString::fromUtf8(instance)).contents.upkeep));
    const QJsonObject report{{u"time"_s, QDateTime::currentDateTimeUtc().toString(Qt::ISODate)},
                             {u"userdata"_s, u"0"_s},
                             {u"mounts"_s, mounts},
                             {u"upkeep"_s, upkeep},
                             {u"logins"_s, QJsonArray::fromStringList(logins)}};
    SimulatedAccount().put(u"report"_s, instanceId(instance),
                           {{u"Status"_s, u"Success"_s},
                            {u"ResponseCode"_s, 0},
                            {u"StandardOutputContent"_s,
                             QString(u"csis-report: "_s + QString::fromUtf8(QJsonDocument(report).toJson(
                                                              QJsonDocument::Compact)))}});
}

/// A class of 30, in which only the first 28 have a key, with `count` instances.
inline QByteArray classProject(int count)
{
    QByteArray yaml = "defaults: 2\nid: class\nregion: us-east-2\nusers:\n";
    for (int i = 1; i <= 30; ++i) {
        const QByteArray number = QByteArray::number(i).rightJustified(2, '0');
        const QByteArray key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + QByteArray(41, 'A') + number;
        yaml += "  - {name: s" + number + (i <= 28 ? ", public_keys: [" + key + "]" : QByteArray()) + "}\n";
    }
    yaml += "storages:\n  - {name: course, type: efs}\ninstances:\n";
    for (int i = 1; i <= count; ++i)
        yaml += "  - {name: room" + QByteArray::number(i).rightJustified(2, '0') +
                ", machine_type: t3.large, storages: [course], schedule: {stop: 7pm, time_zone: "
                "Europe/Berlin}}\n";
    return yaml;
}

} // namespace csis::test
