// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Removing many users from a deployed project, and what is said about their files.
#include "tests/simulation/lab.h"

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class EndOfTermTest : public QObject
{
    Q_OBJECT

    static QByteArray classWith(const QByteArray &resources)
    {
        QByteArray text = "defaults: 2\nid: lab\nregion: us-east-2\nusers:\n  - {name: owner, admin: true}\n";
        for (int number = 1; number <= 30; ++number)
            text += "  - {name: stud" + QByteArray::number(number) + "}\n";
        return text + resources;
    }

    static Printed removeListed(const SimulatedProject &project)
    {
        QByteArray list;
        for (int number = 1; number <= 30; ++number)
            list += "stud" + QByteArray::number(number) + '\n';
        const QString path = project.path(u"class.txt"_s);
        return writeBytes(path, list) ? project.command(qPrintable(u"remove user --from "_s + path))
                                      : Printed();
    }

private Q_SLOTS:
    void theCommandAndTheReviewSayWhereTheFilesStay_data()
    {
        QTest::addColumn<QByteArray>("resources");
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QByteArray>("sentence");
        const QByteArray own = "instances:\n  - {name: web, image: linux}\n  - {name: lab}\n";
        const QByteArray root = "instances:\n  - {name: web, home: none}\n";
        const QByteArray shared = "storages: [{name: homes, type: efs}]\n"
                                  "instances: [{name: web, home: homes}, {name: lab, home: homes}]\n";
        QTest::newRow("home volumes") << own << ""_ba << ""_ba
                                      << "Their files stay in /home on the storages lab-home and web-home, "
                                         "until you delete those storages or their instances."_ba;
        QTest::newRow("a shared storage")
            << shared << ""_ba << ""_ba
            << "Their files stay in /home on the storage homes, until you delete that storage."_ba;
        QTest::newRow("a root volume") << root << ""_ba << ""_ba
                                       << "Their files stay in /home on the root volume of web, until you "
                                          "replace or delete that instance."_ba;
        QTest::newRow("a home volume that is only declared")
            << root << ", home: none"_ba << ""_ba
            << "Their files stay in /home on the root volume of web,"_ba;
    }

    void theCommandAndTheReviewSayWhereTheFilesStay()
    {
        QFETCH(const QByteArray, resources);
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        QFETCH(const QByteArray, sentence);
        const SimulatedProject project(classWith(resources));
        CSIS_ENDS_WITH(project.apply(), 0);
        if (!before.isEmpty())
            project.edit(before, after);
        const Printed removed = removeListed(project);
        CSIS_ENDS_WITH(removed, 0);
        VERIFY_HAS(removed.out, "They keep their access");
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        VERIFY_HAS(summaryOf(run.review), "30 people lose access");
        for (const QString &text : {QString(removed.out), summaryOf(run.review)}) {
            VERIFY_HAS(text, sentence);
            QCOMPARE(text.count("Their files"_L1), 1);
        }
    }

    void homesThatHaveMovedAreOnTheirVolume()
    {
        const SimulatedProject project(classWith("instances:\n  - {name: web, home: none}\n"));
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit(", home: none", "");
        CSIS_ENDS_WITH(project.apply(), 0);
        VERIFY_HAS(removeListed(project).out, "on the storage web-home,");
        const Printed applied = project.command("apply --yes --no-readiness-check");
        CSIS_ENDS_WITH(applied, 0);
        VERIFY_HAS(applied.all(), "Their files stay in /home on the storage web-home,");
    }

    void aReplacementDoesNotKeepTheRootVolume()
    {
        const SimulatedProject project(classWith("instances:\n  - {name: web, home: none}\n"));
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("replace web"), 0);
        const Printed removed = project.command("remove user stud1 stud2");
        for (const QString &text : {QString(removed.out), summaryOf(project.plan().review)}) {
            VERIFY_HAS(text, "on the root volume of web, which a pending change deletes or replaces");
            QVERIFY2(!text.contains("Their files"_L1), qPrintable(text));
        }
    }

    void anInstanceThatGoesInTheSameCommandTakesItsHomesAlong()
    {
        const SimulatedProject project(classWith("instances:\n  - {name: web}\n  - {name: lab}\n"));
        CSIS_ENDS_WITH(project.apply(), 0);
        const Printed removed = project.command("remove stud1 lab");
        CSIS_ENDS_WITH(removed, 0);
        VERIFY_HAS(removed.out, "on the storage lab-home, which a pending change deletes or replaces");
        VERIFY_HAS(removed.out, "Their files stay in /home on the storage web-home,");
    }

    void withoutLiveUpdatesTheAccessStays()
    {
        const SimulatedProject project(
            classWith("instances: [{name: web}]\nconfig: {live_updates: false}\n"));
        CSIS_ENDS_WITH(project.apply(), 0);
        const Printed removed = project.command("remove user stud1");
        VERIFY_HAS(removed.out, "An apply does not end their access to web");
        QVERIFY(!QString(removed.out).contains("They keep their access"_L1));
    }

    void theListSkipsWhoHasLeftButNotWhoWasRenamed()
    {
        const SimulatedProject project(classWith("instances: [{name: web}]\n"));
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("remove user stud2"), 0);
        CSIS_ENDS_WITH(project.command("rename stud3 other"), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("remove user stud4"), 0);
        const QByteArray text = fileBytes(project.path());
        Printed removed = removeListed(project);
        CSIS_ENDS_WITH(removed, 2);
        VERIFY_HAS(removed.err, "Row 3 (stud3): This user is now called other.");
        QCOMPARE(fileBytes(project.path()), text);

        CSIS_ENDS_WITH(project.command("remove user other"), 0);
        removed = removeListed(project);
        CSIS_ENDS_WITH(removed, 0);
        VERIFY_HAS(removed.out, "Removed 27 users");
        VERIFY_HAS(removed.out, "removed earlier, and are skipped: stud2, stud3, stud4.");
        removed = removeListed(project);
        CSIS_ENDS_WITH(removed, 0);
        VERIFY_HAS(removed.out, "There is nobody to remove.");
    }
};

CSIS_TEST_MAIN(EndOfTermTest)
#include "tst_endofterm.moc"
