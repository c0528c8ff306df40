// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/approval.h"
#include "core/runreview/changerows.h"
#include "core/runreview/failurecause.h"
#include "core/runreview/gatereview.h"
#include "core/runreview/reviewbuilder.h"
#include "core/runreview/reviewtext.h"
#include "core/runreview/unlistedchanges.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using runreview::Review;
using runreview::ReviewAction;

namespace {

using Alteration = std::function<void(Review &)>;

events::Ask questionAbout(const QString &root, const QString &digest = u"d"_s)
{
    return {u"id"_s, root, digest, {}};
}

void addPlan(Review &review, const runreview::ItemChanges &item)
{
    review.items.append(item);
    review.gates.emplaceBack().root = item.root;
    review.approvable = {{item.root, u"d"_s}};
}

/// A volume that is planned, and an instance that is expected.
Review firstReview()
{
    Review review;
    addPlan(review, {{u"storages"_s, u"data"_s},
                     u"disks"_s,
                     ReviewAction::Update,
                     {{.address = u"v"_s,
                       .attributes = {{.path = u"size"_s, .before = u"20"_s, .after = u"100"_s}},
                       .type = u"aws_ebs_volume"_s}},
                     {}});
    review.expected = {{.root = u"machines"_s,
                        .kind = u"instances"_s,
                        .name = u"web"_s,
                        .action = events::PendingItem::Action::Create,
                        .settings = {{u"machine_type"_s, {}, u"t3.large"_s}},
                        .access = {{u"owner"_s, AccessChange::Kind::GainsSudo}},
                        .monthly = 60}};
    return review;
}

Review secondReview()
{
    Review review;
    addPlan(
        review,
        {.item = {u"instances"_s, u"web"_s},
         .root = u"machines"_s,
         .action = ReviewAction::Create,
         .resources = {{.address = u"i"_s,
                        .action = ReviewAction::Create,
                        .attributes = {{.path = u"instance_type"_s, .before = {}, .after = u"t3.large"_s}},
                        .type = u"aws_instance"_s}},
         .notes = {},
         .cost = {.monthly = 60}});
    return review;
}

} // namespace

