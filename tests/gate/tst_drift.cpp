// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/plan.h"
#include "tests/gate/plans.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

class TestDrift : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyUnexplainedDriftIsReported_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<bool>("isReported");
        const auto row = [](const char *name, QByteArray before, QByteArray after, bool isReported) {
            QTest::newRow(name) << before.replace('\'', '"') << after.replace('\'', '"') << isReported;
        };
        row("null becomes an empty map", "{'a':null,'b':1}", "{'a':{},'b':1}", false);
        row("null becomes an empty list", "{'a':[1,2,null]}", "{'a':[1,2,[]]}", false);
        row("null becomes a map", "{'a':null}", "{'a':{'b':1}}", true);
        row("null becomes a list", "{'a':null}", "{'a':[1]}", true);
        row("a list element changes", "{'a':[1,2]}", "{'a':[1,1]}", true);
        row("a list shrinks", "{'a':[1,2]}", "{'a':[1]}", true);
        row("a key is renamed", "{'a':null}", "{'b':null}", true);
        row("a key is removed", "{'a':1,'b':1}", "{'a':1}", true);
        row("the empty key changes", "{'':1}", "{'':2}", true);
        row("no visible difference", "{'a':1}", "{'a':1}", true);
        row("protection is switched on", "{'disable_api_termination':false}",
            "{'disable_api_termination':true}", false);
        row("protection is switched off", "{'disable_api_termination':true}",
            "{'disable_api_termination':false}", true);
        row("protection and more", "{'disable_api_termination':false,'a':1}",
            "{'disable_api_termination':true,'a':2}", true);
    }

    void onlyUnexplainedDriftIsReported()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        const QByteArray drift =
            R"("resource_drift":[)" + test::updateOf("aws_instance", before, after) + "],";
        const gate::Plan plan = gate::readPlan(test::planOf({}, drift), {true, false}).value();
        QTEST(!plan.facts.value_or(gate::GuardFacts()).drifted.isEmpty(), "isReported");
    }
};

CSIS_TEST_MAIN(TestDrift)
#include "tst_drift.moc"
