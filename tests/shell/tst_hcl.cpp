// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "core/aws/addresses.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/project.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/linemarks.h"
#include "widgets/editor/yamleditor.h"
#include "workers/live/examples.h"

#include <QClipboard>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTextBlock>
#include <ranges>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// The YAML beside its HCL. The apply that they are compared with is simulated.
class TestHcl : public QObject
{
    Q_OBJECT

    static editor::YamlEditor *yamlOf(Studio &studio)
    {
        return studio.window().tabs()->currentView()->editor();
    }
    static preview::ListingView *hclOf(Studio &studio) { return studio.window().editPage()->hcl()->code(); }
    static QTextBlock markedLine(Studio &studio)
    {
        return hclOf(studio)->document()->findBlockByNumber(hclOf(studio)->markedFirst());
    }

    static void putCursor(Studio &studio, const QString &text)
    {
        yamlOf(studio)->goTo(0);
        QVERIFY2(yamlOf(studio)->find(text), qPrintable(text));
        QVERIFY(studio.settle());
    }

    static QString changedLines(const QPlainTextEdit *text)
    {
        QString lines;
        for (const QTextEdit::ExtraSelection &mark : text->extraSelections())
            lines += mark.cursor.block().text().simplified() + u' ' +
                     editor::markTooltip(*text, mark.cursor.blockNumber());
        return lines;
    }

    static QString changedRows(Studio &studio)
    {
        using enum preview::LineMark;
        QStringList rows;
        for (const preview::CodeRow &row : hclOf(studio)->rows()) {
            if (row.mark != None)
                rows.append((row.mark == Added     ? u'+'
                             : row.mark == Removed ? u'-'
                                                   : u'~') +
                            row.text.simplified());
        }
        return rows.join(u' ');
    }

    static void replace(Studio &studio, const QString &before, const QString &after)
    {
        putCursor(studio, before);
        yamlOf(studio)->insertPlainText(after);
        QVERIFY(studio.settle());
    }

    static QString copied(Studio &studio)
    {
        QTest::keyClick(hclOf(studio), Qt::Key_C, Qt::ControlModifier);
        return QGuiApplication::clipboard()->text();
    }

    static void checkCopyOfAll(Studio &studio)
    {
        QTest::keyClick(hclOf(studio), Qt::Key_A, Qt::ControlModifier);
        QCOMPARE(copied(studio).toUtf8(), studio.window()
                                              .workspace()
                                              ->views()
                                              ->preview->file(studio.window().editPage()->hcl()->path())
                                              ->bytes);
        hclOf(studio)->moveCursor(QTextCursor::Start);
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        qputenv("CSIS_CONFIG_IDENTITY", (sourceDir() + u"/tests/data/complete.age-identity"_s).toUtf8());
    }

    void everyItemShowsItsOwnHcl_data()
    {
        QTest::addColumn<QString>("example");
        for (const QString &name : live::exampleNames(sourceDir() + u"/examples"_s))
            QTest::newRow(qPrintable(name)) << name;
    }

    void everyItemShowsItsOwnHcl()
    {
        QFETCH(const QString, example);
        Studio studio(example);
        openActive(studio);
        const shell::ViewsPtr views = studio.window().workspace()->views();
        const shell::HclPanel *panel = studio.window().editPage()->hcl();
        for (const outline::OutlineRowPtr &row : views->outline->groups | std::views::join) {
            const model::ItemRef item = row->target.item;
            if (item.name.isEmpty() || item.kind == "config"_L1 || views->roots.find(item))
                continue;
            choose(studio, item);
            QSignalSpy shown(studio.window().workspace()->refresher(), &shell::Refresher::shown);
            studio.window().workspace()->refresher()->mark(u"outline"_s);
            QVERIFY(shown.wait());
            const bool isResource = item.kind == "instances"_L1 || item.kind == "storages"_L1;
            if (panel->path().isEmpty()) {
                CSIS_SHOWS(*panel, item.name + u" has no HCL"_s);
                QVERIFY2(!isResource || row->badges.testFlag(outline::Elsewhere) ||
                             visibleText(*panel).contains(u"its state is"_s),
                         qPrintable(item.name));
                continue;
            }
            QTRY_VERIFY2(hclOf(studio)->viewport()->rect().contains(
                             hclOf(studio)->cursorRect(QTextCursor(markedLine(studio))).center()),
                         qPrintable(item.name));
            const int line = hclOf(studio)->rows().at(hclOf(studio)->markedFirst()).lines.first;
            QVERIFY2(std::ranges::any_of(views->preview->file(panel->path())->provenance,
                                         [&](const terraform::PlacedSpan &span) {
                                             return span.item == item && span.first <= line &&
                                                    line <= span.last;
                                         }),
                     qPrintable(item.name));
            if (isResource)
                QCOMPARE(markedLine(studio).text(),
                         u"module \"%1\" {"_s.arg(aws::moduleAddress(item).section(u'.', 1)));
            else if (item.kind == "users"_L1)
                QVERIFY2(markedLine(studio).text().contains(item.name),
                         qPrintable(item.name + markedLine(studio).text()));
        }
    }

