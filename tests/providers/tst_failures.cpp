// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/providers/fixture.h"
#include "tests/support/testmain.h"
#include "tests/support/why.h"
#include "workers/process/processid.h"

#include <QDir>
#include <QJsonDocument>
#include <QTcpServer>
#include <QTest>

#include <csignal>

#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

constexpr int waitMs = 60000;
const QByteArray oneResource = "resource \"aws_vpc\" \"one\" {\n  cidr_block = \"10.0.0.0/16\"\n}\n";

QString socketOf(const providers::Attachment &attachment)
{
    const QJsonObject all =
        QJsonDocument::fromJson(attachment.environment().value(u"TF_REATTACH_PROVIDERS"_s).toUtf8()).object();
    return all.isEmpty() ? QString() : all.begin()->toObject().value("Addr"_L1)["String"_L1].toString();
}

int modeOf(const QString &path)
{
    struct stat status = {};
    return ::lstat(QFile::encodeName(path).constData(), &status) == 0 ? int(status.st_mode & 0777) : -1;
}

QString causeOf(const providers::Attachment &attachment)
{
    return attachment.failureCause().value_or(Error()).id;
}

/// A command whose provider waits forever for its first response from AWS.
struct StalledCommand
{
    bool start(process::Command command)
    {
        if (!silent.listen(QHostAddress::LocalHost))
            return false;
        command.environment.insert(u"AWS_ENDPOINT_URL"_s, u"http://127.0.0.1:%1"_s.arg(silent.serverPort()));
        process.setProcessEnvironment(command.environment);
        process.setWorkingDirectory(command.folder);
        process.start(command.program, command.arguments);
        return silent.waitForNewConnection(waitMs);
    }

    QTcpServer silent;
    QProcess process;
};

} // namespace

/// When reuse is declined, and what happens when it fails.
class ProvidersFailuresTest : public QObject
{
    Q_OBJECT
    test::ProviderFixture m_fixture{test::tool(), test::environment("CSIS_PROVIDER_MIRROR")};

    process::Command plan() const { return m_fixture.command({u"plan"_s}); }
    process::Command attachedPlan(const providers::Attachment &attachment) const
    {
        process::Command command = plan();
        command.environment = attachment.environment();
        return command;
    }
    QString reasonToDecline(const process::Command &command)
    {
        return m_fixture.attach(command).error_or(Error()).id;
    }
    int exitCodeOfPlan(const providers::Attachment &attachment) const
    {
        return test::runAttached(plan(), attachment).value_or(process::Captured()).exitCode;
    }
    QStringList socketFolders() const
    {
        const QDir parent(m_fixture.path(u"csis-relay-%1"_s.arg(::geteuid())));
        return parent.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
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

    void init()
    {
        m_fixture.newRun();
        const Result<void> created = m_fixture.createRoot({{u"main.tf"_s, oneResource}});
        QVERIFY2(created, test::why(created));
    }

    void cleanup()
    {
        QCOMPARE(test::providersOf(QCoreApplication::applicationPid()), QList<qint64>());
        QCOMPARE(socketFolders(), QStringList());
    }

    void environment_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("reason");
        QTest::newRow("off") << "CSIS_PROVIDER_REUSE" << "off" << "reuse.off";
        QTest::newRow("on") << "CSIS_PROVIDER_REUSE" << "on" << "";
        QTest::newRow("the user's provider") << "TF_REATTACH_PROVIDERS" << "{}" << "reuse.environment";
        QTest::newRow("logs") << "TF_LOG_PROVIDER" << "debug" << "reuse.environment";
        QTest::newRow("another state")
            << "TF_CLI_ARGS_plan" << "-no-color -state=other" << "reuse.environment";
        QTest::newRow("harmless arguments") << "TF_CLI_ARGS" << "-no-color" << "";
        QTest::newRow("overrides") << "TF_CLI_CONFIG_FILE" << "overrides.tfrc" << "reuse.environment";
        QTest::newRow("not initialized") << "TF_DATA_DIR" << "elsewhere" << "reuse.checksum";
    }

    void environment()
    {
        QFETCH(QString, name);
        QFETCH(QString, value);
        QVERIFY(m_fixture.write(
            u"overrides.tfrc"_s,
            "provider_installation {\n  dev_overrides {\n    \"hashicorp/aws\" = \"build\"\n  }\n}\n"));
        process::Command command = plan();
        command.environment.insert(name, value);
        QTEST(reasonToDecline(command), "reason");
    }

