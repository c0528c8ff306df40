// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// `unmount storage` and `verify` as the runner scripts call them, with a machine that runs what it is sent; `dispose image` and
// `state import` with the images of an account.
#include "tests/cloud/fakemachine.h"
#include "tests/support/program.h"
#include "workers/process/filelock.h"

#include <QDateTime>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis::test;

namespace {

const char *const launched = R"(instances:
  analysis:
    image: workbench
    build: ami-1
    machine_type: t3.large
    group: research
    identity_type: posix
    mounts:
    - {storage: results, type: ebs, builder: disks, mount_point: /mnt/results, group: research, share_mode: '2770', public_read: false, device: /dev/xvdf}
    - {storage: homes, type: efs, builder: shares, mount_point: /mnt/homes, group: research, share_mode: '2770', public_read: false}
    - {storage: archive, type: s3, builder: buckets, mount_point: /mnt/archive, group: research, share_mode: '2770', public_read: false}
    enrollment: {}
    session: ssm
    hostname: analysis-001
    ephemeral: false
    launched: true
    launched_run: run-1
    run: run-1
)";

const char *const builds = R"(builds:
- {build_id: ami-1, series: workbench, runtime: aws-ohio, run: r1}
- {build_id: ami-2, series: workbench, runtime: aws-ohio, run: r2}
- {build_id: ami-3, series: workbench, runtime: aws-ohio, run: r3}
)";

/// The images of an account, each with two snapshots: "snap-a-<id>" and "snap-b-<id>".
struct FakeImages {
    FakeAccount account;
    QList<QByteArray> ids{"ami-1", "ami-2", "ami-3"};
    QByteArray stuck;    ///< a snapshot that cannot be deleted
    QString records;     ///< the lock of the tree's records
    QByteArrayList held; ///< what was asked while somebody held it
    bool hidesInstances = false;

    Reply reply(const QByteArray &request)
    {
        const QByteArray body = request.mid(request.indexOf("\r\n\r\n") + 4);
        const QByteArray action = body.startsWith("Action=") ? body.mid(7, body.indexOf('&') - 7) : QByteArray("other");
        if (!csis::process::FileLock::take(records, 0))
            held.append(action);
        if (action == "DescribeImages") {
            QByteArray items;
            for (const QByteArray &id : std::as_const(ids)) {
                QByteArray disks;
                for (const char *snapshot : {"snap-a-", "snap-b-"})
                    disks += "<item><ebs><snapshotId>" + (snapshot + id) + "</snapshotId></ebs></item>";
                items += "<item><imageId>" + id + "</imageId><name>" + id + "</name><imageState>available</imageState><blockDeviceMapping>" + disks
                    + "</blockDeviceMapping><tagSet><item><key>csis_series</key><value>workbench</value></item></tagSet></item>";
            }
            return {200, "<DescribeImagesResponse><imagesSet>" + items + "</imagesSet></DescribeImagesResponse>"};
        }
        if (action == "DescribeInstances")
            return hidesInstances ? ec2Fault(403, "UnauthorizedOperation", "Not allowed") : Reply{200, "<DescribeInstancesResponse><reservationSet/></DescribeInstancesResponse>"};
        if (action == "DescribeLaunchTemplates")
            return {200, "<DescribeLaunchTemplatesResponse><launchTemplates/></DescribeLaunchTemplatesResponse>"};
        if (action == "DescribeImageAttribute")
            return {200, "<DescribeImageAttributeResponse><launchPermission/></DescribeImageAttributeResponse>"};
        if (action == "DeregisterImage")
            ids.removeIf([&](const QByteArray &id) { return body.endsWith("ImageId=" + id) || body.contains("ImageId=" + id + '&'); });
        if (action == "DeleteSnapshot" && !stuck.isEmpty() && body.contains(stuck))
            return ec2Fault(400, "InvalidSnapshot.InUse", "The snapshot is in use");
        if (action == "DeregisterImage" || action == "DeleteSnapshot")
            return {200, "<Answer><return>true</return></Answer>"};
        return account.reply(request);
    }
};

} // namespace

class CliMachinesTest : public QObject
{
    Q_OBJECT
private:
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<FakeMachine> m_machine;
    std::unique_ptr<FakeImages> m_images;
    std::unique_ptr<StandIn> m_service;
    QString m_tree;
    QString m_root;

