// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "core/cost/costtext.h"
#include "core/lifecycle/removals.h"
#include "tests/shell/userinput.h"
#include "tests/support/wholerun.h"
#include "widgets/look/look.h"
#include "widgets/run/historyview.h"
#include "widgets/shell/sharedialog.h"
#include "widgets/welcome/projectwizard.h"

#include <QRadioButton>
#include <QTest>
#include <QTreeWidget>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// A lab's project from its creation to its end, with only mouse and keyboard in Studio's forms, real
/// OpenTofu and real git. AWS is the sandbox. The functions depend on their order.
class TestLab : public QObject
{
    Q_OBJECT
    using Status = runreview::Review::Status;
    using Column = test::RowFact;
    static constexpr int commandTimeout = 120'000;

    QTemporaryDir m_home;
    std::unique_ptr<Studio> m_studio;
    bool m_failed = false;

    shell::MainWindow &window() { return m_studio->window(); }
    const runreview::Review &review() { return window().runsPage()->review()->review(); }
    QString project() const { return m_home.filePath(u"lab"_s); }

    static QString publicKey(QChar last)
    {
        return u"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"_s + QString(42, u'A') + last;
    }

    static std::unique_ptr<Studio> startStudio()
    {
        auto studio = std::make_unique<Studio>();
        studio->controller().setSurveying(false);
        studio->controller().setCommandLine(environment("CSIS_PROGRAM"));
        studio->controller().show();
        return studio;
    }

    static void fill(const QWidget &dialog, const QString &label, const QString &text)
    {
        for (QLineEdit *line : dialog.findChildren<QLineEdit *>()) {
            if (line->isVisible() && line->accessibleName() == label) {
                line->selectAll();
                QTest::keyClicks(line, text);
                return;
            }
        }
        QFAIL(qPrintable(label));
    }

    static void finishSheet(Studio &studio, shell::EditSheet *sheet, const QString &picture = {})
    {
        QVERIFY(sheet);
        if (!picture.isEmpty())
            keepPictures(sheet, u"lab-"_s + picture);
        test::apply(sheet);
        activate(studio.window());
        QVERIFY(studio.settle());
    }

    void add(const QString &kind, const QList<std::pair<QString, QString>> &values)
    {
        finishSheet(*m_studio, startAdding(*m_studio, kind, values), kind);
    }

