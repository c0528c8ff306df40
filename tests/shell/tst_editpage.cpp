// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/welcome/projectwizard.h"
#include "workers/live/examples.h"

#include <QDataStream>
#include <QDir>
#include <QThreadPool>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// The tabs beside the YAML, and the template picker.
class TestEditPage : public QObject
{
    Q_OBJECT

    static QString tabsOf(Studio &studio)
    {
        QStringList titles;
        for (const QTabBar *bar :
             studio.window().editPage()->findChildren<QTabBar *>(Qt::FindDirectChildrenOnly)) {
            for (int tab = 0; tab < bar->count() && !bar->visibleRegion().isEmpty(); ++tab)
                titles.append(bar->tabText(tab));
        }
        return titles.join(u' ');
    }

    static void retypeSize(Studio &studio, const QString &before, const QString &after)
    {
        editor::YamlEditor *editor = studio.window().tabs()->currentView()->editor();
        editor->goTo(0);
        QVERIFY(editor->find(u"size: "_s + before));
        editor->insertPlainText(u"size: "_s + after);
        QVERIFY(studio.settle());
    }

    /// The layout that version 0.6 stored, with All files in front.
    static QByteArray layoutWithFiveTabs(Studio &studio)
    {
        QMainWindow page;
        page.setCentralWidget(new QWidget);
        QDockWidget *first = nullptr;
        for (const QString &name : {u"preview"_s, u"item"_s, u"effect"_s, u"history"_s, u"files"_s}) {
            auto *dock = new QDockWidget(&page);
            dock->setObjectName(name);
            page.addDockWidget(Qt::RightDockWidgetArea, dock);
            if (first)
                page.tabifyDockWidget(first, dock);
            first = first ? first : dock;
        }
        page.show();
        page.findChild<QDockWidget *>(u"files"_s)->raise();
        QByteArray bytes;
        QDataStream out(&bytes, QIODevice::WriteOnly);
        out.setVersion(QDataStream::Qt_6_8);
        out << quint32(3) << studio.window().saveGeometry() << page.saveState() << QStringList() << QString()
            << false;
        return bytes;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        look::Look::instance().install(*qApp);
    }

    void thereAreThreeTabsAndHistoryOpensOnDemand()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        QTRY_COMPARE(tabsOf(studio), u"HCL Form Changes"_s);
        runFromPalette(studio, u"Show its history"_s);
        CSIS_SHOWS(*studio.window().editPage(), u"Nothing is recorded about it"_s);
        keepPictures(&studio.window(), u"edit-history"_s);
        QTest::mouseClick(studio.window()
                              .findChild<QDockWidget *>(u"history"_s)
                              ->titleBarWidget()
                              ->findChild<QToolButton *>(),
                          Qt::LeftButton);
        QTRY_COMPARE(tabsOf(studio), u"HCL Form Changes"_s);

        studio.window().restoreLayout(layoutWithFiveTabs(studio));
        QTRY_COMPARE(tabsOf(studio), u"HCL Form Changes"_s);
        CSIS_SHOWS(*studio.window().editPage()->hcl(), u"instance_web"_s);
        QTRY_VERIFY(shell::isInView(studio.window().editPage()->hcl()->parentWidget()));
    }

    void allFilesAreOneSwitchAwayAndMadeOnlyInView()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        preview::PreviewView *files = studio.window().editPage()->preview();
        const auto has = [files](const char *text) {
            return std::ranges::any_of(files->model()->files(), [text](const preview::PreviewFile &file) {
                return file.bytes.simplified().contains(text);
            });
        };
        retypeSize(studio, u"100"_s, u"101"_s);
        QVERIFY(files->model()->files().isEmpty());

        click(studio.window(), u"All files"_s);
        QVERIFY(files->isVisible() && !studio.window().editPage()->hcl()->code()->isVisible());
        QVERIFY(has("size = 101"));
        QVERIFY(files->currentPath().endsWith("storage-data.tf"_L1));
        retypeSize(studio, u"101"_s, u"102"_s);
        QTRY_VERIFY(has("size = 102"));
        keepPictures(&studio.window(), u"edit-all-files"_s);

        clickTab(studio.window(), u"Form"_s);
        retypeSize(studio, u"102"_s, u"103"_s);
        files->offerSandbox(true); // as after a run; comparing with it generates the whole project again
        QVERIFY(QThreadPool::globalInstance()->waitForDone());
        QCoreApplication::processEvents();
        QVERIFY(has("size = 102"));
        clickTab(studio.window(), u"HCL"_s);
        QTRY_VERIFY(has("size = 103"));

        press(studio.window(), Qt::Key_3, Qt::AltModifier);
        QVERIFY(!files->isVisible());
        CSIS_SHOWS(*studio.window().editPage()->hcl(), u"size = 103"_s);
        press(studio.window(), Qt::Key_4, Qt::ControlModifier);
        runFromPalette(studio, u"All files"_s);
        QTRY_VERIFY(studio.window().editPage()->showsAllFiles());
        QVERIFY(files->isAncestorOf(studio.window().focusWidget()));
    }

    void theWizardHasEveryTemplate_data()
    {
        QTest::addColumn<QString>("example");
        for (const QString &name : {u"lab"_s, u"standard-aws"_s, u"complete"_s})
            QTest::newRow(qPrintable(name)) << name;
    }

    void theWizardHasEveryTemplate()
    {
        QFETCH(const QString, example);
        const QTemporaryDir folder;
        Studio studio;
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        studio.controller().setSurveying(false);
        studio.controller().show();
        runFromPalette(studio, u"Start from a template"_s);
        QTRY_VERIFY(studio.window().findChild<shell::ProjectWizard *>());
        auto *wizard = studio.window().findChild<shell::ProjectWizard *>();
        QVERIFY(QThreadPool::globalInstance()->waitForDone());
        QCoreApplication::processEvents();
        wizard->findChildren<QRadioButton *>().first()->click();
        wizard->propose({}, u"someone"_s, {});
        click(*wizard, u"Next"_s);
        QTest::keyClicks(wizard->focusWidget(), folder.filePath(u"new"_s));

        QComboBox *templates = wizard->findChildren<QComboBox *>().last();
        QStringList offered;
        for (int row = 0; row < templates->count(); ++row)
            offered.append(templates->itemData(row).toString());
        QVERIFY(std::ranges::is_permutation(offered, live::exampleNames(sourceDir() + u"/examples"_s)));
        QCOMPARE(templates->currentData().toString(), u"minimal"_s);
        for (int row = 0; row < templates->count() && templates->currentData().toString() != example; ++row)
            QTest::keyClick(templates, Qt::Key_Down);
        QCOMPARE(templates->currentData().toString(), example);
        QCOMPARE(visibleText(*wizard).contains("copied as it is"_L1), example == "complete"_L1);
        QCOMPARE(visibleText(*wizard).contains("an example account"_L1), example != "lab"_L1);
        keepPictures(wizard, u"wizard-"_s + example);
        click(*wizard, u"Create project"_s);
        QTRY_COMPARE_WITH_TIMEOUT(studio.window().workspace()->root(), folder.filePath(u"new"_s), 20'000);
        QCOMPARE(QDir(folder.filePath(u"new"_s)).exists(u"cfg"_s), example != "lab"_L1);
        QCOMPARE(studio.window().workspace()->target(), run::Target::Sandbox);
    }
};

CSIS_WIDGET_TEST_MAIN(TestEditPage)
#include "tst_editpage.moc"
