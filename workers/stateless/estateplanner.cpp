// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/estateplanner.h"

#include "core/base/jsonnumbers.h"
#include "core/stateless/folderremedies.h"
#include "core/stateless/otherregions.h"
#include "core/stateless/planchecks.h"
#include "core/stateless/statefile.h"
#include "core/stateless/storecheck.h"
#include "core/stateless/unowned.h"
#include "workers/process/aside.h"
#include "workers/stateless/existingstates.h"
#include "workers/stateless/filechecks.h"
#include "workers/stateless/newrecordstore.h"
#include "workers/stateless/plannedchange.h"
#include "workers/stateless/recordencryption.h"
#include "workers/stateless/triggers.h"
#include "workers/store/say.h"

#include <QJsonDocument>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::stateless {

using process::aside;

EstatePlanner::EstatePlanner(EstateRequest request, Reporter reporter)
    : m_request(std::move(request)), m_reporter(std::move(reporter)), m_access(m_request, m_reporter)
{
    if (m_request.attempts > 0)
        m_request.environment.insert(u"AWS_MAX_ATTEMPTS"_s, QString::number(m_request.attempts));
    if (!m_request.retryMode.isEmpty())
        m_request.environment.insert(u"AWS_RETRY_MODE"_s, m_request.retryMode);
}

Result<void> EstatePlanner::inspect()
{
    return survey(m_request.root, m_request.variables, m_request.valueFiles, m_request.environment,
                  m_request.lintOptions(), false)
        .and_then([this](Survey found) {
            m_survey = std::move(found);
            return report(m_survey.inspection.findings);
        })
        .and_then([this] { return estateOf(m_survey, m_request.estate); })
        .transform([this](const QString &name) { m_plan.estate.estate = m_request.estate = name; });
}

Result<EstatePlan> EstatePlanner::plan()
{
    // The lease comes first, so that a second apply fails at once instead of waiting for the first.
    return m_access.openStore(m_survey.places)
        .and_then([this] { return initialize(); })
        .and_then([this] { return signIn(); })
        .and_then([this] { return converge(); })
        .transform([this] { return m_plan; })
        .transform_error([this](const Error &error) { return m_access.orStopped(error); });
}

Result<QByteArray> EstatePlanner::exportState()
{
    const Tool::Ended ended = m_tool->run(QStringList{u"apply"_s, u"-refresh-only"_s, u"-auto-approve"_s,
                                                      u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s} +
                                          variableArguments());
    if (!ended.ok())
        return failure(u"stateless.tool"_s,
                       say("The refresh failed:\n%1").arg(ended.said.trimmed() + ended.outcome.message));
    // Backends tell unrelated states apart by their lineage.
    QJsonObject state = readExactJson(m_workspace->state()).object();
    state.insert("lineage"_L1, QUuid::createUuid().toString(QUuid::WithoutBraces));
    return untagNumbers(QJsonDocument(state).toJson());
}

Result<void> EstatePlanner::checkClusters() const
{
    return aside([this] { return m_clusters->checkUnchanged(m_access.stopToken()); });
}

void EstatePlanner::stop()
{
    m_access.stop();
    if (m_tool)
        m_tool->stop();
}

QStringList EstatePlanner::variableArguments() const
{
    QStringList arguments;
    for (const QString &file : m_request.valueFiles)
        arguments.append(u"-var-file="_s + file);
    for (const auto &[name, value] : m_request.variables.asKeyValueRange())
        arguments.append(u"-var="_s + name + u'=' + value);
    return arguments;
}

// Tools that are too old for ephemeral variables reject these options beside a saved plan.
QStringList EstatePlanner::applyVariables() const
{
    return m_survey.inspection.hasEphemeralVariables ? variableArguments() : QStringList();
}

void EstatePlanner::pinProviders()
{
    if (std::exchange(m_hasPinned, true) || m_request.known)
        return;
    if (const Result<void> pinned = m_workspace->pinProviders(m_request.upgradesProviders); !pinned)
        m_reporter.say(say("The provider versions are not pinned: %1").arg(pinned.error().message));
}

Result<void> EstatePlanner::report(const QList<Diagnostic> &diagnostics) const
{
    std::ranges::for_each(diagnostics, m_reporter.diagnostic);
    if (!hasErrors(diagnostics))
        return {};
    const QString advice =
        m_request.records.isEmpty() && !m_request.known ? recordsAdvice(diagnostics) : QString();
    return failure(u"stateless.lint"_s,
                   advice.isEmpty() ? say("This root module cannot run in stateless mode.") : advice);
}

