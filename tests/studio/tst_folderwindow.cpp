// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/studio/folderuser.h"

using namespace csis;
using namespace csis::test;

/// `check` is the real command in the first tests. Plans and applies are simulated by a script.
class TestFolderWindow : public QObject
{
    Q_OBJECT
    std::unique_ptr<FolderUser> m_user;

    stateless::FolderWindow &window() const { return *m_user->window; }
    QString argumentsOf(const QString &action) const
    {
        return QString::fromUtf8(fileBytes(m_user->folder.filePath(action)));
    }
    void simulate(const QByteArray &plan, const QByteArray &apply = "exit 1");

private Q_SLOTS:
    void initTestCase() { QTest::setThrowOnFail(true); }
    void init()
    {
        m_user = std::make_unique<FolderUser>();
        m_user->open();
    }
    void cleanup() { m_user.reset(); }
    void checkSeparatesErrorsFromUndecided();
    void badInputIsExplained();
    void anyEditInvalidatesThePlan();
    void blockedChangesAreAllowedOneByOne();
    void adoptionsExcludeEachOther();
    void anIgnoredRouteStaysIgnored();
    void aPlanCanBeStopped();
    void closingWaitsForTheApply();
    void aFailedApplyKeepsTheWindowOpen();
    void closingTheProjectDoesNotSelectTheCloud();
    void settingsBelongToTheirFolder();
};

namespace {

const QByteArray passes =
    R"(echo '{"estate":"app","complete":true,"targets":[{"account":"111122223333","region":"eu-west-1"}],
  "gate":{"verdict":"passed","changes":[{"address":"aws_vpc.a","actions":["create"]}]},
  "foreign":{"candidates":[{"address":"aws_vpc.a","id":"vpc-1"},{"address":"aws_vpc.a","id":"vpc-2"}]}}')";
const QByteArray waits = "trap 'echo interrupted >&2' INT; echo working >&2\n"
                         "while [ -e check ] && [ ! -e proceed ]; do sleep 0.05; done\n";

QByteArray destructivePlan(const QByteArray &gateResult, const QByteArray &sanction)
{
    return R"(printf %s '{"estate":"app","known":2,"complete":true,"notes":["<b>note</b>"],"kept":["aws_vpc.old"],
      "released":[{"address":"aws_vpc.free","id":"vpc-9"}],
      "changes":[{"address":"aws_ebs_volume.a[\"<b>\"]","id":"vol-1","attributes":[{"path":"size","before":"3","after":""},
        {"path":"unset","before":"","after":""},{"path":"token","sensitive":true}]}],
      "gate":{"verdict":")" +
           gateResult + R"(","changes":[
        {"address":"aws_ebs_volume.a[\"<b>\"]","actions":["delete"],"sanction":")" +
           sanction + R"("},
        {"address":"aws_s3_bucket_acl.b","actions":["update"],"losses":[{"rule":"public","class":"exposure","text":"anyone could read it"}]}]}}')";
}

} // namespace

void TestFolderWindow::simulate(const QByteArray &plan, const QByteArray &apply)
{
    m_user->studio.playScript("case $1 in --root-dir=*) shift;; esac\necho \"$@\" > \"$2\"\ncase $2 in\n"
                              "check) echo '{\"findings\":[],\"estate\":\"app\"}';;\nplan) " +
                              plan + ";;\napply) " + apply + ";;\nesac\n");
}

void TestFolderWindow::checkSeparatesErrorsFromUndecided()
{
    keepPictures(&m_user->studio.window(), u"folder-welcome"_s);
    m_user->write("resource \"aws_nonsense\" \"a\" {}\nresource \"aws_nonsense\" \"b\" { count = "
                  "length(timestamp()) }\n");
    press(window(), Qt::Key_F5);
    m_user->expect(u"cannot run in stateless mode"_s);
    keepPictures(&window(), u"folder-check"_s);
    CSIS_SHOWS(window(), u"Errors (1) main.tf:2 "_s);
    CSIS_SHOWS(window(), u"Undecided until you plan (1) main.tf:3 "_s);
    QCOMPARE(clippedTexts(window()), QStringList());
}

void TestFolderWindow::badInputIsExplained()
{
    m_user->plan(u".tf"_s);
    m_user->write({});
    m_user->plan(u"Enter an estate name"_s);
    QCOMPARE(window().focusWidget(), m_user->named(u"Estate"_s));
    m_user->type(u"Variable files"_s, u"absent.tfvars"_s);
    m_user->plan(u"absent.tfvars"_s);
    m_user->type(u"Folder"_s, m_user->folder.filePath(u"absent"_s));
    m_user->plan(u"Cannot open the folder"_s);
    m_user->type(u"Variables"_s, u"secret"_s);
    m_user->plan(u"Variable 1 must have the form"_s);
    m_user->type(u"Folder"_s, u"relative"_s);
    m_user->plan(u"full path"_s);
}

