// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/providers/fixture.h"
#include "tests/support/testmain.h"
#include "tests/support/why.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

QString outputOf(const QJsonObject &plan, const QString &name)
{
    return plan["output_changes"_L1][name]["after"_L1].toString();
}

qsizetype providerCount()
{
    return test::providersOf(QCoreApplication::applicationPid()).size();
}

} // namespace

/// Reuse must not change any result.
class ProvidersPlansTest : public QObject
{
    Q_OBJECT
    test::ProviderFixture m_fixture{test::tool(), test::environment("CSIS_PROVIDER_MIRROR")};

    void compareWithOrdinaryPlan(const QJsonObject &attached)
    {
        const Result<QJsonObject> ordinary = m_fixture.plan(false);
        QVERIFY2(ordinary, test::why(ordinary));
        QCOMPARE(attached, *ordinary);
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (const QString missing =
                test::ProviderFixture::missing(test::tool(), test::environment("CSIS_PROVIDER_MIRROR"));
            !missing.isEmpty())
            QSKIP(qPrintable(u"needs "_s + missing));
        const Result<void> started = m_fixture.start();
        QVERIFY2(started, test::why(started));
    }

    void removedBlock()
    {
        const Result<void> applied = test::applySampleAndRemoveBlocks(m_fixture);
        QVERIFY2(applied, test::why(applied));
        const Result<QJsonObject> plan = m_fixture.plan(true);
        QVERIFY2(plan, test::why(plan));
        QCOMPARE(test::changesIn(*plan),
                 QStringList({u"aws_cloudwatch_log_group.old delete"_s, u"aws_s3_object.notes no-op"_s,
                              u"module.disk.aws_ebs_volume.this no-op"_s}));
        QCOMPARE(outputOf(*plan, u"service"_s), u"ec2"_s);
        const QByteArray saved = m_fixture.read(u"plan"_s);
        compareWithOrdinaryPlan(*plan);

        // This is how a real account gets the plan.
        QVERIFY(m_fixture.write(u"plan"_s, saved));
        const Result<QByteArray> destroyed = m_fixture.run({u"apply"_s, u"plan"_s}, false);
        QVERIFY2(destroyed, test::why(destroyed));
        QVERIFY(!m_fixture.read(u"terraform.tfstate"_s).contains("aws_cloudwatch_log_group"));
        // Now only the saved plan has the type.
        QCOMPARE(m_fixture.show(true).value_or(QJsonObject()), *plan);
    }

    void twoRegions()
    {
        const auto region = [](const QByteArray &alias, const QByteArray &name) {
            return QByteArray(R"(
provider "aws" {
  alias  = "ALIAS"
  region = "NAME"
}
data "aws_availability_zones" "ALIAS" {
  provider = aws.ALIAS
}
output "ALIAS" {
  value = data.aws_availability_zones.ALIAS.names[0]
}
)")
                .replace("ALIAS", alias)
                .replace("NAME", name);
        };
        QVERIFY(m_fixture.createRoot({{u"east.tf"_s, region("east", "us-east-2")}}));
        const process::Command command = m_fixture.command({u"plan"_s, u"-out=plan"_s});
        const Result<providers::Attachment> early = m_fixture.attach(command);
        QVERIFY2(early, test::why(early));
        QVERIFY(m_fixture.write(u"west.tf"_s, region("west", "us-west-2")));
        QCOMPARE(m_fixture.attach(command).error_or(Error()).id, u"reuse.configurations"_s);

        // The first attachment has missed the second configuration, so only the relay keeps them apart.
        QCOMPARE(test::runAttached(command, *early).value_or(process::Captured()).exitCode, 0);
        QCOMPARE(providerCount(), 2);
        const Result<QJsonObject> plan = m_fixture.show(false);
        QVERIFY2(plan, test::why(plan));
        QCOMPARE(outputOf(*plan, u"east"_s), u"us-east-2a"_s);
        QCOMPARE(outputOf(*plan, u"west"_s), u"us-west-2a"_s);
        compareWithOrdinaryPlan(*plan);
    }

