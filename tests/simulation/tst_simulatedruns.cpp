// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Whole runs with a simulated OpenTofu and AWS. shell_tour takes the quickstart through the same with the
// real OpenTofu.
#include "tests/simulation/project.h"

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

private Q_SLOTS:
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
        QCOMPARE(summary()[u"apply"][u"storage"].toString(), u"not-attempted");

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
        QCOMPARE(summary()[u"apply"][u"storage"].toString(), u"executed");
        QCOMPARE(summary()[u"apply"][u"instance-image"].toString(), u"executed");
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

        QCOMPARE(std::ranges::count(project.apply().sent<events::Gate>(), true, &events::Gate::unchanged), 4);
        QCOMPARE(record("instance-state"), generations);

        const QByteArray storages = fileBytes(project.path(u"storages/storages.yaml"_s));
        project.edit(
            storages.first(storages.indexOf("  # Any number")).sliced(storages.indexOf("  - name: scratch")),
            {}, u"storages/storages.yaml"_s);
        CSIS_ENDS_WITH(project.apply(), 1);
        CSIS_ENDS_WITH(project.command("remove storage scratch"), 0);
        const SimulatedRun removal = project.apply();
        CSIS_ENDS_WITH(removal, 0);
        QCOMPARE(gateOf(removal, u"disks").changes.value(0).sanctionedBy, u"module.storage_scratch");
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
        QCOMPARE(gpu[u"instance_type"].toString(), u"g5.xlarge");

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
    }
};

CSIS_TEST_MAIN(SimulatedRunsTest)
#include "tst_simulatedruns.moc"
