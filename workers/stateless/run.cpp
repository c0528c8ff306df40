// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/run.h"

#include "core/stateless/planchecks.h"
#include "core/stateless/statefile.h"
#include "core/stateless/unowned.h"
#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"
#include "workers/stateless/aside.h"
#include "workers/stateless/lease.h"
#include "workers/stateless/pendingapply.h"
#include "workers/stateless/say.h"
#include "workers/stateless/scratch.h"
#include "workers/stateless/workspace.h"

#include <QDir>
#include <QJsonDocument>
#include <QSet>
#include <QTimer>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int mostPlans = 12; // a chain of owners is short; what does not end by then never would
constexpr std::chrono::seconds checkpointInterval{2};
const QString planFile = u"csis-stateless.plan"_s;

QSet<QString> createdTypes(const PlanView &view)
{
    QSet<QString> types;
    for (const PlannedInstance &instance : view.instances) {
        if (instance.actions.contains("create"_L1))
            types.insert(instance.address.type);
    }
    return types;
}

} // namespace

class Run::Work
{
public:
    Work(RunRequest request, Voice voice) : m_request(std::move(request)), m_voice(std::move(voice))
    {
        if (m_request.attempts > 0)
            m_request.environment.insert(u"AWS_MAX_ATTEMPTS"_s, QString::number(m_request.attempts));
        if (!m_request.retryMode.isEmpty())
            m_request.environment.insert(u"AWS_RETRY_MODE"_s, m_request.retryMode);
    }

    Result<Planned> plan()
    {
        const Result<Survey> surveyed = survey(m_request.root, m_request.variables, m_request.valueFiles, m_request.environment,
                                               {!m_request.records.isEmpty(), m_request.strict}, false);
        if (!surveyed)
            return std::unexpected(surveyed.error());
        if (const auto admitted = report(surveyed->inspection.findings); !admitted)
            return std::unexpected(admitted.error());
        const Result<QString> estate = estateOf(*surveyed, m_request.estate);
        if (!estate)
            return std::unexpected(estate.error());
        m_planned.estate = *estate;
        // As early as possible, so that a second apply fails at once instead of waiting for the first.
        if (const auto opened = openStore(surveyed->places); !opened)
            return std::unexpected(opened.error());

        Result<Scratch> scratch = aside([&] {
            return Scratch::make(*estate, [this] { m_voice.say(say("Waiting for another run of this estate on this computer")); }, m_stop.get_token());
        });
        if (!scratch)
            return std::unexpected(scratch.error());
        m_scratch.emplace(std::move(*scratch));
        m_voice.say(say("Initializing"));
        const Result<Workspace> workspace = Workspace::make(*surveyed, *estate, m_scratch->path(), m_request.tool, m_request.environment,
                                                      [this](const std::shared_ptr<Tool> &tool) { m_tool = tool; });
        if (!workspace)
            return stopped() ? std::unexpected(*stopped()) : std::unexpected(workspace.error());
        m_workspace = *workspace;
        if (const auto known = signIn(*surveyed).and_then([&] { return converge(*surveyed); }); !known)
            return std::unexpected(stopped().value_or(known.error()));
        if (const auto judged = judge(); !judged)
            return std::unexpected(judged.error());
        return m_planned;
    }

    Result<void> apply()
    {
        if (const auto same = stillStands(); !same)
            return same;
        const QByteArray projection = m_workspace->state();
        // OpenTofu saves its state during a long apply. Storing that limits what a crash can lose; a failure is reported at the end.
        QTimer checkpoints;
        checkpoints.callOnTimeout(&m_ownThread, [this, stored = projection]() mutable {
            if (const QByteArray state = m_workspace->state(); state != stored && storeRecords(currentRecords()))
                stored = state;
        });
        if (m_store)
            checkpoints.start(checkpointInterval);
        const Tool::Ended ended = m_tool->run({u"apply"_s, u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s,
                                               u"-parallelism=%1"_s.arg(m_request.parallelism), planFile}, m_voice.output);
        checkpoints.stop();
        const bool hasRun = ended.ok() || m_workspace->state() != projection;
        if (const auto saved = hasRun ? saveRecords() : Result<void>(); !saved)
            return saved;
        if (ended.ok())
            return aside([this] { return m_pending.finish(*m_reader, m_voice.say, m_stop.get_token()); });
        if (const auto why = stopped())
            return std::unexpected(*why);
        return failure(u"stateless.tool"_s, say("The apply failed. Fix the cause and run it again; it continues with the resources that were created."));
    }

