// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/selftest.h"

#include "core/base/text.h"
#include "core/gate/reviewedplans.h"
#include "core/model/singlefile.h"
#include "core/operations/verification.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapresources.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/discovery.h"
#include "workers/cloud/leftovers.h"
#include "workers/cloud/sharednetwork.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/process/aside.h"
#include "workers/process/bundle.h"
#include "workers/project/selftestprobes.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/tools/installer.h"
#include "workers/tools/providers.h"
#include "workers/tools/tool.h"
#include "workers/tools/variables.h"

#include <QDir>
#include <QElapsedTimer>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr auto selfTestProgressFile = "/self-test.json"_L1;
constexpr auto selfTestKeyFile = "/.csis/id_ed25519"_L1;
constexpr auto selfTestProgramFolder = "/.csis/bin"_L1;
constexpr auto lastTestingStep = "plan"_L1;
constexpr auto lastSelfTestStep = "leftovers"_L1;

model::AwsRuntime signInOf(const live::StarterValues &values)
{
    model::AwsRuntime runtime;
    runtime.credentials.profileName = values.profile;
    runtime.region = values.region;
    return runtime;
}

} // namespace

SelfTest::SelfTest(Options options, Printer print)
    : m_options(std::move(options)), m_print(std::move(print)),
      m_lock(m_options.folder + u"/self-test.lock"_s)
{
    m_lock.setStaleLockTime(0);
    m_process.setPatience(process::unlimitedPatience, process::unlimitedPatience);
    QObject::connect(&m_process, &process::Process::output, &m_process,
                     [this](process::Stream stream, const QString &text) {
                         // Standard output has only summaries for scripts.
                         if (stream == process::Stream::Out)
                             return;
                         m_print(text);
                         m_output += text;
                     });
}

Result<void> SelfTest::prepare()
{
    const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    if (Result<void> usable = tools::checkToolVariables(environment); !usable)
        return usable;
    if (!QDir(m_options.folder).isEmpty(QDir::AllEntries | QDir::NoDotAndDotDot | QDir::Hidden)) {
        const auto saved =
            operations::SelfTestProgress::decode(contentsOf(m_options.folder + selfTestProgressFile));
        if (!saved || saved->completed.contains(lastSelfTestStep))
            return failure(
                u"self-test.folder"_s,
                tr("%1 is not empty and holds no unfinished self-test. Choose another directory with --dir.")
                    .arg(m_options.folder));
        // Up to version 0.5, a test began with `bootstrap`, and ended by emptying the state bucket.
        if (const QStringList &steps = saved->started;
            steps.contains("bootstrap"_L1) && (!steps.contains("apply"_L1) || steps.contains("state"_L1)))
            return failure(u"self-test.folder"_s,
                           tr("%1 holds an unfinished test of version 0.5 or older. To remove what is left "
                              "of it, run `%2` in that directory.")
                               .arg(m_options.folder, plainCommandLine({u"bootstrap"_s, u"--remove"_s})));
        m_progress = *saved;
    } else if (m_options.profile.isEmpty()) {
        return failure(u"self-test.profile"_s, tr("Name the AWS profile with --profile."));
    } else {
        const auto values =
            cloud::discoverAccount(m_options.profile, m_options.region, m_options.vpc, environment);
        if (!values)
            return std::unexpected(values.error());
        m_progress.values = *values;
        m_progress.values.subnets.resize(1);
        m_progress.values.project =
            operations::SelfTestProject::namePrefix +
            QString::number(QRandomGenerator::system()->generate(), 16).rightJustified(8, u'0');
    }
    m_project = {m_progress.values, m_options.instanceType};
    const QProcessEnvironment settings = cloud::withProfileSettings(signInOf(m_progress.values), environment);
    const QString host = QUrl(cloud::configuredEndpoint(u"ec2"_s, settings)).host();
    m_isEmulated = !host.isEmpty() && !host.contains(".amazonaws."_L1) && !host.endsWith(".aws"_L1);
    return {};
}

Result<QString> SelfTest::networkWarning() const
{
    const live::StarterValues &values = m_progress.values;
    if (values.hasInternetGateway) // the test then creates no endpoint
        return QString();
    return client().and_then([&](const cloud::AwsClient &aws) {
        return cloud::networkOfSubnet(aws, values.subnets.first().id)
            .and_then([&](const cloud::SubnetNetwork &network) {
                return cloud::sharedNetworkOf(aws, network, values.project);
            })
            .transform([](const QMap<QString, QString> &shared) { return shared.values().join(u' '); });
    });
}