Result<void> EstatePlanner::report(const QList<Error> &problems) const
{
    QList<Diagnostic> diagnostics;
    for (const Error &problem : problems) {
        diagnostics.emplace_back(problem.id, Severity::Error, problem.message).advice = problem.advice;
        m_reporter.diagnostic(diagnostics.last());
    }
    if (problems.isEmpty())
        return {};
    const QString advice =
        m_request.records.isEmpty() && !m_request.known ? recordsAdvice(diagnostics) : QString();
    return failure(u"stateless.identity"_s,
                   advice.isEmpty() ? say("Cannot plan because of the errors above.") : advice);
}

Result<void> EstatePlanner::initialize()
{
    const Result<Workspace> workspace = m_access.lock().and_then([this](const QString &scratch) {
        m_reporter.say(say("Initializing"));
        return Workspace::make(m_survey, m_request.estate, scratch, m_request.tool, m_request.environment,
                               m_request.upgradesProviders,
                               [this](const std::shared_ptr<Tool> &tool) { m_tool = tool; });
    });
    if (!workspace)
        return std::unexpected(workspace.error());
    m_workspace = *workspace;
    if (const QList<Diagnostic> &found = workspace->inspection().findings; hasErrors(found))
        return report(found);
    // An archive of the root module has the lock file.
    if (m_request.upgradesProviders || workspace->inspection().graph.usesOriginalPaths())
        pinProviders();
    if (workspace->providerVersion().isEmpty() ||
        workspace->providerVersion().section(u'.', 0, 0) == catalog().providerVersion.section(u'.', 0, 0))
        return {};
    const QString warning = say("Discovery was tested with AWS provider %1, but this root module uses %2.")
                                .arg(catalog().providerVersion, workspace->providerVersion());
    m_plan.estate.notes.append(warning);
    return m_request.strict ? failure(u"stateless.strict"_s, warning) : Result<void>();
}

Result<void> EstatePlanner::signIn()
{
    if (m_workspace->providerVersion().isEmpty())
        return m_access.signIn({});
    QList<ProviderPlace> places = m_survey.places;
    if (m_request.known) // a generated root module never uses the default credentials
        places.removeIf([](const ProviderPlace &place) { return place.alias.isEmpty(); });
    for (ProviderPlace &place : places) {
        const Result<ProviderPlace> evaluated =
            place.isKnown ? place : m_workspace->evaluate(place, variableArguments());
        if (!evaluated || !evaluated->isKnown) {
            const QString message = say("Cannot evaluate the provider's region, profile or role; give its "
                                        "variables values, and do not use resources or data sources. %1")
                                        .arg(evaluated ? QString() : evaluated.error().message);
            return report({Diagnostic{u"stateless.provider-place"_s, Severity::Error, message, place.where}});
        }
        place = *evaluated;
    }
    return m_access.signIn(places).and_then([&] {
        m_access.reader().useProviderOf(m_workspace->folder(), m_request.environment);
        return m_access.openStore(places);
    });
}

Result<Convergence> EstatePlanner::discover()
{
    m_reporter.say(say("Discovering the resources of estate %1").arg(m_request.estate));
    Result<Inventory> inventory = m_access.reader().inventory(m_scope);
    if (!inventory)
        return std::unexpected(inventory.error());
    m_inventory = *inventory;
    m_tool->providers().startRepeatedPlans();
    if (m_hasClusterEvidence) {
        m_inventory.revision = std::max(m_inventory.revision, m_clusters->objects().revision());
        m_inventory.hasRecordedResources = true;
    }
    if (const Result<void> claimed = claimState(inventory->owned); !claimed)
        return std::unexpected(claimed.error());
    const Result<std::optional<Records>> records = loadRecords();
    if (!records)
        return std::unexpected(records.error());
    const Inspection &inspection = m_workspace->inspection();
    Convergence convergence(
        {m_request.estate, inspection.sets, {}, inspection.movedBlocks, inspection.numericKeys},
        m_request.policy, m_access.reader().access(m_workspace->folder()), inspection.blocks,
        inspection.graph);
    if (m_request.known)
        convergence.remember(*m_request.known);
    convergence.start(*inventory, *records, m_plan.revision + 1);
    return convergence;
}

