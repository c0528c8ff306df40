// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/verification.h"

#include "core/base/names.h"
#include "core/operations/liveupdate.h"
#include "core/operations/verification.h"
#include "workers/cloud/instancecommand.h"
#include "workers/files/system.h"
#include "workers/instances/images.h"
#include "workers/instances/instanceupdater.h"
#include "workers/runs/recordstore.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QElapsedTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr int questionSeconds = 120;
constexpr std::chrono::milliseconds betweenQuestions{5000};

/// What a machine said last, until its launch script was through or the time was.
struct Heard {
    QString output;
    int seconds = 0;
    QString status; ///< of the last command that SSM accepted
    QString errors;
    operations::LiveUpdate::Outcome outcome;
};

// A machine that was just launched has no agent yet, and its script takes its time.
Result<Heard> hear(const cloud::AwsClient &client, const live::Machine &machine, const operations::Expectation &expectation,
                   const operations::LiveUpdate &report, const VerifyRequest &request)
{
    Heard heard;
    QElapsedTimer clock;
    clock.start();
    for (;;) {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const auto script = [&](const QDateTime &deadline) { return operations::verificationScript(expectation) + u"echo\n"_s + report.script(now, deadline); };
        // --timeout limits the wait for the agent too.
        const Result<live::Invocation> answer = cloud::runOnInstance(
            client, {request.instance, machine.id, script, questionSeconds, u"verify "_s + request.instance, {}, std::chrono::seconds(0)});
        if (!answer && answer.error().id != "machine.unreachable"_L1)
            return std::unexpected(answer.error());
        if (answer)
            heard.status = answer->status;
        if (answer && !answer->out.isEmpty()) {
            heard.output = answer->out;
            heard.errors = answer->err;
            heard.outcome = report.outcome(answer->out, now);
        }
        const bool hasEnded = heard.outcome.hasReport && heard.outcome.contents.report.hasUserdataFailed();
        const qint64 left = qint64(request.timeout) * 1000 - clock.elapsed();
        heard.seconds = int(clock.elapsed() / 1000);
        if (operations::hasLaunched(heard.output) || hasEnded || left <= 0)
            return heard;
        client.pause(std::min<std::chrono::milliseconds>(betweenQuestions, std::chrono::milliseconds(left)));
    }
}

QString whyUnheard(const Heard &heard, const QString &instance)
{
    if (!heard.status.isEmpty())
        return u"SSM reports %1 for the command, with no output"_s.arg(heard.status);
    return u"it never connected within %1s; the instance needs a role that allows SSM, and a route to SSM through NAT or VPC endpoints "
           "with private DNS (see `bootstrap --plan` and `validate --account`); after fixing either, `reboot %2` wakes the agent"_s.arg(QString::number(heard.seconds), instance);
}

void addReport(operations::Verification &verification, const operations::Expectation &expectation, const Heard &heard)
{
    verification.evidence.removeIf([](const QString &line) { return line.startsWith(operations::reportPrefix); });
    for (const QString &mount : expectation.mounts)
        verification.evidence.append(u"csis-mount: %1 %2mounted"_s.arg(mount, heard.outcome.mountPoints.contains(mount) ? QString() : u"NOT "_s));
    const QStringList &problems = heard.outcome.contents.report.problems;
    if (!heard.outcome.hasReport)
        verification.checks.append({u"report"_s, false, heard.outcome.awaited.value(0, u"there is none: "_s + heard.errors.simplified().right(300))});
    else if (verification.ok() && !problems.isEmpty())
        verification.checks.append({u"report"_s, false, problems.join(u"; "_s)});
}

void hideOpened(operations::Verification &verification, const secrets::Opened *opened)
{
    if (!opened)
        return;
    for (operations::Check &check : verification.checks)
        check.detail = opened->conceal(check.detail);
    for (QString &line : verification.evidence)
        line = opened->conceal(line);
}

Result<void> recordVerification(const TreeOptions &tree, const operations::Verification &verification)
{
    const Result<RecordStore> store = RecordStore::take(tree.root, tree.target);
    if (!store)
        return std::unexpected(store.error());
    const meta::MetaState state = store->read().state;
    RecordStore::Written written = store->write(QString(meta::file::verifications), operations::withVerification(state, verification));
    if (written.refused.isEmpty() && verification.hasTests)
        written = store->write(QString(meta::file::imageTests), operations::withImageTest(state, verification));
    return written.refused.isEmpty() ? Result<void>() : failure(u"records.refused"_s, written.refused);
}

} // namespace

