// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Changes that are made in AWS behind our back. Git is real; OpenTofu and AWS are simulated.
#include "core/aws/portrules.h"
#include "tests/simulation/consolechanges.h"
#include "tests/simulation/lab.h"
#include "tests/simulation/setups.h"
#include "workers/files/system.h"
#include "workers/instances/statequery.h"

#include <random>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// CSIS_SEEDS sets the number of changes that every view is asked about.
class DriftTest : public QObject
{
    Q_OBJECT

    static void git(const SimulatedProject &project, const char *line)
    {
        const QString command =
            u"-c user.name=test -c user.email=test@example.org "_s + QLatin1StringView(line);
        CSIS_ENDS_WITH(runCommand(u"git"_s, command.split(u' '), project.request.root), 0);
    }

    static QJsonObject jsonOf(const Printed &printed)
    {
        return QJsonDocument::fromJson(printed.out.toUtf8()).object();
    }

    /// The addresses that an output reports as changed.
    static QSet<QString> driftIn(const QJsonObject &json)
    {
        QSet<QString> addresses;
        for (const QJsonValue one : json[u"drift"].toArray())
            addresses.insert(one[u"resource"].toString());
        return addresses - QSet{QString()};
    }

    static void compareViews(const SimulatedProject &project, const ConsoleChange &change, double applied)
    {
        const deployed::ResourceKind &kind = *deployed::ResourceKind::of(change.type);
        const Printed drift = project.command("drift --strict --json");
        const Printed status = project.command("status --all --json");
        const QJsonObject cost = jsonOf(project.command("cost --json"));
        const SimulatedRun plan = project.plan();
        CSIS_ENDS_WITH(drift, 1);
        if (change.attribute.isEmpty() && kind.role == deployed::ResourceKind::Role::Item) {
            VERIFY_HAS(drift.out, "missing");
            VERIFY_HAS(status.out, "missing");
            VERIFY_HAS(plan.err, "was not found");
            return;
        }
        const QSet<QString> found = driftIn(jsonOf(drift));
        QVERIFY2(found.size() == 1, qPrintable(drift.err + drift.out.right(600)));
        QCOMPARE(driftIn(jsonOf(status)), found);
        // `cost` reads the listings, which have everything that is billed by the hour.
        const bool isResized = change.attribute == "instance_type"_L1 || change.attribute == "size"_L1;
        QVERIFY(isResized || kind.type == "aws_eip"_L1 ? driftIn(cost) == found
                                                       : found.contains(driftIn(cost)));
        QCOMPARE(cost[u"monthly"].toDouble() > applied, isResized);
        QCOMPARE(plan.review.drift.size(), 1);
        const QString planned = plan.review.drift.first().address;
        VERIFY_HAS(planned, qPrintable(change.type));
        QVERIFY(found.contains(planned) || kind.role == deployed::ResourceKind::Role::Setting);
    }

