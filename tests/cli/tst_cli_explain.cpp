// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/program.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis::test;

// What the command line tells about a tree: explain, rules, reports for pipelines, completion.
class CliExplainTest : public QObject
{
    Q_OBJECT
private:
    QTemporaryDir m_folder;
    QString m_tree;
    int m_trees = 0;

    Printed call(const QStringList &arguments) { return runProgram(arguments, m_folder.path(), {}, {}); }
    Printed onTree(const QStringList &arguments) { return call(QStringList{u"--root-dir"_s, m_tree} + arguments); }
    void append(const QString &file, const QByteArray &text)
    {
        QFile target(m_tree + u'/' + file);
        QVERIFY(target.open(QIODevice::Append));
        target.write(text);
    }
    static QJsonObject valueOf(const QJsonObject &item, const QString &key)
    {
        for (const QJsonValue &value : item["values"_L1].toArray()) {
            if (value["key"_L1].toString() == key)
                return value.toObject();
        }
        return {};
    }

private Q_SLOTS:
    void init()
    {
        m_tree = m_folder.filePath(u"tree-%1"_s.arg(++m_trees));
        const Printed made = call({u"init-config"_s, m_tree});
        QVERIFY2(made.exit == 0, qPrintable(made.all()));
    }

    void tellsWhereValuesComeFrom()
    {
        append(u"storages/storages.yaml"_s, "  - name: logs\n    share_mode: 2775\n    groups: [research]\n    description: \"of {{ this.name }}\"\n");
        const Printed told = onTree({u"explain"_s, u"storages:logs"_s, u"--json"_s});
        QVERIFY2(told.exit == 0, qPrintable(told.all()));
        const QJsonObject logs = QJsonDocument::fromJson(told.out.toUtf8()).array().first().toObject();
        QCOMPARE(logs["kind"_L1].toString(), u"storages"_s);
        QCOMPARE(logs["file"_L1].toString(), u"storages/storages.yaml"_s);
        QCOMPARE(valueOf(logs, u"share_mode"_s)["value"_L1].toString(), u"2775"_s);
        QCOMPARE(valueOf(logs, u"share_mode"_s)["source"_L1].toString(), u"file"_s);
        QCOMPARE(valueOf(logs, u"share_mode"_s)["line"_L1].toInt(), logs["line"_L1].toInt() + 1);
        QCOMPARE(valueOf(logs, u"state"_s)["source"_L1].toString(), u"default"_s);
        QCOMPARE(valueOf(logs, u"description"_s)["source"_L1].toString(), u"template"_s);
        QCOMPARE(valueOf(logs, u"description"_s)["value"_L1].toString(), u"of logs"_s);
        QCOMPARE(valueOf(logs, u"description"_s)["written"_L1].toString(), u"of {{ this.name }}"_s);
        QVERIFY(!logs["emits"_L1].toArray().isEmpty());
        QVERIFY(!logs["run"_L1].toArray().isEmpty());
    }

    void tellsOfTheEnvironment()
    {
        append(u"storages/storages.yaml"_s, "  - name: logs\n    groups: [research]\n    description: \"of {{ ENV.AUDIENCE }}\"\n");
        const Printed told = runProgram({u"--root-dir"_s, m_tree, u"explain"_s, u"logs.description"_s}, m_folder.path(), {{u"AUDIENCE"_s, u"everybody"_s}}, {});
        QVERIFY2(told.out.contains("description: of everybody  [template storages/storages.yaml:"_L1), qPrintable(told.all()));
        QVERIFY2(told.out.contains("from your environment: AUDIENCE"_L1), qPrintable(told.all()));
    }

    void tellsWhoRefers()
    {
        const Printed told = onTree({u"explain"_s, u"results"_s, u"--json"_s});
        QVERIFY2(told.exit == 0, qPrintable(told.all()));
        const QJsonArray mentions = QJsonDocument::fromJson(told.out.toUtf8()).array().first()["referred_by"_L1].toArray();
        QCOMPARE(mentions.size(), 1);
        QCOMPARE(mentions.first()["kind"_L1].toString(), u"instances"_s);
        QVERIFY(mentions.first()["key"_L1].toString().startsWith("storages."_L1));
    }

