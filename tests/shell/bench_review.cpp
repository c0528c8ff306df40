// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// How soon the rows of 200 items appear, and how long the UI thread stalls while they are applied. OpenTofu
// and AWS are simulated.
#include "tests/shell/loopwatch.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/project.h"
#include "widgets/look/look.h"

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

class ReviewBench : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void firstApplyOf200Items()
    {
        look::Look::instance().install(*qApp);
        QByteArray yaml = labProject();
        for (int i = 0; i < 97; ++i) // each has a home volume
            yaml += "  - {name: box" + QByteArray::number(i) + "}\n";
        const SimulatedProject project(yaml);
        Studio studio;
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        studio.controller().open(project.request.root);
        shell::RunsPage *page = studio.window().runsPage();
        studio.window().workspace()->setTarget(run::Target::Cloud);
        QVERIFY(studio.settle());

        const double clicked = monotonicMilliseconds();
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        while (!control<QWidget>(*page, u"change-row"_s))
            QCoreApplication::processEvents();
        studio.window().repaint();
        qInfo("rows after the click: %.0f ms (target 100)", monotonicMilliseconds() - clicked);
        QCOMPARE(page->review()->review().rows.size(), 200);

        const auto watch = [&](const char *phase, runreview::Review::Status end) {
            LoopWatch loop;
            loop.restart();
            while (page->current()->state().isActive() &&
                   (page->review()->review().status != end || page->review()->review().loading))
                turnFor(50);
            qInfo("longest stall while %s: %.0f ms of work, %.0f ms in all (target 16)", phase,
                  loop.longestWork(), loop.longest().wall);
            awaitReview(studio, end);
        };
        watch("planning", runreview::Review::Status::AwaitingApproval);
        click(studio.window(), u"Apply"_s);
        watch("applying", runreview::Review::Status::Applied);
    }
};

CSIS_WIDGET_TEST_MAIN(ReviewBench)
#include "bench_review.moc"
