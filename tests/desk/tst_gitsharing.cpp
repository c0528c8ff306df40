// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Two clones and their repository, with the real git.
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "workers/desk/gitsharing.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

class TestGitSharing : public QObject
{
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_home;

    QString path(const QString &name) const { return m_home->filePath(name); }

    desk::GitSharing in(const QString &clone) const
    {
        QProcessEnvironment environment;
        environment.insert(u"PATH"_s, test::environment("PATH"));
        environment.insert(u"HOME"_s, m_home->path());
        environment.insert(u"GIT_CONFIG_NOSYSTEM"_s, u"1"_s);
        return {path(clone), {}, environment};
    }

    QString git(const QString &directory, const QString &arguments) const
    {
        return test::runCommand(u"git"_s, arguments.split(u' '), path(directory)).out.trimmed();
    }

    void write(const QString &file, const QByteArray &bytes) const
    {
        QVERIFY(QDir().mkpath(QFileInfo(path(file)).path()));
        QVERIFY(test::writeBytes(path(file), bytes));
    }

    /// Returns the error's ID, or nothing.
    QString share(const QString &clone, const QString &remote = u"team.git"_s) const
    {
        return in(clone)
            .share({u"Update"_s, path(remote), clone, clone + u"@example.org"_s})
            .error_or(Error())
            .id;
    }

private Q_SLOTS:
    void init()
    {
        m_home = std::make_unique<QTemporaryDir>();
        write(u".gitconfig"_s, "[user]\nuseConfigOnly = true\n");
        git({}, u"init -q --bare --initial-branch=unused team.git"_s);
        write(u"a/csis.yaml"_s, "one: 1\n\n\n\ntwo: 2\n");
        write(u"a/meta-state/runs.yaml"_s, "runs:\n- run: r1\n");
        write(u"a/state/disks.tfstate"_s, "{}");
        write(u"a/_private/decrypted.tf"_s, "plain");
        QVERIFY(!in(u"a"_s).status(false).isRepository);
        QVERIFY(!share(u"a"_s, u"mistyped.git"_s).isEmpty());
        QCOMPARE(share(u"a"_s), QString());
        QVERIFY(in(u"b"_s).clone(path(u"team.git"_s)));
    }

    void statesAndDecryptedFilesStayLocal()
    {
        QCOMPARE(git(u"b"_s, u"ls-files"_s), u".gitignore\ncsis.yaml\nmeta-state/runs.yaml"_s);
        QVERIFY(!in(u"a"_s).status(true).hasUnshared());
    }

    void aCloneThatIsBehindMergesAndThenShares()
    {
        write(u"a/csis.yaml"_s, "one: 10\n\n\n\ntwo: 2\n");
        write(u"a/meta-state/runs.yaml"_s, "runs:\n- run: r1\n- run: r3\n");
        QCOMPARE(share(u"a"_s), QString());
        write(u"b/csis.yaml"_s, "one: 1\n\n\n\ntwo: 20\n");
        write(u"b/meta-state/runs.yaml"_s, "runs:\n- run: r1\n- run: r2\n");
        const desk::SharingStatus status = in(u"b"_s).status(true);
        QCOMPARE(status.behind, 1);
        QCOMPARE(status.uncommitted, (QStringList{u"csis.yaml"_s, u"meta-state/runs.yaml"_s}));
        QCOMPARE(share(u"b"_s), u"share.behind"_s);
        QCOMPARE(git(u"team.git"_s, u"rev-parse main"_s), git(u"a"_s, u"rev-parse HEAD"_s));

        QVERIFY(in(u"b"_s).receive({}, false));
        QCOMPARE(share(u"b"_s), QString());
        QVERIFY(in(u"a"_s).receive({}, false));
        QCOMPARE(test::fileBytes(path(u"a/csis.yaml"_s)), "one: 10\n\n\n\ntwo: 20\n");
        QVERIFY(test::fileBytes(path(u"a/meta-state/runs.yaml"_s))
                    .simplified()
                    .endsWith("r1 - run: r2 - run: r3"));
    }

    void aConflictChangesNothingUntilItIsResolved()
    {
        write(u"b/csis.yaml"_s, "one: b\n");
        QCOMPARE(share(u"b"_s), QString());
        write(u"a/csis.yaml"_s, "one: a\n");
        QList<desk::MergeConflict> conflicts =
            in(u"a"_s).receive({}, true).value_or(desk::GitSharing::Received()).conflicts;
        QCOMPARE(conflicts.size(), 1);
        QCOMPARE(conflicts[0].theirs, "one: b\n");
        QCOMPARE(test::fileBytes(path(u"a/csis.yaml"_s)), "one: a\n");
        QCOMPARE(in(u"a"_s).status(false).problem, QString());

        // The choice was made without the colleague's newest version.
        conflicts[0].resolution = "one: both\n";
        write(u"b/csis.yaml"_s, "one: newer\n");
        QCOMPARE(share(u"b"_s), QString());
        conflicts = in(u"a"_s).receive(conflicts, true).value_or(desk::GitSharing::Received()).conflicts;
        QCOMPARE(conflicts.size(), 1);
        conflicts[0].resolution = "one: all\n";
        QVERIFY(in(u"a"_s).receive(conflicts, true));
        QCOMPARE(share(u"a"_s), QString());
        QCOMPARE(git(u"team.git"_s, u"show main:csis.yaml"_s), u"one: all"_s);
    }

    void aDeletionNeverWinsOverAChange()
    {
        QVERIFY(QFile::remove(path(u"b/csis.yaml"_s)));
        QCOMPARE(share(u"b"_s), QString());
        write(u"a/csis.yaml"_s, "one: a\n");
        QCOMPARE(in(u"a"_s).receive({}, true).error_or(Error()).id, u"share.conflict"_s);
        QCOMPARE(test::fileBytes(path(u"a/csis.yaml"_s)), "one: a\n");
    }

    void aPlaintextSecretIsNotShared()
    {
        write(u"a/notes.yaml"_s, "key: |\n  -----BEGIN OPENSSH "
                                 "PRIVATE KEY-----\n  abcd\n");
        const QString before = git(u"a"_s, u"rev-parse HEAD"_s);
        QVERIFY(!share(u"a"_s).isEmpty());
        QCOMPARE(git(u"a"_s, u"rev-parse HEAD"_s), before);
    }
};

CSIS_TEST_MAIN(TestGitSharing)
#include "tst_gitsharing.moc"