    void tellsOfOneKey()
    {
        const Printed told = onTree({u"explain"_s, u"archive.bucket_name"_s});
        QVERIFY2(told.exit == 0, qPrintable(told.all()));
        QVERIFY2(told.out.contains("bucket_name: quickstart-example-archive"_L1), qPrintable(told.out));
        QVERIFY2(!told.out.contains("referred to by"_L1), qPrintable(told.out));
        const Printed unknown = onTree({u"explain"_s, u"archive.bucket_nam"_s});
        QCOMPARE(unknown.exit, 1);
        QVERIFY2(unknown.all().contains("archive has no key 'bucket_nam'; did you mean 'bucket_name'?"_L1), qPrintable(unknown.all()));
        const Printed nested = onTree({u"explain"_s, u"runtime_builder:aws-ohio.networking.network"_s});
        QVERIFY2(nested.out.contains("networking.network: vpc-0a1b2c3d4e5f60001"_L1), qPrintable(nested.all()));
        QVERIFY2(nested.out.contains("\nemits\n"_L1), qPrintable(nested.all()));
        const Printed settings = onTree({u"explain"_s, u"config.apply_storage"_s});
        QVERIFY2(settings.out.contains("apply_storage: true  [file cfg/_config.yml:"_L1), qPrintable(settings.all()));
    }

    void namesWhatWasMeant()
    {
        const Printed told = onTree({u"explain"_s, u"archiv"_s});
        QCOMPARE(told.exit, 1);
        QVERIFY2(told.all().contains("no entry is named 'archiv'; did you mean 'archive'?"_L1), qPrintable(told.all()));
    }

    void neverTellsSecrets()
    {
        append(u"storages/storages.yaml"_s, "  - name: hidden\n    groups: [research]\n    description: ENC[age:YWJj]\n");
        const Printed told = onTree({u"explain"_s, u"hidden"_s});
        QVERIFY2(!told.all().contains("YWJj"_L1), qPrintable(told.all()));
        QVERIFY2(told.all().contains("encrypted"_L1), qPrintable(told.all()));
    }

    void reportsForPipelines()
    {
        append(u"storages/storages.yaml"_s, "  - name: extra\n    groups: [research]\n    sise: 3\n");
        const Printed github = onTree({u"validate"_s, u"--format"_s, u"github"_s});
        QCOMPARE(github.exit, 1);
        QVERIFY2(github.out.contains("::error file=storages/storages.yaml,line="_L1), qPrintable(github.out));
        const Printed log = onTree({u"validate"_s, u"--format"_s, u"sarif"_s});
        QCOMPARE(log.exit, 1);
        const QJsonObject root = QJsonDocument::fromJson(log.out.toUtf8()).object();
        QCOMPARE(root["version"_L1].toString(), u"2.1.0"_s);
        bool seen = false;
        for (const QJsonValue &result : root["runs"_L1][0]["results"_L1].toArray()) {
            const QJsonValue place = result["locations"_L1][0]["physicalLocation"_L1];
            seen = seen || (result["level"_L1].toString() == "error"_L1 && result["message"_L1]["text"_L1].toString().contains("sise"_L1)
                            && place["artifactLocation"_L1]["uri"_L1].toString() == "storages/storages.yaml"_L1);
        }
        QVERIFY2(seen, qPrintable(log.out));
    }

    void silencedAreCounted()
    {
        const QString file = m_tree + u"/storages/spare.yaml"_s;
        QVERIFY(writeBytes(file, "storages:\n  # csis: ignore storage.nobody kept for next year\n  - name: spare\n"
                                 "  - name: spare2 # csis: ignore storage.nobody that too\n"));
        const Printed text = onTree({u"validate"_s});
        QVERIFY2(text.all().contains("2 silenced\n"_L1) && !text.all().contains("storage 'spare'"_L1), qPrintable(text.all()));
        QStringList reasons;
        for (const QJsonValue &one : QJsonDocument::fromJson(onTree({u"validate"_s, u"--json"_s}).out.toUtf8()).array()) {
            if (!one["silenced"_L1].isUndefined())
                reasons.append(one["id"_L1].toString() + u' ' + one["silenced"_L1].toString());
        }
        QCOMPARE(reasons, (QStringList{u"storage.nobody kept for next year"_s, u"storage.nobody that too"_s}));
        const QJsonObject log = QJsonDocument::fromJson(onTree({u"validate"_s, u"--format"_s, u"sarif"_s}).out.toUtf8()).object();
        int suppressed = 0;
        for (const QJsonValue &result : log["runs"_L1][0]["results"_L1].toArray())
            suppressed += !result["suppressions"_L1].toArray().isEmpty();
        QCOMPARE(suppressed, 2);
        QVERIFY(!onTree({u"validate"_s, u"--format"_s, u"github"_s}).all().contains("spare"_L1));
        QVERIFY(QFile::remove(file));
    }