Result<void> SelfTest::createProject()
{
    const auto tofu = tools::findTool(u"tofu"_s, tools::toolEnvironment());
    m_progress.facts = {
        u"cs-image-system " CSIS_VERSION
        " on %1, %2"_s.arg(QSysInfo::prettyProductName(), QSysInfo::currentCpuArchitecture()),
        u"OpenTofu "_s + (tofu ? tofu->version : u"was installed by the test"_s),
        u"%1 in %2, started %3"_s.arg(m_options.instanceType, m_progress.values.region, recordTime())};
    if (m_isEmulated)
        m_progress.facts.append(
            u"A custom endpoint answered instead of AWS, so the results are simulated."_s);
    // The schedule must not act before its own step.
    m_project.stopTime = QDateTime::currentDateTimeUtc().time().addSecs(-60 * 60);
    const auto keepTemplate = [this](const QString &path, const QByteArray &bytes) -> Result<QByteArray> {
        if (path == model::singleFile)
            m_template = bytes;
        return bytes;
    };
    return files::dataFolder()
        .and_then([&](const QString &data) {
            return files::copyTemplate(data, operations::SelfTestProject::templateName, m_options.folder,
                                       false, keepTemplate);
        })
        .and_then([this](const QStringList &) {
            QDir(m_options.folder).mkpath(u".csis"_s);
            m_project.values.publicKeys = {createTestKey(m_options.folder + selfTestKeyFile)};
            return writeProject();
        });
}

Result<void> SelfTest::writeProject() const
{
    return m_project.file(m_template).and_then([this](const QByteArray &bytes) {
        return files::replaceFile(m_options.folder + u'/' + model::singleFile, bytes);
    });
}

CommandAnswer SelfTest::run()
{
    if (!QDir().mkpath(m_options.folder) || !m_lock.tryLock())
        return refusal(
            tr("self-test: cannot lock %1. Another self-test is running, or the directory is not writable.")
                .arg(m_options.folder));
    if (!resumes()) {
        if (const Result<void> created = createProject(); !created)
            return refusal(u"self-test: "_s + created.error().message);
        test();
    }
    return finish(cleanUp());
}

void SelfTest::stop()
{
    m_isStopped = true;
    if (m_process.isRunning())
        m_process.stop();
}

// A step runs unless it depends on one that has failed, so that one paid run reveals every fault.
void SelfTest::test()
{
    const auto runs = [this](const QStringList &arguments) {
        return [=, this] { return command(arguments); };
    };
    const auto testInstances = [this] {
        testInstance(m_project.values.project, u"Amazon Linux"_s);
        testInstance(m_project.ubuntuInstance(), u"Ubuntu"_s);
    };
    step(u"prices"_s, u"Fetch the prices"_s,
         [this] { return untestedIfEmulated(command({u"cost"_s, u"--refresh"_s})); });
    step(u"apply"_s, u"Prepare the account, and create the storages and the instances"_s,
         runs({u"apply"_s, u"--yes"_s, u"--no-wait"_s}));
    const bool hasVolume =
        readRecords(m_options.folder, nullptr, Target::Cloud).state.storageState.contains(m_project.volume());
    const bool hasInstance = !instanceId(m_project.values.project).isEmpty();
    stepIf(hasVolume, u"validate"_s, u"Validate against the account"_s,
           runs({u"validate"_s, u"--account"_s, u"--refresh"_s}));
    testInstances();
    stepIf(hasVolume, u"backup"_s, u"Check the backup policy"_s, runs({u"status"_s, u"--all"_s}));
    stepIf(hasVolume, u"snapshot"_s, u"Take a snapshot"_s,
           runs({u"snapshot"_s, u"create"_s, m_project.volume()}));
    m_project.isUpdated = true;
    stepIf(hasInstance, u"update"_s, u"Add a user and grow the volume"_s, [this] { return applyChanges(); });
    testInstances();
    stepIf(hasInstance, u"schedule"_s, u"Stop the instance by its schedule"_s,
           [this] { return awaitScheduledStop(); });
    stepIf(hasSucceeded(u"update"_s), lastTestingStep, u"Plan again, without changes"_s,
           [this] { return planAgain(); });
}

