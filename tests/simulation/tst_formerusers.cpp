// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// People who were removed stay removed, and their files stay theirs. OpenTofu and AWS are simulated.
#include "tests/simulation/lab.h"

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class FormerUsersTest : public QObject
{
    Q_OBJECT

    static QByteArray keyOf(char letter)
    {
        return "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + QByteArray(43, letter);
    }

    static QByteArray classList()
    {
        return "login,key\nstud1," + keyOf('C') + "\nstud2," + keyOf('D') + '\n';
    }

    /// Runs `add user` with these words, which may name the file ../input.
    static Printed add(const SimulatedProject &project, const QByteArray &words, const QByteArray &input)
    {
        if (!writeBytes(project.path(u"../input"_s), input))
            qFatal("cannot write the input");
        return project.command(QByteArray("add user " + words).constData());
    }

    static constexpr auto skippedStud2 = "To bring the same person back, add --restore-access stud2.";

    static bool declares(const SimulatedProject &project, const QByteArray &text)
    {
        return fileBytes(project.path()).contains(text);
    }

    static void deploy(const SimulatedProject &project)
    {
        CSIS_ENDS_WITH(add(project, "--from ../input", classList()), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("remove user stud2"), 0);
    }

private Q_SLOTS:
    void aListSkipsThem_data()
    {
        QTest::addColumn<bool>("isApplied");
        QTest::newRow("before the apply") << false;
        QTest::newRow("after the apply") << true;
    }

    void aListSkipsThem()
    {
        QFETCH(const bool, isApplied);
        const SimulatedProject project(labProject());
        deploy(project);
        if (isApplied)
            CSIS_ENDS_WITH(project.apply(), 0);
        const Printed grown = add(project, "--from ../input", classList() + "stud3," + keyOf('E'));
        CSIS_ENDS_WITH(grown, 0);
        VERIFY_HAS(grown.out, skippedStud2);
        QVERIFY(declares(project, "stud3") && !declares(project, "stud2"));
        VERIFY_HAS(add(project, "--from ../input", "other " + keyOf('D')).out,
                   "other  skipped  This row has a key of stud2");
        VERIFY_HAS(add(project, "--from ../input --target sandbox", classList()).out, skippedStud2);

        VERIFY_HAS(add(project, "--from ../input", "stud2 " + keyOf('F')).out, "would get their files");
        const Printed newcomer = add(project, "stud2 --ssh-key ../input", keyOf('F'));
        CSIS_ENDS_WITH(newcomer, 1);
        VERIFY_HAS(newcomer.err, "--restore-access stud2");
        QVERIFY(!declares(project, "stud2") && !declares(project, "other"));

        CSIS_ENDS_WITH(add(project, "--from ../input --restore-access stud9", classList()), 1);
        VERIFY_HAS(add(project, "stud2 --ssh-key ../input --dry-run", keyOf('D')).out,
                   "stud2 was removed, and comes back");
        CSIS_ENDS_WITH(add(project, "--from ../input --restore-access stud2", classList()), 0);
        QVERIFY(declares(project, keyOf('D')));
        CSIS_ENDS_WITH(project.command("apply --yes --no-readiness-check"), 0);
    }

    void aListUndoesNeitherARenameNorTheRemovalOfAKey()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(add(project, "--from ../input", classList()), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("rename user stud1 first"), 0);
        project.edit(keyOf('D'), "");
        const Printed again = add(project, "--from ../input", classList());
        VERIFY_HAS(again.out, "stud1 is in the project already, as first.");
        VERIFY_HAS(again.out, "It stays removed.");
        VERIFY_HAS(again.out, "2 rows: 2 already there.");
        VERIFY_HAS(again.out, "stay in the project: member."); // but not the user who was renamed
        VERIFY_HAS(again.out, "There is nobody to add.");
    }

    void aNewcomerWhoIsTypedInNeedsADecision()
    {
        const SimulatedProject project(labProject());
        deploy(project);
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("name: stud1", "name: stud2\n    public_keys: [" + keyOf('F') + "]\n  - name: stud1");
        const Printed blocked = project.command("apply --yes --no-readiness-check");
        CSIS_ENDS_WITH(blocked, 1);
        VERIFY_HAS(blocked.err, "would get the files of the former stud2");
        CSIS_ENDS_WITH(project.command("apply --yes --no-readiness-check --restore-access stud2"), 0);
        CSIS_ENDS_WITH(project.command("apply --yes --no-readiness-check"), 0);

        // The files are now the newcomer's.
        CSIS_ENDS_WITH(project.command("remove user stud2"), 0);
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(add(project, "stud2 --ssh-key ../input", keyOf('D')), 1);
        VERIFY_HAS(add(project, "stud2 --ssh-key ../input --restore-access stud2", keyOf('D')).out,
                   "stud2 gets the files of the removed user");
    }

    void aCloneKnowsWhatAJobHasApplied()
    {
        SimulatedProject project(labProject() + "state: s3\naccount_id: '123456789012'\n");
        const auto git = [&](const QString &line) {
            const QString command = u"-c user.name=test -c user.email=test@example.org "_s + line;
            CSIS_ENDS_WITH(runCommand(u"git"_s, command.split(u' '), project.request.root), 0);
        };
        CSIS_ENDS_WITH(project.apply(), 0);
        git(u"init -b main"_s);
        git(u"add csis.yaml meta-state tfmodules"_s);
        git(u"commit -m start"_s);
        git(u"clone . ../project-clone"_s);
        deploy(project);
        CSIS_ENDS_WITH(project.apply(), 0);
        project.request.root += u"-clone"_s;
        VERIFY_HAS(add(project, "--from ../input", "stud2 " + keyOf('D')).out, skippedStud2);
        git(u"diff --exit-code"_s);
    }
};

CSIS_TEST_MAIN(FormerUsersTest)
#include "tst_formerusers.moc"
