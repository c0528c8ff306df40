// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/decide.h"

#include "core/base/problemfolding.h"
#include "core/base/remedies.h"
#include "core/cost/costtext.h"
#include "core/operations/drifttext.h"
#include "core/rules/reviewwarnings.h"
#include "workers/cloud/pricelist.h"
#include "workers/instances/images.h"
#include "workers/instances/statequery.h"
#include "workers/pipeline/accessrevoker.h"
#include "workers/pipeline/accountchanges.h"
#include "workers/pipeline/generation.h"
#include "workers/pipeline/intentcheck.h"
#include "workers/pipeline/leftoverreview.h"
#include "workers/pipeline/leftparts.h"
#include "workers/pipeline/oldimages.h"
#include "workers/pipeline/pendingreports.h"
#include "workers/pipeline/preflight.h"
#include "workers/pipeline/removalreview.h"
#include "workers/pipeline/restorecheck.h"
#include "workers/pipeline/shutdownreview.h"
#include "workers/runs/commit.h"
#include "workers/runs/say.h"
#include "workers/tools/providers.h"
#include "workers/tools/variables.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Only a run that plans contacts the account.
std::optional<operations::StateReport> findDrift(Checkout &checkout,
                                                 const QList<gate::GuardSanction> &allowed)
{
    const bool contact = checkout.request.plans() && checkout.tree().loads;
    const Result<operations::StateReport> report =
        queryState(checkout.treeToUpdate(), checkout.session.id, checkout.environment(), contact, allowed);
    if (!report) {
        checkout.session.console.say(tr("state query: %1").arg(report.error().message));
        return std::nullopt;
    }
    for (const QString &sentence : report->unrecorded)
        checkout.session.note(Notice::Unrecorded,
                              sentence + byReader(u' ' + tr("With its ID, --discard deletes it.")));
    if (!contact)
        checkout.session.console.detail(
            tr("state query: checking meta-state only; the account is not contacted"));
    for (const QString &line : operations::DriftText::duringRun(*report))
        checkout.session.console.say(line);
    return *report;
}

StageResult validateProject(const Checkout &checkout, const AccountIds &accounts, QStringList &errors)
{
    const live::AccountLook account = lookForLaunchSources(checkout, accounts);
    QList<Diagnostic> found = validateTree(checkout.tree(), checkout.request.isDryRun(),
                                           tools::toolEnvironment(), checkout.request.migrateState, &account)
                                  .found;
    if (!hasErrors(found))
        rules::markUnrelatedWarnings(found, *checkout.tree().configuration, checkout.meta());
    QList<Diagnostic> announced;
    for (const Diagnostic &one : std::as_const(found)) {
        const Diagnostic diagnostic = checkout.locatedOnDisk(one);
        checkout.session.events.send(diagnostic);
        if (diagnostic.severity == Severity::Error) {
            errors.append(diagnostic.message);
            checkout.session.console.detail(u"validation: "_s + formatDiagnostic(diagnostic));
        } else if (diagnostic.id == "modules.outdated"_L1 || diagnostic.id == "volume.creation-only"_L1 ||
                   diagnostic.id == "config.not-generated"_L1 || diagnostic.id == "builder.unknown-type"_L1) {
            announced.append(diagnostic);
        }
    }
    for (const Diagnostic &one : ProblemFolding::lines(announced))
        checkout.session.note(Notice::Validation, one.message,
                              {.arguments = {{u"rule"_s, one.id}}, .advice = one.advice});
    return errors.isEmpty()
               ? StageResult::Done
               : checkout.session.fail(tr("Validation failed with %1 error(s)").arg(errors.size()));
}

void noteExceededBudget(const Checkout &checkout)
{
    const config::Configuration &configuration = *checkout.tree().configuration;
    if (!configuration.settings.config.monthlyBudget)
        return;
    const cost::Estimate estimate = cost::estimate(configuration, checkout.meta(), cloud::cachedPrices());
    if (estimate.isOverBudget())
        checkout.session.note(Notice::OverBudget, cost::CostText::budgetWarning(estimate));
}

bool succeeds(RunSession &session, const auto &result)
{
    return session.goesOn(result ? StageResult::Done : session.fail(result.error()));
}

