// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Deleting in Studio, the remedies of a blocked run, and the quick fixes of a deployed project.
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"

#include <QApplication>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

class TestRemovals : public QObject
{
    Q_OBJECT

    const QString m_file = u"csis.yaml"_s;

    // Simulates an apply of the volume `data`.
    static void deploy(const Studio &studio, const QByteArray &project = "minimal")
    {
        const QString folder = studio.path(u".csis/sandbox/meta-state/"_s);
        QVERIFY(writeBytes(folder + u"applied.yaml"_s,
                           "roots: {disks: {lineage: a, project: " + project + "}}\n"));
        QVERIFY(writeBytes(folder + u"storage-state.yaml"_s,
                           "storages: {data: {state: active, facts: {builder: disks, type: ebs}}}\n"));
        QVERIFY(writeBytes(folder + u"resources.yaml"_s,
                           "storages: {data: {id: vol-1, root: disks, groups: [team]}}\n"));
    }

    void fixId(Studio &studio) const
    {
        const rules::VerdictPtr verdict = studio.session().verdict();
        const auto problem = std::ranges::find_if(
            verdict->diagnostics, [](const Diagnostic &one) { return one.id.startsWith("project."_L1); });
        QVERIFY(problem != verdict->diagnostics.end());
        studio.window().workspace()->jump(problem->where);
        QTRY_COMPARE(studio.window().tabs()->currentFile(), m_file);
        acceptQuickFix(studio);
        QVERIFY(studio.settle());
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void deleteRecordsTheRequestInOneUndoStep()
    {
        Studio studio(u"minimal"_s);
        deploy(studio);
        openActive(studio);
        const QString before = textOf(studio, m_file);
        choose(studio, {u"storages"_s, u"data"_s});
        press(studio.window(), Qt::Key_Delete);
        shell::EditSheet *sheet = sheetOf(studio);
        QVERIFY(sheet);
        QVERIFY2(sheet->notesText().contains("deletes data (vol-1)"_L1), qPrintable(sheet->notesText()));
        keepPictures(sheet, u"sheet-delete-deployed"_s);
        apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
        QCOMPARE(studio.session().verdict()->loaded.configuration->settings.removed.value(0).id, u"vol-1"_s);
        QTest::keyClick(studio.window().tabs()->openFile(m_file)->editor(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(textOf(studio, m_file), before);
    }

    // The blocked run is simulated; the remedy runs the real CLI.
    void aRemedyEditsTheProject()
    {
        Studio studio(u"minimal"_s);
        deploy(studio);
        const QByteArray text = studio.read(m_file);
        studio.write(m_file, text.first(text.indexOf("storages:")));
        openActive(studio);
        studio.playScript(
            Studio::event(R"("event":"run-started","target":{"kind":"sandbox"},"options":{"dryRun":false})") +
            Studio::event(
                R"("event":"blocked","reason":"missing","message":"data is no longer declared.","remedies":[)"
                R"({"kind":"command","title":"Restore the entry","arguments":["undelete","storage","data"]},)"
                R"({"kind":"command","title":"Delete it","arguments":["remove","storage","data"]}])") +
            Studio::event(R"("event":"run-finished","verdict":"refused","exit":1)"));
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        CSIS_SHOWS(studio.window(), u"no longer declared"_s);
        keepPictures(&studio.window(), u"missing-entry"_s);
        click(studio.window(), u"Restore the entry"_s);
        click(studio.window(), u"Edit the project"_s);
        QTRY_VERIFY(textOf(studio, m_file).contains("name: data"_L1));
        CSIS_SHOWS(studio.window(), u"ready for a new plan"_s);
        keepPictures(&studio.window(), u"missing-entry-restored"_s);
    }

    // Both runs are simulated.
    void theRemedyForAnAccountStartsABootstrap()
    {
        Studio studio(u"minimal"_s);
        openActive(studio);
        studio.window().actions()->action(u"run.cloud"_s)->trigger();
        const QByteArray start =
            R"("event":"run-started","target":{"kind":"cloud"},"options":{"dryRun":false})";
        studio.playScript(
            Studio::event(start) +
            Studio::event(
                R"("event":"blocked","reason":"account","message":"It is not ready.","remedies":[)"
                R"({"kind":"bootstrap","title":"Prepare the account","arguments":["bootstrap"]}])") +
            Studio::event(R"("event":"run-finished","verdict":"refused","exit":1)"));
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        CSIS_SHOWS(studio.window(), u"It is not ready."_s);
        studio.playScript("echo \"$@\" >>'" + studio.path(u"called"_s).toUtf8() + "'\n");
        click(studio.window(), u"Prepare the account"_s);
        QTRY_VERIFY(studio.read(u"called"_s).contains("bootstrap --target cloud --events -"));
    }

    void theQuickFixUpgradesTheDefaults()
    {
        Studio studio(u"minimal"_s);
        deploy(studio);
        const QByteArray text = studio.read(m_file);
        studio.write(m_file, "defaults: 1\nid: minimal\nregion: us-east-1\nusers: [{name: owner}]" +
                                 text.sliced(text.indexOf("\nstorages:")));
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        fixId(studio);
        finishCommand(studio, u"Upgrade"_s);
        QTRY_VERIFY(textOf(studio, m_file).contains("{name: owner, admin: true}"_L1));
        QTRY_COMPARE(studio.session().verdict()->count(Severity::Error), 0);
    }

    void theQuickFixChangesTheIdBack()
    {
        Studio studio(u"minimal"_s);
        deploy(studio, "lab");
        openActive(studio);
        fixId(studio);
        QVERIFY(textOf(studio, m_file).contains("\nid: lab\n"_L1));
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
    }
};

CSIS_WIDGET_TEST_MAIN(TestRemovals)
#include "tst_removals.moc"
