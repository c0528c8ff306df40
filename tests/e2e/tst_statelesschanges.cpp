// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Drift, importing a state, renames, adoption, approvals and a killed apply in stateless mode, with OpenTofu
// against the sandbox.
#include "tests/e2e/statelessstand.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <csignal>

class StatelessChanges : public StatelessStand
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        if (const QByteArray lacks = missing(); !lacks.isEmpty())
            QSKIP(lacks.constData());
        QVERIFY(open());
    }

    void cleanupTestCase() { close(); }

    void whatChangedOutsideIsThatAttribute()
    {
        begin(u"lab"_s);
        aws(u"v = ec2.describe_volumes(Filters=[{'Name': 'tag:Name', 'Values': "
            u"['data']}])['Volumes'][0]['VolumeId']\n"
            "ec2.create_tags(Resources=[v], Tags=[{'Key': 'Name', 'Value': 'other'}])"_s);
        const Printed plan = call(u"plan"_s, {u"--detailed-exitcode"_s});
        CSIS_ENDS_WITH(plan, 2);
        const QStringList lines = plan.out.split(u'\n', Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), 3);
        QVERIFY(lines[0].startsWith("  ~ aws_ebs_volume.data (vol-"_L1));
        QCOMPARE(lines[1], u"      tags.Name: other → data"_s);
        const Printed applied = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(applied, 0);
    }

    void aSetLosesItsHighestSlotThroughTheGate()
    {
        QVERIFY(writeBytes(m_root + u"/pool.tf"_s, "resource \"aws_ebs_volume\" \"pool\" {\ncount = "
                                                   "3\navailability_zone = \"us-east-2a\"\nsize = 1\n}\n"));
        const Printed created = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(created, 0);
        const QString highest = aws(
            u"print([v['VolumeId'] for v in ec2.describe_volumes()['Volumes'] if {'Key': 'tofu-slot', 'Value': '2'} in v.get('Tags', [])][0])"_s);
        QVERIFY(edit(m_root + u"/pool.tf"_s, "count = 3", "count = 2"));
        const Printed refused = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(refused, 3);
        CHECK_TEXT(refused.out.contains(u"  - aws_ebs_volume.pool[2] ("_s + highest + u')'),
                   ending(refused.all()).constData());
        CHECK_TEXT(refused.err.contains(u"DESTROY NOT WHITELISTED: aws_ebs_volume.pool[2]"_s),
                   qPrintable(refused.err));
        QCOMPARE(volumes(), u"4"_s);
        const Printed applied =
            call(u"apply"_s, {u"--yes"_s, u"--allow-destroy"_s, u"aws_ebs_volume.pool[2]"_s});
        CSIS_ENDS_WITH(applied, 0);
        QCOMPARE(volumes(), u"3"_s);
        QVERIFY(aws(u"print(ec2.describe_volumes(VolumeIds=['%1']))"_s.arg(highest))
                    .contains(u"InvalidVolume.NotFound"_s));
    }

    // The objects of a root that has a state are marked; from then on the state is not needed.
    void aStateIsTakenOver()
    {
        m_estate = u"taken"_s;
        m_root = m_folder.filePath(m_estate);
        QVERIFY(writeBytes(m_root + u"/main.tf"_s, providers + R"(
resource "aws_ebs_volume" "pool" {
  count             = 2
  availability_zone = "us-east-2a"
  size              = 1
}
)"));
        for (const QStringList &step : {QStringList{u"init"_s, u"-input=false"_s},
                                        {u"apply"_s, u"-input=false"_s, u"-auto-approve"_s}}) {
            const Printed printed = runCommand(tool(), step, m_root, m_variables, {}, 600000);
            CSIS_ENDS_WITH(printed, 0);
        }
        QCOMPARE(volumes(m_estate), u"0"_s);
        const QString state = m_folder.filePath(u"taken.tfstate"_s);
        QVERIFY(QFile::rename(m_root + u"/terraform.tfstate"_s, state));
        const QByteArray before = fileBytes(state);
        const Printed taken = call(u"import-state"_s, {state});
        CSIS_ENDS_WITH(taken, 0);
        QCOMPARE(volumes(m_estate), u"2"_s);
        QCOMPARE(fileBytes(state), before);
        const Printed plan = call(u"plan"_s, {u"--detailed-exitcode"_s});
        CSIS_ENDS_WITH(plan, 0);
    }

    void aRenameIsNoNewObject()
    {
        begin(u"renamed"_s);
        const QString before =
            aws(u"print(sorted(v['VolumeId'] for v in ec2.describe_volumes()['Volumes']))"_s);
        QVERIFY(edit(m_root + u"/main.tf"_s, "\"data\" {", "\"renamed\" {"));
        const Printed planned = call(u"plan"_s);
        CSIS_ENDS_WITH(planned, 3); // this would destroy one resource and create another
        CHECK_TEXT(planned.err.contains(u"stateless mv aws_ebs_volume.data aws_ebs_volume.renamed"_s),
                   ending(planned.err).constData());
        const Printed moved = call(u"mv"_s, {u"aws_ebs_volume.data"_s, u"aws_ebs_volume.renamed"_s});
        CSIS_ENDS_WITH(moved, 0);
        const Printed plan = call(u"plan"_s, {u"--detailed-exitcode"_s});
        CSIS_ENDS_WITH(plan, 0);
        // A moved block says the same.
        QVERIFY(edit(m_root + u"/main.tf"_s, "\"renamed\" {", "\"third\" {"));
        QVERIFY(writeBytes(m_root + u"/moved.tf"_s,
                           "moved {\n  from = aws_ebs_volume.renamed\n  to   = aws_ebs_volume.third\n}\n"));
        const Printed applied = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(applied, 0);
        QVERIFY(QFile::remove(m_root + u"/moved.tf"_s));
        CSIS_ENDS_WITH(call(u"plan"_s, {u"--detailed-exitcode"_s}), 0);
        QCOMPARE(aws(u"print(sorted(v['VolumeId'] for v in ec2.describe_volumes()['Volumes']))"_s), before);
    }

    void whatIsNobodysStaysAndTwoOfOneAreRefused()
    {
        begin(u"foreign"_s);
        const QString foreign =
            aws(u"print(ec2.create_volume(AvailabilityZone='us-east-2a', Size=3)['VolumeId'])"_s);
        CSIS_ENDS_WITH(call(u"plan"_s, {u"--detailed-exitcode"_s}), 0);
        aws(u"ec2.create_tags(Resources=['%1'], Tags=[{'Key': 'tofu-estate', 'Value': 'foreign'}, {'Key': 'tofu-address', 'Value': 'aws_ebs_volume.data'}])"_s
                .arg(foreign));
        const Printed refused = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(refused, 1);
        CHECK_TEXT(refused.err.contains(foreign) && refused.err.contains(u"[stateless.duplicate-marker]"_s),
                   ending(refused.err).constData());
        aws(u"ec2.delete_tags(Resources=['%1'], Tags=[{'Key': 'tofu-estate'}, {'Key': 'tofu-address'}])"_s
                .arg(foreign));
        // An existing name is not adopted automatically either.
        aws(u"s3.create_bucket(Bucket='somebody-elses', CreateBucketConfiguration={'LocationConstraint': 'us-east-2'})"_s);
        QVERIFY(writeBytes(m_root + u"/more.tf"_s,
                           "resource \"aws_s3_bucket\" \"more\" {\n  bucket = \"somebody-elses\"\n}\n"));
        const Printed unowned = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(unowned, 1);
        CHECK_TEXT(unowned.err.contains(u"[stateless.unowned]"_s), ending(unowned.err).constData());
        const Printed adopted = call(u"apply"_s, {u"--yes"_s, u"--adopt"_s, u"aws_s3_bucket.more"_s});
        CSIS_ENDS_WITH(adopted, 0);
        CSIS_ENDS_WITH(call(u"plan"_s, {u"--detailed-exitcode"_s}), 0);
        QCOMPARE(aws(u"print(ec2.describe_volumes(VolumeIds=['%1'])['Volumes'][0]['State'])"_s.arg(foreign)),
                 u"available"_s);
    }

    void onlyWhatWasApprovedIsApplied()
    {
        begin(u"approved"_s);
        QVERIFY(edit(m_root + u"/main.tf"_s, "Name = \"data\"", "Name = \"approved\""));
        const QString approval = m_folder.filePath(u"approval"_s);
        CSIS_ENDS_WITH(call(u"plan"_s, {u"--out"_s, approval}), 0);
        QVERIFY(!fileBytes(approval).isEmpty() &&
                !fileBytes(approval).contains("us-east-2a")); // digests, no values
        QVERIFY(edit(m_root + u"/main.tf"_s, "Name = \"approved\"", "Name = \"another\""));
        const Printed refused = call(u"apply"_s, {u"--approved"_s, approval});
        CSIS_ENDS_WITH(refused, 3);
        CHECK_TEXT(refused.err.contains(u"aws_ebs_volume.data"_s), ending(refused.err).constData());
        QVERIFY(edit(m_root + u"/main.tf"_s, "Name = \"another\"", "Name = \"approved\""));
        const Printed applied = call(u"apply"_s, {u"--approved"_s, approval});
        CSIS_ENDS_WITH(applied, 0);
    }

    void aKilledApplyIsFinishedByTheNext()
    {
        const QString root = m_folder.filePath(u"killed"_s);
        QVERIFY(writeBytes(root + u"/main.tf"_s,
                           providers + "resource \"aws_ebs_volume\" \"many\" {\n  for_each = toset([for i in "
                                       "range(14) : \"v${i}\"])\n"
                                       "  availability_zone = \"us-east-2a\"\n  size = 1\n}\n"));
        const QStringList arguments{u"stateless"_s, u"apply"_s, root, u"--estate"_s, u"killed"_s, u"--yes"_s};
        QProcess process;
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        for (auto one = m_variables.cbegin(); one != m_variables.cend(); ++one)
            variables.insert(one.key(), *one);
        process.setProcessEnvironment(variables);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(environment("CSIS_PROGRAM"), arguments);
        QByteArray said;
        QElapsedTimer clock;
        clock.start();
        while (!said.contains("Creating...") && clock.elapsed() < 120000) {
            process.waitForReadyRead(1000);
            said += process.readAll();
        }
        QVERIFY2(said.contains("Creating..."), said.constData());
        QTRY_VERIFY_WITH_TIMEOUT(volumes(u"killed"_s).toInt() > 0, 20000);
        ::kill(static_cast<pid_t>(process.processId()), SIGKILL);
        process.waitForFinished();
        const Printed next = runProgram(arguments, m_folder.path(), m_variables, {}, 600000);
        CSIS_ENDS_WITH(next, 0);
        QCOMPARE(volumes(u"killed"_s), u"14"_s);
        const Printed plan = runProgram(
            {u"stateless"_s, u"plan"_s, root, u"--estate"_s, u"killed"_s, u"--detailed-exitcode"_s},
            m_folder.path(), m_variables);
        CSIS_ENDS_WITH(plan, 0);
    }
};

CSIS_TEST_MAIN(StatelessChanges)
#include "tst_statelesschanges.moc"
