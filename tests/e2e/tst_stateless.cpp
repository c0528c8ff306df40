// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The life of a root without a state, with the real tool against the sandbox: made from nothing, known again, changed outside,
// made smaller.
#include "tests/e2e/statelessstand.h"

#include <QCoreApplication>

class Stateless : public StatelessStand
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

    void madeFromNothingAndKnownAgain()
    {
        write(R"(
resource "aws_ebs_volume" "data" {
  availability_zone = "us-east-2a"
  size              = 3
  tags              = { Name = "data" }
}
resource "aws_ebs_volume" "pool" {
  count             = 3
  availability_zone = "us-east-2a"
  size              = 1
}
resource "aws_s3_bucket" "archive" {
  bucket        = "lab-archive-of-tests"
  force_destroy = true
}
resource "aws_s3_bucket_ownership_controls" "archive" {
  bucket = aws_s3_bucket.archive.id
  rule {
    object_ownership = "BucketOwnerEnforced"
  }
}
resource "aws_s3_object" "hello" {
  bucket  = aws_s3_bucket.archive.id
  key     = "hello"
  content = "hello"
}
)");
        const Printed refused = call(u"apply"_s); // nobody says yes
        CSIS_ENDS_WITH(refused, 3);
        QCOMPARE(volumes(), u"0"_s);
        const Printed applied = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(applied, 0);
        QVERIFY2(applied.out.contains(u"Estate lab: 7 to create, 0 to change, 0 to replace, 0 to destroy."_s), ending(applied.out).constData());
        QCOMPARE(volumes(), u"4"_s);
        const Printed again = call(u"plan"_s, {u"--detailed-exitcode"_s});
        CSIS_ENDS_WITH(again, 0);
        QCOMPARE(again.out.trimmed(), u"No changes: estate lab matches the configuration (7 resources)."_s);
        QCOMPARE(filesOfRoot(), QStringList{u"main.tf"_s});
    }

    void whatChangedOutsideIsThatAttribute()
    {
        aws(u"v = ec2.describe_volumes(Filters=[{'Name': 'tag:Name', 'Values': ['data']}])['Volumes'][0]['VolumeId']\n"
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
        const QString highest = aws(u"print([v['VolumeId'] for v in ec2.describe_volumes()['Volumes'] if {'Key': 'tofu-slot', 'Value': '2'} in v.get('Tags', [])][0])"_s);
        QVERIFY(edit(m_root + u"/main.tf"_s, "count             = 3", "count             = 2"));
        const Printed refused = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(refused, 3);
        QVERIFY2(refused.out.contains(u"  - aws_ebs_volume.pool[2] ("_s + highest + u')'), ending(refused.all()).constData());
        QVERIFY(refused.err.contains(u"DESTROY NOT WHITELISTED: aws_ebs_volume.pool[2]"_s));
        QCOMPARE(volumes(), u"4"_s);
        const Printed applied = call(u"apply"_s, {u"--yes"_s, u"--allow-destroy"_s, u"aws_ebs_volume.pool[2]"_s});
        CSIS_ENDS_WITH(applied, 0);
        QCOMPARE(volumes(), u"3"_s);
        QVERIFY(aws(u"print(ec2.describe_volumes(VolumeIds=['%1']))"_s.arg(highest)).contains(u"InvalidVolume.NotFound"_s));
    }
};

CSIS_TEST_MAIN(Stateless)
#include "tst_stateless.moc"
