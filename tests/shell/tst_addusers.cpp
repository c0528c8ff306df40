// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Adding people in Studio, with a simulated GitHub on a loopback port.
#include "core/aws/grants.h"
#include "core/config/impliedentries.h"
#include "core/meta/applied.h"
#include "core/rules/publickeys.h"
#include "tests/cloud/standin.h"
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"
#include "widgets/welcome/projectwizard.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QCryptographicHash>
#include <QFileDialog>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

namespace {

QString keyOf(const QByteArray &name)
{
    const QByteArray fields = QByteArray::fromHex("0000000b") + "ssh-ed25519" +
                              QByteArray::fromHex("00000020") +
                              QCryptographicHash::hash(name, QCryptographicHash::Sha256);
    return u"ssh-ed25519 "_s + QString::fromLatin1(fields.toBase64());
}

QString projectText(Studio &studio)
{
    return QString::fromUtf8(studio.session().bytes(u"csis.yaml"_s));
}

shell::EditSheet *openListSheet(Studio &studio)
{
    click(*startAdding(studio, u"user"_s, {}), u"Add several from a list…"_s);
    (void)QTest::qWaitFor(
        [&] { return sheetOf(studio) && sheetOf(studio)->windowTitle() == "Add several users"_L1; });
    return sheetOf(studio);
}

QPlainTextEdit *listOf(const shell::EditSheet *sheet)
{
    const QList<QPlainTextEdit *> all = sheet->findChildren<QPlainTextEdit *>();
    return *std::ranges::find(all, u"People"_s, &QWidget::accessibleName);
}

QTreeView *tableOf(const shell::EditSheet *sheet)
{
    return sheet->findChild<QTreeView *>(u"import-rows"_s);
}

// Each row as "[x] login|row|result|details".
QStringList shownRows(const shell::EditSheet *sheet, int columns = 3)
{
    const QAbstractItemModel *model = tableOf(sheet)->model();
    QStringList rows;
    for (int row = 0; row < model->rowCount(); ++row) {
        const QVariant tick = model->index(row, 0).data(Qt::CheckStateRole);
        QStringList cells;
        for (int column = 0; column < columns; ++column)
            cells.append(model->index(row, column).data().toString());
        const QString box = tick.toInt() == Qt::Checked ? u"[x] "_s : u"[ ] "_s;
        rows.append((tick.isValid() ? box : QString()) + cells.join(u'|'));
    }
    return rows;
}

QString shownDetails(const shell::EditSheet *sheet)
{
    return shownRows(sheet, 4).join(u'\n');
}

// Selects `count` rows from the one that has a text, and presses Space.
void toggleRows(const shell::EditSheet *sheet, const QString &text, int count = 1)
{
    QTreeView *table = tableOf(sheet);
    const QStringList rows = shownRows(sheet);
    const QModelIndex first = table->model()->index(int(rows.indexOf(rows.filter(text).value(0))), 2);
    QVERIFY2(first.isValid(), qPrintable(rows.join(u'\n')));
    table->scrollTo(first);
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(first).center());
    for (int more = 1; more < count; ++more)
        QTest::keyClick(table, Qt::Key_Down, Qt::ShiftModifier);
    QTest::keyClick(table, Qt::Key_Space);
    QTRY_VERIFY(sheet->isSettled());
}

void paste(const shell::EditSheet *sheet, const QString &text)
{
    listOf(sheet)->setPlainText(text);
    QTRY_VERIFY_WITH_TIMEOUT(sheet->isSettled(), 60'000);
}

void openFile(QWidget *window, const QString &path, const QString &button = u"Open a CSV file…"_s)
{
    QTimer chooser;
    QObject::connect(&chooser, &QTimer::timeout, &chooser, [&] {
        if (auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget())) {
            chooser.stop();
            dialog->findChild<QLineEdit *>()->setText(path);
            QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
        }
    });
    chooser.start(10);
    click(*window, button);
}

QStringList keysOf(Studio &studio, const QString &user)
{
    const model::User *found = studio.window().workspace()->configuration()->user(user);
    return found ? found->publicKeys : QStringList();
}

