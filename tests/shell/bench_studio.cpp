// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Studio with 200 and with 2,000 items. Each session is a process of its own, so that its start and its
// memory count. CSIS_BENCH_BASELINE names this program as built from another commit, whose keystrokes are
// then compared.
#include "app/studio/controller.h"
#include "tests/shell/loopwatch.h"
#include "tests/shell/studiotest.h"
#include "tests/simulation/project.h"
#include "tests/support/benchmark.h"
#include "tests/support/program.h"
#include "tests/tools/synthetic.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/editpage/rootpanel.h"
#include "widgets/look/look.h"
#include "widgets/operations/editsheet.h"
#include "widgets/outline/outlineview.h"
#include "widgets/preview/codeview.h"
#include "widgets/preview/previewview.h"
#include "widgets/problems/problemview.h"
#include "widgets/workspace/actions.h"
#include "widgets/workspace/editortabs.h"
#include "widgets/workspace/views.h"

#include <QLineEdit>
#include <QStandardPaths>

#include <sys/resource.h>

using namespace csis;
using namespace Qt::StringLiterals;
using test::TreeShape;

namespace {

using Figures = QMap<QByteArray, double>;

/// Works in Studio as a user would, and prints each figure as "name=value".
class MeasuredSession
{
public:
    explicit MeasuredSession(const QString &project) : m_controller(project) {}

    void run(double startedAt)
    {
        m_controller.show();
        m_window.repaint();
        printStall("stall while opening", [this] { settle(); });
        print("start", test::monotonicMilliseconds() - startedAt);
        m_window.actions()->action(u"view.preview"_s)->trigger();
        m_window.actions()->action(u"view.effect"_s)->trigger();
        type();
        rusage usage{};
        getrusage(RUSAGE_SELF, &usage);
        print("memory", double(usage.ru_maxrss) / 1024);
        switchRoots();
        rename();
        breakEveryInstance();
    }

private:
    static void print(const char *name, double value) { std::printf("%s=%f\n", name, value); }

    static void printStall(const char *name, const auto &work)
    {
        const test::LoopWatch watch;
        work();
        print(name, watch.judged());
    }

    /// Waits until the views show the text that was typed.
    void settle()
    {
        const live::Session &session = *m_controller.session();
        const shell::Workspace &workspace = *m_window.workspace();
        QEventLoop loop;
        const auto check = [&] {
            if (session.verdict() && session.isCurrent() && !m_window.tabs()->isUntold() &&
                workspace.latest() == session.verdict() && workspace.refresher()->isShownDone())
                loop.quit();
        };
        QObject::connect(workspace.refresher(), &shell::Refresher::shown, &loop, check);
        QTimer::singleShot(0, &loop, check);
        loop.exec();
    }

    editor::YamlEditor *cursorAfter(const QByteArray &text)
    {
        for (const QString &file : m_controller.session()->files()) {
            const QByteArray bytes = m_controller.session()->bytes(file);
            if (!bytes.contains(text))
                continue;
            const QByteArrayList lines = bytes.first(bytes.indexOf(text) + text.size()).split('\n');
            m_window.tabs()->openFile(file);
            editor::YamlEditor *editor = m_window.tabs()->currentView()->editor();
            editor->setFocus();
            editor->goTo(int(lines.size()) - 1, int(lines.last().size()));
            test::turnFor(1000);
            return editor;
        }
        return nullptr;
    }

    void type()
    {
        editor::YamlEditor *editor = cursorAfter("machine_type: t3.large");
        QList<double> times;
        printStall("stall while typing", [&] {
            for (int i = 0; i < 100; ++i) {
                const double pressed = test::monotonicMilliseconds();
                QTest::keyClick(editor, i % 20 < 10 ? Qt::Key_X : Qt::Key_Backspace);
                settle();
                times.append(test::monotonicMilliseconds() - pressed);
                test::turnFor(30);
            }
            for (int i = 0; i < 100; ++i) { // a burst that does not wait for the views
                QTest::keyClick(editor, i < 50 ? Qt::Key_X : Qt::Key_Backspace);
                test::turnFor(5);
            }
            settle();
        });
        print("keystroke, median", test::percentile(times, 0.5));
        print("keystroke, p95", test::percentile(times, 0.95));
    }

    void switchRoots()
    {
        shell::Workspace *workspace = m_window.workspace();
        const QList<shell::RootModule> roots = workspace->views()->roots.list;
        if (workspace->configuration()->isSingleFile || roots.size() < 10)
            return;
        m_window.actions()->action(u"view.preview"_s)->trigger();
        const auto timeEach = [&](const char *name, const auto &change) {
            QList<double> times;
            for (const shell::RootModule &one : roots.first(10)) {
                const double began = test::monotonicMilliseconds();
                change(one);
                settle();
                while (!m_window.editPage()->hcl()->rootPanel()->isSettled())
                    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
                m_window.repaint();
                times.append(test::monotonicMilliseconds() - began);
            }
            print(name, test::percentile(times, 0.5));
        };
        timeEach("another root module",
                 [&](const auto &one) { workspace->selection()->select(one.builder); });
        timeEach("another run configuration", [&](const auto &one) {
            workspace->setRunConfiguration({.scope = {.builders = {one.root.name}}});
        });
        workspace->setRunConfiguration({});
        settle();
    }

