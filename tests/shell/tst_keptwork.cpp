// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"

#include <QTextBlock>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// Nothing that the user typed is lost, or reaches another item or project.
class TestKeptWork : public QObject
{
    Q_OBJECT

    std::unique_ptr<Studio> m_studio;
    const QString m_file = u"csis.yaml"_s;
    const model::ItemRef m_web{u"instances"_s, u"web"_s};

    shell::MainWindow &window() { return m_studio->window(); }
    QString messages() { return window().workspace()->messages()->text(); }
    editor::YamlEditor *editor() { return window().tabs()->currentView()->editor(); }

    void typeLine(const QString &line)
    {
        editor()->goTo(0);
        editor()->setFocus();
        editor()->insertPlainText(line + u'\n');
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
    }

    void init()
    {
        m_studio = std::make_unique<Studio>(u"lab"_s);
        m_studio->playScript("until [ -e finished ]; do sleep 0.1; done\nexit $(cat code)\n");
        openActive(*m_studio);
    }

    void cleanup() { m_studio.reset(); }

    void aClickHitsItsItemWhileAValueIsTyped()
    {
        setField(*m_studio, u"root_volume_size"_s, u"55"_s);
        choose(*m_studio, {u"instances"_s, u"analysis"_s});
        press(window(), Qt::Key_Delete);
        QVERIFY(sheetOf(*m_studio));
        QCOMPARE(sheetOf(*m_studio)->windowTitle(), u"Delete instance analysis");
        QVERIFY(editor()->textCursor().block().text().endsWith("name: analysis"_L1));
        QCOMPARE(window().workspace()->configuration()->item(m_web)->node.find(u"root_volume_size").text(),
                 u"55");
    }

    void aTypedValueSurvivesAnItemInsertedAbove()
    {
        setField(*m_studio, u"root_volume_size"_s, u"55"_s);
        m_studio->write(m_file,
                        m_studio->read(m_file).replace("instances:\n", "instances:\n  - name: first\n"));
        QTRY_VERIFY(window().workspace()->configuration()->instance(u"first"_s));
        QVERIFY(m_studio->settle());
        press(window(), Qt::Key_Return);
        QTRY_COMPARE(
            window().workspace()->configuration()->item(m_web)->node.find(u"root_volume_size").text(), u"55");
    }

    void aTypedNameIsAskedAboutBeforeClosing()
    {
        setField(*m_studio, u"name"_s, u"site"_s);
        press(window(), Qt::Key_Q, Qt::ControlModifier);
        QVERIFY(sheetOf(*m_studio) && window().isVisible());
        CSIS_SHOWS(*sheetOf(*m_studio), u"name: site"_s);
    }

    void closingAfterARunWaitsForDialogsAndSuccess()
    {
        window().askClose = [](const shell::CloseQuestion &) {
            return shell::CloseAnswer::CloseWhenFinished;
        };
        for (const bool fails : {true, false}) {
            QFile::remove(m_studio->path(u"finished"_s));
            m_studio->write(u"code"_s, fails ? "1" : "0");
            press(window(), Qt::Key_F5);
            QTRY_VERIFY(m_studio->controller().runner()->isRunning());
            window().close();
            runFromPalette(*m_studio, u"Close project"_s);
            QVERIFY(messages().contains("A run is active"_L1) && button(window(), u"Stay open"_s));
            if (!fails)
                startAdding(*m_studio, u"user"_s, {{u"name"_s, u"typed"_s}});
            m_studio->write(u"finished"_s, {});
            QTRY_VERIFY(messages().contains(fails ? "did not succeed"_L1 : "a dialog was open"_L1));
            QVERIFY(window().isVisible() && !button(window(), u"Stay open"_s));
        }
    }

    void aMovedFolderIsLocated()
    {
        const QString moved = m_studio->tree() + u"-moved"_s;
        QVERIFY(QDir().rename(m_studio->tree(), moved));
        window().workspace()->setTarget(run::Target::Cloud);
        QTRY_VERIFY(window().workspace()->validated());
        typeLine(u"# kept"_s);
        press(window(), Qt::Key_S, Qt::ControlModifier);
        window().askFolder = [&](const QString &) { return QFileInfo(moved).path(); };
        click(window(), u"Locate…"_s);
        CSIS_SHOWS(window(), u"There is no project in"_s);
        window().askFolder = [&](const QString &) { return QString(moved); };
        click(window(), u"Locate…"_s);
        QTRY_COMPARE(messages(), QString());
        press(window(), Qt::Key_S, Qt::ControlModifier);
        QTRY_VERIFY(fileBytes(moved + u'/' + m_file).startsWith("# kept"));
        QCOMPARE(window().workspace()->root(), moved);
        QVERIFY(!QFile::exists(m_studio->tree()));
    }

