// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/itemfacts.h"
#include "core/runreview/reviewtext.h"
#include "tests/shell/sheets.h"
#include "widgets/editor/editorview.h"
#include "widgets/look/textblock.h"
#include "widgets/map/mapview.h"
#include "widgets/operations/commanddialog.h"
#include "widgets/overview/buttonrow.h"
#include "widgets/run/approvalbar.h"

#include <QAbstractButton>
#include <QApplication>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QTabBar>
#include <QTest>
#include <QToolButton>
#include <QWidget>

#include <algorithm>

namespace csis::test {

using namespace Qt::StringLiterals;

/// Sends a key to the widget that has the focus, as the keyboard does.
inline void press(QWidget &window, Qt::Key key, Qt::KeyboardModifiers modifiers = {})
{
    QTest::keyClick(window.focusWidget() ? window.focusWidget() : &window, key, modifiers);
}

/// Without a window manager, no window is active after a menu or a dialog closes.
inline void activate(QWidget &window)
{
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window));
}

inline QAbstractButton *button(const QWidget &parent, const QString &text)
{
    for (QAbstractButton *one : parent.findChildren<QAbstractButton *>()) {
        if (one->isVisible() && one->text().remove(u'&') == text)
            return one;
    }
    return nullptr;
}

/// A new widget counts as visible before its layout has given it a size, and until then a click misses it.
inline bool isClickable(const QWidget *widget)
{
    return widget && widget->isEnabled() && !widget->size().isEmpty();
}

inline void click(const QWidget &parent, const QString &text)
{
    QTRY_VERIFY2(isClickable(button(parent, text)), qPrintable(text));
    QTest::mouseClick(button(parent, text), Qt::LeftButton);
}

inline void clickTab(const QWidget &parent, const QString &text)
{
    for (QTabBar *bar : parent.findChildren<QTabBar *>()) {
        for (int i = 0; i < bar->count(); ++i) {
            if (!bar->visibleRegion().isEmpty() && bar->tabText(i) == text) {
                QTest::mouseClick(bar, Qt::LeftButton, {}, bar->tabRect(i).center());
                return;
            }
        }
    }
    QFAIL(qPrintable(text));
}

inline QString visibleText(const QWidget &parent)
{
    QStringList texts;
    for (const QWidget *widget : parent.findChildren<QWidget *>()) {
        if (widget->isVisible())
            texts << widget->property("text").toString() << widget->property("plainText").toString();
    }
    return texts.join(u' ').simplified();
}

#define CSIS_SHOWS(parent, text)                                                                             \
    QTRY_VERIFY2(csis::test::visibleText(parent).contains(text), qPrintable(csis::test::visibleText(parent)))

/// The visible texts that do not fit their widgets.
inline QStringList clippedTexts(const QWidget &parent)
{
    QStringList clipped;
    for (const QLabel *label : parent.findChildren<QLabel *>()) {
        const bool fits = label->wordWrap() ? label->height() >= label->heightForWidth(label->width())
                                            : label->width() >= label->minimumSizeHint().width();
        if (!label->visibleRegion().isEmpty() && !label->text().isEmpty() && !fits)
            clipped.append(label->text());
    }
    for (const look::TextBlock *block : parent.findChildren<look::TextBlock *>()) {
        const QSize needed = block->document()->size().toSize();
        if (block->isVisible() && (needed.width() > block->width() || needed.height() > block->height()))
            clipped.append(block->toPlainText());
    }
    return clipped;
}

/// Clicks the Form tab, unless it is in front.
inline void showForm(Studio &studio)
{
    if (!studio.window().editPage()->isVisible() ||
        shell::isInView(studio.window().editPage()->form()->parentWidget()))
        return;
    clickTab(studio.window(), u"Form"_s);
    QVERIFY(studio.settle());
}

inline QLineEdit *field(Studio &studio, const QString &key)
{
    showForm(studio);
    for (QLineEdit *line : studio.window().editPage()->form()->findChildren<QLineEdit *>()) {
        if (line->isVisible() && (line->objectName() == key || line->accessibleName() == key))
            return line;
    }
    return nullptr;
}

inline void setField(Studio &studio, const QString &key, const QString &value)
{
    QTRY_VERIFY(field(studio, key));
    QTest::mouseClick(field(studio, key), Qt::LeftButton);
    press(studio.window(), Qt::Key_A, Qt::ControlModifier);
    QTest::keyClicks(studio.window().focusWidget(), value);
}

/// The visible control for a YAML key, a row of a sheet or an option of a command.
template<class Control> Control *control(const QWidget &parent, const QString &key)
{
    const QList<Control *> found = parent.findChildren<Control *>(key);
    const auto visible = std::ranges::find_if(found, &QWidget::isVisible);
    return visible == found.end() ? nullptr : *visible;
}

inline void tick(const QWidget &parent, const QString &key)
{
    QTRY_VERIFY2(isClickable(control<QCheckBox>(parent, key)), qPrintable(key));
    auto *box = control<QCheckBox>(parent, key);
    QTest::mouseClick(box, Qt::LeftButton, {}, QPoint(8, box->height() / 2));
}