void SelfTest::testInstance(const QString &instance, const QString &system)
{
    const QString login = u"login "_s + system;
    const QString name = m_project.isUpdated ? system + u", updated"_s : system;
    const bool isDeclared = instance == m_project.values.project || m_project.hasUbuntu();
    const bool exists = !instanceId(instance).isEmpty();
    if (!isDeclared) {
        step(login, system,
             [] { return failure(untestedError, tr("the subnet has no route to the internet")); });
        return;
    }
    stepIf(exists, u"verify "_s + name, name + u": Verify the instance"_s, [&] { return verify(instance); });
    if (!m_project.isUpdated)
        stepIf(exists, login, system + u": Log in with SSH"_s, [&] {
            return untestedIfEmulated(
                runOn(instance, uR"sh(test "$(id -un)" = )sh"_s + operations::SelfTestProject::user));
        });
    for (const operations::SelfTestCheck &check : m_project.checks(instance))
        stepIf(hasSucceeded(login), check.id + u' ' + name, name + u": "_s + check.title,
               [&] { return runOn(instance, check.command); });
}

bool SelfTest::cleanUp()
{
    const bool isRemoved =
        !m_progress.started.contains("apply"_L1) ||
        (step(u"destroy"_s, u"Delete everything"_s, [this] { return destroy(); }) &&
         step(u"final snapshots"_s, u"Delete the snapshots"_s, [this] { return deleteSnapshots(); }));
    return isRemoved &&
           step(lastSelfTestStep, u"Check that nothing is left"_s, [this] { return checkNothingIsLeft(); });
}

// `destroy` needs the state bucket. Without that, the apply can have created only roles and endpoints.
Result<void> SelfTest::destroy()
{
    const Result<QString> key = process::aside([this] {
        return client().and_then([this](const cloud::AwsClient &aws) {
            return cloud::otherKeyIn(aws, m_project.stateBucket(), {});
        });
    });
    return !key && key.error().code == "NoSuchBucket"_L1
               ? command({u"bootstrap"_s, u"--remove"_s, u"--yes"_s})
               : command({u"destroy"_s, u"--yes"_s, u"--delete-state"_s});
}

bool SelfTest::stepIf(bool isPossible, const QString &id, const QString &title, const Work &work)
{
    return step(
        id, title, isPossible ? work : []() -> Result<void> {
            return failure(untestedError, tr("it depends on a step that did not succeed"));
        });
}

QString SelfTest::instanceId(const QString &instance) const
{
    return meta::instanceId(readRecords(m_options.folder, nullptr, Target::Cloud).state, instance);
}

bool SelfTest::step(const QString &id, const QString &title, const Work &work)
{
    constexpr int reportedLines = 60;
    if (m_progress.completed.contains(id))
        return true;
    if (m_isStopped)
        return false;
    m_print(u"\n== %1\n"_s.arg(title));
    m_output.clear();
    m_progress.started.append(id);
    // This entry stays if the program is killed.
    const qsizetype index = m_progress.results.size();
    m_progress.results.append({.title = title, .simulated = m_isEmulated, .detail = u"interrupted"_s});
    QElapsedTimer clock;
    clock.start();
    const Result<void> done = save().and_then(work);
    operations::SelfTestResult &result = m_progress.results[index];
    result.ok = done.has_value();
    result.isUntested = !done && done.error().id == untestedError;
    result.seconds = int(clock.elapsed() / 1000);
    result.detail = done ? QString() : done.error().message;
    if (result.isUntested)
        m_print(tr("Untested: %1").arg(result.detail) + u'\n');
    if (done)
        m_succeeded.append(id);
    const bool continues = done || result.isUntested;
    if (continues) {
        m_progress.completed.append(id);
    } else {
        static const QRegularExpression colors(u"\x1b\\[[0-9;]*m"_s);
        const QStringList lines = m_output.remove(colors).split(u'\n');
        result.output = lines.last(std::min<qsizetype>(lines.size(), reportedLines)).join(u'\n');
        m_print(done.error().message + u'\n');
    }
    return save() && continues;
}