    void anOverlayStaysWithItsProject()
    {
        m_studio->write(u"o.yaml"_s, "instances:\n- {name: web, machine_type: t3.nano}\n");
        window().workspace()->setOverlays({u"o.yaml"_s});
        QTRY_COMPARE(window().workspace()->configuration()->instance(u"web"_s)->machineType, u"t3.nano");
        const Studio other(u"minimal"_s);
        Q_EMIT window().openAsked(other.tree());
        QTRY_VERIFY(window().workspace()->root() == other.tree() && m_studio->settle());
        QCOMPARE(m_studio->session().verdict()->count(Severity::Error), 0);

        Q_EMIT window().openAsked(QFileInfo(other.tree()).path());
        CSIS_SHOWS(window(), u"There is no project in"_s);
        QVERIFY(window().workspace()->root().isEmpty());
    }

    void theStateReportIsNotTheUsersFile()
    {
        const QString report = u"generated/state-report.json"_s;
        QVERIFY(writeBytes(m_studio->path(u".csis/sandbox/"_s + report), "{}"));
        m_studio->session().rescan();
        QTRY_VERIFY(m_studio->session().hasFile(report));
        QCOMPARE(window().workspace()->files(), QStringList{m_file});
    }

    void aReviewWithErrorsSaysWhyUntilTheNextEdit()
    {
        typeLine(u"colour: red"_s);
        press(window(), Qt::Key_F5, Qt::ControlModifier);
        QTRY_COMPARE(messages(), u"Fix the errors in the project first.");
        QVERIFY(window().editPage()->problems()->isVisible());
        typeLine(u"# more"_s);
        QTRY_COMPARE(messages(), QString());
        press(window(), Qt::Key_W, Qt::ControlModifier);
        click(window(), u"Discard"_s);
        QTRY_COMPARE(window().tabs()->count(), 0);
    }

    void anAddDialogRefusesWhatCannotWork()
    {
        shell::EditSheet *sheet = startAdding(*m_studio, u"instance"_s,
                                              {{u"machine_type"_s, u"GPU"_s}, {u"+storages"_s, u"data"_s}});
        CSIS_SHOWS(*sheet, u"data is already on analysis"_s);
        QVERIFY(control<QLabel>(*sheet, u"+storages-problems"_s) &&
                control<QLabel>(*sheet, u"machine_type-problems"_s));
        QVERIFY(!sheet->applyButton()->isEnabled());
        keepPictures(sheet, u"add-refused"_s);
    }

    void theFormTakesScriptsAndSeveralPackages()
    {
        showForm(*m_studio);
        window().editPage()->form()->focusField(u"packages"_s);
        press(window(), Qt::Key_End);
        QTest::keyClicks(window().focusWidget(), u", vim, jq"_s);
        press(window(), Qt::Key_Return);
        QTRY_VERIFY(editor()->toPlainText().contains("[git, vim, jq]"_L1));
        for (const QString &script : {u"one\ntwo\n"_s, u"one\n  three: #\n"_s}) {
            QVERIFY(m_studio->settle());
            window().editPage()->form()->focusField(u"userdata"_s);
            auto *text = control<QPlainTextEdit>(window(), u"userdata"_s);
            QVERIFY(text);
            text->selectAll();
            text->insertPlainText(script);
            press(window(), Qt::Key_S, Qt::ControlModifier);
            QTRY_COMPARE(window().workspace()->configuration()->instance(u"web"_s)->userdata, script);
        }
    }

    void findFollowsTheTyping()
    {
        editor()->setFocus();
        press(window(), Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(window().focusWidget(), u"scrat"_s);
        QCOMPARE(editor()->textCursor().selectedText(), u"scrat");
        press(window(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(window().focusWidget(), u"^"_s);
        click(window(), u".*"_s);
        CSIS_SHOWS(window(), u"%1 matches"_s.arg(m_studio->read(m_file).count('\n')));
    }
};

CSIS_WIDGET_TEST_MAIN(TestKeptWork)
#include "tst_keptwork.moc"
