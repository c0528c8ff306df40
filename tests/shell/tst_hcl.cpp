// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "core/aws/addresses.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/project.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/linemarks.h"
#include "widgets/editor/yamleditor.h"
#include "workers/live/examples.h"

#include <QSignalSpy>
#include <QTextBlock>
#include <ranges>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// The YAML beside its HCL. The apply that they are compared with is simulated.
class TestHcl : public QObject
{
    Q_OBJECT

    static editor::YamlEditor *yamlOf(Studio &studio)
    {
        return studio.window().tabs()->currentView()->editor();
    }
    static preview::CodeView *hclOf(Studio &studio) { return studio.window().editPage()->hcl()->code(); }
    static QTextBlock markedLine(Studio &studio)
    {
        return hclOf(studio)->document()->findBlockByNumber(hclOf(studio)->markedFirst());
    }

    static void putCursor(Studio &studio, const QString &text)
    {
        yamlOf(studio)->goTo(0);
        QVERIFY2(yamlOf(studio)->find(text), qPrintable(text));
        QVERIFY(studio.settle());
    }

    static QString changedLines(const QPlainTextEdit *text)
    {
        QString lines;
        for (const QTextEdit::ExtraSelection &mark : text->extraSelections())
            lines += mark.cursor.block().text().simplified() + u' ' +
                     editor::markTooltip(*text, mark.cursor.blockNumber());
        return lines;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        qputenv("CSIS_CONFIG_IDENTITY", (sourceDir() + u"/tests/data/complete.age-identity"_s).toUtf8());
    }

    void everyItemShowsItsOwnHcl_data()
    {
        QTest::addColumn<QString>("example");
        for (const QString &name : live::exampleNames(sourceDir() + u"/examples"_s))
            QTest::newRow(qPrintable(name)) << name;
    }

    void everyItemShowsItsOwnHcl()
    {
        QFETCH(const QString, example);
        Studio studio(example);
        openActive(studio);
        const shell::ViewsPtr views = studio.window().workspace()->views();
        const shell::HclPanel *panel = studio.window().editPage()->hcl();
        for (const outline::OutlineRowPtr &row : views->outline->groups | std::views::join) {
            const model::ItemRef item = row->target.item;
            if (item.name.isEmpty() || item.kind == "config"_L1)
                continue;
            choose(studio, item);
            QSignalSpy shown(studio.window().workspace()->refresher(), &shell::Refresher::shown);
            studio.window().workspace()->refresher()->mark(u"outline"_s);
            QVERIFY(shown.wait());
            const bool isResource = item.kind == "instances"_L1 || item.kind == "storages"_L1;
            if (panel->path().isEmpty()) {
                CSIS_SHOWS(*panel, item.name + u" has no HCL"_s);
                QVERIFY2(!isResource || row->badges.testFlag(outline::Elsewhere) ||
                             visibleText(*panel).contains(u"its state is"_s),
                         qPrintable(item.name));
                continue;
            }
            QTRY_VERIFY2(hclOf(studio)->viewport()->rect().contains(
                             hclOf(studio)->cursorRect(QTextCursor(markedLine(studio))).center()),
                         qPrintable(item.name));
            const int line = hclOf(studio)->markedFirst();
            QVERIFY2(std::ranges::any_of(views->preview->file(panel->path())->provenance,
                                         [&](const terraform::PlacedSpan &span) {
                                             return span.item == item && span.first <= line &&
                                                    line <= span.last;
                                         }),
                     qPrintable(item.name));
            if (isResource)
                QCOMPARE(markedLine(studio).text(),
                         u"module \"%1\" {"_s.arg(aws::moduleAddress(item).section(u'.', 1)));
            else if (item.kind == "users"_L1)
                QVERIFY2(markedLine(studio).text().contains(item.name),
                         qPrintable(item.name + markedLine(studio).text()));
        }
    }