// Writes what the apply of a removal leaves in the meta-state of the sandbox.
void recordRemovalOf(const Studio &studio, const QString &user, const QString &key)
{
    meta::AppliedRoot root;
    root.uids.insert(QString::number(config::impliedUid(user)), {user});
    root.revoked = {{{user, aws::loginGrant}, u"run"_s}, {{user, aws::keyDigest(key)}, u"run"_s}};
    QVERIFY(QDir(studio.tree()).mkpath(u".csis/sandbox/meta-state"_s));
    QVERIFY(writeBytes(studio.tree() + u"/.csis/sandbox/meta-state/applied.yaml"_s,
                       meta::encodeApplied({{u"machines"_s, root}})));
}

} // namespace

class TestAddUsers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        look::Look::instance().install(*qApp);
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        qputenv("CSIS_GITHUB_URL", m_site.url().toUtf8());
        qputenv("CSIS_GITLAB_URL", m_site.url().toUtf8());
    }

    void oneUserFromGitHub()
    {
        Studio studio(u"class"_s);
        openActive(studio);
        shell::EditSheet *sheet =
            startAdding(studio, u"user"_s, {{u"name"_s, u"s1"_s}, {u"+github"_s, u"unknown"_s}});
        QVERIFY(m_site.requests().isEmpty());
        click(*sheet, u"Get the keys"_s);
        QTRY_VERIFY(visibleText(*sheet).contains("GitHub has no user named unknown"_L1));

        retype(control<QLineEdit>(*sheet, u"+github"_s), u"known"_s);
        QTest::keyClick(sheet, Qt::Key_Return);
        QTRY_VERIFY(sheet->notesText().contains(rules::describePublicKey(keyOf("known"))));
        QVERIFY(!projectText(studio).contains("s1"_L1));
        keepPictures(sheet, u"add-user-github"_s);
        test::apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(studio.window().workspace()->configuration()->user(u"s1"_s)->publicKeys,
                 QStringList{keyOf("known")});
    }

    void aNameThatImpliesATakenUidGetsTheNextOne()
    {
        QCOMPARE(config::impliedUid(u"s69997"_s), config::impliedUid(u"owner"_s));
        Studio studio(u"class"_s);
        openActive(studio);
        test::apply(startAdding(studio, u"user"_s, {{u"name"_s, u"s69997"_s}}));
        QVERIFY(studio.settle());
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
        QCOMPARE(studio.window().workspace()->configuration()->user(u"s69997"_s)->uid,
                 int(config::impliedUid(u"owner"_s)) + 1);
    }

    void aClassFromACsvFile()
    {
        QByteArray rows = "\xEF\xBB\xBFName;Login;GitHub;Key\r\n";
        for (int number = 1; number <= 25; ++number) {
            const QByteArray login = 's' + QByteArray::number(number);
            rows += "\"Student; " + login + "\";" + login + ';' +
                    (number % 2 == 0 ? QByteArray(login + ';') : QByteArray(';' + keyOf(login).toUtf8())) +
                    "\r\n";
        }
        const QTemporaryDir folder;
        QVERIFY(writeBytes(folder.filePath(u"class.csv"_s), rows));
        QVERIFY(writeBytes(folder.filePath(u"class.xlsx"_s), QByteArray("PK\3\4\0\0", 6)));
        Studio studio(u"class"_s);
        openActive(studio);
        const QString before = projectText(studio);
        shell::EditSheet *sheet = openListSheet(studio);
        QVERIFY(!sheet->applyButton()->isEnabled());
        openFile(sheet, folder.filePath(u"class.xlsx"_s));
        QTRY_VERIFY(sheet->notesText().contains("CSV UTF-8"_L1));
        openFile(sheet, folder.filePath(u"class.csv"_s));
        QTRY_COMPARE(sheet->applyButton()->text(), u"Get the keys"_s);

        m_isLimited = true;
        click(*sheet, u"Get the keys"_s);
        QTRY_VERIFY(sheet->isSettled() &&
                    shownDetails(sheet).contains("s2|3|bad|GitHub has received too many requests"_L1));
        QVERIFY(sheet->applyButton()->text().startsWith("Add 13 user"_L1));
        keepPictures(sheet, u"add-users-limited"_s);
        m_isLimited = false;
        click(*sheet, u"Try the missing keys again"_s);
        QTRY_VERIFY(sheet->applyButton()->text().startsWith("Add 25 user"_L1));
        QCOMPARE(shownDetails(sheet).count("SHA256:"_L1), 25);
        keepPictures(sheet, u"add-users"_s);
        test::apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
        QCOMPARE(studio.window().workspace()->configuration()->users.size(), 26);
        QCOMPARE(studio.window().workspace()->configuration()->user(u"s24"_s)->publicKeys,
                 QStringList{keyOf("s24")});
        QVERIFY(projectText(studio).startsWith(before));

        activate(studio.window());
        press(studio.window(), Qt::Key_0, Qt::ControlModifier);
        press(studio.window(), Qt::Key_Z, Qt::ControlModifier);
        QTRY_COMPARE(projectText(studio), before);
    }

    void theGoodRowsAreAddedWithoutTheBadOnes()
    {
        Studio studio(u"quickstart"_s);
        openActive(studio);
        shell::EditSheet *sheet = openListSheet(studio);
        paste(sheet, u"s2 ssh-ed25519 AAAAC3\nroot"_s);
        QVERIFY(!sheet->applyButton()->isEnabled());
        paste(sheet, u"s1 %1\ns2 ssh-ed25519 AAAAC3\nroot"_s.arg(keyOf("s1")));
        QCOMPARE(shownRows(sheet).first(3), (QStringList{u"s2|2|bad"_s, u"root|3|bad"_s, u"[x] s1|1|new"_s}));
        QVERIFY(shownDetails(sheet).contains("s2|2|bad|This key is cut off"_L1));
        QVERIFY(sheet->notesText().contains("2 bad rows are left out"_L1));
        keepPictures(sheet, u"add-users-bad"_s);
        const config::ConfigurationPtr before = studio.window().workspace()->configuration();
        test::apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(studio.window().workspace()->configuration()->group(u"research"_s)->members,
                 before->group(u"research"_s)->members + QStringList{u"s1"_s});
    }

    void theTicksDecideWhoIsAddedAndRemoved()
    {
        Studio studio(u"class"_s);
        openActive(studio);
        studio.window().resize(1024, 700);
        shell::EditSheet *sheet = openListSheet(studio);
        paste(sheet, u"keyless\nleft1\nleft2\nstays"_s);
        test::apply(sheet);
        QVERIFY(studio.settle());
        activate(studio.window());

        sheet = openListSheet(studio);
        const QAbstractItemModelTester tester(tableOf(sheet)->model());
        const QString list =
            u"ann@example.edu,red,%1\nann@example.edu,red,%1\nbob@example.edu,red,%2\n"
            u"bob@example.edu,red,%3\nguest@example.edu,blue,\nkeyless@example.edu,blue,%4\n"_s.arg(
                keyOf("1"), keyOf("2"), keyOf("3"), keyOf("4"));
        paste(sheet, u"Email,Team,SSH key\n"_s + list);
        QCOMPARE(shownRows(sheet).join(u'\n'),
                 u"[ ] bob|4|bad\n[ ] bob|5|bad\nann|3|duplicate\n[x] ann|2|new\n[x] guest|6|new\n"
                 u"[x] keyless|7|updated\n[ ] left1||not on the list\n[ ] left2||not on the list\n"
                 u"[ ] stays||not on the list"_s);
        keepPictures(sheet, u"add-users-table"_s);
        QVERIFY(sheet->height() <= 700 && sheet->width() <= 1024);
        toggleRows(sheet, u"bob|5"_s);
        toggleRows(sheet, u"guest"_s);
        toggleRows(sheet, u"left1"_s, 2);
        paste(sheet, u"BIO 101\nEmail,Team,SSH key\n"_s + list); // the ticks follow their rows
        auto *lastDay = qobject_cast<QLineEdit *>(inputOf(sheet, u"Last day"_s));
        retype(lastDay, u"6/7/2099"_s);
        QVERIFY(!sheet->applyButton()->isEnabled());
        retype(lastDay, u"2099-06-30"_s);
        keepPictures(sheet, u"add-users-ticked"_s);
        test::apply(sheet);
        QVERIFY(studio.settle());
        const config::ConfigurationPtr project = studio.window().workspace()->configuration();
        QCOMPARE(project->names(u"users"_s), u"owner keyless stays ann bob"_s.split(u' '));
        QCOMPARE(keysOf(studio, u"bob"_s), QStringList{keyOf("3")});
        QCOMPARE(keysOf(studio, u"keyless"_s), QStringList{keyOf("4")});
        QCOMPARE(project->user(u"keyless"_s)->until, QDate(2099, 6, 30));
        QCOMPARE(project->user(u"ann"_s)->until, QDate(2099, 6, 30));
        QVERIFY(!project->user(u"stays"_s)->until.isValid());
    }

    void aLongListIsShownBeforeItsEditIsReady()
    {
        QString list;
        for (int number = 0; number < 300; ++number)
            list += u"s%1 %2\n"_s.arg(QString::number(number), keyOf(QByteArray::number(number)));
        Studio studio(u"class"_s);
        openActive(studio);
        shell::EditSheet *sheet = openListSheet(studio);
        QElapsedTimer timer;
        timer.start();
        listOf(sheet)->setPlainText(list);
        const qint64 pasted = timer.elapsed();
        QTRY_COMPARE(tableOf(sheet)->model()->rowCount(), 300);
        QVERIFY(!sheet->isSettled());
        const qint64 shown = timer.elapsed();
        QTRY_VERIFY_WITH_TIMEOUT(sheet->isSettled(), 60'000);
        qInfo("pasted in %lld ms, shown after %lld ms, checked after %lld ms", pasted, shown,
              timer.elapsed());
        keepPictures(sheet, u"add-users-long"_s);
    }

    void aSelectorSettlesAnAmbiguousList()
    {
        Studio studio(u"class"_s);
        openActive(studio);
        shell::EditSheet *sheet = openListSheet(studio);
        listOf(sheet)->setPlainText(u"BIO 101\nTiimi\tTunnus\tAvain\nred\tstud1\t%1\nblue\tstud2\t%2\n"_s.arg(
            keyOf("1"), keyOf("2")));
        QTRY_VERIFY2(sheet->notesText().contains(u"Choose the column for “Login name”"_s),
                     qPrintable(sheet->notesText()));
        QVERIFY(!sheet->applyButton()->isEnabled());
        auto *login = qobject_cast<QComboBox *>(inputOf(sheet, u"Column for “Login name”"_s));
        QTRY_VERIFY(login->isEnabled());
        keepPictures(sheet, u"add-users-ambiguous"_s);
        QTest::keyClicks(login, u"Tu"_s);
        QTRY_VERIFY(sheet->isSettled() &&
                    sheet->notesText().contains(u"Login name from “Tunnus”; SSH key from “Avain”"_s));
        test::apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(keysOf(studio, u"stud2"_s), QStringList{keyOf("2")});
    }

    void aRemovedPersonComesBackOnlyByATick()
    {
        Studio studio(u"class"_s);
        recordRemovalOf(studio, u"stud2"_s, keyOf("2"));
        openActive(studio);
        shell::EditSheet *sheet = openListSheet(studio);
        listOf(sheet)->setPlainText(
            u"login,key,remark\nstud1,%1\nstud2,%2\n\nTotal,2"_s.arg(keyOf("1"), keyOf("2")));
        QTRY_VERIFY2(sheet->isSettled() &&
                         shownDetails(sheet).contains("[ ] stud2|3|skipped|This user was removed"_L1),
                     qPrintable(shownDetails(sheet)));
        QVERIFY(sheet->applyButton()->text().startsWith("Add 1 user"_L1));
        keepPictures(sheet, u"add-users-removed"_s);
        toggleRows(sheet, u"stud2"_s);
        test::apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(keysOf(studio, u"stud2"_s), QStringList{keyOf("2")});
    }

    void aFormerLoginWithAnotherKeyNeedsATick()
    {
        Studio studio(u"class"_s);
        recordRemovalOf(studio, u"stud2"_s, keyOf("2"));
        openActive(studio);
        shell::EditSheet *sheet =
            startAdding(studio, u"user"_s, {{u"name"_s, u"stud2"_s}, {u"public_keys"_s, keyOf("2")}});
        QVERIFY(sheet->applyButton()->isEnabled() && sheet->notesText().contains("comes back"_L1));
        retype(control<QLineEdit>(*sheet, u"public_keys"_s), keyOf("other"));
        QVERIFY(!sheet->applyButton()->isEnabled() &&
                sheet->notesText().contains("would get that user's files"_L1));
        keepPictures(sheet, u"add-user-former"_s);
        const QList<QCheckBox *> ticks = sheet->findChildren<QCheckBox *>();
        press(*std::ranges::find_if(
            ticks, [](const QCheckBox *one) { return one->text().contains("same person"_L1); }));
        test::apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(keysOf(studio, u"stud2"_s), QStringList{keyOf("other")});
    }

    void aFileGivesItsKeysToAUserWhoExists()
    {
        const QTemporaryDir folder;
        const auto write = [&](const QByteArray &one, const QByteArray &other) {
            return writeBytes(
                folder.filePath(u"id.pub"_s),
                u"# laptop\n%1\n---- BEGIN SSH2 PUBLIC KEY ----\n%2\n---- END SSH2 PUBLIC KEY ----\n"_s
                    .arg(keyOf(one), keyOf(other).sliced(12))
                    .toUtf8());
        };
        Studio studio(u"class"_s);
        openActive(studio);
        shell::EditSheet *sheet = startAdding(studio, u"user"_s, {{u"name"_s, u"owner"_s}});
        QVERIFY(!sheet->applyButton()->isEnabled());
        QVERIFY(write("1", "2"));
        openFile(sheet, folder.filePath(u"id.pub"_s), u"From a file…"_s);
        QTRY_VERIFY(sheet->applyButton()->isEnabled());
        QCOMPARE(sheet->applyButton()->text(), u"Give the keys to owner"_s);
        keepPictures(sheet, u"add-user-key"_s);
        test::apply(sheet);
        QVERIFY(studio.settle());
        QCOMPARE(keysOf(studio, u"owner"_s), (QStringList{keyOf("1"), keyOf("2")}));

        activate(studio.window());
        choose(studio, {u"users"_s, u"owner"_s});
        QVERIFY(studio.settle());
        QVERIFY(write("3", "4"));
        openFile(&studio.window(), folder.filePath(u"id.pub"_s), u"Add from a file…"_s);
        QTRY_COMPARE(keysOf(studio, u"owner"_s),
                     (QStringList{keyOf("1"), keyOf("2"), keyOf("3"), keyOf("4")}));
    }

    void cancellingEndsARequestThatHangs()
    {
        Studio studio(u"class"_s);
        openActive(studio);
        shell::EditSheet *sheet = startAdding(studio, u"user"_s, {{u"+gitlab"_s, u"slow"_s}});
        click(*sheet, u"Get the keys"_s);
        QTRY_COMPARE(m_site.count("slow"), 1);
        QVERIFY(sheet->findChild<QProgressBar *>()->isVisible() && !sheet->applyButton()->isEnabled());
        click(*sheet, u"Cancel"_s);
        QTRY_COMPARE_WITH_TIMEOUT(QThreadPool::globalInstance()->activeThreadCount(), 0, 15'000);
        QVERIFY(studio.session().modifiedFiles().isEmpty());
    }

    void theWizardOffersTheExamplesWithoutAnAccount()
    {
        auto *wizard = new shell::ProjectWizard(nullptr);
        QStringList arguments;
        connect(wizard, &shell::ProjectWizard::creationAsked, this,
                [&](const QStringList &given) { arguments = given; });
        wizard->setProfiles({});
        wizard->propose(u"~/lab"_s, {}, {});
        wizard->show();
        click(*wizard, u"Next"_s);
        QComboBox *templates = wizard->findChildren<QComboBox *>().last();
        QTest::keyClick(templates, Qt::Key_End);
        QTest::keyClick(templates, Qt::Key_Up);
        QTest::keyClick(templates, Qt::Key_Up);
        QCOMPARE(templates->currentData().toString(), u"standard-aws-posix"_s);
        QTest::keyClicks(templates, u"Jup"_s);
        keepPictures(wizard, u"wizard-examples"_s);
        click(*wizard, u"Create project"_s);
        QCOMPARE(arguments, u"init lab --from jupyter"_s.split(u' '));
        wizard->close();
    }

private:
    Reply answer(const QByteArray &request) const
    {
        const QByteArray name = request.split(' ').value(1).sliced(1).chopped(5);
        if (m_isLimited || name == "unknown")
            return {m_isLimited ? 429 : 404, {}};
        return {200, keyOf(name).toUtf8() + '\n', name == "slow" ? Reply::Mode::Hang : Reply::Mode::Whole};
    }

    std::atomic<bool> m_isLimited = false;
    StandIn m_site{std::bind_front(&TestAddUsers::answer, this)};
};

CSIS_WIDGET_TEST_MAIN(TestAddUsers)
#include "tst_addusers.moc"