void TestFolderWindow::anyEditInvalidatesThePlan()
{
    simulate(passes, passes);
    for (const QString &name : {u"Estate"_s, u"AWS profile"_s, u"Record store (optional)"_s, u"Variables"_s,
                                u"Variable files"_s, u"Resources no longer declared"_s, u"Folder"_s}) {
        m_user->plan(u"create 1."_s);
        QVERIFY(m_user->canApply());
        QTest::keyClicks(m_user->named(name), name == "Folder"_L1 ? u"/"_s : u"k=v"_s);
        QVERIFY2(!m_user->canApply(), qPrintable(name));
    }
    m_user->plan(u"create 1."_s);
    click(window(), u"Apply…"_s);
    CSIS_SHOWS(window(), u"in AWS account 111122223333 (eu-west-1)?"_s);
    CSIS_SHOWS(window(), u"this creates duplicates"_s);
    press(*window().findChild<stateless::ApplyDialog *>(), Qt::Key_Return);
    QVERIFY(!window().isBusy());
    m_user->apply(u"create 1"_s);
    m_user->expect(u"Applied"_s);
    QVERIFY(!m_user->canApply());
    QCOMPARE(
        argumentsOf(u"apply"_s),
        argumentsOf(u"plan"_s).replace(" plan "_L1, " apply "_L1).replace("--out="_L1, "--approved="_L1));

    for (const QByteArray &broken : {QByteArray("echo '{'"), QByteArray(passes + "; exit 1")}) {
        simulate(broken);
        m_user->plan(u"ended without a result"_s);
        QVERIFY(!m_user->canApply());
    }
}

void TestFolderWindow::blockedChangesAreAllowedOneByOne()
{
    simulate(destructivePlan("refused", "refused") + "; exit 3");
    m_user->plan(u"The gate blocked"_s);
    QVERIFY(!m_user->canApply());
    keepPictures(&window(), u"folder-blocked"_s);
    QCOMPARE(m_user->rows(u"Attributes of the change"_s), (QStringList{u"size|3|"_s, u"token|(secret)|"_s}));
    m_user->toggle(u"Blocked changes"_s, u"vol-1"_s);
    m_user->plan(u"The gate blocked"_s);
    QVERIFY(argumentsOf(u"plan"_s).contains("--allow-destroy=aws_ebs_volume.a[\"<b>\"] --out="_L1));
    m_user->toggle(u"Blocked changes"_s, u"Allow change"_s);
    simulate(destructivePlan("passed", "sanctioned"), passes);
    m_user->plan(u"change 1, destroy 1, release 1."_s);
    QVERIFY(argumentsOf(u"plan"_s).contains("--allow-change=aws_s3_bucket_acl.b=public"_L1));
    clickTab(window(), u"Notes (3)"_s);
    CSIS_SHOWS(
        window(),
        u"aws_vpc.free (vpc-9) Kept, although no longer declared (1) aws_vpc.old Notes (1) <b>note</b>"_s);

    click(window(), u"Apply…"_s);
    keepPictures(window().findChild<stateless::ApplyDialog *>(), u"folder-confirm"_s);
    const QString confirm = u"Apply: change 1, destroy 1, release 1"_s;
    QVERIFY(!button(window(), confirm)->isEnabled());
    m_user->type(u"Name of the estate"_s, u"app"_s);
    click(window(), confirm);
    m_user->expect(u"Applied"_s);
    m_user->plan(u"destroy 1"_s);
    QVERIFY(!argumentsOf(u"plan"_s).contains("--allow"_L1));
}

void TestFolderWindow::adoptionsExcludeEachOther()
{
    simulate(passes);
    m_user->plan(u"Similar resources already exist"_s);
    clickTab(window(), u"Adoption (2)"_s);
    m_user->toggle(u"Adoption candidates"_s, u"vpc-1"_s);
    QVERIFY(!m_user->canApply());
    m_user->toggle(u"Adoption candidates"_s, u"vpc-2"_s);
    m_user->type(u"Address"_s, u"aws_vpc.b[\"x.y\"]"_s);
    m_user->type(u"ID"_s, u"vpc-2"_s);
    click(window(), u"Add"_s);
    m_user->plan(u"create 1"_s);
    QCOMPARE(argumentsOf(u"plan"_s).split(u' ').filter(u"--adopt"_s),
             QStringList{u"--adopt=aws_vpc.b[\"x.y\"]=vpc-2"_s});
    m_user->type(u"Estate"_s, u"other"_s);
    QCOMPARE(m_user->rows(u"Adoption candidates"_s), QStringList());
}

