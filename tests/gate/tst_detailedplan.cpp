// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/jsonnumbers.h"
#include "core/gate/detailedplan.h"
#include "tests/gate/plans.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using test::changeOf;
using test::planOf;

class DetailedPlanTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void itHasWhatTheGateReadsAndTheValues()
    {
        const QByteArray sections = R"("variables":{"v":1},"configuration":{"c":2},
            "output_changes":{"o":{"actions":["create"],"after":3}},
            "resource_drift":[{"address":"d.d","type":"d","change":{"actions":["update"],"after":4}}],)";
        const QByteArray json =
            planOf(changeOf("a.same", R"(["no-op"])", R"(,"before":{"id":"i-1"})") + ',' +
                       changeOf("a.new", R"(["create"])", {}, R"(,"module_address":"module.m","index":5)"),
                   sections);
        const gate::DetailedPlan plan = gate::readDetailedPlan(json).value();
        QVERIFY(plan.summary.facts);
        QCOMPARE(plan.summary.changes.size(), 1);
        QCOMPARE(plan.terms.keys(), (QStringList{u"a.new"_s, u"output.o"_s}));
        QCOMPARE(plan.summary.fingerprint, gate::readPlan(json, {.fingerprint = true})->fingerprint);
        QCOMPARE(plan.resources.value(0).priorId(), u"i-1"_s);
        QVERIFY(plan.resources.value(1).creates());
        QCOMPARE(plan.resources.value(1).module, u"module.m"_s);
        QCOMPARE(plan.resources.value(1).index, 5);
        QCOMPARE(plan.variables[u"v"], 1);
        QCOMPARE(plan.configuration[u"c"], 2);
        QCOMPARE(plan.outputs[u"o"][u"after"], 3);
        QCOMPARE(plan.drift.value(0).address, u"d.d"_s);
        QCOMPARE(plan.drift.value(0).after, 4);
    }

    void longNumbersAreExactOnRequest()
    {
        const QByteArray json =
            planOf(changeOf("a.a", R"(["create"])", R"(,"after":0.12345678901234567891)"));
        QVERIFY(gate::readDetailedPlan(json).value().resources.first().after.isDouble());
        QCOMPARE(
            taggedNumber(gate::readDetailedPlan(json, JsonNumbers::Exact).value().resources.first().after),
            u"0.12345678901234567891"_s);
    }

    void aDamagedPlanIsNeverAnEmptyOne()
    {
        const QByteArray whole = planOf(changeOf("a.a", R"(["delete"])"));
        QCOMPARE(gate::readDetailedPlan(whole).value().resources.size(), 1);
        for (qsizetype size = 0; size < whole.size(); ++size)
            QVERIFY(!gate::readDetailedPlan(whole.first(size)));
        QVERIFY(!gate::readDetailedPlan("{}"));
        QVERIFY(!gate::readDetailedPlan(planOf("{\"address\":\"a.b\"}")));
    }
};

CSIS_TEST_MAIN(DetailedPlanTest)
#include "tst_detailedplan.moc"
