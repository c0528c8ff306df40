// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/iampolicy.h"
#include "core/aws/policydocument.h"
#include "core/model/timetable.h"
#include "core/overview/health.h"
#include "core/overview/overviewtext.h"
#include "core/overview/usageestimator.h"
#include "tests/simulation/simulatedload.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"

#include <QTimeZone>

using namespace csis;
using namespace csis::test;
using namespace csis::overview;
using namespace Qt::StringLiterals;

/// The rules behind the overview, at fixed times.
class TestOverviewRules : public QObject
{
    Q_OBJECT

    std::optional<SimulatedProject> m_lab;
    const model::ItemRef m_web{u"instances"_s, u"web"_s};

    static QDateTime at(const char *time)
    {
        return QDateTime::fromString(QLatin1StringView(time), Qt::ISODate);
    }

    Facts facts() const
    {
        Facts made{.now = QDateTime::currentDateTimeUtc()};
        made.setProject(m_lab->validate());
        return made;
    }

    static QString textsOf(const Facts &facts)
    {
        QStringList texts;
        for (const Attention &one : summarize(facts).attention)
            texts.append(one.text);
        return texts.join(u'\n');
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_lab.emplace(labProject().replace(" idle_stop: 1h,", ""));
        CSIS_ENDS_WITH(m_lab->apply(), 0);
        backdate(m_lab->request.root);
    }

    void cleanupTestCase() { m_lab.reset(); }

    void theNextStopFollowsTheDaysAndTheZone()
    {
        const QStringList workdays = model::weekdays().first(5);
        const QDateTime fridayNight = at("2027-03-26T20:00:00Z"); // summer time begins that weekend
        QCOMPARE(model::nextStop({u"08:00"_s, u"19:00"_s, workdays, u"Europe/Berlin"_s}, fridayNight),
                 at("2027-03-29T17:00:00Z"));
        QCOMPARE(
            model::nextStop({u"20:00"_s, u"06:00"_s, workdays, u"UTC"_s}, fridayNight.addSecs(6LL * 3600)),
            at("2027-03-27T06:00:00Z"));
        QVERIFY(!model::nextStop({u"08:00"_s, {}, {}, u"UTC"_s}, fridayNight).isValid());
    }

    void aTypeThatWasChangedInAwsCountsFromTheLastStart()
    {
        const Facts known = facts();
        const QDateTime start = startOfMonth(known.now).addMonths(1);
        const operations::InstanceStatus live{.name = m_web.name,
                                              .state = u"running"_s,
                                              .id = instanceId("web"),
                                              .machineType = u"t3.large"_s,
                                              .started = start.addSecs(5LL * 3600)};
        const UsageEstimator estimator(*known.configuration, known.meta, {}, {{live}, {}},
                                       start.addSecs(8LL * 3600), {m_web.name});
        // The hour before the month does not count, and the newest hours have no metrics yet.
        const ItemUsage usage =
            estimator
                .estimate({{{live.id},
                            {{hourOf(start) - 1, {60}}, {hourOf(start), {30}}, {hourOf(start) + 5, {60}}}},
                           {{live.id, cost::Meter::CpuCredits}, {}}})
                .value(m_web);
        QCOMPARE(usage.hours, 3.5);
        const double root = 30 * 0.08 * 8 / 24 / start.date().daysInMonth();
        QCOMPARE(qRound(usage.cost.value_or(0) * 1e4),
                 qRound(((0.5 * 0.0104) + (3 * 0.0832) + (3.5 * 0.005) + root) * 1e4));

        // It runs, so an empty answer does not mean that it has not.
        QCOMPARE(estimator.estimate({{{live.id}, {}}}).value(m_web).hours, std::nullopt);
        QCOMPARE(estimator.estimate({}).value(m_web).cost, std::nullopt);
    }

    void idleStopIsAdvisedOnlyWhereItIsSafe()
    {
        const auto advice = [this](double busyHours) {
            Facts quiet = facts();
            for (const QString &name : {u"web"_s, u"gpu"_s})
                quiet.usage.items.insert({m_web.kind, name},
                                         {.measuredHours = 600, .busyHours = busyHours, .quietCost = 50});
            return textsOf(quiet);
        };
        QVERIFY(advice(9).contains(
            "gpu ran 600 hours in 30 days, and its CPU was busy in 9 of them. Its GPU is not measured"_L1));
        QVERIFY(advice(9).contains("web ran"_L1));
        QCOMPARE(advice(151), QString());
        m_lab->edit("users:\n", "internal_ports: [5432]\nusers:\n");
        QCOMPARE(advice(9), QString());
        m_lab->edit("internal_ports: [5432]\n", "");
        m_lab->edit("name: web,", "name: web, ssh_from: anywhere,");
        QVERIFY(advice(9).contains("gpu ran"_L1) && !advice(9).contains("web ran"_L1));
        m_lab->edit(" ssh_from: anywhere,", "");
    }

