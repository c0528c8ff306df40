// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/pending/texts.h"
#include "tests/simulation/account.h"

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// Who can reach what, from the YAML to the review and to `access`. OpenTofu and AWS are simulated.
class TestAccess : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aGuardThatWouldNotHoldIsAnError_data()
    {
        QTest::addColumn<QByteArray>("keys");
        QTest::addColumn<QByteArray>("error");
        const auto row = [](const QByteArray &keys, const QByteArray &error) {
            QTest::newRow(keys.constData()) << keys << error;
        };
        row("limits: {memory: 4 GiB, processes: 500, home: 10GB}, admins: [member], secrets: [db/main]", {});
        row("limits: {home: 1 GiB}, home: shared", "on EFS, which has no quotas");
        row("limits: {home: 1 GiB}, home: none", "on its root volume, which has no quotas");
        row("limits: {memory: 4}", "GiB");
        row("limits: {processes: 0}", "processes");
        row("limits: {memroy: 4 GiB}", "memory");
        row("limit: {memory: 4 GiB}", "limits");
        row("storages: [{name: shared, readonly: true}]", "read_only");
        row("storages: [{name: shared, mount_point: /home, read_only: true}], home: none", "holds the homes");
        row("admins: [membr]", "member");
        row("secrets: [/csis/role/db]", "is not the name of a secret");
        row("admins: [member], storages: [shared]}\n  - {name: grades, home: shared",
            "log in to grades as anyone");
    }

    void aGuardThatWouldNotHoldIsAnError()
    {
        QFETCH(const QByteArray, keys);
        QFETCH(const QByteArray, error);
        const SimulatedProject lab(labProject() + "  - {name: room, " + keys + "}\n");
        QStringList errors;
        for (const Diagnostic &problem : lab.validate().diagnostics) {
            if (problem.severity == Severity::Error)
                errors.append(problem.message);
        }
        QCOMPARE(errors.size(), error.isEmpty() ? 0 : 1);
        VERIFY_HAS(errors.join(u'\n'), error);
    }

    void sudoOnOneInstanceIsAChangeOfAccess()
    {
        const SimulatedProject lab(labProject());
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        lab.edit("name: web,", "name: web, admins: [member],");
        SimulatedRun run = lab.apply();
        QCOMPARE(conclusionOf(run), inEffect);
        VERIFY_HAS(summaryOf(run.review), "member gains sudo on web");
        const QString table = lab.command("access member").out.simplified();
        VERIFY_HAS(table, "web login with sudo member");
        VERIFY_HAS(table, "gpu login member");
        lab.edit(" admins: [member],", "");
        run = lab.apply();
        QCOMPARE(run.questions.size(), 1);
        VERIFY_HAS(run.err, "Revoked on web (simulated): sudo for member");
    }

    void theOtherKeysReplaceNothing()
    {
        const SimulatedProject lab(labProject());
        lab.edit("storages:\n", "storages:\n  - {name: files, type: s3}\n");
        lab.edit("[data, shared]", "[data, files]");
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        const QString before = instanceId("gpu");
        lab.edit("[data, files]",
                 "[{name: data, read_only: true}, {name: files, read_only: true}], limits: {memory: 4 GiB}");
        const SimulatedRun run = lab.apply();
        QCOMPARE(conclusionOf(run), inEffect);
        QCOMPARE(run.questions.size(), 1);
        QCOMPARE(instanceId("gpu"), before);
        VERIFY_HAS(lab.command("access storage files").out.simplified(),
                   "gpu bucket, read-only files at s3://");
        const Printed unknown = lab.command("access fils");
        CSIS_ENDS_WITH(unknown, 2);
        VERIFY_HAS(unknown.err, "'files'");
    }
};

CSIS_TEST_MAIN(TestAccess)
#include "tst_access.moc"
