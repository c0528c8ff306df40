// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What the source of a root says: what cannot do without a state, where it works, and how it is stamped.
#include "core/stateless/lint.h"
#include "core/stateless/refusal.h"
#include "core/stateless/source.h"
#include "core/stateless/stamping.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::stateless;

namespace {

hcl::Syntax file(const QByteArray &text, const QString &name = u"main.tf"_s)
{
    return hcl::parse(name, text);
}

// The findings of a root module, or of a module that an otherwise empty root calls.
QList<Diagnostic> lintModule(const QList<hcl::Syntax> &files, bool isRoot)
{
    const auto load = [&files](const QString &, const QString &, const QString &) { return files; };
    return inspect(isRoot ? files : QList{file("module \"m\" {\n  source = \"./m\"\n}\n")}, {}, {}, load).findings;
}

} // namespace

class TestSource : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void resourcesAreStamped_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("expected");
        QTest::newRow("no tags") << QByteArray("resource \"aws_vpc\" \"a\" {\n  cidr_block = \"10.0.0.0/16\"\n}\n")
                                 << QByteArray("resource \"aws_vpc\" \"a\" {\n  tags = try(local.csis_stateless_markers[\"${var.csis_stateless_path}aws_vpc.a\"], {})\n"
                                               "  cidr_block = \"10.0.0.0/16\"\n}\n");
        QTest::newRow("tags, for_each")
            << QByteArray("resource \"aws_vpc\" \"a\" {\n  for_each = var.all\n  tags = { Name = each.key } # ours\n}\n")
            << QByteArray("resource \"aws_vpc\" \"a\" {\n  for_each = var.all\n  tags = merge(\n{ Name = each.key }\n, try(local.csis_stateless_markers["
                          "\"${var.csis_stateless_path}aws_vpc.a[\\\"${each.key}\\\"]\"], {})) # ours\n}\n");
        QTest::newRow("one line") << QByteArray("resource \"aws_eip\" \"a\" { count = 2 }\n")
                                  << QByteArray("resource \"aws_eip\" \"a\" {\n  tags = try(local.csis_stateless_markers["
                                                "\"${var.csis_stateless_path}aws_eip.a[${count.index}]\"], {})\n count = 2 \n}\n");
        QTest::newRow("what has no tags") << QByteArray("resource \"aws_s3_bucket_policy\" \"a\" {\n}\ndata \"aws_vpc\" \"a\" {\n}\n")
                                          << QByteArray("resource \"aws_s3_bucket_policy\" \"a\" {\n}\ndata \"aws_vpc\" \"a\" {\n}\n");
        QTest::newRow("a module") << QByteArray("module \"m\" {\n  source = \"./m\"\n  count  = 2\n}\n")
                                  << QByteArray("module \"m\" {\n  csis_stateless_path = \"${var.csis_stateless_path}module.m[${count.index}].\"\n"
                                                "  source = \"./m\"\n  count  = 2\n}\n");
    }
    void resourcesAreStamped()
    {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, expected);
        const QByteArray made = stamped(file(text));
        QCOMPARE(made, expected);
        QVERIFY2(file(made).diagnostics().isEmpty(), made.constData());
    }

    void whatNeedsAStateIsSaid_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("rule");
        QTest::newRow("unadmitted-type") << QByteArray("resource \"aws_not_in_the_catalog\" \"a\" {\n}\n") << u"stateless.unadmitted-type"_s;
        QTest::newRow("logical-resource") << QByteArray("resource \"random_id\" \"a\" {\n}\n") << u"stateless.logical-resource"_s;
        QTest::newRow("provisioner") << QByteArray("resource \"aws_vpc\" \"a\" {\n  provisioner \"local-exec\" {\n  }\n}\n") << u"stateless.provisioner"_s;
        QTest::newRow("all changes ignored") << QByteArray("resource \"aws_vpc\" \"a\" {\n  lifecycle {\n    ignore_changes = all\n  }\n}\n")
                                             << u"stateless.ignore-changes"_s;
        QTest::newRow("tags ignored") << QByteArray("resource \"aws_vpc\" \"a\" {\n  lifecycle {\n    ignore_changes = [cidr_block, tags]\n  }\n}\n")
                                      << u"stateless.ignore-changes"_s;
        QTest::newRow("one tag ignored") << QByteArray("resource \"aws_vpc\" \"a\" {\n  lifecycle {\n    ignore_changes = [tags[\"Owner\"]]\n  }\n}\n") << QString();
        QTest::newRow("a name that the provider invents") << QByteArray("resource \"aws_s3_bucket\" \"a\" {\n  bucket_prefix = \"x\"\n}\n")
                                                          << QString();
        QTest::newRow("a role to open") << QByteArray("provider \"aws\" {\n  assume_role_with_web_identity {\n    role_arn = \"x\"\n  }\n}\n") << u"stateless.assume-role"_s;
        QTest::newRow("markers hidden") << QByteArray("provider \"aws\" {\n  ignore_tags {\n    key_prefixes = [\"tofu-\"]\n  }\n}\n") << u"stateless.ignore-tags"_s;
        QTest::newRow("keys") << QByteArray("provider \"aws\" {\n  access_key = \"x\"\n}\n") << u"stateless.provider-keys"_s;
        QTest::newRow("files of keys") << QByteArray("provider \"aws\" {\n  shared_config_files = [\"x\"]\n}\n") << u"stateless.provider-keys"_s;
        QTest::newRow("a region of its own") << QByteArray("resource \"aws_vpc\" \"a\" {\n  region = \"eu-west-1\"\n}\nprovider \"aws\" {\n  region = \"us-east-2\"\n}\n") << u"stateless.resource-region"_s;
        QTest::newRow("what a state would forget") << QByteArray("removed {\n  from = aws_vpc.a\n  lifecycle {\n    destroy = false\n  }\n}\n")
                                                   << QString();
        QTest::newRow("a reserved name") << QByteArray("variable \"csis_stateless_path\" {\n}\n") << u"stateless.reserved-name"_s;
        QTest::newRow("sound") << QByteArray("resource \"aws_vpc\" \"a\" {\n}\n") << QString();
    }
    void whatNeedsAStateIsSaid()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, rule);
        const QList<Diagnostic> found = lintModule({file(text)}, true);
        QCOMPARE(found.size(), rule.isEmpty() ? 0 : 1);
        if (rule.isEmpty())
            return;
        QCOMPARE(found.first().id, rule);
        QCOMPARE(found.first().severity, Severity::Error);
        QCOMPARE(found.first().where.file, u"main.tf"_s);
        QVERIFY(found.first().message.contains(u';') || needsRecords(found.first())); // what is wrong, and what to do
    }

    void backendsAreOnlyMentioned()
    {
        const QList<Diagnostic> found = lintModule({file("terraform {\n  backend \"s3\" {}\n}\n")}, true);
        QCOMPARE(found.size(), 1);
        QCOMPARE(found.first().severity, Severity::Info);
        QVERIFY(lintModule({file("terraform {\n  backend \"s3\" {}\n}\n")}, false).isEmpty());
    }

    void filesThatCannotBeStampedAreRefused()
    {
        QCOMPARE(lintModule({file("{}", u"main.tf.json"_s)}, true).value(0).id, u"stateless.json-syntax"_s);
        const QByteArray vpc = "resource \"aws_vpc\" \"a\" {\n}\n";
        QCOMPARE(lintModule({file(vpc, u"/x/vpc_override.tf"_s)}, true).value(0).id, u"stateless.override-file"_s);
        QVERIFY(!hasErrors(lintModule({file("terraform {\n  backend \"local\" {}\n}\n", u"override.tf"_s)}, true)));
    }

    void setsWhoseMembersAreAlike()
    {
        const QByteArray text = R"(
resource "aws_eip" "pool" {
  count = var.size
  tags  = { Name = "pool-${count.index}" }
}
resource "aws_eip" "switch" {
  count = var.on ? 1 : 0
}
resource "aws_subnet" "each" {
  count             = 3
  availability_zone = var.zones[count.index]
}
resource "aws_eip" "one" {
}
)";
        QCOMPARE(alikeSets({file(text)}), QStringList{u"aws_eip.pool"_s});
    }

    // Who uses the second one uses that very one.
    void setsWhoseMembersArePicked_data()
    {
        QTest::addColumn<QByteArray>("use");
        QTest::addColumn<bool>("isAlike");
        QTest::newRow("by the same number") << QByteArray("aws_ebs_volume.data[count.index].id") << false;
        QTest::newRow("by a number") << QByteArray("aws_ebs_volume.data[0].id") << false;
        QTest::newRow("out of all") << QByteArray("element(aws_ebs_volume.data[*].id, count.index)") << false;
        QTest::newRow("out of all, the old way") << QByteArray("element(aws_ebs_volume.data.*.id, 1)") << false;
        QTest::newRow("all") << QByteArray("join(\",\", aws_ebs_volume.data[*].id)") << true;
        QTest::newRow("another") << QByteArray("aws_ebs_volume.data2[0].id") << true;
    }
    void setsWhoseMembersArePicked()
    {
        QFETCH(QByteArray, use);
        QFETCH(bool, isAlike);
        const QByteArray text = "resource \"aws_ebs_volume\" \"data\" {\n  count = 2\n}\nresource \"aws_volume_attachment\" \"data\" {\n  count     = 2\n"
                                "  volume_id = " + use + "\n}\n";
        QCOMPARE(alikeSets({file(text)}).contains(u"aws_ebs_volume.data"_s), isAlike);
    }

    void whereARootWorks()
    {
        const QByteArray text = R"(
variable "region" {
  default = "us-east-1"
}
variable "profile" {}
provider "aws" {
  region = var.region
}
provider "aws" {
  alias   = "west"
  region  = "us-west-2"
  profile = var.profile
}
)";
        const QList<hcl::Syntax> files{file(text)};
        const auto places = [&](const QList<hcl::Syntax> &values, const QMap<QString, QString> &texts) {
            return providerPlaces(files, knownVariables(files, values, texts));
        };
        QCOMPARE(places({}, {{u"profile"_s, u"lab"_s}}),
                 (QList<ProviderPlace>{{{}, u"us-east-1"_s, {}, true}, {u"west"_s, u"us-west-2"_s, u"lab"_s, true}}));
        QCOMPARE(places({file("region = \"eu-central-1\"\nprofile = \"a\"\n")}, {{u"profile"_s, u"b"_s}}),
                 (QList<ProviderPlace>{{{}, u"eu-central-1"_s, {}, true}, {u"west"_s, u"us-west-2"_s, u"b"_s, true}}));
        QCOMPARE(places({}, {}).last().isKnown, false);
        QCOMPARE(providerPlaces({file("")}, {}), QList<ProviderPlace>{ProviderPlace()});
        // Resources without a provider use the one without an alias, though nobody wrote it.
        QCOMPARE(providerPlaces({file("provider \"aws\" {\n  alias = \"west\"\n}\n")}, {}).last(), ProviderPlace());
    }

    // The environment is the weakest, as for the tool.
    void whichValueOfAVariableCounts()
    {
        const QList<hcl::Syntax> files{file("variable \"region\" {\n  default = \"a\"\n}\nprovider \"aws\" {\n  region = var.region\n}\n")};
        const QMap<QString, QString> environment{{u"region"_s, u"b"_s}};
        const QList<hcl::Syntax> values{nativeValues({{u"region"_s, u"c${x}"_s}, {u"other"_s, QJsonArray{1, true}}})};
        const auto region = [&](const hcl::Constant &variables) { return providerPlaces(files, variables).first().region; };
        QCOMPARE(region(knownVariables(files, {}, {})), u"a"_s);
        QCOMPARE(region(knownVariables(files, {}, {}, environment)), u"b"_s);
        QCOMPARE(region(knownVariables(files, values, {}, environment)), u"c${x}"_s);
        QCOMPARE(region(knownVariables(files, values, {{u"region"_s, u"d"_s}}, environment)), u"d"_s);
    }

    void estatesThatTheSourceNames()
    {
        QCOMPARE(estatesIn({file("provider \"aws\" {\n  default_tags {\n    tags = { \"tofu-estate\" = \"lab\", tofu-estate = \"lab\" }\n  }\n}\n")}),
                 QStringList{u"lab"_s});
    }
};

CSIS_TEST_MAIN(TestSource)
#include "tst_source.moc"
