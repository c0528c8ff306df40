// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Each way to approve a plan refuses each kind of difference.
#include "core/base/text.h"
#include "core/runreview/approval.h"
#include "tests/gate/plans.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "workers/pipeline/reviewfile.h"
#include "workers/stateless/estateplanner.h"
#include "workers/stateless/estaterun.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

using events::StepKind;

gate::PlanTerms termsOf(const QByteArray &plan)
{
    return gate::readTerms(plan).value();
}

/// What the run has done before it compares a plan with its approval file.
enum class Before { Nothing, OtherApply, FailedStep };

bool fileCovers(const QByteArray &approved, const QByteArray &now, Before before)
{
    runs::RunRequest request;
    const runs::RootSteps steps(u"storage"_s, u"disks"_s);
    const gate::ReviewedPlans file{{{u"cloud.storage.disks"_s, termsOf(approved)}}};
    request.approved = gate::ReviewedPlans::decode(file.encode()).value();
    const gate::Leeway leeway =
        runs::leewayAfter({.hasApplied = before == Before::OtherApply}, before == Before::FailedStep);
    return runs::blocksOfReviewFile(request, {}, leeway, steps.parent, termsOf(now), {}, {}).isEmpty();
}

bool answerCovers(const QByteArray &approved, const QByteArray &now)
{
    runreview::Review shown;
    shown.approvable = {{u"disks"_s, sha256Hex(approved)}};
    shown.gates.emplaceBack().root = u"disks"_s;
    shown.expected.emplace();
    return runreview::Approval(shown).cover({u"apply.disks"_s, u"disks"_s, sha256Hex(now), {}}, shown);
}

/// A root module whose passes get their plans from the test.
class GivenRoot : public runs::RootRun
{
public:
    explicit GivenRoot(runs::RunSession &session) : RootRun(session, {u"storage"_s, u"disks"_s})
    {
        for (const StepKind kind : {StepKind::Plan, StepKind::Gate, StepKind::Apply})
            m_steps.steps.emplace_back(m_steps.describe({kind, {}, {}, {}}, {})).work = [] { return 0; };
    }

    bool mayApply(const QByteArray &plan)
    {
        if (!std::exchange(m_plan, plan).isEmpty())
            startNextPass();
        runToApproval();
        return requireApproval();
    }

private:
    Result<QString> workingCopy(const runs::PlannedStep &) override { return m_session.folder->path(); }
    Result<void> checkStillCurrent() override { return {}; }
    void readGateResult(const process::Outcome &) override
    {
        m_gate.verdict = gate::Outcome::Passed;
        m_terms = termsOf(m_plan);
    }

    QByteArray m_plan;
};

/// Only the first question gets an answer.
bool firstPassCovers(const QByteArray &approved, const QByteArray &now)
{
    const QTemporaryDir folder;
    QFile input(folder.filePath(u"input"_s));
    if (!test::writeBytes(input.fileName(), "yes\n") || !input.open(QIODevice::ReadOnly))
        qFatal("cannot write the answer");
    runs::Events events;
    runs::AnswerReader answers(input.handle());
    const auto ignore = [](const QString &) {};
    runs::RunSession session{{events, {ignore, ignore}, &answers}};
    session.start(runs::RunFolder::makeIn(folder.path(), u"run"_s).value(),
                  {.options = events::RunSettings::planOrApply(false, true)});
    GivenRoot root(session);
    if (!root.mayApply(approved))
        qFatal("the first pass was not approved");
    return root.mayApply(now);
}

QStringList statelessBlocks(const gate::PlanTerms &file, const QByteArray &now)
{
    const QTemporaryDir folder;
    if (!test::writeBytes(folder.filePath(u"approval"_s), gate::encodeTerms(file)))
        qFatal("cannot write the approval");
    stateless::EstatePlan plan;
    plan.terms = termsOf(now);
    plan.places = {{.account = u"1"_s, .region = u"us-east-2"_s}};
    return gate::messagesOf(stateless::unapprovedBlocks(folder.filePath(u"approval"_s), plan).value());
}

gate::PlanTerms withTarget(gate::PlanTerms terms, const QString &target = u"1 us-east-2"_s)
{
    terms.insert(u"accounts and regions"_s, {{target}, {}});
    return terms;
}

} // namespace