/// Types into a field that has suggestions, and clicks the one for `value`.
inline void pickSuggestion(QLineEdit *line, const QString &typed, const QString &value)
{
    QVERIFY(line && line->completer());
    line->setFocus();
    line->selectAll();
    QTest::keyClicks(line, typed);
    const QAbstractItemView *list = line->completer()->popup();
    QTRY_VERIFY(list->isVisible());
    const QModelIndex row =
        list->model()
            ->match(list->model()->index(0, 0), Qt::DisplayRole, value, 1, Qt::MatchExactly)
            .value(0);
    QVERIFY2(row.isValid(), qPrintable(value));
    line->completer()->popup()->scrollTo(row);
    QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(row).center());
    QTRY_COMPARE(line->text(), value);
}

/// Unfolds the groups of the Overview until the row is in view, and returns it.
inline QModelIndex revealRow(Studio &studio, const QString &name)
{
    shell::ResourceView *list = studio.window().overview()->list();
    const QAbstractItemModel *model = list->model();
    QModelIndex row;
    (void)QTest::qWaitFor([&] {
        row =
            model->match(model->index(0, 0), Qt::DisplayRole, name, 1, Qt::MatchExactly | Qt::MatchRecursive)
                .value(0);
        return row.isValid() && list->isVisible();
    });
    list->scrollTo(row);
    return row;
}

/// Clicks a row of the Overview.
inline void selectDeployed(Studio &studio, const QString &name, Qt::KeyboardModifiers modifiers = {})
{
    const QModelIndex row = revealRow(studio, name);
    QVERIFY2(row.isValid(), qPrintable(name));
    const shell::ResourceView *list = studio.window().overview()->list();
    QTest::mouseClick(list->viewport(), Qt::LeftButton, modifiers, list->visualRect(row).center());
}

/// The texts of the buttons in a row of the Overview that is in view.
inline QStringList rowButtons(Studio &studio, const QString &name)
{
    const shell::ResourceView *list = studio.window().overview()->list();
    const shell::ButtonRow *buttons = list->buttonsOf(list->resources()->key(revealRow(studio, name)));
    QStringList texts;
    for (const QToolButton *one : buttons ? buttons->buttons() : QList<QToolButton *>())
        texts.append(one->text());
    return texts;
}

/// Clicks a button of a row, or chooses that entry of the row's menu if `isInMenu`.
inline void clickInRow(Studio &studio, const QString &name, const QString &text, bool isInMenu = false)
{
    const QString shown = isInMenu ? u"More"_s : text;
    QTRY_VERIFY2_WITH_TIMEOUT(rowButtons(studio, name).contains(shown),
                              qPrintable(rowButtons(studio, name).join(u'|')), 60'000);
    const shell::ResourceView *list = studio.window().overview()->list();
    click(*list->buttonsOf(list->resources()->key(revealRow(studio, name))), shown);
    if (!isInMenu)
        return;
    QTRY_VERIFY(qobject_cast<QMenu *>(QApplication::activePopupWidget()));
    auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
    const QList<QAction *> actions = menu->actions();
    const auto found = std::ranges::find(actions, text, &QAction::text);
    QVERIFY2(found != actions.end(), qPrintable(text));
    menu->setActiveAction(*found);
    QTest::keyClick(menu, Qt::Key_Return);
}

/// The monthly price in a row's details.
inline QString shownPrice(const overview::Summary &summary, const overview::DeployedRow &row)
{
    const QList<overview::ItemFact> facts = overview::itemFacts(summary, row);
    const auto price = std::ranges::find(facts, u"Price"_s, &overview::ItemFact::label);
    return price == facts.end() ? QString() : price->value.section(u'\n', -1);
}

enum class RowFact { Status, Type, Routine, Note, Use, People, SoFar, Monthly };

/// What the Overview has in a row, even while another page is shown. An uptime counts as "running".
inline QString deployedCell(Studio &studio, const QString &name, RowFact fact)
{
    using Cells = shell::RowCells;
    const shell::LiveStatus &live = *studio.window().workspace()->live();
    const QList<overview::DeployedRow> &rows = live.summary()->rows;
    const auto row =
        std::ranges::find_if(rows, [&](const overview::DeployedRow &one) { return one.item.name == name; });
    if (row == rows.end())
        return {};
    const Cells cells(*live.summary(), live, *row);
    const Cells::Cell status = cells.cell(Cells::Status);
    return QStringList{status.text.startsWith("up "_L1) ? u"running"_s : status.text,
                       cells.cell(Cells::Name).detail,
                       status.detail,
                       cells.note().detail,
                       cells.cell(Cells::Use).text,
                       cells.cell(Cells::People).text,
                       cells.cell(Cells::Cost).text,
                       shownPrice(*live.summary(), *row)}
        .at(int(fact));
}

inline void openActive(Studio &studio)
{
    studio.controller().setSurveying(false);
    QVERIFY(studio.open());
    activate(studio.window());
}

inline void acceptQuickFix(Studio &studio)
{
    press(studio.window(), Qt::Key_Period, Qt::ControlModifier);
    QTRY_VERIFY(qobject_cast<QMenu *>(QApplication::activePopupWidget()));
    QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Return);
    if (!QApplication::activeModalWidget())
        activate(studio.window());
}