// Has no value without a store. Fails if the tags show that the records are not those of the last apply.
Result<std::optional<Records>> EstatePlanner::loadRecords()
{
    std::optional<StoredRecords> stored;
    if (m_access.store()) {
        const Result<StoredRecords> loaded = m_access.recordFile().load();
        const Result<void> usable = loaded.and_then([this](const StoredRecords &records) {
            return checkRecordEncryption(m_request, m_survey.source.modules.value(m_survey.source.root),
                                         records);
        });
        if (!usable)
            return std::unexpected(usable.error());
        stored = m_plan.records = *loaded;
    }
    // A second store must not come about because --records was forgotten.
    if (m_request.hasNewStore && !m_plan.records.exists && m_inventory.revision > 0)
        return std::unexpected(checkStore(StoreStatus::Omitted, {}, m_request.estate).error());
    Policy &policy = m_request.policy;
    // An imported state supplies the records that the store lacks.
    const QStringList blocks = m_request.state ? QStringList() : m_workspace->inspection().blocks.keys();
    const StoreStatus status = compareStore(stored, m_inventory, m_request.estate, blocks);
    if (const Result<void> checked = checkStore(status, policy, m_request.estate); !checked)
        return std::unexpected(checked.error());
    if (!stored)
        return std::nullopt;
    const bool isIncomplete = status == StoreStatus::Missing || status == StoreStatus::Outdated;
    m_isStoreIncomplete = isIncomplete;
    policy.refusesUnrecorded = policy.refusesUnrecorded || isIncomplete;
    policy.initsRecords = isIncomplete || (policy.initsRecords && !stored->exists);
    m_plan.revision = std::max(stored->revision, m_inventory.revision);
    m_plan.movesRecords = std::ranges::any_of(stored->records.keys(), [&policy](const QString &address) {
        const Address recorded = addressOfRecord(address).value_or(Address());
        return policy.moved(recorded) != recorded;
    });
    const Records imported = recordsInState(m_request.state.value_or(QByteArray())).value_or(Records());
    if (const QStringList conflicts = conflictingRecords(imported, stored->records);
        !conflicts.isEmpty() && !m_request.prefersState.has_value())
        return failureWith(
            u"stateless.import"_s,
            {say("The state and the record store have different values for %1. Keep those that are newer. "
                 "The others are not kept in the store.")
                 .arg(conflicts.join(u", "_s)),
             {FolderRemedies::preferState(), FolderRemedies::preferRecords()}});
    return m_request.prefersState.value_or(true) ? mergeRecords({}, imported, stored->records)
                                                 : mergeRecords({}, stored->records, imported);
}

// Adds the resources of an imported state, except those that are tagged already.
Result<void> EstatePlanner::claimState(QList<LiveObject> &objects) const
{
    if (!m_request.state)
        return {};
    return objectsInState(*m_request.state, m_request.estate)
        .transform([&objects](QList<LiveObject> claimed) {
            claimed.removeIf([&objects](const LiveObject &one) {
                return std::ranges::any_of(std::as_const(objects), [&one](const LiveObject &tagged) {
                    return tagged.type == one.type && tagged.id == one.id;
                });
            });
            objects += claimed;
        });
}

QList<Seed> EstatePlanner::seedsOf(const Convergence &convergence) const
{
    const QList<Seed> seeds = convergence.seeds();
    return seeds + m_clusters->seeds(seeds);
}

Result<void> EstatePlanner::planOnce(const Convergence &convergence, const QStringList &arguments)
{
    if (m_isStoreIncomplete)
        m_clusters->completeRecords();
    const QList<Seed> seeds = seedsOf(convergence);
    // An archive that contains itself is different in every plan.
    constexpr int mostRepeats = 3;
    for (int repeat = 0;; ++repeat) {
        m_suffixes = keptSuffixes(seeds, m_view, m_suffixes);
        const Result<void> planned =
            m_workspace->write(seeds, convergence.markers(), m_suffixes).and_then([&] {
                return runPlan(arguments);
            });
        if (!planned && (planned.error().id != "stateless.tool"_L1 || m_tool->isStopped()))
            return planned;
        Result<bool> isOutdated =
            m_workspace->inspection().graph.usesOriginalPaths() ? m_workspace->exchangeFiles() : false;
        // `tofu destroy` ignores an import whose resource is gone, but the ordinary plans before it do not.
        if (isOutdated == false && !planned && m_request.destroys)
            isOutdated = m_workspace->removeImports();
        if (!isOutdated)
            return std::unexpected(isOutdated.error());
        if (repeat == mostRepeats || (!*isOutdated && m_suffixes == keptSuffixes(seeds, m_view, m_suffixes)))
            return planned;
    }
}