    SavedPlan savedPlan() const
    {
        const QDir folder(m_workspace->folder());
        return {runs::contentsOf(folder.filePath(planFile)), m_workspace->state(), runs::contentsOf(folder.filePath(QLatin1StringView(markersFile))), m_pending.encode()};
    }

    Result<QByteArray> outputs() const { return outputsOf(m_workspace ? m_workspace->state() : QByteArray()); }

    Result<QByteArray> exportState()
    {
        const Tool::Ended ended = m_tool->run(QStringList{u"apply"_s, u"-refresh-only"_s, u"-auto-approve"_s, u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s}
                                              + variableArguments());
        if (!ended.ok())
            return failure(u"stateless.tool"_s, say("The refresh failed:\n%1").arg(ended.said.trimmed() + ended.outcome.message));
        // Backends tell unrelated states apart by their lineage.
        QJsonObject state = QJsonDocument::fromJson(m_workspace->state()).object();
        state.insert("lineage"_L1, QUuid::createUuid().toString(QUuid::WithoutBraces));
        return QJsonDocument(state).toJson();
    }

    void stop()
    {
        m_stop.request_stop();
        if (m_tool)
            m_tool->stop();
    }

private:
    std::optional<Error> stopped() const
    {
        return m_stop.stop_requested() ? std::optional(Error{u"stateless.stopped"_s, say("Stopped. The next run continues with the resources that exist.")})
                                       : std::nullopt;
    }

    QStringList variableArguments() const
    {
        QStringList arguments;
        for (const QString &file : m_request.valueFiles)
            arguments.append(u"-var-file="_s + file);
        for (auto one = m_request.variables.begin(); one != m_request.variables.end(); ++one)
            arguments.append(u"-var="_s + one.key() + u'=' + *one);
        return arguments;
    }

    // The tool has the last word on variables: where it works otherwise than the text said, nothing of it would be found again.
    static Result<void> worksWhereLooked(const Survey &surveyed, const PlanView &plan)
    {
        const QList<hcl::Syntax> files = surveyed.source.modules.value(surveyed.source.root);
        const auto agree = [](const ProviderPlace &one, const ProviderPlace &other) { return !one.isKnown || !other.isKnown || one == other; };
        if (std::ranges::equal(providerPlaces(files, knownVariables(files, {nativeValues(plan.variables)}, {})), surveyed.places, agree))
            return {};
        return failure(u"stateless.provider-place"_s, say("The plan uses another region, profile or role than discovery did. Pass their variables with --var."));
    }

    Result<void> report(const QList<Diagnostic> &findings) const
    {
        for (const Diagnostic &finding : findings)
            m_voice.finding(finding);
        if (hasErrors(findings))
            return failure(u"stateless.lint"_s, say("This root module cannot run in stateless mode."));
        return {};
    }

    Result<void> complain(const QList<Error> &problems) const
    {
        if (problems.isEmpty())
            return {};
        for (const Error &problem : problems)
            m_voice.finding({problem.id, Severity::Error, problem.message, {}, {}, {}});
        return failure(u"stateless.identity"_s, say("Cannot plan because of the errors above."));
    }

    // Does nothing while the provider configuration that gives access to the store is not known.
    Result<void> openStore(const QList<ProviderPlace> &places)
    {
        const ProviderPlace provider = *std::ranges::min_element(places, {}, &ProviderPlace::alias);
        if (m_store || m_request.records.isEmpty() || !provider.isKnown)
            return {};
        const auto store = aside([&] { return RecordStore::open(m_request.records, provider, m_request.environment, m_request.discoveryAttempts()); });
        if (!store)
            return std::unexpected(store.error());
        m_store = *store;
        if (!m_request.takesLease)
            return {};
        const auto interrupt = [this] {
            m_voice.say(say("The lease on this estate could not be renewed. Stopping."));
            stop();
        };
        m_lease = std::make_unique<Lease>(m_store, m_planned.estate);
        return m_lease->acquire([this, interrupt] { QMetaObject::invokeMethod(&m_ownThread, interrupt, Qt::QueuedConnection); });
    }

