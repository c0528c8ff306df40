// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The end of a term in Studio, for a class that is deployed to a simulated AWS.
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/lab.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"
#include "widgets/overview/peopletab.h"
#include "widgets/overview/peopleview.h"

#include <QApplication>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

class TestRemoveUsers : public QObject
{
    Q_OBJECT

    static model::ItemRef student(int number) { return {u"users"_s, u"stud%1"_s.arg(number)}; }

    shell::MainWindow &window() { return m_studio->window(); }
    QStringList users() { return window().workspace()->configuration()->names(u"users"_s); }
    QByteArray text() { return m_studio->session().bytes(u"csis.yaml"_s); }

    void clickInOutline(const model::ItemRef &item, Qt::KeyboardModifiers modifiers,
                        Qt::MouseButton mouseButton = Qt::LeftButton)
    {
        const outline::OutlineView *view = window().editPage()->outline();
        view->tree()->scrollTo(rowOf(view, item));
        const QPoint position = view->tree()->visualRect(rowOf(view, item)).center();
        QTest::mouseClick(view->tree()->viewport(), mouseButton, modifiers, position);
        QVERIFY(m_studio->settle());
        if (mouseButton == Qt::RightButton) {
            QContextMenuEvent event(QContextMenuEvent::Mouse, position, view->tree()->mapToGlobal(position));
            QApplication::sendEvent(view->tree()->viewport(), &event);
        }
    }

    void confirm(const QString &title)
    {
        shell::EditSheet *sheet = sheetOf(*m_studio);
        QVERIFY(sheet);
        QCOMPARE(sheet->applyButton()->text(), title);
        test::apply(sheet);
        activate(window());
        QVERIFY(m_studio->settle());
    }

    void showOverview()
    {
        press(window(), Qt::Key_4, Qt::ControlModifier);
        QVERIFY(m_studio->settle());
    }

private Q_SLOTS:
    void initTestCase()
    {
        look::Look::instance().install(*qApp);
        m_original = "defaults: 2\nid: lab\nregion: us-east-2\nusers:\n  - {name: teacher, admin: true}\n";
        for (int number = 10; number < 40; ++number)
            m_original += "  - {name: stud" + QByteArray::number(number) + "}\n";
        m_original += "instances:\n  - {name: room1}\n  - {name: room2, users: [stud10, stud11]}\n";
        m_project.emplace(m_original);
        CSIS_ENDS_WITH(m_project->apply(), 0);
    }

    void init()
    {
        m_studio.emplace().controller().setCommandLine(qEnvironmentVariable("CSIS_PROGRAM"));
        openActive(*m_studio);
        m_studio->controller().open(m_project->request.root);
        window().workspace()->setTarget(run::Target::Cloud);
        QTRY_VERIFY(window().workspace()->configuration() && users().size() == 31 && m_studio->settle());
        window().workspace()->action(u"view.edit"_s)->trigger();
        QVERIFY(m_studio->settle());
    }

    void cleanup() { m_studio.reset(); }

    void theKeyboardRemovesEveryoneInOneUndoStep()
    {
        choose(*m_studio, student(10));
        for (int number = 11; number < 40; ++number)
            press(window(), Qt::Key_Down, Qt::ShiftModifier);
        QVERIFY(m_studio->settle());
        press(window(), Qt::Key_Delete);
        shell::EditSheet *sheet = sheetOf(*m_studio);
        QVERIFY(sheet);
        VERIFY_HAS(sheet->notesText(), "Their files stay in /home on the storages room1-home and room2-home");
        VERIFY_HAS(sheet->notesText(), "Only administrators keep an account on room2.");
        VERIFY_HAS(visibleText(*sheet), "stud38, stud39");
        keepPictures(sheet, u"remove-users"_s);
        confirm(u"Remove 30 users"_s);
        QCOMPARE(users(), QStringList{u"teacher"_s});
        QVERIFY(text().contains("users: []"));

        press(window(), Qt::Key_0, Qt::ControlModifier);
        press(window(), Qt::Key_Z, Qt::ControlModifier);
        QTRY_COMPARE(text(), m_original);
    }

