// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "tests/shell/userinput.h"
#include "tests/shell/yamltypist.h"
#include "tests/simulation/project.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/editor/linenotes.h"
#include "workers/live/examples.h"

#include <QRegularExpression>

#include <ranges>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Typing in Studio, key by key. CSIS_SEEDS sets the number of rounds, and checks the views in every file.
class TestTyping : public QObject
{
    Q_OBJECT

    std::unique_ptr<SimulatedProject> m_deployed;
    std::unique_ptr<Studio> m_studio;
    QString m_lab;

    shell::Workspace *workspace() const { return m_studio->window().workspace(); }
    editor::YamlEditor *editor() const { return workspace()->tabs()->currentView()->editor(); }
    QString note() const { return editor()->notes()->text(editor()->textCursor().block()); }
    QString noteOn(const QString &text) const
    {
        return editor()->notes()->text(editor()->document()->find(text).block());
    }
    static quint32 rounds() { return quint32(std::max(1, qEnvironmentVariableIntValue("CSIS_SEEDS"))); }

    void awaitViews() const
    {
        workspace()->tabs()->flush();
        while (!workspace()->isCurrent() || !workspace()->refresher()->isShownDone())
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }

    void type(const QString &keys) const
    {
        for (const QChar c : keys) {
            typeCharacter(editor(), c);
            awaitViews();
        }
    }

    void pause() const
    {
        editor()->notes()->endTyping();
        awaitViews();
    }

    void select(const QString &text) const
    {
        editor()->goTo(0);
        QVERIFY2(editor()->find(text), qPrintable(text));
        awaitViews();
    }

    void goAfter(const QString &text) const
    {
        select(text);
        QTest::keyClick(editor(), Qt::Key_Right);
    }

    /// The cursor goes to the `$`.
    void setText(QString text) const
    {
        QTest::keyClick(editor(), Qt::Key_Escape);
        const qsizetype at = std::max<qsizetype>(0, text.indexOf(u'$'));
        editor()->selectAll();
        editor()->insertPlainText(text.remove(u'$'));
        QTextCursor cursor(editor()->document());
        cursor.setPosition(int(at));
        editor()->setTextCursor(cursor);
        pause();
    }

    void openLab()
    {
        if (!m_studio || workspace()->root() != m_deployed->request.root) {
            m_studio = std::make_unique<Studio>(u"minimal"_s);
            m_studio->playScript({});
            openActive(*m_studio);
            m_studio->controller().open(m_deployed->request.root);
            m_studio->window().workspace()->setTarget(run::Target::Cloud);
            QVERIFY(m_studio->settle());
        }
        workspace()->jump({u"csis.yaml"_s, {}});
        editor()->notes()->setPause(1h);
        setText(m_lab);
    }

    QSet<QString> shownItems() const
    {
        QSet<QString> shown;
        for (const outline::OutlineRowPtr &row : workspace()->views()->outline->groups | std::views::join) {
            if (row->kind != "config"_L1)
                shown.insert(u"outline "_s + row->kind + u' ' + row->target.item.name);
        }
        for (const desk::MapGraph map = desk::buildMap(*workspace()->verdict(), {}, {});
             const desk::MapNode &node : map.nodes)
            shown.insert(u"map "_s + node.item.name);
        for (const cost::ItemCost &cost : workspace()->views()->cost.items)
            shown.insert(u"cost "_s + cost.item.name);
        return shown;
    }

    void verifyShown(const QSet<QString> &items) const
    {
        awaitViews();
        const QStringList lost = (items - shownItems()).values();
        QVERIFY2(lost.isEmpty(),
                 qPrintable(lost.join(u", "_s) + u" at "_s + editor()->textCursor().block().text()));
    }

    void verifyMeaning(const QString &intended) const
    {
        const yaml::Document typed = yaml::read({{}, editor()->toPlainText().toUtf8()});
        QVERIFY2(!hasErrors(typed.diagnostics) &&
                     typed.root.sameValue(yaml::read({{}, intended.toUtf8()}).root),
                 qPrintable(editor()->toPlainText()));
    }

