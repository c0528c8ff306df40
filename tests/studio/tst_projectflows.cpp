// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "core/base/remedies.h"
#include "core/events/notices.h"
#include "core/runreview/reviewtext.h"
#include "tests/shell/userinput.h"
#include "tests/studio/runningsandbox.h"
#include "tests/support/screenwords.h"
#include "widgets/preview/previewview.h"
#include "widgets/run/historyview.h"

#include <QStandardPaths>
#include <QTableWidget>
#include <QTreeWidget>

using namespace csis;
using namespace csis::test;
using Status = runreview::Review::Status;

/// Operations on a project with two volumes, with the real command line, OpenTofu and the emulator.
class TestProjectFlows : public QObject
{
    Q_OBJECT
    static constexpr int runTimeout = 600'000;
    const QProcessEnvironment m_environment = QProcessEnvironment::systemEnvironment();
    std::unique_ptr<Studio> m_studio;
    std::unique_ptr<RunningSandbox> m_aws;

    shell::MainWindow &window() { return m_studio->window(); }
    const runreview::Review &review() { return window().runsPage()->review()->review(); }
    QString volumeSizes()
    {
        return m_aws->query(u"[v['Size'] for v in ec2.describe_volumes()['Volumes']]"_s);
    }

    void awaitStatus(Status status)
    {
        QTRY_VERIFY(window().runsPage()->current()->state().isActive());
        awaitReview(*m_studio, status);
    }

    void planAndApply(Status status)
    {
        QVERIFY(m_studio->settle());
        activate(window());
        press(window(), Qt::Key_F5, Qt::ControlModifier);
        awaitStatus(status);
    }

    void approve()
    {
        click(window(), u"Apply"_s);
        awaitStatus(Status::Applied);
    }