Result<void> EstatePlanner::runPlan(const QStringList &arguments)
{
    m_reporter.say(say("Planning (pass %1)").arg(++m_passes));
    const Tool::Ended ended = m_tool->ask(
        QStringList{u"plan"_s, u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s, u"-out="_s + planFile} +
        variableArguments() + m_request.planArguments + arguments);
    if (!ended.ok()) {
        // The plan that precedes the first error is provisional.
        const QString errors = ended.said.sliced(std::max<qsizetype>(0, ended.said.indexOf("\nError: "_L1)));
        return failure(u"stateless.tool"_s,
                       say("The plan failed:\n%1").arg(errors.trimmed() + ended.outcome.message));
    }
    const Result<QByteArray> json = m_tool->plan(planFile);
    const auto parsed = json.and_then([](const QByteArray &text) { return gate::readDetailedPlan(text); });
    const Result<PlanView> view = parsed.and_then(readPlanView);
    if (!view)
        return std::unexpected(view.error());
    m_view = *view;
    m_json = *json;
    m_parsed = *parsed;
    // What precedes the actions is the difference from the temporary state, and is not drift.
    m_plan.toolOutput = ended.said.section(u"will perform the following actions:"_s, -1)
                            .section(u"\nSaved the plan to:"_s, 0, 0);
    QHash<QString, BlockFacts> blocks = m_workspace->inspection().blocks;
    QList<Diagnostic> rejected;
    for (const PlannedInstance &instance : view->instances) {
        if (instance.isDeclared())
            rejected += blocks.take(instance.address.declaration()).ifPlanned;
    }
    return report(rejected).and_then([this] { return checkProviderPlaces(); }).and_then([this] {
        return report(m_request.destroys || m_request.onlyReads
                          ? QList<Error>()
                          : checkRecordsStayPrivate(m_parsed, m_json, m_request));
    });
}

// OpenTofu has the last word on variables. If it works in another place than discovery, no later run would
// find what it creates.
Result<void> EstatePlanner::checkProviderPlaces() const
{
    const QList<hcl::Syntax> files = m_survey.source.modules.value(m_survey.source.root);
    const auto agree = [](const ProviderPlace &one, const ProviderPlace &other) {
        return !one.isKnown || !other.isKnown || one == other;
    };
    if (std::ranges::equal(providerPlaces(files, knownVariables(files, {nativeValues(m_view.variables)}, {})),
                           m_survey.places, agree))
        return {};
    return failure(u"stateless.provider-place"_s, say("The plan uses another region, profile or role than "
                                                      "discovery did. Pass their variables with --var."));
}

// Nothing is created on the word of the tag index. Returns true if discovery must be repeated.
bool EstatePlanner::widenDiscovery()
{
    bool wasPartial = false;
    for (const PlannedInstance &instance : std::as_const(m_view.instances)) {
        const QString &type = instance.address.type;
        if (!instance.actions.contains("create"_L1))
            continue;
        wasPartial |=
            m_inventory.indexedOnly.contains(type) || (rowOf(type) && !m_scope.types.contains(type));
        m_scope.types.insert(type);
        m_scope.exhaustive.insert(type);
    }
    return wasPartial;
}

// Returns true if the policy deletes foreign resources, which takes another plan.
Result<bool> EstatePlanner::reviewForeign(Convergence &convergence)
{
    const Policy &policy = m_request.policy;
    const bool listsAll = m_plan.estate.listsForeign = policy.undeclaredUntagged != Policy::Foreign::Keep;
    QSet<QString> types = typesInScope(listsAll ? policy.scope : PolicyScope());
    for (const PlannedInstance &instance : std::as_const(m_view.instances)) {
        const TypeRow *row = rowOf(instance.address.type);
        if (row && (listsAll || (instance.isNew() && canMatch(*row) && !m_request.known)))
            types.insert(row->type);
    }
    m_foreign = findForeign(m_access.reader().access({}), m_request.estate, types, m_view);
    for (const AdoptionCandidate &obstacle : convergence.obstacles()) {
        m_foreign.candidates.removeIf(
            [&obstacle](const AdoptionCandidate &one) { return one.address == obstacle.address; });
        m_foreign.candidates.append(obstacle);
    }
    return foreignToDelete(m_foreign, policy, m_json).transform([&](const QList<LiveObject> &resources) {
        convergence.deleteForeign(resources, m_view);
        return !resources.isEmpty();
    });
}

