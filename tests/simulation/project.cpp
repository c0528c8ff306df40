// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/project.h"

#include "app/cli/rundriver.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/runs/answers.h"

#include <fcntl.h>
#include <QScopedValueRollback>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::test {
namespace {

// A run starts its own program for the gate and the side effects. That is the test here, which hands over to
// the CLI.
[[gnu::constructor]] void handOverToCli(int /*argc*/, char **argv)
{
    if (const char *program = std::getenv("CSIS_PROGRAM"); program && std::getenv(SimulatedAccount::variable))
        execv(program, argv);
}

void setEnvironment(const QProcessEnvironment &environment)
{
    for (const QString &name : QProcessEnvironment::systemEnvironment().keys()) {
        if (!environment.contains(name) &&
            !name.startsWith(u"QTEST_")) // Qt Test's watchdog reads its limit at any time
            qunsetenv(qPrintable(name));
    }
    for (const QString &name : environment.keys())
        qputenv(qPrintable(name), environment.value(name).toLocal8Bit());
}

} // namespace

SimulatedProject::SimulatedProject(const QByteArray &yaml)
{
    QProcessEnvironment simulated = m_original;
    for (const QString &name : simulated.keys().filter(QRegularExpression(u"^(AWS_|TF_|CSIS_PROVIDER_)"_s)))
        simulated.remove(name);
    const QMap<QString, QString> variables{
        {u"PATH"_s, QFileInfo(environment("CSIS_SIMULATED_TOFU")).path() + u':' + environment("PATH")},
        {QLatin1StringView(SimulatedAccount::variable), m_folder.filePath(u"account.json"_s)},
        {u"TERM"_s, u"dumb"_s},
        {u"HOME"_s, m_folder.path()},
        {u"XDG_CACHE_HOME"_s, m_folder.path()},
        {u"AWS_ENDPOINT_URL"_s, m_aws.url()},
        {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s},
        {u"CSIS_DATA_DIR"_s, sourceDir()},
        {u"CSIS_NO_DOWNLOAD"_s, u"1"_s},
        {u"CSIS_PROVIDER_REUSE"_s, u"off"_s},
        {u"CSIS_REPORT_WAIT"_s, u"0"_s}};
    for (const auto &[name, value] : variables.asKeyValueRange())
        simulated.insert(name, value);
    setEnvironment(simulated);
    request.root = m_folder.filePath(u"project"_s);
    request.lifecycles = {lifecycle::Lifecycle::Identity, lifecycle::Lifecycle::Storage,
                          lifecycle::Lifecycle::InstanceImage};
    request.skipsReadiness = true;
    const QByteArray keys = "aws_access_key_id = no-key\naws_secret_access_key = no-secret\n";
    QVERIFY(
        writeBytes(m_folder.filePath(u".aws/credentials"_s), "[default]\n" + keys + "[quickstart]\n" + keys));
    QVERIFY(yaml.isEmpty() || writeBytes(path(), yaml));
}

SimulatedProject::~SimulatedProject()
{
    setEnvironment(m_original);
}

void SimulatedProject::edit(const QByteArray &before, const QByteArray &after, const QString &file) const
{
    QVERIFY2(test::edit(path(file), before, after), before.constData());
}

Printed SimulatedProject::command(const char *words) const
{
    return runProgram(QString::fromUtf8(words).split(u' '), request.root);
}

rules::Verdict SimulatedProject::validate() const
{
    return rules::Judge().judge(*config::readTree(files::DiskFiles(), request.root, {}), {},
                                {.lifecycles = request.lifecycles});
}

SimulatedRun SimulatedProject::run(events::RunMode mode) const
{
    const Clock::Instant started = files::SystemClock().now();
    const Result<runs::LoadedTree> tree =
        runs::loadTree({request.root, request.overlays, request.undeclare}, started);
    std::array<int, 2> keyboard{};
    if (!tree || pipe2(keyboard.data(), O_CLOEXEC) != 0)
        return {};
    const auto closePipe = qScopeGuard([&] { std::ranges::for_each(keyboard, close); });
    runs::RunRequest asked = request;
    asked.mode = mode;
    asked.approval = asked.applies() ? events::Approval::Ask : events::Approval::Unattended;
    SimulatedRun result;
    QMutex printing; // workers report from their own threads
    const auto print = [&](const QByteArray &bytes) {
        const QMutexLocker lock(&printing);
        result.err += QString::fromUtf8(bytes);
    };
    const QScopedValueRollback terminal(
        cli::Streams::current(),
        cli::Streams{.capture = print, .input = keyboard[0], .isTyped = true, .isTerminal = true});
    cli::RunConsole console;
    cli::RunDriver driver(console, {}, {.applyArguments = {u"apply"_s}});
    console.events.add([&](const events::Event &event) {
        result.events.append(event);
        if (event.as<events::Ask>() && !console.answers.approvesNext()) {
            result.questions.append(driver.review());
            QCOMPARE(write(keyboard[1], approves ? "yes\n" : "no \n", 4), 4);
        }
        if (onEvent)
            onEvent(event, driver.engine());
    });
    result.exit = driver.run(asked, *tree, started);
    result.error = driver.engine().summary().error;
    result.err += result.error;
    result.review = driver.review();
    return result;
}

QByteArray labProject()
{
    return R"(defaults: 2
id: lab
region: us-east-2
users:
  - {name: owner, admin: true, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG]}
  - {name: member, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBBBBBBBBBBBBBBBBBBBtxDJHRPDui7bWMs6y1zeIJpG]}
storages:
  - {name: data, size: 500 GiB, backup: true}
  - {name: shared, type: efs}
instances:
  - {name: web, image: ubuntu-24.04, packages: [git], storages: [shared]}
  - {name: gpu, image: gpu, machine_type: g5.xlarge, users: [member], idle_stop: 1h, storages: [data, shared]}
)";
}

} // namespace csis::test
