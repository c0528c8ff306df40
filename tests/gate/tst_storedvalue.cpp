// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/storedvalue.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

class TestStoredValue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theRestOfTheStateStaysAsItIs()
    {
        const QByteArray other =
            R"({"mode":"managed","type":"a","name":"b","instances":[{"attributes":{"n":18446744073709551617}}]})";
        QByteArray state =
            R"({"version":4,"serial":7,"lineage":"l","outputs":{"o":{"value":0.10000000000000000001}},"resources":[)" +
            other + "]}";
        for (const char *text : {"first", "second \"${x}\"\n"})
            state = gate::withStoredValue(state, gate::sharedRecordsName, text, u"unused"_s).value();
        const gate::StoredValue stored = gate::readStoredValue(state, gate::sharedRecordsName).value();
        QCOMPARE(stored.text, "second \"${x}\"\n");
        QVERIFY(stored.revision == 2 && stored.serial == 9 && stored.lineage == u"l"_s &&
                stored.hasOtherResources);
        QVERIFY(state.contains(other) && state.contains("0.10000000000000000001"));
        QVERIFY(state.count(R"("serial")") == 1 && state.count(R"("resources")") == 1);
    }

    void theFirstValueCreatesAState()
    {
        const QByteArray state = gate::withStoredValue("\n", "a"_L1, "text", u"new"_s).value();
        const gate::StoredValue stored = gate::readStoredValue(state, "a"_L1).value();
        QVERIFY(stored.revision == 1 && stored.serial == 1 && stored.lineage == u"new"_s &&
                !stored.hasOtherResources);
        QCOMPARE(stored.text, "text");
    }

    void similarResourcesAreKept()
    {
        for (const char *other :
             {R"({"mode":"data","type":"terraform_data","name":"a"})",
              R"({"mode":"managed","type":"null_resource","name":"a"})",
              R"({"mode":"managed","type":"terraform_data","name":"b"})",
              R"({"module":"module.m","mode":"managed","type":"terraform_data","name":"a"})"}) {
            const QByteArray state = R"({"version":4,"lineage":"l","resources":[)"_ba + other + "]}";
            QVERIFY2(gate::withStoredValue(state, "a"_L1, "text", {}).value().contains(other), other);
        }
    }

    void anUnreadableStateIsNotRewritten()
    {
        for (const char *state :
             {"<html>", R"({"version":3,"lineage":"l"})", R"({"version":4,"lineage":"l","resources":{}})",
              R"({"version":4,"lineage":"l","resources":null})"})
            QVERIFY2(!gate::withStoredValue(state, "a"_L1, "text", {}), state);
    }
};

CSIS_TEST_MAIN(TestStoredValue)
#include "tst_storedvalue.moc"