    void makeTheDisksStateless()
    {
        press(window(), Qt::Key_1, Qt::ControlModifier);
        runFromPalette(*m_studio, u"Add state backend"_s);
        shell::EditSheet *sheet = sheetOf(*m_studio);
        QVERIFY(sheet && inputOf(sheet, u"type"_s));
        QTest::keyClicks(inputOf(sheet, u"type"_s), u"stateless"_s);
        retype(qobject_cast<QLineEdit *>(inputOf(sheet, u"name"_s)), u"by-tag"_s);
        keepPictures(sheet, u"builder-backend"_s);
        apply(sheet);
        activate(window());
        QVERIFY(m_studio->settle());
        choose(*m_studio, {u"storage_builders"_s, u"disks"_s});
        clickTab(window(), u"Form"_s);
        CSIS_SHOWS(*window().editPage()->form(), u"Volume type"_s);
        window().editPage()->form()->setMoreShown(true);
        const auto boxes = window().editPage()->form()->findChildren<QComboBox *>();
        const auto box = std::ranges::find(boxes, u"state_configuration"_s, &QWidget::objectName);
        QVERIFY(box != boxes.end() && (*box)->findText(u"by-tag"_s) >= 0);
        (*box)->setFocus();
        QTest::keyClicks(*box, u"by-tag\r"_s);
        press(window(), Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(m_studio->read(u"cfg/builders.yml"_s).contains("state_configuration: by-tag"));
        QVERIFY(m_studio->settle());
        keepPictures(&window(), u"builder-form"_s);
    }

    void expectTaggedAndRecordedVolumes()
    {
        press(window(), Qt::Key_4, Qt::ControlModifier);
        QCOMPARE(m_aws->query(u"str(ec2.describe_volumes()).count('tofu-estate')"_s), u"2"_s);
        QTRY_COMPARE(window().overview()->metaState()->storages()->rowCount(), 2);
    }

    void expectNotice(events::Notice kind)
    {
        const QList<events::Note> notices = review().notices;
        const auto note = std::ranges::find_if(
            notices, [kind](const events::Note &one) { return events::isOfKind(one, kind); });
        QVERIFY(note != notices.end());
        QCOMPARE(terminalWordsIn(withoutCodeMarks(note->advice.sentenceOr(note->message))), QString());
    }

    void simulateTheCloud()
    {
        replaceExampleKeys(m_studio->tree());
        for (const auto &[name, value] : m_aws->variables.asKeyValueRange())
            qputenv(qPrintable(name), value.toUtf8());
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (const QByteArray lacks = missing(); !lacks.isEmpty())
            QSKIP(lacks.constData());
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
    }

    void init()
    {
        m_studio = std::make_unique<Studio>();
        m_studio->controller().setSurveying(false);
        m_studio->controller().setCommandLine(environment("CSIS_PROGRAM"));
        m_studio->write(u"instances/instances.yaml"_s, "instances: []\n");
        m_studio->write(
            u"storages/storages.yaml"_s,
            "storages:\n  - {name: results, groups: [research]}\n  - {name: scratch, groups: [research]}\n");
        m_aws = std::make_unique<RunningSandbox>(m_studio->tree());
        QVERIFY(m_aws->endpoint().startsWith("http://127.0.0.1:"_L1));
    }

    void cleanup()
    {
        for (const QString &name : m_aws->variables.keys()) {
            if (m_environment.contains(name))
                qputenv(qPrintable(name), m_environment.value(name).toUtf8());
            else
                qunsetenv(qPrintable(name));
        }
        m_aws.reset();
        m_studio.reset();
    }

    void thePreviewComparesWithTheLastSandboxRun()
    {
        QVERIFY(m_studio->open());
        activate(window());
        click(window(), u"All files"_s);
        const preview::PreviewView *view = window().editPage()->preview();
        const auto differing = [view] {
            QStringList paths;
            for (const preview::PreviewFile &file : view->model()->files()) {
                if (file.path.endsWith(".tf"_L1) && file.state != preview::FileState::Same)
                    paths.append(file.path);
            }
            return paths;
        };
        QTRY_VERIFY(!differing().isEmpty());
        const QStringList forTheCloud = differing();
        press(window(), Qt::Key_F5);
        awaitStatus(Status::DryRunPassed);
        press(window(), Qt::Key_1, Qt::ControlModifier);
        QTRY_COMPARE(differing(), QStringList());
        QVERIFY(edit(m_studio->path(u"cfg/builders.yml"_s), "size: 20", "size: 30"));
        QTRY_COMPARE(differing().size(), 2); // one file for each volume
        QVERIFY(differing().contains(view->currentPath()));
        keepPictures(&window(), u"preview-sandbox"_s);
        window().workspace()->setTarget(run::Target::Cloud);
        QTRY_COMPARE(differing(), forTheCloud);
        QVERIFY(view->currentPath().startsWith("generated/"_L1));
    }

    void confirmRemovals()
    {
        QVERIFY(edit(m_studio->path(u"cfg/_config.yml"_s), "\nconfig:\n",
                     "\nconfig:\n  explicit_removal: false\n"));
        QVERIFY(m_studio->open());
        planAndApply(Status::AwaitingApproval);
        approve();
        m_studio->write(u"storages/storages.yaml"_s, "storages: []\n");
        QTRY_VERIFY(window().workspace()->configuration()->storages.isEmpty());
        planAndApply(Status::Blocked);
        click(window(), u"Confirm the removals"_s);
        awaitStatus(Status::AwaitingApproval);
        QCOMPARE(volumeSizes(), u"[20, 20]"_s);
        QVERIFY(!button(window(), u"Apply"_s)->isEnabled());
        QTest::keyClicks(window().focusWidget(), u"results scratch"_s);
        approve();
        QCOMPARE(volumeSizes(), u"[]"_s);
    }

    void applyAStatelessBuilder()
    {
        m_studio->write(u"instances/instances.yaml"_s,
                        "instances:\n  - {name: analysis, image: workbench, storages: [{name: results, "
                        "mount_point: /mnt/results}]}\n");
        QVERIFY(m_studio->open());
        makeTheDisksStateless();
        planAndApply(Status::AwaitingApproval);
        QCOMPARE(review().items.size(), 2);
        keepPictures(&window(), u"builder-review"_s);
        approve();
        keepPictures(&window(), u"builder-applied"_s);
        QCOMPARE(review().resources.size(), 3);
        planAndApply(Status::NoChanges);
        keepPictures(&window(), u"builder-unchanged"_s);
        expectTaggedAndRecordedVolumes();
        keepPictures(&window(), u"builder-state"_s);
        QVERIFY2(review().drift.isEmpty(), qPrintable(runreview::ReviewText::markdown(review())));
    }

    void migrateToStatelessFromTheQuickFix()
    {
        simulateTheCloud();
        QVERIFY(m_studio->open(run::Target::Cloud));
        planAndApply(Status::AwaitingApproval);
        approve();
        QVERIFY(m_studio->settle());
        makeTheDisksStateless();
        const QList<Diagnostic> problems = m_studio->session().verdict()->diagnostics;
        const auto moved = std::ranges::find(problems, u"state.moved"_s, &Diagnostic::id);
        QVERIFY(moved != problems.end());
        window().workspace()->jump(moved->where);
        acceptQuickFix(*m_studio);
        CSIS_SHOWS(window(), u"Only ownership tags change"_s);
        click(window(), u"Migrate state"_s);
        awaitStatus(Status::AwaitingApproval);
        keepPictures(&window(), u"builder-migration"_s);
        approve();
        expectTaggedAndRecordedVolumes();
        const QTableWidget *locations = window().overview()->metaState()->table(u"locations"_s);
        QTRY_COMPARE(locations->findItems(u"stateless://"_s, Qt::MatchStartsWith).size(), 1);
        QCOMPARE(volumeSizes(), u"[20, 20]"_s);
    }

    void theReadmeProjectTakesOneReview()
    {
        m_aws.reset();
        QVERIFY(QDir(m_studio->tree()).removeRecursively() && QDir().mkpath(m_studio->tree()));
        const QByteArray key =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG";
        const QString readme = QString::fromUtf8(fileBytes(sourceDir() + u"/README.md"_s));
        m_studio->write(u"csis.yaml"_s, readme.section(u"```yaml\n"_s, 1)
                                            .section(u"```"_s, 0, 0)
                                            .toUtf8()
                                            .replace("ssh-ed25519 AAAA…", key));
        m_aws = std::make_unique<RunningSandbox>(m_studio->tree());
        QVERIFY(m_aws->endpoint().startsWith("http://127.0.0.1:"_L1));
        simulateTheCloud();
        m_aws->query(u"[iam.remove_role_from_instance_profile(InstanceProfileName=p['InstanceProfileName'], "
                     u"RoleName=r['RoleName']) for p in iam.list_instance_profiles()['InstanceProfiles'] for "
                     u"r in p['Roles']], "
                     "[iam.delete_instance_profile(InstanceProfileName=p['InstanceProfileName']) for p in "
                     "iam.list_instance_profiles()['InstanceProfiles']], "
                     "[iam.delete_role(RoleName=r['RoleName']) for r in iam.list_roles()['Roles']]"_s);
        QCOMPARE(
            m_aws->query(u"iam.list_roles()['Roles'] + iam.list_instance_profiles()['InstanceProfiles']"_s),
            u"[]"_s);
        QVERIFY(m_studio->open(run::Target::Cloud));

        planAndApply(Status::AwaitingApproval);
        CSIS_SHOWS(window(), u"adds the bucket lab-123456789012-us-east-2-state"_s);
        keepPictures(&window(), u"first-cloud-review"_s);
        for (const Diagnostic &problem : m_studio->session().verdict()->diagnostics)
            QVERIFY2(problem.severity != Severity::Error, qPrintable(problem.id + u' ' + problem.message));
        approve();
        expectNotice(events::Notice::LimitsUnchecked);
        expectNotice(events::Notice::AccountIdAdded);
        CSIS_SHOWS(window(), u"Connect to web"_s);
        keepPictures(&window(), u"first-cloud-result"_s);
        click(window(), u"Connect to gpu"_s);
        QTRY_VERIFY(QApplication::activeModalWidget());
        CSIS_SHOWS(*QApplication::activeModalWidget(), u"Open terminal"_s);
        QApplication::activeModalWidget()->close();

        // Another checkout applies an edit, and only the edit arrives here.
        QVERIFY(edit(m_studio->path(u"csis.yaml"_s), "size: 500 GiB", "size: 600 GiB"));
        const QTemporaryDir other;
        QCOMPARE(runCommand(u"cp"_s, {u"-r"_s, u"csis.yaml"_s, u"tfmodules"_s, u"meta-state"_s, other.path()},
                            m_studio->tree())
                     .exit,
                 0);
        const Printed applied = runProgram({u"apply"_s, u"--yes"_s}, other.path());
        QVERIFY2(applied.exit == 0, qPrintable(applied.all()));
        const QByteArray records = m_studio->read(u"meta-state/resources.yaml"_s);
        // Only this process is in Qt's test mode, and `status` has to share its cache.
        qputenv("XDG_CACHE_HOME",
                QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation).toUtf8());
        m_aws->variables.insert(u"XDG_CACHE_HOME"_s, qEnvironmentVariable("XDG_CACHE_HOME")); // for cleanup()
        Q_EMIT window().workspace()->rescanAsked();
        QTRY_COMPARE(window().workspace()->configuration()->storage(u"data"_s)->size.value_or(0), 600);
        window().overview()->schedule()->invalidate(); // as after two minutes
        QTRY_VERIFY_WITH_TIMEOUT(window().workspace()->verdict()->pending.items.isEmpty(), runTimeout);
        QCOMPARE(m_studio->read(u"meta-state/resources.yaml"_s), records);

        qputenv("AWS_ENDPOINT_URL_S3", "http://127.0.0.1:1");
        qputenv("AWS_MAX_ATTEMPTS", "1");
        const auto restore = qScopeGuard(
            [] { std::ranges::for_each(std::array{"AWS_ENDPOINT_URL_S3", "AWS_MAX_ATTEMPTS"}, qunsetenv); });
        window().overview()->schedule()->invalidate();
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(window()).contains(u"when the backend was last read"_s),
                                 runTimeout);
        QVERIFY(window().workspace()->verdict()->pending.items.isEmpty());
        keepPictures(&window(), u"backend-unread"_s);
    }

    void prepareTheAccount()
    {
        simulateTheCloud();
        QVERIFY(edit(m_studio->path(u"cfg/aws.yml"_s), "type: local", "type: s3"));
        QVERIFY(edit(m_studio->path(u"cfg/aws.yml"_s), "path: state",
                     "bucket: team-state\n    key: states\n    region: us-east-2\n    profile: quickstart"));
        m_aws->query(u"[ec2.modify_vpc_attribute(VpcId=v['VpcId'], EnableDnsHostnames={'Value': True}) "
                     "for v in ec2.describe_vpcs()['Vpcs']]"_s);
        QVERIFY(m_studio->open(run::Target::Cloud));
        const QString exists =
            u"'team-state' in str(boto3.client('s3', endpoint_url='%1').list_buckets())"_s.arg(
                m_aws->endpoint());
        runFromPalette(*m_studio, u"Prepare the AWS account"_s);
        awaitStatus(Status::AwaitingApproval);
        CSIS_SHOWS(window(), u"to AWS (account 123456789012 · us-east-2)?"_s);
        CSIS_SHOWS(window(), u"Create State bucket team-state"_s);
        keepPictures(&window(), u"prepare-account"_s);
        QCOMPARE(m_aws->query(exists), u"False"_s);
        click(window(), u"Apply"_s);
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(window()).contains(u"Creating…"_s), runTimeout);
        keepPictures(&window(), u"prepare-account-applying"_s);
        QTRY_COMPARE_WITH_TIMEOUT(review().status, Status::Applied, runTimeout);
        QCOMPARE(m_aws->query(exists), u"True"_s);
        expectNotice(events::Notice::Preparation);
        QTRY_VERIFY(window().runsPage()->view()->history()->list()->topLevelItem(0)->text(0).startsWith(
            u"Account preparation"_s));
    }
};

CSIS_WIDGET_TEST_MAIN(TestProjectFlows)
#include "tst_projectflows.moc"
