// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testmain.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/linemarks.h"
#include "widgets/editor/secretchips.h"
#include "widgets/editor/yamleditor.h"

#include <QScrollBar>
#include <QTest>
#include <QTextBlock>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

const QString longSchedule =
    u"    schedule: {start: 8am, stop: 7pm, days: [mon, tue, wed], time_zone: Europe/Berlin}"_s;

/// An editor of about 40 columns that wraps.
struct NarrowEditor
{
    explicit NarrowEditor(const QString &text)
    {
        document.load(text.toUtf8());
        view.setEditorDocument(&document);
        view.setLineWrapMode(QPlainTextEdit::WidgetWidth);
        view.resize(view.fontMetrics().horizontalAdvance(u'x') * 50, 300);
        view.show();
    }

    QRect placeOf(int line, int column) const
    {
        QTextCursor cursor(view.document()->findBlockByNumber(line));
        cursor.setPosition(cursor.position() + column);
        return view.cursorRect(cursor);
    }

    editor::EditorDocument document{u"csis.yaml"_s};
    editor::YamlEditor view;
};

} // namespace

/// Long lines in the YAML editor.
class TestWrapping : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void aTypedLineContinuesBelowItsKey()
    {
        NarrowEditor narrow(u"instances:\n  - name: a\n    description: "_s);
        QTest::keyClick(&narrow.view, Qt::Key_End, Qt::ControlModifier);
        const QString words = u"some words "_s.repeated(8);
        QTest::keyClicks(&narrow.view, words);
        QCOMPARE(narrow.view.horizontalScrollBar()->maximum(), 0);
        const QTextLayout *rows = narrow.view.textCursor().block().layout();
        QCOMPARE_GT(rows->lineCount(), 2);
        for (int row = 1; row < rows->lineCount(); ++row) {
            const int column = rows->lineAt(row).textStart();
            const QRect place = narrow.placeOf(2, column);
            QCOMPARE_GT(place.left(), narrow.placeOf(2, 4).left());
            QTest::mouseClick(narrow.view.viewport(), Qt::LeftButton, {}, place.center());
            QCOMPARE(narrow.view.caretColumn(), column);
        }
        QVERIFY(narrow.document.text().endsWith(u"description: "_s + words));
    }

    void homeAndEndGoToTheEndsOfTheWholeLine()
    {
        NarrowEditor narrow(longSchedule + u"\n"_s);
        QTest::keyClick(&narrow.view, Qt::Key_End);
        QCOMPARE(narrow.view.caretColumn(), longSchedule.size());
        QTest::keyClick(&narrow.view, Qt::Key_Home, Qt::ShiftModifier);
        QCOMPARE(narrow.view.textCursor().selectedText(), longSchedule);
    }

    void theEndOfALongFileCanBeReached()
    {
        NarrowEditor narrow(QString(longSchedule + u'\n').repeated(200) + longSchedule);
        QTest::keyClick(&narrow.view, Qt::Key_End, Qt::ControlModifier);
        QTRY_VERIFY(narrow.view.viewport()->rect().contains(narrow.view.cursorRect().center()));
        QCOMPARE(narrow.view.caretLine(), 200);
    }

    void aMarkedLineIsTintedInEveryRow()
    {
        NarrowEditor narrow(u"a: b\n"_s + longSchedule + u"\nc: d"_s);
        narrow.view.setExtraSelections(editor::markLines(&narrow.view, 1, 1, look::Role::Change, {}));
        const QImage image = narrow.view.viewport()->grab().toImage();
        const auto colorAt = [&](int line, int column) {
            return image.pixelColor(image.width() - 8, narrow.placeOf(line, column).center().y());
        };
        QCOMPARE(colorAt(1, int(longSchedule.size())), colorAt(1, 0));
        QCOMPARE_NE(colorAt(1, 0), colorAt(2, 0));
    }

    void anEncryptedValueStaysOnOneRow()
    {
        for (int padding = 0; padding < 45; ++padding) {
            const QString line =
                u"a: [%1, ENC[age:%2], last]"_s.arg(QString(padding, u'x'), u"AA/A"_s.repeated(60));
            const NarrowEditor narrow(line);
            QCoreApplication::processEvents();
            const editor::chips::Chip chip = editor::chips::chipsIn(line).first();
            QVERIFY2(narrow.placeOf(0, chip.begin).top() == narrow.placeOf(0, chip.end - 1).top(),
                     qPrintable(QString::number(padding)));
        }
    }
};

CSIS_WIDGET_TEST_MAIN(TestWrapping)
#include "tst_wrapping.moc"