class TestApproval : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aLaterPlanWithinTheSummaryIsCoveredOnce()
    {
        runreview::Approval approval(firstReview());
        QVERIFY(approval.cover(questionAbout(u"disks"_s), firstReview()));
        QVERIFY(approval.cover(questionAbout(u"machines"_s), secondReview()));
        QVERIFY(!approval.cover(questionAbout(u"machines"_s), secondReview()));
    }

    void anythingElseAsksAgain()
    {
        const QMap<QByteArray, Alteration> alterations{
            {"another item", [](Review &now) { now.items[0].item.name = u"db"_s; }},
            {"another type",
             [](Review &now) { now.items[0].resources[0].attributes[0].after = u"t3a.large"_s; }},
            {"a higher cost", [](Review &now) { now.items[0].cost.monthly = 61; }},
            {"an unknown price", [](Review &now) { now.items[0].cost.hasUnknown = true; }},
            {"a replacement", [](Review &now) { now.items[0].resources[0].action = ReviewAction::Replace; }},
            {"lost data", [](Review &now) { now.items[0].destroysData = true; }},
            {"an import", [](Review &now) { now.items[0].isAdopted = true; }},
            {"wider access", [](Review &now) { now.items[0].isExposed = true; }},
            {"a side effect", [](Review &now) { now.items[0].effects = {events::EffectKind::Unmount}; }},
            {"a new warning",
             [](Review &now) {
                 now.notices = {events::makeNote(events::Notice::OverBudget, u"over budget"_s)};
             }},
            {"an unreadable plan", [](Review &now) { now.items[0].resources[0].attributes.clear(); }},
            {"a plan that is being read", [](Review &now) { now.loading = true; }},
            {"no gate", [](Review &now) { now.gates.clear(); }},
            {"a shared resource", [](Review &now) { now.items[0].item = {}; }}};
        for (const auto &[name, alter] : alterations.asKeyValueRange()) {
            runreview::Approval approval(firstReview());
            Review now = secondReview();
            alter(now);
            QVERIFY2(!approval.cover(questionAbout(u"machines"_s), now), name.constData());
        }
    }

    void aShownPlanIsCoveredOnlyAsItWasShown()
    {
        Review shown = firstReview();
        QVERIFY(!runreview::Approval(shown).cover(questionAbout(u"disks"_s, u"other"_s), shown));
        shown.items[0].destroysData = true;
        QVERIFY(runreview::Approval(shown).cover(questionAbout(u"disks"_s), shown));
        shown.expected.reset();
        QVERIFY(!runreview::Approval(shown).cover(questionAbout(u"machines"_s), secondReview()));
    }

    void aRowHasOneLineForPipes()
    {
        Review review = firstReview();
        runreview::ChangeRows::addTo(review, {review.expected.value_or(QList<events::PendingItem>())});
        QCOMPARE(review.rows.size(), 2);
        QCOMPARE(runreview::ReviewText::line(review.rows[0]),
                 u"Instance web: Create – t3.large (+$60.00/month)."_s);
        QVERIFY(!review.rows[0].isPlanned);
        QCOMPARE(runreview::ReviewText::line(review.rows[1]),
                 u"Storage data: Update. size: 20 → 100. The volume cannot shrink again."_s);
        QVERIFY(review.rows[1].isPlanned && review.rows[1].exceedsList);
        QCOMPARE(review.commonTexts(), QStringList{u"owner gains sudo on web."_s});
    }

    void aMoveIsCoveredAlthoughItsPlanLacksTheZone()
    {
        const events::PendingItem move{
            .root = u"machines"_s,
            .kind = u"instances"_s,
            .name = u"web"_s,
            .action = events::PendingItem::Action::Replace,
            .settings = {{u"availability_zone"_s, u"us-east-1a"_s, u"us-east-1b"_s}}};
        const auto isCovered = [&](const QString &zone) {
            const runreview::ResourceChange instance{
                .address = u"module.instance_web.aws_instance.this"_s,
                .action = runreview::ReviewAction::Replace,
                .attributes = {{.path = u"availability_zone"_s, .after = zone, .unknown = zone.isEmpty()}},
                .type = u"aws_instance"_s};
            return runreview::isExpected({move}, {.item = move.ref(),
                                                  .root = move.root,
                                                  .action = instance.action,
                                                  .resources = {instance},
                                                  .destroysData = true});
        };
        QVERIFY(isCovered({}));
        QVERIFY(!isCovered(u"us-east-1c"_s));
    }

    void onlyAFileSystemImpliesASecurityGroup()
    {
        events::PendingItem listed{
            .root = u"machines"_s, .kind = u"instances"_s, .name = u"web"_s, .attached = {u"data"_s}};
        runreview::ItemChanges planned{.item = listed.ref(),
                                       .root = listed.root,
                                       .action = runreview::ReviewAction::Update,
                                       .resources = {{.address = u"module.instance_web.aws_instance.this"_s,
                                                      .attributes = {{u"vpc_security_group_ids[1]"_s,
                                                                      gate::Attribute::Kind::Added,
                                                                      {},
                                                                      u"sg-2"_s}},
                                                      .type = u"aws_instance"_s}}};
        planned.isExposed = true;
        planned.exposures = {u"security-groups"_s};
        QVERIFY(!runreview::isExpected({listed}, planned));
        QCOMPARE(runreview::unlistedChanges(planned, listed).size(), 1);
        listed.joinsGroups = true;
        QVERIFY(runreview::isExpected({listed}, planned));
    }

    void aRowNamesWhatOnlyThePlanHas()
    {
        using enum gate::Attribute::Kind;
        const auto updated = [](const QString &address, const QString &type,
                                const QList<gate::Attribute> &attributes) {
            return runreview::ResourceChange{.address = address, .attributes = attributes, .type = type};
        };
        Review review = firstReview();
        const QString root = review.items[0].root;
        review.items = {{{{}, root},
                         root,
                         runreview::ReviewAction::Update,
                         {updated(u"aws_security_group.csis_instances"_s, u"aws_security_group"_s,
                                  {{u"ingress[0].from_port"_s, Changed, u"80"_s, u"22"_s},
                                   {u"ingress[1].from_port"_s, Removed, u"22"_s, {}}})}},
                        {{u"instances"_s, u"web"_s},
                         root,
                         runreview::ReviewAction::Update,
                         {updated(u"module.instance_web.aws_instance.this"_s, u"aws_instance"_s,
                                  {{u"monitoring"_s, Changed, u"true"_s, u"false"_s},
                                   {u"tags.team"_s, Removed, u"a"_s, {}}})}}};
        const events::PendingItem listed{.root = root,
                                         .kind = u"instances"_s,
                                         .name = u"web"_s,
                                         .settings = {{u"tags.team"_s, u"a"_s, u"b"_s}}};
        review.items[0].resources[0].ports.closed = {u"80"_s};
        review.gates[0].sideEffects = {
            {.kind = events::EffectKind::Retire, .item = listed.ref(), .text = u"Retire it."_s}};
        runreview::ChangeRows::addTo(review, {{listed}});
        QStringList texts;
        for (const runreview::ChangeRow &row : std::as_const(review.rows)) {
            for (const auto &line : row.lines)
                texts.append(line.text);
        }
        QCOMPARE(texts,
                 (QStringList{u"tags.team: a → b"_s, u"monitoring of the instance: true → false"_s,
                              u"Retire it."_s, u"closes port 80 where the project does not open it"_s}));
    }

    void aTaintedVolumeHoldsNoDataOnlyIfItWasNeverApplied()
    {
        using Action = events::PendingItem::Action;
        for (const Action expected : {Action::Create, Action::Update}) {
            events::Gate plan;
            plan.root = u"disks"_s;
            plan.verdict = gate::Outcome::Passed;
            events::Change &change = plan.changes.emplaceBack();
            change.address = u"module.storage_data.aws_ebs_volume.this"_s;
            change.type = u"aws_ebs_volume"_s;
            change.actions = {u"delete"_s, u"create"_s};
            change.actionReason = u"replace_because_tainted"_s;
            runreview::ReviewBuilder builder;
            builder.addEvent({events::Forecast{{{plan.root, u"storages"_s, u"data"_s, expected}}}});
            builder.addEvent({plan});
            const Review review = builder.build();
            QCOMPARE(review.items.size(), 1);
            QCOMPARE(review.items.first().destroysData, expected == Action::Update);
        }
    }

    void aFailureNamesTheItemAndField()
    {
        runreview::GateReview names;
        names.addName(u"instances"_s, u"gpu-1"_s);
        const runreview::RunBlock block =
            runreview::FailureCause::explain(
                {u"apply failed"_s, {}},
                u"Error: creating EC2 Instance: operation error EC2: RunInstances, https response error "
                u"StatusCode: "
                u"400, RequestID: 1-2, api error InvalidParameterValue: Invalid value 't3.larg' for "
                u"InstanceType.\n\n"
                u"  with module.instance_gpu_1.aws_instance.this,\n  on main.tf line 30"_s,
                names)
                .value(0);
        QCOMPARE(block.title, u"Instance gpu-1 failed because of “Machine type” (machine_type)"_s);
        QCOMPARE(block.advice,
                 QStringList{u"InvalidParameterValue: Invalid value 't3.larg' for InstanceType."_s});
        QCOMPARE(block.remedies.value(0).attributes, QStringList{u"machine_type"_s});
        QCOMPARE(block.remedies.value(1).kind, gate::Remedy::Kind::RunAgain);
    }
};

CSIS_TEST_MAIN(TestApproval)
#include "tst_approval.moc"
