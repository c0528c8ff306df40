// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/simulatedload.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"

#include <QScrollBar>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// The labels of fields are translated once, so this needs a process of its own.
class TestSmallScreen : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::German));
        look::Look::instance().install(*qApp);
    }

    void germanFitsASmallScreen()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("name: web,", "name: web, tags: {Fund: a}, schedule: {start: 8am, stop: 7pm, days: "
                                   "mon-fri, time_zone: Europe/Berlin},");
        Studio studio;
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        studio.controller().open(project.request.root);
        shell::MainWindow &window = studio.window();
        window.workspace()->setTarget(run::Target::Cloud);
        window.resize(1024, 700);
        QVERIFY(studio.settle());

        QStringList cutOff;
        window.actions()->action(u"view.item"_s)->trigger();
        forms::ItemForm *form = window.editPage()->form();
        form->setMoreShown(true);
        const auto checkForm = [&](const QString &name) {
            QVERIFY(studio.settle());
            keepPictures(form->widget(), u"small-"_s + name);
            if (form->widget()->width() > form->viewport()->width())
                cutOff << u"%1 needs %2 of %3"_s.arg(name)
                              .arg(form->widget()->width())
                              .arg(form->viewport()->width());
            for (const QLabel *label : form->findChildren<QLabel *>()) {
                for (const QString &word : label->text().split(QRegularExpression(u"[ -]"_s))) {
                    if (label->isVisible() && label->wordWrap() && label->textFormat() == Qt::PlainText &&
                        label->fontMetrics().horizontalAdvance(word) > label->width())
                        cutOff << word;
                }
            }
            for (const QAbstractButton *one : form->findChildren<QAbstractButton *>()) {
                if (one->isVisible() && !one->parentWidget()->rect().contains(one->geometry()))
                    cutOff << one->accessibleName();
            }
            cutOff += clippedTexts(window);
        };
        for (const QString &kind : {u"instances"_s, u"storages"_s, u"users"_s}) {
            for (const QString &name : window.workspace()->configuration()->names(kind).mid(0, 2)) {
                choose(studio, {kind, name});
                checkForm(name);
            }
        }
        window.workspace()->jump({u"csis.yaml"_s, {}});
        checkForm(u"project"_s);

        for (const Qt::Key page : {Qt::Key_2, Qt::Key_3, Qt::Key_4}) {
            press(window, page, Qt::ControlModifier);
            QVERIFY(studio.settle());
            cutOff += clippedTexts(window);
        }
        QTRY_VERIFY_WITH_TIMEOUT(window.workspace()->live()->status().read.isValid(), 60'000);
        keepPictures(&window, u"small-state"_s);
        QVERIFY(studio.settle());
        QTest::qWait(50);
        for (const QToolButton *one : window.overview()->findChildren<QToolButton *>()) {
            if (one->isVisible() && one->width() < one->sizeHint().width())
                cutOff << one->text();
        }
        QVERIFY2(cutOff.isEmpty(), qPrintable(cutOff.join(u"; "_s)));
        QCOMPARE(window.size(), QSize(1024, 700));
    }

    void theOverviewOfAClassFitsInGerman()
    {
        const SimulatedProject project(classProject(10));
        CSIS_ENDS_WITH(project.apply(), 0);
        backdate(project.request.root);
        simulateLoad("room01", [](int ago) { return ago % 24 > 9 ? -1 : 1; });
        simulateReport(project.validate().meta, "room01", {u"s01"_s, u"s02"_s});
        Studio studio;
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        studio.controller().open(project.request.root);
        shell::MainWindow &window = studio.window();
        window.workspace()->setTarget(run::Target::Cloud);
        window.resize(1024, 700);
        QTRY_VERIFY_WITH_TIMEOUT(window.workspace()->live()->summary()->facts.usage.read.isValid() &&
                                     window.workspace()->live()->summary()->rows.first().loggedIn,
                                 60'000);
        for (const QString &name : {u"small-class"_s, u"small-class-selected"_s}) {
            QTest::qWait(50);
            keepPictures(&window, name);
            QCOMPARE(clippedTexts(window).join(u'\n'), QString());
            selectDeployed(studio, u"room01"_s);
        }
        QCOMPARE(window.size(), QSize(1024, 700));
    }
};

CSIS_WIDGET_TEST_MAIN(TestSmallScreen)
#include "tst_smallscreen.moc"
