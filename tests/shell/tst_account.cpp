// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What the window asks of the world beside the tree: declared programs, the account.
#include "tests/cloud/standin.h"
#include "tests/shell/studiotest.h"
#include "tests/support/testmain.h"
#include "widgets/workspace/actions.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QFile>
#include <QMenu>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

QStringList messages(const live::Session &session, const QString &area)
{
    QStringList found;
    for (const Diagnostic &one : session.verdict()->diagnostics) {
        if (one.id.startsWith(area + u'.'))
            found.append(severityName(one.severity) + u": "_s + one.message);
    }
    return found;
}

void put(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    if (file.open(QIODevice::WriteOnly))
        file.write(bytes);
}

} // namespace

class TestAccount : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void programsAreJudgedAsOnTheCommandLine()
    {
        const QTemporaryDir folder;
        const QByteArray path = qgetenv("PATH");
        const QString tool = folder.filePath(u"tofu"_s);
        put(tool, "#!/bin/sh\necho '{\"terraform_version\": \"1.5.0\"}'\n");
        QFile::setPermissions(tool, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        qputenv("PATH", folder.path().toUtf8() + ':' + path);
        test::Studio studio;
        studio.controller().setSurveying(true);
        QVERIFY(studio.open());
        QCOMPARE(messages(studio.session(), u"executable"_s),
                 QStringList{u"error: tofu 1.5.0 does not meet its requirement >=1.6,<2 (cfg/executables.yml)"_s});
        put(tool, "#!/bin/sh\necho '{\"terraform_version\": \"1.9.1\"}'\n");
        studio.session().rescan();
        QTRY_COMPARE_WITH_TIMEOUT(messages(studio.session(), u"executable"_s), QStringList(), 20'000);
        qputenv("PATH", path);
    }

    void theAccountIsAskedOnWish()
    {
        const QTemporaryDir folder;
        put(folder.filePath(u"config"_s), "[profile quickstart]\naws_access_key_id = AKIAQUICK\naws_secret_access_key = quick-secret\n");
        test::FakeAccount account;
        account.vpcs = {{"vpc-0a1b2c3d4e5f60001", false}};
        account.subnets = {{"subnet-0a1b2c3d4e5f60021", "vpc-0a1b2c3d4e5f60001", "us-east-2a"},
                           {"subnet-0a1b2c3d4e5f60022", "vpc-0a1b2c3d4e5f60001", "us-east-2b"},
                           {"subnet-0a1b2c3d4e5f60023", "vpc-0a1b2c3d4e5f60001", "us-east-2c"}};
        account.groups = {"sg-0a1b2c3d4e5f60012"};
        const test::StandIn service([&](const QByteArray &request) { return account.reply(request); });
        qputenv("AWS_ENDPOINT_URL", service.url().toUtf8());
        qputenv("CSIS_AWS_DIR", folder.path().toUtf8());
        qputenv("XDG_CACHE_HOME", folder.filePath(u"cache"_s).toUtf8());
        qputenv("NO_PROXY", "127.0.0.1");
        test::Studio studio;
        QVERIFY(studio.open());
        QCOMPARE(messages(studio.session(), u"account"_s), QStringList());
        QAction *check = studio.window().actions()->action(u"tools.account"_s);
        QVERIFY(check && check->isEnabled());

        // The sandbox is the target: it answers or nobody does.
        check->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(messages(studio.session(), u"account"_s),
                                  QStringList{u"warning: The account could not be queried, so this was not checked: identity, VPC, subnets, security groups, "
                                              "availability zones. Cause: the sandbox is not running; start it first"_s},
                                  20'000);
        QVERIFY(service.requests().isEmpty());

        studio.window().actions()->action(u"run.cloud"_s)->trigger();
        check->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(messages(studio.session(), u"account"_s),
                                  (QStringList{u"info: Answers of account 123456789012 in us-east-2: just asked."_s,
                                               u"info: Not checked: the instances, their routes and quotas. AWS denied the request or had no answer."_s,
                                               u"info: Not checked: whether the snapshots and AMIs exist. AWS denied the request or had no answer."_s,
                                               u"error: The account has no security group sg-0a1b2c3d4e5f60011 in this region."_s}),
                                  20'000);
        // Mended in the text: the answers stand, and the finding goes without another question.
        const qsizetype asked = service.requests().size();
        studio.session().setBuffer(u"cfg/aws.yml"_s, studio.session().bytes(u"cfg/aws.yml"_s).replace("sg-0a1b2c3d4e5f60011", "sg-0a1b2c3d4e5f60012"));
        QVERIFY(studio.settle());
        QCOMPARE(messages(studio.session(), u"account"_s).size(), 3);
        QCOMPARE(service.requests().size(), asked);

        // An apply creates what the account lacked, and the error goes without another check by hand.
        studio.session().setBuffer(u"cfg/aws.yml"_s, studio.session().diskBytes(u"cfg/aws.yml"_s));
        QVERIFY(studio.settle());
        QCOMPARE(messages(studio.session(), u"account"_s).filter(u"error: "_s).size(), 1);
        account.groups.append("sg-0a1b2c3d4e5f60011");
        studio.playScript(test::Studio::event("\"event\":\"run-finished\",\"exit\":0"));
        Q_EMIT studio.window().workspace()->runAsked({.mode = run::Mode::Apply, .target = run::Target::Cloud});
        QTRY_COMPARE_WITH_TIMEOUT(messages(studio.session(), u"account"_s).filter(u"error: "_s), QStringList(), 20'000);
        QCOMPARE(messages(studio.session(), u"account"_s).size(), 3);
    }
};

CSIS_WIDGET_TEST_MAIN(TestAccount)
#include "tst_account.moc"
