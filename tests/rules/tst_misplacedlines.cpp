// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Lines in the wrong block, an empty file and unknown instance types: each has a fix that leads on.
#include "core/rules/fixes.h"
#include "core/rules/trialedit.h"
#include "core/yaml/edits.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

const QString movedFile = u"csis.yaml"_s;
const QByteArray movedHead = "defaults: 2\nid: lab\nregion: us-east-1\n";

rules::Verdict movedProject(const QByteArray &text)
{
    return rules::validateEdited({u"/home/My Lab"_s, {{movedFile, text}}, {}});
}

QByteArray afterFix(const QByteArray &text, const Fix &fix)
{
    return yaml::apply({movedFile, text}, fix.edits.value(0).edits);
}

} // namespace

class TestMisplacedLines : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theFirstFixMovesThem_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("fixed");
        const auto row = [](const char *name, const QByteArray &text, const QByteArray &fixed) {
            QTest::newRow(name) << QByteArray(movedHead + text) << QByteArray(movedHead + fixed);
        };
        const QByteArray web = "instances:\n  - name: web\n";
        row("storage in an instance", web + "    storages:\n      - name: data\n        size: 100 # GiB\n",
            web + "storages:\n  - name: data\n    size: 100 # GiB\n");
        row("beside a mount",
            "storages:\n  - name: a\n\n" + web +
                "    storages:\n      - a\n      - name: data\n        size: 100\n",
            "storages:\n  - name: a\n  - name: data\n    size: 100\n\n" + web + "    storages:\n      - a\n");
        row("users in an instance",
            web + "    users: # the lab\n      - name: ann\n        admin: true\n      - name: bob\n",
            web + "users:\n  # the lab\n  - name: ann\n    admin: true\n  - name: bob\n");
        const QByteArray mounts = "storages:\n  - name: a\n" + web + "    storages:\n      - a\n";
        row("instance among mounts",
            mounts +
                "      - name: gpu\n        image: gpu\n        machine_type: g5.xlarge\n  - name: last\n",
            mounts + "  - name: gpu\n    image: gpu\n    machine_type: g5.xlarge\n  - name: last\n");
        row("its key went to the previous instance",
            mounts + "      - name: gpu\n    schedule: {stop: 7pm, time_zone: UTC} # nightly\n",
            mounts + "  - name: gpu\n    schedule: {stop: 7pm, time_zone: UTC} # nightly\n");
        row("instance in the list of storages",
            web + "storages:\n  - name: a\n  - name: db\n    machine_type: t3.large\n",
            web + "  - name: db\n    machine_type: t3.large\nstorages:\n  - name: a\n");
        row("instances in a storage", "storages:\n  - name: a\n    instances:\n      - name: web\n",
            "storages:\n  - name: a\n" + web);
        row("setting in an entry", web + "    # ours\n    profile: lab\n", web + "# ours\nprofile: lab\n");
        const QByteArray schedule = web + "    schedule:\n      stop: \"19:00\"\n";
        row("key too deep", schedule + "      time_zone: UTC\n      docker: true\n",
            schedule + "      time_zone: UTC\n    docker: true\n");
        row("key not deep enough", schedule + "    time_zone: UTC\n", schedule + "      time_zone: UTC\n");
    }

    void theFirstFixMovesThem()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const QByteArray, fixed);
        QCOMPARE(movedProject(fixed).count(Severity::Error), 0);
        const rules::Verdict project = movedProject(text);
        QVERIFY(project.count(Severity::Error) > 0);
        for (const Diagnostic &problem : project.diagnostics) {
            if (problem.severity == Severity::Error && problem.id != "schema.missing-key"_L1)
                QCOMPARE(afterFix(text, rules::fixesOf(project, problem).value(0)), fixed);
        }
    }

    void aMisspelledMountIsCorrectedFirst()
    {
        const QByteArray text =
            movedHead +
            "storages:\n  - name: data\ninstances:\n  - name: web\n    storages:\n      - name: dta\n";
        const rules::Verdict project = movedProject(text);
        const auto problem = std::ranges::find(project.diagnostics, Severity::Error, &Diagnostic::severity);
        QVERIFY(problem != project.diagnostics.end());
        QCOMPARE(afterFix(text, rules::fixesOf(project, *problem).value(0)),
                 QByteArray(text).replace("dta", "data"));
    }

    void anEmptyFileOffersAStart()
    {
        for (const QByteArray &text : {""_ba, "\n\n"_ba, "# My lab"_ba, "---\n"_ba}) {
            const rules::Verdict empty = movedProject(text);
            QCOMPARE(empty.diagnostics.size(), 1);
            const QByteArray started =
                afterFix(text, rules::fixesOf(empty, empty.diagnostics.first()).value(0));
            QVERIFY2(started.startsWith(text.trimmed()) && started.contains("\nid: my-lab\n"),
                     started.constData());
            QVERIFY2(movedProject(started).emitted, started.constData());
        }
    }

    void aDeployedProjectIsNotStartedAgain()
    {
        const rules::Verdict project =
            rules::validateEdited({u"/lab"_s, {{movedFile, {}}, {u"meta-state/pins.yaml"_s, "{}\n"}}, {}});
        QVERIFY(std::ranges::any_of(project.diagnostics, [](const Diagnostic &one) {
            return one.message.contains("restore the number"_L1);
        }));
    }

    void anUnknownTypeGetsTheNearestOnes_data()
    {
        QTest::addColumn<QString>("nearest");
        QTest::newRow("g5.x") << u"g5.xlarge g5.2xlarge g5.4xlarge"_s;
        QTest::newRow("g5") << u"g5.xlarge g5.2xlarge g5.4xlarge"_s;
        QTest::newRow("t3.m") << u"t3.micro t3.medium t3.small"_s;
        QTest::newRow("t3.larg") << u"t3.large"_s;
        QTest::newRow("zzzz.huge") << QString();
    }

    void anUnknownTypeGetsTheNearestOnes()
    {
        const QByteArray text =
            movedHead + "instances:\n  - name: web\n    machine_type: " + QTest::currentDataTag() + '\n';
        const rules::Verdict project = movedProject(text);
        QCOMPARE(project.count(Severity::Error), 0);
        const auto problem =
            std::ranges::find(project.diagnostics, u"instance.unknown-machine-type"_s, &Diagnostic::id);
        QVERIFY(problem != project.diagnostics.end());
        QStringList types;
        for (const Fix &fix : rules::fixesOf(project, *problem)) {
            types.append(
                movedProject(afterFix(text, fix)).loaded.configuration->instances.first().machineType);
            QVERIFY2(problem->message.contains(types.last()), qPrintable(problem->message));
        }
        QTEST(types.join(u' '), "nearest");
    }
};

CSIS_TEST_MAIN(TestMisplacedLines)
#include "tst_misplacedlines.moc"