    /// Returns how often the typist had to correct an indentation.
    int retype(const QString &file, quint32 seed, bool checksViews) const
    {
        static const QRegularExpression commentText(uR"(^( *#.{6}).*$)"_s,
                                                    QRegularExpression::MultilineOption);
        workspace()->jump({file, {}});
        awaitViews();
        const QString intended = editor()->toPlainText().replace(commentText, uR"(\1.)"_s);
        const QSet<QString> whole = shownItems();
        setText({});
        QSet<QString> finished;
        YamlTypist typist(editor(), seed, seed % 2 == 1);
        if (checksViews) {
            typist.beforeEntry = [&] { finished += shownItems() & whole; };
            typist.afterKey = [&] { verifyShown(finished); };
        }
        typist.type(intended);
        verifyMeaning(intended);
        verifyShown(whole);
        return typist.corrections;
    }

    QStringList tintedLines() const
    {
        QStringList lines;
        for (const QTextEdit::ExtraSelection &mark : editor()->extraSelections())
            lines.append(mark.cursor.block().text().trimmed());
        return lines;
    }

    static void addRows(std::initializer_list<std::array<const char *, 4>> rows)
    {
        for (const char *column : {"text", "input", "result"})
            QTest::addColumn<QString>(column);
        const auto project = [](const char *text) -> QString {
            return u"defaults: 2\nid: lab\nregion: us-east-2\ninstances:"_s + QString::fromUtf8(text);
        };
        for (const auto &[name, text, input, result] : rows)
            QTest::newRow(name) << project(text) << QString::fromUtf8(input) << project(result);
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        m_lab = QString::fromUtf8(
            fileBytes(sourceDir() + u"/examples/lab/csis.yaml"_s).replace("us-east-1", "us-east-2"));
        m_deployed = std::make_unique<SimulatedProject>(m_lab.toUtf8());
        CSIS_ENDS_WITH(m_deployed->apply(), 0);
        qputenv("CSIS_CONFIG_IDENTITY", (sourceDir() + u"/tests/data/complete.age-identity"_s).toUtf8());
    }

    void cleanupTestCase()
    {
        m_studio.reset();
        m_deployed.reset();
    }

    void keys_data()
    {
        addRows({
            {"dash", "\n  - name: a$", "\n- name: b", "\n  - name: a\n  - name: b"},
            {"dash of an unindented list", "$\n- name: a", "\n- name: b", "\n- name: b\n- name: a"},
            {"dash after a list of words", "\n  - packages:$", "\n- git\n- vim\n- name: b",
             "\n  - packages:\n      - git\n      - vim\n  - name: b"},
            {"key after a list", "\n  - packages:$", "\n- git\ndocker: true",
             "\n  - packages:\n      - git\n    docker: true"},
            {"completed key after a list", "\n  - packages:$", "\n- git\ndock\ttrue",
             "\n  - packages:\n      - git\n    docker: true"},
            {"typed indentation", "$", "\n- name: a\n    docker: true\n  - name: b",
             "\n  - name: a\n    docker: true\n  - name: b"},
            {"empty line", "\n  - name: a$", "\n\nusers:", "\n  - name: a\n\nusers:"},
            {"no key splits a list", "\n  - name: a$\n  - name: b",
             "\nprofile:", "\n  - name: a\n    profile:\n  - name: b"},
            {"script", "\n  - userdata: |$", "\n- a\n\ndocker: b",
             "\n  - userdata: |\n      - a\n\n      docker: b"},
            {"complete value", "\n  - $", "machine_type: t3.large\nimage: linux\nx",
             "\n  - machine_type: t3.large\n    image: linux\n    x"},
            {"begun value", "\n  - $", "dock\nt\n", "\n  - docker: true"},
            {"no value", "\n  - $", "docker: \n", "\n  - docker: \n      "},
            {"before a bracket", "\n  - $", "packages: [git\nx", "\n  - packages: [git]\n    x"},
            {"completed list with a dash", "\n  - $", "packa\t- git", "\n  - packages:\n      - git"},
            {"completed list with brackets", "\n  - $", "packa\t[git]", "\n  - packages: [git]"},
            {"whole entry", "\n  - name: a$", "\n- \nb\nt3.large\n",
             "\n  - name: a\n  - name: b\n    machine_type: t3.large\n    "},
            {"whole entry by name", "\nstorages:$", "\nnew\tb\t5", "\nstorages:\n  - name: b\n    size: 5"},
        });
    }