    void selectingAllSparesTheAdministratorsAndTheInstances()
    {
        choose(*m_studio, student(10));
        press(window(), Qt::Key_A, Qt::ControlModifier);
        press(window(), Qt::Key_Delete);
        shell::EditSheet *sheet = sheetOf(*m_studio);
        QVERIFY(sheet);
        QCOMPARE(sheet->applyButton()->text(), u"Remove 30 users"_s);
        keepPictures(sheet, u"remove-users-administrators"_s);
        press(sheet->findChild<QCheckBox *>());
        VERIFY_HAS(sheet->notesText(), "No administrator is left");
        confirm(u"Remove 31 users"_s);
        QCOMPARE(window().workspace()->configuration()->instances.size(), 2);
    }

    void theMouseSelectsInTheOutline()
    {
        choose(*m_studio, student(12));
        clickInOutline(student(14), Qt::ShiftModifier);
        clickInOutline(student(20), Qt::ControlModifier);
        clickInOutline(student(13), Qt::ControlModifier);
        keepPictures(&window(), u"remove-users-outline"_s);
        clickInOutline(student(14), {}, Qt::RightButton);
        QTRY_VERIFY(qobject_cast<QMenu *>(QApplication::activePopupWidget()));
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QCOMPARE(menu->actions().last()->text(), u"Remove 3 users…"_s);
        menu->setActiveAction(menu->actions().last());
        QTest::keyClick(menu, Qt::Key_Return);
        confirm(u"Remove 3 users"_s);
        QVERIFY(users().contains(student(13).name) && !users().contains(student(20).name));
    }

    void oneUserGetsTheSameAnswer()
    {
        choose(*m_studio, student(12));
        press(window(), Qt::Key_Delete);
        VERIFY_HAS(sheetOf(*m_studio)->notesText(), "Their files stay in /home on the storage room1-home,");
    }

    void theOverviewRemovesTheSelectedPeople()
    {
        shell::PeopleTab *people = window().overview()->people();
        const auto selectFirst = [&] {
            showOverview();
            clickTab(window(), u"People"_s);
            QTRY_COMPARE(people->view()->model()->rowCount(), 31);
            people->reveal(student(10).name);
            people->view()->setFocus();
        };
        selectFirst();
        for (int more = 1; more < 10; ++more)
            press(window(), Qt::Key_Down, Qt::ShiftModifier);
        keepPictures(&window(), u"remove-users-overview"_s);
        click(*people, u"Remove…"_s);
        confirm(u"Remove 10 users"_s);

        // The rows of the removed people stay until the apply.
        selectFirst();
        press(window(), Qt::Key_A, Qt::ControlModifier);
        press(window(), Qt::Key_Delete);
        confirm(u"Remove 20 users"_s);
        QCOMPARE(users(), QStringList{u"teacher"_s});
    }

    void everyKitIsExportedAtOnce()
    {
        const QTemporaryDir folder;
        runFromPalette(*m_studio, u"Export everyone's kits"_s);
        QTRY_VERIFY(window().findChild<shell::CommandDialog *>());
        const auto *dialog = window().findChild<shell::CommandDialog *>();
        QTRY_VERIFY(control<QLineEdit>(*dialog, u"--export"_s));
        QTest::keyClicks(control<QLineEdit>(*dialog, u"--export"_s), folder.path());
        QTRY_VERIFY(button(*dialog, u"Export"_s)->isEnabled());
        finishCommand(*m_studio, u"Export"_s);
        QCOMPARE(QDir(folder.path()).entryList(QDir::Dirs | QDir::NoDotAndDotDot).size(), 31);
        QVERIFY(fileBytes(folder.filePath(u"stud11/ssh_config"_s)).contains("Host room2\n    User stud11"));
    }

private:
    QByteArray m_original;
    std::optional<SimulatedProject> m_project;
    std::optional<Studio> m_studio;
};

CSIS_WIDGET_TEST_MAIN(TestRemoveUsers)
#include "tst_removeusers.moc"
