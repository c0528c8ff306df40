// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// How soon the Overview shows the last known rows of 30 instances and 300 people, and how long the UI thread
// stalls while it refreshes. OpenTofu and AWS are simulated.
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
    void overviewOfALargeClass()
    {
        look::Look::instance().install(*qApp);
        QByteArray yaml = "defaults: 2\nid: class\nregion: us-east-2\nusers:\n";
        for (int i = 100; i < 400; ++i)
            yaml += "  - {name: s" + QByteArray::number(i) + ", uid: 20" + QByteArray::number(i) +
                    ", public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + QByteArray(40, 'A') +
                    QByteArray::number(i) + "]}\n";
        yaml += "instances:\n";
        for (int i = 0; i < 30; ++i) { // each has a home volume and 20 people
            QByteArrayList people;
            for (int person = 0; person < 20; ++person)
                people.append("s" + QByteArray::number(100 + (((i * 10) + person) % 300)));
            yaml += "  - {name: box" + QByteArray::number(i) + ", users: [" + people.join(", ") + "]}\n";
        }
        const SimulatedProject project(yaml);
        CSIS_ENDS_WITH(project.apply(), 0);
        backdate(project.request.root);
        for (int i = 0; i < 30; ++i)
            simulateLoad(QByteArray("box" + QByteArray::number(i)).constData(),
                         [](int ago) { return ago % 50; });
        Studio studio;
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        shell::MainWindow &window = studio.window();
        const shell::LiveStatus *live = window.workspace()->live();
        const auto awaitRefresh = [&](const QDateTime &since) {
            while (!live->summary()->isChecked() || live->summary()->facts.usage.read < since.addSecs(-1) ||
                   window.overview()->schedule()->isBusy())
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
            for (const auto &[times, rows] : {std::pair(&instances, 30), std::pair(&everything, 360)}) {
                while (live->summary()->rows.size() < rows || !live->summary()->facts.isStale ||
                       !window.overview()->list()->isVisible())
                    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
                window.repaint();
                times->append(monotonicMilliseconds() - opened);
            }
        }
        qInfo("last known instances after opening: %.0f ms; with their storages and people: %.0f ms "
              "(medians of 5, targets 150 and 300)",
              percentile(instances, 0.5), percentile(everything, 0.5));
        awaitRefresh(QDateTime::currentDateTimeUtc());

        LoopWatch loop;
        loop.restart();
        click(window, u"Refresh"_s);
        awaitRefresh(QDateTime::currentDateTimeUtc());
        qInfo("longest stall while refreshing: %.0f ms of work, %.0f ms in all (target 16)",
              loop.longestWork(), loop.longest().wall);
        for (const QString &tab : {u"Cost"_s, u"People"_s, u"Resources"_s}) {
            loop.restart();
            QTimer::singleShot(0, &window, [&] { clickTab(window, tab); });
            turnFor(1000);
            qInfo("longest stall while showing %s: %.0f ms of work", qPrintable(tab), loop.longestWork());
        }
    }
};

CSIS_WIDGET_TEST_MAIN(OverviewBench)
#include "bench_overview.moc"
