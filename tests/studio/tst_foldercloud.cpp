// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/studio/folderuser.h"

using namespace csis;
using namespace csis::test;

/// Uses the Cloud target without a project. The emulator simulates the account of a profile.
class TestFolderCloud : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void onlyTheReviewedPlanIsApplied()
    {
        if (const QByteArray lacks = missing(); !lacks.isEmpty())
            QSKIP(lacks.constData());
        const QTest::ThrowOnFailEnabler stopAtFirstFailure;
        FolderUser user;
        const RunningSandbox aws{user.studio.tree()};
        QVERIFY(aws.endpoint().startsWith("http://127.0.0.1:"_L1));
        user.studio.write(u"aws-config"_s,
                          "[profile lab]\naws_access_key_id = test\naws_secret_access_key = test\n");
        for (const auto &[name, value] : aws.variables.asKeyValueRange())
            qputenv(qPrintable(name), value.toUtf8());
        qputenv("AWS_CONFIG_FILE", user.studio.path(u"aws-config"_s).toUtf8());
        qputenv("AWS_SHARED_CREDENTIALS_FILE", user.studio.path(u"no-credentials"_s).toUtf8());
        const auto declareVolumes = [&user](int count) {
            user.write("resource \"aws_ebs_volume\" \"data\" {\n  availability_zone = \"us-east-2a\"\n  size "
                       "= 7\n  encrypted = true\n  count = " +
                       QByteArray::number(count) + "\n}\n");
        };
        const QString tagged =
            u"[bool(v.get('Tags')) for v in ec2.describe_volumes()['Volumes'] if v['Size'] == 7]"_s;
        declareVolumes(1);
        user.open();
        user.type(u"Estate"_s, u"disks"_s);
        user.type(u"AWS profile"_s, u"lab"_s);
        user.planAndAsk(u"to AWS (account 123456789012 · us-east-2)?"_s);
        declareVolumes(2);
        user.approve(u"the configuration changed after it was planned"_s);
        QCOMPARE(aws.query(tagged), u"[]"_s);
        user.planAndAsk(u"Create 2"_s);
        user.approve(u"Applied: disks."_s);

        declareVolumes(1);
        user.plan(u"The gate blocked"_s);
        keepPictures(user.window, u"folder-destroy"_s);
        user.toggle(u"Blocked changes"_s, u"Allow destroy|aws_ebs_volume.data[1]"_s);
        user.planAndAsk(u"Destroy 1"_s);
        user.expect(u"tags.tofu-slot"_s);
        QVERIFY(!user.canApply());
        QTest::keyClicks(user.window->review()->approval()->confirmation(), u"disks"_s);
        user.approve(u"Applied: disks."_s);
        QCOMPARE(aws.query(tagged), u"[True]"_s);

        const QString state = user.folder.filePath(u"exported.tfstate"_s);
        user.chooseFromMore(u"Export"_s, state);
        user.expect(u"Exported the state"_s);
        user.chooseFromMore(u"Export"_s, state);
        user.expect(u"does not exist yet"_s);

        declareVolumes(0);
        QTest::keyClick(user.named(u"Resources no longer declared"_s), Qt::Key_End);
        user.planAndAsk(u"Stop managing 1"_s);
        user.approve(u"Applied: disks."_s);
        QCOMPARE(aws.query(tagged), u"[False]"_s);

        declareVolumes(1);
        user.chooseFromMore(u"Import"_s, state);
        user.expect(u"Ready to apply"_s);
        user.approve(u"The state is imported"_s);
        QCOMPARE(aws.query(tagged), u"[True]"_s);

        QVERIFY(writeBytes(user.folder.filePath(u"more.tf"_s), "resource \"terraform_data\" \"a\" {}\n"));
        user.chooseFromMore(u"Destroy"_s);
        user.expect(u"terraform_data"_s);
        QVERIFY(
            !visibleText(*user.window).contains("Set up records and apply"_L1)); // the opposite of a destroy
        user.plan(u"This folder needs a record store"_s);
        keepPictures(user.window, u"folder-records"_s);
        click(*user.window, u"Set up records and apply…"_s);
        QTRY_VERIFY(user.window->isBusy());
        user.expect(u"it may exist already"_s);
        user.toggle(u"Blocked changes"_s, u"Allow change|terraform_data.a"_s);
        user.planAndAsk(u"Create 1"_s);
        QTest::keyClicks(user.window->review()->approval()->confirmation(), u"disks"_s);
        user.approve(u"Applied: disks."_s);
        QVERIFY(fileBytes(user.folder.filePath(u"estate.csis.hcl"_s)).contains("records = "));

        user.chooseFromMore(u"Destroy"_s);
        user.expect(u"Destroy 2"_s);
        QVERIFY(!user.canApply());
        QTest::keyClicks(user.window->review()->approval()->confirmation(), u"disks"_s);
        user.approve(u"Applied: disks."_s);
        QCOMPARE(aws.query(tagged), u"[]"_s);
    }
};

CSIS_WIDGET_TEST_MAIN(TestFolderCloud)
#include "tst_foldercloud.moc"
