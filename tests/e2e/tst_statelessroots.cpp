// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Whole roots without a state, with the real tool against the sandbox: those of a tree, one with machines.
#include "tests/e2e/statelessstand.h"

#include <QCoreApplication>

class StatelessRoots : public StatelessStand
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

    // What this product emits does without a state as it is: disks, shares with their mount targets, buckets, and the machines that
    // read the outputs of all three.
    void rootsOfATree_data()
    {
        QTest::addColumn<QString>("folder");
        QTest::newRow("disks") << u"storage/disks/storage-generation"_s;
        QTest::newRow("shares") << u"storage/shares/storage-generation"_s;
        QTest::newRow("buckets") << u"storage/buckets/storage-generation"_s;
        QTest::newRow("machines") << u"instance-image/machines/instance-generation"_s;
    }
    void rootsOfATree()
    {
        QFETCH(QString, folder);
        const QString root = m_tree + u"/generated/"_s + folder;
        if (!QFile::exists(root)) {
            const Printed generated =
                runProgram({u"--root-dir"_s, m_tree, u"generate"_s, u"storage"_s, u"instance-image"_s, u"--no-tool"_s}, m_folder.path(), m_variables);
            CSIS_ENDS_WITH(generated, 0);
        }
        const QString builder = QString::fromLatin1(QTest::currentDataTag());
        QStringList estate{u"--root-dir"_s, m_tree, u"--target"_s, u"sandbox"_s, u"--estate"_s, u"quickstart-"_s + builder};
        if (builder == "buckets"_L1 || builder == "machines"_L1) // they can have S3 objects and parameters
            estate.append(u"--records="_s + m_folder.path());
        const auto ask = [&](const QString &action, const QStringList &more) {
            return runProgram(QStringList{u"stateless"_s, action, root} + more + estate, m_folder.path(), {}, {}, 600000);
        };
        const Printed applied = ask(u"apply"_s, {u"--yes"_s, u"--outputs"_s, m_tree + u"/state/%1.tfstate"_s.arg(builder)});
        CSIS_ENDS_WITH(applied, 0);
        const Printed plan = ask(u"plan"_s, {u"--detailed-exitcode"_s});
        CSIS_ENDS_WITH(plan, 0);
        QVERIFY(plan.out.startsWith("No changes"_L1));
    }

    void anAttachmentThatLeftTheSourceIsUndone()
    {
        const QString root = m_folder.filePath(u"attached"_s);
        const QByteArray machine = R"(
data "aws_ami" "any" {
  most_recent = true
  owners      = ["self", "amazon"]
}
resource "aws_instance" "worker" {
  ami           = data.aws_ami.any.id
  instance_type = "t3.micro"
  subnet_id     = "subnet-0a1b2c3d4e5f60021"
}
resource "aws_ebs_volume" "data" {
  availability_zone = aws_instance.worker.availability_zone
  size              = 1
}
)";
        const QByteArray attachment = R"(
resource "aws_volume_attachment" "data" {
  device_name = "/dev/sdf"
  volume_id   = aws_ebs_volume.data.id
  instance_id = aws_instance.worker.id
}
)";
        QVERIFY(writeBytes(root + u"/main.tf"_s, providers + machine + attachment));
        const QStringList own{u"--estate"_s, u"attached"_s};
        const auto ask = [&](const QString &action, const QStringList &more) {
            return runProgram(QStringList{u"stateless"_s, action, root} + own + more, m_folder.path(), m_variables, {}, 600000);
        };
        const Printed made = ask(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(made, 0);
        const Printed again = ask(u"plan"_s, {u"--detailed-exitcode"_s});
        CSIS_ENDS_WITH(again, 0);
        QVERIFY(writeBytes(root + u"/main.tf"_s, providers + machine));
        const Printed refused = ask(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(refused, 3);
        CHECK_TEXT(refused.out.contains(u"  - aws_volume_attachment.undeclared[\"/dev/sdf:vol-"_s), ending(refused.all()).constData());
        const Printed detached = ask(u"apply"_s, {u"--yes"_s, u"--allow-destroy"_s, u"aws_volume_attachment.undeclared"_s});
        CSIS_ENDS_WITH(detached, 0);
        CSIS_ENDS_WITH(ask(u"plan"_s, {u"--detailed-exitcode"_s}), 0);
    }
};

CSIS_TEST_MAIN(StatelessRoots)
#include "tst_statelessroots.moc"
