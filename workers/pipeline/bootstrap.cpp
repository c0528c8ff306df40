// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/bootstrap.h"

#include "core/lifecycle/projectchanges.h"
#include "core/live/refusals.h"
#include "core/pending/accounttext.h"
#include "workers/files/system.h"
#include "workers/pipeline/accountrecord.h"
#include "workers/pipeline/accountroot.h"
#include "workers/pipeline/bootstrapconclusion.h"
#include "workers/pipeline/grantreview.h"
#include "workers/pipeline/removalreview.h"
#include "workers/runs/say.h"
#include "workers/tools/variables.h"

#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Blocks access that a colleague has withdrawn.
bool reviewAccess(Checkout &checkout, const Observed &seen, lifecycle::RunOptions &options)
{
    const RunSession &session = checkout.session;
    findProofs(checkout, seen, options);
    if (!session.goesOn())
        return false;
    StageResult result = StageResult::Done;
    for (const lifecycle::Block &block :
         lifecycle::reviewIntent(checkout.emitted(), checkout.meta(), options).blocks) {
        if (block.items.contains(aws::accountItem(checkout.emitted(), checkout.request.onlyRuntime)))
            result = checkout.blockOrWarn(block);
    }
    return session.goesOn(result) &&
           reviewGrants(checkout, seen, options.restoredUsers, *seen.survey) == StageResult::Done;
}

// Nothing if the run has ended. The decisions have no account if there is nothing to plan.
std::optional<Decided> decideAccount(Checkout &checkout, const Observed &seen)
{
    RunSession &session = checkout.session;
    AccountSurvey &survey = *seen.survey;
    const bool removes = survey.options().removes; // that gives nobody access
    Decided decided(seen, {checkout, seen});
    if (!survey.whyAllIsKept().isEmpty())
        return decided;
    if (!removes && !reviewAccess(checkout, seen, decided.options))
        return std::nullopt;
    for (const QString &note : survey.planned().notes)
        session.note(Notice::Preparation, note);
    const Result<void> written = survey.needsPlan()           ? survey.write(decided.options.allowedChanges)
                                 : checkout.request.applies() ? recordSurvey(checkout, seen.commit, survey)
                                                              : Result<void>();
    if (session.require(written) != StageResult::Done)
        return std::nullopt;
    if (!survey.needsPlan())
        return decided;
    for (const SettingChange &change : removes ? QList<SettingChange>() : plannedChanges(checkout, survey)) {
        if (!survey.managesNothing() || change.consequence == Consequence::Access)
            session.note(Notice::Preparation, pending::AccountText::change(change));
    }
    decided.accounts.append({{survey.runtime().name, survey.runtime().name}, seen.survey});
    return decided;
}

Error failureOf(const AccountRoot &root, const QString &folder, bool isStopped)
{
    using enum RootRun::Status;
    if (const QString denial = live::denialIn(root.failureLog());
        root.status() == Failed && !denial.isEmpty())
        return deniedAccountChange(denial);
    return {u"bootstrap.run"_s,
            root.status() == Refused
                ? tr("The gate blocked the plan; nothing was applied. The root module is in %1.").arg(folder)
            : isStopped ? tr("Stopped. Run bootstrap again to continue.")
            : root.status() == Declined
                ? tr("Not approved; nothing was applied. Use --yes to skip the prompt.")
                : tr("A step failed. Fix the error above and run bootstrap again.")};
}

BootstrapConclusion::Outcome planAndApplyAccount(Checkout &checkout, const Decided &decided)
{
    RunSession &session = checkout.session;
    const Applied nothing;
    AccessRevoker revoker(checkout, decided.observed, decided);
    Approvals approvals(checkout, decided, nothing, revoker);
    TestedProvider provider(checkout);
    AccountRoot root(checkout, decided, decided.accounts.first(), approvals, provider);
    root.announce();
    root.runToApproval();
    if (checkout.request.applies() && root.hasChanges())
        session.stopped() ? root.skipApply() : root.runRest();
    root.close();
    if (root.status() != RootRun::Status::Ok && !root.hasFailedOnlyAtBudget())
        session.fail(failureOf(root, decided.observed.survey->folder(), session.stopped()));
    return {root.hasChanges(), root.hasFailedOnlyAtBudget()};
}