    static QJsonObject theAddress() { return SimulatedAccount().all(u"aws_eip"_s).value(0); }

private Q_SLOTS:
    void anyOneChangeIsSeenEverywhere()
    {
        SimulatedProject project(projectOfEveryKind());
        git(project, "init -b main");
        CSIS_ENDS_WITH(project.apply(), 0);
        git(project, "add csis.yaml meta-state tfmodules");
        git(project, "commit -m start");
        project.edit("192.0.2.0/24", "192.0.2.0/25");
        git(project, "commit -am change");
        CSIS_ENDS_WITH(project.apply(), 0); // like a job, it does not commit meta-state
        git(project, "clone . ../project-clone");
        const Printed untouched = project.command("drift --strict");
        CSIS_ENDS_WITH(untouched, 0);
        const double applied = jsonOf(project.command("cost --json")).value(u"monthly").toDouble();

        const QSet<QString> generated =
            resourceTypesIn(project.request.root) + resourceTypesIn(sourceDir() + u"/tfmodules"_s);
        QVERIFY(generated.contains(u"aws_eip"_s) && generated.contains(u"aws_iam_role"_s));
        for (const QString &type : generated)
            QVERIFY2(deployed::ResourceKind::of(type), qPrintable(type + u" has no description"_s));

        Result<runs::LoadedTree> tree = runs::loadTree({project.request.root}, files::SystemClock().now());
        const auto check = [&] {
            return *runs::queryState(*tree, {}, QProcessEnvironment::systemEnvironment(), true);
        };
        const qsizetype roots = meta::appliedRoots(tree->meta).size();
        QCOMPARE(check().verifiedRoots.size(), roots);
        QList<ConsoleChange> changes = possibleChanges();
        QSet<QByteArray> tried;
        for (const ConsoleChange &change : std::as_const(changes)) {
            if (tried.contains(change.name()))
                continue;
            tried.insert(change.name());
            const auto undo = change.make();
            const auto report = check();
            QVERIFY2(!report.drift.isEmpty() && report.unavailable.isEmpty() &&
                         report.verifiedRoots.size() < roots,
                     change.name());
        }

        std::mt19937 random(1); // NOLINT(cert-msc32-c, cert-msc51-cpp): a failure must be repeatable
        std::ranges::shuffle(changes, random);
        const QString checkout = project.request.root;
        for (const ConsoleChange &change :
             changes.mid(0, std::max(4, qEnvironmentVariableIntValue("CSIS_SEEDS")))) {
            const auto undo = change.make();
            for (const QString &root : {checkout, QString(checkout + u"-clone"_s)}) {
                project.request.root = root;
                compareViews(project, change, applied);
                QVERIFY2(!QTest::currentTestFailed(), qPrintable(QString::fromUtf8(change.name()) + root));
            }
            git(project, "clean -fdxq");
            git(project, "checkout .");
        }
    }

    void theAddressOfAClass()
    {
        SimulatedProject project(projectOfEveryKind());
        CSIS_ENDS_WITH(project.apply(), 0);
        VERIFY_HAS(project.command("status").out, "203.0.113.5");

        SimulatedAccount().refuse(u"DescribeSecurityGroups"_s, u"UnauthorizedOperation"_s);
        const Printed unread = project.command("drift --strict");
        QVERIFY2(unread.exit == 1 && unread.out.contains("Not checked"_L1) &&
                     !unread.out.contains("no drift"_L1),
                 qPrintable(unread.all()));
        SimulatedAccount().refuse(u"DescribeSecurityGroups"_s, {});

        QJsonObject address = theAddress();
        SimulatedAccount().put(u"aws_eip"_s, address[u"id"].toString(), {});
        const Printed released = project.command("status --json");
        QVERIFY(!released.out.contains("ssh_address"_L1));
        VERIFY_HAS(released.out, "the fixed address (203.0.113.5) no longer exists");
        for (const char *command : {"ssh-instructions", "connect web --direct --user owner"})
            VERIFY_HAS(project.command(command).err, "no longer has the address 203.0.113.5");
        const SimulatedRun renewed = project.apply();
        CSIS_ENDS_WITH(renewed, 0);
        VERIFY_HAS(renewed.review.warnings().join(u'\n'), "Instance web gets a new fixed address");

        // What a killed apply has allocated is shown, and the next one releases it.
        address.insert(u"id"_s, u"eipalloc-left"_s);
        address.insert(u"instance"_s, QString());
        SimulatedAccount().put(u"aws_eip"_s, u"eipalloc-left"_s, address);
        VERIFY_HAS(project.command("status").out,
                   "The fixed address eipalloc-left (web) has this project's tag");
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(SimulatedAccount().all(u"aws_eip"_s).size(), 1);

        const QString id = theAddress().value(u"id").toString();
        SimulatedAccount().set(u"aws_eip"_s, id, u"instance"_s, u"i-outside"_s);
        VERIFY_HAS(project.apply().err, "was moved to i-outside");
        project.edit("ssh_from: [192.0.2.0/24], ", "");
        VERIFY_HAS(project.apply().err, "was moved to i-outside");
        QCOMPARE(theAddress().value(u"instance").toString(), u"i-outside"_s);

        SimulatedAccount().set(u"aws_eip"_s, id, u"instance"_s, instanceId("web"));
        project.edit("name: web, ", "name: web, ssh_from: [192.0.2.0/24], ");
        CSIS_ENDS_WITH(project.command("remove instance web --keep"), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("status"), 0);
        VERIFY_HAS(project.command("status --all --billed").out, qPrintable(id));
    }

