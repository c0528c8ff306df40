// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The tool itself against the server: applies, locks, force, a server that is killed meanwhile, several deployers.
#include "tests/stateserver/serverstand.h"

#include <QTest>

using namespace csis::test;

namespace {

const QByteArray backend = "terraform {\n  backend \"http\" {}\n}\n";
const QByteArray deployment = "project1/example-123e4567-e89b-42d3-a456-426614174000";

// A resource that takes some seconds to make.
QByteArray slow(const QByteArray &name, int seconds)
{
    return "resource \"terraform_data\" \"" + name + "\" {\n  provisioner \"local-exec\" {\n    command = \"sleep " + QByteArray::number(seconds) + "\"\n  }\n}\n";
}
// A resource whose creation lasts until release(), or until the test's folder is gone.
const QByteArray held = R"(resource "terraform_data" "web" {
  provisioner "local-exec" {
    command = "touch creating; while [ -e creating ]; do sleep 0.1; done"
  }
}
)";
bool isHeld(const QString &folder)
{
    return QTest::qWaitFor([&] { return QFile::exists(folder + u"/creating"_s); }, 120000);
}
bool release(const QString &folder)
{
    return QFile::remove(folder + u"/creating"_s);
}
QByteArray quick(const QByteArray &name, const QByteArray &input)
{
    return "resource \"terraform_data\" \"" + name + "\" {\n  input = \"" + input + "\"\n}\noutput \"" + name + "\" {\n  value = terraform_data." + name + ".output\n}\n";
}

} // namespace

class StateTerraform : public QObject
{
    Q_OBJECT
private:
    std::unique_ptr<ServerStand> m_stand;

    QMap<QString, QString> variablesFor(const QByteArray &user, const QByteArray &path) const
    {
        const QString address = m_stand->url().toString() + u"/state/"_s + QString::fromLatin1(path);
        return {{u"TF_HTTP_ADDRESS"_s, address}, {u"TF_HTTP_LOCK_ADDRESS"_s, address}, {u"TF_HTTP_UNLOCK_ADDRESS"_s, address},
                {u"TF_HTTP_USERNAME"_s, QString::fromLatin1(user)}, {u"TF_HTTP_PASSWORD"_s, u"pass of "_s + QString::fromLatin1(user)},
                {u"CHECKPOINT_DISABLE"_s, u"1"_s}, {u"TF_IN_AUTOMATION"_s, u"1"_s}, {u"TF_INPUT"_s, u"0"_s}, {u"TF_CLI_CONFIG_FILE"_s, u"/dev/null"_s}};
    }
    // A folder with a root whose state lies at the path.
    QString root(const QString &name, const QByteArray &content, const QByteArray &user, const QByteArray &path)
    {
        const QString folder = m_stand->file(name);
        writeBytes(folder + u"/main.tf"_s, backend + content);
        const Printed made = call(folder, {u"init"_s}, user, path);
        if (made.exit != 0)
            qInfo("%s", qPrintable(made.all()));
        return made.exit == 0 ? folder : QString();
    }
    Printed call(const QString &folder, const QStringList &arguments, const QByteArray &user, const QByteArray &path) const
    {
        return runCommand(tool(), arguments + (arguments.front() == "init"_L1 ? QStringList{u"-no-color"_s} : QStringList()), folder, variablesFor(user, path));
    }
    Printed apply(const QString &folder, const QByteArray &user, const QByteArray &path, const QStringList &more = {}) const
    {
        return call(folder, QStringList{u"apply"_s, u"-auto-approve"_s, u"-no-color"_s} + more, user, path);
    }
    // The same while the test does something else.
    std::unique_ptr<QProcess> startApply(const QString &folder, const QByteArray &user, const QByteArray &path)
    {
        auto process = std::make_unique<QProcess>();
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        const auto variables = variablesFor(user, path);
        for (auto one = variables.cbegin(); one != variables.cend(); ++one)
            environment.insert(one.key(), *one);
        process->setProcessEnvironment(environment);
        process->setWorkingDirectory(folder);
        process->setProcessChannelMode(QProcess::MergedChannels);
        process->start(tool(), {u"apply"_s, u"-auto-approve"_s, u"-no-color"_s});
        return process;
    }
    bool isLocked(const QByteArray &path) const
    {
        return m_stand->run({u"states"_s}).out.contains(QString::fromLatin1(csis::statestore::stateId(*csis::statestore::readPath(path), "fake-secret").first(12)))
            && m_stand->run({u"states"_s}).out.contains("locked by"_L1);
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (tool().isEmpty())
            QSKIP("no tofu or terraform");
    }
    void init()
    {
        m_stand = std::make_unique<ServerStand>();
        QVERIFY2(m_stand->start(), m_stand->said().constData());
        m_stand->keepPort();
    }
    void cleanup() { m_stand.reset(); }