    Printed call(const QStringList &arguments)
    {
        const QMap<QString, QString> variables{{u"CSIS_AWS_DIR"_s, m_folder->filePath(u"aws"_s)},
                                               {u"NO_PROXY"_s, u"127.0.0.1"_s},
                                               {u"USER"_s, u"ann"_s},
                                               {u"CSIS_RUN"_s, u"run-2"_s},
                                               {u"AWS_ENDPOINT_URL"_s, m_service->url()}};
        return runProgram(QStringList{u"--root-dir"_s, m_tree, u"--no-dry-run"_s} + arguments, m_folder->path(), variables);
    }

    // As the runner script has it.
    Printed unmount(const QString &storage = u"results"_s, const QString &mountPoint = u"/mnt/results"_s, const QStringList &more = {})
    {
        return call(QStringList{u"unmount"_s, u"storage"_s, u"--instance"_s, u"analysis"_s, u"--storage"_s, storage, u"--mount-point"_s, mountPoint,
                                u"--workdir"_s, m_root} + more);
    }

    QJsonObject receipt(const QString &storage = u"results"_s) const
    {
        return QJsonDocument::fromJson(fileBytes(m_root + u"/unmount-receipts/analysis__%1.json"_s.arg(storage))).object();
    }

    QByteArray record(const QString &name) const { return fileBytes(m_tree + u"/meta-state/"_s + name); }

    // Gives the tree builds, and the account their images.
    FakeImages &withImages()
    {
        writeBytes(m_tree + u"/meta-state/lineage.yaml"_s, builds);
        const QString settings = m_tree + u"/cfg/_config.yml"_s;
        writeBytes(settings, fileBytes(settings).replace("use_state_backends: true", "use_state_backends: false"));
        m_images = std::make_unique<FakeImages>();
        m_images->records = m_tree + u"/.csis/records.lock"_s;
        m_service = std::make_unique<StandIn>([this](const QByteArray &request) { return m_images->reply(request); });
        return *m_images;
    }

    // The gate of a detach, with the guards that the root has.
    int gate() const
    {
        writeBytes(m_root + u"/guards.json"_s, R"({"version": 1, "sanctions": [], "unmounts": {"analysis:results": "run-1"}})");
        writeBytes(m_root + u"/plan.json"_s, R"({"format_version": "1.2", "terraform_version": "1.9.1", "resource_changes": []})");
        return runProgram({u"gate-plan"_s, u"plan.json"_s, u"--guards"_s, u"guards.json"_s, u"--require-unmounted"_s, u"analysis:results"_s}, m_root).exit;
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_machine = std::make_unique<FakeMachine>();
        m_service = std::make_unique<StandIn>([this](const QByteArray &request) { return m_machine->reply(request); });
        m_tree = m_folder->filePath(u"tree"_s);
        m_root = m_tree + u"/generated/instance-image/machines/instance-generation"_s;
        QVERIFY(QDir().mkpath(m_root));
        QCOMPARE(runProgram({u"init-config"_s, m_tree}, m_folder->path()).exit, 0);
        QVERIFY(writeBytes(m_folder->filePath(u"aws/config"_s), "[profile quickstart]\naws_access_key_id = AKIAQUICK\naws_secret_access_key = quick-secret\n"));
        QVERIFY(writeBytes(m_tree + u"/meta-state/launch-params.yaml"_s, launched));
        m_machine->put(u"mounts"_s, "/mnt/results\n/mnt/homes\n");
        m_machine->put(u"etc/fstab"_s, "/dev/xvdf /mnt/results xfs defaults,nofail 0 2\nfs-1:/ /mnt/homes efs _netdev 0 0\n");
        m_machine->put(u"var/lib/csis/launch-applied"_s, "2026-02-01T09:00:00Z\n");
    }