inline void runFromPalette(Studio &studio, const QString &text)
{
    activate(studio.window());
    press(studio.window(), Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
    QTest::keyClicks(studio.window().palette()->input(), text);
    QTest::keyClick(studio.window().palette()->input(), Qt::Key_Return);
}

/// Opens the sheet that adds an item, and fills in its rows. A check box is clicked, and a list is searched.
inline shell::EditSheet *startAdding(Studio &studio, const QString &kind,
                                     const QList<std::pair<QString, QString>> &values)
{
    runFromPalette(studio, u"Add "_s + kind);
    shell::EditSheet *sheet = sheetOf(studio);
    for (const auto &[key, value] : values) {
        auto *box = control<QComboBox>(*sheet, key);
        if (QLineEdit *line = box ? box->lineEdit() : control<QLineEdit>(*sheet, key))
            retype(line, value);
        else if (box)
            QTest::keyClicks(box, value);
        else
            tick(*sheet, key);
        if (QWidget *popup = QApplication::activePopupWidget())
            QTest::keyClick(popup, Qt::Key_Escape);
        (void)QTest::qWaitFor([sheet] { return sheet->isSettled(); });
    }
    return sheet;
}

/// Confirms the command dialog that is opening, waits for the command to succeed, and closes the dialog.
inline void finishCommand(Studio &studio, const QString &confirmation = {}, const QString &names = {})
{
    QTRY_VERIFY(studio.window().findChild<shell::CommandDialog *>());
    const QPointer dialog = studio.window().findChild<shell::CommandDialog *>();
    if (!names.isEmpty()) {
        QVERIFY(!button(*dialog, confirmation)->isEnabled());
        QTest::keyClicks(control<QLineEdit>(*dialog, u"confirmation"_s), names);
        keepPictures(dialog, u"confirm-"_s + confirmation.toLower());
    }
    if (!confirmation.isEmpty())
        click(*dialog, confirmation);
    QTRY_VERIFY_WITH_TIMEOUT(!dialog || dialog->exitCode(), 120'000);
    if (!dialog || dialog->result() == QDialog::Accepted) { // one that prepares an apply closes by itself
        QTRY_VERIFY(!dialog);
        activate(studio.window());
        QVERIFY(studio.settle());
        return;
    }
    const bool succeeded = dialog->exitCode() == 0;
    const QString output = dialog->output();
    keepPictures(dialog, dialog->windowTitle().section(u' ', 0, 0).toLower());
    QCOMPARE(clippedTexts(*dialog).join(u'\n'), QString());
    click(*dialog, u"Close"_s);
    QTRY_VERIFY(!dialog);
    activate(studio.window());
    QVERIFY2(succeeded, qPrintable(output));
    QVERIFY(studio.settle());
}

/// Confirms a command that shows its progress in the rows of the Overview.
inline void confirmInRows(Studio &studio, const QString &confirmation)
{
    QTRY_VERIFY(studio.window().findChild<shell::CommandDialog *>());
    click(*studio.window().findChild<shell::CommandDialog *>(), confirmation);
    QTRY_VERIFY(!studio.window().findChild<shell::CommandDialog *>());
    activate(studio.window());
}

/// Waits until the run has ended or needs the user, and then expects the status.
inline void awaitReview(Studio &studio, runreview::Review::Status status)
{
    const run::RunState &state = studio.window().runsPage()->current()->state();
    const auto review = [&] { return studio.window().runsPage()->review()->review(); };
    const auto *bar = studio.window().runsPage()->findChild<run::ApprovalBar *>();
    // A run starts once its files are validated and saved.
    QTRY_VERIFY(studio.window().workspace()->project()->afterValidation.isEmpty() &&
                state.phase != run::RunState::Phase::Idle);
    QVERIFY(QTest::qWaitFor(
        [&] {
            return (state.asked && bar->isVisible() &&
                    review().status == runreview::Review::Status::AwaitingApproval && !review().loading) ||
                   !state.isActive();
        },
        900'000));
    QTRY_VERIFY2(review().status == status && !review().loading,
                 qPrintable(runreview::ReviewText::markdown(review())));
}

inline void dragOnMap(Studio &studio, const QString &from, const QString &to)
{
    const map::MapView *view = studio.window().mapPage()->view();
    const auto centre = [view](const QString &title) {
        return view->transform()
            .map(std::ranges::find(view->graph().nodes, title, &desk::MapNode::title)->box.center())
            .toPoint();
    };
    QTRY_VERIFY(std::ranges::contains(view->graph().nodes, from, &desk::MapNode::title));
    QTest::mousePress(view->viewport(), Qt::LeftButton, {}, centre(from));
    QTest::mouseMove(view->viewport(), centre(to));
    QTest::mouseRelease(view->viewport(), Qt::LeftButton, {}, centre(to));
}

} // namespace csis::test