Result<void> SelfTest::command(const QStringList &arguments)
{
    std::optional<process::Outcome> outcome;
    QEventLoop loop;
    QObject::connect(&m_process, &process::Process::finished, &loop, [&](const process::Outcome &ended) {
        outcome = ended;
        loop.quit();
    });
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    if (arguments.first() == "connect"_L1)
        process::prependPath(environment, m_options.folder + selfTestProgramFolder);
    m_process.start({process::ownProgram(),
                     QStringList{u"--root-dir"_s, m_options.folder, u"--target"_s, u"cloud"_s} + arguments,
                     m_options.folder, environment});
    if (!outcome)
        loop.exec();
    if (outcome->ok())
        return {};
    return failure(u"self-test.command"_s,
                   m_isStopped
                       ? tr("interrupted")
                       : tr("`%1` exited with code %2 %3")
                             .arg(arguments.join(u' '), QString::number(outcome->exitCode), outcome->message)
                             .trimmed());
}

Result<void> SelfTest::untestedIfEmulated(const Result<void> &result) const
{
    return result.transform_error([this](const Error &error) {
        return m_isEmulated && !m_isStopped ? Error{untestedError, error.message} : error;
    });
}

Result<void> SelfTest::applyChanges()
{
    return writeProject().and_then([this] { return command({u"apply"_s, u"--yes"_s}); });
}

Result<void> SelfTest::runOn(const QString &instance, const QString &script)
{
    return prepareUnattendedSsh(m_options.folder + selfTestProgramFolder).and_then([&] {
        return command({u"connect"_s, instance, u"--user"_s, operations::SelfTestProject::user,
                        u"--identity"_s, m_options.folder + selfTestKeyFile, u"--command"_s,
                        u"timeout 120 sh -c "_s + shellQuote(script)});
    });
}

Result<void> SelfTest::awaitScheduledStop()
{
    using namespace std::chrono_literals;
    const QDateTime due = QDateTime::currentDateTimeUtc().addDuration(5min);
    m_project.stopTime = due.time();
    if (Result<void> applied = applyChanges(); !applied)
        return applied;
    m_print(tr("Waiting for the stop at %1 UTC.").arg(due.time().toString(u"HH:mm")) + u'\n');
    while (!m_isStopped) {
        const Result<bool> isDown = process::aside([this] {
            return client().and_then([this](const cloud::AwsClient &aws) {
                return isInstanceStopped(aws, m_progress.values.project);
            });
        });
        if (!isDown || *isDown)
            return isDown.transform([](bool) {});
        if (m_isEmulated || QDateTime::currentDateTimeUtc() > due.addDuration(5min))
            return untestedIfEmulated(failure(u"self-test.schedule"_s, tr("the instance did not stop")));
        QEventLoop pause;
        QTimer::singleShot(5s, &pause, &QEventLoop::quit);
        pause.exec();
    }
    return failure(u"self-test.command"_s, tr("interrupted"));
}

Result<void> SelfTest::verify(const QString &instance)
{
    Result<void> verified = command(
        {u"verify"_s, u"instance"_s, instance, u"--timeout"_s, QString::number(m_options.verifySeconds)});
    const yaml::Record last =
        operations::lastVerification(readRecords(m_options.folder, nullptr, Target::Cloud).state, instance);
    for (const yaml::Record &check : last[u"checks"_s].list()) {
        m_progress.results.append({u"Check: "_s + check[u"name"_s].text(), check[u"ok"_s].boolean(),
                                   last[u"simulated"_s].boolean(), 0, check[u"detail"_s].text()});
        const operations::SelfTestResult &added = m_progress.results.last();
        m_print(
            u"%1: %2%3\n"_s.arg(added.title, added.detail, added.simulated ? tr(" (simulated)") : QString()));
    }
    // `verify` skips a stopped instance.
    if (verified && last.isNull())
        return failure(u"self-test.unverified"_s, tr("the instance is not running, so nothing was checked"));
    return verified;
}

Result<void> SelfTest::planAgain()
{
    const QString file = m_options.folder + u"/.csis/second-plan.json"_s;
    return command({u"plan"_s, u"--out"_s, file})
        .and_then([&] { return gate::ReviewedPlans::decode(contentsOf(file)); })
        .and_then([](const gate::ReviewedPlans &plans) -> Result<void> {
            QStringList changed;
            for (const gate::PlanTerms &terms : plans.roots)
                changed += terms.keys();
            if (changed.isEmpty())
                return {};
            return failure(u"self-test.changes"_s,
                           tr("the second plan changes %1").arg(changed.join(u", "_s)));
        });
}

