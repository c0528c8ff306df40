// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What tests of roots without a state share: a sandbox, a root, an estate, and a look at the sandbox from beside.
#pragma once

#include "tests/support/wholerun.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis::test;

inline const QByteArray providers = R"(terraform {
  required_providers {
    aws = {
      source = "hashicorp/aws"
    }
  }
}
provider "aws" {
  region = "us-east-2"
}
)";

class StatelessStand : public QObject
{
protected:
    QTemporaryDir m_folder;
    QString m_tree;
    QString m_root;
    QString m_estate = u"lab"_s;
    QMap<QString, QString> m_variables;

    Printed call(const QString &action, const QStringList &more = {})
    {
        const QStringList subject = action == "mv"_L1 || action == "import-state"_L1 ? more : QStringList();
        return runProgram(QStringList{u"stateless"_s, action} + subject + QStringList{m_root, u"--estate"_s, m_estate}
                              + (subject.isEmpty() ? more : QStringList{u"--yes"_s}),
                          m_folder.path(), m_variables, {}, 600000);
    }
    // Asks the sandbox beside everything that is tested.
    QString aws(const QString &code)
    {
        const Printed printed = runCommand(environment("CSIS_SANDBOX_PYTHON"), {u"-c"_s, u"import boto3\nec2 = boto3.client('ec2')\ns3 = boto3.client('s3')\n"_s + code},
                                           m_folder.path(), m_variables);
        return printed.exit == 0 ? printed.out.trimmed() : printed.all();
    }
    QString volumes(const QString &tag = u"lab"_s)
    {
        return aws(u"print(len(ec2.describe_volumes(Filters=[{'Name': 'tag:tofu-estate', 'Values': ['%1']}])['Volumes']))"_s.arg(tag));
    }
    void write(const QByteArray &text) { QVERIFY(writeBytes(m_root + u"/main.tf"_s, providers + text)); }
    // Goes on in a root of its own, in which one volume stands.
    void begin(const QString &estate)
    {
        m_estate = estate;
        m_root = m_folder.filePath(estate);
        write("resource \"aws_ebs_volume\" \"data\" {\n  availability_zone = \"us-east-2a\"\n  size = 1\n  tags = { Name = \"data\" }\n}\n");
        const Printed applied = call(u"apply"_s, {u"--yes"_s});
        CSIS_ENDS_WITH(applied, 0);
    }
    QStringList filesOfRoot() const { return QDir(m_root).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot); }

    // A tree is made for the sake of its sandbox.
    bool open()
    {
        m_tree = m_folder.filePath(u"quickstart"_s);
        m_root = m_folder.filePath(u"root"_s);
        if (runProgram({u"init-config"_s, m_tree}, m_folder.path()).exit != 0)
            return false;
        m_variables = startSandbox(m_tree);
        return !m_variables.isEmpty();
    }
    void close() const
    {
        if (!m_tree.isEmpty())
            runProgram({u"--root-dir"_s, m_tree, u"sandbox"_s, u"stop"_s}, m_folder.path());
    }
};