Result<void> EstatePlanner::startClusterSweep()
{
    if (m_request.isSandbox && !m_workspace->kubernetesProvider().isEmpty())
        return failure(u"stateless.provider-place"_s,
                       say("The sandbox has no Kubernetes cluster, and the provider would change a real one. "
                           "Use --target cloud."));
    using Source = ClusterSweep::Source;
    const bool isRecorded = m_plan.records.exists || m_request.state;
    const Source withStore = isRecorded ? Source::Records : Source::FirstStore;
    return m_clusters.emplace(m_request, *m_workspace, m_access.store() ? withStore : Source::Labels)
        .start(m_survey.source.modules.value(m_survey.source.root));
}

// The clusters are listed after the first plans. Returns true, once, if their objects are newer than the
// store or exist without one, so that discovery must check the store again.
bool EstatePlanner::clustersChangeStoreCheck()
{
    const ClusterObjects &objects = m_clusters->objects();
    const bool lacksStore = m_access.store() && !m_plan.records.exists && !objects.listed().isEmpty();
    const bool isNewer = objects.revision() > std::max(m_plan.records.revision, m_inventory.revision);
    return (lacksStore || isNewer) && !std::exchange(m_hasClusterEvidence, true);
}

// Returns true if another plan is needed, or the convergence has problems. Undeclared rules and routes are
// looked for last, because a declared one may depend on a Kubernetes object.
Result<bool> EstatePlanner::learn(Convergence &convergence)
{
    if (convergence.learn(m_view) || !convergence.problems().isEmpty())
        return true;
    return m_clusters->learn(m_view, m_parsed, m_access.stopToken()).transform([&](bool isNew) {
        return isNew || convergence.settle(m_view) || !convergence.problems().isEmpty();
    });
}

Result<void> EstatePlanner::converge()
{
    constexpr int mostPlans = 16; // chains of owners are short, so more would never end
    m_scope = {m_request.estate,
               m_workspace->inspection().types,
               {},
               m_request.policy.foreign,
               m_request.allServices};
    Result<Convergence> convergence = aside([this] { return discover(); });
    if (Result<void> started = startClusterSweep(); convergence && !started)
        return started;
    bool hasSeenForeign = m_request.destroys;
    for (int round = 0; round < mostPlans; ++round) {
        if (!convergence)
            return std::unexpected(convergence.error());
        if (Result<void> planned =
                report(convergence->problems()).and_then([&] { return planOnce(*convergence); });
            !planned)
            return planned;
        if (widenDiscovery()) {
            convergence = aside([this] { return discover(); });
            continue;
        }
        const TriggerReview triggers = reviewTriggers(m_view, m_workspace->inspection().triggers);
        const Result<bool> hasNewTriggers = m_workspace->setQuietTriggers(triggers.quiet);
        if (!hasNewTriggers)
            return std::unexpected(hasNewTriggers.error());
        if (*hasNewTriggers)
            continue;
        const Result<bool> isUnsettled = aside([&] { return learn(*convergence); });
        if (!isUnsettled)
            return std::unexpected(isUnsettled.error());
        if (clustersChangeStoreCheck())
            convergence = aside([this] { return discover(); });
        if (*isUnsettled)
            continue;
        if (Result<void> checked = report(m_clusters->check(m_view) + triggers.problems); !checked)
            return checked;
        const Result<bool> deletesForeign =
            std::exchange(hasSeenForeign, true) ? false : aside([&] { return reviewForeign(*convergence); });
        if (!deletesForeign)
            return std::unexpected(deletesForeign.error());
        if (!*deletesForeign)
            return finish(*convergence);
    }
    return failure(u"stateless.identity"_s,
                   say("Discovery did not finish after %1 plans. Check for names that change in every plan.")
                       .arg(mostPlans));
}

