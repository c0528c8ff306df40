// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/run.h"

#include "core/gate/attributes.h"
#include "core/stateless/statefile.h"
#include "workers/files/atomic.h"
#include "workers/stateless/cloudreader.h"
#include "workers/stateless/lease.h"
#include "workers/stateless/say.h"
#include "workers/stateless/scratch.h"
#include "workers/stateless/workspace.h"

#include <QDir>
#include <QEventLoop>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>
#include <QThread>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int mostPlans = 12; // a chain of owners is short; what does not end by then never would
constexpr int listingRetries = 30;
constexpr std::chrono::seconds listingPause{3};
const QString planFile = u"csis-stateless.plan"_s;

// Questions to services wait; signals must not.
template<class Ask> auto aside(const Ask &ask)
{
    std::optional<decltype(ask())> answer;
    QEventLoop loop;
    const std::unique_ptr<QThread> thread(QThread::create([&] { answer.emplace(ask()); }));
    QObject::connect(thread.get(), &QThread::finished, &loop, &QEventLoop::quit);
    thread->start();
    loop.exec();
    thread->wait();
    return std::move(*answer);
}

QString verbOf(const PlannedInstance &instance)
{
    const bool destroys = instance.destroys();
    if (instance.actions.contains("create"_L1))
        return destroys ? u"replace"_s : u"create"_s;
    return destroys ? u"destroy"_s : instance.actions.value(0);
}

QString oneLine(QString text)
{
    constexpr qsizetype widest = 80;
    text.replace(u'\n', u' ');
    for (qsizetype i = std::min(text.size(), widest) - 1; i >= 0; --i) {
        if (text[i].category() == QChar::Other_Control)
            text.replace(i, 1, u"\\x%1"_s.arg(int(text[i].unicode()), 2, 16, QChar(u'0')));
    }
    return text.size() > widest ? text.first(widest) + u'…' : text.isEmpty() ? u"nothing"_s : text;
}

QJsonArray ownTagBlocks(const QJsonObject &attributes)
{
    QJsonArray blocks;
    for (const QJsonValue &block : attributes["tag"_L1].toArray()) {
        if (!isMarkerTag(block["key"_L1].toString()))
            blocks.append(block);
    }
    return blocks;
}

PlannedChange changeOf(const PlannedInstance &instance)
{
    PlannedChange change{instance.address.text(), instance.before["id"_L1].toString(), true, verbOf(instance), {}, {}};
    change.onlyMarks = change.verb == "update"_L1 || change.verb == "no-op"_L1;
    QJsonArray attributes;
    const QList<gate::Attribute> differing = gate::attributesOf(instance.entry);
    // The provider repeats a resource's own tags among all of them.
    const auto isRepeated = [&differing](const gate::Attribute &one) {
        return one.path.startsWith("tags_all."_L1)
            && std::ranges::any_of(differing, [&one](const gate::Attribute &other) { return other.path == "tags."_L1 + one.path.sliced(9); });
    };
    for (const gate::Attribute &one : differing) {
        if (isRepeated(one))
            continue;
        const bool isTag = one.path.startsWith("tags."_L1) || one.path.startsWith("tags_all."_L1);
        const bool isMarkerBlock = one.path.section(u'[', 0, 0) == "tag"_L1 && ownTagBlocks(instance.before) == ownTagBlocks(instance.after);
        change.onlyMarks = change.onlyMarks && (isMarkerBlock || (isTag && isMarkerTag(one.path.section(u'.', 1))));
        const QString after = one.unknown ? say("known after the apply") : oneLine(one.after);
        const QString values = one.sensitive ? say("sensitive") : oneLine(one.before) + u" → "_s + after;
        if (change.verb == "update"_L1 || one.replaces)
            change.details.append(one.path + u": "_s + values + (one.replaces ? say(" (forces a replacement)") : QString()));
        QJsonObject attribute{{u"path"_s, one.path}};
        if (one.sensitive)
            attribute.insert(u"sensitive"_s, true);
        else
            attribute.insert(u"before"_s, one.before);
        if (!one.sensitive && !one.unknown)
            attribute.insert(u"after"_s, one.after);
        if (change.verb == "update"_L1 || change.verb == "replace"_L1)
            attributes.append(attribute);
    }
    if (!instance.previousAddress.isEmpty())
        change.details.prepend(say("moved from %1").arg(instance.previousAddress));
    change.json = {{u"address"_s, change.address}, {u"id"_s, change.id}, {u"action"_s, change.verb}, {u"attributes"_s, attributes}};
    return change;
}

