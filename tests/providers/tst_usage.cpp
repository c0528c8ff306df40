// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/usage.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

const providers::LockedProvider locked{"registry.opentofu.org/hashicorp/aws", "6.46.0", {"h1:x"}};
const QByteArray aliased = "provider \"aws\" { alias = \"one\" }\n";
const QByteArray vpc = "resource \"aws_vpc\" \"a\" {}\n";

QByteArray call(const QByteArray &providers)
{
    return "module \"child\" {\n source = \"./child\"\n" +
           (providers.isEmpty() ? "" : " providers = { " + providers + " }\n") + "}\n";
}

QByteArray require(const QByteArray &entry)
{
    return "terraform {\n required_providers {\n" + entry + "\n }\n}\n";
}

// The sorted types, or the ID of the error.
QByteArray outcome(const providers::RootModule &root)
{
    const Result<providers::TypeNames> types = providers::usedTypes(root, locked);
    if (!types)
        return types.error().id.toUtf8();
    QByteArrayList names = types->values();
    std::ranges::sort(names);
    return names.join(' ');
}

providers::RootModule rootOf(const QByteArray &text)
{
    return {{{QString(), {hcl::parse(u"main.tf"_s, text)}}}, {}};
}

} // namespace

class ProvidersUsageTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void configuration_data()
    {
        QTest::addColumn<QByteArray>("root");
        QTest::addColumn<QByteArray>("child");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &root, const QByteArray &child,
                            const QByteArray &expected) { QTest::newRow(name) << root << child << expected; };
        const QByteArray several = "reuse.configurations";
        const QByteArray unclear = "reuse.syntax";
        const QByteArray withAlias = "resource \"aws_vpc\" \"a\" { provider = aws.one }\n";
        row("implied default", vpc + "resource \"null_resource\" \"b\" {}\n", "", "aws_vpc");
        row("every kind of block",
            "data \"aws_ami\" \"a\" {}\nephemeral \"aws_b\" \"b\" {}\ncheck \"c\" {\n data \"aws_c\" \"c\" "
            "{}\n}\n",
            "", "aws_ami aws_b aws_c");
        row("comments and strings",
            "# provider \"aws\" {}\nlocals { a = \"provider \\\"aws\\\" {}\" }\n" + aliased + withAlias, "",
            "aws_vpc");
        row("inherited default", "provider \"aws\" {}\n" + call(""), vpc, "aws_vpc");
        row("alias passed as default", aliased + call("aws = aws.one"), vpc, "aws_vpc");
        row("alias passed as alias", aliased + call("aws.one = aws.one"), withAlias, "aws_vpc");
        row("several of another provider",
            "provider \"null\" {}\nprovider \"null\" { alias = \"b\" }\n" + call("null = null.b"), vpc,
            "aws_vpc");
        row("module without AWS", aliased + withAlias + call(""), "resource \"null_resource\" \"b\" {}\n",
            "aws_vpc");
        row("module that is not called", vpc, "provider \"aws\" {}\n", "aws_vpc");
        row("two blocks", aliased + "provider \"aws\" {}\n", "", several);
        row("for_each", "provider \"aws\" {\n alias = \"one\"\n for_each = var.regions\n}\n", "", several);
        row("default beside an alias", aliased + vpc, "", several);
        row("default in a check", aliased + "check \"c\" {\n data \"aws_c\" \"c\" {}\n}\n", "", several);
        row("default in an import", aliased + withAlias + "import {\n provider = aws\n}\n", "", several);
        row("default inherited beside an alias", aliased + call(""), vpc, several);
        row("default passed beside an alias", aliased + call("aws = aws"), vpc, several);
        row("default beside a passed alias", aliased + call("aws.one = aws.one"), vpc, several);
        row("undeclared alias", withAlias, "", several);
        row("block in a module", call(""), "provider \"aws\" {}\n" + vpc, several);
        row("instance key", aliased + "resource \"aws_vpc\" \"a\" { provider = aws[\"one\"] }\n", "",
            unclear);
        row("computed alias", "provider \"aws\" { alias = var.name }\n", "", unclear);
        row("another local name", require("amazon = { source = \"hashicorp/aws\" }"), "", unclear);
        row("a fork named aws", require("aws = { source = \"someone/aws\" }"), "", unclear);
        row("syntax error in a module", call(""), "resource \"aws_vpc\" {", unclear);
        row("module that is not installed", call(""), call(""), unclear);
        row("local-exec", "resource \"null_resource\" \"a\" {\n provisioner \"local-exec\" {}\n}\n", "",
            "reuse.provisioner");
        row("constraint is met",
            require("aws = { source = \"hashicorp/aws\", version = \"~> 6.0\", configuration_aliases = "
                    "[aws.b] }") +
                vpc,
            "", "aws_vpc");
        row("constraint in a module", call(""), require("aws = { version = \"~> 4.0\" }"), "reuse.version");
        row("constraint as a string", require("aws = \"!= 6.46.0\""), "", "reuse.version");
        row("constraint in the block", "provider \"aws\" { version = \"< 6\" }\n", "", "reuse.version");
    }

    void configuration()
    {
        QFETCH(QByteArray, root);
        QFETCH(QByteArray, child);
        providers::RootModule module = rootOf(root);
        module.modules.insert(u"child"_s, {hcl::parse(u"child/main.tf"_s, child)});
        QTEST(outcome(module), "expected");
    }

    void nestedModulesInheritThePassedConfiguration()
    {
        providers::RootModule root = rootOf(aliased + call("aws = aws.one"));
        root.modules.insert(u"child"_s, {hcl::parse(u"child/main.tf"_s, call(""))});
        root.modules.insert(u"child.child"_s, {hcl::parse(u"child/child/main.tf"_s, vpc)});
        QCOMPARE(outcome(root), "aws_vpc");
    }

    void specialFiles()
    {
        const auto with = [](const QString &name, const QByteArray &text) {
            providers::RootModule root = rootOf(vpc);
            root.modules[QString()].append(hcl::parse(name, text));
            return outcome(root);
        };
        QCOMPARE(with(u"a/b_override.tf"_s, "terraform {\n backend \"local\" {}\n}\n"), "aws_vpc");
        QCOMPARE(with(u"a/override.tf"_s, vpc), "reuse.syntax");
        QCOMPARE(with(u"a/b_override.tofu"_s, require("aws = \"6.46.0\"")), "reuse.syntax");
        QCOMPARE(with(u"a/b.tf.json"_s, ""), "reuse.syntax");
    }

    void state()
    {
        const auto with = [](const QByteArray &state) {
            providers::RootModule root = rootOf(aliased);
            root.states = {state};
            return outcome(root);
        };
        const auto naming = [&with](QJsonObject resource) {
            resource.insert(u"type"_s, u"aws_old"_s);
            return with(QJsonDocument(QJsonObject{{u"version"_s, 4}, {u"resources"_s, QJsonArray{resource}}})
                            .toJson());
        };
        const auto owner = [](const QString &provider) { return QJsonObject{{u"provider"_s, provider}}; };
        const QString aws = u"provider[\"registry.opentofu.org/hashicorp/aws\"]"_s;
        QCOMPARE(naming(owner(aws + u".one"_s)), "aws_old");
        QCOMPARE(naming(owner(u"provider[\"registry.opentofu.org/hashicorp/null\"]"_s)), "");
        for (const QString &other :
             QStringList{aws, aws + u".two"_s, u"module.a.%1.one"_s.arg(aws), u"provider.aws"_s})
            QCOMPARE(naming(owner(other)), "reuse.configurations");
        QCOMPARE(naming({{u"instances"_s, QJsonArray{owner(aws + u".one[\"a\"]"_s)}}}),
                 "reuse.configurations");
        QCOMPARE(with("\n"), "");
        QCOMPARE(with("{\"version\": 3}"), "reuse.state");
        QCOMPARE(with("{\"version\": 4, \"resou"), "reuse.state");
    }

    void lockFile()
    {
        const auto entry = [](const QByteArray &address, const QByteArray &version,
                              const QByteArray &hashes) -> QByteArray {
            return "provider \"" + address + "\" {\n version = \"" + version + "\"\n hashes = [" + hashes +
                   "]\n}\n";
        };
        const QByteArray good = entry(locked.address, "6.46.0", R"("h1:a", "zh:b", "h1:c")");
        const Result<providers::LockedProvider> read =
            providers::readLockFile(entry("example.org/hashicorp/null", "1.0.0", "") + good);
        QVERIFY(read);
        QCOMPARE(read->address, locked.address);
        QCOMPARE(read->version, "6.46.0");
        QCOMPARE(read->hashes, QByteArrayList({"h1:a", "h1:c"}));

        QVERIFY(!providers::readLockFile(""));
        QVERIFY(!providers::readLockFile(good + "}"));
        QVERIFY(!providers::readLockFile(
            good + entry("registry.terraform.io/hashicorp/aws", "6.46.0", R"("h1:a")")));
        QVERIFY(!providers::readLockFile(entry(locked.address, "6.46.0", R"("zh:b")")));
        QVERIFY(!providers::readLockFile(entry(locked.address, "7.0.0-beta1", R"("h1:a")")));
    }
};

CSIS_TEST_MAIN(ProvidersUsageTest)
#include "tst_usage.moc"