    /// Editors offer what an enum lists, name it when nothing fits, and show the first description that they find.
    void schemasServeEditors()
    {
        const QJsonObject schema = QJsonDocument::fromJson(call({u"schema"_s, u"storages"_s}).out.toUtf8()).object();
        const QJsonObject definitions = schema["$defs"_L1].toObject();
        QVERIFY(!definitions["late"_L1].toObject().contains("description"_L1));
        for (const QJsonValue &form : definitions["boolean"_L1]["anyOf"_L1].toArray())
            QVERIFY(form["enum"_L1].isUndefined());
        const QJsonValue state = definitions["storages"_L1]["properties"_L1]["state"_L1];
        QVERIFY(state["description"_L1].toString().startsWith("The desired state."_L1));
        QCOMPARE(state["anyOf"_L1][0]["anyOf"_L1][0]["enum"_L1].toArray(), (QJsonArray{u"active"_s, u"archived"_s, u"destroyed"_s}));
    }

    void listsRules()
    {
        const Printed all = call({u"rules"_s, u"--json"_s});
        QCOMPARE(all.exit, 0);
        QStringList ids;
        for (const QJsonValue &rule : QJsonDocument::fromJson(all.out.toUtf8()).array()) {
            const QString id = rule["id"_L1].toString();
            QVERIFY2(!ids.contains(id), qPrintable(id));
            QVERIFY2(!rule["title"_L1].toString().isEmpty() && !rule["doc"_L1].toString().isEmpty(), qPrintable(id));
            ids.append(id);
        }
        QVERIFY(ids.contains(u"storage.single-attach"_s));
        const Printed one = call({u"rules"_s, u"storage.single-attach"_s});
        QVERIFY(one.out.startsWith("storage.single-attach (error): "_L1));
        QVERIFY2(one.out.contains("\nWhy: "_L1) && one.out.contains("\nHow to fix it: "_L1) && one.out.contains("\nBefore:\n"_L1), qPrintable(one.out));
        const Printed page = call({u"rules"_s, u"storage.single-attach"_s, u"--format"_s, u"markdown"_s});
        QVERIFY2(page.out.startsWith("# storage.single-attach\n"_L1), qPrintable(page.out));
        const Printed area = call({u"rules"_s, u"--area"_s, u"storage"_s});
        QVERIFY2(area.out.contains("\n## storage.single-attach\n"_L1) && !area.out.contains("\n## user."_L1), qPrintable(area.out));
        const Printed wrong = call({u"rules"_s, u"storage.single-atach"_s});
        QCOMPARE(wrong.exit, 2);
        QVERIFY2(wrong.all().contains("did you mean 'storage.single-attach'?"_L1), qPrintable(wrong.all()));
    }