    Result<void> signIn(const Survey &surveyed)
    {
        if (const QList<Diagnostic> &findings = m_workspace->inspection().findings; hasErrors(findings))
            return report(findings);
        if (m_workspace->providerVersion().section(u'.', 0, 0) != catalog().providerVersion.section(u'.', 0, 0)) {
            const QString warning = say("Discovery was tested with AWS provider %1, but this root module uses %2.").arg(catalog().providerVersion, m_workspace->providerVersion());
            if (m_request.strict)
                return failure(u"stateless.strict"_s, warning);
            m_planned.notes.append(warning);
        }
        QList<ProviderPlace> places = surveyed.places;
        if (m_request.known) // a generated root module never uses the default credentials
            places.removeIf([](const ProviderPlace &place) { return place.alias.isEmpty(); });
        for (ProviderPlace &place : places) {
            const Result<ProviderPlace> evaluated = place.isKnown ? place : m_workspace->evaluate(place, variableArguments());
            if (!evaluated || !evaluated->isKnown) {
                const QString message = say("Cannot evaluate the provider's region, profile or role; give its variables values, and do not use resources or data sources. %1");
                return report({{u"stateless.provider-place"_s, Severity::Error, message.arg(evaluated ? QString() : evaluated.error().message), place.where, {}, {}}});
            }
            place = *evaluated;
        }
        Result<CloudReader> opened = aside([&] { return CloudReader::open(places, m_request.environment, m_request.discoveryAttempts(), m_stop.get_token()); });
        if (!opened)
            return std::unexpected(opened.error());
        m_reader.emplace(std::move(*opened));
        return openStore(places);
    }

    Result<Convergence> discoverEstate()
    {
        m_voice.say(say("Discovering the resources of estate %1").arg(m_planned.estate));
        Result<Inventory> inventory = m_reader->inventory(m_discovery);
        if (!inventory)
            return std::unexpected(inventory.error());
        m_inventory = *inventory;
        if (m_request.state) {
            const Result<QList<LiveObject>> objects = withState(inventory->owned);
            if (!objects)
                return std::unexpected(objects.error());
            inventory->owned = *objects;
        }
        std::optional<Records> records;
        if (m_store) {
            const Result<Records> stored = m_store->load(m_planned.estate);
            if (!stored)
                return std::unexpected(stored.error());
            m_records = *stored;
            m_planned.movesRecords = std::ranges::any_of(m_records.keys(), [this](const QString &address) {
                return m_request.policy.moved(parseAddress(address).value_or(Address())).text() != address;
            });
            records = recordsInState(m_request.state.value_or(QByteArray())).value_or(Records());
            records->insert(m_records);
        }
        const Inspection &inspection = m_workspace->inspection();
        Convergence convergence({m_planned.estate, inspection.sets, {}}, m_request.policy, m_reader->access(m_workspace->folder()), inspection.blocks);
        if (m_request.known)
            convergence.remember(*m_request.known);
        convergence.start(*inventory, records);
        return convergence;
    }

    Result<void> planOnce(const Survey &surveyed, const Convergence &convergence)
    {
        if (const auto written = m_workspace->write(convergence.seeds(), convergence.markers()); !written)
            return written;
        m_voice.say(say("Planning (pass %1)").arg(++m_passes));
        const Tool::Ended ended = m_tool->ask(QStringList{u"plan"_s, u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s, u"-out="_s + planFile} + variableArguments()
                                              + m_request.planArguments);
        if (!ended.ok()) {
            const qsizetype firstError = std::max<qsizetype>(0, ended.said.indexOf("\nError: "_L1)); // the plan before it is provisional
            return failure(u"stateless.tool"_s, say("The plan failed:\n%1").arg(ended.said.sliced(firstError).trimmed() + ended.outcome.message));
        }
        const Result<QByteArray> json = m_tool->plan(planFile);
        const Result<PlanView> view = json.and_then(readPlanView);
        if (!view)
            return std::unexpected(view.error());
        m_view = *view;
        m_json = *json;
        // What comes before them is the difference from the temporary state, and is not drift.
        m_planned.toolOutput = ended.said.section(u"will perform the following actions:"_s, -1).section(u"\nSaved the plan to:"_s, 0, 0);
        QHash<QString, BlockFacts> blocks = m_workspace->inspection().blocks;
        QList<Diagnostic> rejected;
        for (const PlannedInstance &instance : view->instances) {
            if (instance.isDeclared())
                rejected += blocks.take(instance.address.declaration()).ifPlanned;
        }
        return report(rejected).and_then([&] { return worksWhereLooked(surveyed, *view); });
    }

    // Nothing is created on the word of the tag index. Returns true if discovery must be repeated.
    bool widenDiscovery()
    {
        const QSet<QString> created = createdTypes(m_view);
        const bool wasPartial = created.intersects(m_inventory.indexedOnly)
            || std::ranges::any_of(created, [this](const QString &type) { return rowOf(type) && !m_discovery.types.contains(type); });
        m_discovery.types += created;
        m_discovery.exhaustive += created;
        return wasPartial;
    }

