// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Taking access away comes first, and lasts. Git is real; OpenTofu and AWS are simulated.
#include "tests/simulation/lab.h"
#include "tests/simulation/setups.h"

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class RevocationsTest : public QObject
{
    Q_OBJECT

    /// What an instance would fetch if it started now.
    static QByteArray published(const char *instance)
    {
        for (const QJsonObject &one : SimulatedAccount().all(u"aws_ssm_parameter"_s)) {
            if (one[u"name"].toString().endsWith(instanceId(instance) + u"/0"_s))
                return QByteArray::fromBase64(one[u"value"].toString().section(u' ', 2).toLatin1());
        }
        return {};
    }

    static bool admitsMember(const char *instance) { return published(instance).contains("\nuser member "); }

    static void git(const SimulatedProject &project, const char *line)
    {
        const QString command =
            u"-c user.name=test -c user.email=test@example.org "_s + QLatin1StringView(line);
        CSIS_ENDS_WITH(runCommand(u"git"_s, command.split(u' '), project.request.root), 0);
    }

    static void commit(const SimulatedProject &project)
    {
        git(project, "add csis.yaml meta-state tfmodules");
        git(project, "commit -m change");
    }

    static void deploy(const SimulatedProject &project)
    {
        git(project, "init -b main");
        CSIS_ENDS_WITH(project.apply(), 0);
        commit(project);
        QVERIFY(admitsMember("web") && admitsMember("gpu"));
    }

    static Printed applyUnattended(const SimulatedProject &project)
    {
        return project.command("apply --yes --no-readiness-check --sync");
    }

    static QByteArray sharedLab() { return labProject() + "state: s3\naccount_id: '123456789012'\n"; }

private Q_SLOTS:
    void aLeaverLosesAccessWhateverIsWrong_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::newRow("a terminated instance") << ""_ba << ""_ba;
        QTest::newRow("an invalid instance") << "image: gpu"_ba << "image: debian-13"_ba;
        QTest::newRow("a missing entry") << "  - {name: gpu"_ba << "# "_ba;
        QTest::newRow("a blocked plan") << "size: 500 GiB"_ba << "size: 500 GiB, encrypted: false"_ba;
        QTest::newRow("a failed apply")
            << "instances:\n"_ba << "instances:\n  - {name: bad, image: linux}\n"_ba;
    }

    void aLeaverLosesAccessWhateverIsWrong()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        SimulatedProject project(labProject());
        deploy(project);
        CSIS_ENDS_WITH(project.command("stop gpu --yes"), 0);
        CSIS_ENDS_WITH(project.command("remove user member"), 0);
        QVERIFY(fileBytes(project.path()).contains("users: []"));
        SimulatedAccount().refuse(u"module.storage_bad_home.aws_ebs_volume.this"_s, u"VolumeLimitExceeded"_s);
        before.isEmpty() ? SimulatedAccount().put(u"aws_instance"_s, instanceId("gpu"), {})
                         : project.edit(before, after);

        project.approves = false;
        CSIS_ENDS_WITH(project.apply(), 1);
        QVERIFY(admitsMember("web"));
        project.approves = true;
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 1);
        QCOMPARE(run.questions.size(), 1);
        VERIFY_HAS(run.review.warnings().join(u'\n'), "Revoked on web (simulated): the login of member.");
        QVERIFY(!admitsMember("web") && !admitsMember("gpu") && published("web").contains("\nkey owner "));
    }

    void anInstanceThatHasJustStartedIsToldOfARevocation()
    {
        SimulatedProject project(labProject());
        deploy(project);
        CSIS_ENDS_WITH(project.command("stop gpu --yes"), 0);
        project.edit("users: [member]", "users: [owner]");
        project.onEvent = [](const events::Event &event, runs::ProjectRun &) {
            if (event.as<events::Answer>())
                startFromOutside("gpu", 2);
        };
        VERIFY_HAS(project.apply().err, "Revoked on gpu (simulated)");
    }

    void theNameOfADeletedInstanceDoesNotRemoveItsUser()
    {
        const SimulatedProject project(labProject());
        project.edit("name: gpu", "name: member");
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("remove member"), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        // Another clone has only meta-state, once the request is tidied away.
        QVERIFY(QDir(project.path(u".csis/removed"_s)).removeRecursively());
        const QByteArray text = labProject().left(labProject().indexOf("  - {name: gpu"));
        QVERIFY(writeBytes(project.path(), text));
        const Printed again = project.command("remove member");
        CSIS_ENDS_WITH(again, 2);
        VERIFY_HAS(again.err, "remove user member");
        QCOMPARE(fileBytes(project.path()), text);
    }

    void anotherBranchDoesNotGiveItBack_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QByteArray>("grant");
        QTest::newRow("a login") << "name: member,"_ba << "name: member, is_enabled: false,"_ba
                                 << "the login of member"_ba;
        QTest::newRow("one instance") << "users: [member]"_ba << "users: []"_ba << "the login of member"_ba;
        QTest::newRow("a key") << "IBBB"_ba << "ICCC"_ba << "a key of member"_ba;
        QTest::newRow("sudo") << "admin: true"_ba << "admin: false"_ba << "sudo for owner"_ba;
    }

    void anotherBranchDoesNotGiveItBack()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        QFETCH(const QByteArray, grant);
        SimulatedProject project(labProject());
        deploy(project);
        git(project, "switch -c leave");
        project.edit(before, after);
        commit(project);
        CSIS_ENDS_WITH(project.apply(), 0);
        const QByteArray revoked = published("gpu");
        git(project, "switch main");
        const Printed blocked = applyUnattended(project);
        CSIS_ENDS_WITH(blocked, 1);
        VERIFY_HAS(blocked.err, grant + ", which ");
        QCOMPARE(published("gpu"), revoked);

        project.request.restoredUsers = {QString::fromUtf8(grant.split(' ').last())};
        CSIS_ENDS_WITH(project.apply(), 0);
        QVERIFY(published("gpu") != revoked);
        CSIS_ENDS_WITH(applyUnattended(project), 0);
    }

    void aColleagueLearnsOfItEvenFromABlockedRun()
    {
        SimulatedProject project(sharedLab());
        deploy(project);
        git(project, "clone . ../project-clone");
        CSIS_ENDS_WITH(project.command("remove member"), 0);
        project.edit("image: gpu", "image: debian-13");
        CSIS_ENDS_WITH(applyUnattended(project), 1);
        project.request.root += u"-clone"_s;
        VERIFY_HAS(project.apply().err, "This configuration gives back the login of member");
        QVERIFY(!admitsMember("web"));
        CSIS_ENDS_WITH(project.command("remove member"), 0);
        QCOMPARE(conclusionOf(project.apply()), inEffect);
    }

    void aRevocationWithoutARecordLastsToo()
    {
        SimulatedProject project(sharedLab());
        deploy(project);
        git(project, "clone . ../project-clone");
        project.edit("500 GiB", "600 GiB");
        CSIS_ENDS_WITH(project.apply(), 0);
        project.request.root += u"-clone"_s;
        CSIS_ENDS_WITH(project.command("remove member"), 0);
        VERIFY_HAS(project.apply().err, "meta-state is behind");
        git(project, "diff --exit-code meta-state");
        project.request.root.chop(6);
        VERIFY_HAS(project.apply().err, "The plan gives back the login of member");
        QVERIFY(!admitsMember("web"));
    }

    void anEditOrARevertGivesItBack()
    {
        SimulatedProject project(sharedLab());
        deploy(project);
        const QByteArray original = fileBytes(project.path());
        CSIS_ENDS_WITH(project.command("remove member"), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        QVERIFY(writeBytes(project.path(), original));
        CSIS_ENDS_WITH(project.apply(), 0);
        QVERIFY(admitsMember("web"));

        CSIS_ENDS_WITH(project.command("remove member"), 0);
        git(project, "commit -m leave csis.yaml");
        CSIS_ENDS_WITH(project.apply(), 0);
        git(project, "revert --no-edit HEAD");
        git(project, "clone . ../project-job");
        project.request.root += u"-job"_s;
        CSIS_ENDS_WITH(applyUnattended(project), 0);
        QVERIFY(admitsMember("web"));
    }

    void aMistakeAmongTheUsersRevokesNothing()
    {
        const SimulatedProject project(labProject());
        deploy(project);
        const QByteArray original = fileBytes(project.path());
        const QByteArray declaration = published("gpu");
        for (const auto &[before, after] : {std::pair("users: [member]", "users: [membr]"),
                                            {"member, public_keys", "member, public_key"}}) {
            project.edit(before, after);
            CSIS_ENDS_WITH(applyUnattended(project), 1);
            QCOMPARE(published("gpu"), declaration);
            QVERIFY(writeBytes(project.path(), original));
        }
    }

    void theAccountsOfARegisteredAmiAreNotRevokedInSilence()
    {
        const SimulatedProject project;
        copyQuickstart(project);
        const QString instances = u"instances/instances.yaml"_s;
        project.edit("stock_image:", "# stock_image:", u"cfg/builders.yml"_s);
        QVERIFY(writeBytes(project.path(u"storages/storages.yaml"_s), "storages: []\n"));
        QVERIFY(writeBytes(project.path(instances), "instances:\n  - {name: web, image: workbench}\n"));
        CSIS_ENDS_WITH(project.command("image register workbench --ami ami-0123456789abcdef0"), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("remove user bob"), 0);
        for (int attempt = 0; attempt < 2; ++attempt) {
            const SimulatedRun run = project.apply();
            CSIS_ENDS_WITH(run, 1);
            QVERIFY2(run.error.contains("Access to instance web is not revoked for bob"_L1),
                     qPrintable(run.error));
        }
        project.edit("  - {", "  # csis: ignore instance.unmanaged-accounts LDAP has them\n  - {", instances);
        CSIS_ENDS_WITH(project.apply(), 0);
    }

    void aReviewedJobRevokesAndAddsAnInstance()
    {
        const SimulatedProject project(labProject());
        deploy(project);
        CSIS_ENDS_WITH(project.command("remove member"), 0);
        project.edit("instances:\n", "instances:\n  - {name: next, image: linux}\n");
        CSIS_ENDS_WITH(project.command("plan --no-readiness-check --out ../reviewed.json"), 0);
        QVERIFY(admitsMember("web"));
        const Printed job = project.command("apply --no-readiness-check --approved ../reviewed.json");
        CSIS_ENDS_WITH(job, 0);
        VERIFY_HAS(job.err.first(job.err.indexOf("Creation complete"_L1)), "Revoked on gpu, web");
        VERIFY_HAS(job.err, "Everything is in effect.");
    }
};

CSIS_TEST_MAIN(RevocationsTest)
#include "tst_revocations.moc"
