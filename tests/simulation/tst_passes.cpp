// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// One apply orders its own steps, and a failure stays with its item. OpenTofu and AWS are simulated.
#include "tests/simulation/lab.h"

#include <QDirIterator>
#include <QJsonDocument>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class PassesTest : public QObject
{
    Q_OBJECT

    static void applyWithOneQuestion(const SimulatedProject &project)
    {
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        QVERIFY2(run.questions.size() == 1, qPrintable(summaryOf(run.questions.value(1)) +
                                                       run.questions.value(1).warnings().join(u'\n')));
        QCOMPARE(conclusionOf(run), inEffect);
        QVERIFY(run.review.drift.isEmpty());
        QCOMPARE(project.plan().review.status, runreview::Review::Status::NoChanges);
    }

    static constexpr auto firstSnapshot = "snap-00000000000000001"_L1;

private Q_SLOTS:
    void aVolumeMoves_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("between running instances") << ""_ba;
        QTest::newRow("from a replaced instance") << "replace gpu"_ba;
        QTest::newRow("to a replaced instance") << "replace web"_ba;
        QTest::newRow("from a removed instance") << "remove gpu"_ba;
        QTest::newRow("from a renamed instance") << "rename instance gpu old"_ba;
    }

    void aVolumeMoves()
    {
        QFETCH(const QByteArray, command);
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        const QJsonObject volume = volumeOf("data");
        project.edit("[shared]", "[shared, data]");
        project.edit("[data, shared]", "[shared]");
        if (!command.isEmpty())
            CSIS_ENDS_WITH(project.command(command.constData()), 0);
        applyWithOneQuestion(project);
        QCOMPARE(holderOf("data"), instanceId("web"));
        QCOMPARE(volumeOf("data"), volume);
    }

    void aVolumeMovesBetweenStoppedInstances()
    {
        SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("stop web gpu --yes"), 0);
        project.edit("[shared]", "[shared, data]");
        project.edit("[data, shared]", "[shared]");
        project.approves = false;
        CSIS_ENDS_WITH(project.apply(), 1);
        QCOMPARE(holderOf("data"), instanceId("gpu"));

        project.approves = true;
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        QCOMPARE(run.sent<events::Ask>().size(), 1);
        QCOMPARE(holderOf("data"), instanceId("web"));
        for (const QJsonObject &instance : SimulatedAccount().all(u"aws_instance"_s))
            QCOMPARE(instance[u"instance_state"].toString(), u"stopped");
    }

    void anInstanceThatHasJustStartedIsAskedToUnmount()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        startFromOutside("gpu", 2);
        VERIFY_HAS(
            project.command("unmount storage --instance gpu --storage data --mount-point /mnt/data").out,
            "unmounted /mnt/data on gpu");
    }

    void anInstanceThatStartsBeforeTheDetachIsAskedToUnmount_data()
    {
        QTest::addColumn<bool>("moves");
        QTest::newRow("OpenTofu detaches it") << false;
        QTest::newRow("a side effect detaches it") << true;
    }

    void anInstanceThatStartsBeforeTheDetachIsAskedToUnmount()
    {
        QFETCH(const bool, moves);
        SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("stop gpu --yes"), 0);
        if (moves)
            project.edit("[shared]", "[shared, data]");
        project.edit("[data, shared]", "[shared]");
        beforeStep(project, "check the unmount receipts", [] { startFromOutside("gpu", 0); });
        SimulatedAccount().refuse(u"commands to gpu"_s, u"InvalidInstanceId"_s);
        const SimulatedRun run = project.apply();
        QCOMPARE(holderOf("data"), instanceId("gpu"));
        CSIS_ENDS_WITH(run, 1);
        VERIFY_HAS(run.err, "unmount of /mnt/data on gpu failed");
    }

    void aLaterPassThatDoesMoreAsksAgain()
    {
        SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("[shared]", "[shared, data]");
        project.edit("[data, shared]", "[shared]");
        project.onEvent = [](const events::Event &event, runs::ProjectRun &) {
            if (event.as<events::Answer>())
                SimulatedAccount().set(u"aws_instance"_s, instanceId("web"), u"instance_type"_s,
                                       u"t3.large"_s);
        };
        QCOMPARE(project.apply().questions.size(), 2);
    }

    void aMountedVolumeIsDeletedAfterItsSuccessorIsAttached()
    {
        const SimulatedProject project(labProject() + "state: s3\naccount_id: '123456789012'\n");
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("remove data"), 0);
        project.edit("storages:\n", "storages:\n  - {name: fresh, size: 10}\n");
        project.edit("[git], storages: [shared]", "[git], storages: [shared, fresh]");
        const QString attachment = uR"(module.instance_web.aws_volume_attachment.this["fresh"])"_s;
        SimulatedAccount().refuse(attachment, u"AttachmentLimitExceeded"_s);
        const SimulatedRun failed = project.apply();
        CSIS_ENDS_WITH(failed, 1);
        QVERIFY2(failed.questions.value(0).namesToConfirm() == QStringList{u"data"_s},
                 ending(failed.err).constData());
        QVERIFY(!volumeOf("data").isEmpty() && !volumeOf("fresh").isEmpty());
        SimulatedAccount().refuse(attachment, {});
        applyWithOneQuestion(project);
        QVERIFY(volumeOf("data").isEmpty());

        CSIS_ENDS_WITH(project.command("remove gpu"), 0);
        project.edit("instances:\n", "instances:\n  - {name: next, image: linux}\n");
        applyWithOneQuestion(project);
        QCOMPARE(holderOf("next-home"), instanceId("next"));
        QVERIFY(volumeOf("gpu-home").isEmpty());
    }

    void aHomeIsRestoredInPlace()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        const QJsonObject damaged = volumeOf("web-home");
        CSIS_ENDS_WITH(project.command("snapshot create web-home"), 0);
        CSIS_ENDS_WITH(project.command("snapshot restore snap-00000000000000001 --in-place"), 0);
        applyWithOneQuestion(project);
        QCOMPARE(volumeOf("web-home").value(u"snapshot_id").toString(), firstSnapshot);
        QCOMPARE(volumeOf("web-home").value(u"tags"), damaged[u"tags"]);
        QCOMPARE(holderOf("web-home"), instanceId("web"));
        const QList<QJsonObject> snapshots = SimulatedAccount().all(u"aws_ebs_snapshot"_s);
        QCOMPARE(snapshots.size(), 2);
        QCOMPARE(snapshots.last()[u"volume_id"], damaged[u"id"]);
        QVERIFY(!project.command("validate").err.contains("snapshot_id"_L1));
    }

    void aStoppedInstanceGetsNoSecondCopyOfAVolume()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("snapshot create data"), 0);
        CSIS_ENDS_WITH(project.command("snapshot restore snap-00000000000000001 --as copy"), 0);
        CSIS_ENDS_WITH(project.command("snapshot restore snap-00000000000000001 --in-place"), 0);
        project.edit("[shared]", "[shared, copy]");
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("stop web --yes"), 0);
        project.edit("[data, shared]", "[shared]");
        project.edit("[shared, copy]", "[shared, copy, data]");
        VERIFY_HAS(project.apply().err, "start web");
        QCOMPARE(holderOf("data"), instanceId("gpu"));
    }

    void aFailedRestoreKeepsTheDataAndIsFinishedLater()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        const QJsonObject before = volumeOf("data");
        CSIS_ENDS_WITH(project.command("snapshot create data"), 0);
        CSIS_ENDS_WITH(project.command("stop gpu --yes"), 0);
        CSIS_ENDS_WITH(project.command("snapshot restore snap-00000000000000001 --in-place"), 0);
        project.edit("snap-00000000000000001", "snap-00000000000000009");
        VERIFY_HAS(project.apply().err, "snap-00000000000000009 does not exist");
        QCOMPARE(holderOf("data"), instanceId("gpu"));
        project.edit("snap-00000000000000009", "snap-00000000000000001");
        for (const QString &refused : {u"CreateSnapshot"_s, u"module.storage_data.aws_ebs_volume.this"_s}) {
            QCOMPARE(volumeOf("data"), before);
            SimulatedAccount().refuse(refused, u"ResourceLimitExceeded"_s);
            CSIS_ENDS_WITH(project.apply(), 1);
            SimulatedAccount().refuse(refused, {});
        }
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(volumeOf("data").value(u"snapshot_id").toString(), firstSnapshot);
        QCOMPARE(holderOf("data"), instanceId("gpu"));
        QCOMPARE(SimulatedAccount().all(u"aws_ebs_snapshot"_s).size(), 2);
    }

    void theJobOfAPullRequestAddsAnInstance()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("instances:\n", "instances:\n  - {name: next, image: linux}\n");
        CSIS_ENDS_WITH(project.command("plan --no-readiness-check --out ../reviewed.json"), 0);
        const auto apply = [&] {
            return project.command("apply --no-readiness-check --approved ../reviewed.json");
        };

        project.edit("image: linux", "image: linux, userdata: 'true'");
        VERIFY_HAS(apply().err, "has changed since the review");
        project.edit("image: linux, userdata: 'true'", "image: linux");
        SimulatedAccount().set(u"aws_instance"_s, instanceId("gpu"), u"instance_type"_s, u"g5.2xlarge"_s);
        VERIFY_HAS(apply().err, "beyond the reviewed changes of gpu");
        QVERIFY(instanceId("next").isEmpty());

        SimulatedAccount().set(u"aws_instance"_s, instanceId("gpu"), u"instance_type"_s, u"g5.xlarge"_s);
        CSIS_ENDS_WITH(apply(), 0);
        QVERIFY(!holderOf("next-home").isEmpty());
    }

    void instancesArePlannedAgainIfTheStoragesChangeUnexpectedly()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        QDirIterator states(QFileInfo(project.path()).path(), {u"*disks*.tfstate"_s},
                            QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (states.hasNext()) {
            QJsonObject state = QJsonDocument::fromJson(fileBytes(states.next())).object();
            state[u"outputs"] = QJsonObject();
            QVERIFY(writeBytes(states.filePath(), QJsonDocument(state).toJson()));
        }
        project.edit("packages: [git]", "packages: [vim]");
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        QVERIFY2(std::ranges::contains(run.sent<events::StepFinished>(), u"waits for the storages"_s,
                                       &events::StepFinished::skipped),
                 ending(run.err).constData());
        QCOMPARE(conclusionOf(run), inEffect);
    }

    void aBlockedInstanceIsFoundBeforeTheQuestion()
    {
        SimulatedProject project(labProject());
        project.request.plansEverything = true; // no real instance changes its subnet, so drift does not look
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("storages:\n", "storages:\n  - {name: fresh, size: 10}\n");
        SimulatedAccount().set(u"aws_instance"_s, instanceId("gpu"), u"subnet_id"_s, u"subnet-other"_s);
        const SimulatedRun run = project.apply();
        QCOMPARE(run.review.status, runreview::Review::Status::Blocked);
        QVERIFY(run.questions.isEmpty() && volumeOf("fresh").isEmpty());
    }

    void aFailureStaysWithItsItem_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QString>("refused");
        QTest::addColumn<QString>("left");
        const QByteArray two =
            "instances:\n  - {name: bad, image: linux}\n  - {name: good, image: linux, idle_stop: 1h}\n";
        QTest::newRow("a launch") << "instances:\n"_ba << two << "module.instance_bad.aws_instance.this"
                                  << "bad";
        QTest::newRow("a new home") << "instances:\n"_ba << two
                                    << "module.storage_bad_home.aws_ebs_volume.this" << "bad-home bad";
        QTest::newRow("a type") << "g5.xlarge"_ba << "g5.2xlarge"_ba
                                << "module.instance_gpu.aws_instance.this" << "gpu";
        QTest::newRow("a size") << "500 GiB"_ba << "600 GiB"_ba << "module.storage_data.aws_ebs_volume.this"
                                << "data gpu";
        QTest::newRow("an unmount") << "[data, shared]"_ba << "[shared]"_ba << "commands to gpu" << "gpu";
    }

    void aFailureStaysWithItsItem()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        QFETCH(const QString, refused);
        QFETCH(const QString, left);
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit(before, after);
        project.edit("packages: [git]", "packages: [git], idle_stop: 2h, tags: {team: a}");
        SimulatedAccount().refuse(refused, u"Refused"_s);
        const SimulatedRun failed = project.apply();
        CSIS_ENDS_WITH(failed, 1);
        QVERIFY2(namesLeftBy(failed).join(u' ') == left, ending(failed.err).constData());
        QCOMPARE(failed.questions.size(), 1);
        SimulatedAccount().refuse(refused, {});
        applyWithOneQuestion(project);
    }
};

CSIS_TEST_MAIN(PassesTest)
#include "tst_passes.moc"
