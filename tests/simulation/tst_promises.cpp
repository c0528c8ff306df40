// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A review promises no access and no saving that the project does not bring. OpenTofu and AWS are simulated.
#include "tests/simulation/lab.h"

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class PromisesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aUserWithoutAKeyGainsNoAccess()
    {
        const SimulatedProject project(labProject());
        project.edit("users:\n", "users:\n  - {name: first, public_keys: []}\n");
        const SimulatedRun launch = project.apply();
        CSIS_ENDS_WITH(launch, 0);
        VERIFY_HAS(summaryOf(launch.review), "first has no SSH key and cannot log in to web.");
        VERIFY_HAS(summaryOf(launch.review), "member and owner gain access to gpu and web.");

        project.edit("users:\n", "users:\n  - {name: later, public_keys: []}\n");
        const QString summary = summaryOf(project.plan().review);
        VERIFY_HAS(summary, "later has no SSH key and cannot log in to web.");
        QVERIFY2(!summary.contains(QRegularExpression(u"gains? access"_s)), qPrintable(summary));
    }

    void onlyANewPortIsWiderAccess()
    {
        const SimulatedProject project(labProject() + "internal_ports: [8000-8005, 8006-8010]\n");
        CSIS_ENDS_WITH(project.apply(), 0);
        const char *written = "8000-8005, 8006-8010";
        for (const auto &[ports, isWider] :
             {std::pair("8001-8009", false), {"8001-8011", true}, {"8001/udp", true}}) {
            project.edit(std::exchange(written, ports), ports);
            const QString summary = project.plan().err;
            VERIFY_HAS(summary, "internal_ports");
            QVERIFY2(summary.simplified().contains("wider access"_L1) == isWider, qPrintable(summary));
        }
    }

    void aNightlyStopLeavesTheWholeMonthInTheBudget()
    {
        const SimulatedProject project(labProject() + "config: {monthly_budget: 500}\n");
        project.edit("idle_stop: 1h", "schedule: {stop: 7pm, time_zone: Europe/Berlin}");
        const Printed cost = project.command("cost");
        VERIFY_HAS(cost.out, "up to $7");
        VERIFY_HAS(cost.err, "If the instances run all month, the estimate of $");
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        QVERIFY(run.questions.size() == 1);
        VERIFY_HAS(summaryOf(run.review), "(+$7");
    }
};

CSIS_TEST_MAIN(PromisesTest)
#include "tst_promises.moc"
