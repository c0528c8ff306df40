// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Whether the estate will own the parent of a new rule, when only the apply knows that parent's ID.
#include "core/stateless/estatemembers.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::stateless;

namespace {

constexpr auto childModule = R"(
variable "input" {}
output "own" { value = aws_security_group.own.id }
output "default" { value = aws_vpc.main.default_security_group_id }
output "input" { value = var.input }
)";

QJsonObject created(const QString &module, const QString &type, const QString &name,
                    const QStringList &unknown)
{
    QJsonObject mask;
    for (const QString &attribute : unknown)
        mask.insert(attribute, true);
    const QJsonObject change{{u"actions"_s, QJsonArray{u"create"_s}}, {u"after_unknown"_s, mask}};
    return {{u"mode"_s, u"managed"_s},
            {u"address"_s, Address{module, type, name, {}}.text()},
            {u"module_address"_s, module},
            {u"type"_s, type},
            {u"name"_s, name},
            {u"change"_s, change}};
}

PlanView firstPlan()
{
    QJsonArray changes;
    for (const QString &module : {QString(), u"module.m"_s, u"module.many[\"a\"]"_s}) {
        changes << created(module, u"aws_security_group"_s, u"own"_s, {u"id"_s})
                << created(module, u"aws_vpc"_s, u"main"_s, {u"id"_s, u"default_security_group_id"_s});
    }
    changes << QJsonObject{{u"mode"_s, u"data"_s},
                           {u"type"_s, u"aws_security_group"_s},
                           {u"name"_s, u"late"_s},
                           {u"address"_s, u"data.aws_security_group.late"_s},
                           {u"change"_s, QJsonObject{{u"actions"_s, QJsonArray{u"read"_s}}}}}
            << created({}, u"aws_security_group_rule"_s, u"rule"_s, {u"security_group_id"_s});
    const QJsonObject plan{{u"format_version"_s, u"1.2"_s},
                           {u"configuration"_s, QJsonObject()},
                           {u"resource_changes"_s, changes}};
    return readPlanView(gate::readDetailedPlan(QJsonDocument(plan).toJson()).value()).value_or(PlanView());
}

} // namespace

class TestOrigins : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void parentsAreTraced_data()
    {
        QTest::addColumn<QByteArray>("local");
        QTest::addColumn<QByteArray>("expression");
        const auto row = [](const char *name, const char *local, const char *expression) {
            QTest::newRow(name) << QByteArray(local) << QByteArray(expression);
        };
        // GROUP is tried as the estate's group and as others. OTHER is never the selected value.
        row("direct", "null", "GROUP");
        row("local", "GROUP", "local.x");
        row("quoted", "GROUP", "\"${local.x}\"");
        row("attribute", "{ group = GROUP, other = OTHER }", "local.x.group");
        row("key", "{ group = GROUP, other = OTHER }", "local.x[\"group\"]");
        row("lookup", "{ group = GROUP, other = OTHER }", "lookup(local.x, \"group\", null)");
        row("each", "{ group = { group = GROUP, other = OTHER } }", "each.value.group");
        row("function", "merge({ a = { group = GROUP, vpc = aws_vpc.main.id } }, {})", "each.value.group");
        row("loop", "{ for k, v in { a = { g = GROUP, o = OTHER } } : k => { group = v.g, other = v.o } }",
            "each.value.group");
        row("splat", "[{ group = GROUP, other = OTHER }]", "element(local.x[*].group, 0)");
        row("known alternative", "var.create ? GROUP : data.aws_security_group.early.id", "local.x");
        row("either", "var.create ? aws_security_group.own.id : GROUP", "local.x");
        row("through a module", "{ group = GROUP, other = OTHER }", "module.m.input.group");
        row("through one of many", "GROUP", "module.many[\"a\"].input");
        row("through all of many", "GROUP", "one([for m in module.many : m.input])");
    }

    void parentsAreTraced()
    {
        QFETCH(QByteArray, local);
        QFETCH(QByteArray, expression);
        const auto with = [&](const QByteArray &group) {
            return isOwned(QByteArray(local).replace("GROUP", group),
                           QByteArray(expression).replace("GROUP", group));
        };
        QVERIFY(with("aws_security_group.own.id"));
        QVERIFY(with("module.m.own"));
        QVERIFY(!with("aws_vpc.main.default_security_group_id"));
        QVERIFY(!with("module.m.default"));
        QVERIFY(!with("data.aws_security_group.late.id"));
    }

    void aWholeResourceIsTraced()
    {
        QVERIFY(isOwned("aws_security_group.own", "each.value.id"));
        QVERIFY(!isOwned("aws_vpc.main", "local.x.default_security_group_id"));
    }

    void whatCannotBeTracedIsNotOwned()
    {
        QVERIFY(!isOwned("local.x.deeper", "coalesce(local.x, aws_security_group.own.id)"));
        QVERIFY(!isOwned("module.absent.id", "coalesce(local.x, aws_security_group.own.id)"));
        QVERIFY(!isOwned("aws_security_group.own.id", "\"${local.x}-2\""));
    }

private:
    static bool isOwned(const QByteArray &local, const QByteArray &expression)
    {
        QByteArray root = "locals {\nx = " + local + "\n}\n" +
                          "module \"m\" {\nsource = \"./m\"\ninput = local.x\n}\n"
                          "module \"many\" {\nfor_each = var.all\nsource = \"./m\"\ninput = local.x\n}\n"
                          "resource \"aws_security_group_rule\" \"rule\" {\nfor_each = local.x\n"
                          "security_group_id = " +
                          expression + "\n}\n";
        root.replace("OTHER", "aws_vpc.main.default_security_group_id");
        const auto load = [](const QString &, const QString &, const QString &) {
            return QList{hcl::parse(u"m/main.tf"_s, childModule)};
        };
        const Inspection inspection = inspect({hcl::parse(u"main.tf"_s, root)}, {}, {}, load);
        const PlanView view = firstPlan();
        return EstateMembers(view, inspection.blocks)
            .revealRemovalOf(*rowOf(u"aws_security_group_rule"_s), view.instances.last());
    }
};

CSIS_TEST_MAIN(TestOrigins)
#include "tst_origins.moc"