    void rename()
    {
        outline::OutlineView *outline = m_window.editPage()->outline();
        const outline::Target group =
            outline->model()->target(outline->model()->find({u"groups"_s, u"team1"_s}));
        if (!group.isValid())
            return;
        Q_EMIT outline->renameAsked(group);
        auto *sheet = m_window.findChild<shell::EditSheet *>();
        test::turnFor(500);
        printStall("stall while renaming a group", [&] {
            for (int i = 0; i < 20; ++i) {
                QTest::keyClick(sheet->findChild<QLineEdit *>(), Qt::Key_X);
                test::turnFor(60);
            }
        });
        sheet->reject();
    }

    void breakEveryInstance()
    {
        if (editor::YamlEditor *editor = cursorAfter("instance_builders")) {
            printStall("stall for a problem in every instance", [&] {
                QTest::keyClick(editor, Qt::Key_X);
                settle();
                test::turnFor(500);
            });
        }
    }

    studio::Controller m_controller;
    shell::MainWindow &m_window = *m_controller.window();
};

/// Runs one session, and keeps the best of each figure.
void measure(const QString &program, const QString &project, Figures &best)
{
    QProcess session;
    session.start(program, {u"--measure"_s, project, QString::number(test::monotonicMilliseconds(), 'f')});
    QVERIFY(session.waitForFinished(280'000) && session.exitStatus() == QProcess::NormalExit);
    while (session.canReadLine()) {
        const QByteArrayList figure = session.readLine().trimmed().split('=');
        best[figure.first()] = std::min(figure.last().toDouble(), best.value(figure.first(), 1e9));
    }
    QVERIFY(best.contains("keystroke, p95"));
}

void measure(const QString &program, TreeShape shape, int items, Figures &best)
{
    const QTemporaryDir project;
    const auto files = test::syntheticTree(items / 2, items / 2, shape);
    for (const auto &[path, bytes] : files.asKeyValueRange())
        QVERIFY(test::writeBytes(project.filePath(path), bytes));
    measure(program, project.path(), best);
}

/// Applies 200 items with simulated OpenTofu and AWS. Studio starts with the sandbox, so that gets the
/// records.
void deploy(const QString &folder)
{
    const test::SimulatedProject project(
        test::syntheticTree(100, 100, TreeShape::OneFile).value(u"csis.yaml"_s));
    CSIS_ENDS_WITH(project.command("apply --yes --no-readiness-check"), 0);
    QVERIFY(project.validate().pending.items.isEmpty());
    QVERIFY(QDir().rename(project.request.root, folder));
    QDir deployed(folder);
    QVERIFY(deployed.mkpath(u".csis/sandbox"_s));
    for (const QString &name : {u"meta-state"_s, u"generated"_s})
        QVERIFY(deployed.rename(name, u".csis/sandbox/"_s + name));
}

} // namespace

class StudioBenchmark : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void deployedProject()
    {
        const QTemporaryDir folder;
        const QString project = folder.filePath(u"lab"_s);
        deploy(project);
        const QString other = test::environment("CSIS_BENCH_BASELINE");
        Figures ours;
        Figures baseline;
        for (int round = 0; round < 3 && !QTest::currentTestFailed(); ++round) {
            measure(QCoreApplication::applicationFilePath(), project, ours);
            if (!other.isEmpty())
                measure(other, project, baseline);
        }
        test::reportGoal("a keystroke with 200 deployed items, p95", ours["keystroke, p95"], 16);
        if (!other.isEmpty())
            test::checkRatio("that keystroke, to the other commit", ours["keystroke, p95"],
                             baseline["keystroke, p95"], 1.15);
    }

    void sessions_data()
    {
        QTest::addColumn<TreeShape>("shape");
        QTest::newRow("one file") << TreeShape::OneFile;
        QTest::newRow("two files") << TreeShape::TwoFiles;
        QTest::newRow("a file for each item") << TreeShape::ManyFiles;
        QTest::newRow("ten root modules") << TreeShape::ManyRoots;
    }
    void sessions()
    {
        QFETCH(TreeShape, shape);
        const QString other = test::environment("CSIS_BENCH_BASELINE");
        Figures usual;
        Figures large;
        Figures baseline;
        for (int round = 0; round < 3; ++round) {
            measure(QCoreApplication::applicationFilePath(), shape, 200, usual);
            if (!other.isEmpty())
                measure(other, shape, 200, baseline);
            measure(QCoreApplication::applicationFilePath(), shape, 2000, large);
        }
        test::reportGoal("a keystroke with 200 items, p95", usual["keystroke, p95"], 16);
        test::reportGoal("the start with 200 items", usual["start"], 700);
        for (const auto &[name, figure] : large.asKeyValueRange()) {
            if (name.startsWith("another"))
                test::reportGoal((name + ", 200 items").constData(), usual[name], 100);
            if (name.startsWith("stall"))
                test::reportGoal((name + ", 2,000 items").constData(), figure, 16);
            test::checkRatio((name + ", 2,000 items to 200").constData(), figure, usual[name], 12);
            if (name.startsWith("keystroke") && !other.isEmpty())
                test::checkRatio((name + ", to the other commit").constData(), usual[name], baseline[name],
                                 1.15);
        }
    }
};

int main(int argc, char **argv)
{
    QStandardPaths::setTestModeEnabled(true);
    QApplication app(argc, argv);
    if (const QStringList arguments = QCoreApplication::arguments(); arguments.value(1) == "--measure"_L1) {
        look::Look::instance().install(app);
        MeasuredSession session(arguments.value(2));
        session.run(arguments.value(3).toDouble());
        std::fflush(stdout);
        std::_Exit(0); // closing would ask about the unsaved text
    }
    StudioBenchmark benchmark;
    return test::run(benchmark, argc, argv);
}

#include "bench_studio.moc"
