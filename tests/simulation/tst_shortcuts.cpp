// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What an apply leaves out or does side by side, and when it must not. OpenTofu and AWS are simulated.
#include "core/runreview/reviewtext.h"
#include "tests/simulation/lab.h"

#include <QScopedValueRollback>

#include <QDirIterator>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class ShortcutsTest : public QObject
{
    Q_OBJECT

    /// What each root module got, in the order disks, efs and machines, according to the commands that ran.
    static QString plansOf(const SimulatedRun &run)
    {
        if (run.exit != 0)
            return run.err;
        QMap<QString, QString> plans;
        const QString folder = run.sent<events::RunStarted>().first().folder;
        for (const events::Step &step : run.sent<events::StepsPlanned>().first().steps) {
            const QByteArray log = fileBytes(u"%1/%2.log"_s.arg(folder, step.id));
            if (step.kind == events::StepKind::Plan)
                plans.insert(step.root, log.isEmpty()                    ? u"none"_s
                                        : log.contains("-refresh=false") ? u"quick"_s
                                                                         : u"full"_s);
        }
        QMap<QString, QString> reported;
        for (const events::Gate &gate : run.review.gates)
            reported.insert(gate.root, u"full"_s);
        for (const events::Skipped &one : run.review.skipped)
            reported[one.root] =
                one.what == events::Skipped::What::Refresh ? u"quick"_s : reported[one.root] + u"none"_s;
        return plans == reported ? plans.values().join(u' ')
                                 : u"reported as "_s + reported.values().join(u' ');
    }

    static void settle(const SimulatedProject &project)
    {
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(plansOf(project.apply()), u"none none none"_s);
    }

    static void setOnInstance(const char *name, const QString &attribute, const QJsonValue &value)
    {
        SimulatedAccount().set(u"aws_instance"_s, instanceId(name), attribute, value);
    }

    std::optional<SimulatedProject> m_project;

private Q_SLOTS:
    // Each function leaves the project as it would be after an apply.
    void initTestCase()
    {
        m_project.emplace(labProject() + "state: s3\n");
        m_project->edit("packages: [git]", "tags: {purpose: demo}");
    }

    void storagesAreAppliedSideBySide()
    {
        const SimulatedRun run = m_project->apply();
        CSIS_ENDS_WITH(run, 0);
        QCOMPARE(run.questions.size(), 1);
        QStringList applies;
        for (const events::Step &step : run.sent<events::StepsPlanned>().first().steps) {
            if (step.kind == events::StepKind::Apply)
                applies.append(step.id);
        }
        QString order;
        for (const events::Event &event : run.events) {
            if (const auto *started = event.as<events::StepStarted>();
                started && applies.contains(started->step))
                order += u'(';
            if (const auto *finished = event.as<events::StepFinished>();
                finished && applies.contains(finished->step))
                order += u')';
        }
        QCOMPARE(order, u"(())()"_s);
        settle(*m_project);
    }

    void anUnchangedProjectIsNotPlanned()
    {
        const SimulatedRun run = m_project->apply();
        QCOMPARE(plansOf(run), u"none none none"_s);
        QCOMPARE(run.review.status, runreview::Review::Status::NoChanges);
        QCOMPARE(conclusionOf(run), inEffect);
        QCOMPARE(run.review.resources.size(), 6);
        const QString sentence =
            u"Not planned, because nothing has changed and no drift was found: storages, instances."_s;
        QVERIFY2(run.err.contains(sentence), qPrintable(run.err));
        QVERIFY(runreview::ReviewText::markdown(run.review).contains(sentence));
    }

    void everythingIsPlannedOnRequest()
    {
        QCOMPARE(plansOf(m_project->plan()), u"full full full"_s);
        {
            const QScopedValueRollback all(m_project->request.plansEverything, true);
            QCOMPARE(plansOf(m_project->apply()), u"full full full"_s);
        }
        const QScopedValueRollback unobserved(m_project->request.stateQuery, false);
        QCOMPARE(plansOf(m_project->apply()), u"full full full"_s);
    }

    void anEditPlansItsRootModuleAndWhatReadsIt()
    {
        m_project->edit("purpose: demo", "purpose: test");
        const SimulatedRun run = m_project->apply();
        QCOMPARE(plansOf(run), u"none none quick"_s);
        QCOMPARE(run.questions.first().skipped.size(), 3);
        QCOMPARE(SimulatedAccount().named(u"aws_instance"_s, u"web"_s).value(u"tags")[u"purpose"], u"test"_s);
        m_project->edit("500 GiB", "600 GiB");
        QCOMPARE(plansOf(m_project->apply()), u"quick none quick"_s);
        QCOMPARE(volumeOf("data").value(u"size"), 600);
        QCOMPARE(plansOf(m_project->apply()), u"none none none"_s);
    }

    void driftIsPlanned()
    {
        const QJsonValue type = SimulatedAccount().named(u"aws_instance"_s, u"web"_s).value(u"instance_type");
        setOnInstance("web", u"instance_type"_s, u"t3.large"_s);
        QCOMPARE(plansOf(m_project->apply()), u"none none full"_s);
        QCOMPARE(SimulatedAccount().named(u"aws_instance"_s, u"web"_s).value(u"instance_type"), type);
    }

    void soIsWhatCouldNotBeRead()
    {
        SimulatedAccount().refuse(u"DescribeVolumes"_s, u"UnauthorizedOperation"_s);
        const SimulatedRun run = m_project->apply();
        SimulatedAccount().refuse(u"DescribeVolumes"_s, {});
        QVERIFY2(plansOf(run).startsWith("full "_L1), qPrintable(plansOf(run)));
    }

    void aPlanThatFindsMoreIsApplied()
    {
        // No observation compares that.
        const QString type = u"aws_dlm_lifecycle_policy"_s;
        SimulatedAccount().set(type, SimulatedAccount().all(type).first()[u"id"].toString(), u"description"_s,
                               u"other"_s);
        QCOMPARE(m_project->plan().review.status, runreview::Review::Status::Planned);
        QCOMPARE(plansOf(m_project->apply()), u"full none none"_s);
        QCOMPARE(m_project->plan().review.status, runreview::Review::Status::NoChanges);
    }

    void anOutdatedStateIsRefreshed()
    {
        // The plan is empty, so the state keeps the old value.
        SimulatedAccount().set(u"aws_ebs_volume"_s, volumeOf("data").value(u"id").toString(), u"iops"_s,
                               4000);
        m_project->edit("600 GiB", "600 GiB, iops: 4000");
        QVERIFY(plansOf(m_project->apply()).startsWith("full "_L1));
        m_project->edit("600 GiB", "700 GiB");
        QVERIFY(plansOf(m_project->apply()).startsWith("full "_L1));
    }

    void aStoppedInstanceIsNotTakenForRunning()
    {
        setOnInstance("gpu", u"instance_state"_s, u"stopped"_s);
        QCOMPARE(plansOf(m_project->apply()), u"none none none"_s);
        m_project->edit("purpose: test", "purpose: none");
        QCOMPARE(plansOf(m_project->apply()), u"none none full"_s);
        setOnInstance("gpu", u"instance_state"_s, u"running"_s);
    }

    void aSideEffectNeedsItsPlan()
    {
        setOnInstance("web", u"public_ip"_s, QString());
        QCOMPARE(plansOf(m_project->apply()), u"none none full"_s);
        QVERIFY(
            !SimulatedAccount().named(u"aws_instance"_s, u"web"_s).value(u"public_ip").toString().isEmpty());
    }

    void aRevocationIsRefreshed()
    {
        m_project->edit("users: [member]", "users: [owner]");
        QCOMPARE(plansOf(m_project->apply()), u"none none full"_s);
        settle(*m_project);
    }

    void otherInputsArePlanned()
    {
        qputenv("TF_VAR_sft_enrollment_token", "token");
        QVERIFY(!plansOf(m_project->apply()).contains("none"_L1));
        qunsetenv("TF_VAR_sft_enrollment_token");
        settle(*m_project);

        QVERIFY(writeBytes(m_project->path(u"generated/storage/efs/storage-generation/.terraform.lock.hcl"_s),
                           "# another provider\n"));
        QCOMPARE(plansOf(m_project->apply()), u"none quick none"_s);

        const QString state = QDirIterator(SimulatedAccount::path() + u".states"_s, {u"efs.tfstate"_s},
                                           QDir::Files, QDirIterator::Subdirectories)
                                  .next();
        QVERIFY(
            writeBytes(state, fileBytes(state).replace("arn:aws:elasticfilesystem:simulated", "arn:other")));
        QVERIFY2(plansOf(m_project->apply()).startsWith("none full "_L1), "a changed state");
    }

    void soAreAFreshCloneAndEditedModules()
    {
        QVERIFY(QDir(m_project->path(u"_private"_s)).removeRecursively());
        QCOMPARE(plansOf(m_project->apply()), u"full full full"_s);
        m_project->edit("locals {", "# Edited.\nlocals {", u"tfmodules/aws_storage_ebs/main.tf"_s);
        for (int run = 0; run < 2; ++run)
            QCOMPARE(plansOf(m_project->apply()), u"full full full"_s);
    }

    void cleanupTestCase() { m_project.reset(); }
};

CSIS_TEST_MAIN(ShortcutsTest)
#include "tst_shortcuts.moc"
