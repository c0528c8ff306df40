// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/observe.h"

#include "core/base/remedies.h"
#include "core/config/examplekeys.h"
#include "core/lifecycle/projectchanges.h"
#include "workers/pipeline/accountreadiness.h"
#include "workers/pipeline/catchup.h"
#include "workers/pipeline/earlyquestions.h"
#include "workers/pipeline/estateowner.h"
#include "workers/pipeline/modulecopy.h"
#include "workers/pipeline/namesakes.h"
#include "workers/pipeline/preflight.h"
#include "workers/pipeline/privatestates.h"
#include "workers/pipeline/signin.h"
#include "workers/runs/sandboxrecords.h"
#include "workers/runs/say.h"
#include "workers/tools/installer.h"
#include "workers/tools/variables.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Returns the line that describes the target, or nothing if the run has ended.
std::optional<QString> connectTarget(Checkout &checkout)
{
    RunSession &session = checkout.session;
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment());
        !usable && checkout.request.plans()) {
        session.report(usable.error());
        return std::nullopt;
    }
    const Result<void> installed =
        checkout.request.noTool
            ? Result<void>()
            : tools::installOpenTofuIfNeeded(*checkout.tree().configuration).transform([](auto...) {});
    if (installed && !session.goesOn())
        return std::nullopt;
    const Result<QString> target = installed.and_then([&] { return checkout.connect(); });
    if (!target)
        session.fail(target.error());
    return target && session.goesOn() ? std::optional(*target) : std::nullopt;
}

void describeTarget(const Checkout &checkout, const QString &target)
{
    checkout.session.console.say(checkout.request.isDryRun() ? target + u"; "_s + tr("dry run, not contacted")
                                                             : target);
    if (!findSandboxRecords(checkout.request.root).sandbox.isEmpty())
        checkout.session.warn(
            Notice::OldSandboxRecords,
            offering({tr("The meta-state has records that sandbox runs of an older version wrote."),
                      {Remedies::moveSandboxRecords()}}),
            {.advice = {{}, {Remedies::moveSandboxRecords()}}});
}

// Blocks a run whose `id` or `region` is not that of the recorded resources.
StageResult checkProject(const Checkout &checkout)
{
    const auto changes = lifecycle::projectChanges(checkout.emitted(), checkout.meta());
    return changes.isEmpty() ? StageResult::Done : checkout.blockOrWarn(changes.first().block);
}

// The keys of the templates must not reach an instance in AWS.
StageResult checkExampleKeys(const Checkout &checkout)
{
    const Result<void> checked = config::rejectExampleKeys(checkout.emitted());
    if (checked)
        return StageResult::Done;
    // A plan of deployed instances can still show what removing the keys does.
    if (checkout.request.applies() ||
        std::ranges::none_of(checkout.meta().launchParams, &meta::LaunchParameters::launched))
        return checkout.session.report(checked.error());
    checkout.session.warn(Notice::WouldBlock, checked.error().message);
    return StageResult::Done;
}

StageResult surveyAccount(const Checkout &checkout, const AccountSurvey::Options &options, Observation &seen)
{
    seen.survey = std::make_shared<AccountSurvey>(checkout, checkout.request.onlyRuntime, options);
    const Result<void> read = seen.survey->read();
    seen.lacksStateBucket = seen.survey->lacksStateBucket();
    return read ? StageResult::Done : checkout.session.fail(read.error());
}

bool catchUpWithTeam(Checkout &checkout, OpenBackends backends, Observation &seen)
{
    const RunSession &session = checkout.session;
    seen.backends = backends.all;
    seen.commit = backends.commit;
    return session.goesOn() && session.goesOn(recoverApplies(checkout, seen)) &&
           session.goesOn(checkBackends(checkout, std::move(backends.read), seen)) &&
           session.goesOn(checkProject(checkout));
}

// Whether this project's resources are really its own.
bool checkOwners(Checkout &checkout, Observation &seen)
{
    const RunSession &session = checkout.session;
    return session.goesOn(checkNamesakes(checkout, seen)) &&
           (checkout.request.isSpeculative() || session.goesOn(checkEstateOwners(checkout, seen))) &&
           (!checkout.request.launches() || session.goesOn(checkExampleKeys(checkout)));
}

bool observeProject(Checkout &checkout, cloud::SharedAnswers &answers, Observation &seen)
{
    const RunSession &session = checkout.session;
    const RunRequest &request = checkout.request;
    const std::optional<QString> target =
        session.goesOn(prepareModules(checkout)) ? connectTarget(checkout) : std::nullopt;
    if (!target)
        return false;
    describeTarget(checkout, *target);
    if (!request.plans())
        return session.goesOn(recordMoves(checkout));

    seen.emission = lifecycle::emitTree(checkout.emitted(), checkout.meta(), checkout.requestedOptions());
    const QList<lifecycle::Root> roots = seen.emission.roots;
    OpenBackends backends;
    const auto forgetRead = [&backends] { backends.read.reset(); };
    Shortfalls shortfalls(checkout);
    const auto checkAccounts = [&] {
        return request.isShutdown ? checkStateBucket(checkout, seen.lacksStateBucket)
                                  : checkReadiness(checkout, shortfalls, seen);
    };
    answers.begin(session.stopSource.get_token());
    if (!session.goesOn(checkProject(checkout)) ||
        !session.goesOn(signIn(checkout, *target, runtimesWithOnlyAnAccount(checkout, roots), seen)) ||
        !session.goesOn(whileAskingAhead(checkout, seen, backends, checkAccounts)) ||
        (!request.isSpeculative() && !session.goesOn(movePrivateStates(checkout, roots, forgetRead))) ||
        !catchUpWithTeam(checkout, std::move(backends), seen) ||
        (request.target == Target::Cloud && !checkOwners(checkout, seen)) ||
        !session.goesOn(shortfalls.blockIfAny()) || !session.goesOn(recordMoves(checkout)))
        return false;
    seen.power = askPowerStates(checkout, seen.accounts);
    return session.goesOn();
}

} // namespace

Observing observe(Checkout &checkout, cloud::SharedAnswers &answers)
{
    Observation seen{.adopted = checkout.request.adopted};
    if (checkout.request.applies())
        seen.auditedCommit = committedConfiguration(checkout.tree());
    // Validation says why a project does not load.
    if (!checkout.tree().loads || observeProject(checkout, answers, seen))
        return Observed(std::move(seen));
    return std::unexpected(std::move(seen));
}

Observing observeAccount(Checkout &checkout, cloud::SharedAnswers &answers,
                         const AccountSurvey::Options &options)
{
    RunSession &session = checkout.session;
    Observation seen{.adopted = checkout.request.adopted};
    const std::optional<QString> target = connectTarget(checkout);
    answers.begin(session.stopSource.get_token());
    // Removing the account's resources gives nobody access, so it does not depend on the colleagues' work.
    if (target && session.goesOn(signIn(checkout, *target, {checkout.request.onlyRuntime}, seen)) &&
        session.goesOn(surveyAccount(checkout, options, seen)) &&
        (options.removes || catchUpWithTeam(checkout, openBackends(checkout, false), seen)) &&
        session.goesOn(checkNamesakes(checkout, seen)))
        return Observed(std::move(seen));
    return std::unexpected(std::move(seen));
}

} // namespace csis::runs