    void theWholeLife()
    {
        const QString folder = root(u"root"_s, quick("web", "first"), "cd", "team/web");
        QVERIFY(!folder.isEmpty());
        const Printed made = apply(folder, "cd", "team/web");
        QVERIFY2(made.exit == 0, qPrintable(made.all()));
        QVERIFY(QFile::exists(m_stand->stateFile("team/web")));
        QVERIFY(writeBytes(folder + u"/main.tf"_s, backend + quick("web", "second")));
        QCOMPARE(apply(folder, "cd", "team/web").exit, 0);
        QCOMPARE(call(folder, {u"output"_s, u"-raw"_s, u"web"_s}, "cd", "team/web").out, u"second"_s);
        QCOMPARE(call(folder, {u"plan"_s, u"-detailed-exitcode"_s}, "cd", "team/web").exit, 0);
        QCOMPARE(call(folder, {u"destroy"_s, u"-auto-approve"_s}, "cd", "team/web").exit, 0);
        QVERIFY(!isLocked("team/web"));
        QVERIFY(!QFile::exists(folder + u"/errored.tfstate"_s));
    }

    void aSecondApply()
    {
        const QString first = root(u"first"_s, held, "cd", "team/web");
        const QString second = root(u"second"_s, held, "workstation-ada", "team/web");
        const auto running = startApply(first, "cd", "team/web");
        QVERIFY(isHeld(first) && isLocked("team/web"));
        const Printed refused = apply(second, "workstation-ada", "team/web");
        QCOMPARE(refused.exit, 1);
        CHECK_TEXT(refused.err.contains("Error acquiring the state lock"_L1) && refused.err.contains("already locked"_L1), qPrintable(refused.all()));
        QVERIFY(release(first));
        const Printed waited = apply(second, "workstation-ada", "team/web", {u"-lock-timeout=60s"_s});
        CSIS_ENDS_WITH(waited, 0);
        CHECK_TEXT(waited.out.contains("No changes"_L1), qPrintable(waited.all())); // it sees what the first made
        QVERIFY(running->waitForFinished(60000));
        QCOMPARE(running->exitCode(), 0);
    }

    // A client that dies keeps its lock. Only a person can say that it is dead.
    void aDeadClient()
    {
        const QString folder = root(u"root"_s, held, "cd", "team/web");
        const auto running = startApply(folder, "cd", "team/web");
        QVERIFY(isHeld(folder) && isLocked("team/web"));
        running->kill();
        running->waitForFinished();
        QVERIFY(release(folder));
        QVERIFY(writeBytes(folder + u"/main.tf"_s, backend + quick("web", "after")));
        const Printed refused = apply(folder, "cd", "team/web");
        QCOMPARE(refused.exit, 1);
        const QString id = refused.err.section("\nID="_L1, 1).section(u'\n', 0, 0).trimmed();
        QVERIFY2(id.size() == 36, qPrintable(refused.err));
        const Printed forced = call(folder, {u"force-unlock"_s, u"-force"_s, id}, "workstation-ada", "team/web");
        QVERIFY2(forced.exit == 0, qPrintable(forced.all()));
        QCOMPARE(apply(folder, "cd", "team/web").exit, 0);
    }

