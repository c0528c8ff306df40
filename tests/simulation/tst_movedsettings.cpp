// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Moving settings into `instance_defaults`, and a script into a file, changes nothing that is deployed.
#include "tests/simulation/lab.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

class TestMovedSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothingChangesInEitherLayout()
    {
        const QByteArray keys = ", packages: [git], protect: true, userdata: \"echo ${HOME}\\necho two\\n\"";
        SimulatedProject project("defaults: 2\nid: lab\nregion: us-east-2\naccount_id: '123456789012'\n"
                                 "users:\n  - {name: ann, admin: true, public_keys: []}\n"
                                 "instances:\n  - {name: a" +
                                 keys + "}\n  - {name: b" + keys + "}\n");
        CSIS_ENDS_WITH(project.apply(), 0);
        const QStringList ids{instanceId("a"), instanceId("b")};

        project.edit("name: a" + keys, "name: a");
        project.edit("name: b" + keys, "name: b");
        project.edit("instances:", "instance_defaults:\n  packages: [git]\n  protect: true\n"
                                   "  userdata_file: scripts/setup.sh\ninstances:");
        const QString script = project.path(u"scripts/setup.sh"_s);
        QVERIFY(writeBytes(script, "echo ${HOME}\r\necho two\r\n"));
        QVERIFY(project.validate().pending.items.isEmpty());
        CSIS_ENDS_WITH(project.command("plan --detailed-exitcode"), 0);
        CSIS_ENDS_WITH(project.apply(), 0);

        CSIS_ENDS_WITH(project.command("write-defaults"), 0);
        VERIFY_HAS(QString::fromUtf8(fileBytes(project.path(u"cfg/_config.yml"_s))), "instance_defaults:");
        CSIS_ENDS_WITH(project.command("plan --detailed-exitcode"), 0);

        // A clone lacks a script that was not committed. That is no reason to replace an instance.
        QVERIFY(QFile::remove(script));
        const QString output = project.apply().err.simplified();
        VERIFY_HAS(output, "There is no such file");
        QVERIFY2(!output.contains("replace"_L1, Qt::CaseInsensitive), qPrintable(output));
        QVERIFY(writeBytes(script, "echo ${HOME}\necho two\n"));

        // The shared protection holds, and a changed script is noticed.
        QCOMPARE_NE(project.command("remove b").exit, 0);
        QVERIFY(writeBytes(script, "echo other\n"));
        QCOMPARE_NE(project.command("plan --detailed-exitcode").exit, 0);
        QCOMPARE((QStringList{instanceId("a"), instanceId("b")}), ids);
    }

    void aScriptThatChangesAfterThePlanStopsTheApply()
    {
        SimulatedProject project(labProject() + "instance_defaults: {userdata_file: setup.sh}\n");
        const QString script = project.path(u"setup.sh"_s);
        QVERIFY(writeBytes(script, "echo one\n"));
        project.onEvent = [&](const events::Event &event, runs::ProjectRun &) {
            if (event.as<events::Ask>())
                QVERIFY(writeBytes(script, "echo two\n"));
        };
        VERIFY_HAS(project.apply().err.simplified(), "changed after it was planned");
        QCOMPARE(instanceId("web"), QString());
    }

    void aLinkOutOfTheProjectIsNotRead()
    {
        const SimulatedProject project(labProject() + "instance_defaults: {userdata_file: setup.sh}\n");
        const QTemporaryDir outside;
        QVERIFY(writeBytes(outside.filePath(u"private"_s), "echo private\n"));
        QVERIFY(QFile::link(outside.filePath(u"private"_s), project.path(u"setup.sh"_s)));
        VERIFY_HAS(project.command("validate").all().simplified(), "leads out of the project");
        QVERIFY(!project.validate().tree.files.contains(u"setup.sh"_s));
    }
};

CSIS_TEST_MAIN(TestMovedSettings)
#include "tst_movedsettings.moc"