    // Only the AWS configuration file differs: the provider block and the environment are the same.
    void twoAccountsInARow()
    {
        QVERIFY(m_fixture.createRoot({{u"main.tf"_s, R"(
data "aws_caller_identity" "me" {}
output "account" {
  value = data.aws_caller_identity.me.account_id
}
)"}}));
        QCOMPARE(outputOf(m_fixture.plan(true).value_or(QJsonObject()), u"account"_s), u"111111111111"_s);
        QVERIFY(m_fixture.useNewAccount(u"222222222222"_s));
        const Result<QJsonObject> plan = m_fixture.plan(true);
        QVERIFY2(plan, test::why(plan));
        QCOMPARE(outputOf(*plan, u"account"_s), u"222222222222"_s);
        compareWithOrdinaryPlan(*plan);
    }

    void remoteStateAndEphemeralResource()
    {
        const Result<void> created = m_fixture.createRoot({{u"backend.tf"_s, R"(
terraform {
  backend "s3" {
    bucket         = "state"
    key            = "remote"
    use_path_style = true
  }
}
)"},
                                                           {u"main.tf"_s, R"(
resource "aws_ssm_parameter" "old" {
  name  = "old"
  type  = "String"
  value = "old"
}
)"}});
        QVERIFY2(created, test::why(created));
        // This configures the provider twice, for the plan and for the apply.
        const Result<QByteArray> applied = m_fixture.run({u"apply"_s, u"-auto-approve"_s}, true);
        QVERIFY2(applied, test::why(applied));
        QVERIFY(m_fixture.write(u"main.tf"_s, R"(
ephemeral "aws_secretsmanager_random_password" "new" {
  password_length = 12
  lifecycle {
    postcondition {
      condition     = length(self.random_password) == 12
      error_message = "Wrong length."
    }
  }
}
)"));
        const Result<QJsonObject> plan = m_fixture.plan(true);
        QVERIFY2(plan, test::why(plan));
        QVERIFY(test::changesIn(*plan).contains(u"aws_ssm_parameter.old delete"_s));
    }

    void theProviderHasTheEnvironmentOfOpenTofu()
    {
        QVERIFY(m_fixture.createRoot({{u"main.tf"_s, "data \"aws_region\" \"here\" {}\noutput \"region\" {\n "
                                                     "value = data.aws_region.here.description\n}\n"}}));
        process::Command command = m_fixture.command({u"plan"_s, u"-out=plan"_s});
        const Result<providers::Attachment> attachment = m_fixture.attach(command);
        QVERIFY2(attachment, test::why(attachment));
        command.environment.insert(u"AWS_REGION"_s, u"eu-west-1"_s);
        QCOMPARE(test::runAttached(command, *attachment).value_or(process::Captured()).exitCode, 0);
        QCOMPARE(outputOf(m_fixture.show(true).value_or(QJsonObject()), u"region"_s), u"Europe (Ireland)"_s);
    }

    void providersStartOnlyWhenNeeded()
    {
        QVERIFY(m_fixture.createRoot(test::sampleRoot()));
        const QList<std::pair<QStringList, qsizetype>> commands{
            {{u"validate"_s}, 1}, {{u"plan"_s, u"-out=plan"_s}, 1}, {{u"show"_s, u"plan"_s}, 0}};
        for (const auto &[arguments, count] : commands) {
            const process::Command command = m_fixture.command(arguments);
            const Result<providers::Attachment> attachment = m_fixture.attach(command);
            QVERIFY2(attachment, test::why(attachment));
            QCOMPARE(test::runAttached(command, *attachment).value_or(process::Captured()).exitCode, 0);
            QCOMPARE(providerCount(), count);
        }
    }

    void console()
    {
        QVERIFY(m_fixture.createRoot(test::sampleRoot()));
        process::Command command = m_fixture.command({u"console"_s});
        const Result<providers::Attachment> attachment = m_fixture.attach(command);
        QVERIFY2(attachment, test::why(attachment));
        command.environment = attachment->environment();
        const Result<process::Captured> done = process::capture(command, 60000, {}, "upper(\"ok\")\n");
        QVERIFY2(done, test::why(done));
        QCOMPARE(done->out.trimmed(), "\"OK\"");
    }
};

CSIS_TEST_MAIN(ProvidersPlansTest)
#include "tst_plans.moc"