    void otherCommands()
    {
        for (const QString &line : {u"init"_s, u"providers schema -json"_s, u"-chdir=other plan"_s,
                                    u"plan -state=other"_s, u"plan -generate-config-out=new.tf"_s})
            QCOMPARE(reasonToDecline(m_fixture.command(line.split(u' '))), u"reuse.command"_s);

        const QString script = m_fixture.root() + u"/tofu"_s;
        QVERIFY(m_fixture.write(script, "#!/bin/sh\nexec " + test::tool().toUtf8() + " \"$@\"\n"));
        QVERIFY(QFile::setPermissions(script, QFile::ReadOwner | QFile::ExeOwner));
        process::Command command = plan();
        command.program = script;
        QCOMPARE(providers::ProviderReuse(m_fixture.cache()).attach(command, script).error_or(Error()).id,
                 u"reuse.command"_s);

        // A program that only starts OpenTofu, as gate-plan does.
        const Result<providers::Attachment> attachment = m_fixture.attach(command);
        QVERIFY2(attachment, test::why(attachment));
        QCOMPARE(test::runAttached(command, *attachment).value_or(process::Captured()).exitCode, 0);
        QCOMPARE(test::providersOf(QCoreApplication::applicationPid()).size(), 1);
    }

    void modulesOfTests()
    {
        QVERIFY(m_fixture.createRoot(
            {{u"main.tf"_s, oneResource},
             {u"tests/a.tftest.hcl"_s, "run \"setup\" {\n  module {\n    source = \"./setup\"\n  }\n}\n"},
             {u"setup/main.tf"_s, "resource \"aws_sqs_queue\" \"a\" {}\n"}}));
        QCOMPARE(reasonToDecline(m_fixture.command({u"validate"_s})), u"reuse.command"_s);
        QCOMPARE(reasonToDecline(plan()), QString());
    }

    void wrongChecksum()
    {
        QCOMPARE(reasonToDecline(plan()), QString());
        QByteArray lock = m_fixture.read(u".terraform.lock.hcl"_s);
        QVERIFY(
            m_fixture.write(u".terraform.lock.hcl"_s, lock.replace(lock.indexOf("h1:") + 3, 8, "AAAAAAAA")));
        QCOMPARE(reasonToDecline(plan()), u"reuse.checksum"_s);
    }

    void damagedCache()
    {
        QCOMPARE(reasonToDecline(plan()), QString());
        const QFileInfoList files =
            QDir(m_fixture.cache()).entryInfoList({u"*.checksum"_s, u"*.schema"_s}, QDir::Files);
        QCOMPARE(files.size(), 2);
        QByteArrayList intact;
        for (const QFileInfo &file : files) {
            QCOMPARE(modeOf(file.filePath()), 0600);
            QByteArray bytes = intact.emplace_back(m_fixture.read(file.filePath()));
            bytes[bytes.size() / 2] ^= 1;
            QVERIFY(m_fixture.write(file.filePath(), bytes));
        }
        m_fixture.newRun();
        const Result<QByteArray> planned = m_fixture.run({u"plan"_s}, true);
        QVERIFY2(planned, test::why(planned));
        for (const QFileInfo &file : files) {
            const QByteArray bytes = m_fixture.read(file.filePath());
            // The provider lists its types in random order.
            QVERIFY(file.suffix() == "schema"_L1 ? providers::decodeSchema(bytes).has_value()
                                                 : intact.contains(bytes));
        }
    }

    void privateSockets()
    {
        const mode_t mask = ::umask(0);
        const auto restore = qScopeGuard([mask] { ::umask(mask); });
        const Result<providers::Attachment> attachment = m_fixture.attach(plan());
        QVERIFY2(attachment, test::why(attachment));
        QCOMPARE(exitCodeOfPlan(*attachment), 0);
        const QDir folder = QFileInfo(socketOf(*attachment)).dir();
        QCOMPARE(modeOf(socketOf(*attachment)) & 077, 0);
        QCOMPARE(modeOf(folder.path()), 0700);
        QCOMPARE(folder.entryList({u"plugin*"_s}, QDir::System).size(), 1);
    }