// Returns the closing lines, or nothing if those are the session's error.
std::optional<QString> runPhases(Checkout &checkout, const AccountSurvey::Options &options)
{
    RunSession &session = checkout.session;
    cloud::SharedAnswers answers;
    const Observing observed = observeAccount(checkout, answers, options);
    const std::optional<Decided> decided = observed ? decideAccount(checkout, *observed) : std::nullopt;
    answers.end();
    const bool plans = decided && !decided->accounts.isEmpty() && session.goesOn();
    const auto outcome = plans ? planAndApplyAccount(checkout, *decided) : BootstrapConclusion::Outcome();
    if (decided && checkout.request.applies() && !options.removes)
        shareAccounts(checkout, *decided, {});
    if (soFar(observed).hasCheckedAccounts && checkout.request.applies())
        saveRevocations(checkout);
    if (session.blocked && !plans) // the block has printed its message
        return tr("Nothing was changed.");
    if (!decided || !session.error.isEmpty() || session.stopped())
        return std::nullopt;
    const Result<QString> conclusion = BootstrapConclusion(checkout, *observed->survey).conclude(outcome);
    if (!conclusion)
        session.fail(conclusion.error());
    return conclusion && session.goesOn() ? std::optional(*conclusion) : std::nullopt;
}

} // namespace

CommandAnswer runBootstrap(const TreeOptions &options, const BootstrapOptions &bootstrap, RunRequest request,
                           const Channels &channels, std::function<void()> &stop)
{
    if (options.target == Target::Sandbox)
        return refusal(
            tr("bootstrap: the sandbox already provides what the project needs; use --target cloud"));
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment());
        !usable)
        return refusal(u"bootstrap: "_s + usable.error().message);
    const Clock::Instant started = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(options, started);
    if (const auto failed = loadFailure(tree))
        return *failed;

    const config::Configuration &configuration = *tree->configuration;
    const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
        request.onlyRuntime.isEmpty()
            ? configuration.defaultBuilder(config::BuilderClass::Runtime)
            : configuration.builder(config::BuilderClass::Runtime, request.onlyRuntime));
    if (!runtime || !runtime->networking)
        return refusal(tr("bootstrap: select an AWS runtime that has `networking` with --runtime"));
    if (const auto changes = lifecycle::projectChanges(configuration, tree->meta); !changes.isEmpty())
        return refusal(changes.first().block.message);

    request.root = options.root;
    request.overlays = options.overlays;
    request.undeclare = options.undeclare;
    request.onlyRuntime = runtime->name;
    request.isReadOnly = !request.applies();
    request.redeploy = true; // that needs the account first
    RunSession session{channels};
    session.returnsError = true;
    Checkout checkout(session, request, *tree, started);
    stop = [&session] { session.stop(); };
    const auto forget = qScopeGuard([&stop] { stop = {}; });
    if (const Result<void> begun = checkout.start(events::RunKind::Bootstrap); !begun)
        return {1, {}, {begun.error().message}};
    const std::optional<QString> conclusion = runPhases(checkout, {.createsEndpoints = !bootstrap.noEndpoints,
                                                                   .createsClientGroup = true,
                                                                   .removes = bootstrap.removes,
                                                                   .isShutdown = bootstrap.isShutdown});
    if (session.stopped())
        session.fail(tr("stopped"));
    if (conclusion && session.error.isEmpty())
        return {session.finish(0), {*conclusion}, {}};
    CommandAnswer answer{session.finish(session.blocked ? 3 : 1), {}, {conclusion.value_or(session.error)}};
    if (bootstrap.isShutdown)
        answer.err.append(tr("Logs: %1").arg(session.folder->path()));
    return answer;
}

} // namespace csis::runs