// The resources in `inventory`, without the types that it or `other` lists only in part.
QSet<QString> marked(const Inventory &inventory, const Inventory &other)
{
    QSet<QString> found;
    for (const LiveObject &one : inventory.owned) {
        if (!inventory.indexedOnly.contains(one.type) && !other.indexedOnly.contains(one.type))
            found.insert(one.type + u' ' + one.id + u' ' + one.tags.value(QString::fromLatin1(addressTag)));
    }
    return found;
}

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
    Work(RunRequest request, Voice voice) : m_request(std::move(request)), m_voice(std::move(voice)) {}

    Result<Planned> plan()
    {
        const Result<Survey> surveyed = survey(m_request.root, m_request.variables, m_request.valueFiles, m_request.environment,
                                               {!m_request.records.isEmpty(), m_request.strict}, false);
        if (!surveyed)
            return std::unexpected(surveyed.error());
        if (const auto admitted = report(surveyed->inspection.findings); !admitted)
            return std::unexpected(admitted.error());
        const Result<QString> estate = estateOf(*surveyed);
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
        const Tool::Ended ended = m_tool->run({u"apply"_s, u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s,
                                               u"-parallelism=%1"_s.arg(m_request.parallelism), planFile}, m_voice.output);
        const bool hasRun = ended.ok() || m_workspace->state() != projection;
        if (const auto saved = hasRun ? saveRecords() : Result<void>(); !saved)
            return saved;
        if (ended.ok())
            return aside([this] { return awaitListed(); });
        if (const auto why = stopped())
            return std::unexpected(*why);
        return failure(u"stateless.tool"_s, say("The apply failed. Fix the cause and run it again; it continues with the resources that were created."));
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

    // The name must not differ between two runs: what carries another one is not ours.
    Result<QString> estateOf(const Survey &surveyed) const
    {
        QStringList names = surveyed.estates;
        if (!m_request.estate.isEmpty() && !names.contains(m_request.estate))
            names.append(m_request.estate);
        if (names.isEmpty())
            return failure(u"stateless.estate"_s, say("No estate is named. Pass --estate, or set the tag tofu-estate in the provider's default_tags."));
        if (names.size() > 1)
            return failure(u"stateless.estate"_s, say("Several estates are named: %1. A root module can have only one.").arg(names.join(u", "_s)));
        if (!isEstateName(names.first()))
            return failure(u"stateless.estate"_s, say("Invalid estate name '%1'. Use up to 128 lowercase letters, digits and hyphens, starting with a letter.").arg(names.first()));
        return names.first();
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
        const auto store = aside([&] { return RecordStore::open(m_request.records, provider, m_request.environment, m_request.attempts); });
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
        for (ProviderPlace &place : places) {
            const Result<ProviderPlace> evaluated = place.isKnown ? place : m_workspace->evaluate(place, variableArguments());
            if (!evaluated || !evaluated->isKnown) {
                const QString message = say("Cannot evaluate the provider's region, profile or role; give its variables values, and do not use resources or data sources. %1");
                return report({{u"stateless.provider-place"_s, Severity::Error, message.arg(evaluated ? QString() : evaluated.error().message), place.where, {}, {}}});
            }
            place = *evaluated;
        }
        Result<CloudReader> opened = aside([&] { return CloudReader::open(places, m_request.environment, m_request.attempts, m_stop.get_token()); });
        if (!opened)
            return std::unexpected(opened.error());
        m_reader.emplace(std::move(*opened));
        return openStore(places);
    }

    Result<Convergence> discoverEstate()
    {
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
        convergence.start(*inventory, records);
        return convergence;
    }

    Result<void> planOnce(const Survey &surveyed, const Convergence &convergence)
    {
        if (const auto written = m_workspace->write(convergence.seeds(), convergence.markers()); !written)
            return written;
        const Tool::Ended ended = m_tool->ask(QStringList{u"plan"_s, u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s, u"-out="_s + planFile} + variableArguments());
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

    Result<void> converge(const Survey &surveyed)
    {
        m_discovery = {m_planned.estate, m_workspace->inspection().types, {}, m_request.policy.foreign, m_request.allServices};
        Result<Convergence> convergence = aside([this] { return discoverEstate(); });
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
        const Result<Inventory> now = aside([this] { return m_reader->inventory(m_discovery); });
        const Result<Records> records = m_store ? m_store->load(m_planned.estate) : m_records;
        if (!now || !records)
            return std::unexpected(now ? records.error() : now.error());
        if (marked(*now, m_inventory) != marked(m_inventory, *now) || *records != m_records)
            return failure(u"stateless.changed"_s, say("The estate changed after the plan was made. Nothing was applied; run the command again."));
        // A store that cannot be written must fail before the apply, not after it.
        if (const auto writable = m_store ? m_store->save(m_planned.estate, {}, {}) : Result<void>(); !writable)
            return writable;
        return m_lease ? m_lease->renew() : Result<void>();
    }

    // Also after a failed apply, which may have created resources.
    Result<void> saveRecords()
    {
        if (!m_store)
            return {};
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
        const Result<void> saved = aside([&] { return m_store->save(m_planned.estate, m_records, *records); });
        if (saved)
            return {};
        const QString rescue = QDir::current().filePath(u"%1-%2.records.json"_s.arg(m_planned.estate).arg(QDateTime::currentSecsSinceEpoch()));
        const auto rescued = files::replaceFile(rescue, encodeRecords(*records, m_planned.estate), {.root = {}, .mode = 0600});
        const QString advice = rescued ? say("Before the next run, copy %1 to %2/records.json in the store.").arg(rescue, m_planned.estate) : rescued.error().message;
        return failure(u"stateless.records"_s, say("Cannot store the records of this apply: %1. %2").arg(saved.error().message, advice));
    }

    // Listings are eventually consistent. An apply only succeeds once the next run would find what it created.
    Result<void> awaitListed()
    {
        QMap<QString, QString> missing; // address by its tag value
        for (const PlannedInstance &instance : std::as_const(m_view.instances)) {
            const TypeRow *row = rowOf(instance.address.type);
            if (row && row->isTaggable() && !instance.stands() && instance.isDeclared() && !m_inventory.gaps.contains(row->type))
                missing.insert(escaped(instance.address).value_or(QString()), instance.address.text());
        }
        for (int attempt = 0; !missing.isEmpty(); ++attempt) {
            if (attempt > listingRetries || (attempt > 0 && !cloud::waitFor(listingPause, m_stop.get_token()))) {
                return failure(u"stateless.not-listed"_s, say("Created, but not listed by AWS with their ownership tags: %1. Do not apply again while a plan "
                                                              "still wants to create them.").arg(missing.values().join(u", "_s)));
            }
            const Result<Inventory> now = m_reader->inventory(m_discovery);
            if (!now)
                return std::unexpected(now.error());
            for (const LiveObject &object : now->owned)
                missing.remove(readMarker(object.tags, m_planned.estate).address);
            if (attempt == 1 && !missing.isEmpty())
                m_voice.say(say("Waiting for AWS to list %1").arg(missing.values().join(u", "_s)));
        }
        return {};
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
        // The tool was told of ids alone: that it found more is no change outside, and what is gone was judged before.
        plan->facts->drifted.clear();
        plan->facts->vanished.clear();
        m_planned.verdict = gate::judge(std::move(*plan), m_request.whitelist);
        gate::Guards guards;
        guards.sanctions = m_request.allowedChanges;
        gate::applyGuards(m_planned.verdict, guards, std::nullopt);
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
    PlanView m_view;
    QByteArray m_json;
    Planned m_planned;
};

bool Planned::onlyMarks() const
{
    return std::ranges::all_of(changes, &PlannedChange::onlyMarks);
}

Run::Run(RunRequest request, Voice voice) : m_work(std::make_unique<Work>(std::move(request), std::move(voice))) {}

Run::~Run() = default;

Result<Planned> Run::plan()
{
    return m_work->plan();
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
