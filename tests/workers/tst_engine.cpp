// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What was applied and could not be recorded is said, and is no success.
#include "core/lifecycle/recording.h"
#include "core/secrets/opener.h"
#include "tests/simulation/project.h"
#include "tests/support/countingrandom.h"
#include "tests/support/program.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/pipeline/projectrun.h"

#include <QDirIterator>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace csis;
using test::writeBytes;

class EngineTest : public QObject
{
    Q_OBJECT
private:
    std::optional<test::SimulatedProject> m_project;
    QString m_tree;
    QStringList m_said;
    QStringList m_applied;

    struct Ended {
        int exit = -1;
        QString error;
    };

    // A real run, of the storages where nothing else is said; `afterApply` is called when the first root has been applied.
    Ended run(const std::function<void(runs::ProjectRun &)> &afterApply, int recordsTimeoutMs = 300,
              const QList<lifecycle::Lifecycle> &lifecycles = {lifecycle::Lifecycle::Storage})
    {
        m_project->request.lifecycles = lifecycles;
        m_project->request.recordsTimeoutMs = recordsTimeoutMs;
        QStringList applies;
        m_project->onEvent = [&](const events::Event &event, runs::ProjectRun &running) {
            if (const auto *planned = event.as<events::StepsPlanned>()) {
                for (const events::Step &step : planned->steps) {
                    if (step.kind == events::StepKind::Apply)
                        applies.append(step.id);
                }
            }
            const auto *finished = event.as<events::StepFinished>();
            if (!finished || !applies.contains(finished->step) || finished->exit != 0)
                return;
            m_applied.append(finished->step);
            if (m_applied.size() == 1)
                afterApply(running);
        };
        const test::SimulatedRun ended = m_project->apply();
        m_said = ended.err.split(u'\n');
        return {ended.exit, ended.error};
    }

    QString lockPath() const { return m_tree + u"/.csis/records.lock"_s; }

private Q_SLOTS:
    void init()
    {
        m_tree = m_project.emplace().request.root;
        m_said.clear();
        m_applied.clear();
        QVERIFY(files::copyTemplate(test::sourceDir(), u"quickstart"_s, m_tree, false).has_value());
        test::replaceExampleKeys(m_tree);
    }

    void whatIsAppliedIsRecorded()
    {
        const Ended ended = run([](runs::ProjectRun &) {});
        QVERIFY2(ended.exit == 0, qPrintable(ended.error + u'\n' + m_said.join(u'\n')));
        QVERIFY(m_applied.size() > 1);
        const meta::Read records = runs::readRecords(m_tree);
        QCOMPARE(records.state.runs[u"runs"_s].list().size(), 1);
        QCOMPARE(records.state.runs[u"runs"_s].list().front()[u"ok"_s].boolean(), true);
        QVERIFY(records.state.files.contains(u"applied-roots.yaml"_s) || records.state.files.contains(u"storage-state.yaml"_s));
    }

