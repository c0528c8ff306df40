// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/terraform/workspace.h"
#include "tests/config/loading.h"
#include "tests/support/program.h"

#include <QTemporaryDir>

using namespace Qt::StringLiterals;
using namespace csis;

/// Applies a generated root module that calls `cs-image-system decrypt` at plan time.
class TestSensitiveValues : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void areDecryptedAndNeverPrinted()
    {
        const QString mirror = test::environment("CSIS_PROVIDER_MIRROR");
        if (test::tool().isEmpty() || mirror.isEmpty())
            QSKIP("needs OpenTofu and CSIS_PROVIDER_MIRROR");
        const QString plain = u"s3cret \"quoted\" ${text}"_s;
        const QString encrypted = QString::fromLatin1(test::marker(plain));
        terraform::Workspace root(u"ids"_s, {}, true);
        const hcl::Value whole = root.sensitiveRef(u"whole"_s, encrypted);
        const hcl::Value embedded = root.sensitiveRef(u"embedded"_s, u"user@"_s + encrypted);
        hcl::Body body;
        terraform::Sources sources;
        root.write(body, sources);
        // The plan prints this argument unless the generated code marks it as sensitive.
        body.block("resource", {u"terraform_data"_s, u"user"_s}).attribute("triggers_replace", whole);
        hcl::Body &output = body.block("output", {u"both"_s});
        output.attribute("value", hcl::Value::call("join", {u"|"_s, hcl::Value::list({whole, embedded})}));
        output.attribute("sensitive", true);
        const QTemporaryDir folder;
        QVERIFY(test::writeBytes(folder.filePath(u"main.tf"_s), hcl::write(body).text));

        QMap<QString, QString> variables{
            {u"PATH"_s,
             QFileInfo(test::environment("CSIS_PROGRAM")).path() + u':' + test::environment("PATH")},
            {u"CSIS_CONFIG_IDENTITY"_s, QString::fromLatin1(secrets::viewOf(test::identity().text()))}};
        const auto tofu = [&](const QStringList &arguments) {
            return test::runCommand(test::tool(), arguments, folder.path(), variables);
        };
        CSIS_ENDS_WITH(tofu({u"fmt"_s, u"-check"_s, u"-diff"_s}), 0);
        CSIS_ENDS_WITH(tofu({u"init"_s, u"-plugin-dir="_s + mirror}), 0);
        const test::Printed applied = tofu({u"apply"_s, u"-auto-approve"_s});
        CSIS_ENDS_WITH(applied, 0);
        QVERIFY2(!applied.all().contains(u"s3cret"_s), qPrintable(applied.all()));
        QCOMPARE(tofu({u"output"_s, u"-raw"_s, u"both"_s}).out, plain + u"|user@"_s + plain);

        test::CountingRandom random(12);
        variables[u"CSIS_CONFIG_IDENTITY"_s] =
            QString::fromLatin1(secrets::viewOf(secrets::age::Identity::generate(random)->text()));
        CSIS_ENDS_WITH(tofu({u"plan"_s}), 1);
    }
};

CSIS_TEST_MAIN(TestSensitiveValues)
#include "tst_sensitive.moc"