class TestApprovalPaths : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aDifferenceIsRefused_data()
    {
        QTest::addColumn<QByteArray>("approved");
        QTest::addColumn<QByteArray>("now");
        QTest::addColumn<QString>("coveredBy");
        const auto row = [](const char *name, QByteArray approved, QByteArray now, const char *by = "") {
            QTest::newRow(name) << test::planOf(approved.replace('\'', '"'))
                                << test::planOf(now.replace('\'', '"')) << QString::fromLatin1(by);
        };
        const auto update = [](const char *before, const char *after, const char *unknown = "{}") {
            return test::updateOf("aws_ebs_volume", before, after, unknown);
        };
        const auto create = [](const QByteArray &after, const QByteArray &more = {}) {
            return test::changeOf("a.a", "['create']", R"(,"after":)" + after, more);
        };
        const auto remove = [](const char *actions, const QByteArray &id, const QByteArray &more = {}) {
            return test::changeOf("a.a", actions, R"(,"before":)" + ("{'id':'" + id + "'}"), more);
        };
        const auto adopt = [](const QByteArray &id) {
            return test::changeOf("a.a", "['update']", ",'importing':{'id':'" + id + "'}");
        };
        const QByteArray grow = update("{'size':1}", "{'size':2}");
        const QByteArray destroy = remove("['delete']", "vol-1");
        row("nothing", grow, grow,
            "file, file after an apply, file after a failure, answer, pass, stateless");

        row("one more resource", grow, grow + ',' + create("{}"));
        row("one more destroy", grow, grow + ',' + destroy);
        row("another value", grow, update("{'size':1}", "{'size':3}"));
        row("another value of a new resource", create("{'size':1}"), create("{'size':2}"));
        row("another attribute", grow, update("{'size':1}", "{'size':2,'iops':9}"));
        row("a removed attribute", grow, update("{'size':1,'iops':9}", "{'size':2}"));
        row("a destroy instead of a release", remove("['forget']", "vol-1"), destroy);
        row("a replacement instead of an update", remove("['update']", "vol-1"),
            remove("['delete','create']", "vol-1"));
        row("another object at the address", destroy, remove("['delete']", "vol-2"));
        row("an object with an ID", update("{'size':1}", "{'size':2}"),
            update("{'id':'a','size':1}", "{'id':'a','size':2}"));
        row("a deposed object", destroy, remove("['delete']", "vol-1", ",'deposed':'1'"));
        row("another import", adopt("vol-1"), adopt("vol-2"));
        row("a move", create("{}"), create("{}", ",'previous_address':'a.b'"));

        // A run that has done some of the work itself may do the rest.
        const char *rest = "file after an apply, file after a failure, pass";
        row("fewer resources", grow + ',' + destroy, grow, rest);
        row("a value becomes known", update("{'size':1}", "{}", "{'size':true}"), grow, rest);
        row("an attribute changed outside and stays", update("{'size':1,'iops':8}", "{'size':2,'iops':8}"),
            update("{'size':1,'iops':9}", "{'size':2,'iops':9}"), rest);
        row("an update starts from another value", grow, update("{'size':9}", "{'size':2}"),
            "file after a failure, pass");
    }

    void aDifferenceIsRefused()
    {
        QFETCH(const QByteArray, approved);
        QFETCH(const QByteArray, now);
        const QList<std::pair<QString, bool>> paths{
            {u"file"_s, fileCovers(approved, now, Before::Nothing)},
            {u"file after an apply"_s, fileCovers(approved, now, Before::OtherApply)},
            {u"file after a failure"_s, fileCovers(approved, now, Before::FailedStep)},
            {u"answer"_s, answerCovers(approved, now)},
            {u"pass"_s, firstPassCovers(approved, now)},
            {u"stateless"_s, statelessBlocks(withTarget(termsOf(approved)), now).isEmpty()}};
        QStringList covering;
        for (const auto &[path, covers] : paths) {
            if (covers)
                covering.append(path);
        }
        QTEST(covering.join(u", "_s), "coveredBy");
    }

    void aStatelessApprovalNeedsItsTarget()
    {
        const QByteArray plan = test::planOf(test::changeOf("a.a", R"(["create"])"));
        for (const gate::PlanTerms &file : {termsOf(plan), withTarget(termsOf(plan), u"2 us-east-2"_s)}) {
            const QString message = statelessBlocks(file, plan).value(0);
            QVERIFY2(message.contains("Plan again"_L1) && message.contains("accounts and regions"_L1),
                     qPrintable(message));
        }
    }

    void whatNobodyApprovedIsRefused()
    {
        QVERIFY(!runreview::approvalBlocks({}, {}).isEmpty());
        const runreview::PlannedChanges plan{.terms = {}, .items = QList<runreview::ItemChanges>()};
        QVERIFY(!runreview::approvalBlocks({.leeway = gate::Leeway::Less}, plan).isEmpty());
    }
};

CSIS_TEST_MAIN(TestApprovalPaths)
#include "tst_approvalpaths.moc"
