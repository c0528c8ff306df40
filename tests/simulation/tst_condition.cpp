// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Breaks one thing at a time behind our back, and asks `status --strict`. OpenTofu and AWS are simulated.
#include "tests/simulation/consolechanges.h"
#include "tests/simulation/simulatedload.h"

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class ConditionTest : public QObject
{
    Q_OBJECT

    /// One thing that goes wrong, and the entry that it must cause.
    struct Fault
    {
        const char *name;
        const char *entry;
        std::function<void()> cause;
    };

    std::optional<SimulatedProject> m_project;
    meta::MetaState m_meta;

    /// The exit code, the state and the IDs of the entries.
    QString strictStatus() const
    {
        QDir(qEnvironmentVariable("XDG_CACHE_HOME") + u"/csis-studio/metrics"_s).removeRecursively();
        const Printed printed = m_project->command("status --strict --json");
        const QJsonDocument json = QJsonDocument::fromJson(printed.out.toUtf8());
        QStringList words{QString::number(printed.exit), json[u"condition"][u"state"].toString()};
        for (const QJsonValue one : json[u"attention"].toArray()) {
            if (one[u"level"] != "advice"_L1)
                words.append(one[u"id"].toString());
        }
        return words.join(u' ');
    }

    // The class is in its scheduled hours whenever this runs.
    void deploy(bool inSeparateFiles)
    {
        const QTime now = QDateTime::currentDateTimeUtc().time();
        const QString hours = u"start: '%1', stop: '%2'"_s.arg(now.addSecs(-3600).toString(u"HH:mm"),
                                                               now.addSecs(3600).toString(u"HH:mm"));
        m_project.emplace(
            projectOfEveryKind()
                .replace("stop: '18:00'", hours.toUtf8())
                .replace("{name: other}", "{name: other, machine_type: g5.xlarge, idle_stop: 1h}") +
            "config: {monthly_budget: 500}\n");
        if (inSeparateFiles)
            CSIS_ENDS_WITH(m_project->command("write-defaults"), 0);
        CSIS_ENDS_WITH(m_project->apply(), 0);
        backdate(m_project->request.root);
        m_meta = m_project->validate().meta;
        for (const char *name : {"web", "other"}) {
            simulateLoad(name, [](int ago) { return ago % 24 == 1 ? 50 : -1; });
            simulateReport(m_meta, name, {}, {{u"/"_s, {4, 30}}});
        }
        CSIS_ENDS_WITH(m_project->command("snapshot create data web-home other-home"), 0);
        simulateBackups();
    }

    static void setWeb(const QString &attribute, const QString &value)
    {
        SimulatedAccount().set(u"aws_instance"_s, instanceId("web"), attribute, value);
    }

    static void deleteAll(const QString &type)
    {
        for (const QJsonObject &one : SimulatedAccount().all(type))
            SimulatedAccount().put(type, one[u"id"].toString(), {});
    }

    QList<Fault> faults() const
    {
        const auto report = [this](const QMap<QString, std::pair<int, int>> &disks,
                                   const QJsonObject &upkeep = {}) {
            return [=, this] { simulateReport(m_meta, "web", {}, disks, upkeep); };
        };
        const auto refuse = [](const QString &action, const QString &code = u"UnauthorizedOperation"_s) {
            return [=] { SimulatedAccount().refuse(action, code); };
        };
        return {
            {"port 22 is open", "error port.open",
             [] {
                 const QJsonObject group =
                     SimulatedAccount().named(u"aws_security_group"_s, u"csis-instances"_s);
                 SimulatedAccount().set(u"aws_security_group"_s, group[u"id"].toString(), u"ingress"_s,
                                        openToAll(group));
             }},
            {"the class is off", "warning schedule.off", [] { setWeb(u"instance_state"_s, u"stopped"_s); }},
            {"volumes are detached", "error volume.detached", [] { deleteAll(u"aws_volume_attachment"_s); }},
            {"the schedule is deleted", "warning item.drift", [] { deleteAll(u"aws_scheduler_schedule"_s); }},
            {"a volume is full", "warning disk.full", report({{u"/mnt/data"_s, {97, 100}}})},
            {"the root volume is full", "warning disk.full", report({{u"/"_s, {29, 30}}})},
            {"updates fail", "warning updates.failing",
             report({}, {{u"updates"_s, QJsonObject{{u"error"_s, u"no mirror"_s}}}})},
            {"backups have stopped", "warning backup.missed",
             [] { simulateBackups(QDateTime::currentDateTimeUtc().addDays(-3)); }},
            {"there are only manual snapshots", "warning backup.missed",
             [] { simulateBackups(QDateTime::currentDateTimeUtc(), "manual"); }},
            {"the GPU never stops", " budget.", [] { simulateLoad("other", [](int) { return 90; }); }},
            {"an instance does not answer", "unchecked report.unread", refuse(u"commands to web"_s)},
            {"the ports cannot be read", "unchecked drift.unchecked", refuse(u"DescribeSecurityGroups"_s)},
            {"the cost cannot be read", "unchecked metrics.denied",
             refuse(u"GetMetricStatistics"_s, u"AccessDenied"_s)},
            {"the sign-in has expired", "error status.sign-in",
             refuse(u"DescribeInstances"_s, u"ExpiredToken"_s)}};
    }

private Q_SLOTS:
    void cleanup() { m_project.reset(); }

    void noFaultLeavesItGreen_data()
    {
        QTest::addColumn<bool>("inSeparateFiles");
        QTest::newRow("one file") << false;
        QTest::newRow("separate files") << true;
    }

    void noFaultLeavesItGreen()
    {
        QFETCH(const bool, inSeparateFiles);
        deploy(inSeparateFiles);
        const Printed healthy = m_project->command("status --strict");
        VERIFY_HAS(healthy.all(),
                   "Nothing needs you (checked: states, ports, settings, disk space, backups, budget");
        CSIS_ENDS_WITH(healthy, 0);
        const Printed plain = m_project->command("status");
        VERIFY_HAS(
            plain.out,
            "Partly checked (checked: states, backups; not checked: ports, settings, disk space, budget)");
        CSIS_ENDS_WITH(plain, 0);

        const QByteArray account = fileBytes(SimulatedAccount::path());
        QStringList missed;
        // To save time, each layout gets every other fault.
        int count = 0;
        const auto isSkipped = [&] { return ++count % 2 == int(inSeparateFiles); };
        for (const Fault &fault : faults()) {
            if (isSkipped())
                continue;
            fault.cause();
            if (const QString found = strictStatus();
                !found.startsWith(u'1') || !found.contains(QLatin1StringView(fault.entry)))
                missed.append(QLatin1StringView(fault.name) + u": "_s + found);
            QVERIFY(writeBytes(SimulatedAccount::path(), account));
        }
        QSet<QByteArray> kinds;
        for (const ConsoleChange &change : possibleChanges()) {
            if (kinds.contains(change.name()) || change.type == "aws_ebs_snapshot"_L1) // no apply sets those
                continue;
            kinds.insert(change.name());
            if (isSkipped())
                continue;
            const auto undo = change.make();
            if (const QString found = strictStatus();
                !found.startsWith("1 error"_L1) && !found.startsWith("1 warning"_L1))
                missed.append(QString::fromUtf8(change.name()) + u": "_s + found);
        }
        qInfo("half of %lld faults and of %lld changes in the console", faults().size(), kinds.size());
        QCOMPARE(missed.join(u'\n'), QString());
        QCOMPARE(strictStatus(), u"0 ok"_s);

        // Plain `status` has the same list, and does not promise a stop that will not come.
        deleteAll(u"aws_scheduler_schedule"_s);
        simulateBackups(QDateTime::currentDateTimeUtc().addDays(-3));
        const QString printed = m_project->command("status").out;
        VERIFY_HAS(printed, "its schedule was changed in AWS");
        VERIFY_HAS(printed, "is overdue");
    }
};

CSIS_TEST_MAIN(ConditionTest)
#include "tst_condition.moc"
