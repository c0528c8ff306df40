// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The life of machines against the emulator with the real tool: launched under drawn names, a disk taken away, replaced by
// another build, tried for a moment, and taken out of the tree.
#include "tests/cloud/standin.h"
#include "tests/support/wholerun.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis::test;

namespace {

constexpr int runTimeout = 900000;

const char *const builds = R"(builds:
- {build_id: ami-0aaa0001, series: workbench, runtime: aws-ohio, name: workbench-1, run: r0}
- {build_id: ami-0aaa0002, series: workbench, runtime: aws-ohio, name: workbench-2, run: r0}
)";

const char *const probe = R"(
  - name: probe
    image: workbench
    ephemeral: true
)";

} // namespace

class MachineLife : public QObject
{
    Q_OBJECT
private:
    QTemporaryDir m_folder;
    QString m_tree;
    QString m_records = u".csis/sandbox/"_s; ///< where the target keeps its files

    Printed call(const QStringList &arguments, const QMap<QString, QString> &variables = {})
    {
        return runProgram(QStringList{u"--root-dir"_s, m_tree, u"--target"_s, m_records.isEmpty() ? u"cloud"_s : u"sandbox"_s} + arguments, m_folder.path(), variables, {}, runTimeout);
    }
    Printed real(const QStringList &lifecycles, const QStringList &more = {u"--target"_s, u"sandbox"_s}, const QMap<QString, QString> &variables = {})
    {
        return call(QStringList{u"run"_s} + lifecycles + QStringList{u"--no-dry-run"_s, u"--events"_s, u"-"_s} + more, variables);
    }
    QString path(const QString &file) const { return m_tree + u'/' + file; }
    QByteArray record(const QString &name) const { return fileBytes(path(m_records + u"meta-state/"_s + name)); }
    bool edit(const QString &file, const QByteArray &before, const QByteArray &after) const
    {
        QByteArray text = fileBytes(path(file));
        return text.contains(before) && writeBytes(path(file), text.replace(before, after));
    }

    // Takes lines out of a file, from one text to another or to its end.
    bool cut(const QString &file, const QByteArray &from, const QByteArray &to) const
    {
        QByteArray text = fileBytes(path(file));
        const qsizetype begin = text.indexOf(from);
        const qsizetype end = to.isEmpty() ? text.size() : text.indexOf(to, begin);
        return begin > 0 && end > begin && writeBytes(path(file), text.remove(begin, end - begin));
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (const QByteArray lacks = missing(); !lacks.isEmpty())
            QSKIP(lacks.constData());
        m_tree = m_folder.filePath(u"quickstart"_s);
        CSIS_ENDS_WITH(runProgram({u"init-config"_s, m_tree}, m_folder.path()), 0);
        replaceExampleKeys(m_tree);
        QVERIFY(writeBytes(path(m_records + u"meta-state/aliases.txt"_s), "# birds\nheron\nplover\nwren\n"));
        QVERIFY(writeBytes(path(m_records + u"meta-state/lineage.yaml"_s), builds));
        QVERIFY(writeBytes(path(m_records + u"meta-state/pins.yaml"_s), "instances: {analysis: ami-0aaa0002, notebook: ami-0aaa0001, probe: ami-0aaa0002}\n"));
        QVERIFY(writeBytes(path(u"instances/instances.yaml"_s), fileBytes(path(u"instances/instances.yaml"_s)) + probe));
        // A stand-in for SSM answers every request as a command here.
        QVERIFY(edit(u"cfg/_config.yml"_s, "live_updates: true", "live_updates: false"));
        const QString instances = path(u"instances/instances.yaml"_s);
        QVERIFY(writeBytes(instances, fileBytes(instances).replace("    updates: security\n", "")));
        // What no machine mounts would only cost time.
        QVERIFY(cut(u"storages/storages.yaml"_s, "  # Not mounted by any", "  # Any number of instances"));
        QVERIFY(cut(u"storages/storages.yaml"_s, "  - name: archive", {}));
    }

    void cleanupTestCase()
    {
        if (!m_tree.isEmpty())
            CSIS_ENDS_WITH(call({u"sandbox"_s, u"stop"_s}), 0);
    }

    void aDryRunDrawsNoName()
    {
        const Printed printed = call({u"run"_s, u"instance-image"_s, u"--no-tool"_s});
        CSIS_ENDS_WITH(printed, 0);
        CHECK_TEXT(printed.err.contains(u"Instance analysis: would take alias 'heron' from the pool for analysis-001 (dry run)"_s), ending(printed.err).constData());
        QCOMPARE(record(u"aliases.txt"_s), "# birds\nheron\nplover\nwren\n"_ba);
    }