// Each of the following returns whether the run goes on.

// What `destroy` and a restore change about the declared items.
bool settleDeclared(Checkout &checkout, const Observed &seen, lifecycle::RunOptions &options)
{
    const RunRequest &request = checkout.request;
    const RunSession &session = checkout.session;
    if (!request.plans() || !checkout.tree().loads)
        return true;
    if (request.isShutdown)
        return session.goesOn(requestShutdown(checkout, seen, options));
    return session.goesOn(prepareRestores(checkout, options.allowedChanges)) &&
           (!(request.redeploy || request.restoresVolumes) ||
            session.goesOn(restoreAllVolumes(checkout, options)));
}

bool checkDeclared(Checkout &checkout, const Observed &seen, Decisions &decisions)
{
    const RunRequest &request = checkout.request;
    RunSession &session = checkout.session;
    if (request.stateQuery)
        decisions.drift = findDrift(checkout, decisions.options.allowedChanges);
    if (!session.goesOn() ||
        (request.commit &&
         !succeeds(session, canCommit(request.root, QProcessEnvironment::systemEnvironment()))) ||
        !session.goesOn(validateProject(checkout, seen.accounts, decisions.validationErrors)))
        return false;
    if (request.launches() && !request.isDryRun() &&
        !succeeds(session,
                  resolveStockImages(checkout.treeToUpdate(), request.runtimeScope(), session.console.say)))
        return false;
    if (request.plans() && request.launches())
        noteOldImages(checkout);
    if (request.plans())
        noteExceededBudget(checkout);
    return session.goesOn();
}

bool settleRemovals(Checkout &checkout, const Observed &seen, Decisions &decisions)
{
    const RunSession &session = checkout.session;
    findProofs(checkout, seen, decisions.options);
    decisions.hasEvidence = true;
    if (checkout.request.asksForNames && session.goesOn())
        askForNames(checkout, decisions.options);
    if (checkout.request.plans() && session.goesOn()) {
        if (!session.goesOn(takeOverLeftovers(checkout, seen, decisions)))
            return false;
        for (const events::Note &note :
             findLeftParts(checkout, seen, decisions.options,
                           decisions.drift && std::ranges::any_of(decisions.drift->unrecordedResources,
                                                                  &operations::Untracked::isAddress)))
            session.sendNote(note);
    }
    return session.goesOn();
}

bool writeRootModules(Checkout &checkout, const Observed &seen, Decisions &decisions)
{
    const RunRequest &request = checkout.request;
    const RunSession &session = checkout.session;
    return session.goesOn(generate(checkout, seen.power, decisions)) &&
           ((request.noTool && !request.plans()) ||
            session.goesOn(checkTools(checkout, decisions.emission.roots))) &&
           (request.plans() || (request.noTool && request.isDryRun()) ||
            session.goesOn(validateFiles(checkout, decisions)));
}

// The blocks that are known without a plan.
bool reviewChanges(Checkout &checkout, const Observed &seen, Decisions &decisions)
{
    const RunSession &session = checkout.session;
    if (!session.goesOn(checkIntent(checkout, seen.accounts, decisions)))
        return false;
    if (!checkout.request.plans())
        return true;
    if (!session.goesOn(checkStoppedInstances(checkout, decisions.emission.roots, seen.power)))
        return false;
    if (checkout.request.launches())
        decisions.losses = AccessRevoker(checkout, seen, decisions).announce();
    return session.goesOn() && decideAccounts(checkout, seen, decisions) == StageResult::Done;
}

} // namespace

std::expected<Decided, Decisions> decide(Checkout &checkout, const Observed &observed)
{
    Decisions decisions(checkout, observed);
    if (!settleDeclared(checkout, observed, decisions.options) ||
        !checkDeclared(checkout, observed, decisions) || !settleRemovals(checkout, observed, decisions) ||
        !writeRootModules(checkout, observed, decisions) || !reviewChanges(checkout, observed, decisions))
        return std::unexpected(std::move(decisions));
    if (checkout.session.goesOn() && hasWorkToPlan(checkout.request, observed))
        sendForecast(checkout, observed, decisions);
    return Decided(observed, std::move(decisions));
}

} // namespace csis::runs
