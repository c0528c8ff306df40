// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "core/desk/reviewtext.h"
#include "tests/shell/userinput.h"
#include "tests/studio/runningsandbox.h"
#include "widgets/preview/previewview.h"
#include "widgets/shell/commanddialog.h"

using namespace csis;
using namespace csis::test;
using Status = desk::Review::Status;

/// Operations on a project with two volumes, with the real command line, OpenTofu and the emulator.
class TestProjectFlows : public QObject
{
    Q_OBJECT
    static constexpr int runTimeout = 600'000;
    std::unique_ptr<Studio> m_studio;
    std::unique_ptr<RunningSandbox> m_aws;

    shell::MainWindow &window() { return m_studio->window(); }
    const desk::Review &review() { return window().runsPage()->review()->review(); }
    QString volumeSizes()
    {
        return m_aws->query(u"[v['Size'] for v in ec2.describe_volumes()['Volumes']]"_s);
    }

    void awaitStatus(Status status)
    {
        const run::RunState &state = window().runsPage()->current()->state();
        QTRY_VERIFY(state.isActive());
        QVERIFY(QTest::qWaitFor([&] { return state.asked || !state.isActive(); }, runTimeout));
        QTRY_VERIFY2(review().status == status && !review().loading,
                     qPrintable(desk::ReviewText::markdown(review())));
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
        m_aws.reset();
        m_studio.reset();
    }

    void thePreviewComparesWithTheLastSandboxRun()
    {
        QVERIFY(m_studio->open());
        activate(window());
        clickTab(window(), u"Preview"_s);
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
        window().runsPage()->setTarget(run::Target::Cloud);
        QTRY_COMPARE(differing(), forTheCloud);
        QVERIFY(view->currentPath().startsWith("generated/"_L1));
    }

    void confirmRemovals()
    {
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

    // The emulator simulates the account. This changes the environment, so it runs last.
    void prepareTheAccount()
    {
        for (const auto &[name, value] : m_aws->variables.asKeyValueRange())
            qputenv(qPrintable(name), value.toUtf8());
        QVERIFY(edit(m_studio->path(u"cfg/aws.yml"_s), "type: local", "type: s3"));
        QVERIFY(edit(m_studio->path(u"cfg/aws.yml"_s), "path: state",
                     "bucket: team-state\n    key: states\n    region: us-east-2"));
        m_aws->query(u"[ec2.modify_vpc_attribute(VpcId=v['VpcId'], EnableDnsHostnames={'Value': True}) "
                     "for v in ec2.describe_vpcs()['Vpcs']]"_s);
        QVERIFY(m_studio->open(run::Target::Cloud));
        const QString exists =
            u"'team-state' in str(boto3.client('s3', endpoint_url='%1').list_buckets())"_s.arg(
                m_aws->endpoint());
        runFromPalette(*m_studio, u"Prepare the AWS account"_s);
        QTRY_VERIFY(window().findChild<shell::CommandDialog *>());
        auto *dialog = window().findChild<shell::CommandDialog *>();
        click(*dialog, u"Plan"_s);
        QTRY_VERIFY_WITH_TIMEOUT(button(*dialog, u"Apply"_s) || dialog->exitCode(), runTimeout);
        QVERIFY2(!dialog->exitCode(), qPrintable(dialog->output().right(900)));
        keepPictures(dialog, u"prepare-account"_s);
        QCOMPARE(m_aws->query(exists), u"False"_s);
        click(*dialog, u"Apply"_s);
        QTRY_VERIFY_WITH_TIMEOUT(dialog->exitCode(), runTimeout);
        QVERIFY2(dialog->exitCode() == 0, qPrintable(dialog->output().right(900)));
        QCOMPARE(m_aws->query(exists), u"True"_s);
    }
};

CSIS_WIDGET_TEST_MAIN(TestProjectFlows)
#include "tst_projectflows.moc"