    void machinesAreLaunchedUnderTheirNames()
    {
        const Printed printed = real({u"storage"_s, u"instance-image"_s});
        CSIS_ENDS_WITH(printed, 0);
        const QByteArray pool = record(u"aliases.txt"_s);
        QVERIFY2(pool.startsWith("# birds\n# heron  -- instance analysis as analysis-001 20"), pool.constData());
        QVERIFY2(pool.contains("\n# plover  -- instance notebook as notebook-001 ") && pool.endsWith("\nwren\n"), pool.constData());
        const QByteArray launched = record(u"launch-params.yaml"_s);
        QVERIFY(launched.contains("alias: heron") && launched.contains("alias: plover"));
        QCOMPARE(launched.count("launched: true"), 2);
    }

    // Launched, verified and torn down in the same run.
    void anEphemeralMachineIsGoneAgain()
    {
        const QByteArray verified = record(u"verifications.yaml"_s);
        QVERIFY2(verified.contains("instance: probe") && verified.contains("ok: true") && verified.contains("ephemeral: true")
                     && verified.contains("simulated: true"), verified.constData());
        QVERIFY(!record(u"launch-params.yaml"_s).contains("probe:"));
        const QByteArray generations = record(u"instance-state.yaml"_s);
        QVERIFY2(generations.contains("ephemeral: 1") && generations.contains("why: ephemeral"), generations.constData());
    }

    void aDiskIsTakenAwayAndAMachineReplaced()
    {
        QVERIFY(cut(u"instances/instances.yaml"_s, probe, {}));
        QVERIFY(edit(u"instances/instances.yaml"_s, "      - name: results\n        mount_point: /mnt/results\n", ""));
        Printed printed = call({u"upgrade"_s, u"instance"_s, u"notebook"_s});
        QCOMPARE(printed.out, u"instance notebook: pin moved ami-0aaa0001 -> ami-0aaa0002\n"_s);
        CSIS_ENDS_WITH(printed, 0);
        // Until the gate nothing on a machine is touched.
        printed = real({u"instance-image"_s}, {u"--target"_s, u"sandbox"_s, u"--until"_s, u"gate"_s, u"--verbose"_s});
        CSIS_ENDS_WITH(printed, 0);
        CHECK_TEXT(!printed.err.contains(u"unmounted /mnt/results"_s), qPrintable(printed.err));

        printed = real({u"instance-image"_s});
        CSIS_ENDS_WITH(printed, 0);
        CHECK_TEXT(printed.err.contains(u"unmounted /mnt/results on analysis"_s), ending(printed.err).constData());
        const QByteArray launched = record(u"launch-params.yaml"_s);
        QVERIFY(!launched.contains("storage: results"));
        // An apply uses its receipts up.
        const QString receipt = path(m_records + u"generated/instance-image/machines/instance-generation/unmount-receipts/analysis__results.json"_s);
        QVERIFY(!QFile::exists(receipt));
        QVERIFY(!QFile::exists(QString(receipt).replace("/generated/"_L1, "/_private/"_L1)));

        QVERIFY2(launched.contains("hostname: notebook-002") && launched.contains("alias: wren"), launched.constData());
        QVERIFY(launched.contains("hostname: analysis-001") && launched.contains("alias: heron"));
        QVERIFY(record(u"instance-state.yaml"_s).contains("why: replaced"));
        QVERIFY(!record(u"pins.yaml"_s).contains("notebook: ami-0aaa0001"));
        QCOMPARE(call({u"upgrade"_s, u"instance"_s, u"notebook"_s}).err, u"upgrade: instance 'notebook' is already pinned to ami-0aaa0002\n"_s);
    }

    void theRecordsAgreeWithTheAccount()
    {
        const Printed printed = call({u"state"_s, u"query"_s, u"--target"_s, u"sandbox"_s});
        QVERIFY2(printed.exit == 0, qPrintable(printed.all()));
        CHECK_TEXT(!printed.out.contains(u"Not checked"_s) && !printed.out.contains(u"Drift of storage "_s) && !printed.out.contains(u"Drift of instance "_s)
                       && !printed.out.contains(u"was not found"_s), qPrintable(printed.out));
    }