void TestFolderWindow::anIgnoredRouteStaysIgnored()
{
    simulate(R"(echo '{"gate":{"verdict":"refused","changes":[{"address":"aws_route.undeclared[0]",
        "type":"aws_route","actions":["delete"],"sanction":"refused"}]}}'; exit 3)");
    m_user->plan(u"The gate blocked"_s);
    m_user->toggle(u"Blocked changes"_s, u"Allow destroy"_s);
    m_user->toggle(u"Blocked changes"_s, u"Ignore"_s);
    simulate(passes, passes);
    m_user->plan(u"create 1"_s);
    QVERIFY(!argumentsOf(u"plan"_s).contains("--allow"_L1));
    m_user->apply(u"create 1"_s);
    m_user->expect(u"Applied"_s);
    m_user->plan(u"create 1"_s);
    QVERIFY(argumentsOf(u"plan"_s).contains("--foreign=aws_route.undeclared[0]"_L1));
}

void TestFolderWindow::aPlanCanBeStopped()
{
    simulate(waits + passes);
    click(window(), u"Plan"_s);
    click(window(), u"Stop"_s);
    m_user->expect(u"Stopped"_s);
    QCOMPARE(argumentsOf(u"plan"_s), QString());
    click(window(), u"Plan"_s);
    CSIS_SHOWS(window(), u"working"_s);
    QVERIFY(!m_user->named(u"Estate"_s)->isEnabled());
    QVERIFY(window().close());
    QTRY_VERIFY(m_user->logText().contains("interrupted"_L1));
    QVERIFY(writeBytes(m_user->folder.filePath(u"proceed"_s), {}));
    m_user->expect(u"Stopped"_s);
}

void TestFolderWindow::closingWaitsForTheApply()
{
    simulate(passes, waits + passes);
    m_user->plan(u"create 1"_s);
    m_user->apply(u"create 1"_s);
    CSIS_SHOWS(window(), u"working"_s);
    m_user->studio.window().close();
    click(window(), u"Close when finished"_s);
    QVERIFY(window().isVisible());
    QVERIFY(writeBytes(m_user->folder.filePath(u"proceed"_s), {}));
    m_user->expect(u"Applied"_s);
    QVERIFY(!window().isVisible());
    QVERIFY(!m_user->logText().contains("interrupted"_L1));
}

void TestFolderWindow::aFailedApplyKeepsTheWindowOpen()
{
    simulate(passes, waits + "echo 'Error: quota\nmore\nstateless: The apply failed.' >&2; exit 1");
    m_user->plan(u"create 1"_s);
    m_user->apply(u"create 1"_s);
    CSIS_SHOWS(window(), u"working"_s);
    QVERIFY(!window().close());
    click(window(), u"Close when finished"_s);
    click(window(), u"Stop"_s);
    CSIS_SHOWS(window(), u"interrupted"_s);
    click(window(), u"Stop"_s);
    QVERIFY(button(window(), u"Force stop"_s));
    QVERIFY(writeBytes(m_user->folder.filePath(u"proceed"_s), {}));
    m_user->expect(u"Error: quota\nThe apply failed."_s);
    QVERIFY(window().isVisible());
    QVERIFY(!button(window(), u"Force stop"_s));
    QVERIFY(!m_user->canApply());
}

void TestFolderWindow::closingTheProjectDoesNotSelectTheCloud()
{
    simulate(passes);
    QVERIFY(m_user->studio.open());
    QTest::keyClick(m_user->named(u"Target"_s), Qt::Key_Down);
    m_user->plan(u"create 1"_s);
    QVERIFY(argumentsOf(u"plan"_s).contains("--target=sandbox"_L1));
    m_user->studio.window().actions()->action(u"file.close-tree"_s)->trigger();
    QTRY_VERIFY(!m_user->canApply());
    QVERIFY(!button(window(), u"Plan"_s)->isEnabled());
}

void TestFolderWindow::settingsBelongToTheirFolder()
{
    simulate(passes);
    m_user->type(u"Estate"_s, u"app"_s);
    m_user->type(u"Variables"_s, u"password=secret"_s);
    m_user->plan(u"create 1"_s);
    m_user->type(u"Estate"_s, u"mistyped"_s);
    m_user->plan(u"create 1"_s);
    QVERIFY(!m_user->logText().contains("secret"_L1));
    const QString folder = m_user->folder.path();
    cleanup();
    init();
    m_user->type(u"Folder"_s, folder);
    QCOMPARE(window().form()->options().estate, u"app"_s);
    QCOMPARE(window().form()->options().variables, QStringList());
    m_user->type(u"Folder"_s, folder + u"-other"_s);
    QCOMPARE(window().form()->options().estate, QString());
}

CSIS_WIDGET_TEST_MAIN(TestFolderWindow)
#include "tst_folderwindow.moc"
