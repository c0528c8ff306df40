// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/providers/fixture.h"
#include "tests/support/testmain.h"
#include "tests/support/why.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

/// Terraform also asks for identity schemas, which only provider 6 has.
class ProvidersTerraformTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void plansAreEqual_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<QString>("mirror");
        QTest::newRow("current") << test::environment("CSIS_TERRAFORM_CURRENT")
                                 << test::environment("CSIS_PROVIDER_MIRROR");
        QTest::newRow("oldest") << test::environment("CSIS_TERRAFORM_OLDEST")
                                << test::environment("CSIS_PROVIDER_MIRROR_OLDEST");
    }

    void plansAreEqual()
    {
        QFETCH(QString, program);
        QFETCH(QString, mirror);
        if (const QString missing = test::ProviderFixture::missing(program, mirror); !missing.isEmpty())
            QSKIP(qPrintable(u"needs "_s + missing));
        test::ProviderFixture fixture(program, mirror);
        const Result<void> applied =
            fixture.start().and_then([&] { return test::applySampleAndRemoveBlocks(fixture); });
        QVERIFY2(applied, test::why(applied));

        // The file makes the state come from `state pull`.
        QVERIFY(fixture.write(u".terraform/environment"_s, "default"));
        const Result<QJsonObject> attached = fixture.plan(true);
        QVERIFY2(attached, test::why(attached));
        QVERIFY(test::changesIn(*attached).contains(u"aws_cloudwatch_log_group.old delete"_s));
        const Result<QJsonObject> ordinary = fixture.plan(false);
        QVERIFY2(ordinary, test::why(ordinary));
        QCOMPARE(*attached, *ordinary);
    }
};

CSIS_TEST_MAIN(ProvidersTerraformTest)
#include "tst_terraform.moc"