    void aMachineLetsGo()
    {
        const Printed printed = unmount();
        QVERIFY2(printed.exit == 0, qPrintable(printed.all()));
        QCOMPARE(printed.out, u"unmounted /mnt/results on analysis\n"_s);
        QCOMPARE(m_machine->text(u"mounts"_s), "/mnt/homes\n"_ba);
        const QJsonObject left = receipt();
        QCOMPARE(left["ok"_L1].toBool(), true);
        QCOMPARE(left["instance"_L1].toString(), u"analysis"_s);
        QCOMPARE(left["storage"_L1].toString(), u"results"_s);
        QCOMPARE(left["mount_point"_L1].toString(), u"/mnt/results"_s);
        QCOMPARE(left["method"_L1].toString(), u"session"_s);
        QCOMPARE(left["runtime"_L1].toString(), u"aws-ohio"_s);
        QCOMPARE(left["exit_status"_L1].toInt(), 0);
        QCOMPARE(left["launched_run"_L1].toString(), u"run-1"_s);
        QVERIFY(left["output"_L1].toString().startsWith("unmounted: /mnt/results"_L1));
        QCOMPARE(gate(), 0);
        QVERIFY(!printed.all().contains(u"quick-secret"_s));
    }

    void aDiskThatStaysBusyStaysMounted()
    {
        m_machine->put(u"stubborn"_s, "/mnt/results\n");
        // One of an earlier unmount stands there, and must not speak for this one.
        QVERIFY(writeBytes(m_root + u"/unmount-receipts/analysis__results.json"_s, R"({"ok": true, "instance": "analysis", "storage": "results", "launched_run": "run-1"})"));
        const Printed printed = unmount();
        QCOMPARE(printed.exit, 1);
        QVERIFY2(printed.err.startsWith("unmount of /mnt/results on analysis failed (exit 1): still mounted: /mnt/results"_L1), qPrintable(printed.err));
        QCOMPARE(receipt()["ok"_L1].toBool(true), false);
        QCOMPARE(gate(), 3);
    }

    void whatAPersonConfirmedCountsForThatMachineAlone()
    {
        m_machine->id.clear();
        Printed printed = unmount();
        QCOMPARE(printed.exit, 1);
        QCOMPARE(printed.err, u"unmount of /mnt/results on analysis failed: the account has no instance named 'analysis'; if it is already unmounted, run "
                              "`cs-image-system unmount storage --confirm --instance analysis --storage results --mount-point /mnt/results "
                              "--workdir %1 --root-dir %2`\n"_s.arg(m_root, m_tree));
        QVERIFY(receipt().isEmpty());
        printed = unmount(u"results"_s, u"/mnt/results"_s, {u"--confirm"_s});
        QVERIFY2(printed.exit == 0, qPrintable(printed.all()));
        QCOMPARE(printed.out, u"unmount of /mnt/results on analysis confirmed by ann\n"_s);
        QCOMPARE(receipt()["method"_L1].toString(), u"operator-confirmation"_s);
        QCOMPARE(gate(), 0);
        // The runner asks again, and takes that word.
        printed = unmount();
        QVERIFY2(printed.exit == 0, qPrintable(printed.all()));
        QVERIFY(printed.out.startsWith("unmount of /mnt/results on analysis was confirmed by ann at "_L1));
        // The next machine of that name has its own mounts.
        QVERIFY(writeBytes(m_tree + u"/meta-state/launch-params.yaml"_s, QByteArray(launched).replace("launched_run: run-1", "launched_run: run-7")));
        printed = unmount();
        QCOMPARE(printed.exit, 1);
        QVERIFY(receipt().isEmpty());
        QCOMPARE(gate(), 3);
    }

    // Whoever looked at the machine last month does not know what it does today.
    void whatAPersonConfirmedCountsForADay()
    {
        m_machine->id.clear();
        QCOMPARE(unmount(u"results"_s, u"/mnt/results"_s, {u"--confirm"_s}).exit, 0);
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const auto confirmed = [&](const QDateTime &time) {
            QJsonObject word = receipt();
            word["time"_L1] = time.toString(u"yyyy-MM-dd'T'HH:mm:ss'+00:00'"_s);
            return writeBytes(m_root + u"/unmount-receipts/analysis__results.json"_s, QJsonDocument(word).toJson());
        };
        QVERIFY(confirmed(now.addSecs(-23 * 3600)));
        QCOMPARE(unmount().exit, 0);
        QVERIFY(confirmed(now.addSecs(-25 * 3600)));
        const Printed printed = unmount();
        QCOMPARE(printed.exit, 1);
        QVERIFY2(printed.err.contains(u"if it is already unmounted, run `cs-image-system unmount storage --confirm "_s), qPrintable(printed.err));
        QVERIFY(receipt().isEmpty());
        QCOMPARE(gate(), 3);
    }

