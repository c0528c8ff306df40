// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// How the time to load, validate and generate a project grows with its size.
#include "core/rules/verdict.h"
#include "tests/support/benchmark.h"
#include "tests/support/testmain.h"
#include "tests/tools/synthetic.h"

using namespace csis;
using namespace Qt::StringLiterals;
using test::TreeShape;

class GenerationBenchmark : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void growth_data()
    {
        QTest::addColumn<TreeShape>("shape");
        QTest::newRow("one file") << TreeShape::OneFile;
        QTest::newRow("two files") << TreeShape::TwoFiles;
        QTest::newRow("a file for each item") << TreeShape::ManyFiles;
    }
    void growth()
    {
        QFETCH(TreeShape, shape);
        const auto timesOf = [&](int items) {
            config::SourceTree tree{u"/project"_s, test::syntheticTree(items / 2, items / 2, shape), {}};
            const auto generate = [&](rules::Judge &judge) {
                const rules::Verdict result =
                    judge.judge(tree, {}, {.lifecycles = lifecycle::allLifecycles()});
                QVERIFY2(result.emitted, qPrintable(result.stopped));
            };
            const auto fromScratch = [&] {
                rules::Judge judge;
                generate(judge);
            };
            const auto afterKey = [&, judge = std::make_shared<rules::Judge>()] {
                QByteArray &text = *std::ranges::find_if(
                    tree.files, [](const QByteArray &one) { return one.contains("t3.large"); });
                text.insert(text.indexOf("t3.large") + 8, 'x');
                generate(*judge);
            };
            return std::pair(test::bestTime(fromScratch, 7), test::bestTime(afterKey, 30));
        };
        const auto [first, again] = timesOf(200);
        const auto [largeFirst, largeAgain] = timesOf(2000);
        test::reportGoal("growth from 200 to 2,000 items", std::max(largeFirst / first, largeAgain / again),
                         10, "times");
        test::checkRatio("from scratch, 2,000 items to 200", largeFirst, first, 16);
        test::checkRatio("after a key, 2,000 items to 200", largeAgain, again, 16);
    }
};

CSIS_TEST_MAIN(GenerationBenchmark)
#include "bench_generation.moc"
