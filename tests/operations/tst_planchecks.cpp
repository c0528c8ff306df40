// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/planchecks.h"
#include "core/operations/sideeffects.h"
#include "tests/gate/plans.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

/// The typed plan and state, and the checks that read them, for the quickstart's instance `notebook`.
class PlanChecksTest : public QObject
{
    Q_OBJECT

    static QByteArray change(const QByteArray &actions, const QByteArray &before, const QByteArray &after,
                             const QByteArray &more = {})
    {
        return test::changeOf("module.instance_notebook.aws_instance.this", actions,
                              ",\"before\":" + before + ",\"after\":" + after, more);
    }

    operations::PlanChecks checks(const QByteArray &changes)
    {
        m_plan = gate::readDetailedPlan(test::planOf(changes)).value();
        return {m_plan, m_tree.emission.roots.last(), *m_tree.loaded.configuration, m_tree.meta, m_allowed};
    }

    QString backupNotes(const QByteArray &before, const QByteArray &after)
    {
        return checks(test::changeOf("module.storage_results.aws_dlm_lifecycle_policy.this[0]",
                                     "[\"update\"]", ",\"before\":" + before + ",\"after\":" + after, {},
                                     "aws_dlm_lifecycle_policy"))
            .backupNotes()
            .value(0)
            .message;
    }

    test::EmittedTree m_tree = test::emitSource(test::treeFrom(test::treeFolder(u"quickstart"_s)).value());
    gate::DetailedPlan m_plan;
    QList<gate::GuardSanction> m_allowed;

private Q_SLOTS:
    void init() { m_allowed.clear(); }

    void aDamagedStateIsNeverAnEmptyOne()
    {
        for (const char *state : {"{", "[]", "{}", R"({"version":3})", R"({"version":4,"resources":{}})",
                                  R"({"version":4,"encrypted_data":"x"})"})
            QVERIFY2(!readTofuState(state), state);
        QCOMPARE(readTofuState(R"({"version":4,"serial":7})").value().serial, 7);
    }

    void unchangedResourcesHaveValuesButAreNoChanges()
    {
        const QByteArray values = R"({"root_block_device":[{"encrypted":false}]})";
        QCOMPARE(checks(change("[\"no-op\"]", values, values)).unencryptedInstances(),
                 QStringList{u"notebook"_s});
        QVERIFY(m_plan.summary.changes.isEmpty() && m_plan.terms.isEmpty());
    }

    void aBackupPolicyInErrorIsNamed()
    {
        const QByteArray enabled = R"({"state":"ENABLED"})";
        QCOMPARE(backupNotes(enabled, enabled), QString());
        QVERIFY(backupNotes(R"({"state":"ERROR"})", enabled).contains(u"results is in error"));
    }

    void aLongerRetentionSparesNoExistingSnapshot()
    {
        const auto keeping = [](const char *days) {
            return R"({"policy_details":[{"schedule":[{"retain_rule":[{"interval":?}]}]}]})"_ba.replace('?',
                                                                                                        days);
        };
        QVERIFY(backupNotes(keeping("7"), keeping("90")).contains(u"only to new snapshots"));
        QCOMPARE(backupNotes(keeping("7"), keeping("7")), QString());
    }

    void aNewTypeMustNotStartAnInstance()
    {
        for (const QByteArray &state : {"running"_ba, "stopping"_ba, "stopped"_ba}) {
            const QByteArray before =
                R"({"instance_type":"t3.small","instance_state":"?"})"_ba.replace('?', state);
            QCOMPARE(checks(change("[\"update\"]", before, R"({"instance_type":"t3.large"})"))
                         .startBlocks()
                         .isEmpty(),
                     state == "running");
            QVERIFY(checks(change("[\"update\"]", before, before)).startBlocks().isEmpty());
        }
    }

    void anUnseenPolicyIsNotDropped()
    {
        const QByteArray tagged = R"({"tags":{"csis_policy":"protect"}})";
        QVERIFY(checks(change("[\"update\"]", tagged, tagged)).policyTagBlocks().isEmpty());
        QCOMPARE(checks(change(R"(["delete","create"])", tagged, tagged)).policyTagBlocks().size(), 1);
        const operations::PlanChecks dropping = checks(change("[\"update\"]", tagged, "{}"));
        QCOMPARE(dropping.policyTagBlocks().size(), 1);
        m_allowed.append(
            gate::allowedChange(dropping.policyTagBlocks().first().advice.remedies.first().arguments.last())
                .value());
        QVERIFY(dropping.policyTagBlocks().isEmpty());
    }

    void onlyACreateCanBeADuplicate()
    {
        QCOMPARE(checks(change("[\"create\"]", "null", "{}")).createdItems().value(0).name, u"notebook"_s);
        QVERIFY(checks(change(R"(["delete","create"])", "{}", "{}")).createdItems().isEmpty());
    }

    void sideEffectsActOnTheCurrentObject()
    {
        using enum terraform::EffectKind;
        checks(change("[\"no-op\"]", R"({"id":"i-current"})", "{}") + ',' +
               change("[\"delete\"]", R"({"id":"i-deposed"})", "null", R"(,"deposed":"1")"));
        const auto effects =
            operations::resolveSideEffects({{Stop, u"notebook"_s}, {Unmount, u"notebook:results"_s}}, m_plan,
                                           *m_tree.loaded.configuration, m_tree.meta, {})
                .value();
        QCOMPARE(effects.size(), 1);
        QCOMPARE(effects.first().step, u"unmount:notebook:results"_s);
        QCOMPARE(effects.first().id, u"i-current"_s);
    }
};

CSIS_TEST_MAIN(PlanChecksTest)
#include "tst_planchecks.moc"