    void unsuitableRuntimeFolder_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("mode");
        QTest::newRow("too long") << QString(100, u'x') << 0700;
        QTest::newRow("open to others") << "open" << 0755;
    }

    void unsuitableRuntimeFolder()
    {
        QFETCH(QString, name);
        QFETCH(int, mode);
        const QString parent = m_fixture.path(name + u"/csis-relay-%1"_s.arg(::geteuid()));
        QVERIFY(QDir().mkpath(parent));
        QCOMPARE(::chmod(QFile::encodeName(parent).constData(), mode_t(mode)), 0);
        const auto restore =
            qScopeGuard([before = qgetenv("XDG_RUNTIME_DIR")] { qputenv("XDG_RUNTIME_DIR", before); });
        qputenv("XDG_RUNTIME_DIR", QFile::encodeName(m_fixture.path(name)));
        const Result<providers::Attachment> attachment = m_fixture.attach(plan());
        QVERIFY2(attachment, test::why(attachment));
        QVERIFY(!socketOf(*attachment).startsWith(parent));
        QCOMPARE(exitCodeOfPlan(*attachment), 0);
    }

    void anErrorOfTheUserIsNotBlamedOnReuse()
    {
        QVERIFY(m_fixture.write(u"main.tf"_s, QByteArray(oneResource).replace("10.0.0.0/16", "none")));
        const Result<providers::Attachment> attachment = m_fixture.attach(plan());
        QVERIFY2(attachment, test::why(attachment));
        QCOMPARE(exitCodeOfPlan(*attachment), 1);
        QCOMPARE(causeOf(*attachment), QString());
    }

    void onlyAnAcceptedConfigurationIsRemembered()
    {
        const auto count = [this] { return QDir(m_fixture.cache()).entryList({u"*.accepted"_s}).size(); };
        const auto validate = [this](const QByteArray &setting) {
            return m_fixture.write(u"provider.tf"_s, "provider \"aws\" {\n  " + setting + "\n}\n") &&
                   m_fixture.run({u"validate"_s}, true).has_value();
        };
        const qsizetype before = count();
        for (int attempt = 0; attempt < 2; ++attempt) {
            QVERIFY(validate("allowed_account_ids = [\"1\"]"));
            QVERIFY(!validate("allowed_account_ids = [\"1\"]\n  forbidden_account_ids = [\"2\"]"));
            QCOMPARE(count(), before + 1);
        }
    }

    void missingType()
    {
        const Result<providers::Attachment> attachment = m_fixture.attach(plan());
        QVERIFY2(attachment, test::why(attachment));
        QVERIFY(m_fixture.write(u"late.tf"_s, "resource \"aws_sqs_queue\" \"late\" {}\n"));
        QCOMPARE(exitCodeOfPlan(*attachment), 1);
        QCOMPARE(causeOf(*attachment), u"reuse.schema"_s);
    }

    void anAttachmentServesOneCommand()
    {
        const Result<providers::Attachment> attachment = m_fixture.attach(plan());
        QVERIFY2(attachment, test::why(attachment));
        QCOMPARE(exitCodeOfPlan(*attachment), 0);
        QCOMPARE(exitCodeOfPlan(*attachment), 1);
        QCOMPARE(causeOf(*attachment), u"reuse.provider"_s);
    }

    void stoppingOneCommandLeavesAnotherRunning()
    {
        // OpenTofu 1.12 stops no provider while it configures one, so the first request must come later.
        QVERIFY(m_fixture.write(u"main.tf"_s, "provider \"aws\" {\n  skip_credentials_validation = true\n"
                                              "  skip_requesting_account_id = true\n}\n"
                                              "data \"aws_vpcs\" \"all\" {}\n"));
        const Result<providers::Attachment> first = m_fixture.attach(plan());
        const Result<providers::Attachment> second = m_fixture.attach(plan());
        QVERIFY(first && second);
        StalledCommand stopped;
        QVERIFY(stopped.start(attachedPlan(*first)));
        StalledCommand other;
        process::Command unlocked = attachedPlan(*second);
        unlocked.arguments.append(u"-lock=false"_s);
        QVERIFY(other.start(unlocked));

        QCOMPARE(::kill(pid_t(stopped.process.processId()), SIGINT), 0);
        QVERIFY(stopped.process.waitForFinished(waitMs));
        QCOMPARE(stopped.process.exitCode(), 1);
        QCOMPARE(causeOf(*first), QString());
        QVERIFY(!other.process.waitForFinished(500));
        other.process.kill();
        QVERIFY(other.process.waitForFinished(waitMs));
    }

    void killedProvider()
    {
        const Result<providers::Attachment> attachment = m_fixture.attach(plan());
        QVERIFY2(attachment, test::why(attachment));
        StalledCommand stalled;
        QVERIFY(stalled.start(attachedPlan(*attachment)));
        const QList<qint64> running = test::providersOf(QCoreApplication::applicationPid());
        QCOMPARE(running.size(), 1);
        QCOMPARE(::kill(pid_t(running.first()), SIGKILL), 0);
        QVERIFY(stalled.process.waitForFinished(waitMs));
        QCOMPARE(stalled.process.exitCode(), 1);
        QCOMPARE(causeOf(*attachment), u"reuse.provider"_s);

        QCOMPARE(reasonToDecline(plan()), u"reuse.provider"_s);
        const Result<QByteArray> repeated = m_fixture.run({u"plan"_s}, false);
        QVERIFY2(repeated, test::why(repeated));
    }

    void killedOwner()
    {
        process::Command command = m_fixture.command({test::tool(), m_fixture.cache()});
        command.program = test::environment("CSIS_PROVIDERS_OWNER");
        StalledCommand owner;
        QVERIFY(owner.start(command));
        const QList<qint64> running = test::providersOf(owner.process.processId());
        QCOMPARE(running.size(), 1);
        // A directory that is in use is left alone.
        QCOMPARE(reasonToDecline(plan()), QString());
        QCOMPARE(socketFolders().size(), 1);

        owner.process.kill();
        QVERIFY(owner.process.waitForFinished(waitMs));
        QTRY_COMPARE_WITH_TIMEOUT(process::processStart(running.first()), 0, 20000);
        QCOMPARE(reasonToDecline(plan()), QString());
        QCOMPARE(socketFolders(), QStringList());
    }
};

CSIS_TEST_MAIN(ProvidersFailuresTest)
#include "tst_failures.moc"