    // The server is killed in the middle of an apply and comes back: the apply goes on, with its lock.
    void aServerThatIsKilled()
    {
        const QString folder = root(u"root"_s, held + quick("other", "x"), "cd", "team/web");
        const auto running = startApply(folder, "cd", "team/web");
        QVERIFY(isHeld(folder) && isLocked("team/web"));
        m_stand->kill();
        QTest::qWait(1000);
        QVERIFY2(m_stand->start(), m_stand->said().constData());
        QVERIFY(isLocked("team/web"));
        QVERIFY(release(folder));
        QVERIFY(running->waitForFinished(60000));
        const QByteArray said = running->readAll();
        QVERIFY2(running->exitCode() == 0, said.constData());
        QVERIFY(!isLocked("team/web"));
        QCOMPARE(call(folder, {u"output"_s, u"-raw"_s, u"other"_s}, "cd", "team/web").out, u"x"_s);
        QCOMPARE(call(folder, {u"plan"_s, u"-detailed-exitcode"_s}, "cd", "team/web").exit, 0);
    }

    // A server that stays away longer than the tool tries: the apply stops, keeps its lock, and its state can be pushed.
    void aServerThatStaysAway()
    {
        const QString folder = root(u"root"_s, held, "cd", "team/web");
        const auto running = startApply(folder, "cd", "team/web");
        QVERIFY(isHeld(folder) && isLocked("team/web"));
        m_stand->kill();
        QVERIFY(release(folder));
        QVERIFY(running->waitForFinished(60000));
        QCOMPARE(running->exitCode(), 1);
        QVERIFY(m_stand->start());
        QVERIFY(isLocked("team/web"));
        QCOMPARE(m_stand->run({u"unlock"_s, u"team/web"_s}).exit, 0);
        QVERIFY(QFile::exists(folder + u"/errored.tfstate"_s));
        const Printed pushed = call(folder, {u"state"_s, u"push"_s, u"errored.tfstate"_s}, "cd", "team/web");
        QVERIFY2(pushed.exit == 0, qPrintable(pushed.all()));
        QCOMPARE(call(folder, {u"plan"_s, u"-detailed-exitcode"_s}, "cd", "team/web").exit, 0);
    }

    // Somebody takes the lock away from an apply that lives: nothing of it is written, and its state is not lost.
    void aLockThatWasTakenAway()
    {
        const QString folder = root(u"root"_s, held, "cd", "team/web");
        const auto running = startApply(folder, "cd", "team/web");
        QVERIFY(isHeld(folder) && isLocked("team/web"));
        QCOMPARE(m_stand->run({u"unlock"_s, u"team/web"_s}).exit, 0);
        QVERIFY(release(folder));
        QVERIFY(running->waitForFinished(60000));
        QCOMPARE(running->exitCode(), 1);
        QCOMPARE(m_stand->cd("GET", "team/web").status, 404);
        QVERIFY(fileBytes(folder + u"/errored.tfstate"_s).contains("terraform_data"));
    }

    // A long apply saves what it has from time to time; who is killed after that loses only the rest.
    void aLongApplyThatDies()
    {
        const QString folder = root(u"root"_s, quick("one", "x") + slow("two", 21) + slow("three", 60), "cd", "team/web");
        const auto running = startApply(folder, "cd", "team/web");
        QTRY_COMPARE_WITH_TIMEOUT(m_stand->cd("GET", "team/web").status, 200, 60000);
        running->kill();
        running->waitForFinished();
        const QByteArray state = m_stand->cd("GET", "team/web").body;
        QVERIFY(state.contains("\"one\"") && state.contains("\"two\""));
        QVERIFY(isLocked("team/web"));
    }

