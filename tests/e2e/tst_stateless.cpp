// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Stateless mode with real OpenTofu in the sandbox: creates resources and finds them again.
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
)");
        const Printed refused = call(u"apply"_s); // nobody says yes
        CSIS_ENDS_WITH(refused, 3);
        QCOMPARE(volumes(), u"0"_s);
        const Printed applied = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(applied, 0);
        CHECK_TEXT(applied.out.contains(u"Estate lab: 6 to create, 0 to change, 0 to replace, 0 to destroy."_s), ending(applied.out).constData());
        QCOMPARE(volumes(), u"4"_s);
        const Printed again = call(u"plan"_s, {u"--detailed-exitcode"_s});
        CSIS_ENDS_WITH(again, 0);
        QCOMPARE(again.out.trimmed(), u"No changes: estate lab matches the configuration (6 resources)."_s);
        QCOMPARE(filesOfRoot(), QStringList({u".terraform.lock.hcl"_s, u"main.tf"_s}));
    }
};

CSIS_TEST_MAIN(Stateless)
#include "tst_stateless.moc"
