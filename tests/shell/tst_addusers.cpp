// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Adding people in Studio, with a simulated GitHub on a loopback port.
#include "core/config/impliedentries.h"
#include "core/rules/publickeys.h"
#include "tests/cloud/standin.h"
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"
#include "widgets/welcome/projectwizard.h"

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

void openFile(shell::EditSheet *sheet, const QString &path)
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
    click(*sheet, u"Open a CSV file…"_s);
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
        QTRY_VERIFY(sheet->notesText().contains("save it as CSV"_L1));
        openFile(sheet, folder.filePath(u"class.csv"_s));
        QTRY_COMPARE(sheet->applyButton()->text(), u"Get the keys"_s);

        m_isLimited = true;
        click(*sheet, u"Get the keys"_s);
        QTRY_VERIFY(sheet->notesText().contains("Row 3 (s2): GitHub has received too many requests"_L1));
        keepPictures(sheet, u"add-users-limited"_s);
        m_isLimited = false;
        click(*sheet, u"Get the keys"_s);
        QTRY_VERIFY(sheet->applyButton()->text().startsWith("Add 25 user"_L1));
        QCOMPARE(sheet->findChild<QPlainTextEdit *>(u"fingerprints"_s)->toPlainText().count("SHA256:"_L1),
                 25);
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

    void aBadRowAddsNobody()
    {
        Studio studio(u"quickstart"_s);
        openActive(studio);
        shell::EditSheet *sheet = openListSheet(studio);
        for (const auto &[row, problem] :
             {std::pair(u"s2 ssh-ed25519 AAAAC3"_s, "Row 2 (s2): This key is cut off"_L1),
              {u"root"_s, "Row 2 (root): "_L1}}) {
            listOf(sheet)->setPlainText(u"s1 %1\n%2"_s.arg(keyOf("s1"), row));
            QTRY_VERIFY2(sheet->notesText().contains(problem), qPrintable(sheet->notesText()));
            QVERIFY(!sheet->applyButton()->isEnabled());
        }
        listOf(sheet)->setPlainText(u"s1 %1"_s.arg(keyOf("s1")));
        QTRY_VERIFY(sheet->applyButton()->isEnabled());
        test::apply(sheet);
        QVERIFY(studio.settle());
        QVERIFY(
            studio.window().workspace()->configuration()->group(u"research"_s)->members.contains("s1"_L1));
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
        QTest::keyClick(templates, Qt::Key_Up); // those for a team need an account
        QCOMPARE(templates->currentData().toString(), u"europe"_s);
        QTest::keyClicks(templates, u"Jup"_s);
        keepPictures(wizard, u"wizard-examples"_s);
        click(*wizard, u"Create project"_s);
        QCOMPARE(arguments, u"init-config lab --from jupyter"_s.split(u' '));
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