    void bothTextsHaveRoomAndTheOutlineIsShort()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        QCOMPARE(studio.window().size(), QSize(1280, 800));
        for (const QPlainTextEdit *text :
             {static_cast<QPlainTextEdit *>(yamlOf(studio)), static_cast<QPlainTextEdit *>(hclOf(studio))}) {
            const QRect room = text->viewport()->visibleRegion().boundingRect();
            QCOMPARE_GE(room.width(), text->fontMetrics().horizontalAdvance(QString(56, u'x')));
            QCOMPARE_GE(room.height(), 30 * text->fontMetrics().lineSpacing());
        }
        const QTreeView *tree = studio.window().editPage()->outline()->tree();
        QStringList rows;
        for (QModelIndex row = tree->indexAt({5, 5}); row.isValid(); row = tree->indexBelow(row))
            rows.append(row.data().toString());
        QCOMPARE(rows.join(u' '), u"Instances web web-home analysis analysis-home Storages data scratch "
                                  u"shared Users owner guest Settings Files");
    }

    void aKeyLeadsToItsLineAndBack()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        for (const auto &[key, line] : {std::pair(u"machine_type"_s, u"instance_type"_s),
                                        {u"size: 100"_s, u"size = 100"_s},
                                        {u"packages"_s, u"git"_s},
                                        {u"idle_stop"_s, u"idle"_s}}) {
            putCursor(studio, key);
            QVERIFY2(markedLine(studio).text().simplified().contains(line),
                     qPrintable(key + markedLine(studio).text()));
            const QTextCursor marked(markedLine(studio));
            press(*yamlOf(studio), Qt::Key_Up);
            QTest::mouseClick(hclOf(studio)->viewport(), Qt::LeftButton, {},
                              hclOf(studio)->cursorRect(marked).center());
            QVERIFY2(yamlOf(studio)->textCursor().block().text().contains(key),
                     qPrintable(key + yamlOf(studio)->textCursor().block().text()));
        }
    }

    void changesAreMarkedAndReverted()
    {
        const QByteArray applied =
            fileBytes(sourceDir() + u"/examples/lab/csis.yaml"_s).replace("us-east-1", "us-east-2");
        const SimulatedProject project(applied);
        CSIS_ENDS_WITH(project.apply(), 0);
        Studio studio;
        studio.playScript({});
        openActive(studio);
        studio.controller().open(project.request.root);
        studio.window().runsPage()->setTarget(run::Target::Cloud);
        QVERIFY(studio.settle());
        // The text before and after, a part of the marked HCL, and of its tooltip.
        const QList<QStringList> edits{
            {u"t3.small"_s, u"t3.micro"_s, u"instance_type"_s, u"t3.small → t3.micro"_s},
            {u"size: 100"_s, u"size: 200"_s, u"size = 200"_s, u"100 → 200"_s},
            {u"backup: true"_s, u"backup: false"_s, u"module"_s, u"true → false"_s},
            {u"[git]"_s, u"[git, vim]"_s, u"vim"_s, u"[git] → "_s},
            {u"[shared]"_s, u"[shared, scratch]"_s, u"scratch"_s, u"[shared] → "_s},
            {u"admin: true"_s, u"admin: false"_s, u"user owner"_s, u"true → false"_s},
            {u"[git]"_s, u"[git]\n    idle_stop: 2h"_s, u"idle"_s, u"none → "_s},
        };
        for (const QStringList &edit : edits) {
            putCursor(studio, edit[0]);
            yamlOf(studio)->insertPlainText(edit[1]);
            QVERIFY(studio.settle());
            const QString hcl = changedLines(hclOf(studio));
            QVERIFY2(hcl.section(u"<p>"_s, 0, 0).contains(edit[2]) && hcl.contains(edit[3]),
                     qPrintable(edit[1] + hcl));
            QVERIFY2(changedLines(yamlOf(studio)).contains(edit[3]), qPrintable(edit[1]));
            click(studio.window(), u"Revert"_s);
            QTRY_VERIFY2(
                studio.session().bytes(u"csis.yaml"_s) == applied,
                qPrintable(studio.window().workspace()->messages()->text() + yamlOf(studio)->toPlainText()));
            QVERIFY(studio.settle());
            QCOMPARE(changedLines(yamlOf(studio)) + changedLines(hclOf(studio)), QString());
            QVERIFY(button(studio.window(), u"Review"_s)->isEnabled());
        }

        QStringList actions;
        for (const shell::PaletteEntry &entry :
             studio.window().workspace()->itemActions({u"instances"_s, u"web"_s}))
            actions.append(entry.text);
        QVERIFY(actions.contains(u"Stop…"_s) && actions.contains(u"Connect…"_s) &&
                actions.contains(u"Delete…"_s));
    }
};

CSIS_WIDGET_TEST_MAIN(TestHcl)
#include "tst_hcl.moc"
