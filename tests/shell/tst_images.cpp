// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/shell/userinput.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"

#include <QDir>
#include <QObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// The Overview's Images tab, with a simulated command line.
class TestImages : public QObject
{
    Q_OBJECT

    static void open(Studio &studio)
    {
        const QString settings = u"cfg/_config.yml"_s;
        studio.write(settings, studio.read(settings).replace("  live_updates: true",
                                                             "  live_updates: true\n  bake_images: true"));
        studio.write(u"images/images.yaml"_s,
                     "images:\n  - name: workbench\n    source_image: debian-13\n    group: research\n"
                     "    runtimes:\n      - image_builder: bake\n");
        QVERIFY(QDir(studio.tree()).mkpath(u".csis/sandbox/meta-state"_s));
        studio.write(
            u".csis/sandbox/meta-state/lineage.yaml"_s,
            "builds:\n- {build_id: ami-0, series: debian-13, runtime: aws-ohio, run: r1, parent: vendor}\n"
            "- {build_id: ami-1, series: workbench, runtime: aws-ohio, run: r1, parent: ami-0}\n"
            "- {build_id: ami-2, series: workbench, runtime: aws-ohio, run: r2, parent: ami-0, simulated: "
            "true}\n");
        studio.write(u".csis/sandbox/meta-state/pins.yaml"_s,
                     "instances: {analysis: ami-1, notebook: ami-2}\n");
        studio.playScript("shift 2\necho \"$*\" > command.txt\n");
        studio.controller().setSurveying(false);
        QVERIFY(studio.open());
        activate(studio.window());
        press(studio.window(), Qt::Key_4, Qt::ControlModifier);
        clickTab(studio.window(), u"Images"_s);
        QTRY_COMPARE(studio.window().overview()->images()->tree()->topLevelItemCount(), 2);
    }
    static QTreeWidgetItem *clickRow(Studio &studio, const QString &text)
    {
        const QTreeWidget *tree = studio.window().overview()->images()->tree();
        QTreeWidgetItem *row = tree->findItems(text, Qt::MatchExactly | Qt::MatchRecursive).value(0);
        QTest::mouseClick(tree->viewport(), Qt::LeftButton, {}, tree->visualItemRect(row).center());
        return row;
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void anInstanceOnAnOlderBuildCanBeUpgraded()
    {
        Studio studio;
        open(studio);
        QCOMPARE(clickRow(studio, u"ami-2"_s)->text(1), u"ami-0"_s);
        QVERIFY(clickRow(studio, u"ami-2"_s)->text(3).contains("simulated"_L1));
        QCOMPARE(clickRow(studio, u"notebook"_s)->text(3), u"up to date"_s);
        QVERIFY(!button(studio.window(), u"Upgrade to another build…"_s)->isEnabled());
        QCOMPARE(clickRow(studio, u"analysis"_s)->text(3), u"behind"_s);
        keepPictures(&studio.window(), u"images"_s);
        click(studio.window(), u"Upgrade to another build…"_s);
        QVERIFY(sheetOf(studio));
        QCOMPARE(sheetOf(studio)->findChild<QComboBox *>()->currentText(), u"ami-2"_s);
    }

    void anInstanceOnTheStockImageIsBehind()
    {
        Studio studio;
        open(studio);
        studio.write(u".csis/sandbox/meta-state/pins.yaml"_s, "instances: {analysis: ami-stock}\n");
        studio.session().rescan();
        const QTreeWidget *tree = studio.window().overview()->images()->tree();
        QTRY_VERIFY(tree->findItems(u"notebook"_s, Qt::MatchRecursive).isEmpty());
        QCOMPARE(tree->findItems(u"analysis"_s, Qt::MatchRecursive).size(), 1);
        QCOMPARE(clickRow(studio, u"analysis"_s)->text(3), u"behind"_s);
    }

    void bakingStartsARunThatAsks()
    {
        Studio studio;
        open(studio);
        clickRow(studio, u"workbench on aws-ohio"_s);
        click(studio.window(), u"Bake again…"_s);
        QTRY_COMPARE(studio.read(u"command.txt"_s),
                     "bake --force workbench@aws-ohio --target sandbox --events -\n");
        QVERIFY(studio.window().runsPage()->isVisible());
    }

    void thePreviewHasThePackerFiles()
    {
        Studio studio;
        open(studio);
        const QAbstractItemModel *files = studio.window().editPage()->preview()->model();
        runFromPalette(studio, u"All files"_s);
        QTRY_COMPARE(files
                         ->match(files->index(0, 0), Qt::DisplayRole, u"build.pkr.hcl"_s, -1,
                                 Qt::MatchExactly | Qt::MatchRecursive)
                         .size(),
                     2);
    }
};

CSIS_WIDGET_TEST_MAIN(TestImages)
#include "tst_images.moc"