    // Over TLS, with a certificate of the client's own.
    void overTls()
    {
        const auto make = [this](const QStringList &more) {
            return runCommand(u"openssl"_s, QStringList{u"req"_s, u"-x509"_s, u"-newkey"_s, u"ec"_s, u"-pkeyopt"_s, u"ec_paramgen_curve:prime256v1"_s, u"-nodes"_s,
                                                        u"-days"_s, u"2"_s, u"-addext"_s, u"subjectAltName=IP:127.0.0.1"_s} + more, m_stand->file({})).exit;
        };
        if (make({u"-subj"_s, u"/CN=ca"_s, u"-keyout"_s, u"ca.key"_s, u"-out"_s, u"ca.pem"_s}) != 0)
            QSKIP("no openssl");
        for (const QString &name : {u"server"_s, u"client"_s})
            QCOMPARE(make({u"-subj"_s, u"/CN="_s + name, u"-CA"_s, u"ca.pem"_s, u"-CAkey"_s, u"ca.key"_s, u"-keyout"_s, name + u".key"_s, u"-out"_s, name + u".pem"_s}), 0);
        m_stand->stop();
        m_stand->configure({}, "  - {port: 0, certificate: server.pem, key: server.key, client_ca: ca.pem}\n");
        QVERIFY2(m_stand->start(), m_stand->said().constData());
        const QString folder = m_stand->file(u"root"_s);
        QVERIFY(writeBytes(folder + u"/main.tf"_s, backend + quick("web", "x")));
        QMap<QString, QString> variables = variablesFor("cd", "team/web");
        variables.insert(u"TF_HTTP_CLIENT_CA_CERTIFICATE_PEM"_s, QString::fromUtf8(fileBytes(m_stand->file(u"ca.pem"_s))));
        QVERIFY(runCommand(tool(), {u"init"_s}, folder, variables).exit != 0); // the server asks for a certificate
        variables.insert(u"TF_HTTP_CLIENT_CERTIFICATE_PEM"_s, QString::fromUtf8(fileBytes(m_stand->file(u"client.pem"_s))));
        variables.insert(u"TF_HTTP_CLIENT_PRIVATE_KEY_PEM"_s, QString::fromUtf8(fileBytes(m_stand->file(u"client.key"_s))));
        const Printed made = runCommand(tool(), {u"init"_s, u"-no-color"_s}, folder, variables);
        QVERIFY2(made.exit == 0, qPrintable(made.all()));
        QCOMPARE(runCommand(tool(), {u"apply"_s, u"-auto-approve"_s}, folder, variables).exit, 0);
        QVERIFY(QFile::exists(m_stand->stateFile("team/web")));
    }