    // Returns true if the policy deletes foreign resources, which takes another plan.
    Result<bool> reviewForeign(Convergence &convergence)
    {
        const Policy &policy = m_request.policy;
        m_planned.reportsForeign = policy.undeclaredUntagged != Policy::Foreign::Keep;
        QSet<QString> types = typesInScope(m_planned.reportsForeign ? policy.scope : PolicyScope());
        for (const PlannedInstance &instance : std::as_const(m_view.instances)) {
            if (const TypeRow *row = rowOf(instance.address.type); row && (m_planned.reportsForeign || (instance.isNew() && canMatch(*row) && !m_request.known)))
                types.insert(row->type);
        }
        m_planned.foreign = findForeign(m_reader->access({}), m_planned.estate, types, m_view);
        for (const AdoptionCandidate &obstacle : convergence.obstacles()) {
            m_planned.foreign.candidates.removeIf([&obstacle](const AdoptionCandidate &one) { return one.address == obstacle.address; });
            m_planned.foreign.candidates.append(obstacle);
        }
        return foreignToDelete(m_planned.foreign, policy, m_json).transform([&](const QList<LiveObject> &resources) {
            convergence.deleteForeign(resources, m_view);
            return !resources.isEmpty();
        });
    }

    Result<void> converge(const Survey &surveyed)
    {
        m_discovery = {m_planned.estate, m_workspace->inspection().types, {}, m_request.policy.foreign, m_request.allServices};
        Result<Convergence> convergence = aside([this] { return discoverEstate(); });
        bool hasSeenForeign = false;
        for (int round = 0; round < mostPlans; ++round) {
            if (!convergence)
                return std::unexpected(convergence.error());
            if (const auto planned = complain(convergence->problems()).and_then([&] { return planOnce(surveyed, *convergence); }); !planned)
                return planned;
            if (widenDiscovery()) {
                convergence = aside([this] { return discoverEstate(); });
                continue;
            }
            if (aside([&] { return convergence->learn(m_view) || convergence->settle(m_view); }) || !convergence->problems().isEmpty())
                continue;
            const Result<bool> deletesForeign = std::exchange(hasSeenForeign, true) ? false : aside([&] { return reviewForeign(*convergence); });
            if (!deletesForeign)
                return std::unexpected(deletesForeign.error());
            if (*deletesForeign)
                continue;
            m_pending = {m_discovery, m_inventory, m_view, convergence->released()};
            for (const Seed &seed : convergence->released()) {
                if (const PlannedInstance *instance = m_view.find(seed.address.text()); !instance || !instance->destroys())
                    m_planned.released.insert(seed.address.text(), seed.id);
            }
            m_planned.targets = m_reader->access({}).places.values();
            m_planned.notes += convergence->notes();
            m_planned.known = convergence->seeds().size();
            m_planned.kept = convergence->kept();
            m_planned.isComplete = convergence->isComplete();
            if (m_request.strict && !m_planned.isComplete)
                return failure(u"stateless.strict"_s, m_planned.notes.last());
            return {};
        }
        return failure(u"stateless.identity"_s, say("Discovery did not finish after %1 plans. Check for names that change in every plan.").arg(mostPlans));
    }

    // Between a plan and a yes lies time, and another may have made the same meanwhile.
    Result<void> stillStands()
    {
        if (const auto unchanged = aside([this] { return m_pending.checkUnchanged(*m_reader); }); !unchanged)
            return unchanged;
        if (const Result<Records> records = m_store ? m_store->load(m_planned.estate) : m_records; records != m_records)
            return std::unexpected(records.error_or(estateChanged()));
        // A store that cannot be written must fail before the apply, not after it.
        if (const auto writable = m_store ? m_store->save(m_planned.estate, {}, {}) : Result<void>(); !writable)
            return writable;
        return m_lease ? m_lease->renew() : Result<void>();
    }

    Result<Records> currentRecords() const
    {
        Result<Records> records = recordsInState(m_workspace->state());
        if (!records)
            return std::unexpected(records.error());
        for (const QString &address : records->keys()) { // a failed destroy must not record an undeclared resource
            if (!m_workspace->inspection().blocks.contains(parseAddress(address).value_or(Address()).declaration()) && !m_records.contains(address))
                records->remove(address);
        }
        for (const QString &address : std::as_const(m_planned.kept)) {
            if (m_records.contains(address))
                records->insert(address, m_records.value(address));
        }
        return records;
    }