    static void share(Studio &studio, const QString &repository = {})
    {
        runFromPalette(studio, u"Share changes"_s);
        QTRY_VERIFY(studio.window().findChild<shell::ShareDialog *>());
        const QPointer dialog = studio.window().findChild<shell::ShareDialog *>();
        if (!repository.isEmpty())
            fill(*dialog, u"Repository"_s, repository);
        fill(*dialog, u"Your name"_s, u"Owner"_s);
        fill(*dialog, u"Your email"_s, u"owner@example.org"_s);
        keepPictures(dialog, u"lab-share"_s);
        click(*dialog, u"Share"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(!dialog, qPrintable(dialog ? visibleText(*dialog) : QString()), 30'000);
        activate(studio.window());
    }

    void plan()
    {
        press(window(), Qt::Key_F5, Qt::ControlModifier);
        QTRY_VERIFY(window().runsPage()->current()->state().isActive());
        awaitReview(*m_studio, Status::AwaitingApproval);
    }

    void approveOnce()
    {
        click(window(), u"Apply"_s);
        awaitReview(*m_studio, Status::Applied);
        QVERIFY(m_studio->settle());
    }

    void awaitCell(const QString &name, Column column, const QString &text)
    {
        QTRY_COMPARE_WITH_TIMEOUT(deployedCell(*m_studio, name, column), text, commandTimeout);
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (const QByteArray lacks = missing(); !lacks.isEmpty())
            QSKIP(lacks.constData());
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        for (const char *name : {"AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"})
            qputenv(name, m_home.filePath(u"absent"_s).toUtf8());
        QVERIFY(writeBytes(m_home.filePath(u"gitconfig"_s), "[user]\nuseConfigOnly = true\n"));
        qputenv("GIT_CONFIG_GLOBAL", m_home.filePath(u"gitconfig"_s).toUtf8());
        m_studio = startStudio();
    }

    void init() { QVERIFY2(!m_failed, "an earlier step failed"); }
    void cleanup() { m_failed = QTest::currentTestFailed() || m_failed; }

    void cleanupTestCase()
    {
        if (QFile::exists(project()))
            runProgram({u"sandbox"_s, u"stop"_s}, project());
        m_studio.reset();
    }

    void startWithoutAnAccount()
    {
        QVERIFY(writeBytes(m_home.filePath(u"owner.pub"_s), publicKey(u'A').toUtf8()));
        click(window(), u"New project…"_s);
        const auto *wizard = window().findChild<shell::ProjectWizard *>();
        QTRY_VERIFY(wizard->findChildren<QRadioButton *>().first()->isChecked());
        fill(*wizard, u"Region"_s, u"us-east-2"_s);
        click(*wizard, u"Next"_s);
        fill(*wizard, u"Directory"_s, project());
        fill(*wizard, u"User"_s, u"owner"_s);
        fill(*wizard, u"SSH key"_s, m_home.filePath(u"owner.pub"_s));
        click(*wizard, u"Create project"_s);
        QTRY_COMPARE_WITH_TIMEOUT(window().workspace()->root(), project(), 30'000);
        QVERIFY(m_studio->settle());
        activate(window());
        CSIS_SHOWS(window(), u"The project is ready."_s);
    }

    void buildTheExampleOfTheReadme()
    {
        for (const model::ItemRef &item :
             {model::ItemRef{u"instances"_s, u"web"_s}, {u"storages"_s, u"data"_s}}) {
            choose(*m_studio, item);
            press(window(), Qt::Key_Delete);
            finishSheet(*m_studio, sheetOf(*m_studio));
        }
        add(u"user"_s, {{u"name"_s, u"member"_s}, {u"public_keys"_s, publicKey(u'B') + u" member@laptop"_s}});
        add(u"storage"_s, {{u"name"_s, u"data"_s}, {u"size"_s, u"500 GiB"_s}, {u"backup"_s, {}}});
        add(u"storage"_s, {{u"name"_s, u"shared"_s}, {u"type"_s, u"Shared"_s}});
        add(u"instance"_s, {{u"name"_s, u"web"_s},
                            {u"image"_s, u"ubuntu-24.04"_s},
                            {u"packages"_s, u"git"_s},
                            {u"+storages"_s, u"shared"_s}});
        add(u"instance"_s, {{u"name"_s, u"gpu"_s},
                            {u"machine_type"_s, u"g5.xlarge"_s},
                            {u"users"_s, u"member"_s},
                            {u"idle_stop"_s, u"1h"_s},
                            {u"+storages"_s, u"data, shared"_s}});
        runFromPalette(*m_studio, u"Move to shared state"_s);
        QVERIFY(sheetOf(*m_studio));
        retype(sheetOf(*m_studio)->findChild<QLineEdit *>(), u"123456789012"_s);
        finishSheet(*m_studio, sheetOf(*m_studio), u"shared-state"_s);

        QString example = QString::fromUtf8(fileBytes(sourceDir() + u"/README.md"_s))
                              .section(u"```yaml\n"_s, 1)
                              .section(u"```"_s, 0, 0);
        for (const QChar last : {u'A', u'B'})
            example.replace(example.indexOf(u"ssh-ed25519 AAAA…"_s), 17, publicKey(last));
        // The dialog turns updates on, as the templates do.
        example.replace(u", image: "_s, u", updates: security, image: "_s);
        const QTemporaryDir written;
        QVERIFY(
            writeBytes(written.filePath(u"csis.yaml"_s), example.toUtf8() + "account_id: '123456789012'\n"));
        press(window(), Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(m_studio->session().modifiedFiles().isEmpty());
        const auto generated = [](const QString &root) {
            QByteArray text =
                runProgram({u"run"_s, u"storage"_s, u"instance-image"_s, u"--no-apply"_s, u"--no-tool"_s},
                           root)
                            .exit == 0
                    ? ""
                    : root.toUtf8();
            for (const QString &directory :
                 {u"storage/disks/storage-generation"_s, u"storage/efs/storage-generation"_s,
                  u"instance-image/machines/instance-generation"_s}) {
                for (const QFileInfo &file :
                     QDir(root + u"/generated/"_s + directory).entryInfoList({u"*.tf"_s}))
                    text += fileBytes(file.filePath());
            }
            return text;
        };
        const QTemporaryDir clicked;
        QVERIFY(QFile::copy(project() + u"/csis.yaml"_s, clicked.filePath(u"csis.yaml"_s)));
        const QByteArray expected = generated(written.path());
        QVERIFY(expected.contains("g5.xlarge") && expected.contains("efs"));
        QVERIFY2(generated(clicked.path()) == expected, fileBytes(project() + u"/csis.yaml"_s).constData());
        QVERIFY(m_studio->settle());
        QCOMPARE(m_studio->session().verdict()->count(Severity::Error), 0);
    }

    void applyWithOneApproval()
    {
        const double estimate = window().workspace()->views()->cost.monthly;
        plan();
        CSIS_SHOWS(window(), u"Storage data: 500 GiB volume, with backups"_s);
        CSIS_SHOWS(window(), u"Instance gpu: g5.xlarge"_s);
        CSIS_SHOWS(window(), u"member and owner gain access to gpu and web."_s);
        CSIS_SHOWS(*window().runsPage(), cost::CostText::difference(estimate));
        keepPictures(&window(), u"lab-review"_s);
        approveOnce();
        press(window(), Qt::Key_4, Qt::ControlModifier);
        awaitCell(u"gpu"_s, Column::Status, u"running"_s);
        awaitCell(u"gpu"_s, Column::Routine, u"stops after 60 idle minutes"_s);
        QCOMPARE(window().workspace()->live()->summary()->people.first().instances,
                 (QStringList{u"gpu"_s, u"web"_s}));
    }

    void renameAUserAndRestoreASnapshot()
    {
        selectDeployed(*m_studio, u"data"_s);
        QCOMPARE(deployedCell(*m_studio, u"data"_s, Column::Routine), u"no backup yet"_s);
        clickInRow(*m_studio, u"data"_s, u"Snapshot…"_s);
        confirmInRows(*m_studio, u"Take snapshot"_s);
        QCOMPARE(deployedCell(*m_studio, u"data"_s, Column::Status), u"taking a snapshot…"_s);
        QTRY_VERIFY_WITH_TIMEOUT(
            deployedCell(*m_studio, u"data"_s, Column::Routine).startsWith("backed up"_L1), commandTimeout);
        keepPictures(&window(), u"lab-state"_s);
        clickInRow(*m_studio, u"data"_s, u"Restore a snapshot…"_s, true);
        click(window(), u"Declare storage"_s);
        QTRY_VERIFY_WITH_TIMEOUT(window().findChild<shell::EditSheet *>(), commandTimeout);
        CSIS_SHOWS(window(), u"exists only in the sandbox"_s);
        finishSheet(*m_studio, sheetOf(*m_studio));
        QTRY_VERIFY(window().workspace()->configuration()->storage(u"data-restored"_s));

        press(window(), Qt::Key_1, Qt::ControlModifier);
        const auto uid = window().workspace()->configuration()->user(u"member"_s)->uid;
        choose(*m_studio, {u"users"_s, u"member"_s});
        QVERIFY(m_studio->settle());
        setField(*m_studio, u"name"_s, u"analyst"_s);
        press(window(), Qt::Key_Return);
        finishSheet(*m_studio, sheetOf(*m_studio));
        QVERIFY(window().workspace()->configuration()->user(u"analyst"_s));
        QCOMPARE(window().workspace()->configuration()->user(u"analyst"_s)->uid, uid);

        plan();
        CSIS_SHOWS(window(), u"member becomes analyst on gpu and web, with the same files."_s);
        CSIS_SHOWS(window(), u"restored from snap-"_s);
        approveOnce();
        press(window(), Qt::Key_4, Qt::ControlModifier);
        awaitCell(u"data-restored"_s, Column::Status, u"in use"_s);
        awaitCell(u"data-restored"_s, Column::Type, u"EBS 500 GiB"_s);
    }

    void aColleagueRemovesTheUserInASecondClone()
    {
        const QString repository = m_home.filePath(u"team.git"_s);
        QCOMPARE(runCommand(u"git"_s, {u"init"_s, u"--bare"_s, u"--initial-branch=main"_s, repository},
                            m_home.path())
                     .exit,
                 0);
        share(*m_studio, repository);
        {
            QCOMPARE(runCommand(u"git"_s, {u"clone"_s, repository, u"second"_s}, m_home.path()).exit, 0);
            const auto colleague = startStudio();
            colleague->controller().open(m_home.filePath(u"second"_s));
            QTRY_VERIFY(colleague->session().isOpen() && colleague->settle());
            activate(colleague->window());
            choose(*colleague, {u"users"_s, u"analyst"_s});
            press(colleague->window(), Qt::Key_Delete);
            finishSheet(*colleague, sheetOf(*colleague));
            share(*colleague);
        }
        runFromPalette(*m_studio, u"Get changes"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!window().workspace()->configuration()->user(u"analyst"_s), 30'000);
        QVERIFY(m_studio->settle());
        awaitCell(u"analyst"_s, Column::Note, u"Apply to revoke the access"_s);
        plan();
        CSIS_SHOWS(window(), u"analyst loses access to gpu and web, and their sessions end."_s);
        approveOnce();
        press(window(), Qt::Key_4, Qt::ControlModifier);
        awaitCell(u"analyst"_s, Column::Status, {});
    }

    void shutDownAndSeeWhatIsStillBilled()
    {
        runFromPalette(*m_studio, u"Delete everything"_s);
        confirmInRows(*m_studio, u"Show what is deleted"_s);
        QTRY_VERIFY(window().runsPage()->current()->state().isActive());
        awaitReview(*m_studio, Status::AwaitingApproval);
        QVERIFY(!button(window(), u"Delete everything"_s)->isEnabled());
        QTest::keyClicks(window().focusWidget(), u"lab"_s);
        CSIS_SHOWS(window(), u"Deleted without a copy The storage 'shared'"_s);
        QTRY_VERIFY(window().runsPage()->view()->history()->list()->topLevelItem(0)->text(0).startsWith(
            u"Delete everything"_s));
        keepPictures(&window(), u"lab-shutdown"_s);
        click(window(), u"Delete everything"_s);
        awaitReview(*m_studio, Status::Applied);
        press(window(), Qt::Key_4, Qt::ControlModifier);
        const QAbstractItemModel *rows = window().overview()->list()->model();
        const auto count = [rows](const QString &title) {
            return rows
                ->match(rows->index(0, 0), Qt::DisplayRole, title, -1, Qt::MatchExactly | Qt::MatchRecursive)
                .size();
        };
        QTRY_COMPARE_WITH_TIMEOUT(count(u"Snapshot of web-home"_s), 1, commandTimeout);
        QCOMPARE(count(u"Snapshot of the root volume of web"_s), 1);
        keepPictures(&window(), u"lab-billed"_s);
        QCOMPARE(lifecycle::deployedItems(m_studio->session().verdict()->meta).size(), 0);

        clickInRow(*m_studio, u"Snapshot of web-home"_s, u"Delete…"_s);
        finishCommand(*m_studio, u"Delete"_s, u"web-home"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"Snapshot of web-home"_s), 0, commandTimeout);
        QCOMPARE(count(u"Snapshot of the root volume of web"_s), 1);
    }
};

CSIS_WIDGET_TEST_MAIN(TestLab)
#include "tst_lab.moc"
