// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Root modules and the run configuration, in a project in separate files. OpenTofu and AWS are simulated.
#include "app/studio/languages.h"
#include "core/base/remedies.h"
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/lab.h"
#include "tests/simulation/setups.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/editpage/rootpanel.h"
#include "widgets/runspage/runconfigurationdialog.h"

#include <QClipboard>
#include <QDirIterator>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class TestWorkbench : public QObject
{
    Q_OBJECT

    using Status = runreview::Review::Status;

    static model::ItemRef disks() { return {u"storage_builders"_s, u"disks"_s}; }
    static shell::RootPanel *panelOf(Studio &studio)
    {
        return studio.window().editPage()->hcl()->rootPanel();
    }

    static void settle(Studio &studio)
    {
        QVERIFY(studio.settle());
        QTRY_VERIFY(panelOf(studio)->isSettled());
    }

    static void open(Studio &studio, const SimulatedProject &project)
    {
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        studio.controller().open(project.request.root);
        QTRY_COMPARE(studio.window().workspace()->root(), project.request.root);
        settle(studio);
        press(studio.window(), Qt::Key_1, Qt::ControlModifier);
    }

    static void showRoot(Studio &studio, const model::ItemRef &builder)
    {
        choose(studio, builder);
        settle(studio);
        QVERIFY(panelOf(studio)->isVisible());
    }

    static QStringList rowsOf(Studio &studio, outline::OutlineGroup group)
    {
        const outline::OutlineModel *model = studio.window().editPage()->outline()->model();
        const QModelIndex parent = model->index(int(group), 0);
        QStringList rows;
        for (int row = 0; row < model->rowCount(parent); ++row)
            rows.append(model->index(row, 0, parent).data(Qt::AccessibleTextRole).toString());
        return rows;
    }

    static QString rootRow(Studio &studio, const QString &name)
    {
        return rowsOf(studio, outline::OutlineGroup::Roots)
            .filter(QRegularExpression(u"^%1,"_s.arg(name)))
            .join(u'\n');
    }

    static void replace(Studio &studio, const QString &file, const QString &before, const QString &after)
    {
        studio.window().workspace()->jump({file, {}});
        editor::YamlEditor *yaml = studio.window().tabs()->currentView()->editor();
        QVERIFY2(yaml->find(before), qPrintable(before));
        yaml->insertPlainText(after);
        settle(studio);
    }

    static QString changedRows(const preview::ListingView *code)
    {
        QStringList rows;
        for (const preview::CodeRow &row : code->rows()) {
            if (row.mark != preview::LineMark::None)
                rows.append((row.mark == preview::LineMark::Removed ? u'-' : u'+') + row.text.simplified());
        }
        return rows.join(u' ');
    }

    static void trigger(Studio &studio, const model::ItemRef &builder, const QString &text)
    {
        const auto entries = shell::RootPanel::actionsFor(studio.window().workspace(), builder);
        const auto entry = std::ranges::find(entries, text, &shell::PaletteEntry::text);
        QVERIFY(entry != entries.end());
        entry->run();
    }

    static void tickRow(const QWidget &dialog, const QString &text)
    {
        for (QListWidget *list : dialog.findChildren<QListWidget *>()) {
            for (QListWidgetItem *row : list->findItems(text, Qt::MatchExactly)) {
                list->setCurrentItem(row);
                QTest::keyClick(list, Qt::Key_Space);
                return;
            }
        }
        QFAIL(qPrintable(text));
    }

    static void compareWithDisk(Studio &studio, const QString &root)
    {
        const shell::ViewsPtr views = studio.window().workspace()->views();
        for (const shell::RootModule &one : views->roots.list) {
            showRoot(studio, one.builder);
            QVERIFY2(!panelOf(studio)->parts().isEmpty(), qPrintable(one.root.name));
            QStringList shown;
            for (const preview::RootListing::Part &part : panelOf(studio)->parts()) {
                shown.append(root + u'/' + part.file.path);
                QCOMPARE(QFile::exists(shown.last()), one.isInRun);
                if (one.isInRun)
                    QCOMPARE(part.file.bytes, fileBytes(shown.last()));
            }
            for (QDirIterator written(QFileInfo(shown.first()).path(), QDir::Files); written.hasNext();)
                QVERIFY2(shown.contains(written.next()), qPrintable(written.filePath()));
        }
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        qputenv("CSIS_CONFIG_IDENTITY", (sourceDir() + u"/tests/data/complete.age-identity"_s).toUtf8());
    }

    void thePreviewIsWhatARunWrites_data()
    {
        using run::Target::Cloud;
        const auto row = [](const char *name, const run::RunConfiguration &configuration, int roots) {
            QTest::newRow(name) << configuration.stored() << roots;
        };
        const QStringList overlay{u"overlays/rehearsal.yaml"_s};
        QTest::addColumn<QVariantMap>("stored");
        QTest::addColumn<int>("roots");
        row("cloud", {.target = Cloud}, 6);
        row("sandbox", {}, 6);
        row("overlay", {.target = Cloud, .overlays = overlay}, 6);
        row("storage", {.target = Cloud, .lifecycles = {u"storage"_s}}, 4);
        row("runtime", {.target = Cloud, .scope = {.runtime = u"aws-oregon"_s}}, 2);
        row("applied runtime", {.overlays = overlay, .scope = {u"aws-ohio"_s, true, {}}}, 4);
        row("builders", {.target = Cloud, .scope = {.builders = {u"shares"_s, u"machines"_s}}}, 2);
    }

    void thePreviewIsWhatARunWrites()
    {
        QFETCH(const QVariantMap, stored);
        QFETCH(const int, roots);
        Studio studio(u"complete"_s);
        studio.playScript({});
        openActive(studio);
        shell::Workspace *workspace = studio.window().workspace();
        workspace->setRunConfiguration(run::RunConfiguration::fromStored(stored));
        settle(studio);
        QCOMPARE(workspace->views()->roots.list.size(), 6);
        QCOMPARE(std::ranges::count(workspace->views()->roots.list, true, &shell::RootModule::isInRun),
                 roots);
        QStringList words = run::runArguments(workspace->runConfiguration().choice(run::Mode::Dry));
        for (const QString &overlay : workspace->runConfiguration().overlays)
            words << u"--overlay"_s << overlay;
        CSIS_ENDS_WITH(runProgram(words << u"--no-tool"_s, studio.tree()), 0);
        compareWithDisk(studio, studio.tree());
    }

    void aRootShowsItsChangesSinceTheApply()
    {
        const SimulatedProject project;
        copyQuickstart(project);
        CSIS_ENDS_WITH(project.apply(), 0);
        Studio studio;
        open(studio, project);
        QCOMPARE(studio.window().workspace()->target(), run::Target::Cloud);
        QCOMPARE(rowsOf(studio, outline::OutlineGroup::Roots)
                     .replaceInStrings(QRegularExpression(u",.*"_s), QString()),
                 u"buckets disks shares machines"_s.split(u' '));
        showRoot(studio, disks());
        CSIS_SHOWS(studio.window(), u"No file has changed."_s);
        CSIS_SHOWS(studio.window(), u"disks.tfstate"_s);

        replace(studio, u"cfg/builders.yml"_s, u"size: 20"_s, u"size: 30"_s);
        QVERIFY(panelOf(studio)->isVisible());
        VERIFY_HAS(rootRow(studio, u"disks"_s), "us-east-2, 2 change");
        VERIFY_HAS(rootRow(studio, u"disks"_s), "affected by your edits");
        QVERIFY(!rootRow(studio, u"shares"_s).contains("edits"_L1));

        // A plan overwrites the generated files, and the comparison must outlive that.
        trigger(studio, disks(), u"Plan only this"_s);
        awaitReview(studio, Status::Planned);
        QCOMPARE(studio.window().runsPage()->review()->review().gates.size(), 1);
        press(studio.window(), Qt::Key_1, Qt::ControlModifier);
        showRoot(studio, disks());
        QCOMPARE(changedRows(panelOf(studio)->code()), u"-size = 20 +size = 30 -size = 20 +size = 30"_s);
        for (const preview::RootListing::Part &part : panelOf(studio)->parts())
            QCOMPARE(part.file.bytes, fileBytes(project.path(part.file.path)));
        QTRY_VERIFY(rootRow(studio, u"disks"_s).contains("passed the gate"_L1));
        studio.window().workspace()->messages()->clear(); // the simulated AWS has no buckets
        QTreeView *tree = studio.window().editPage()->outline()->tree();
        tree->collapse(tree->model()->index(int(outline::OutlineGroup::Users), 0));
        keepPictures(&studio.window(), u"workbench-root"_s);
        QVERIFY(writeBytes(buildDir() + u"/screenshots/page-roots-light.png"_s,
                           fileBytes(buildDir() + u"/pictures/workbench-root-light.png"_s)));

        trigger(studio, disks(), u"Copy the commands"_s);
        QTRY_VERIFY(QGuiApplication::clipboard()->text().contains("gate-plan"_L1));
        CSIS_ENDS_WITH(runCommand(u"bash"_s, {u"-n"_s, u"-c"_s, QGuiApplication::clipboard()->text()}, {}),
                       0);

        choose(studio, {u"runtime_builders"_s, u"aws-ohio"_s});
        settle(studio);
        CSIS_SHOWS(*studio.window().editPage()->hcl(), u": buckets, disks, shares, machines"_s);

        QVERIFY(QDir(project.path(u".csis/applied"_s)).removeRecursively());
        Q_EMIT studio.window().workspace()->rescanAsked();
        showRoot(studio, disks());
        CSIS_SHOWS(studio.window(), u"This checkout has no copy of that apply."_s);
        QCOMPARE(changedRows(panelOf(studio)->code()), QString());
    }

    void everythingFollowsTheRunConfiguration()
    {
        Studio studio(u"complete"_s);
        studio.playScript({});
        openActive(studio);
        shell::Workspace *workspace = studio.window().workspace();
        const QString all = workspace->action(u"run.apply"_s)->text();
        workspace->action(u"run.set-up"_s)->trigger();
        auto *dialog = studio.window().findChild<shell::RunConfigurationDialog *>();
        QVERIFY(dialog);
        tickRow(*dialog, u"overlays/rehearsal.yaml"_s);
        tickRow(*dialog, u"disks-oregon"_s);
        settle(studio);
        QCOMPARE(dialog->findChild<QLabel *>(u"command"_s)->text(),
                 u"cs-image-system --overlay overlays/rehearsal.yaml apply --only-builder disks-oregon "
                 "--target sandbox"_s);
        QTest::keyClicks(dialog->findChild<QLineEdit *>(), u"Trial"_s);
        click(*dialog, u"Save"_s);
        keepPictures(dialog, u"workbench-configuration"_s);
        dialog->close();

        const run::RunConfiguration trial = workspace->runConfiguration();
        QVERIFY(button(studio.window(), u"Sandbox · disks-oregon only · rehearsal.yaml"_s));
        VERIFY_HAS(studio.window().windowTitle(), "rehearsal.yaml");
        QVERIFY(all != workspace->action(u"run.apply"_s)->text());
        QCOMPARE(workspace->action(u"run.apply"_s)->text(), u"&Review 1 change"_s);
        VERIFY_HAS(rootRow(studio, u"machines"_s), "not in this run");
        VERIFY_HAS(rowsOf(studio, outline::OutlineGroup::Overlays).value(0), "rehearsal.yaml, active");
        choose(studio, {u"instances"_s, u"far"_s});
        settle(studio);
        VERIFY_HAS(QString::fromUtf8(studio.window().editPage()->hcl()->code()->code()), "instance_far");
        CSIS_SHOWS(studio.window(), u"The run configuration leaves this root module out."_s);
        keepPictures(&studio.window(), u"workbench-scope"_s);

        // Only the name is remembered.
        studio.controller().open(studio.tree());
        QTRY_VERIFY(studio.session().isOpen());
        settle(studio);
        QCOMPARE(workspace->runConfiguration(), run::RunConfiguration());
        QCOMPARE(workspace->project()->namedRuns.value(u"Trial"_s), trial);
    }

    void anInactiveOverlayShowsItsErrors()
    {
        Studio studio;
        QVERIFY(writeBytes(studio.path(u"overlays/trial.yaml"_s),
                           "instances:\n  - {name: analysis, image: absent}\n"));
        openActive(studio);
        QTRY_COMPARE(rowsOf(studio, outline::OutlineGroup::Overlays),
                     QStringList{u"trial.yaml, has errors"_s});
        QVERIFY(button(studio.window(), u"1 error"_s));
        QVERIFY(studio.window().workspace()->verdict()->emitted);
    }

    void aRootThatIsHeldBackCanBeAppliedOnce()
    {
        const SimulatedProject project;
        copyQuickstart(project);
        project.edit("  apply_storage: true\n  apply_instances: true\n", "", u"cfg/_config.yml"_s);
        Studio studio;
        open(studio, project);
        QCOMPARE(studio.window().workspace()->target(), run::Target::Sandbox);
        studio.window().workspace()->setTarget(run::Target::Cloud);
        showRoot(studio, disks());
        CSIS_SHOWS(studio.window(), u"Only planned, because config.apply_storage does not allow it"_s);

        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        const shell::RunsPage *page = studio.window().runsPage();
        QTRY_VERIFY_WITH_TIMEOUT(page->current()->state().finished && !page->current()->state().isActive(),
                                 120'000);
        QVERIFY2(page->review()->review().blocks.isEmpty(), qPrintable(visibleText(studio.window())));
        CSIS_SHOWS(studio.window(), u"The root module disks is not applied"_s);
        CSIS_SHOWS(studio.window(), u"The root module machines is not applied"_s);
        keepPictures(&studio.window(), u"workbench-held-back"_s);
        click(studio.window(), u"Edit apply_storage"_s);
        QTRY_COMPARE(studio.window().tabs()->currentFile(), u"cfg/_config.yml"_s);

        studio.window().workspace()->action(u"run.review"_s)->trigger();
        click(studio.window(), u"Apply aws-ohio once"_s);
        awaitReview(studio, Status::AwaitingApproval);
        click(studio.window(), u"Apply"_s);
        awaitReview(studio, Status::Applied);
        QCOMPARE(project.validate().pending.items.size(), 0);
        QCOMPARE(studio.window().workspace()->runConfiguration().scope, run::RunScope());
    }

    void aRemedyWorksWhileAnOverlayIsActive()
    {
        const SimulatedProject project;
        copyQuickstart(project);
        QVERIFY(writeBytes(project.path(u"overlays/trial.yaml"_s), "instances: []\n"));
        Studio studio;
        open(studio, project);
        studio.window().workspace()->setOverlays({u"overlays/trial.yaml"_s});
        settle(studio);
        Q_EMIT studio.window().workspace()->remedyAsked(Remedies::remove(u"storages"_s, u"scratch"_s));
        click(studio.window(), u"Edit the project"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!fileBytes(project.path(u"storages/storages.yaml"_s)).contains("scratch"),
                                 20'000);
    }

    void aBuilderScopeAppliesNothingElse()
    {
        const SimulatedProject project;
        copyQuickstart(project);
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("size: 20", "size: 30", u"cfg/builders.yml"_s);
        project.edit("ia_days: 30", "ia_days: 60", u"storages/storages.yaml"_s);
        CSIS_ENDS_WITH(project.command("apply --yes --no-readiness-check --only-builder shares"), 0);
        QStringList left;
        for (const pending::Pending &item : project.validate().pending.items)
            left.append(item.name);
        QCOMPARE(left.join(u' '), u"results scratch analysis"_s); // which mounts one of them
        QVERIFY(!QDir(project.path(u"generated/storage/disks/storage-generation"_s)).isEmpty());
        VERIFY_HAS(project.command("plan --only-builder disk").err, "no builder is called 'disk'");
        const Printed elsewhere =
            project.command("plan storage --no-readiness-check --only-builder machines");
        CSIS_ENDS_WITH(elsewhere, 1);
        VERIFY_HAS(elsewhere.all(), "has no root module in this run");
    }

    void aDifferenceIsRedAndGreen()
    {
        Studio studio;
        openActive(studio);
        studio.window().workspace()->setTarget(run::Target::Cloud);
        CSIS_ENDS_WITH(runProgram({u"generate"_s, u"--no-tool"_s}, studio.tree()), 0);
        Q_EMIT studio.window().workspace()->rescanAsked();
        choose(studio, {u"storages"_s, u"scratch"_s});
        replace(studio, studio.firstFile(u"storages"_s), u"\"no\""_s, u"never"_s);
        click(studio.window(), u"All files"_s);
        const preview::PreviewView *files = studio.window().editPage()->preview();
        for (QComboBox *box : files->findChildren<QComboBox *>())
            box->setCurrentText(u"Difference"_s);
        QTRY_COMPARE(files->code()->marks().count(preview::LineMark::Removed), 1);
        QCOMPARE(files->code()->marks().count(preview::LineMark::Added), 1);
        keepPictures(&studio.window(), u"workbench-difference"_s);
    }

    void oneFileHasNoRootModulesInItsOutline()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        QVERIFY(!studio.window().workspace()->views()->roots.list.isEmpty());
        QVERIFY(studio.window().editPage()->outline()->tree()->isRowHidden(0, {}));
        QVERIFY(button(studio.window(), u"Sandbox, no real cloud"_s));
    }
};

CSIS_WIDGET_TEST_MAIN(TestWorkbench)
#include "tst_workbench.moc"
