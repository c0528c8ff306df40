// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "tests/shell/userinput.h"
#include "tests/support/wholerun.h"
#include "widgets/look/look.h"

#include <QInputDialog>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// Gets a colleague's project and changes with real git.
class TestSharing : public QObject
{
    Q_OBJECT
    QTemporaryDir m_home;

    void git(const QString &arguments) const
    {
        CSIS_ENDS_WITH(runCommand(u"git"_s, arguments.split(u' '), m_home.path()), 0);
    }

    void writeProject(const QString &folder, const QByteArray &size) const
    {
        QVERIFY(writeBytes(
            m_home.filePath(folder + u"/csis.yaml"_s),
            "defaults: 2\nid: lab\nregion: us-east-1\nstorages:\n  - name: data\n    size: " + size + '\n'));
    }

    void push(const QByteArray &size) const
    {
        writeProject(u"colleague"_s, size);
        git(u"-C colleague add ."_s);
        git(u"-C colleague commit -m Resize"_s);
        git(u"-C colleague push ../team.git main"_s);
    }

private Q_SLOTS:
    void cloneAndResolveAConflict()
    {
        const QTest::ThrowOnFailEnabler stopAtFirstFailure;
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        QVERIFY(
            writeBytes(m_home.filePath(u"gitconfig"_s), "[user]\nname = Test\nemail = test@example.org\n"));
        qputenv("GIT_CONFIG_GLOBAL", m_home.filePath(u"gitconfig"_s).toUtf8());
        git(u"init --bare --initial-branch=unused team.git"_s);
        git(u"init --initial-branch=main colleague"_s);
        push("100");

        Studio studio;
        studio.controller().setSurveying(false);
        studio.controller().show();
        studio.window().askFolder = [this](const QString &) { return m_home.path(); };
        QTimer::singleShot(0, this, [this] {
            auto *dialog = qobject_cast<QInputDialog *>(QApplication::activeModalWidget());
            dialog->setTextValue(m_home.filePath(u"team.git"_s));
            dialog->accept();
        });
        studio.window().workspace()->action(u"file.clone"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(studio.session().isOpen() && studio.settle(), 30'000);

        push("300\n  - name: theirs\nusers: [{name: joined}]");
        writeProject(u"team"_s, "200\n  - name: mine");
        activate(studio.window());
        runFromPalette(studio, u"Get changes"_s);
        QTRY_VERIFY_WITH_TIMEOUT(studio.window().findChild<QDialog *>(u"compare-window"_s), 30'000);
        const auto *merge = studio.window().findChild<QDialog *>(u"compare-window"_s);
        QCOMPARE(merge->findChildren<QComboBox *>().size(), 1);
        click(*merge, u"Mine in every conflict"_s);
        CSIS_SHOWS(*merge, u"joined"_s);
        click(*merge, u"Use this text"_s);
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(studio.window()).contains(u"Got 1 change"_s), 30'000);
        QVERIFY(fileBytes(m_home.filePath(u"team/csis.yaml"_s))
                    .endsWith("size: 200\n  - name: mine\n  - name: theirs\nusers: [{name: joined}]\n"));
    }

    void aRepositoryWithAReadmeIsJoined()
    {
        git(u"init --bare --initial-branch=trunk new.git"_s);
        git(u"init --initial-branch=trunk hosting"_s);
        QVERIFY(writeBytes(m_home.filePath(u"hosting/README.md"_s), "# New\n"));
        git(u"-C hosting add ."_s);
        git(u"-C hosting commit -m Initial"_s);
        git(u"-C hosting push ../new.git trunk"_s);
        writeProject(u"own"_s, "10");
        const desk::GitSharing own(m_home.filePath(u"own"_s), {});
        desk::ShareRequest request{.message = u"Share"_s, .remote = m_home.filePath(u"team.git"_s)};
        QCOMPARE(own.share(request).error_or(Error()).id, u"share.other-project"_s);
        request.remote = m_home.filePath(u"new.git"_s);
        QCOMPARE(own.share(request).error_or(Error()).message, QString());
        git(u"clone new.git joined"_s);
        QCOMPARE(fileBytes(m_home.filePath(u"joined/README.md"_s)), "# New\n");
        QVERIFY(fileBytes(m_home.filePath(u"joined/csis.yaml"_s)).endsWith("size: 10\n"));
    }
};

CSIS_WIDGET_TEST_MAIN(TestSharing)
#include "tst_sharing.moc"