    Result<void> storeRecords(const Result<Records> &records)
    {
        return records.and_then([this](const Records &now) { return m_store->save(m_planned.estate, m_records, now).transform([&] { m_records = now; }); });
    }

    // Also after a failed apply, which may have created resources.
    Result<void> saveRecords()
    {
        if (!m_store)
            return {};
        const Result<Records> records = currentRecords();
        const Result<void> saved = aside([&] { return storeRecords(records); });
        if (saved || !records)
            return saved;
        const QString rescue = QDir::current().filePath(u"%1-%2.records.json"_s.arg(m_planned.estate).arg(QDateTime::currentSecsSinceEpoch()));
        const auto rescued = files::replaceFile(rescue, encodeRecords(*records, m_planned.estate), {.root = {}, .mode = 0600});
        const QString advice = rescued ? say("Before the next run, copy %1 to %2/records.json in the store.").arg(rescue, m_planned.estate) : rescued.error().message;
        return failure(u"stateless.records"_s, say("Cannot store the records of this apply: %1. %2").arg(saved.error().message, advice));
    }

    // What carries tags already needs no state to say whose it is.
    Result<QList<LiveObject>> withState(QList<LiveObject> objects) const
    {
        const Result<QList<LiveObject>> remembered = objectsInState(*m_request.state, m_planned.estate);
        if (!remembered)
            return remembered;
        const QList<LiveObject> marked = objects;
        for (const LiveObject &one : *remembered) {
            if (std::ranges::none_of(marked, [&one](const LiveObject &other) { return other.type == one.type && other.id == one.id; }))
                objects.append(one);
        }
        return objects;
    }

    Result<void> judge()
    {
        const Result<gate::PlanTerms> terms = gate::readTerms(m_json);
        Result<gate::Plan> plan = gate::readPlan(std::exchange(m_json, {}), {true, true});
        if (!terms || !plan)
            return std::unexpected(terms ? plan.error() : terms.error());
        m_planned.terms = *terms;
        for (const auto &[address, id] : std::as_const(m_planned.released).asKeyValueRange())
            m_planned.terms.insert(u"%1 (%2)"_s.arg(address, id), {{u"untag"_s}, {}});
        m_planned.verdict = gateEstate(std::move(*plan), m_request.whitelist, m_request.allowedChanges, m_request.policy, m_planned.foreign.candidates,
                                       m_planned.released.keys());
        for (const PlannedInstance &instance : std::as_const(m_view.instances)) {
            if (!instance.isNoOp() || !instance.previousAddress.isEmpty())
                m_planned.changes.append(changeOf(instance));
        }
        return {};
    }

    RunRequest m_request;
    Voice m_voice;
    std::stop_source m_stop;
    QObject m_ownThread; ///< receives calls from the lease's thread
    std::shared_ptr<RecordStore> m_store;
    std::unique_ptr<Lease> m_lease;   ///< outlives the tool
    std::optional<Scratch> m_scratch; ///< outlives the tool
    std::shared_ptr<Tool> m_tool;
    std::optional<Workspace> m_workspace;
    std::optional<CloudReader> m_reader;
    DiscoveryScope m_discovery;
    Inventory m_inventory; ///< as listed before the plan
    Records m_records;     ///< as stored before the plan
    PendingApply m_pending;
    int m_passes = 0;
    PlanView m_view;
    QByteArray m_json;
    Planned m_planned;
};

bool Planned::hasChanges() const
{
    return !released.isEmpty() || std::ranges::any_of(changes, [](const PlannedChange &change) { return change.verb != "no-op"_L1; });
}

bool Planned::onlyMarks() const
{
    return released.isEmpty() && std::ranges::all_of(changes, &PlannedChange::onlyMarks);
}

Run::Run(RunRequest request, Voice voice) : m_work(std::make_unique<Work>(std::move(request), std::move(voice))) {}

Run::~Run() = default;

Result<Planned> Run::plan()
{
    return m_work->plan();
}

SavedPlan Run::savedPlan() const
{
    return m_work->savedPlan();
}

Result<void> Run::apply()
{
    return m_work->apply();
}

Result<QByteArray> Run::outputs() const
{
    return m_work->outputs();
}

Result<QByteArray> Run::exportState()
{
    return m_work->exportState();
}

void Run::stop()
{
    m_work->stop();
}

} // namespace csis::stateless