    /// Numbers, truth values and choices that are encrypted: the tool reads their values, and nothing else shows them. What is
    /// recorded is known again.
    void encryptedValuesAreOpenedForTheToolAlone()
    {
        test::CountingRandom random(3);
        const auto identity = secrets::age::Identity::generate(random);
        const std::array recipients{*identity->recipient()};
        const auto marker = [&](const QString &plain) { return secrets::seal(plain, recipients, random)->toLatin1(); };
        qputenv("CSIS_CONFIG_IDENTITY", QByteArray(secrets::viewOf(identity->text()).toByteArray()));
        const auto forget = qScopeGuard([] { qunsetenv("CSIS_CONFIG_IDENTITY"); });
        const QByteArray state = marker(u"active"_s);
        QVERIFY(test::edit(m_tree + u"/cfg/builders.yml"_s, "size: 20", "size: " + marker(u"4117"_s)));
        QVERIFY(test::edit(m_tree + u"/storages/storages.yaml"_s, "- name: results\n", "- name: results\n    state: " + state + "\n    share_mode: " + marker(u"2775"_s) + '\n'));
        const Ended ended = run([](runs::ProjectRun &) {});
        QVERIFY2(ended.exit == 0, qPrintable(ended.error + u'\n' + m_said.join(u'\n')));
        QCOMPARE(test::SimulatedAccount().named(u"aws_ebs_volume"_s, u"results"_s).value(u"size").toVariant().toInt(), 4117);
        const QString record = m_tree + u"/meta-state/storage-state.yaml"_s;
        const QByteArray recorded = test::fileBytes(record);
        QVERIFY2(recorded.contains("    state: " + state + '\n') && recorded.contains("to: " + state + '\n'), recorded.constData());
        for (const QString &folder : {u"/generated"_s, u"/meta-state"_s}) {
            QDirIterator files(m_tree + folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
            while (files.hasNext()) {
                const QByteArray bytes = test::fileBytes(files.next());
                QVERIFY2(!QString::fromUtf8(bytes).contains(QRegularExpression(uR"((?<![\w-])(4117|2775)\b)"_s)), qPrintable(files.filePath()));
            }
        }
        const auto again = runs::loadTree({m_tree, {}, {}}, files::SystemClock().now());
        QVERIFY(again && again->loads);
        QCOMPARE(again->meta.storageState.value(u"results"_s).state, u"active"_s);
        lifecycle::Root disks;
        disks.lifecycle = u"storage"_s;
        disks.name = u"disks"_s;
        QVERIFY(lifecycle::recordApplied(*again->configuration, again->meta, disks, {}).files.value(meta::file::storageState).isEmpty());
    }

    // What was confirmed for a mount that was declared again since says nothing of its next detach.
    void anApplyUsesUpAllReceiptsOfItsRoot()
    {
        CSIS_ENDS_WITH(m_project->command("run storage --no-dry-run"), 0);
        const QString folder = m_tree + u"/generated/instance-image/machines/instance-generation/unmount-receipts"_s;
        const QString mirror = QString(folder).replace("/generated/"_L1, "/_private/"_L1);
        for (const QString &one : {folder, mirror})
            QVERIFY(writeBytes(one + u"/analysis__results.json"_s, R"({"ok": true, "instance": "analysis", "storage": "results"})"));
        const Ended ended = run([](runs::ProjectRun &) {}, 300, {lifecycle::Lifecycle::InstanceImage});
        QVERIFY2(ended.exit == 0, qPrintable(ended.error + u'\n' + m_said.join(u'\n')));
        QCOMPARE(m_applied.size(), 1);
        QVERIFY(!QFile::exists(folder));
        QVERIFY(!QFile::exists(mirror));
    }

    void aHeldRecordIsAFailure()
    {
        std::optional<Result<process::FileLock>> held;
        const Ended ended = run([&](runs::ProjectRun &) { held.emplace(process::FileLock::take(lockPath(), 1000)); }, 300,
                                {lifecycle::Lifecycle::Storage, lifecycle::Lifecycle::InstanceImage});
        QVERIFY(held && held->has_value());
        QCOMPARE(ended.exit, 1);
        // The storages are applied side by side, and nothing goes on from a root that is not recorded.
        QCOMPARE(m_applied.filter(u"storage."_s), m_applied);
        QStringList errors;
        for (const QString &step : std::as_const(m_applied)) {
            const QString root = step.section(u'.', 1, 1);
            const QString sentence = u"%1 was applied but not recorded: another program (process %2) holds %3; try again when it is done"_s.arg(root).arg(::getpid()).arg(lockPath());
            QVERIFY2(m_said.contains(u"Reason: "_s + sentence), qPrintable(m_said.join(u'\n')));
            errors.append(u"LifecycleRunError: "_s + sentence);
        }
        QVERIFY2(errors.contains(ended.error), qPrintable(ended.error));
    }

    void aRefusedRecordIsAFailure()
    {
        const QString record = m_tree + u"/meta-state/storage-state.yaml"_s;
        const Ended ended = run([&](runs::ProjectRun &) {
            QFile::remove(record);
            QVERIFY(writeBytes(record, "storages: several\n"));
        });
        QCOMPARE(ended.exit, 1);
        QVERIFY2(ended.error.contains(u" was applied but not recorded: meta-state file meta-state/storage-state.yaml: "_s), qPrintable(ended.error));
        QCOMPARE(test::fileBytes(record), "storages: several\n");
    }

    // A link to nowhere is there and cannot be read: what follows from the records does not follow from the rest of them.
    void nothingIsDerivedFromRecordsThatCannotBeRead()
    {
        const QString record = m_tree + u"/meta-state/storage-state.yaml"_s;
        const Ended ended = run([&](runs::ProjectRun &) {
            QFile::remove(record);
            QVERIFY(QFile::link(u"/nowhere/at-all"_s, record));
        });
        QCOMPARE(ended.exit, 1);
        QVERIFY2(ended.error.contains(u" was applied but not recorded: %1 is a link to a file that does not exist"_s.arg(record)), qPrintable(ended.error));
        QCOMPARE(QFile::symLinkTarget(record), u"/nowhere/at-all"_s);
    }

    void aJournalThatCannotBeWrittenIsAFailure()
    {
        const QString journal = m_tree + u"/meta-state/runs.yaml"_s;
        QVERIFY(QDir().mkpath(journal));
        const Ended ended = run([](runs::ProjectRun &) {});
        QCOMPARE(ended.exit, 1);
        QVERIFY2(ended.error.startsWith(u"LifecycleRunError: the run could not be added to meta-state/runs.yaml: "_s), qPrintable(ended.error));
    }

    // A stop that comes while another program holds the records ends the wait.
    void aStopEndsTheWait()
    {
        std::optional<Result<process::FileLock>> held;
        QTimer stops;
        const Ended ended = run(
            [&](runs::ProjectRun &engine) {
                held.emplace(process::FileLock::take(lockPath(), 1000));
                connect(&stops, &QTimer::timeout, this, [&engine] { engine.stop(); });
                stops.start(400);
            },
            std::numeric_limits<int>::max());
        QCOMPARE(ended.exit, 1);
        QVERIFY2(ended.error.contains(u" was applied but not recorded: "_s), qPrintable(ended.error));
    }

    // OpenTofu and GCS are simulated.
    void onlyARateLimitedPushIsRepeated()
    {
        const QTemporaryDir folder;
        const auto pushAfter = [&](const QString &error) {
            const QString script = u"if [ -e tried ]; then rm tried; else touch tried; echo \"$0\" >&2; exit 1; fi"_s;
            return runs::BackendClient({u"/bin/sh"_s, {u"-c"_s, script, error}, folder.path()}).push("{}", 0);
        };
        QVERIFY(pushAfter(u"Failed to upload state: googleapi: Error\n429: rateLimitExceeded"_s));
        QVERIFY(!pushAfter(u"googleapi: Error 403"_s));
    }
};

CSIS_TEST_MAIN(EngineTest)
#include "tst_engine.moc"
#include "workers/runs/backendclient.h"
