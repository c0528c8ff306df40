// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/hcl/evaluate.h"
#include "core/hcl/parser.h"
#include "tests/support/testmain.h"

#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis::hcl;

namespace {

Constant valueOf(const QByteArray &expression)
{
    const Syntax syntax = parseExpression(expression);
    return evaluate(syntax, syntax.child(syntax.root(), 0)).value;
}

// Each function with each of the sample values in each place, and expressions that combine them.
QByteArrayList expressions()
{
    const QByteArrayList values =
        R"(null;true;0;2;"";"a";"2";" A,b ";",";"é";[];["b", "a", "b", ""];[1, "a"];[true, false];)"
        R"([["a"], [[]], null];toset(["b", "a"]);tolist(["a"]);{};{ b = 1, a = "x" };{ b = "y" })"_ba.split(
            ';');
    QByteArrayList calls;
    for (const QByteArray &name :
         "alltrue anytrue coalesce coalescelist compact concat distinct flatten keys length lower max merge "
         "min one jsonencode base64encode "
         "range sort tobool tolist tonumber toset tostring trimspace upper values"_ba.split(' ')) {
        for (const QByteArray &value : values)
            calls.append(name + '(' + value + ')');
    }
    for (const QByteArray &name : "coalesce coalescelist concat contains element endswith join lookup max "
                                  "merge range split startswith "
                                  "strcontains trimprefix trimsuffix zipmap"_ba.split(' ')) {
        for (const QByteArray &first : values) {
            for (const QByteArray &second : values)
                calls.append(name + '(' + first + ", " + second + ')');
        }
    }
    for (const QByteArray &value : values) {
        for (
            QByteArray pattern :
            R"(lookup({ b = "y" }, "a", @);format("%s%%", @);format("n%d", @);replace("a,a", @, "x");)"
            R"(replace(@, "a", "");try((@).a, 7);try((@)[0], 7);can((@)["b"]);max(@...);merge(@...);)"
            R"(cidrsubnet("10.1.7.0/16", 8, @);cidrsubnet("10.0.0.0/31", @, 1);cidrhost("10.1.2.9/24", @);cidrhost(@, 1);)"
            R"(distinct(["a"]) == @;[for k, v in @ : k];true ? @ : toset(["c"]))"_ba.split(';'))
            calls.append(pattern.replace('@', value));
    }
    return calls;
}

} // namespace

class TestFunctions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void commonCallsAreEvaluated()
    {
        QCOMPARE(valueOf(R"(length(concat(["a"], [var.x])) > 1)").toSource(), "true"_ba);
        QCOMPARE(valueOf(R"(try({ a = 1 }.b, lookup(merge({ k = "v" }, null), "k", "")))").toSource(),
                 "\"v\""_ba);
        QCOMPARE(valueOf(R"([for name in toset(split(",", "b,a,b")) : upper(name)])").toSource(),
                 R"(["A", "B"])"_ba);
    }

    void networksAndDocumentsAreEvaluated()
    {
        QCOMPARE(valueOf(R"(cidrhost(cidrsubnet("10.1.0.0/16", 4, 3), 260))").toSource(), "\"10.1.49.4\""_ba);
        QCOMPARE(valueOf(R"(jsonencode({ b = [1, null], a = "x" }))").bytes(),
                 R"({"a":"x","b":[1,null]})"_ba);
        QVERIFY(!valueOf(R"(cidrsubnet("10.0.0.0/16", 2, 4))").isEvaluated());
    }

    void whatIsNotCertainStaysUnevaluated()
    {
        for (const char *expression : {"try(var.x, 1)", "can(var.x)", "try(var.x ? {}.a : 1, 2)",
                                       "length(var.x)", "coalesce(var.x, 1)", "flatten([var.x])",
                                       "merge({}, var.x)", "timestamp()", "length()", "range(2000)"})
            QVERIFY2(!valueOf(expression).isEvaluated(), expression);
    }

    void resultsAreBounded()
    {
        QByteArray text = "\"aaaaaaaaaa\"";
        for (int i = 0; i < 12; ++i)
            text = "replace(" + text + R"(, "a", "aaaaaaaaaa"))";
        QVERIFY(!valueOf(text).isEvaluated());
    }

    // A call that OpenTofu rejects fails the plan, so its value here does not matter.
    void resultsAreThoseOfOpenTofu()
    {
        const QString tofu = QStandardPaths::findExecutable(u"tofu"_s);
        if (tofu.isEmpty())
            QSKIP("OpenTofu is not installed");
        QByteArray checks;
        int count = 0;
        for (const QByteArray &expression : expressions()) {
            const Constant value = valueOf(expression);
            if (!value.isWhole())
                continue;
            ++count;
            checks += "try(jsonencode(" + expression + ") == jsonencode(" + value.toSource() +
                      ") ? \"same\" : " + Constant::text(expression).toSource() + ", \"invalid\"),\n";
        }
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"main.tf"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("locals {\nchecks = [\n" + checks + "]\n}\n");
        file.close();
        QProcess console;
        console.setWorkingDirectory(folder.path());
        console.setProcessChannelMode(QProcess::MergedChannels);
        console.start(tofu, {u"console"_s, u"-no-color"_s});
        console.write("join(\"\\n\", local.checks)\n");
        console.closeWriteChannel();
        QVERIFY(console.waitForFinished(120000));
        QByteArrayList lines = console.readAll().trimmed().split('\n');
        const qsizetype same = lines.removeAll("same"_ba);
        lines.removeAll("invalid"_ba);
        QVERIFY2(lines == QByteArrayList({"<<EOT", "EOT"}), lines.join('\n').left(3000).constData());
        QVERIFY2(same > count * 3 / 4 && same > 500, qPrintable(u"%1 of %2"_s.arg(same).arg(count)));
    }
};

CSIS_TEST_MAIN(TestFunctions)
#include "tst_functions.moc"