Result<void> SelfTest::deleteSnapshots()
{
    return process::aside([this] {
               return client().and_then([this](const cloud::AwsClient &aws) {
                   return testSnapshots(aws, m_progress.values.project);
               });
           })
        .and_then([this](const QStringList &ids) {
            return ids.isEmpty() ? Result<void>()
                                 : command(QStringList{u"snapshot"_s, u"delete"_s, u"--yes"_s} + ids);
        });
}

Result<cloud::AwsClient> SelfTest::client() const
{
    Result<cloud::AwsClient> aws =
        cloud::clientOf(signInOf(m_progress.values), QProcessEnvironment::systemEnvironment());
    const auto caller = aws.and_then([](const cloud::AwsClient &one) { return one.callerIdentity(); });
    if (!caller)
        return std::unexpected(caller.error());
    if (caller->account != m_progress.values.account)
        return failure(u"account.wrong"_s,
                       tr("The profile now signs in to another account than the test used."));
    return aws;
}

Result<void> SelfTest::checkNothingIsLeft() const
{
    const auto isOurs = [this](const QString &, const live::AwsTags &tags) {
        return tags.values().join(u' ').contains(m_progress.values.project);
    };
    const cloud::LeftoverQuery query{
        isOurs, {m_project.dataBucket(), m_project.stateBucket()}, m_project.roles(), {m_project.role()}};
    return process::aside([&] {
               return client().transform([&](const cloud::AwsClient &aws) {
                   cloud::AccountView account(aws);
                   return cloud::findLeftovers(account, query);
               });
           })
        .and_then([](const cloud::Leftovers &found) -> Result<void> {
            if (!found.problems.isEmpty())
                return failure(u"self-test.leftovers"_s, found.problems.first());
            QStringList left;
            for (const cloud::Leftover &one : found.resources)
                left.append(one.id);
            if (left.isEmpty())
                return {};
            return failure(u"self-test.leftovers"_s,
                           tr("These are in no state, so delete them yourself: %1").arg(left.join(u", "_s)));
        });
}

Result<void> SelfTest::save() const
{
    return files::replaceFile(m_options.folder + selfTestProgressFile, m_progress.encode(), {.mode = 0600});
}

CommandAnswer SelfTest::finish(bool isClean)
{
    const bool passed = m_progress.hasPassed(lastTestingStep);
    const bool simulated = std::ranges::any_of(m_progress.results, &operations::SelfTestResult::simulated);
    const auto untested = std::ranges::count_if(m_progress.results, &operations::SelfTestResult::isUntested);
    const QString summary =
        (!passed     ? tr("The self-test FAILED.")
         : simulated ? tr("The self-test passed, but it was simulated and says nothing about AWS.")
                     : tr("The self-test passed.")) +
        (untested > 0 ? u' ' + tr("Steps that could not be tested: %1.").arg(untested) : QString()) + u' ' +
        (isClean ? tr("Everything that it created was removed.")
                 : tr("The cleanup is NOT complete, and AWS bills for what is left. Run the same command "
                      "again to resume it."));
    QMap<QString, QString> privateTexts{{m_options.folder, u"DIRECTORY"_s},
                                        {QDir::homePath(), u"HOME"_s},
                                        {m_progress.values.profile, u"PROFILE"_s},
                                        {qEnvironmentVariable("USER"), u"USER"_s},
                                        {QSysInfo::machineHostName(), u"HOST"_s}};
    for (const char *variable :
         {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "HTTPS_PROXY", "https_proxy"})
        privateTexts.insert(qEnvironmentVariable(variable), QLatin1StringView(variable));
    const QString path = m_options.folder + u"/report.md"_s;
    const Result<void> written = files::replaceFile(path, m_progress.report(summary, privateTexts).toUtf8());
    if (!written)
        return {1, {summary}, {written.error().message}};
    return {passed && isClean ? 0 : 1, {summary, tr("Report: %1").arg(path)}, {}};
}

} // namespace csis::runs