    void offersWhatMayStand_data()
    {
        QTest::addColumn<QStringList>("typed");
        QTest::addColumn<QStringList>("offered");
        const QStringList files{u"files"_s};
        const QStringList folders{u"folders"_s};
        QTest::newRow("a command") << QStringList{u"val"_s} << QStringList{u"validate"_s};
        QTest::newRow("a command behind a value") << QStringList{u"--root-dir"_s, u"x"_s, u"sche"_s} << QStringList{u"schema"_s};
        QTest::newRow("a folder") << QStringList{u"--root-dir"_s, {}} << folders;
        QTest::newRow("an option") << QStringList{u"gate-plan"_s, u"--allow-destroy-f"_s} << QStringList{u"--allow-destroy-from"_s};
        QTest::newRow("an option of all commands") << QStringList{u"run"_s, u"--over"_s} << QStringList{u"--overlay"_s};
        QTest::newRow("options where no argument may stand") << QStringList{u"reencrypt"_s, u"--dry"_s} << QStringList{u"--dry-run"_s};
        QTest::newRow("a value") << QStringList{u"validate"_s, u"--format"_s, u"s"_s} << QStringList{u"sarif"_s};
        QTest::newRow("a value in one word") << QStringList{u"validate"_s, u"--format=s"_s} << QStringList{u"--format=sarif"_s};
        QTest::newRow("an argument") << QStringList{u"run"_s, u"inst"_s} << QStringList{u"instance-image"_s};
        QTest::newRow("one of few") << QStringList{u"sandbox"_s, u"st"_s} << QStringList{u"start"_s, u"stop"_s, u"status"_s};
        QTest::newRow("a template") << QStringList{u"init-config"_s, u"x"_s, u"--from"_s, u"standard-aws-"_s} << QStringList{u"standard-aws-posix"_s};
        QTest::newRow("a rule") << QStringList{u"rules"_s, u"storage.no-"_s} << QStringList{u"storage.no-mount-target"_s};
        QTest::newRow("an item") << QStringList{u"--root-dir"_s, u"."_s, u"explain"_s, u"anal"_s} << QStringList{u"analysis"_s};
        QTest::newRow("an item of a kind") << QStringList{u"--undeclare"_s, u"instance:n"_s} << QStringList{u"instance:notebook"_s};
        QTest::newRow("a root") << QStringList{u"run"_s, u"--migrate-state"_s, u"m"_s} << QStringList{u"machines"_s};
        QTest::newRow("a file") << QStringList{u"--overlay"_s, {}} << files;
        QTest::newRow("no such command") << QStringList{u"valdate"_s, u"x"_s} << QStringList{};
    }
    void offersWhatMayStand()
    {
        QFETCH(QStringList, typed);
        QFETCH(QStringList, offered);
        const Printed told = runProgram(QStringList{u"complete-words"_s, u"--"_s} + typed, m_tree);
        QCOMPARE(told.exit, 0);
        QStringList words;
        for (const QString &line : told.out.split(u'\n', Qt::SkipEmptyParts))
            words.append(line.section(u'\t', 0, 0));
        words.removeOne(u"words"_s);
        QCOMPARE(words, offered);
    }

    void bashCompletes()
    {
        const Printed script = call({u"completion"_s, u"bash"_s});
        QCOMPARE(script.exit, 0);
        const QString path = m_folder.filePath(u"completion.bash"_s);
        QVERIFY(writeBytes(path, script.out.toUtf8()));
        const auto complete = [&](const QString &line) {
            const Printed told = runCommand(u"bash"_s, {u"-c"_s, u"source \"$1\"; COMP_LINE=\"$2 $3\"; COMP_POINT=${#COMP_LINE}; _cs_image_system; "
                                                                 "printf '%s\\n' \"${COMPREPLY[@]}\""_s,
                                                        u"bash"_s, path, environment("CSIS_PROGRAM"), line}, m_tree);
            return told.out.split(u'\n', Qt::SkipEmptyParts);
        };
        QCOMPARE(complete(u"val"_s), QStringList{u"validate"_s});
        QCOMPARE(complete(u"--root-dir . run inst"_s), QStringList{u"instance-image"_s});
        QCOMPARE(complete(u"--undeclare instance:n"_s), QStringList{u"notebook"_s}); // bash keeps what stands before the colon
        QCOMPARE(complete(u"--root-dir sto"_s), QStringList{u"storages"_s});
        QCOMPARE(complete(u"--overlay storages/"_s), QStringList{u"storages/storages.yaml"_s});
    }

    /// In the shells themselves, where they are installed; else the script is only looked at.
    void otherShellsComplete_data()
    {
        QTest::addColumn<QString>("shell");
        QTest::newRow("zsh") << u"zsh"_s;
        QTest::newRow("fish") << u"fish"_s;
    }
    void otherShellsComplete()
    {
        QFETCH(QString, shell);
        const Printed script = call({u"completion"_s, shell});
        QCOMPARE(script.exit, 0);
        QVERIFY2(script.out.contains("complete-words --"_L1), qPrintable(script.out));
        const QString program = QStandardPaths::findExecutable(shell);
        if (program.isEmpty())
            return; // the shell itself cannot be asked here
        const QString path = m_folder.filePath(u"completion."_s + shell);
        QVERIFY(writeBytes(path, script.out.toUtf8()));
        QCOMPARE(QProcess::execute(program, {u"-n"_s, path}), 0);
        if (shell == "fish"_L1) {
            const QString folder = QFileInfo(environment("CSIS_PROGRAM")).path();
            const Printed told = runCommand(program, {u"-c"_s, u"set PATH $argv[2] $PATH; source $argv[1]; complete -C 'cs-image-system --root-dir . explain anal'"_s,
                                                      path, folder}, m_tree);
            QVERIFY2(told.out.startsWith("analysis\t"_L1), qPrintable(told.all()));
        }
    }
};

CSIS_TEST_MAIN(CliExplainTest)
#include "tst_cli_explain.moc"