// A destroy is planned last, because only ordinary plans identify the resources without tags.
Result<void> EstatePlanner::finish(Convergence &convergence)
{
    return checkRegionUnchanged()
        .and_then([this]() -> Result<void> {
            if (m_request.known || m_request.state || m_request.onlyReads || m_request.destroys)
                return {};
            const bool isNewEstate = m_inventory.owned.isEmpty() && !m_plan.records.exists;
            return aside([&] {
                return checkExistingStates(m_request, m_survey.source.modules.value(m_survey.source.root),
                                           m_view, m_access.reader().access({}), isNewEstate);
            });
        })
        .and_then([&]() -> Result<void> {
            if (!m_request.destroys)
                return {};
            convergence.destroyAll(m_view);
            return planOnce(convergence, {u"-destroy"_s});
        })
        .and_then([this]() -> Result<void> {
            if (m_request.onlyReads)
                return {};
            const Records imported =
                recordsInState(m_request.state.value_or(QByteArray())).value_or(Records());
            return report(checkFilesWrittenByApply(m_parsed, m_workspace->inspection().graph) +
                          (m_access.store() ? QList<Error>() : checkImportedNames(imported, m_view)));
        })
        .and_then([&] { return conclude(convergence); });
}

// With a state, a new region replaces the resources. Without records it would duplicate them.
Result<void> EstatePlanner::checkRegionUnchanged()
{
    const std::optional<QString> provider = providerOfFirstResource(m_view, m_inventory);
    if (!provider || m_access.store() || m_request.known || m_request.policy.allowsUnrecorded)
        return {};
    m_reporter.say(say("Checking that estate %1 is not in another region").arg(m_request.estate));
    return aside([&] { return m_access.reader().searchOtherRegions(*provider, m_scope); })
        .transform([this](const QStringList &notes) { m_plan.estate.notes += notes; });
}

Result<void> EstatePlanner::conclude(const Convergence &convergence)
{
    events::Estate &estate = m_plan.estate;
    estate.notes += convergence.notes();
    estate.known = seedsOf(convergence).size();
    estate.kept = convergence.kept();
    m_plan.revision += convergence.usesRevision() ? 1 : 0;
    estate.complete = convergence.isComplete();
    m_clusters->report(estate);
    for (const QString &server : m_clusters->servers())
        m_plan.places.append({server, {}, u"Kubernetes"_s});
    if (m_request.strict && !estate.complete)
        return failure(u"stateless.strict"_s, estate.notes.last());
    m_plan.pending = {m_scope, m_inventory, m_view, convergence.released()};
    for (const CloudPlace &place : m_access.reader().access({}).places.values())
        m_plan.places.append({place.account, {}, place.region});
    for (const events::Account &place : std::as_const(m_plan.places)) {
        if (!estate.targets.contains(place))
            estate.targets.append(place);
    }
    estate.foreign = {
        {}, m_foreign.candidates, m_foreign.otherEstates, m_foreign.searched, m_foreign.notSearched};
    for (const LiveObject &one : std::as_const(m_foreign.resources))
        estate.foreign.resources.append({one.type, one.id, one.region, one.tags.value(u"Name"_s)});
    for (const PlannedInstance &instance : m_view.instances + m_view.deposed) {
        if (instance.isNoOp() && instance.previousAddress.isEmpty())
            continue;
        estate.changes.append(changeOf(instance));
        m_plan.onlyTags = m_plan.onlyTags && changesOnlyTags(instance, estate.changes.last());
    }
    for (const Seed &seed : convergence.released()) {
        if (const PlannedInstance *instance = m_view.find(seed.address.text());
            !instance || !instance->destroys())
            estate.released.append({seed.address.text(), seed.id});
    }
    m_plan.onlyTags = m_plan.onlyTags && estate.released.isEmpty();
    return evaluate();
}

Result<void> EstatePlanner::evaluate()
{
    m_plan.terms = m_parsed.terms;
    QStringList released;
    for (const auto &[address, id] : std::as_const(m_plan.estate.released)) {
        m_plan.terms.insert(u"%1 (%2)"_s.arg(address, id), {{u"untag"_s}, {}});
        released.append(address);
    }
    gate::Whitelist whitelist = m_request.whitelist;
    for (const gate::Change &change : std::as_const(m_parsed.summary.changes)) {
        if (m_request.destroys) // the command itself asks for it
            whitelist.declared.append(change.address);
    }
    m_plan.verdict = gateEstate(m_parsed.summary, whitelist, m_request.allowedChanges, m_request.policy,
                                m_foreign.candidates, released);
    return {};
}

} // namespace csis::stateless