    void aBuildThatNothingStandsOnIsDisposed()
    {
        const QStringList dispose{u"dispose"_s, u"image"_s, u"ami-0aaa0001"_s, u"--target"_s, u"sandbox"_s};
        QCOMPARE(call(dispose).out, u"would dispose ami-0aaa0001 (workbench@aws-ohio)\n"_s);
        QVERIFY(record(u"lineage.yaml"_s).contains("ami-0aaa0001"));
        const Printed printed = call(dispose + QStringList{u"--no-dry-run"_s});
        QVERIFY2(printed.out == u"disposed ami-0aaa0001 (workbench@aws-ohio)\n"_s, qPrintable(printed.all()));
        QVERIFY(!record(u"lineage.yaml"_s).contains("ami-0aaa0001"));
        QCOMPARE(call({u"dispose"_s, u"image"_s, u"ami-0aaa0002"_s}).err,
                 u"dispose: instance(s) ['analysis', 'notebook'] are pinned to / launched from the build(s) ['ami-0aaa0002']; decommission them first\n"_s);
        QVERIFY(!call({u"state"_s, u"query"_s, u"--target"_s, u"sandbox"_s}).out.contains(u"ami-0aaa0001"_s));
    }

    // The machine answers badly: kept, it stands and the run fails before the teardown.
    void aFailedVerificationKeepsTheMachine()
    {
        const StandIn service([&](const QByteArray &request) {
            if (request.contains("AmazonSSM.SendCommand"))
                return Reply{200, R"({"Command": {"CommandId": "c-1"}})"};
            return Reply{200, R"({"Status": "Success", "ResponseCode": 0, "StandardOutputContent": "csis-launch: applied\ncsis-mount: /mnt/x NOT mounted\n"})"};
        });
        QMap<QString, QString> cloud = startSandbox(m_tree);
        QVERIFY(!cloud.isEmpty());
        // From here on the emulator plays the cloud.
        CSIS_ENDS_WITH(runCommand(u"cp"_s, {u"-r"_s, m_records + u"meta-state"_s, m_records + u"state"_s, u"."_s}, m_tree), 0);
        m_records.clear();
        cloud.insert(u"AWS_ENDPOINT_URL_SSM"_s, service.url());
        const QByteArray mounting = QByteArray(probe) + "    storages: [{name: homes, mount_point: /mnt/x}]\n";
        QVERIFY(writeBytes(path(u"instances/instances.yaml"_s), fileBytes(path(u"instances/instances.yaml"_s)).replace(probe, "") + mounting));
        Printed printed = real({u"instance-image"_s}, {u"--no-state-query"_s}, cloud);
        const QString sentence = u"instance probe failed verification: data disks mounted: 0 mount(s), 1 declared; not mounted: /mnt/x"_s;
        CSIS_ENDS_WITH(printed, 1);
        CHECK_TEXT(printed.err.contains(sentence), ending(printed.err).constData());
        QVERIFY(record(u"launch-params.yaml"_s).contains("probe:"));
        printed = call({u"state"_s, u"query"_s}, cloud);
        CHECK_TEXT(printed.out.contains(u"probe: ephemeral instance is STANDING (booted ami-0aaa0002); verification failed at "_s), qPrintable(printed.all()));

        // Under `teardown` it goes all the same, and its verdict fails the run afterwards. So does one that left the tree.
        CSIS_ENDS_WITH(call({u"forget"_s, u"instance"_s, u"notebook"_s}), 2);
        CSIS_ENDS_WITH(call({u"remove"_s, u"instance"_s, u"notebook"_s}, cloud), 0);
        QVERIFY(edit(u"instances/instances.yaml"_s, "    ephemeral: true\n", "    ephemeral: true\n    on_failure: teardown\n"));
        printed = real({u"instance-image"_s}, {u"--no-state-query"_s}, cloud);
        CSIS_ENDS_WITH(printed, 1);
        CHECK_TEXT(printed.err.contains(u"FAILED: LifecycleRunError: "_s + sentence), ending(printed.err).constData());
        QVERIFY(!record(u"launch-params.yaml"_s).contains("probe:"));
        QVERIFY(!record(u"launch-params.yaml"_s).contains("notebook:"));
        QVERIFY(record(u"instance-state.yaml"_s).contains("why: decommission"));
        QCOMPARE(call({u"forget"_s, u"instance"_s, u"notebook"_s}).out, u"forget: nothing recorded for instance 'notebook'\n"_s);
    }
};

CSIS_TEST_MAIN(MachineLife)
#include "tst_machinelife.moc"
