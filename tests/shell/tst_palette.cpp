// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/shell/userinput.h"
#include "tests/support/testmain.h"

#include <QListWidget>
#include <QMenuBar>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class TestPalette : public QObject
{
    Q_OBJECT

    static QString firstMatch(Studio &studio, const QString &typed)
    {
        const shell::Palette *palette = studio.window().palette();
        if (!palette->isVisible())
            press(studio.window(), Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
        palette->input()->setText(typed);
        return palette->list()->currentItem() ? palette->list()->currentItem()->text() : QString();
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        look::Look::instance().install(*qApp);
    }

    void everyMenuEntryIsFoundByItsWords()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        for (const QMenu *menu : studio.window().menuBar()->findChildren<QMenu *>()) {
            for (const QAction *action : menu->actions()) {
                const QString text = action->text().remove(u'&').remove(u'…');
                if (!action->isSeparator() && !action->menu())
                    QCOMPARE(firstMatch(studio, text.toLower()).remove(u'…'), text);
            }
        }
        QCOMPARE(firstMatch(studio, u"add a stor"_s), u"Add a storage…");
        QCOMPARE(firstMatch(studio, u"user add"_s), u"Add a user…");

        QCOMPARE(firstMatch(studio, u"revert to"_s), u"Revert to the applied value");
        press(studio.window(), Qt::Key_Return);
        QVERIFY(studio.window().palette()->isVisible()); // there is nothing to revert
        firstMatch(studio, u"stop"_s);
        keepPictures(&studio.window(), u"palette-words"_s);
    }

    void aSettingIsFoundByItsName()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        choose(studio, {u"instances"_s, u"analysis"_s});
        const forms::ItemForm *form = studio.window().editPage()->form();
        for (const auto &[typed, field] : {std::pair(u"machine type"_s, u"analysis machine_type"_s),
                                           {u"web idle_stop"_s, u"web idle_stop"_s},
                                           {u"time zone"_s, u"web schedule"_s},
                                           {u"scratch iops"_s, u"scratch iops"_s},
                                           {u"monthly budget"_s, u"lab monthly_budget"_s}}) {
            runFromPalette(studio, typed);
            QVERIFY(studio.settle());
            QTRY_COMPARE(form->content().title + u' ' + form->focusedKey(), field);
        }
        auto *preferences = studio.window().findChild<settings::SettingsWindow *>();
        for (const QString &key : preferences->keys()) {
            runFromPalette(studio, u"settings "_s + preferences->editorOf(key)->accessibleName());
            QVERIFY2(preferences->editorOf(key)->isVisible(), qPrintable(key));
            preferences->close();
        }
    }
};

CSIS_WIDGET_TEST_MAIN(TestPalette)
#include "tst_palette.moc"
