// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// An integer beyond 64 bits in a plan or a state, through the gate, Studio's plan view and stateless records.
#include "core/gate/plan.h"
#include "core/gate/storedvalue.h"
#include "core/runreview/plandetails.h"
#include "core/stateless/projection.h"
#include "core/stateless/records.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

class WideNumberReaders : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QByteArray>("number");
        QTest::newRow("2^64") << "18446744073709551616"_ba;
        QTest::newRow("an IPv6 range") << "4722366482869645213696"_ba;
        QTest::newRow("beyond a double") << QByteArray(400, '7');
    }

    void plan()
    {
        QFETCH_GLOBAL(QByteArray, number);
        QByteArray json = R"({"format_version":"1.2","terraform_version":"1.11.4","planned_values":{"n":N},
            "output_changes":{"o":{"actions":["create"],"before":null,"after":N}},
            "resource_changes":[{"address":"terraform_data.a","mode":"managed","type":"terraform_data","name":"a",
                "change":{"actions":["update"],"before":{"input":1},"after":{"input":N},"after_unknown":{}}}]})";
        json.replace("N", number);
        const auto plan = gate::readPlan(json);
        QVERIFY2(plan, plan ? "" : qPrintable(plan.error().message));
        QCOMPARE(runreview::parsePlanDetails(json).changes.value(u"terraform_data.a"_s).value(0).after,
                 QString::fromLatin1(number));
    }

    void state()
    {
        QFETCH_GLOBAL(QByteArray, number);
        QByteArray json =
            R"({"version":4,"serial":1,"lineage":"l","outputs":{"o":{"value":N,"type":"number"}},
            "resources":[{"mode":"managed","type":"terraform_data","name":"a","provider":"p",
                "instances":[{"attributes":{"id":"x","triggers_replace":N}}]}]})";
        json.replace("N", number);
        QVERIFY(gate::withStoredValue(json, "kept"_L1, "text", {}).value_or("").contains(number));
        QVERIFY(stateless::outputsOf(json).value_or("").contains("\"value\":" + number));

        const auto records = stateless::recordsInState(json);
        QVERIFY(records);
        const auto stored =
            stateless::decodeRecords(stateless::encodeRecords({.records = *records}, u"lab"_s), u"lab"_s);
        QVERIFY(stored);
        const auto seed = stateless::seedOfRecord(*stateless::parseAddress(stored->records.firstKey()),
                                                  stored->records.first());
        QVERIFY(stateless::writeProjection({seed}, {}).contains("\"triggers_replace\":" + number));
    }
};

CSIS_TEST_MAIN(WideNumberReaders)
#include "tst_widenumbers.moc"