    void closingAnInstancesOwnPortTakesOneApproval()
    {
        SimulatedProject project(projectOfEveryKind());
        project.edit("{name: data,", "{name: data, size: 100,");
        CSIS_ENDS_WITH(project.apply(), 0);
        const auto ownGroup = [] {
            const QList<QJsonObject> all = SimulatedAccount().all(u"aws_security_group"_s);
            return *std::ranges::find_if(
                all, [](const QJsonObject &one) { return one[u"tags"][u"csis_ssh"].isString(); });
        };
        const QJsonObject group = ownGroup();
        SimulatedAccount().set(u"aws_security_group"_s, group[u"id"].toString(), u"ingress"_s,
                               openToAll(group));
        project.edit("size: 100", "size: 110");
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        QVERIFY2(run.questions.size() == 1, qPrintable(run.err));
        VERIFY_HAS(summaryOf(run.questions.first()), "closes port 22");
        QCOMPARE(ownGroup().value(u"ingress"), group[u"ingress"]);

        // AWS itself joins the new range with the rule that has the same port.
        QJsonObject joined = group[u"ingress"][0].toObject();
        joined.insert(u"cidr_blocks"_s, joined[u"cidr_blocks"].toArray() + u"0.0.0.0/0"_s);
        QCOMPARE(aws::portChangesOf(QJsonObject{{u"ingress"_s, QJsonArray{joined}}}, group).closed,
                 QStringList{u"22"_s});
    }

    void statusAsksForTheAccountAndItsSnapshotsOnce()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        const auto asked = [&] {
            return QList{project.aws().count("GetCallerIdentity"), project.aws().count("DescribeSnapshots")};
        };
        for (const char *command : {"status", "status --all --billed"}) {
            const QList before = asked();
            CSIS_ENDS_WITH(project.command(command), 0);
            QCOMPARE(asked(), (QList{before[0] + 1, before[1] + 1}));
        }
    }

    void aCloneThatHasNotPulled()
    {
        SimulatedProject project(projectOfEveryKind());
        git(project, "init -b main");
        CSIS_ENDS_WITH(project.apply(), 0);
        git(project, "add csis.yaml meta-state tfmodules");
        git(project, "commit -m start");
        git(project, "clone . ../project-clone");
        const QString colleague = project.request.root + u"-clone"_s;
        const QString mine = std::exchange(project.request.root, colleague);
        const auto applyThere = [&] {
            git(project, "commit -am change");
            CSIS_ENDS_WITH(project.apply(), 0);
            project.request.root = mine;
        };

        // An instance gets its fixed address after its creation, so only the next refresh puts it in the
        // state.
        SimulatedAccount().set(u"aws_instance"_s, instanceId("web"), u"public_ip"_s, u"203.0.113.5"_s);
        project.edit("{name: other}", "{name: other, tags: {Team: a}}");
        applyThere();
        const Printed status = project.command("status");
        CSIS_ENDS_WITH(status, 0);
        QVERIFY2(!status.out.contains("instance web"_L1, Qt::CaseInsensitive), qPrintable(status.out));
        CSIS_ENDS_WITH(project.command("state sync"), 0);
        VERIFY_HAS(project.command("replace web").err, "Pull them before you apply.");
        VERIFY_HAS(project.command("replace other").err, "Nothing was changed");
        git(project, "checkout .");

        project.request.root = colleague;
        CSIS_ENDS_WITH(project.command("rename instance other portal"), 0);
        applyThere();
        for (const char *before : {"validate", "state sync"}) {
            CSIS_ENDS_WITH(project.command(before), 0);
            const Printed renamed = project.command("status --json");
            CSIS_ENDS_WITH(renamed, 0);
            QCOMPARE(deployed::asList(deployed::valuesAt(jsonOf(renamed), u"instances.name")),
                     u"[portal, web]"_s);
            VERIFY_HAS(project.command("remove instance other").err, "was renamed to 'portal'");
        }
    }
};

CSIS_TEST_MAIN(DriftTest)
#include "tst_drift.moc"
