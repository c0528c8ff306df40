// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/codec.h"
#include "core/stateless/folderremedies.h"
#include "core/stateless/planchecks.h"
#include "tests/gate/plans.h"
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
        return QString::fromUtf8(fileBytes(m_user->folder.filePath(action))).trimmed();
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
    void anyEditOutdatesThePlan();
    void onlyAClickApproves();
    void blockedChangesAreAllowedOneByOne();
    void adoptionsExcludeEachOther();
    void aRemedyRepeatsTheCommandOnce();
    void theStateServerNeedsNoProject();
    void anIgnoredRouteStaysIgnored();
    void aPlanCanBeStopped();
    void closingWaitsForTheApply();
    void aFailedApplyKeepsTheWindowOpen();
    void closingTheProjectDoesNotSelectTheCloud();
    void settingsBelongToTheirFolder();
};

namespace {

QByteArray emitted(const QList<events::Payload> &payloads)
{
    QByteArray script;
    for (const events::Payload &payload : payloads)
        script += "printf '%s\\n' '" +
                  events::encode({payload, u"r"_s, u"2026-11-30T08:00:00.000Z"_s})
                      .trimmed()
                      .replace('\'', "\\u0027") +
                  "'\n";
    return script;
}

QByteArray finished(events::RunVerdict verdict, int exitCode, const QString &reason = {})
{
    return emitted({events::RunFinished{.verdict = verdict, .exit = exitCode, .reason = reason}}) + "exit " +
           QByteArray::number(exitCode) + '\n';
}

/// The events of a run up to the gate. The gate itself is real.
QByteArray planned(events::Estate estate, const QByteArray &changes, const gate::Whitelist &whitelist = {},
                   const QList<gate::GuardSanction> &allowed = {})
{
    estate.estate = u"app"_s;
    estate.complete = true;
    const events::Gate gate{
        events::reportOf(stateless::gateEstate(gate::readPlan(planOf(changes), {true, true}).value(),
                                               whitelist, allowed, {}, {}, {})),
        estate.estate};
    return emitted({events::RunStarted{.kind = events::RunKind::Stateless},
                    events::StepsPlanned{{{.id = u"apply"_s,
                                           .kind = events::StepKind::Apply,
                                           .parent = u"p"_s,
                                           .root = estate.estate}}},
                    events::TargetChecked{{}, {}, {{u"111122223333"_s, {}, u"eu-west-1"_s}}}, estate, gate}) +
           (gate.passed() ? QByteArray() : finished(events::RunVerdict::Refused, 3));
}

QByteArray createsVpc()
{
    return planned({.changes = {{u"aws_vpc.a"_s, {}, u"create"_s}},
                    .foreign = {.candidates = {{u"aws_vpc.a"_s, u"vpc-1"_s}, {u"aws_vpc.a"_s, u"vpc-2"_s}}}},
                   changeOf("aws_vpc.a", R"(["create"])", {}, {}, "aws_vpc"));
}

const QByteArray waits = "trap 'echo interrupted >&2' INT; echo working >&2\n"
                         "while [ -e check ] && [ ! -e proceed ]; do sleep 0.05; done\n";

QByteArray applied()
{
    return emitted({events::StepFinished{u"apply"_s, 0}}) + finished(events::RunVerdict::Ok, 0);
}

QByteArray destructivePlan(bool allowed)
{
    const QString volume = uR"(aws_ebs_volume.a["<b>"])"_s;
    const QList<gate::Attribute> attributes{
        {u"size"_s, gate::Attribute::Kind::Removed, u"3"_s},
        {.path = u"token"_s, .kind = gate::Attribute::Kind::Removed, .sensitive = true}};
    return planned({.known = 2,
                    .changes = {{volume, u"vol-1"_s, u"destroy"_s, attributes}},
                    .released = {{u"aws_vpc.free"_s, u"vpc-9"_s}},
                    .notes = {u"<b>note</b>"_s}},
                   changeOf(volume.toUtf8(), R"(["delete"])", {}, {}, "aws_ebs_volume") + ',' +
                       updateOf("aws_subnet", R"({"map_public_ip_on_launch":false})",
                                R"({"map_public_ip_on_launch":true})"),
                   {allowed ? QStringList{volume} : QStringList()},
                   allowed ? QList<gate::GuardSanction>{{u"module"_s, u"public-access"_s}}
                           : QList<gate::GuardSanction>());
}

} // namespace

