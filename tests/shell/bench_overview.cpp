// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// How soon the Overview shows the last known rows of 200 items, and how long the UI thread stalls while it
// refreshes. OpenTofu and AWS are simulated.
#include "tests/shell/loopwatch.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/simulatedload.h"
#include "tests/support/program.h"

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

class OverviewBench : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void overviewOf200Items()
    {
        look::Look::instance().install(*qApp);
        QByteArray yaml = labProject();
        for (int i = 0; i < 97; ++i) // each has a home volume
            yaml += "  - {name: box" + QByteArray::number(i) + "}\n";
        const SimulatedProject project(yaml);
        CSIS_ENDS_WITH(project.apply(), 0);
        backdate(project.request.root);
        for (int i = 0; i < 20; ++i)
            simulateLoad(QByteArray("box" + QByteArray::number(i)).constData(),
                         [](int ago) { return ago % 50; });
        Studio studio;
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        shell::MainWindow &window = studio.window();
        const shell::LiveStatus *live = window.workspace()->live();
        const auto awaitRefresh = [&](const QDateTime &since) {
            while (!live->summary()->isChecked() || live->summary()->facts.usage.read < since.addSecs(-1) ||
                   window.overview()->schedule()->isReading())
                turnFor(50);
            turnFor(1000);
        };
        studio.controller().open(project.request.root);
        window.workspace()->setTarget(run::Target::Cloud);
        awaitRefresh(QDateTime::currentDateTimeUtc());

        QList<double> instances;
        QList<double> everything;
        for (int i = 0; i < 5; ++i) {
            window.actions()->action(u"file.close-tree"_s)->trigger();
            turnFor(1000);
            const double opened = monotonicMilliseconds();
            studio.controller().open(project.request.root);
            for (const auto &[times, rows] : {std::pair(&instances, 99), std::pair(&everything, 200)}) {
                while (live->summary()->rows.size() < rows || !live->summary()->facts.isStale ||
                       !window.overview()->list()->isVisible())
                    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
                window.repaint();
                times->append(monotonicMilliseconds() - opened);
            }
        }
        qInfo("last known instances after opening: %.0f ms; with their folded storages and people: %.0f ms "
              "(medians of 5, target 300)",
              percentile(instances, 0.5), percentile(everything, 0.5));
        awaitRefresh(QDateTime::currentDateTimeUtc());

        LoopWatch loop;
        loop.restart();
        click(window, u"Refresh"_s);
        awaitRefresh(QDateTime::currentDateTimeUtc());
        qInfo("longest stall while refreshing: %.0f ms of work, %.0f ms in all (target 16)",
              loop.longestWork(), loop.longest().wall);
    }
};

CSIS_WIDGET_TEST_MAIN(OverviewBench)
#include "bench_overview.moc"
