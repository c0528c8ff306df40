// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/benchmark.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/look/look.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTest>
#include <QTextBlock>
#include <QTextLayout>

#include <algorithm>
#include <cstdio>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

QByteArray tenThousandLines()
{
    QByteArray text("storages:\n");
    for (int i = 0; text.count('\n') < 10'000; ++i) {
        const QByteArray n = QByteArray::number(i);
        text += "  - name: volume_" + n + "\n    type: aws-ebs\n    groups: [devs, ops]\n    state: active  # kept\n"
                "    config:\n      size: " + n + "\n      encrypted: true\n    description: \"volume " + n + "\"\n";
    }
    return text;
}

double milliseconds(qint64 nanoseconds)
{
    return double(nanoseconds) / 1e6;
}

} // namespace

class BenchEditor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void tenThousandLinesOpenAndType()
    {
        const QByteArray bytes = tenThousandLines();
        editor::EditorView view;
        editor::EditorDocument small(u"a.yml"_s);
        small.load("a: 1\n");
        view.setEditorDocument(&small);
        view.resize(900, 700);
        view.show();
        QTest::qWait(50);
        // A machine that others use only makes figures worse: the best of some rounds is the program's own.
        double opening = 1e9;
        double typing = 1e9;
        double openingTenth = 1e9;
        double typingTenth = 1e9;
        for (int round = 0; round < 3; ++round) {
            openAndType(view, bytes, opening, typing);
            openAndType(view, bytes.first(bytes.indexOf('\n', bytes.size() / 10) + 1), openingTenth, typingTenth);
        }
        test::reportGoal("opening 10,000 lines", opening, 50);
        test::reportGoal("the longest stall", typing, 16);
        test::checkRatio("opening to a tenth of the lines", opening, openingTenth, 12);
        test::checkRatio("the longest stall to a tenth of the lines", typing, typingTenth, 5);
    }

private:
    static void openAndType(editor::EditorView &view, const QByteArray &bytes, double &opening, double &typing)
    {
        editor::EditorDocument document(u"storages/all.yml"_s);
        QElapsedTimer clock;
        clock.start();
        document.load(bytes);
        const qint64 loaded = clock.nsecsElapsed();
        view.setEditorDocument(&document);
        view.editor()->viewport()->repaint();
        const qint64 opened = clock.nsecsElapsed();

        // Slices of colouring: the longest turn of the event loop until the last line has its colours.
        qint64 longest = 0;
        QElapsedTimer turn;
        const auto last = [&] { return document.textDocument()->lastBlock().previous().layout()->formats(); };
        while (last().isEmpty() && clock.elapsed() < 10'000) {
            turn.start();
            QCoreApplication::processEvents();
            longest = std::max(longest, turn.nsecsElapsed());
        }
        const qint64 coloured = clock.nsecsElapsed();
        const bool complete = !last().isEmpty();

        QList<qint64> keys;
        view.editor()->goTo(view.editor()->blockCount() / 2, 0);
        view.editor()->setFocus();
        QTest::qWait(100);
        for (int i = 0; i < 200; ++i) {
            turn.start();
            QTest::keyClick(view.editor(), i % 40 == 39 ? Qt::Key_Return : Qt::Key(Qt::Key_A + i % 26));
            QCoreApplication::processEvents();
            keys.append(turn.nsecsElapsed());
            if (i % 10 == 0)
                QTest::qWait(70); // change marks come a little later
        }
        std::ranges::sort(keys);
        turn.start();
        look::Look::instance().setPreference(look::Preference::Dark);
        const qint64 themed = turn.nsecsElapsed();
        look::Look::instance().setPreference(look::Preference::Light);
        view.setEditorDocument(nullptr);

        std::printf("FIGURE editor, %d lines: load %.1f ms, open and first paint %.1f ms (target 50), all coloured after %.1f ms, "
                    "longest turn %.1f ms (target 16)\n",
                    int(bytes.count('\n')), milliseconds(loaded), milliseconds(opened), milliseconds(coloured), milliseconds(longest));
        std::printf("FIGURE editor, %d lines: key median %.2f ms, p95 %.2f ms, worst %.2f ms (target 16); theme switch %.1f ms\n",
                    int(bytes.count('\n')), milliseconds(keys.at(keys.size() / 2)), milliseconds(keys.at(keys.size() * 95 / 100)),
                    milliseconds(keys.last()), milliseconds(themed));
        std::fflush(stdout);
        QVERIFY(complete);
        opening = std::min(opening, milliseconds(opened));
        typing = std::min(typing, std::max(milliseconds(longest), milliseconds(keys.last())));
    }
};

CSIS_WIDGET_TEST_MAIN(BenchEditor)
#include "bench_editor.moc"
