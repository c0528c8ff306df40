// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/languages.h"
#include "tests/shell/userinput.h"
#include "tests/studio/runningsandbox.h"
#include "widgets/stateless/folderwindow.h"

#include <QFileDialog>
#include <QMenu>
#include <QTemporaryDir>
#include <QTimer>

namespace csis::test {

/// Studio and an empty folder, with the steps that a user takes in the Terraform folder window.
struct FolderUser
{
    QTemporaryDir folder{QDir::tempPath() + u"/csis network-XXXXXX"_s};
    Studio studio;
    stateless::FolderWindow *window = nullptr;

    FolderUser()
    {
        csis::studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        studio.controller().setSurveying(false);
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        studio.controller().show();
    }

    void open()
    {
        runFromPalette(studio, u"Terraform folder"_s);
        for (QWidget *widget : QApplication::topLevelWidgets())
            window = window ? window : qobject_cast<stateless::FolderWindow *>(widget);
        QVERIFY(window);
        activate(*window);
        QCOMPARE(window->focusWidget(), named(u"Folder"_s));
        type(u"Folder"_s, folder.path());
    }

    void write(const QByteArray &resources) const
    {
        QVERIFY(writeBytes(folder.filePath(u"main.tf"_s),
                           "provider \"aws\" { region = \"us-east-2\" }\n" + resources));
    }

    template<class Widget = QWidget> Widget *named(const QString &name) const
    {
        for (Widget *widget : window->findChildren<Widget *>()) {
            if (widget->accessibleName() == name)
                return widget;
        }
        qFatal("No widget is named %s", qPrintable(name));
    }

    void type(const QString &name, const QString &text) const
    {
        QTest::keyClick(named(name), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(named(name), text);
    }

    /// The rows of a list, with "|" between the cells.
    QStringList rows(const QString &name) const
    {
        const QAbstractItemModel *model = named<QTreeView>(name)->model();
        QStringList lines(model->rowCount());
        for (int row = 0; row < model->rowCount(); ++row) {
            for (int column = 0; column < model->columnCount(); ++column)
                lines[row] += (column > 0 ? u"|"_s : QString()) + model->index(row, column).data().toString();
        }
        return lines;
    }

    void toggle(const QString &name, const QString &text) const
    {
        auto *list = named<QTreeWidget>(name);
        const QStringList all = rows(name);
        QVERIFY2(list->isVisible() && all.filter(text).size() == 1, qPrintable(all.join(u'\n')));
        list->setCurrentItem(list->topLevelItem(int(all.indexOf(all.filter(text).first()))));
        QTest::keyClick(list, Qt::Key_Space);
    }

    /// Chooses an entry of the More menu by its first word, and answers its file dialog.
    void chooseFromMore(const QString &entry, const QString &file = {}) const
    {
        QTimer answer;
        answer.callOnTimeout(&answer, [&file] {
            if (auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget())) {
                dialog->findChild<QLineEdit *>()->setText(file);
                static_cast<QDialog *>(dialog)->accept();
            }
        });
        answer.start(50);
        QMenu *menu = qobject_cast<QPushButton *>(button(*window, u"More"_s))->menu();
        menu->popup({});
        const QList<QAction *> actions = menu->actions();
        const auto found = std::ranges::find_if(
            actions, [&entry](const QAction *action) { return action->iconText().startsWith(entry); });
        menu->setActiveAction(*found);
        QTest::keyPress(menu, Qt::Key_Return);
    }

    bool canApply() const { return button(*window, u"Apply"_s) && button(*window, u"Apply"_s)->isEnabled(); }
    QString logText() const { return window->follower()->log({})->plainText(); }

    /// Waits for the end of the run, or for its question.
    void expect(const QString &text) const
    {
        QTRY_VERIFY_WITH_TIMEOUT(!window->isBusy() || window->follower()->state().asked, 400'000);
        QTRY_VERIFY2(visibleText(*window).contains(text),
                     qPrintable(visibleText(*window) + u'\n' + logText().right(800)));
    }

    void plan(const QString &text) const
    {
        click(*window, u"Plan"_s);
        expect(text);
    }

    void planAndAsk(const QString &text) const
    {
        click(*window, u"Plan and apply…"_s);
        expect(u"Ready to apply"_s);
        expect(text);
    }

    /// A remedy starts its run from the event loop.
    void clickRemedy(const QString &title, const QString &result) const
    {
        click(*window, title);
        QTRY_VERIFY(window->isBusy());
        expect(result);
    }

    void approve(const QString &result) const
    {
        click(*window, u"Apply"_s);
        expect(result);
    }
};

} // namespace csis::test
