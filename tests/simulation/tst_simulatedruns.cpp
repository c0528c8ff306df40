// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Whole runs with a simulated OpenTofu and AWS. shell_tour takes the quickstart through the same with the
// real OpenTofu.
#include "core/overview/summary.h"
#include "core/pending/historytext.h"
#include "core/people/csvreader.h"
#include "core/runreview/reviewtext.h"
#include "tests/simulation/lab.h"

#include <QTimer>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class SimulatedRunsTest : public QObject
{
    Q_OBJECT

    static events::Gate gateOf(const SimulatedRun &run, QStringView root)
    {
        const QList<events::Gate> gates = run.sent<events::Gate>();
        return gates.value(std::ranges::find(gates, root, &events::Gate::root) - gates.begin());
    }

    static QString attentionOf(const SimulatedProject &project)
    {
        overview::Facts facts{.now = QDateTime::currentDateTimeUtc()};
        facts.setProject(project.validate());
        QStringList texts;
        for (const overview::Attention &one : overview::summarize(facts).attention) {
            if (one.id.startsWith("apply."_L1))
                texts.append(one.text);
        }
        return texts.join(u'\n');
    }

    static QString lastResult(const SimulatedProject &project)
    {
        return project.validate().meta.runs[u"runs"_s].list().back()[u"result"_s].text();
    }

    static QString rowsOf(const runreview::Review &review)
    {
        QStringList lines;
        for (const runreview::ChangeRow &row : review.rows)
            lines.append(u"%1: %2: %3"_s.arg(row.item.name, runreview::ReviewText::verb(row), row.status));
        return lines.join(u'\n');
    }

    static void stopAt(SimulatedProject &project, events::StepKind kind)
    {
        project.onEvent = [kind, steps = QStringList()](const events::Event &event,
                                                        runs::ProjectRun &run) mutable {
            if (const auto *planned = event.as<events::StepsPlanned>()) {
                for (const events::Step &step : planned->steps) {
                    if (step.kind == kind)
                        steps.append(step.id);
                }
            }
            if (const auto *started = event.as<events::StepStarted>();
                started && steps.contains(started->step)) {
                steps.clear();
                QTimer::singleShot(0, [&run] { run.stop(); });
            }
        };
    }

    static QByteArray smallProject(const QByteArray &more = {})
    {
        return labProject().first(labProject().indexOf("storages:\n")) + "storages:\n  - {name: data}\n" +
               more;
    }

private Q_SLOTS:
    void aRunHasTheResultThatItHad()
    {
        SimulatedProject project(smallProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(lastResult(project), u"applied"_s);
        project.edit("{name: data}", "{name: data}\n  - {name: extra}");
        CSIS_ENDS_WITH(project.plan(), 0);
        QCOMPARE(lastResult(project), u"planned"_s);

        for (const events::StepKind kind : {events::StepKind::Plan, events::StepKind::Gate}) {
            stopAt(project, kind);
            const SimulatedRun stopped = project.apply();
            QCOMPARE(stopped.review.status, runreview::Review::Status::Stopped);
            QVERIFY2(stopped.review.blocks.isEmpty(), qPrintable(stopped.review.blocks.value(0).title));
            QCOMPARE(lastResult(project), u"stopped"_s);
            QCOMPARE(attentionOf(project), QString());
        }
        project.onEvent = {};
        project.approves = false;
        CSIS_ENDS_WITH(project.apply(), 1);
        QCOMPARE(lastResult(project), u"declined"_s);

        project.approves = true;
        const QString module = project.path(u"tfmodules/aws_storage_ebs/broken.tf"_s);
        QVERIFY(writeBytes(module, "resource {"));
        CSIS_ENDS_WITH(project.apply(), 1);
        QCOMPARE(lastResult(project), u"failed"_s);
        QCOMPARE(attentionOf(project), QString());
        QVERIFY(QFile::remove(module));

        SimulatedAccount().refuse(u"module.storage_extra.aws_ebs_volume.this"_s, u"VolumeLimitExceeded"_s);
        CSIS_ENDS_WITH(project.apply(), 1);
        QCOMPARE(attentionOf(project), u"The last apply failed, and some changes are not applied."_s);
        const pending::HistoryEntry failed = pending::applyHistory(project.validate().meta).first();
        QCOMPARE(pending::HistoryText::change(failed.changes.value(0)), u"Create extra, not finished"_s);

        project.edit("{name: data}\n  - ", "");
        CSIS_ENDS_WITH(project.apply(), 1);
        QCOMPARE(lastResult(project), u"blocked"_s);
        QCOMPARE(attentionOf(project), u"The last apply failed, and some changes are not applied."_s);
    }

    void nothingIsAskedTwiceBeforeThePlans()
    {
        SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("instances:\n", "instances:\n  - {name: extra, image: ubuntu-24.04}\n");
        const qsizetype earlier = project.aws().requests().size();
        QByteArrayList asked;
        project.onEvent = [&](const events::Event &event, runs::ProjectRun &run) {
            if (!event.as<events::Forecast>())
                return;
            for (const QByteArray &request : project.aws().requests().sliced(earlier))
                asked.append(request.first(request.indexOf('\r')) +
                             request.sliced(request.indexOf("\r\n\r\n")));
            run.stop();
        };
        project.plan();
        QVERIFY(asked.join().contains("Action=DescribeInstances"));
        for (const QByteArray &request : std::as_const(asked))
            QVERIFY2(asked.count(request) == 1, request);
    }

    void anEphemeralInstanceIsOneRowUnderOneApproval()
    {
        SimulatedProject project(smallProject("instances:\n  - {name: app, image: ubuntu-24.04}\n"
                                              "  - {name: db, image: ubuntu-24.04}\n"
                                              "  - {name: probe, image: ubuntu-24.04, ephemeral: true, "
                                              "storages: [data]}\n"));
        // A removal whose plan does anything else asks again, and that question is declined.
        beforeStep(project, "verify probe", [&project] {
            SimulatedAccount().set(u"aws_instance"_s, instanceId("app"), u"instance_type"_s, u"t3.large"_s);
            project.approves = false;
        });
        const SimulatedRun declined = project.apply();
        CSIS_ENDS_WITH(declined, 1);
        QCOMPARE(declined.questions.size(), 2);
        QCOMPARE(rowsOf(declined.review),
                 u"data: Create: Done\napp-home: Create: Done\ndb-home: Create: Done\n"
                 u"app: Create: Not finished\ndb: Create: Done\n"
                 u"probe: Launch, verify, remove: Not finished"_s);
        QCOMPARE(attentionOf(project),
                 u"The ephemeral instance probe was not removed, and is still billed."_s);

        SimulatedAccount().set(u"aws_instance"_s, instanceId("app"), u"instance_type"_s, u"t3.micro"_s);
        project.onEvent = {};
        project.approves = true;
        for (const QString &verb : {u"Verify, remove"_s, u"Launch, verify, remove"_s}) {
            const SimulatedRun run = project.apply();
            CSIS_ENDS_WITH(run, 0);
            QCOMPARE(run.questions.size(), 1);
            QCOMPARE(rowsOf(run.questions.first()), u"probe: %1: Planned"_s.arg(verb));
            QCOMPARE(run.questions.first().namesToConfirm(), QStringList());
            QCOMPARE(rowsOf(run.review), u"probe: %1: Done"_s.arg(verb));
            QCOMPARE(run.review.rows.first().weight(), pending::ChangeLine::Weight::Routine);
            QVERIFY(!run.review.cost.value_or(cost::Difference()).removesUsage);
            QCOMPARE(run.review.rows.first().cost.addsUsage, verb.startsWith("Launch"_L1));
            QCOMPARE(attentionOf(project), QString());
            QVERIFY(project.validate().pending.items.isEmpty());
        }
        QCOMPARE(SimulatedAccount().named(u"aws_instance"_s, u"probe"_s), QJsonObject());
    }

    void theLifeOfTheQuickstart()
    {
        SimulatedProject project;
        CSIS_ENDS_WITH(runProgram({u"init-config"_s, project.request.root}, {}), 0);
        replaceExampleKeys(project.request.root);
        const auto record = [&](const char *name) {
            return fileBytes(project.path(u"meta-state/%1.yaml"_s.arg(QLatin1StringView(name))));
        };
        const auto summary = [&] {
            return QJsonDocument::fromJson(fileBytes(project.path(u"generated/run-summary.json"_s)));
        };

        const SimulatedRun planned = project.plan();
        CSIS_ENDS_WITH(planned, 0);
        QVERIFY(gateOf(planned, u"disks").passed() && gateOf(planned, u"disks").counts->create > 0);
        QVERIFY(gateOf(planned, u"machines").root.isEmpty());
        QCOMPARE(summary()[u"waiting"].toArray(), QJsonArray{u"machines"_s});
        QCOMPARE(summary()[u"apply"][u"storage"].toString(), u"not-attempted"_s);

        project.approves = false;
        const SimulatedRun declined = project.apply();
        CSIS_ENDS_WITH(declined, 1);
        QCOMPARE(declined.sent<events::Ask>().size(), 3);
        QCOMPARE(declined.sent<events::Answer>().first().answer, events::Answer::Choice::No);
        QVERIFY(record("storage-state").isEmpty() && !QFile::exists(project.path(u"state/disks.tfstate"_s)));

        project.approves = true;
        const SimulatedRun first = project.apply();
        CSIS_ENDS_WITH(first, 0);
        QCOMPARE(std::ranges::count_if(first.sent<events::Gate>(), &events::Gate::passed), 4);
        QCOMPARE(summary()[u"apply"][u"storage"].toString(), u"executed"_s);
        QCOMPARE(summary()[u"apply"][u"instance-image"].toString(), u"executed"_s);
        QCOMPARE(record("storage-state").count("state: active"), 4);
        QVERIFY(record("storage").contains("current_state: active") && record("runs").contains("executed"));
        QCOMPARE(record("launch-params").count("launched: true"), 2);
        const QByteArray generations = record("instance-state");
        for (const char *line : {"how: observed", "instance_id: i-", "durable: 1"})
            QCOMPARE(generations.count(line), 2);
        for (const char *line : {"account: '123456789012'", "lineage: "})
            QCOMPARE(record("applied").count(line), 4);
        QVERIFY(!record("applied").contains("addresses: 0\n"));
        QVERIFY(std::ranges::any_of(first.sent<events::Progress>(), [](const events::Progress &one) {
            return one.step == "instance-image.machines"_L1 && one.done == one.total && one.total > 4;
        }));

        project.request.plansEverything = true;
        QCOMPARE(std::ranges::count(project.apply().sent<events::Gate>(), true, &events::Gate::unchanged), 4);
        project.request.plansEverything = false;
        QCOMPARE(record("instance-state"), generations);

        const QByteArray storages = fileBytes(project.path(u"storages/storages.yaml"_s));
        project.edit(
            storages.first(storages.indexOf("  # Any number")).sliced(storages.indexOf("  - name: scratch")),
            {}, u"storages/storages.yaml"_s);
        CSIS_ENDS_WITH(project.apply(), 1);
        CSIS_ENDS_WITH(project.command("remove storage scratch"), 0);
        const SimulatedRun removal = project.apply();
        CSIS_ENDS_WITH(removal, 0);
        QCOMPARE(gateOf(removal, u"disks").changes.value(0).sanctionedBy, u"module.storage_scratch"_s);
        const QByteArray states = record("storage-state");
        QVERIFY(states.contains("action: undeclared") && states.contains("state: destroyed"));

        project.edit("encrypted: true", "encrypted: false", u"cfg/builders.yml"_s);
        const SimulatedRun blocked = project.apply();
        CSIS_ENDS_WITH(blocked, 1);
        QCOMPARE(gateOf(blocked, u"disks").verdict, gate::Outcome::Refused);
        QVERIFY(blocked.err.contains("DESTROY NOT WHITELISTED: module.storage_results."_L1));
        QVERIFY(std::ranges::contains(blocked.sent<events::StepFinished>(), std::optional(3),
                                      &events::StepFinished::exit));
        QCOMPARE(blocked.sent<events::RunFinished>().first().verdict, events::RunVerdict::Refused);
        QCOMPARE(record("storage-state"), states);
    }

    void aRefusedLaunchIsFinishedByTheNextApply()
    {
        const SimulatedProject project(labProject());
        SimulatedAccount().refuse(u"module.instance_web.aws_instance.this"_s,
                                  u"InsufficientInstanceCapacity"_s);
        const SimulatedRun failed = project.apply();
        CSIS_ENDS_WITH(failed, 1);
        QVERIFY2(failed.err.contains("InsufficientInstanceCapacity"_L1), ending(failed.err).constData());
        const QJsonObject gpu = SimulatedAccount().named(u"aws_instance"_s, u"gpu"_s);
        QCOMPARE(gpu[u"instance_type"].toString(), u"g5.xlarge"_s);

        SimulatedAccount().refuse(u"module.instance_web.aws_instance.this"_s, {});
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(SimulatedAccount().all(u"aws_instance"_s).size(), 2);
        QCOMPARE(SimulatedAccount().named(u"aws_instance"_s, u"gpu"_s), gpu);
    }

    void aSecondCloneSharesTheState()
    {
        const QByteArray yaml = labProject() + "state: s3\naccount_id: '123456789012'\n";
        SimulatedProject project(yaml);
        CSIS_ENDS_WITH(project.apply(), 0);
        project.request.root += u"-clone"_s;
        project.request.sync = true;
        QVERIFY(writeBytes(project.path(), yaml));
        const SimulatedRun second = project.apply();
        CSIS_ENDS_WITH(second, 0);
        QCOMPARE(second.review.status, runreview::Review::Status::NoChanges);

        // It has no commit of the first one, so only the backend can have told it.
        QList<pending::HistoryEntry> history = pending::applyHistory(project.validate().meta);
        history.removeIf(
            [](const pending::HistoryEntry &one) { return !one.concerns({u"storages"_s, u"data"_s}); });
        QCOMPARE(history.size(), 1);
        const QStringList cells = csv::read(*csv::decode(pending::HistoryText::csv(history)))->last().cells;
        using enum pending::HistoryText::Column;
        QVERIFY2(cells[int(Who)].contains(QSysInfo::machineHostName()), qPrintable(cells[int(Who)]));
        QCOMPARE(cells[int(Result)], u"applied"_s);
        QCOMPARE(cells[int(Commit)], u"not committed"_s);
        QVERIFY2(cells[int(Changes)].contains("Create data"_L1), qPrintable(cells[int(Changes)]));
    }
};

CSIS_TEST_MAIN(SimulatedRunsTest)
#include "tst_simulatedruns.moc"