    void aShortageOfMemoryOffersALargerTypeForAWeek()
    {
        const auto entries = [this](int daysAgo, const QString &type) {
            Facts known = facts();
            operations::InstanceStatus &live = known.status.instances.emplace_back(operations::InstanceStatus{
                .name = m_web.name, .state = u"running"_s, .id = instanceId("web"), .machineType = type});
            live.report.time = known.now.addSecs(60).toString(Qt::ISODate);
            live.report.upkeep.memory = {
                {known.now.addDays(-daysAgo).toString(Qt::ISODate), u"python3"_s, 904}};
            QList<Attention> found = summarize(known).attention;
            found.removeIf([](const Attention &one) { return one.id != "memory.exhausted"_L1; });
            return found;
        };
        const Attention recent = entries(2, u"t3.micro"_s).value(0);
        VERIFY_HAS(recent.text, "its program “python3” was ended");
        QCOMPARE(recent.buttons.value(0).value, u"t3.small"_s);
        QVERIFY(entries(9, u"t3.micro"_s).isEmpty());
        QVERIFY(entries(2, u"t3.small"_s).isEmpty());
    }

    void updatesAreOfferedOnlyWhereTheyWouldValidate()
    {
        const SimulatedProject lab(
            labProject().replace(" idle_stop: 1h,", "").replace(" packages: [git],", " updates: none,"));
        QCOMPARE(lab.command("write-defaults").exit, 0);
        const auto offeredFix = [&] {
            Facts known{.now = QDateTime::currentDateTimeUtc()};
            known.setProject(lab.validate());
            DeployedRow old{.item = m_web, .type = u"instance"_s};
            old.imageMonths = 12;
            return findUnhealthyInstances(known, {old}).value(0).buttons.value(0).fix;
        };
        QCOMPARE(offeredFix(), Attention::Fix::SetValue);
        lab.edit("    session_mechanism: ssm\n", "", u"cfg/aws.yml"_s);
        QCOMPARE(offeredFix(), Attention::Fix::UpgradeImage);
    }

    void anArchiveIsNoOldSnapshot()
    {
        Facts known = facts();
        known.meta.storageState[u"data"_s].state = u"archived"_s;
        const auto snapshot = [&](const QString &id, const QString &storage, int days) {
            return operations::BilledResource{id, u"snapshot"_s, {}, storage, known.now.addDays(-days), 12};
        };
        known.status.billed = {
            snapshot(u"snap-1"_s, u"data"_s, 400), snapshot(u"snap-2"_s, u"web-home"_s, 100),
            snapshot(u"snap-3"_s, u"web-home"_s, 80), snapshot(u"snap-4"_s, u"gone"_s, 200)};
        QCOMPARE(
            textsOf(known),
            u"2 snapshots are older than 90 days. Deleting them would save up to $24 a month. That can include the last copy of a deleted volume."_s);
        QCOMPARE(summarize(known).attention.first().snapshots, (QStringList{u"snap-2"_s, u"snap-4"_s}));
    }

    void aFailedApplyIsReportedUntilItIsRepeated()
    {
        m_lab->edit("storages:\n", "storages:\n  - {name: extra}\n");
        m_lab->approves = false;
        QVERIFY(m_lab->apply().exit != 0);
        QCOMPARE(textsOf(facts()), QString()); // declining is no failure
        m_lab->approves = true;
        SimulatedAccount().refuse(u"module.storage_extra.aws_ebs_volume.this"_s, u"VolumeLimitExceeded"_s);
        CSIS_ENDS_WITH(m_lab->apply(), 1);
        QCOMPARE(textsOf(facts()), u"The last apply failed, and some changes are not applied."_s);
        SimulatedAccount().refuse(u"module.storage_extra.aws_ebs_volume.this"_s, {});
        CSIS_ENDS_WITH(m_lab->apply(), 0);
        m_lab->edit("{name: extra}", "{name: extra, size: 99}");
        QCOMPARE(textsOf(facts()), QString());
    }

    void thePermissionForMetricsAddsNoPolicy()
    {
        aws::PolicyScope scope{
            .partition = u"aws"_s, .account = u"*"_s, .region = u"us-east-2"_s, .hasInstances = true};
        int withoutRoom = 0;
        for (int i = 0; i < 40; ++i) {
            scope.imageParameters.append(
                u"/a/parameter/with/a/name/that/is/as/long/as/those/of/the/stock/images/%1"_s.arg(i));
            QList<QJsonObject> policies = aws::iamPolicies(scope, false);
            const qsizetype count = policies.size();
            withoutRoom += int(!aws::addMetricsStatement(policies, scope));
            QCOMPARE(policies.size(), count);
            for (const QJsonObject &policy : std::as_const(policies))
                QVERIFY(QJsonDocument(policy).toJson(QJsonDocument::Compact).size() <= aws::largestPolicy);
        }
        QVERIFY(withoutRoom > 0 && withoutRoom < 5);
    }
};

CSIS_TEST_MAIN(TestOverviewRules)
#include "tst_overviewrules.moc"