    // Each deployer has its own states. One reads from another's only the document made for it.
    void twoDeployers()
    {
        const QByteArray hosting = "project1/example-hosting-provider";
        const QString provider = root(u"provider"_s, quick("ipv4", "192.0.2.7"), "cd", hosting);
        QCOMPARE(apply(provider, "cd", hosting).exit, 0);
        const Printed refused = call(provider, {u"plan"_s, u"-no-color"_s}, "operator", hosting);
        QCOMPARE(refused.exit, 1);
        CHECK_TEXT(refused.err.contains("invalid auth"_L1), qPrintable(refused.err));
        const QString early = m_stand->file(u"early"_s); // before the document is there, its readers stop
        QVERIFY(writeBytes(early + u"/main.tf"_s, "data \"terraform_remote_state\" \"hosting\" {\n  backend = \"http\"\n  config = {\n    address = \"" + m_stand->url().toString().toUtf8()
                                                      + "/state/" + hosting + "-addresses\"\n  }\n}\n"));
        QCOMPARE(call(early, {u"init"_s}, "operator", deployment).exit, 0);
        const Printed missing = call(early, {u"plan"_s, u"-no-color"_s}, "operator", deployment);
        CSIS_ENDS_WITH(missing, 1);
        CHECK_TEXT(missing.err.contains("Unable to find remote state"_L1), qPrintable(missing.all()));
        const QByteArray document = R"({"version":4,"terraform_version":"1.11.4","serial":1,"lineage":"3f1c8a52-0000-4000-8000-000000000009",)"
                                    R"("outputs":{"ipv4":{"value":"192.0.2.7","type":"string"}},"resources":[]})";
        QCOMPARE(m_stand->cd("POST", hosting + "-addresses", document).status, 200);

        const QByteArray address = m_stand->url().toString().toUtf8() + "/state/" + hosting + "-addresses";
        const QByteArray explicitly = "    username = \"operator\"\n    password = \"pass of operator\"\n";
        for (const QByteArray &credential : {explicitly, QByteArray()}) { // the second: from the environment
            const QByteArray content = "data \"terraform_remote_state\" \"hosting\" {\n  backend = \"http\"\n  config = {\n    address = \"" + address + "\"\n" + credential
                + "  }\n}\noutput \"seen\" {\n  value = data.terraform_remote_state.hosting.outputs.ipv4\n}\n";
            const QString graph = root(credential.isEmpty() ? u"environment"_s : u"explicit"_s, content, "operator", deployment);
            QVERIFY(!graph.isEmpty());
            const Printed made = apply(graph, "operator", deployment);
            QVERIFY2(made.exit == 0, qPrintable(made.all()));
            QCOMPARE(call(graph, {u"output"_s, u"-raw"_s, u"seen"_s}, "operator", deployment).out, u"192.0.2.7"_s);
        }
        QCOMPARE(m_stand->cd("GET", deployment).status, 403);
    }

    // From a file to the server and back; an old state by force, once somebody allowed it.
    void moves()
    {
        const QString folder = m_stand->file(u"moving"_s);
        QVERIFY(writeBytes(folder + u"/main.tf"_s, quick("web", "first")));
        QCOMPARE(call(folder, {u"init"_s}, "cd", "team/moved").exit, 0);
        QCOMPARE(apply(folder, "cd", "team/moved").exit, 0);
        const QByteArray old = fileBytes(folder + u"/terraform.tfstate"_s);
        QVERIFY(writeBytes(folder + u"/main.tf"_s, backend + quick("web", "second")));
        const Printed there = call(folder, {u"init"_s, u"-migrate-state"_s, u"-force-copy"_s}, "cd", "team/moved");
        QVERIFY2(there.exit == 0, qPrintable(there.all()));
        QCOMPARE(apply(folder, "cd", "team/moved").exit, 0);
        QCOMPARE(call(folder, {u"output"_s, u"-raw"_s, u"web"_s}, "cd", "team/moved").out, u"second"_s);

        QVERIFY(writeBytes(folder + u"/old.tfstate"_s, old));
        QCOMPARE(call(folder, {u"state"_s, u"push"_s, u"-force"_s, u"old.tfstate"_s}, "cd", "team/moved").exit, 1);
        QCOMPARE(m_stand->run({u"accept"_s, u"team/moved"_s}).exit, 0);
        const Printed pushed = call(folder, {u"state"_s, u"push"_s, u"-force"_s, u"old.tfstate"_s}, "cd", "team/moved");
        QVERIFY2(pushed.exit == 0, qPrintable(pushed.all()));
        QCOMPARE(call(folder, {u"output"_s, u"-raw"_s, u"web"_s}, "cd", "team/moved").out, u"first"_s);

        QVERIFY(QFile::remove(folder + u"/terraform.tfstate"_s));
        QVERIFY(writeBytes(folder + u"/main.tf"_s, quick("web", "first")));
        QCOMPARE(call(folder, {u"init"_s, u"-migrate-state"_s, u"-force-copy"_s}, "cd", "team/moved").exit, 0);
        QCOMPARE(call(folder, {u"plan"_s, u"-detailed-exitcode"_s}, "cd", "team/moved").exit, 0);
    }
};

CSIS_TEST_MAIN(StateTerraform)
#include "tst_terraform.moc"