    void bothTextsHaveRoomAndTheOutlineIsShort()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        QCOMPARE(studio.window().size(), QSize(1280, 800));
        for (const QPlainTextEdit *text :
             {static_cast<QPlainTextEdit *>(yamlOf(studio)), static_cast<QPlainTextEdit *>(hclOf(studio))}) {
            const QRect room = text->viewport()->visibleRegion().boundingRect();
            QCOMPARE_GE(room.width(), text->fontMetrics().horizontalAdvance(QString(56, u'x')));
            QCOMPARE_GE(room.height(), 30 * text->fontMetrics().lineSpacing());
        }
        const QTreeView *tree = studio.window().editPage()->outline()->tree();
        QStringList rows;
        for (QModelIndex row = tree->indexAt({5, 5}); row.isValid(); row = tree->indexBelow(row))
            rows.append(row.data().toString());
        QCOMPARE(rows.join(u' '), u"Instances web web-home analysis analysis-home Storages data scratch "
                                  u"shared Users owner guest Settings Files");
    }

    void aKeyLeadsToItsLineAndBack()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        for (const auto &[key, line] : {std::pair(u"machine_type"_s, u"instance_type"_s),
                                        {u"size: 100"_s, u"size = 100"_s},
                                        {u"packages"_s, u"git"_s},
                                        {u"idle_stop"_s, u"idle"_s}}) {
            putCursor(studio, key);
            QVERIFY2(markedLine(studio).text().simplified().contains(line),
                     qPrintable(key + markedLine(studio).text()));
            const QTextCursor marked(markedLine(studio));
            press(*yamlOf(studio), Qt::Key_Up);
            QTest::mouseClick(hclOf(studio)->viewport(), Qt::LeftButton, {},
                              hclOf(studio)->cursorRect(marked).center());
            QVERIFY2(yamlOf(studio)->textCursor().block().text().contains(key),
                     qPrintable(key + yamlOf(studio)->textCursor().block().text()));
        }
    }

    void boilerplateIsFoldedAndLongLinesWrap()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        putCursor(studio, u"name: web"_s);
        preview::ListingView *hcl = hclOf(studio);
        const auto shows = [hcl](const char *text) {
            return hcl->toPlainText().contains(QLatin1StringView(text));
        };
        for (const char *hidden :
             {"Module call", "sft_enrollment_token", "device_name", "accounts 1", "psmisc"})
            QVERIFY2(!shows(hidden), hidden);
        QVERIFY(shows("package git") && shows("user owner"));
        QCOMPARE(hcl->horizontalScrollBar()->maximum(), 0);
        checkCopyOfAll(studio);

        QVERIFY(hcl->find(u"vpc_security_group_ids"_s));
        QCOMPARE_GT(hcl->textCursor().block().lineCount(), 1);
        QVERIFY(hcl->find(u"storage_shared"_s));
        QCOMPARE(copied(studio), u"storage_shared");

        QVERIFY(hcl->find(u"user_data"_s));
        QTest::mouseClick(hcl->viewport(), Qt::LeftButton, {}, hcl->cursorRect().center() + QPoint(40, 0));
        QVERIFY(shows("sft_enrollment_token"));
        QTest::keyClick(hcl, Qt::Key_Space);
        QVERIFY(!shows("sft_enrollment_token"));

        putCursor(studio, u"[data, shared]"_s);
        QVERIFY(shows("device_name") && !shows("sft_enrollment_token"));
        putCursor(studio, u"idle_stop"_s);
        QVERIFY(!shows("device_name"));
    }

    void keysAndTheTagsOfUsersAreFolded()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        const QString key = u"AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG"_s;
        replace(studio, u"public_keys: []"_s, u"public_keys: [ssh-ed25519 %1]"_s.arg(key));
        const auto shown = [&] { return hclOf(studio)->toPlainText().remove(u'\n').remove(u' '); };
        QVERIFY2(shown().contains(key), qPrintable(markedLine(studio).text() + shown()));
        putCursor(studio, u"name: web"_s);
        QVERIFY2(!shown().contains(key) && !shown().contains("csis_users"_L1), qPrintable(shown()));
        QVERIFY(shown().contains("csis_config"_L1) && shown().contains("SSHkeysofowner"_L1));
        checkCopyOfAll(studio);
        keepPictures(&studio.window(), u"hcl-folded"_s);
        QVERIFY(hclOf(studio)->find(u"csis_config"_s));
        QTest::keyClick(hclOf(studio), Qt::Key_Space);
        QVERIFY(shown().contains("csis_users"_L1));
    }

    void aProjectKeyShowsTheHclThatItCauses()
    {
        // A line of the YAML, and a part of the first line that it highlights.
        const QList<std::pair<QString, QString>> keys{
            {u"profile: physics"_s, u"profile = \"physics\""_s},
            {u"account_id: '123456789012'"_s, u"allowed_account_ids"_s},
            {u"state: s3"_s, u"backend \"s3\""_s},
            {u"state_bucket: our-state"_s, u"config = {"_s},
            {u"tags: {Department: physics}"_s, u"Department"_s},
            {u"ignore_tags: [Audit]"_s, u"ignore_tags {"_s},
            {u"instance_profile: ours"_s, u"iam_instance_profile = \"ours\""_s},
            {u"security_groups: [sg-0abc]"_s, u"sg-0abc"_s},
            {u"subnet_id: subnet-0abc"_s, u"subnet_id = \"subnet-0abc\""_s},
            {u"network: vpc-0abc"_s, u"data \"aws_vpc\""_s},

            {u"internal_ports: [5432, 8000-8010]"_s, u"from_port = 5432"_s},
        };
        Studio studio(u"lab"_s);
        QString added;
        for (const auto &key : keys)
            added += key.first + u'\n';
        added += u"access: {read: ['s3://partner']}\nconfig:\n  member_tags: true\n  apply_storage: true\n"_s;
        studio.write(u"csis.yaml"_s,
                     studio.read(u"csis.yaml"_s).replace("\ninstances:", added.toUtf8() + "\ninstances:"));
        openActive(studio);
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
        const shell::HclPanel *panel = studio.window().editPage()->hcl();
        const QList<std::pair<QString, QString>> others{{u"id: lab"_s, u"csis_config"_s},
                                                        {u"region: us-east-1"_s, u"region = \"us-east-1\""_s},
                                                        {u"member_tags"_s, u"csis_users"_s}};
        for (const auto &[yaml, hcl] : others + keys) {
            putCursor(studio, yaml);
            const QString line = hclOf(studio)->rows().value(hclOf(studio)->markedFirst()).text.simplified();
            CHECK_TEXT(hclOf(studio)->isVisible() && line.contains(hcl),
                       qPrintable(yaml + u" marks "_s + line + u" in "_s + visibleText(*panel)));
        }

        QCOMPARE(hclOf(studio)->markedLast() - hclOf(studio)->markedFirst(), 9); // both rules
        QVERIFY(!visibleText(*panel).contains("/month"_L1));
        keepPictures(&studio.window(), u"hcl-project-key"_s);
        const QPoint port = hclOf(studio)->cursorRect(QTextCursor(markedLine(studio).next())).center();
        QTest::mouseClick(hclOf(studio)->viewport(), Qt::LeftButton, {}, port);
        QVERIFY(yamlOf(studio)->textCursor().block().text().startsWith("internal_ports"_L1));
        replace(studio, u"network: vpc-0abc"_s, u"# no VPC"_s);
        replace(studio, u"subnet_id: subnet-0abc"_s, u"availability_zone: us-east-1b"_s);
        CSIS_SHOWS(*panel, u"availability_zone = \"us-east-1b\""_s);
        replace(studio, u"5432"_s, u"6379"_s);
        CSIS_SHOWS(*panel, u"from_port = 6379"_s);

        for (const auto &[yaml, reason] : {std::pair(u"access:"_s, u"access sets up the AWS account."_s),
                                           {u"apply_storage"_s, u"which is under All files"_s},
                                           {u"defaults: 2"_s, u"defaults has no HCL of its own."_s},
                                           {u"t3.small"_s, u"instance_web"_s}}) {
            putCursor(studio, yaml);
            CSIS_SHOWS(*panel, reason);
        }
    }

    void userdataLeadsToTheScript()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        replace(studio, u"[git]"_s, u"[git]\n    userdata: |\n      echo one\n      touch /tmp/two"_s);
        const shell::HclPanel *panel = studio.window().editPage()->hcl();
        CSIS_SHOWS(*panel, u"echo one touch /tmp/two"_s);
        QVERIFY(!visibleText(*panel).contains(u"hostnamectl"_s));
        checkCopyOfAll(studio);
        keepPictures(&studio.window(), u"hcl-script"_s);
        putCursor(studio, u"t3.small"_s);
        CSIS_SHOWS(*panel, u"instance_web"_s);
    }

    void theItemStaysWhileALineIsTyped()
    {
        Studio studio(u"lab"_s);
        openActive(studio);
        putCursor(studio, u"storages: [shared]"_s);
        press(*yamlOf(studio), Qt::Key_End);
        for (const char key : QByteArray("\rprotect: true")) {
            QTest::keyClick(yamlOf(studio), key);
            QVERIFY(studio.settle());
            QVERIFY2(visibleText(*studio.window().editPage()->hcl()).contains(u"instance_web"_s),
                     qPrintable(yamlOf(studio)->textCursor().block().text()));
        }
        QTest::keyClicks(yamlOf(studio), u": :"_s);
        CSIS_SHOWS(*studio.window().editPage()->hcl(), u"last valid HCL"_s);
    }

    void changesAreMarkedAndReverted()
    {
        const QByteArray applied =
            fileBytes(sourceDir() + u"/examples/lab/csis.yaml"_s).replace("us-east-1", "us-east-2");
        const SimulatedProject project(applied);
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit("t3.small", "t3.nano");
        project.edit("[git]", "[jq]");
        Studio studio;
        studio.playScript({});
        openActive(studio);
        studio.controller().open(project.request.root);
        studio.window().workspace()->setTarget(run::Target::Cloud);
        QVERIFY(studio.settle());
        press(studio.window(), Qt::Key_1, Qt::ControlModifier);
        // This window has never seen the applied text.
        putCursor(studio, u"t3.nano"_s);
        QTRY_COMPARE(
            changedRows(studio),
            uR"(-instance_type = "t3.small" +instance_type = "t3.nano" -"package git -", +"package jq -",)"_s);
        keepPictures(&studio.window(), u"hcl-changed"_s);
        replace(studio, u"t3.nano"_s, u"t3.small"_s);
        replace(studio, u"[jq]"_s, u"[git]"_s);

        // The text before and after, a part of the marked HCL, and of the YAML's tooltip.
        const QList<QStringList> edits{
            {u"t3.small"_s, u"t3.micro"_s, uR"(-instance_type = "t3.small" +instance_type = "t3.micro")"_s,
             u"t3.small → t3.micro"_s},
            {u"size: 100"_s, u"size: 200"_s, u"-size = 100 +size = 200"_s, u"100 → 200"_s},
            {u"backup: true"_s, u"backup: false"_s, u"-backup = {"_s, u"true → false"_s},
            {u"[git]"_s, u"[git, vim]"_s, u"vim"_s, u"[git] → "_s},
            {u"[shared]"_s, u"[shared, scratch]"_s, u"~user_data"_s, u"[shared] → "_s},
            {u"admin: true"_s, u"admin: false"_s, u"-\"user owner"_s, u"true → false"_s},
            {u"[git]"_s, u"[git]\n    idle_stop: 2h"_s, u"idle"_s, u"none → "_s},
            {u"id: lab"_s, u"id: lab\ninternal_ports: [5432]"_s, u"+from_port = 5432"_s, u"5432"_s},
        };
        for (const QStringList &edit : edits) {
            replace(studio, edit[0], edit[1]);
            QVERIFY2(changedRows(studio).contains(edit[2]), qPrintable(edit[1] + changedRows(studio)));
            checkCopyOfAll(studio);
            QVERIFY2(changedLines(yamlOf(studio)).contains(edit[3]), qPrintable(edit[1]));
            click(studio.window(), u"Revert"_s);
            QTRY_VERIFY2(
                studio.session().bytes(u"csis.yaml"_s) == applied,
                qPrintable(studio.window().workspace()->messages()->text() + yamlOf(studio)->toPlainText()));
            QVERIFY(studio.settle());
            QCOMPARE(changedLines(yamlOf(studio)) + changedRows(studio), QString());
            QVERIFY(button(studio.window(), u"Review"_s)->isEnabled());
        }

        QStringList actions;
        for (const shell::PaletteEntry &entry :
             studio.window().workspace()->itemActions({u"instances"_s, u"web"_s}))
            actions.append(entry.text);
        QVERIFY(actions.contains(u"Stop…"_s) && actions.contains(u"Connect…"_s) &&
                actions.contains(u"Delete…"_s));

        click(studio.window(), u"Save"_s);
        QTRY_COMPARE(fileBytes(project.path()), applied);
        CSIS_ENDS_WITH(project.command("move web --zone us-east-2b --yes"), 0);
        QTRY_VERIFY(yamlOf(studio)->toPlainText().contains(u"us-east-2b"_s));
        putCursor(studio, u"t3.small"_s);
        CSIS_SHOWS(*studio.window().editPage()->hcl(), u"replaces this instance · availability_zone"_s);
    }
};

CSIS_WIDGET_TEST_MAIN(TestHcl)
#include "tst_hcl.moc"
