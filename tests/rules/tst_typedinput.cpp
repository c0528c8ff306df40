// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Common mistakes in csis.yaml: each gets one problem, whose quick fix corrects it.
#include "core/base/memoryworld.h"
#include "core/lifecycle/lineofwork.h"
#include "core/rules/publickeys.h"
#include "core/yaml/edits.h"
#include "tests/support/testmain.h"

#include <QTest>

#include <array>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

const QString typedFile = u"csis.yaml"_s;
const QByteArray typedKey =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB";
const QByteArray secondTypedKey = typedKey.chopped(1) + "C";
const QByteArray typedProject = "defaults: 2\nid: demo\nregion: us-east-1\n"
                                "users:\n  - name: alice\n    public_keys: [" +
                                typedKey +
                                "]\n"
                                "storages:\n  - name: data\n    size: 20\n  - name: logs\n"
                                "instances:\n  - name: web\n    storages: [{name: data}] # mounted\n";

QByteArray typedWith(const QByteArray &old, const QByteArray &text)
{
    const qsizetype at = typedProject.indexOf(old);
    return QByteArray(typedProject).replace(at, old.size(), text);
}

// The errors and warnings, with all their quick fixes.
QList<Diagnostic> typedProblems(const QByteArray &text)
{
    const QByteArray privateKey = "-----BEGIN OPENSSH PRIVATE KEY-----\nc2VjcmV0\n";
    const MemoryFiles files(
        {{u"/home/.ssh/id_ed25519.pub"_s, typedKey + " alice@example.org\n"},
         {u"/home/.ssh/id_ed25519"_s, privateKey},
         {u"/home/.ssh/id_rsa"_s, typedKey}, // not a .pub file, so it is never read
         {u"/home/.ssh/private.pub"_s, privateKey},
         {u"/home/.ssh/putty.pub"_s, "---- BEGIN SSH2 PUBLIC KEY ----\r\nComment: \"a\"\r\n" +
                                         typedKey.sliced(12).insert(64, "\r\n") +
                                         "\r\n---- END SSH2 PUBLIC KEY ----\r\n"},
         {u"/home/.ssh/wide.pub"_s, QStringEncoder(QStringEncoder::Utf16, QStringEncoder::Flag::WriteBom)(
                                        QString::fromLatin1(typedKey))},
         {u"/home/.ssh/two.pub"_s, "# laptop\n" + typedKey + "\n# desk\n" + secondTypedKey},
         {u"/home/.ssh/cut.pub"_s, typedKey.chopped(8)}});
    const rules::Verdict verdict =
        rules::withoutConsequences(rules::Judge().judge({u"/home/demo"_s, {{typedFile, text}}, {}}, {}, {}));
    QList<Diagnostic> problems = verdict.diagnostics;
    problems.removeIf([](const Diagnostic &one) { return one.severity == Severity::Info; });
    rules::addKeyFileFixes(problems, {verdict.loaded, verdict.tree.files, verdict.meta}, files,
                           MemoryEnvironment({{u"HOME"_s, u"/home"_s}}));
    for (Diagnostic &problem : problems)
        problem.fixes = rules::fixesOf(verdict, problem);
    return problems;
}

QString typedMessages(const QList<Diagnostic> &problems)
{
    QStringList lines;
    for (const Diagnostic &problem : problems)
        lines.append(formatDiagnostic(problem));
    return lines.join(u'\n');
}

} // namespace

