// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/block.h"
#include "core/gate/datalesstypes.h"
#include "core/gate/reviewedplans.h"
#include "core/gate/valuediff.h"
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
    return gate::destroyBlock(change, {}).advice.remedies;
}

} // namespace

class TestReview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reviewedPlansAreReadAsTheyWereSaved()
    {
        const gate::ReviewedPlans saved{{{u"storage"_s, termsOf("2")}}, {{u"instances"_s, u"digest"_s}}};
        const gate::ReviewedPlans reviewed = gate::ReviewedPlans::decode(saved.encode()).value();
        QCOMPARE(reviewed.forecasts, saved.forecasts);
        QCOMPARE(reviewed.planOf(u"storage"_s), termsOf("2"));
        QVERIFY(!reviewed.planOf(u"instances"_s));
    }

    void aLaterPlanMayOnlyDoLess_data()
    {
        QTest::addColumn<QByteArray>("approved");
        QTest::addColumn<QByteArray>("now");
        QTest::addColumn<bool>("isWithin");
        const auto update = [](const char *before, const char *after, const char *unknown = "{}") {
            return test::updateOf("aws_ebs_volume", before, after, unknown);
        };
        const auto create = [](const char *address, const QByteArray &after) {
            return test::changeOf(address, R"(["create"])", R"(,"after":)" + after);
        };
        const auto destroy = [](const char *actions, const QByteArray &before) {
            return test::changeOf("a.a", actions, R"(,"before":)" + before);
        };
        const auto row = [](const char *name, QByteArray approved, QByteArray now, bool isWithin) {
            QTest::newRow(name) << test::planOf(approved.replace('\'', '"'))
                                << test::planOf(now.replace('\'', '"')) << isWithin;
        };
        const QByteArray grow = update("{'size':1}", "{'size':2}");
        row("the same", grow, grow, true);
        row("fewer resources", grow + ',' + create("a.a", "{}"), grow, true);
        row("more resources", grow, grow + ',' + create("a.a", "{}"), false);
        row("another value", grow, update("{'size':1}", "{'size':3}"), false);
        row("another attribute", grow, update("{'size':1}", "{'size':2,'iops':9}"), false);
        row("an attribute is removed", grow, update("{'size':1,'iops':9}", "{'size':2}"), false);
        row("an attribute changed outside and stays", update("{'size':1,'iops':8}", "{'size':2,'iops':8}"),
            update("{'size':1,'iops':9}", "{'size':2,'iops':9}"), true);
        row("a value becomes known", update("{'size':1}", "{}", "{'size':true}"), grow, true);
        row("a new resource's value becomes known", create("a.a", "{}"), create("a.a", "{'size':1}"), true);
        row("a new resource has another value", create("a.a", "{'size':1}"), create("a.a", "{'size':2}"),
            false);
        const QByteArray first = destroy("['delete']", "{'id':'vol-1'}");
        row("the same destroy", first, first, true);
        row("another object at that address", first, destroy("['delete']", "{'id':'vol-2'}"), false);
        row("another action", destroy("['forget']", "{'id':'vol-1'}"), first, false);
    }

    void aLaterPlanMayOnlyDoLess()
    {
        QFETCH(const QByteArray, approved);
        QFETCH(const QByteArray, now);
        const QStringList lines = gate::differences(gate::readTerms(approved).value(),
                                                    gate::readTerms(now).value(), gate::Leeway::Less);
        QTEST(lines.isEmpty(), "isWithin");
    }

    void outputsNeedNoApprovalOfTheirOwn()
    {
        const QByteArray outputs = R"("output_changes":{"a":{"actions":["create"],"after":1}},)";
        const gate::PlanTerms terms = gate::readTerms(test::planOf({}, outputs)).value();
        QVERIFY(!terms.isEmpty());
        QVERIFY(gate::differences({}, terms, gate::Leeway::Less).isEmpty());
    }

    void aLongValueShowsItsChangedLines_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("shown");
        // Each letter is a line, and "|" separates the lines that are shown.
        const auto row = [](const char *name, const QString &before, const QString &after,
                            const QString &shown) {
            const auto lines = [](const QString &letters) {
                return letters.split(QString(), Qt::SkipEmptyParts).join(u'\n');
            };
            QTest::newRow(name) << lines(before) << lines(after) << shown;
        };
        row("one line", u"a"_s, u"b"_s, {});
        row("added", {}, u"ab"_s, {});
        row("removed", u"ab"_s, {}, {});
        row("unchanged", u"ab"_s, u"ab"_s, {});
        row("a second line", u"a"_s, u"ab"_s, u" a|+b"_s);
        row("a changed line", u"abc"_s, u"aXc"_s, u" a|-b|+X| c"_s);
        row("one line is never left out", u"abcdefg1"_s, u"abcdefg2"_s, u" a| b| c| d| e| f| g|-1|+2"_s);
        row("a long start", u"abcdefgh1"_s, u"abcdefgh2"_s, u" …| c| d| e| f| g| h|-1|+2"_s);
        row("a long end", u"1abcdefgh"_s, u"2abcdefgh"_s, u"-1|+2| a| b| c| d| e| f| …"_s);
        row("a long middle", u"1abcdefghijklmn3"_s, u"2abcdefghijklmn4"_s,
            u"-1|+2| a| b| c| d| e| f| …| i| j| k| l| m| n|-3|+4"_s);
    }

    void aLongValueShowsItsChangedLines()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QTEST(gate::changedLines({.path = u"policy"_s, .before = before, .after = after}).join(u'|'),
              "shown");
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
