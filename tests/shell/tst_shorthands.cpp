// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Shorthands in Studio: the form shows what they mean, and edits change only what was asked for.
#include "core/pending/rowtext.h"
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/support/testmain.h"
#include "widgets/forms/itemform.h"
#include "widgets/look/look.h"
#include "widgets/operations/itemedits.h"

#include <QApplication>
#include <QTest>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

namespace {

const QString projectFile = u"csis.yaml"_s;
const QByteArray shortProject = "defaults: 2\nid: demo\nregion: us-east-1\n"
                                "users:\n"
                                "  - name: alice\n"
                                "storages:\n"
                                "  - name: data\n"
                                "    size: 1 TB # large\n"
                                "    backup: hourly # often\n"
                                "    moved_from: old # renamed\n"
                                "  - name: logs\n"
                                "instances:\n"
                                "  - name: web\n"
                                "    storages: data # mounted\n"
                                "    schedule: {stop: 7pm, days: mon-fri, time_zone: UTC}\n";

QByteArray changedProject(const QByteArray &old, const QByteArray &text)
{
    return QByteArray(shortProject).replace(old, text);
}

template<class T> T *formWidget(Studio &studio, const QString &name)
{
    for (T *widget : studio.window().findChild<forms::ItemForm *>()->findChildren<T *>()) {
        if (widget->isVisible() && (widget->accessibleName() == name || widget->objectName() == name))
            return widget;
    }
    return nullptr;
}

void openForm(Studio &studio, const model::ItemRef &item)
{
    studio.write(projectFile, shortProject);
    QVERIFY(studio.open());
    QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
    activate(studio.window());
    choose(studio, item);
    QTRY_COMPARE(studio.window().findChild<forms::ItemForm *>()->content().title, item.name);
}

void replaceInForm(Studio &studio, const QString &name, const QString &shown, const QString &text)
{
    QTRY_VERIFY2(formWidget<QLineEdit>(studio, name), qPrintable(name));
    auto *line = formWidget<QLineEdit>(studio, name);
    QCOMPARE(line->text(), shown);
    line->setFocus();
    line->selectAll();
    QTest::keyClicks(line, text);
    QTest::keyClick(line, Qt::Key_Return);
    QVERIFY(studio.settle());
    QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
}

void clickInForm(Studio &studio, const QString &name)
{
    QTRY_VERIFY2(formWidget<QToolButton>(studio, name), qPrintable(name));
    formWidget<QToolButton>(studio, name)->click();
}

config::Loaded loadText(config::Loader &loader, const QByteArray &text)
{
    return loader.load({u"/project"_s, {{projectFile, text}}, {}});
}

} // namespace