class TestTypedInput : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theFirstFixCorrectsIt_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<QByteArray>("fixed");
        const auto row = [](const QByteArray &old, const QByteArray &typed, const QByteArray &message,
                            const QByteArray &fixed) {
            QTest::newRow(typed.simplified().left(60).constData())
                << typedWith(old, typed) << message << typedWith(old, fixed);
        };
        row("size: 20", "size: 500MB", "such as 1GB, not '500MB'", "size: 1GB");
        row("size: 20", "size: 1.1 TB", "such as 1127GB", "size: 1127GB");
        row("size: 20", "aliases: a, b", "must be a list", "aliases: [a, b]");
        row("size: 20", "aliases: a b", "must be a list", "aliases: [a, b]");
        row("size: 20", "type: gp2", "`volume_type: gp2`", "volume_type: gp2");
        row("size: 20", "sizeGB: 5", "did you mean 'size'", "size: 5");
        for (const QByteArray key : {"instance_type", "InstanceType", "type"})
            row("name: web", "name: web\n    " + key + ": t3.large", "machine_type",
                "name: web\n    machine_type: t3.large");
        row("storages:", "volumes:", "did you mean 'storages'", "storages:");
        row("storages: [", "volumes: [", "did you mean 'storages'", "storages: [");
        row("{name: data}", "{volume: data}", "did you mean 'name'", "{name: data}");
        row("[{name: data}]", "dta", "did you mean 'data'", "data");
        row("public_keys:", "ssh_keys:", "did you mean 'public_keys'", "public_keys:");
        row("region:", "aws_region:", "did you mean 'region'", "region:");
        row("id:", "name:", "did you mean 'id'", "id:");
        row("us-east-1", "us-esat-1", "did you mean 'us-east-1'", "us-east-1");
        row("us-east-1", "eu-west1", "not valid", "eu-west-1");
        row("us-east-1", "us-east-1b", "is an availability zone", "us-east-1\navailability_zone: us-east-1b");
        row(typedProject, "```yaml\n" + typedProject + "```\n", "Markdown code fence", typedProject);
        row(typedProject, typedProject + "```", "Markdown code fence", typedProject);
        for (const char *path : {"~/.ssh/id_ed25519.pub", "~/.ssh/id_ed25519", "../.ssh/id_ed25519.pub",
                                 "/home/.ssh/id_ed25519.pub", "~/.ssh/putty.pub", "~/.ssh/wide.pub"})
            row(typedKey, path, "is a file path", typedKey);
        const QByteArray keyList = " [" + typedKey + ']';
        const QByteArray bothKeys = " [" + typedKey + ", " + secondTypedKey + ']';
        row(keyList, " [~/.ssh/two.pub]", "is a file path", bothKeys);
        row(keyList, " ~/.ssh/two.pub", "is a file path", bothKeys);
        row(keyList, "\n      - ~/.ssh/two.pub", "is a file path",
            "\n      - " + typedKey + "\n      - " + secondTypedKey);
        row("users:", "config: {admin_public_keys: $HOME/.ssh/id_ed25519.pub}\nusers:", "is a file path",
            "config: {admin_public_keys: " + typedKey + "}\nusers:");
    }
    void theFirstFixCorrectsIt()
    {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, message);
        QFETCH(QByteArray, fixed);
        const QList<Diagnostic> problems = typedProblems(text);
        QVERIFY2(problems.size() == 1 && problems.first().message.toUtf8().contains(message) &&
                     !problems.first().fixes.isEmpty(),
                 qPrintable(typedMessages(problems)));
        QCOMPARE(yaml::apply({typedFile, text}, problems.first().fixes.first().edits.first().edits), fixed);
        QCOMPARE(typedMessages(typedProblems(fixed)), QString());
    }

    // The innermost list entry around such a word is the item itself.
    void removingOneWordKeepsItsItem()
    {
        for (const auto &[old, typed, fixed] : {std::array{"[{name: data}]", "unknown", "[]"},
                                                std::array{"size: 20", "aliases: logs", "aliases: []"}}) {
            const QByteArray text = typedWith(old, typed);
            const QList<Diagnostic> problems = typedProblems(text);
            QVERIFY2(problems.size() == 1 && problems.first().fixes.size() == 1,
                     qPrintable(typedMessages(problems)));
            QCOMPARE(yaml::apply({typedFile, text}, problems.first().fixes.first().edits.first().edits),
                     typedWith(old, fixed));
        }
    }

    // Otherwise a rename in git history would look like a removal.
    void historyReadsOneEarlierName()
    {
        const lifecycle::Declarations found =
            lifecycle::declarationsIn({{typedFile, typedWith("size: 20", "moved_from: old")}});
        QCOMPARE(found.value({u"storages"_s, u"data"_s}).earlierNames, QStringList{u"old"_s});
    }

    void onlyAWholePublicKeyIsInserted()
    {
        for (const char *path : {"~/.ssh/id_rsa", "~/.ssh/private.pub", "~/.ssh/cut.pub", "missing.pub"}) {
            const QList<Diagnostic> problems = typedProblems(typedWith(typedKey, path));
            QCOMPARE(problems.size(), 1);
            QVERIFY2(problems.first().message.contains("is a file path"_L1) &&
                         problems.first().fixes.isEmpty(),
                     path);
        }
    }
};

CSIS_TEST_MAIN(TestTypedInput)
#include "tst_typedinput.moc"
