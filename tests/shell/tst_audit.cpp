// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/csv.h"
#include "core/people/csvreader.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/setups.h"
#include "tests/support/testmain.h"
#include "widgets/overview/switchchecklist.h"
#include "widgets/statepage/applyhistorywindow.h"

#include <QComboBox>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTableWidget>
#include <QTreeWidget>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// The history, the meta-state view and the switch from the Python program, in a project of separate files.
/// OpenTofu and AWS are simulated.
class TestAudit : public QObject
{
    Q_OBJECT

    static constexpr auto pythonJournal =
        "runs:\n- {run: 2026_03_04t10_00_00_000000, requested: [storage, instance-image], dry_run: false, "
        "ok: "
        "true, apply: {storage: executed, instance-image: executed}, error: null}\n";

    std::optional<SimulatedProject> m_project;
    std::optional<Studio> m_studio;

    shell::MainWindow &window() { return m_studio->window(); }

    void open()
    {
        m_studio.emplace().controller().setCommandLine(environment("CSIS_PROGRAM"));
        m_studio->controller().setSurveying(false);
        m_studio->controller().show();
        m_studio->controller().open(m_project->request.root);
        QTRY_VERIFY(window().overview()->isVisible());
        window().resize(1280, 800);
        activate(window());
        QVERIFY(m_studio->settle());
    }

    QString commit() const
    {
        const QString script = u"git init -q && git add -A && git -c user.name=T -c user.email=t@example.org "
                               u"commit -qm all && git rev-parse --short=12 HEAD"_s;
        return runCommand(u"sh"_s, {u"-c"_s, script}, m_project->request.root).out.trimmed();
    }

    QString nextStep() const
    {
        return m_project->command("status")
            .out.section(u"Switch from the Python program, "_s, 1)
            .simplified();
    }