class TestShorthands : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void theFormEditsAStorage()
    {
        Studio studio(u"minimal"_s);
        openForm(studio, {u"storages"_s, u"data"_s});
        QTRY_VERIFY(visibleText(studio.window()).contains("In effect: 1024 GiB"_L1));
        keepPictures(&studio.window(), u"shorthands"_s);
        replaceInForm(studio, u"size"_s, u"1 TB"_s, u"1.5 TB"_s);
        replaceInForm(studio, u"moved_from, entry 1"_s, u"old"_s, u"older"_s);
        QVERIFY(textOf(studio, projectFile).contains("moved_from: older # renamed"_L1));
        replaceInForm(studio, u"moved_from, entry 1"_s, u"older"_s, u"my data"_s);
        replaceInForm(studio, u"every_hours"_s, u"1"_s, u"6"_s);
        QCOMPARE(textOf(studio, projectFile).toUtf8(), changedProject("1 TB", "1.5 TB")
                                                           .replace("hourly", "{every_hours: 6}")
                                                           .replace(": old", ": [my data]"));
    }

    void theFormEditsAnInstance()
    {
        Studio studio(u"minimal"_s);
        openForm(studio, {u"instances"_s, u"web"_s});
        replaceInForm(studio, u"stop"_s, u"7pm"_s, u"8pm"_s);
        clickInForm(studio, QLocale().dayName(Qt::Sunday));
        QVERIFY(studio.settle());
        clickInForm(studio, u"storages, entry 1: data"_s);
        for (QToolButton *more :
             studio.window().findChild<forms::ItemForm *>()->findChildren<QToolButton *>()) {
            if (more->accessibleName() == "Show the keys that are not set"_L1)
                more->click();
        }
        replaceInForm(studio, u"mount_point"_s, {}, u"/data"_s);
        QCOMPARE(textOf(studio, projectFile).toUtf8(),
                 changedProject("7pm", "8pm")
                     .replace("mon-fri", "[mon, tue, wed, thu, fri, sun]")
                     .replace("storages: data", "storages: [{name: data, mount_point: /data}]"));
    }

    void theFormEditsATerm()
    {
        Studio studio(u"minimal"_s);
        openForm(studio, {u"instances"_s, u"web"_s});
        clickTab(studio.window(), u"Form"_s);
        replaceInForm(studio, u"start"_s, {}, u"2pm"_s);
        replaceInForm(studio, u"first_day"_s, {}, u"2027-02-15"_s);
        replaceInForm(studio, u"last_day"_s, {}, u"2027-05-28"_s);
        clickInForm(studio, u"Add to days_off"_s);
        replaceInForm(studio, u"days_off, entry 1"_s, {}, u"2027-03-29..2027-04-09"_s);
        clickInForm(studio, u"Add to periods"_s);
        replaceInForm(studio, u"New entry of periods: start"_s, {}, u"8am"_s);
        const model::Schedule schedule =
            studio.window().workspace()->configuration()->instance(u"web"_s)->schedule.value_or(
                model::Schedule());
        QCOMPARE(pending::RowText::schedule(schedule),
                 u"Mon–Fri, 14:00–19:00; Mon–Fri, starts at 08:00 (UTC), from 2027-02-15, until 2027-05-28, "
                 "except 2027-03-29..2027-04-09"_s);
        QStringList checked;
        for (const QToolButton *day :
             studio.window().findChild<forms::ItemForm *>()->findChildren<QToolButton *>()) {
            if (day->isVisible() && day->isChecked())
                checked.append(day->accessibleName());
        }
        QCOMPARE(checked.count(QLocale().dayName(Qt::Friday)), 2);
        QCOMPARE(checked.count(QLocale().dayName(Qt::Sunday)), 0);
        studio.window().resize(1024, 700);
        QTest::qWait(50);
        studio.window().findChild<forms::ItemForm *>()->ensureWidgetVisible(
            formWidget<QToolButton>(studio, u"Add to days_off"_s));
        keepPictures(&studio.window(), u"schedule-form"_s);
    }

    void attachAndDetach_data()
    {
        QTest::addColumn<QByteArray>("mounts");
        QTest::addColumn<QByteArray>("attached");
        const QByteArray both = " [data, {name: logs, mount_point: /logs}] # mounted";
        QTest::newRow("one name") << " data # mounted"_ba << both;
        QTest::newRow("brackets") << " [data] # mounted"_ba << both;
        QTest::newRow("lines") << "\n      - data"_ba
                               << "\n      - data\n      - name: logs\n        mount_point: /logs"_ba;
    }
    void attachAndDetach()
    {
        QFETCH(QByteArray, mounts);
        QFETCH(QByteArray, attached);
        const QByteArray before = changedProject(" data # mounted", mounts);
        config::Loader loader;
        const config::Loaded loaded = loadText(loader, before);
        const auto text = [&](const QString &) { return before; };
        const auto edited = [&](const Result<QList<FileEdit>> &edits) {
            return edits ? yaml::apply({projectFile, before}, edits->first().edits)
                         : edits.error().message.toUtf8();
        };
        config::ProjectEdit edit(loaded, text);
        config::attachStorage(edit, u"logs"_s, u"web"_s, u"/logs"_s);
        QCOMPARE(edited(edit.edits()), changedProject(" data # mounted", attached));
        QCOMPARE(edited(config::detachStorage({loaded, text}, u"data"_s, {u"web"_s})),
                 changedProject("    storages: data # mounted\n", ""));
    }

    void aNameLeadsToItsStorage()
    {
        config::Loader loader;
        for (const QString &mounts : {u" data"_s, u" [data]"_s, u"\n      - data"_s}) {
            const QString text = u"instances:\n  - name: web\n    storages:"_s + mounts;
            const int column = int(text.section(u'\n', -1).indexOf("data"_L1)) + 1;
            const config::Loaded loaded = loadText(loader, text.toUtf8());
            const auto found =
                config::mentionAt(loaded, projectFile, loaded.documents.value(projectFile).root,
                                  int(text.count(u'\n')), column);
            QCOMPARE(found.value_or(config::Mention()).to, (model::ItemRef{u"storages"_s, u"data"_s}));
        }
    }

    // Studio reads again only the entries whose text changed.
    void anUnchangedEntryKeepsItsLongForm()
    {
        Studio studio;
        const QString file = u"instances/instances.yaml"_s;
        const QByteArray entry =
            "  - name: web\n    image: workbench\n    storages: results\n    root_volume_size: 1TB\n";
        studio.write(file, "instances:\n" + entry);
        QVERIFY(studio.open());
        studio.write(file, "# moved down\ninstances:\n" + entry);
        const auto web = [&] {
            return *studio.session().verdict()->loaded.configuration->instance(u"web"_s);
        };
        QTRY_COMPARE(web().node.range().begin.line, 2);
        QCOMPARE(web().node.find(u"root_volume_size").text(), u"1024"_s);
        QCOMPARE(web().storages.first().node.find(u"name").range().begin.line, 4);
    }

    void aQuickFixInsertsAKeyFile()
    {
        const QByteArray key =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB";
        Studio studio(u"minimal"_s);
        studio.write(u"alice.pub"_s, key + " alice\n");
        studio.write(projectFile, changedProject("alice\n", "alice\n    public_keys: alice.pub\n"));
        QVERIFY(studio.open());
        activate(studio.window());
        press(studio.window(), Qt::Key_F8);
        acceptQuickFix(studio);
        QTRY_COMPARE(textOf(studio, projectFile).toUtf8(),
                     changedProject("alice\n", "alice\n    public_keys: " + key + '\n'));
    }
};

CSIS_WIDGET_TEST_MAIN(TestShorthands)
#include "tst_shorthands.moc"
