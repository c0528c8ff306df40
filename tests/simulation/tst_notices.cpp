// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What a run says about its outcome, and the commands that a pipe ends with. OpenTofu and AWS are simulated.
#include "core/base/remedies.h"
#include "core/desk/reviewbuilder.h"
#include "core/desk/reviewtext.h"
#include "core/events/codec.h"
#include "core/secrets/opener.h"
#include "tests/simulation/lab.h"

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class NoticesTest : public QObject
{
    Q_OBJECT

    static QByteArray smallProject()
    {
        return "defaults: 2\nid: lab\nregion: us-east-2\nusers: [{name: owner, public_keys: "
               "[]}]\nstorages:\n  - {name: data, backup: true}\n  - {name: spare}\ninstances:\n  - {name: "
               "web, internet: false}\n";
    }

    // From outside the project, so that a pasted command needs its directory.
    static Printed applyInPipe(const SimulatedProject &project)
    {
        return runProgram(
            {u"apply"_s, u"--yes"_s, u"--no-readiness-check"_s, u"--root-dir"_s, project.request.root},
            QDir::rootPath());
    }

    static void pasteNextStep(const SimulatedProject &project, const char *rule, const char *title)
    {
        const Printed blocked = applyInPipe(project);
        CSIS_ENDS_WITH(blocked, 1);
        const QString end = blocked.err.section(u" FAILED: "_s, -1);
        VERIFY_HAS(end, QByteArray(rule).prepend(" [").append("]\n"));
        QVERIFY2(end.trimmed().section(u'\n', -1).startsWith("Next: "_L1), qPrintable(end));
        const QString arguments =
            QRegularExpression(u"\nNext: %1.*: `cs-image-system (.*)`"_s.arg(QLatin1StringView(title)))
                .match(end)
                .captured(1);
        QVERIFY2(!arguments.isEmpty(), qPrintable(end));
        CSIS_ENDS_WITH(runCommand(u"sh"_s, {u"-c"_s, u"\"$CSIS_PROGRAM\" "_s + arguments}, QDir::rootPath()),
                       0);
        CSIS_ENDS_WITH(applyInPipe(project), 0);
    }

private Q_SLOTS:
    void everyKindHasItsSentenceAndItsEffectOnTheResult()
    {
        const QByteArray reference = fileBytes(sourceDir() + u"/docs/reference/events.md"_s);
        const events::NoticeFacts facts{
            {u"instances"_s, u"web"_s},
            {{u"cause"_s, u"{item}"_s}, {u"role"_s, u"r"_s}, {u"instances"_s, u"web"_s}}};
        QSet<QString> ids;
        for (const events::Notice kind : events::allNotices()) {
            const events::Note sent = events::makeWarning(kind, u"It happened."_s, facts);
            desk::ReviewBuilder builder;
            for (const events::Event &event : events::Decoder().feed(
                     events::encode({events::RunStarted{.options = {events::RunMode::Apply}}}) +
                     events::encode({sent}) + events::encode({events::RunFinished{events::RunVerdict::Ok}})))
                builder.addEvent(event);
            const desk::Review review = builder.build();
            const events::Note note = review.notices.value(0);
            ids.insert(note.id);
            QVERIFY(note.item == facts.item && note.arguments == facts.arguments);
            QVERIFY2(note.advice.sentence.contains(
                         QRegularExpression(uR"(^[A-Z](?!.*(--|cs-image|  | [.,]))[^{]*(\.|\{item\})$)"_s)),
                     qPrintable(note.advice.sentence));
            const std::array headlines{u"No changes"_s, u"Not everything was checked"_s,
                                       u"Not everything is in effect"_s};
            QCOMPARE(desk::ReviewText::headline(review), headlines.at(std::size_t(sent.meaning)));
            const std::array meanings{u"nothing"_s, u"not-checked"_s, u"not-done"_s};
            QVERIFY2(QString::fromUtf8(reference).contains(QRegularExpression(
                         uR"(\n\| `%1` \|.*`%2`)"_s.arg(meanings.at(std::size_t(note.meaning)), note.id))),
                     qPrintable(note.id));
        }
        QCOMPARE(ids.size(), events::allNotices().size());
    }

    void adviceShowsNoDecryptedValue()
    {
        const secrets::Opened opened{.hidden = {u"topsecret"_s}};
        QList<Diagnostic> problems{
            {.message = u"It failed."_s,
             .advice = {u"Start topsecret now."_s, {Remedies::start(u"topsecret"_s), Remedies::sync()}}}};
        opened.tidy(problems);
        QVERIFY((problems.first().advice == Advice{u"Start *** now."_s, {Remedies::sync()}}));
    }

    void whatWasNotCheckedOrNotDoneIsNoFullSuccess()
    {
        const SimulatedProject project(smallProject());
        VERIFY_HAS(applyInPipe(project).err, "Everything is in effect.");
        for (const auto &[code, conclusion] : {std::pair("AccessDenied", "Not everything was checked:"),
                                               std::pair("NoSuchEntity", "Not everything is in effect:")}) {
            SimulatedAccount().refuse(u"GetRole"_s, QLatin1StringView(code));
            for (const Printed &run : {applyInPipe(project), static_cast<const Printed &>(project.apply())}) {
                CSIS_ENDS_WITH(run, 0);
                VERIFY_HAS(run.err, conclusion);
                QVERIFY2(!run.err.contains(inEffect) && !run.err.contains("%3"_L1), qPrintable(run.err));
            }
        }
    }

    void aPastedNextStepEndsTheBlock()
    {
        const SimulatedProject project(smallProject());
        CSIS_ENDS_WITH(applyInPipe(project), 0);
        project.edit(", internet: false", "");
        pasteNextStep(project, "exposure", "Allow this change");
        project.edit("spare", "other");
        pasteNextStep(project, "rename", "Treat as a rename");
        project.edit("  - {name: other}\n", "");
        pasteNextStep(project, "missing", "Delete it");
        project.edit("storages:\n", "storages:\n  - {name: other}\n");
        pasteNextStep(project, "snapshot", "Create it without the data");
        project.edit("name: web", "name: web, userdata: date");
        pasteNextStep(project, "launch.immutable", "Replace web");
        project.edit("id: lab", "id: work");
        pasteNextStep(project, "project", "Rename the project");
    }

    void aPastedNextStepEndsTheBlockOfASharedState()
    {
        const SimulatedProject project(smallProject() + "state: s3\naccount_id: '123456789012'\n");
        CSIS_ENDS_WITH(applyInPipe(project), 0);
        SimulatedAccount().refuse(u"lock"_s, u"lock-1"_s);
        pasteNextStep(project, "locked", "That run was killed");
        CSIS_ENDS_WITH(project.command("remove storage spare"), 0);
        project.edit("storages:\n", "storages:\n  - {name: spare}\n");
        pasteNextStep(project, "requested", "Withdraw the request");
        project.command("destroy --yes --keep-bootstrap");
        QVERIFY(instanceId("web").isEmpty());
        pasteNextStep(project, "shut-down", "Redeploy with the data");
    }

    void aSideEffectHandsItsErrorToTheReview()
    {
        const SimulatedProject project(smallProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("remove storage spare"), 0);
        SimulatedAccount().refuse(u"CreateSnapshot"_s, u"SnapshotLimitExceeded"_s);
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 1);
        QVERIFY(!run.review.blocks.value(0).step.isEmpty());
        VERIFY_HAS(run.review.blocks.first().sentences.join(u' '), "SnapshotLimitExceeded");
        QVERIFY(!volumeOf("spare").isEmpty());
    }

    void aPipeHasTheRuleOfEachProblem()
    {
        const SimulatedProject project(smallProject());
        project.edit("name: web", "name: web, storages: [dta]");
        const QString id = QJsonDocument::fromJson(project.command("validate --json").out.toUtf8())
                               .array()
                               .at(0)[u"id"]
                               .toString();
        VERIFY_HAS(project.command("validate").err, "\n    [" + id.toUtf8() + ']');
    }

    void withoutCredentialsNothingPretendsToWork()
    {
        const SimulatedProject project(smallProject());
        qputenv("AWS_SHARED_CREDENTIALS_FILE", project.path(u"absent"_s).toUtf8());
        const Printed plan = project.command("plan");
        CSIS_ENDS_WITH(plan, 1);
        QVERIFY2(plan.err.endsWith("Next: Sign in to AWS: `cs-image-system sign-in PROFILE`\n"_L1) &&
                     !plan.err.contains("stock image"_L1),
                 qPrintable(plan.err));
        const Printed drift = project.command("drift");
        CSIS_ENDS_WITH(drift, 1);
        VERIFY_HAS(drift.err, "Nothing could be checked.");
    }

    void aChangeInAwsIsInTheFirstAndOnlyQuestion()
    {
        const SimulatedProject project(smallProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        SimulatedAccount().set(u"aws_instance"_s, instanceId("web"), u"instance_type"_s, u"t3.nano"_s);
        project.edit("name: spare", "name: spare, size: 200");
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        QCOMPARE(run.questions.size(), 1);
        VERIFY_HAS(run.err, "machine_type: t3.nano → t3.micro, which restarts it if it runs\n    Someone "
                            "changed that in AWS. To keep it, write `machine_type: t3.nano`.");
        VERIFY_HAS(run.err, "Storage spare: Grow");
    }
};

CSIS_TEST_MAIN(NoticesTest)
#include "tst_notices.moc"
