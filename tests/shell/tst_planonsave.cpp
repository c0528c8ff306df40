// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/shell/userinput.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"

#include <QObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// When Studio starts and cancels a speculative plan, with a simulated command line. The tour runs the real
/// one.
class TestPlanOnSave : public QObject
{
    Q_OBJECT

    static void open(Studio &studio, run::Target target)
    {
        studio.playScript("shift 2\ntrap 'echo cancelled >> commands.txt; exit 130' INT\n"
                          "echo \"$*\" >> commands.txt\nread -r line\n");
        studio.controller().setSurveying(false);
        QVERIFY(studio.open(target));
        activate(studio.window());
        QVERIFY(studio.settle());
    }
    static void editAndSave(Studio &studio, const QString &text = u" "_s)
    {
        press(studio.window(), Qt::Key_0, Qt::ControlModifier);
        press(studio.window(), Qt::Key_End);
        QTest::keyClicks(studio.window().focusWidget(), text);
        press(studio.window(), Qt::Key_S, Qt::ControlModifier);
        QTRY_VERIFY(studio.session().modifiedFiles().isEmpty());
        QVERIFY(studio.settle());
    }
    static QByteArray commands(Studio &studio) { return studio.read(u"commands.txt"_s); }
    static void expectNoPlan(Studio &studio)
    {
        const shell::PlanOnSave *plans = studio.window().editPage()->planOnSave();
        QTRY_VERIFY(!plans->findChild<QTimer *>(Qt::FindDirectChildrenOnly)->isActive());
        QVERIFY(studio.settle());
        QVERIFY(!plans->follower());
        QCOMPARE(commands(studio), QByteArray());
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void theNextSaveAndARealRunCancelThePlan()
    {
        Studio studio;
        open(studio, run::Target::Sandbox);
        editAndSave(studio);
        expectNoPlan(studio);
        clickTab(studio.window(), u"Changes"_s);
        QTRY_COMPARE(commands(studio), "plan --speculative --events - --target sandbox\n");
        editAndSave(studio);
        QTRY_COMPARE(commands(studio).count("--speculative"), 2);
        QTRY_COMPARE(commands(studio).count("cancelled"), 1);
        CSIS_SHOWS(studio.window(), u"Planning the saved files"_s);
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        QTRY_COMPARE(commands(studio).count("cancelled"), 2);
    }

    void theCloudIsPlannedOnlyOnceTheUserTurnsItOn()
    {
        Studio studio;
        open(studio, run::Target::Cloud);
        clickTab(studio.window(), u"Changes"_s);
        editAndSave(studio);
        expectNoPlan(studio);
        QTest::keyClick(button(studio.window(), u"Plan on save"_s), Qt::Key_Space);
        QTRY_COMPARE(commands(studio), "plan --speculative --events - --target cloud\n");

        // It is remembered for this project only.
        const shell::PlanOnSave *plans = studio.window().editPage()->planOnSave();
        const Studio other;
        for (const QString &project : {other.tree(), studio.tree()}) {
            studio.controller().open(project);
            QTRY_COMPARE(studio.window().workspace()->root(), project);
            QCOMPARE(plans->isEnabled(run::Target::Cloud), project == studio.tree());
        }
    }

    void aProjectWithErrorsIsNotPlanned()
    {
        Studio studio;
        open(studio, run::Target::Sandbox);
        clickTab(studio.window(), u"Changes"_s);
        editAndSave(studio, u": :"_s);
        CSIS_SHOWS(studio.window(), u"Fix the errors and save"_s);
        expectNoPlan(studio);
        // The saved file still has the error.
        for (int i = 0; i < 3; ++i)
            press(studio.window(), Qt::Key_Backspace);
        QVERIFY(studio.settle());
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
        expectNoPlan(studio);
    }

    void aFailureIsNotShownAsAPlan()
    {
        Studio studio;
        open(studio, run::Target::Sandbox);
        studio.playScript("echo 'tofu is missing' >&2; exit 1\n");
        clickTab(studio.window(), u"Changes"_s);
        editAndSave(studio);
        CSIS_SHOWS(studio.window(), u"The plan failed."_s);
        QVERIFY(studio.window().editPage()->planOnSave()->view()->lines().join(u' ').contains(
            "tofu is missing"_L1));
    }
};

CSIS_WIDGET_TEST_MAIN(TestPlanOnSave)
#include "tst_planonsave.moc"
