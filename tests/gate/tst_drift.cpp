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
        row("stopped, with internet",
            "{'instance_state':'running','public_ip':'192.0.2.1','tags':{'csis_internet':'outbound'}}",
            "{'instance_state':'stopped','public_ip':'','tags':{'csis_internet':'outbound'}}", false);
        row("an address that nobody declared", "{'instance_state':'stopped','public_ip':'','tags':null}",
            "{'instance_state':'running','public_ip':'192.0.2.1','tags':null}", true);
        row("a file system is used", "{'number_of_mount_targets':0,'size_in_bytes':[{'value':1}]}",
            "{'number_of_mount_targets':1,'size_in_bytes':[{'value':2}]}", false);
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

    void anInstanceMayShowThePlansOwnAttachments_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<bool>("isReported");
        const auto instance = [](const char *id, const QByteArray &devices, const char *state = "running") {
            return "{'id':'"_ba + id + "','instance_state':'" + state + "','ebs_block_device':[" + devices +
                   "]}";
        };
        const auto row = [](const char *name, QByteArray before, QByteArray after, bool isReported) {
            QTest::newRow(name) << before.replace('\'', '"') << after.replace('\'', '"') << isReported;
        };
        const QByteArray ours = "{'volume_id':'vol-1','volume_size':1,'delete_on_termination':false}";
        const QByteArray grown = "{'volume_id':'vol-1','volume_size':2,'delete_on_termination':false}";
        const QByteArray other = "{'volume_id':'vol-2','delete_on_termination':false}";
        const QByteArray ownDisk = "{'volume_id':'vol-3','delete_on_termination':true}";
        row("attached", instance("i-1", ""), instance("i-1", ours), false);
        row("grown", instance("i-1", ours), instance("i-1", grown), false);
        row("detached by the last apply", instance("i-1", other), instance("i-1", ""), false);
        row("attached by someone else", instance("i-1", ""), instance("i-1", ours + ',' + other), true);
        row("someone else's was there before", instance("i-1", other), instance("i-1", ours + ',' + other),
            false);
        row("moved to another instance", instance("i-2", ""), instance("i-2", ours), true);
        row("its own disk is gone", instance("i-1", ownDisk), instance("i-1", ""), true);
        row("attached and stopped", instance("i-1", ""), instance("i-1", ours, "stopped"), false);
    }

    void anInstanceMayShowThePlansOwnAttachments()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        const QByteArray drift =
            R"("resource_drift":[)" + test::updateOf("aws_instance", before, after) + "],";
        const QByteArray attachment = test::changeOf("aws_volume_attachment.this", R"(["no-op"])",
                                                     R"(,"before":{"instance_id":"i-1","volume_id":"vol-1"})",
                                                     {}, "aws_volume_attachment");
        const gate::Plan plan = gate::readPlan(test::planOf(attachment, drift), {true, false}).value();
        QTEST(!plan.facts.value_or(gate::GuardFacts()).drifted.isEmpty(), "isReported");
    }
};

CSIS_TEST_MAIN(TestDrift)
#include "tst_drift.moc"