void TestFolderWindow::simulate(const QByteArray &plan, const QByteArray &apply)
{
    m_user->studio.playScript("case $1 in --root-dir=*) shift;; esac\necho \"$@\" > \"$2\"\n"
                              "[ $2 = check ] && echo '{\"findings\":[],\"estate\":\"app\"}' && exit\n" +
                              plan + "if [ $2 = plan ]; then\n" + finished(events::RunVerdict::Ok, 0) +
                              "fi\n" + emitted({events::Ask{u"q"_s, u"app"_s, u"digest"_s}}) +
                              "read -r answer; echo \"$answer\" > answer\n" +
                              "case $answer in *yes*) ;; *)\n" + finished(events::RunVerdict::Failed, 3) +
                              ";; esac\n" + emitted({events::StepStarted{u"apply"_s}}) + apply);
}

void TestFolderWindow::checkSeparatesErrorsFromUndecided()
{
    keepPictures(&m_user->studio.window(), u"folder-welcome"_s);
    m_user->write("resource \"aws_nonsense\" \"a\" {}\nresource \"aws_nonsense\" \"b\" { count = "
                  "length(timestamp()) }\n");
    press(window(), Qt::Key_F5);
    m_user->expect(u"needs a record store"_s);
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

void TestFolderWindow::anyEditOutdatesThePlan()
{
    simulate(createsVpc());
    for (const QString &name : {u"Estate"_s, u"AWS profile"_s, u"Record store (optional)"_s, u"Variables"_s,
                                u"Variable files"_s, u"Resources no longer declared"_s, u"Folder"_s}) {
        m_user->plan(u"Create 1"_s);
        QTest::keyClicks(m_user->named(name), name == "Folder"_L1 ? u"/"_s : u"k=v"_s);
        QTRY_VERIFY2(visibleText(window()).contains(u"out of date"_s) ||
                         !visibleText(window()).contains(u"Create 1"_s),
                     qPrintable(name));
    }
    for (const QByteArray &broken :
         {QByteArray("echo '{'; exit 0\n"), QByteArray(createsVpc() + "exit 1\n")}) {
        simulate(broken);
        m_user->plan(u"exited without reporting a result"_s);
    }
}

void TestFolderWindow::onlyAClickApproves()
{
    simulate(createsVpc(), applied());
    m_user->planAndAsk(u"to AWS (account 111122223333 · eu-west-1)?"_s);
    CSIS_SHOWS(window(), u"this creates duplicates"_s);
    QVERIFY(!m_user->named(u"Estate"_s)->isEnabled());
    press(window(), Qt::Key_Space);
    m_user->expect(u"Cancelled"_s);
    QVERIFY(argumentsOf(u"answer"_s).contains(uR"("no")"_s));
    m_user->planAndAsk(u"Create 1"_s);
    m_user->approve(u"Applied: app."_s);
    QCOMPARE(argumentsOf(u"answer"_s).trimmed(), uR"({"answer":"yes","digest":"digest","id":"q"})"_s);
    QVERIFY(!m_user->canApply());
}

void TestFolderWindow::blockedChangesAreAllowedOneByOne()
{
    simulate(destructivePlan(false));
    m_user->plan(u"The gate blocked"_s);
    keepPictures(&window(), u"folder-blocked"_s);
    CSIS_SHOWS(window(), u"size 3 → (none) token (sensitive) → (none)"_s);
    m_user->toggle(u"Blocked changes"_s, u"vol-1"_s);
    m_user->plan(u"The gate blocked"_s);
    QVERIFY(argumentsOf(u"plan"_s).contains("--allow-destroy=aws_ebs_volume.a[\"<b>\"]"_L1));
    m_user->toggle(u"Blocked changes"_s, u"Allow change"_s);
    simulate(destructivePlan(true), applied());
    m_user->planAndAsk(u"Stop managing 1"_s);
    QVERIFY(
        argumentsOf(u"apply"_s).contains("--allow-change=module.storage_a.aws_subnet.this=public-access"_L1));
    CSIS_SHOWS(window(), u"<b>note</b>"_s);
    CSIS_SHOWS(window(), u"aws_vpc.free (vpc-9)"_s);

    keepPictures(&window(), u"folder-confirm"_s);
    QVERIFY(!m_user->canApply());
    QTest::keyClicks(window().review()->approval()->confirmation(), u"app"_s);
    m_user->approve(u"Applied: app."_s);
    m_user->plan(u"Destroy 1"_s);
    QVERIFY(!argumentsOf(u"plan"_s).contains("--allow"_L1));
}

void TestFolderWindow::aRemedyRepeatsTheCommandOnce()
{
    using stateless::FolderRemedies;
    const auto failsWith = [this](const QList<Remedy> &remedies) {
        simulate(emitted({events::RunStarted{.kind = events::RunKind::Stateless},
                          events::RunFinished{.verdict = events::RunVerdict::Failed,
                                              .exit = 1,
                                              .reason = u"--option"_s,
                                              .advice = {u"The cause."_s, remedies}}}) +
                 "exit 1\n");
    };
    m_user->write({}); // the dialog accepts only a file that exists
    failsWith({FolderRemedies::acceptOutdatedRecords()});
    m_user->chooseFromMore(u"Import"_s, m_user->folder.filePath(u"main.tf"_s));
    m_user->expect(u"The cause."_s);
    failsWith({FolderRemedies::preferState(), FolderRemedies::preferRecords()});
    m_user->clickRemedy(u"Use the outdated records"_s, u"Keep the state's values"_s);
    m_user->clickRemedy(u"Keep the record store's values"_s, u"The cause."_s);
    QVERIFY(argumentsOf(u"import-state"_s).contains("--accept-outdated-records --prefer=records"_L1));
    m_user->plan(u"The cause."_s);
    QVERIFY(!argumentsOf(u"plan"_s).contains("--accept-outdated-records"_L1));

    const Advice advice{u"Too old."_s, {FolderRemedies::acceptOutdatedRecords()}};
    simulate("echo '" + QJsonDocument(QJsonObject{{u"advice"_s, events::toJson(advice)}}).toJson() +
             "'; exit 1\n");
    m_user->chooseFromMore(u"Export"_s, m_user->folder.filePath(u"exported.tfstate"_s));
    m_user->expect(u"Too old."_s);
    m_user->clickRemedy(u"Use the outdated records"_s, u"Too old."_s);
    QVERIFY(argumentsOf(u"export-state"_s).contains("--accept-outdated-records"_L1));
}

void TestFolderWindow::theStateServerNeedsNoProject()
{
    runFromPalette(m_user->studio, u"State server"_s);
    const QWidgetList windows = QApplication::topLevelWidgets();
    const auto server = std::ranges::find(windows, u"State server"_s, &QWidget::windowTitle);
    QVERIFY(server != windows.end() && (*server)->isVisible());
    QVERIFY(button(**server, u"Connect"_s)->isEnabled());
    keepPictures(*server, u"state-server-window"_s);
}

void TestFolderWindow::adoptionsExcludeEachOther()
{
    simulate(createsVpc());
    m_user->plan(u"although the similar vpc-1 exists"_s);
    clickTab(window(), u"Adoption (2)"_s);
    m_user->toggle(u"Adoption candidates"_s, u"vpc-1"_s);
    m_user->toggle(u"Adoption candidates"_s, u"vpc-2"_s);
    m_user->type(u"Address"_s, u"aws_vpc.b[\"x.y\"]"_s);
    m_user->type(u"ID"_s, u"vpc-2"_s);
    click(window(), u"Add"_s);
    m_user->plan(u"Create 1"_s);
    QCOMPARE(argumentsOf(u"plan"_s).split(u' ').filter(u"--adopt"_s),
             QStringList{u"--adopt=aws_vpc.b[\"x.y\"]=vpc-2"_s});
    m_user->type(u"Estate"_s, u"other"_s);
    QCOMPARE(m_user->rows(u"Adoption candidates"_s), QStringList());
}

void TestFolderWindow::anIgnoredRouteStaysIgnored()
{
    simulate(planned({}, changeOf("aws_route.undeclared[0]", R"(["delete"])", {}, {}, "aws_route")));
    m_user->plan(u"The gate blocked"_s);
    m_user->toggle(u"Blocked changes"_s, u"Allow destroy"_s);
    m_user->toggle(u"Blocked changes"_s, u"Ignore"_s);
    simulate(createsVpc(), applied());
    m_user->plan(u"Create 1"_s);
    QVERIFY(!argumentsOf(u"plan"_s).contains("--allow"_L1));
    m_user->planAndAsk(u"Create 1"_s);
    m_user->approve(u"Applied: app."_s);
    m_user->plan(u"Create 1"_s);
    QVERIFY(argumentsOf(u"plan"_s).contains("--foreign=aws_route.undeclared[0]"_L1));
}

void TestFolderWindow::aPlanCanBeStopped()
{
    simulate(waits + "exit 1\n");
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
    QTRY_COMPARE(window().review()->review().status, runreview::Review::Status::Stopped);
}

void TestFolderWindow::closingWaitsForTheApply()
{
    simulate(createsVpc(), waits + applied());
    m_user->planAndAsk(u"Create 1"_s);
    click(window(), u"Apply"_s);
    CSIS_SHOWS(window(), u"working"_s);
    m_user->studio.window().close();
    click(window(), u"Close when finished"_s);
    QVERIFY(window().isVisible());
    QVERIFY(writeBytes(m_user->folder.filePath(u"proceed"_s), {}));
    QTRY_VERIFY(!window().isVisible());
    QCOMPARE(window().review()->review().status, runreview::Review::Status::Applied);
    QVERIFY(!m_user->logText().contains("interrupted"_L1));
}

void TestFolderWindow::aFailedApplyKeepsTheWindowOpen()
{
    simulate(createsVpc(), waits + finished(events::RunVerdict::Failed, 1, u"The apply failed."_s));
    m_user->planAndAsk(u"Create 1"_s);
    click(window(), u"Apply"_s);
    CSIS_SHOWS(window(), u"working"_s);
    QVERIFY(!window().close());
    click(window(), u"Close when finished"_s);
    click(window(), u"Stop"_s);
    CSIS_SHOWS(window(), u"interrupted"_s);
    QTest::qWait(QApplication::doubleClickInterval() + 50);
    click(window(), u"Stop"_s);
    QVERIFY(button(window(), u"Force stop"_s));
    QVERIFY(writeBytes(m_user->folder.filePath(u"proceed"_s), {}));
    m_user->expect(u"The apply failed."_s);
    QVERIFY(window().isVisible());
    QVERIFY(!button(window(), u"Force stop"_s));
    QVERIFY(!m_user->canApply());
}

void TestFolderWindow::closingTheProjectDoesNotSelectTheCloud()
{
    simulate(createsVpc());
    QVERIFY(m_user->studio.open());
    QTest::keyClick(m_user->named(u"Target"_s), Qt::Key_Down);
    m_user->plan(u"Create 1"_s);
    QVERIFY(argumentsOf(u"plan"_s).contains("--target=sandbox"_L1));
    m_user->studio.window().actions()->action(u"file.close-tree"_s)->trigger();
    QTRY_VERIFY(!button(window(), u"Plan"_s)->isEnabled());
}

void TestFolderWindow::settingsBelongToTheirFolder()
{
    simulate(createsVpc());
    m_user->type(u"Estate"_s, u"app"_s);
    m_user->type(u"Variables"_s, u"password=secret"_s);
    m_user->plan(u"Create 1"_s);
    m_user->type(u"Estate"_s, u"mistyped"_s);
    m_user->plan(u"Create 1"_s);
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