    void aBucketIsNotMounted()
    {
        const Printed printed = unmount(u"archive"_s, u"/mnt/archive"_s);
        QVERIFY2(printed.exit == 0, qPrintable(printed.all()));
        QCOMPARE(receipt(u"archive"_s)["ok"_L1].toBool(), true);
        QVERIFY(m_machine->scripts().isEmpty());
    }

    void whatKeepsAnUnmount_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QByteArray>("state");
        QTest::addColumn<int>("exit");
        QTest::addColumn<QString>("text");
        const QStringList rest{u"--storage"_s, u"results"_s, u"--mount-point"_s, u"/mnt/results"_s};
        const QString failed = u"unmount of /mnt/results on analysis failed: "_s;
        QTest::newRow("unknown instance") << (QStringList{u"--instance"_s, u"nope"_s} + rest) << QByteArray("running") << 1
                                          << u"unmount: instance 'nope' is not declared"_s;
        QTest::newRow("stopped") << (QStringList{u"--instance"_s, u"analysis"_s} + rest) << QByteArray("stopped") << 1 << failed + u"the instance is stopped;"_s;
        QTest::newRow("no agent") << (QStringList{u"--instance"_s, u"analysis"_s} + rest) << QByteArray("no agent") << 1
                                  << failed + u"no agent of Systems Manager answers for i-0a1 (it may be asleep after a failed attempt, and `cs-image-system reboot analysis"_s;
        QTest::newRow("several") << (QStringList{u"--instance"_s, u"analysis"_s} + rest) << QByteArray("several") << 1
                                 << failed + u"several instances are named 'analysis' (i-0a1, i-0a2), and the records name none of them;"_s;
        QTest::newRow("cut off") << (QStringList{u"--instance"_s, u"analysis"_s} + rest) << QByteArray("timed out") << 1
                                 << u"unmount of /mnt/results on analysis failed (exit -1): "_s;
        QTest::newRow("no instance") << rest << QByteArray("running") << 2 << u"Error: --instance is required"_s;
    }

    void whatKeepsAnUnmount()
    {
        QFETCH(QStringList, arguments);
        QFETCH(QByteArray, state);
        QFETCH(int, exit);
        QFETCH(QString, text);
        if (state == "no agent")
            m_machine->hasAgent = false;
        else if (state == "several")
            m_machine->others = {"i-0a2"};
        else if (state == "timed out")
            m_machine->unfinished = "TimedOut";
        else
            m_machine->state = state;
        const Printed printed = call(QStringList{u"unmount"_s, u"storage"_s, u"--workdir"_s, m_root} + arguments);
        QCOMPARE(printed.exit, exit);
        QVERIFY2(printed.err.contains(text), qPrintable(printed.err));
        QVERIFY(!receipt()["ok"_L1].toBool());
    }

    void aSoundMachineIsVerified()
    {
        const Printed printed = call({u"verify"_s, u"instance"_s, u"analysis"_s});
        QVERIFY2(printed.exit == 0, qPrintable(printed.all()));
        QCOMPARE(printed.out, u"analysis: startup scripts: ok (launch parameters applied)\nanalysis: booted image: ok (booted ami-1, expected ami-1)\n"
                              "analysis: data disks mounted: ok (2 mount(s), 2 declared)\nanalysis: Report of 2026-02-01T09:00:00Z: unconfirmed\n"_s);
        const QByteArray kept = record(u"verifications.yaml"_s);
        for (const char *line : {"instance: analysis", "runtime: aws-ohio", "build: ami-1", "run: run-2", "ok: true", "csis-mount: /mnt/results mounted"})
            QVERIFY2(kept.contains(line), (QByteArray(line) + "\n" + kept).constData());
        QVERIFY(record(u"image-tests.yaml"_s).isEmpty()); // the image declares none
        QCOMPARE(call({u"verify"_s, u"assert"_s, u"analysis"_s}).exit, 0);
    }

    void aVerificationSpeaksForItsMachineAlone()
    {
        QCOMPARE(call({u"verify"_s, u"instance"_s, u"analysis"_s}).exit, 0);
        const auto asserted = [&] { return call({u"verify"_s, u"assert"_s, u"analysis"_s}); };
        const QString file = m_tree + u"/meta-state/launch-params.yaml"_s;
        QVERIFY(edit(file, "build: ami-1", "build: unbound"));
        QCOMPARE(asserted().exit, 0);
        QVERIFY(edit(file, "build: unbound", "build: ami-2"));
        Printed printed = asserted();
        QCOMPARE(printed.exit, 1);
        QCOMPARE(printed.err, u"verify: instance 'analysis' was last verified on build ami-1, but now runs "
                              "ami-2; verify it again\n"_s);
        QVERIFY(edit(file, "build: ami-2", "build: ami-1"));
        // Another machine of the same build.
        const QString generations = m_tree + u"/meta-state/instance-state.yaml"_s;
        QVERIFY(writeBytes(generations, "instances:\n  analysis:\n    generation: {durable: 2, ephemeral: 0}\n"
                                        "    current: {number: 2, kind: durable, how: observed, opened_at: '2999-01-01T00:00:00+00:00'}\n"));
        printed = asserted();
        QCOMPARE(printed.exit, 1);
        QVERIFY2(printed.err.contains(u"was launched after its last verification"_s), qPrintable(printed.err));
        // One that stood before anybody kept count is the one that was verified.
        QVERIFY(edit(generations, "how: observed", "how: adopted"));
        QCOMPARE(asserted().exit, 0);
        QVERIFY(writeBytes(file, "instances: {}\n"));
        printed = asserted();
        QCOMPARE(printed.exit, 1);
        QCOMPARE(printed.err, u"verify: instance 'analysis' is no longer recorded as launched\n"_s);
    }

    void whatDoesNotHoldIsNamed()
    {
        QByteArray images = fileBytes(m_tree + u"/images/images.yaml"_s);
        images += "    tests:\n      post_bake:\n        files: [{path: /etc/fstab, contains: /mnt/results}, {path: /nowhere/at/all}]\n"
                  "        commands: [{run: \"echo a; exit 3\", expect_rc: 3, contains: a}, {run: \"false\"}]\n        mounts: [/mnt/homes]\n";
        QVERIFY(writeBytes(m_tree + u"/images/images.yaml"_s, images));
        m_machine->put(u"mounts"_s, "/mnt/homes\n");
        const QString text = u"instance analysis failed verification: booted image: booted ami-1, expected ami-9; data disks mounted: 1 mount(s), 2 declared; "
                             "not mounted: /mnt/results; declared tests: failed: file /nowhere/at/all, command false\n"_s;
        Printed printed = call({u"verify"_s, u"instance"_s, u"analysis"_s, u"--expect-build"_s, u"ami-9"_s});
        QCOMPARE(printed.err, text);
        QCOMPARE(printed.exit, 1);
        QVERIFY(record(u"verifications.yaml"_s).contains("ok: false"));
        const QByteArray tested = record(u"image-tests.yaml"_s);
        QVERIFY2(tested.contains("ami-1:") && tested.contains("ok: false") && tested.contains("image: workbench"), tested.constData());
        printed = call({u"verify"_s, u"instance"_s, u"analysis"_s, u"--expect-build"_s, u"ami-9"_s, u"--record-only"_s});
        QCOMPARE(printed.err, text);
        QCOMPARE(printed.exit, 0);
        QCOMPARE(record(u"verifications.yaml"_s).count("- build:"), 2);
        printed = call({u"verify"_s, u"assert"_s, u"analysis"_s});
        QCOMPARE(printed.exit, 1);
        QCOMPARE(printed.err, text);
    }

    void aMachineThatIsNotThrough()
    {
        QVERIFY(QFile::exists(m_tree));
        m_machine->hasAgent = false;
        const Printed printed = call({u"verify"_s, u"instance"_s, u"analysis"_s, u"--timeout"_s, u"1"_s});
        QCOMPARE(printed.exit, 1);
        QVERIFY2(printed.err.contains(u"SSM agent: it never connected within 1s"_s), qPrintable(printed.err));
    }

    void aStoppedMachineIsSkipped()
    {
        m_machine->state = "stopped";
        const Printed printed = call({u"verify"_s, u"instance"_s, u"analysis"_s});
        QCOMPARE(printed.exit, 0);
        QCOMPARE(printed.err, u"verify analysis: SKIPPED -- the instance is stopped; nothing is recorded\n"_s);
        QVERIFY(record(u"verifications.yaml"_s).isEmpty());
        QCOMPARE(call({u"verify"_s, u"assert"_s, u"analysis"_s}).err, u"verify: no verification of instance 'analysis' is recorded\n"_s);
    }

    // A run that has just applied waits for the records, but not for long: an account may take its time.
    void accountsAreAskedWhileTheRecordsAreFree()
    {
        FakeImages &images = withImages();
        images.ids.append("ami-9");
        Printed printed = call({u"state"_s, u"import"_s});
        QVERIFY2(printed.exit == 0 && printed.out.startsWith("imported: image ami-9 -> lineage series workbench\n"_L1), qPrintable(printed.all()));
        QCOMPARE(images.held, QByteArrayList());
        printed = call({u"dispose"_s, u"image"_s, u"ami-2"_s, u"ami-9"_s});
        QVERIFY2(printed.exit == 0, qPrintable(printed.all()));
        QCOMPARE(printed.out, u"disposed ami-2 (workbench@aws-ohio)\ndisposed ami-9 (workbench@aws-ohio)\n"_s);
        QCOMPARE(images.held, (QByteArrayList{"DeregisterImage", "DeregisterImage"}));
        QCOMPARE(images.ids, (QList<QByteArray>{"ami-1", "ami-3"}));
        QCOMPARE(m_service->count("Action=DeleteSnapshot"), 4);
        QVERIFY(!record(u"lineage.yaml"_s).contains("ami-2") && record(u"lineage.yaml"_s).contains("ami-3"));
    }

    void anotherAccountSaysNothingOfAnImage()
    {
        FakeImages &images = withImages();
        images.ids.clear();
        images.account.account = "999999999999";
        const Printed printed = call({u"dispose"_s, u"image"_s, u"--all"_s});
        QCOMPARE(printed.exit, 1);
        QVERIFY2(printed.err.contains(u"dispose: ami-2 (workbench@aws-ohio): runtime 'aws-ohio' declares account 123456789012, but its credentials belong to account 999999999999"_s), qPrintable(printed.err));
        QCOMPARE(record(u"lineage.yaml"_s), QByteArray(builds));
        // In the right one it is gone.
        images.account.account = "123456789012";
        QCOMPARE(call({u"dispose"_s, u"image"_s, u"--all"_s}).exit, 0);
        QVERIFY(!record(u"lineage.yaml"_s).contains("ami-2"));
    }

    void aFailedCheckDeletesNothing()
    {
        withImages().hidesInstances = true;
        const Printed printed = call({u"dispose"_s, u"image"_s, u"--all"_s});
        QVERIFY2(printed.exit == 1 && printed.err.contains("Nothing is deleted"_L1), qPrintable(printed.all()));
        QCOMPARE(m_service->count("Action=DeregisterImage"), 0);
        QCOMPARE(record(u"lineage.yaml"_s), QByteArray(builds));
    }

    void whatStaysOfAnImageIsNamed()
    {
        FakeImages &images = withImages();
        images.stuck = "snap-a-ami-2";
        const Printed printed = call({u"dispose"_s, u"image"_s, u"ami-2"_s});
        QCOMPARE(printed.exit, 1);
        QCOMPARE(printed.out, u"disposed ami-2 (workbench@aws-ohio)\n"_s);
        QCOMPARE(printed.err, u"dispose: ami-2 (workbench@aws-ohio): the image was deleted, but these snapshots remain: snap-a-ami-2; delete them in "
                              "the account\n"_s);
        QCOMPARE(m_service->count("snap-b-ami-2"), 1);
        QVERIFY(!record(u"lineage.yaml"_s).contains("ami-2"));
    }
};

CSIS_TEST_MAIN(CliMachinesTest)
#include "tst_climachines.moc"
