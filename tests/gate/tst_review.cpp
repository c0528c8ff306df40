// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/block.h"
#include "core/gate/datalesstypes.h"
#include "core/gate/reviewedplans.h"
#include "tests/gate/plans.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

gate::PlanTerms termsOf(const QByteArray &size)
{
    return gate::readTerms(
               test::planOf(test::updateOf("aws_ebs_volume", R"({"size":1})", R"({"size":)" + size + '}')))
        .value();
}

QList<gate::Remedy> remediesOf(const QString &address, const QString &type, const QStringList &actions)
{
    gate::Change change;
    change.address = address;
    change.type = type;
    change.actions = actions;
    return gate::destroyBlock(change, {}).remedies;
}

} // namespace

class TestReview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyTheReviewedPlanPasses()
    {
        const gate::ReviewedPlans saved{{{u"storage"_s, termsOf("2")}}};
        const gate::ReviewedPlans reviewed = gate::ReviewedPlans::decode(saved.encode()).value();
        QVERIFY(!reviewed.check(u"storage"_s, termsOf("2")));
        QVERIFY(
            reviewed.check(u"storage"_s, termsOf("3")).value_or(gate::Block()).message.contains("size"_L1));
        QVERIFY(reviewed.check(u"instances"_s, {}).value_or(gate::Block()).message.contains("no plan"_L1));
    }

    void otherFilesAreNoReview()
    {
        for (const char *text : {"", R"({"roots":{}})"})
            QVERIFY2(!gate::ReviewedPlans::decode(text), text);
    }

    void aBlockedDestroyOffersWhatFitsItsResource()
    {
        const QList<gate::Remedy> edit{{gate::Remedy::Kind::EditItem}};
        const QList<gate::Remedy> replace{{gate::Remedy::Kind::ReplaceInstance}};
        const QStringList replaced{u"delete"_s, u"create"_s};
        const QString instance = u"module.instance_a.aws_instance.this"_s;
        QCOMPARE(remediesOf(instance, u"aws_instance"_s, replaced), replace);
        QCOMPARE(remediesOf(instance, u"aws_instance"_s, {u"delete"_s}), edit);
        QCOMPARE(remediesOf(u"module.instance_a.aws_eip.this"_s, u"aws_eip"_s, replaced), edit);
        QCOMPARE(remediesOf(u"module.storage_a.aws_ebs_volume.this"_s, u"aws_ebs_volume"_s, replaced), edit);
        QVERIFY(remediesOf(u"aws_instance.a"_s, u"aws_instance"_s, replaced).isEmpty());
    }

    void onlyTheInstanceModuleHasAccountLists()
    {
        QVERIFY(gate::isAccountList(u"module.instance_a.aws_ssm_parameter.accounts[0]"));
        QVERIFY(!gate::isAccountList(u"module.other.aws_ssm_parameter.accounts[0]"));
        QVERIFY(!gate::isAccountList(u"module.instance_a.aws_instance.this"));
    }
};

CSIS_TEST_MAIN(TestReview)
#include "tst_review.moc"