    // The Python program writes none of this.
    void forgetOwnRecords() const
    {
        QVERIFY(QFile::remove(m_project->path(u"meta-state/applied.yaml"_s)));
        QVERIFY(writeBytes(m_project->path(u"meta-state/runs.yaml"_s), pythonJournal));
        for (const QFileInfo &file : QDir(m_project->path(u"state"_s)).entryInfoList({u"*.tfstate"_s})) {
            QJsonObject state = QJsonDocument::fromJson(fileBytes(file.filePath())).object();
            QJsonArray resources;
            for (const QJsonValue one : state.value(u"resources").toArray()) {
                if (one[u"type"] != "terraform_data"_L1)
                    resources.append(one);
            }
            state.insert(u"resources", resources);
            QVERIFY(writeBytes(file.filePath(), QJsonDocument(state).toJson()));
        }
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void init()
    {
        copyQuickstart(m_project.emplace());
        CSIS_ENDS_WITH(m_project->apply(), 0);
    }

    void cleanup()
    {
        m_studio.reset();
        m_project.reset();
    }

    void theHistoryHasTheAppliesOfOthers()
    {
        QCOMPARE(nextStep(), QString());
        const QString overlay = m_project->path(u"overlays/trial.yaml"_s);
        QVERIFY(writeBytes(overlay, "instances:\n  - {name: notebook, machine_type: t3.xlarge}\n"));
        const QString id = commit();
        m_project->request.overlays = {overlay};
        m_project->request.undeclare = {u"instance:analysis"_s};
        qputenv("CI", "true");
        qputenv("GITHUB_ACTOR", "ann@campus.edu");
        CSIS_ENDS_WITH(m_project->apply(), 0);
        CSIS_ENDS_WITH(m_project->command("public-safe --tree meta-state"), 0);
        // As in a clone that has only the backends' records of these applies.
        QVERIFY(writeBytes(m_project->path(u"meta-state/runs.yaml"_s), pythonJournal));
        QVERIFY(QDir(m_project->path(u".csis/runs"_s)).removeRecursively());

        open();
        window().workspace()->action(u"view.runs"_s)->trigger();
        click(*window().runsPage(), u"History of applies…"_s);
        auto *history = window().findChild<shell::ApplyHistoryWindow *>();
        QVERIFY(history);
        const auto *table = history->findChild<QTreeWidget *>();
        QCOMPARE(table->topLevelItem(table->topLevelItemCount() - 1)->text(1), u"unknown"_s);
        keepPictures(history, u"history"_s);
        const QList<QComboBox *> filters = history->findChildren<QComboBox *>();
        QTest::keyClicks(filters.first(), u"Instance notebook"_s);
        QCOMPARE(table->topLevelItemCount(), 2);
        CSIS_SHOWS(*history, u"The changes of 1 more run"_s);

        QObject::disconnect(window().workspace(), &shell::Workspace::saveBytesAsked, nullptr, nullptr);
        const QSignalSpy saved(window().workspace(), &shell::Workspace::saveBytesAsked);
        click(*history, u"Export…"_s);
        const QList<csv::Row> rows = *csv::read(*csv::decode(saved.first().last().toByteArray()));
        QCOMPARE(rows.size(), 3);
        const QString newest = rows[1].cells.join(u'|');
        for (const QString &part :
             {u"|CI (ann at campus.edu)|"_s, u"|applied|machines|"_s, u"Update notebook (machine_type)"_s,
              u"Delete analysis"_s, u"|%1|"_s.arg(id), u"|overlays/trial.yaml"_s,
              u"--undeclare instance:analysis"_s, u"destroy module.instance_analysis: "_s})
            QVERIFY2(newest.contains(part), qPrintable(part + u" is not in "_s + newest));
        QCOMPARE(csv::write({{u"=1+1"_s, u"a \"b\""_s}}).sliced(3), "\"'=1+1\",\"a \"\"b\"\"\"\r\n"_ba);

        QTest::keyClicks(filters.last(), u"disks"_s);
        QCOMPARE(table->topLevelItemCount(), 0);
    }

    void oneApprovalCoversAnEphemeralInstance()
    {
        using Status = runreview::Review::Status;
        m_project->edit("\ninstances:\n",
                        "\ninstances:\n  - {name: probe, image: workbench, ephemeral: true}\n",
                        u"instances/instances.yaml"_s);
        open();
        window().workspace()->action(u"run.apply"_s)->trigger();
        awaitReview(*m_studio, Status::AwaitingApproval);
        CSIS_SHOWS(window(), u"Launch, verify, remove"_s);
        keepPictures(&window(), u"ephemeral"_s);
        click(*window().findChild<run::ApprovalBar *>(), u"Apply"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!window().runsPage()->current()->state().isActive(), 60'000);
        awaitReview(*m_studio, Status::Applied);
        QVERIFY(!visibleText(window()).contains("destroys data"_L1));
        QTRY_VERIFY(
            window().runsPage()->view()->history()->list()->topLevelItem(0)->text(0).endsWith("applied"_L1));
        keepPictures(&window(), u"ephemeral-done"_s);
    }

    void theMetaStateSaysWhatAnApplyWouldDo()
    {
        m_project->edit("apply_instances: true", "explicit_removal: true", u"cfg/_config.yml"_s);
        const QString instances = u"instances/instances.yaml"_s;
        const QByteArray text = fileBytes(m_project->path(instances));
        QVERIFY(writeBytes(m_project->path(instances), text.first(text.indexOf("  - name: notebook"))));
        m_project->edit("t3.large", "t3.xlarge", instances);
        open();
        clickTab(window(), u"Meta-state"_s);
        shell::StateView *view = window().overview()->metaState();
        QTRY_COMPARE(view->instances()->rowCount(), 2);
        const auto textOf = [view](const QString &id, const QString &name) {
            view->showTable(id);
            view->table(id)->setCurrentItem(view->table(id)->findItems(name, Qt::MatchExactly).value(0));
            return view->mayText();
        };
        QCOMPARE(textOf(u"storages"_s, u"homes"_s),
                 u"Its state matches the configuration. To change it, set “state” to destroyed."_s);
        QCOMPARE(
            textOf(u"instances"_s, u"notebook"_s),
            u"It is no longer declared. No apply removes it until you confirm its deletion. Declare it again "
            u"to keep it, or choose the overlay that declares it."_s);
        const QString changed = textOf(u"instances"_s, u"analysis"_s);
        QVERIFY2(changed.contains("t3.xlarge"_L1) &&
                     changed.contains("waits until config.apply_instances"_L1),
                 qPrintable(changed));
        keepPictures(&window(), u"meta-state"_s);
    }

    void theSwitchFromPythonIsReadFromTheProject()
    {
        forgetOwnRecords();
        const QString settings = u"cfg/_config.yml"_s;
        m_project->edit("  csis_config_tag: true\n", "", settings);
        // What tells the Python program's module from ours is that it has no variable for the accounts.
        const QString variables = m_project->path(u"tfmodules/aws_instance/variables.tf"_s);
        const QByteArray ours = fileBytes(variables);
        QVERIFY(
            writeBytes(variables, QByteArray(ours).replace("variable \"accounts\"", "variable \"other\"")));
        QVERIFY2(nextStep().startsWith("step 1 of 7: Commit the project."_L1), qPrintable(nextStep()));
        commit();

        open();
        const auto *checklist = window().findChild<shell::SwitchChecklist *>();
        CSIS_SHOWS(*checklist, u"step 2 of 7"_s);
        CSIS_SHOWS(*checklist, u"Upgrade the modules…"_s);
        keepPictures(&window(), u"python-switch"_s);
        QCOMPARE(clippedTexts(*checklist), QStringList());
        click(*checklist, u"Add the keys"_s);
        QTRY_VERIFY(!visibleText(*checklist).contains("Add the keys"_L1));
        QVERIFY(window().workspace()->bytes(settings).contains("  csis_config_tag: true\n"));
        Q_EMIT window().workspace()->saveAllAsked();
        QTRY_VERIFY(window().workspace()->unsaved().isEmpty());
        m_studio.reset();

        QVERIFY(writeBytes(variables, ours));
        commit();
        QVERIFY2(nextStep().startsWith("step 4 of 7"_L1), qPrintable(nextStep()));
        CSIS_ENDS_WITH(m_project->plan(), 0);
        QVERIFY2(nextStep().startsWith("step 5 of 7: Apply once"_L1), qPrintable(nextStep()));
        CSIS_ENDS_WITH(m_project->apply(), 0);
        QCOMPARE(nextStep(), QString());
    }
};

CSIS_WIDGET_TEST_MAIN(TestAudit)
#include "tst_audit.moc"