    void keys()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, input);
        openLab();
        setText(text);
        type(input);
        QTEST(editor()->toPlainText(), "result");
    }

    void pastes_data()
    {
        const char *two = "\n  - name: a\n  - name: b\n    docker: true";
        addRows({
            {"entry", "\n  - name: a\n    $", "- name: b\r\n  docker: true", two},
            {"from its dash", "\n  - name: a\n$", "- name: b\n        docker: true", two},
            {"after a dash", "\n  - name: a\n  - $", "name: b\ndocker: true", two},
            {"second dash", "\n  - name: a\n  - $", "- name: b\n  docker: true", two},
            {"at the end of a line", "\n  - name: a$", "- name: b\n  docker: true", two},
            {"before an entry", "\n  $- name: b\n    docker: true", "- name: a\n", two},
            {"keys", "\n  - name: a\n$", "docker: true\ntags:\n  a: b",
             "\n  - name: a\n    docker: true\n    tags:\n      a: b"},
            {"block", "\n  - name: a\n    $", "tags:\n      a: b", "\n  - name: a\n    tags:\n      a: b"},
            {"script", "\n  - userdata: |$", "#!/bin/sh\nif a; then\n  b\nfi",
             "\n  - userdata: |\n      #!/bin/sh\n      if a; then\n        b\n      fi"},
            {"value", "\n  - packages: [$]", "git\n", "\n  - packages: [git]"},
        });
    }

    void pastes()
    {
        QFETCH(QString, text);
        QFETCH(const QString, input);
        openLab();
        setText(text);
        pasteText(editor(), input);
        QTEST(editor()->toPlainText(), "result");
        QTest::keyClick(editor(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(editor()->toPlainText(), text.remove(u'$'));
    }

    void slips_data()
    {
        const char *right = "\n  - name: a\n    docker: true\n  - name: b\n    packages: [git]\n";
        addRows({
            {"colon", "\n  - name: a\n    $docker:true\n  - name: b\n    packages: [git]\n",
             "space is missing after the colon", right},
            {"first colon", "\n  - $name:a\n    docker: true\n  - name: b\n    packages: [git]\n",
             "space is missing after the colon", right},
            {"only colon", "\n  - $name:a\n", "space is missing after the colon", "\n  - name: a\n"},
            {"colon in braces", "\n  - {$name:a}\n", "space is missing after the colon", "\n  - {name: a}\n"},
            {"no colon", "\n  - name: a\n    $docker true\n  - name: b\n    packages: [git]\n",
             "colon is missing after 'docker'", right},
            {"equals", "\n  - name: a\n    $docker = true\n  - name: b\n    packages: [git]\n",
             "colon is missing", right},
            {"dash", "\n  - name: a\n    docker: true\n  $-name: b\n    packages: [git]\n",
             "space is missing after the dash", right},
            {"no dash", "\n  - name: a\n    docker: true\n    $name: b\n    packages: [git]\n",
             "begin with a dash", right},
            {"deep key", "\n  - name: a\n      $docker: true\n  - name: b\n    packages: [git]\n",
             "indented too far", right},
            {"shallow key", "\n  - name: a\n   $docker: true\n  - name: b\n    packages: [git]\n",
             "not indented enough", right},
            {"top-level key", "\n  - name: a\n    docker: true\n  - name: b\n$packages: [git]\n",
             "not indented enough", right},
            {"deep entry", "\n  - name: a\n    docker: true\n    $- name: b\n      packages: [git]\n",
             "indented too far", right},
            {"bracket", "\n  - name: a\n    docker: true\n  - name: b\n    $packages: [git\n",
             "closing ] is missing", right},
        });
    }

    void slips()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, input);
        openLab();
        setText(text);
        QVERIFY2(note().contains(input) && note().contains(u"Ctrl+."_s), qPrintable(note()));
        acceptQuickFix(*m_studio);
        QTEST(editor()->toPlainText(), "result");
    }

    void aClickElsewhereClosesTheList()
    {
        openLab();
        select(u"small"_s);
        type(u"l"_s);
        QVERIFY(editor()->isCompletionVisible());
        clickTab(m_studio->window(), u"HCL"_s);
        QVERIFY(!editor()->isCompletionVisible());
    }

    void aProblemWaitsForAPauseOrTheNextLine()
    {
        openLab();
        select(u"[data, shared]"_s);
        type(u"\b[dta]"_s);
        QVERIFY(!note().contains(u"dta"_s) && !button(m_studio->window(), u"1 error"_s));
        type(u"\n"_s);
        QVERIFY(noteOn(u"dta"_s).contains(u"dta"_s) && button(m_studio->window(), u"1 error"_s));
        goAfter(u"[dta]"_s);
        editor()->notes()->setPause(10ms);
        type(u" "_s);
        QTRY_VERIFY2(note().endsWith(u"'data' (Ctrl+.)"_s), qPrintable(note()));
    }

    void unfinishedTextKeepsTheViewsAndBlocksEdits()
    {
        openLab();
        select(u"small"_s);
        type(u"large"_s);
        const QSet<QString> items = shownItems();
        const double cost = workspace()->views()->cost.monthly;
        goAfter(u"[shared]"_s);
        for (const QChar c : u"\ndocker: false\nsome: more: text"_s) {
            type(c);
            verifyShown(items);
            QCOMPARE(workspace()->views()->cost.monthly, cost);
            QCOMPARE(workspace()->selection()->item().name, u"web"_s);
            QCOMPARE(tintedLines(), QStringList{u"machine_type: t3.large"_s});
            QVERIFY(button(m_studio->window(), u"Review 1 change"_s));
        }
        QVERIFY(!visibleText(m_studio->window()).contains(u"last readable"_s));
        pause();
        CSIS_SHOWS(m_studio->window(), u"last readable"_s);
        pasteText(editor(), u"\n\n\n"_s);
        const QString text = editor()->toPlainText();
        select(u"t3.large"_s);
        workspace()->action(u"edit.revert"_s)->trigger();
        QVERIFY(workspace()->messages()->text().contains(u"Fix the errors"_s));

        choose(*m_studio, {u"storages"_s, u"scratch"_s});
        QCOMPARE(editor()->textCursor().block().text(), u"  - name: scratch"_s);
        QCOMPARE(noteOn(u"size: 20"_s), u"$1.60/month"_s);
        workspace()->messages()->clear();
        QTest::keyClick(m_studio->window().editPage()->outline()->tree(), Qt::Key_Delete);
        QVERIFY(workspace()->messages()->text().contains(u"Fix the errors"_s));
        setField(*m_studio, u"size"_s, u"30"_s);
        press(m_studio->window(), Qt::Key_Return);
        QVERIFY(workspace()->messages()->text().contains(u"Fix the syntax error"_s));
        QCOMPARE(editor()->toPlainText(), text);
        clickTab(m_studio->window(), u"HCL"_s);
    }

    void retypingASettingKeepsTheItems()
    {
        openLab();
        const QSet<QString> items = shownItems();
        for (const QString &line :
             {u"defaults: 2"_s, u"id: lab"_s, u"region: us-east-2"_s, u"instances:"_s, u"users:"_s}) {
            goAfter(line);
            for (const QChar c : QString(QString(line.size(), u'\b') + line)) {
                type(c);
                verifyShown(items);
            }
        }
        QCOMPARE(editor()->toPlainText(), m_lab);
    }

    void aChangeHasAHintAndOneTint()
    {
        openLab();
        QCOMPARE(noteOn(u"t3.large"_s), u"up to $66.79/month · 2 vCPUs, 8 GiB"_s);
        const qsizetype problems = workspace()->verdict()->diagnostics.size();
        select(u"small"_s);
        type(u"large"_s);
        QCOMPARE(note(), u"restart · $66.79/month · 2 vCPUs, 8 GiB"_s);
        const QString schedule =
            u"schedule: {start: 8am, stop: 7pm, days: [mon, tue, wed], time_zone: UTC}"_s;
        type(u'\n' + schedule);
        QVERIFY2(note().contains(u"Mon–Wed, 08:00–19:00 (UTC)"_s), qPrintable(note()));
        goAfter(u"us-east-2"_s);
        type(u"\ntags:\nGrant: a"_s);
        pause();
        QCOMPARE(tintedLines(), (QStringList{u"Grant: a"_s, u"machine_type: t3.large"_s, schedule}));
        QCOMPARE(workspace()->verdict()->diagnostics.size(), problems);

        workspace()->action(u"tools.settings"_s)->trigger();
        auto *settings = m_studio->window().preferencesUi()->settings();
        settings->showPage(desk::Page::Editor);
        for (const bool isOff : {true, false}) {
            button(*settings, u"Show hints at the ends of lines"_s)->click();
            QTRY_COMPARE(noteOn(u"t3.large"_s).isEmpty(), isOff);
        }
        settings->close();
        activate(m_studio->window());
    }

    void aMissingEntryIsReportedAtItsList()
    {
        openLab();
        setText(QString(m_lab)
                    .remove(u"  - name: scratch\n    size: 20\n"_s)
                    .replace(u"\nstorages:"_s, u"\n$storages:"_s));
        QVERIFY2(note().contains(u"scratch"_s), qPrintable(note()));
    }

    void entriesAreInsertedIntoADeployedProject()
    {
        for (quint32 seed = 0; seed < 2 * rounds(); ++seed) {
            openLab();
            const QSet<QString> items = shownItems();
            const cost::Estimate costs = workspace()->views()->cost;
            QString intended = m_lab;
            YamlTypist typist(editor(), seed, seed % 2 == 1);
            typist.afterKey = [&] {
                verifyShown(items);
                for (const cost::ItemCost &cost : costs.items)
                    QCOMPARE(workspace()->views()->cost.find(cost.item)->monthly, cost.monthly);
            };
            for (
                const auto &[after, entry] :
                {std::pair(u"backup: true"_s, u"\n  - name: scratch2\n    size: 50"_s),
                 {u"[shared]"_s,
                  u"\n  - name: web2\n    machine_type: t3.large\n    storages:\n      - scratch2\n    docker: true"_s},
                 {u"users:"_s, u"\n  - {name: third, public_keys: []}"_s}}) {
                goAfter(after);
                typist.type(entry);
                intended.replace(after, after + entry);
            }
            verifyMeaning(intended);
            QCOMPARE(typist.corrections, 0);
            QCOMPARE(workspace()->verdict()->count(Severity::Error), 0);
        }
    }

    void anEmptyProjectIsReadyForTyping()
    {
        m_studio = std::make_unique<Studio>(u"minimal"_s);
        m_studio->write(u"csis.yaml"_s, {});
        openActive(*m_studio);
        QCOMPARE(workspace()->tabs()->currentFile(), u"csis.yaml"_s);
        type(u"def\n2\nid: a\nreg\nus-east-2\ninst\n\nweb\nt3.small"_s);
        verifyMeaning(
            u"{defaults: 2, id: a, region: us-east-2, instances: [{name: web, machine_type: t3.small}]}"_s);
    }

    void projectsAreTyped_data()
    {
        QTest::addColumn<QString>("example");
        for (const QString &name :
             live::exampleNames(sourceDir() + u"/examples"_s) + QStringList{u"README"_s})
            QTest::newRow(qPrintable(name)) << name;
    }

    void projectsAreTyped()
    {
        QFETCH(const QString, example);
        m_studio = std::make_unique<Studio>(example == "README"_L1 ? u"minimal"_s : example);
        if (example == "README"_L1)
            m_studio->write(u"csis.yaml"_s, QString::fromUtf8(fileBytes(sourceDir() + u"/README.md"_s))
                                                .section(u"```yaml\n"_s, 1)
                                                .section(u"```"_s, 0, 0)
                                                .toUtf8());
        openActive(*m_studio);
        const QStringList files = workspace()->files().filter(QRegularExpression(uR"(\.ya?ml$)"_s));
        QVERIFY(!files.isEmpty());
        quint32 seed = 0;
        for (quint32 round = 0; round < rounds(); seed = ++round * 101) {
            if (files.size() == 1) {
                QCOMPARE(retype(files.first(), seed, true) + retype(files.first(), seed + 1, true), 0);
                continue;
            }
            for (const QString &file : files)
                retype(file, seed++,
                       qEnvironmentVariableIntValue("CSIS_SEEDS") > 0 ||
                           (example == "quickstart"_L1 && file.startsWith("storages/"_L1)));
        }
    }
};

CSIS_WIDGET_TEST_MAIN(TestTyping)
#include "tst_typing.moc"