CommandAnswer verifyInstance(const VerifyRequest &request, const QProcessEnvironment &environment)
{
    const Clock::Instant started = files::SystemClock().now();
    Result<LoadedTree> tree = loadTree(request.tree, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const config::Configuration &configuration = *tree->configuration;
    const Result<MachineAccess> access = environmentForTarget(*tree, environment).and_then([&](const QProcessEnvironment &target) {
        return accessTo(u"verify"_s, configuration, request.instance, target);
    });
    if (!access)
        return refusal(access.error());
    const model::Instance &instance = *access->instance;
    const Result<live::Machine> machine = access->machine(tree->meta);
    if (!machine)
        return refusal(u"verify %1: %2"_s.arg(instance.name, machine.error().message));
    if (machine->state.startsWith("stop"_L1))
        return {0, {}, {tr("verify %1: SKIPPED -- the instance is stopped; nothing is recorded").arg(instance.name)}, {}, {}, u"skipped"_s};

    operations::Expectation expectation = operations::expectationOf(configuration, tree->meta, instance, request.expectBuild);
    if (expectation.build.isEmpty())
        expectation.build = expectedImage(*access, *tree, machine->image);
    lifecycle::InstanceUpdates updates(configuration, tree->meta);
    const meta::InstanceContents known = updates.known(instance.name, machine->id).value_or(meta::InstanceContents{.instance = machine->id});
    // An empty record must not take the place of what the launch script would tell.
    const bool canRecord = !instance.ephemeral && !updates.needsLaunchScript(instance, machine->id)
        && meta::Resources(tree->meta).find(instance.kind, instance.name).id == machine->id;
    const aws::InstanceView view = aws::viewOf({.configuration = configuration, .meta = tree->meta}, instance, *access->runtime);
    const Result<Heard> heard =
        hear(access->client, *machine, expectation, {operations::LiveUpdate::Action::Report, configuration, tree->meta, view, known}, request);
    if (!heard)
        return refusal(u"verify %1: %2"_s.arg(instance.name, heard.error().message));
    operations::Verification verification;
    verification.instance = instance.name;
    verification.runtime = access->runtime->name;
    verification.image = instance.image;
    verification.build = machine->image;
    verification.run = environment.value(QString(runVariable), runId(started));
    verification.ephemeral = instance.ephemeral;
    verification.time = recordTime();
    verification.simulated = tree->target == Target::Sandbox || operations::isSimulated(heard->output);
    verification.checks = heard->output.isEmpty() ? operations::unreachedChecks(expectation, whyUnheard(*heard, request.instance), machine->image)
                                                  : operations::judge(expectation, heard->output, heard->outcome.mountPoints, machine->image, heard->seconds);
    verification.evidence = heard->output.split(u'\n', Qt::SkipEmptyParts);
    verification.hasTests = !expectation.tests.isEmpty() && !heard->output.isEmpty();
    if (!heard->output.isEmpty())
        addReport(verification, expectation, *heard);
    hideOpened(verification, configuration.opened.get());
    if (const auto recorded = recordVerification(request.tree, verification); !recorded)
        return refusal(u"verify %1: %2"_s.arg(instance.name, recorded.error().message));

    const meta::InstanceContents &contents = heard->outcome.contents;
    meta::InstanceReport report = contents.report;
    const lifecycle::PendingUpdate pending = updates.compare(view, contents);
    report.confirmed &= pending.isEmpty();
    if (const auto recorded = canRecord && heard->outcome.hasReport ? recordContents(*tree, instance.name, contents) : Result<void>(); !recorded)
        return refusal(u"verify %1: %2"_s.arg(instance.name, recorded.error().message));

    CommandAnswer answer;
    answer.outcome = !verification.ok() ? u"failed"_s : verification.simulated ? u"simulated"_s : u"passed"_s;
    if (verification.simulated)
        answer.out.append(tr("%1: these checks are simulated; the sandbox boots no instance").arg(instance.name));
    for (const operations::Check &check : std::as_const(verification.checks))
        answer.out.append(u"%1: %2: %3 (%4)"_s.arg(instance.name, check.name, check.ok ? u"ok"_s : u"FAILED"_s, check.detail));
    for (const QString &line : heard->outcome.hasReport && !verification.simulated ? report.lines() : QStringList())
        answer.out.append(instance.name + u": "_s + line);
    if (!pending.revoked.isEmpty())
        answer.err.append(lifecycle::InstanceUpdates::describe(pending));
    if (!verification.ok()) {
        answer.err.append(u"instance %1 failed verification: %2"_s.arg(instance.name, verification.faults()));
        answer.advice.sentence = answer.err.join(u'\n');
        answer.exit = request.recordOnly ? 0 : 1;
    }
    return answer;
}

CommandAnswer assertVerified(const TreeOptions &options, const QString &name)
{
    const meta::Read records = readRecords(options.root, nullptr, options.target);
    if (hasErrors(records.diagnostics))
        return refusal(u"verify: "_s + records.diagnostics.first().message);
    const yaml::Record last = operations::lastVerification(records.state, name);
    if (last.isNull())
        return refusal(tr("verify: no verification of instance '%1' is recorded").arg(name));
    if (!last[u"ok"_s].boolean())
        return refusal(u"instance %1 failed verification: %2"_s.arg(name, operations::recordedFaults(last)));
    if (const QString why = operations::whyOutdated(records.state, name, last); !why.isEmpty())
        return refusal(u"verify: "_s + why);
    if (last[u"simulated"_s].boolean())
        return {0, {tr("instance %1 passed a simulated verification at %2").arg(name, last[u"time"_s].text())}, {}};
    return {0, {tr("instance %1 was verified at %2").arg(name, last[u"time"_s].text())}, {}};
}

} // namespace csis::runs
