// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/reviewtext.h"
#include "tests/studio/folderuser.h"

using namespace csis;
using namespace csis::test;

/// Uses the real command line, OpenTofu and the sandbox.
class TestFolderAdopt : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void checkPlanAdoptApplyAndPlanAgain()
    {
        if (const QByteArray lacks = missing(); !lacks.isEmpty())
            QSKIP(lacks.constData());
        const QTest::ThrowOnFailEnabler stopAtFirstFailure;
        FolderUser user;
        const RunningSandbox aws{user.studio.tree()};
        QVERIFY(aws.endpoint().startsWith("http://127.0.0.1:"_L1));
        const QString vpc = aws.query(
            u"(iam.create_user(UserName='deploy'), ec2.create_vpc(CidrBlock='10.42.0.0/16'))[1]['Vpc']['VpcId']"_s);
        user.write("variable \"size\" {}\n"
                   "resource \"aws_vpc\" \"main\" { cidr_block = \"10.42.0.0/16\" }\n"
                   "resource \"aws_iam_user\" \"deploy\" { name = \"deploy\" }\n"
                   "resource \"aws_ebs_volume\" \"data\" {\n"
                   "  availability_zone = \"us-east-2a\"\n  size = var.size\n  encrypted = true\n}\n");
        QVERIFY(user.studio.open());
        user.open();
        QVERIFY(user.window->windowTitle().contains("Sandbox"_L1));
        user.type(u"Estate"_s, u"network"_s);
        user.type(u"Variables"_s, u"size=7"_s);
        click(*user.window, u"Check"_s);
        user.expect(u"can run in stateless mode"_s);

        user.plan(u"the same name already exists"_s);
        QVERIFY(!user.canApply());
        QCOMPARE(user.rows(u"Resources without an estate"_s).filter(vpc).size(), 1);
        keepPictures(user.window, u"folder-adoption"_s);
        user.toggle(u"Adoption candidates"_s, u"aws_iam_user.deploy|deploy"_s);
        user.toggle(u"Adoption candidates"_s, u"aws_vpc.main|"_s + vpc);
        user.planAndAsk(u"Update 2"_s);
        user.expect(u"aws_vpc.main (%1)"_s.arg(vpc));
        keepPictures(user.window, u"folder-changes"_s);
        QVERIFY(runreview::ReviewText::markdown(user.window->review()->review()).contains("+ size = 7"_L1));

        click(*user.window, u"Apply"_s);
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(*user.window).contains(u"Creating…"_s), 100'000);
        keepPictures(user.window, u"folder-applying"_s);
        user.expect(u"Applied: network."_s);
        keepPictures(user.window, u"folder-applied"_s);
        const QString owned = u"Filters=[{'Name': 'tag:tofu-estate', 'Values': ['network']}]"_s;
        QCOMPARE(
            aws.query(
                u"*[v['VpcId'] for v in ec2.describe_vpcs(%1)['Vpcs']], *[v['Size'] for v in ec2.describe_volumes(%1)['Volumes']]"_s
                    .arg(owned)),
            vpc + u" 7"_s);
        user.plan(u"No changes"_s);
        QVERIFY(!user.canApply());
        QCOMPARE(QDir(user.folder.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
                 QStringList({u".terraform.lock.hcl"_s, u"main.tf"_s}));

        const QString source = user.folder.filePath(u"main.tf"_s);
        QVERIFY(writeBytes(source, fileBytes(source).replace("\"data\"", "\"results\"")));
        user.plan(u"Rename aws_ebs_volume.data to aws_ebs_volume.results"_s);
        keepPictures(user.window, u"folder-remedy"_s);
        user.clickRemedy(u"Rename aws_ebs_volume.data to aws_ebs_volume.results"_s, u"Ready to apply"_s);
        user.approve(u"The resource has its new address"_s);
        user.plan(u"No changes"_s);

        const QString lockFile = user.folder.filePath(u".terraform.lock.hcl"_s);
        QVERIFY(writeBytes(lockFile,
                           "provider \"registry.opentofu.org/hashicorp/aws\" {\n  version = \"5.0.0\"\n}\n"));
        QVERIFY(writeBytes(source, fileBytes(source) + "terraform {\nrequired_providers {\naws = { source = "
                                                       "\"hashicorp/aws\", version = \">= 6\" }\n}\n}\n"));
        user.plan(u"Upgrade the providers"_s);
        keepPictures(user.window, u"folder-upgrade"_s);
        user.clickRemedy(u"Upgrade the providers"_s, u"No changes"_s);
    }
};

CSIS_WIDGET_TEST_MAIN(TestFolderAdopt)
#include "tst_folderadopt.moc"
