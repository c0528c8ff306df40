// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Three clones and a throwaway CI job edit, pull, revert, apply, decline and are killed at random. OpenTofu,
// AWS, git and the order of a run's steps are simulated; everything that decides is the product's.
//
// The model knows nothing of meta-state. Each name has a version that an apply increases, and a checkout
// knows a version if it applied it, found nothing to change in it, or descends from a commit that did.
#include "core/lifecycle/catchup.h"
#include "core/lifecycle/intent.h"
#include "core/meta/applied.h"
#include "core/meta/reread.h"
#include "core/operations/drift.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/safety/simulatedroot.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using test::SimulatedChange;
using test::SimulatedObject;
using test::SimulatedRoot;

namespace {

enum class Safeguard { None, CatchUp, UnseenEntries, UnseenPlans, RequestIds, Duplicates };

struct TeamEntry
{
    int setting = 0;
    bool protect = false;
    QStringList movedFrom;
    friend bool operator==(const TeamEntry &, const TeamEntry &) = default;
};

/// The tracked files, and what the model knows about them.
struct TeamFiles
{
    QMap<QString, TeamEntry> volumes;
    QMap<QString, QByteArray> meta;
    QSet<QString> journal; ///< the runs in meta-state/runs.yaml
    QSet<QString> known;   ///< name@version
};

struct TeamCommit
{
    TeamFiles files;
    QSet<int> ancestors; ///< including itself
    int parent = 0;
};

struct TeamCheckout
{
    int head = 0;
    TeamFiles files;
    QMap<QString, QString> unfinished; ///< the run that left an apply marker, by root module
    QSet<QString> knownFromKills;
};

class TeamModel
{
public:
    TeamModel(config::SourceTree project, quint32 seed, Safeguard removed, QMap<QString, int> &counts)
        : m_project(std::move(project)), m_random(seed), m_removed(removed), m_counts(counts)
    {
        TeamCheckout first;
        first.files.volumes = {{u"a"_s, {}}, {u"b"_s, {}}};
        first.files.meta = {
            {u"meta-state/lineage.yaml"_s,
             "builds: [{build_id: ami-1, series: workbench, runtime: aws-ohio, origin: stock}]\n"}};
        m_commits.append({first.files, {0}});
        run(first, {});
        push(first);
        m_clones = {first, first, first};
        for (TeamCheckout &clone : m_clones)
            clone.knownFromKills.clear();
    }

    void step()
    {
        const int index = m_random.bounded(3);
        TeamCheckout &clone = m_clones[index];
        log.append(u"clone %1:"_s.arg(index));
        if (chance(4))
            pull(clone);
        if (chance(12))
            revert(clone);
        else if (!chance(4))
            edit(clone);
        const Attempt attempt{
            .sync = chance(2), .declines = chance(8), .killAt = chance(4) ? 1 + m_random.bounded(3) : 0};
        if (chance(4)) {
            push(clone);
            // A job may be started again for an earlier commit.
            const int head = chance(4) ? m_commits[m_origin].parent : m_origin;
            TeamCheckout job{head, m_commits[head].files, {}, {}};
            log.append(u"CI:"_s);
            run(job, attempt);
            return;
        }
        run(clone, attempt);
        if (chance(3))
            push(clone);
    }

    QStringList violations;
    QStringList log;

private:
    struct Attempt
    {
        bool sync = false;
        bool declines = false;
        int killAt =
            0; ///< 1: before the state is saved, 2: before meta-state is, 3: before the backend's copy is
    };

    bool chance(int oneIn) { return m_random.bounded(oneIn) == 0; }

    void edit(TeamCheckout &clone)
    {
        QMap<QString, TeamEntry> &volumes = clone.files.volumes;
        const QString name(QChar(u'a' + m_random.bounded(5)));
        const QString other(QChar(u'a' + m_random.bounded(5)));
        const int kind = m_random.bounded(6);
        if (kind == 0) {
            requestReplacement(clone);
        } else if (!volumes.contains(name)) {
            volumes.insert(name, {});
        } else if (kind == 1 && volumes.size() > 1) {
            volumes.remove(name);
        } else if (kind == 2 && !volumes.contains(other)) {
            TeamEntry entry = volumes.take(name);
            entry.movedFrom = {name};
            volumes.insert(other, entry);
        } else if (kind == 3) {
            volumes[name].protect = !volumes[name].protect;
        } else {
            volumes[name].setting = ++m_counter;
        }
        log.append(u"edit %1 %2 %3"_s.arg(kind).arg(name, other));
    }

    void requestReplacement(TeamCheckout &clone)
    {
        const meta::MetaState meta = meta::read(clone.files.meta).state;
        meta::Pins pins = meta.pins;
        meta::requestReplacement(pins, meta, u"web"_s, u"ami-1"_s);
        if (m_removed == Safeguard::RequestIds)
            pins.replacementIds.clear();
        clone.files.meta.insert(u"meta-state/pins.yaml"_s, meta::encodePins(pins));
        m_replaceable.insert(meta::instanceId(meta, u"web"_s));
    }

    void commit(TeamCheckout &clone, const QSet<int> &merged = {})
    {
        m_commits.append({clone.files, m_commits[clone.head].ancestors + merged + QSet{int(m_commits.size())},
                          clone.head});
        clone.head = int(m_commits.size()) - 1;
    }

    // A conflict is resolved for either side, in meta-state file by file.
    template<typename T>
    QMap<QString, T> merge(const QMap<QString, T> &base, const QMap<QString, T> &ours,
                           const QMap<QString, T> &theirs)
    {
        const auto find = [](const QMap<QString, T> &map, const QString &key) {
            return map.contains(key) ? std::optional(map.value(key)) : std::nullopt;
        };
        QMap<QString, T> merged;
        QStringList keys = ours.keys() + theirs.keys();
        keys.removeDuplicates();
        for (const QString &key : std::as_const(keys)) {
            const bool takesOurs =
                find(theirs, key) == find(base, key) || (find(ours, key) != find(base, key) && chance(2));
            if (const std::optional<T> value = find(takesOurs ? ours : theirs, key))
                merged.insert(key, *value);
        }
        return merged;
    }

    void pull(TeamCheckout &clone)
    {
        log.append(u"pull"_s);
        const TeamCommit origin = m_commits[m_origin];
        if (m_commits[clone.head].ancestors.contains(m_origin))
            return;
        commit(clone);
        const TeamFiles base =
            m_commits[std::ranges::max(m_commits[clone.head].ancestors & origin.ancestors)].files;
        TeamFiles &files = clone.files;
        files = {merge(base.volumes, files.volumes, origin.files.volumes),
                 merge(base.meta, files.meta, origin.files.meta), files.journal + origin.files.journal,
                 files.known + origin.files.known};
        if (files.volumes.isEmpty())
            files.volumes = origin.files.volumes;
        commit(clone, origin.ancestors);
    }

    void push(TeamCheckout &clone)
    {
        pull(clone);
        commit(clone);
        m_origin = clone.head;
        log.append(u"push"_s);
    }

    void revert(TeamCheckout &clone)
    {
        const int parent = m_commits[clone.head].parent;
        if (parent == 0)
            return;
        commit(clone);
        clone.files.volumes = m_commits[parent].files.volumes;
        clone.files.meta = m_commits[parent].files.meta;
        commit(clone);
        log.append(u"revert"_s);
    }

    config::ConfigurationPtr load(const TeamFiles &files)
    {
        QStringList entries;
        for (const auto &[name, entry] : files.volumes.asKeyValueRange())
            entries.append(u"{name: %1, protect: %2, moved_from: [%3], tags: {Setting: s%4}}"_s.arg(
                name, entry.protect ? u"true"_s : u"false"_s, entry.movedFrom.join(u','),
                QString::number(entry.setting)));
        m_project.files.insert(u"storages/storages.yaml"_s,
                               "storages: [" + entries.join(u',').toUtf8() + "]\n");
        m_project.files.insert(u"instances/instances.yaml"_s, "instances: [{name: web, image: workbench}]\n");
        const config::Loaded loaded = m_loader.load(m_project);
        return loaded.loads ? loaded.configuration : nullptr;
    }

    template<typename Files> void store(const Files &files)
    {
        for (const auto &[name, bytes] : files) {
            if (std::exchange(m_checkout->files.meta[u"meta-state/"_s + name], bytes) != bytes)
                m_meta = meta::withFiles(m_meta, {{name, bytes}}).state;
        }
    }

    SimulatedRoot &backend(const lifecycle::Root &root)
    {
        return root.name == "disks"_L1 ? m_disks : m_machines;
    }

    lifecycle::BackendView view(const lifecycle::Root &root)
    {
        std::optional<lifecycle::BackendView> &known = m_views[{root.name, backend(root).serial}];
        if (!known) {
            const QByteArray state = backend(root).state();
            const QByteArray text = gate::readStoredValue(state, gate::sharedRecordsName)->text;
            known = {*lifecycle::readRootState(state),
                     text.isEmpty() ? std::nullopt : std::optional(*lifecycle::SharedRecords::decode(text))};
        }
        return *known;
    }

    bool isInHistory(const lifecycle::BackendView &stored) const
    {
        return stored.records && std::ranges::any_of(m_commits[m_checkout->head].ancestors, [&](int one) {
                   return QString::number(one) == stored.records->commit ||
                          m_commits[one].files.journal.contains(stored.records->run);
               });
    }

    bool checkBackend(const lifecycle::Root &root, bool sync)
    {
        const lifecycle::BackendView stored = view(root);
        const lifecycle::Position position = lifecycle::positionOf(m_meta, root, stored);
        const bool isCurrent = position == lifecycle::Position::Current;
        if (!isCurrent && position != lifecycle::Position::Behind)
            violations.append(u"the state of %1 is taken for lost"_s.arg(root.name));
        if (isCurrent && !(sync && stored.records) &&
            (meta::appliedRoots(m_meta).value(root.name).unseen.isEmpty() || !isInHistory(stored)))
            return true;
        Result<lifecycle::CatchUp> update =
            lifecycle::catchUp(*m_configuration, m_meta, root, stored, isInHistory(stored), {m_run, {}});
        if (!update)
            violations.append(update.error().message);
        if (!update || (update->needsPull && !sync))
            return false;
        if (m_removed == Safeguard::CatchUp)
            update->files.removeIf([](const auto &file) { return file.key() != meta::file::applied; });
        m_counts[u"caught up"_s] += !isCurrent;
        store(update->files.toStdMap());
        return true;
    }

    void run(TeamCheckout &checkout, const Attempt &attempt)
    {
        static const QList<lifecycle::Root> roots{{.lifecycle = u"storage"_s, .name = u"disks"_s},
                                                  {.lifecycle = u"instance-image"_s, .name = u"machines"_s}};
        m_checkout = &checkout;
        m_run = u"run%1"_s.arg(++m_counter);
        log.append(
            u"%1 of %2 sync=%3 declines=%4 kill=%5"_s.arg(m_run, checkout.files.volumes.keys().join(u','))
                .arg(attempt.sync)
                .arg(attempt.declines)
                .arg(attempt.killAt));
        m_configuration = load(checkout.files);
        if (!m_configuration)
            return;
        m_meta = meta::read(checkout.files.meta).state;
        lifecycle::RunOptions options{
            .lifecycles = {lifecycle::Lifecycle::Storage, lifecycle::Lifecycle::InstanceImage},
            .runId = m_run,
            .dryRun = false,
            .noMove = true};
        for (const lifecycle::Root &root : roots) {
            if (const QString killed = checkout.unfinished.take(root.name);
                !killed.isEmpty() && killed == m_lastLease.value(root.name) &&
                view(root).revision() <= meta::appliedRoots(m_meta).value(root.name).revision) {
                record(lifecycle::emitTree(*m_configuration, m_meta, options), root, true);
                publish(root, {});
            }
        }
        const QMap<QString, QByteArray> before = checkout.files.meta;
        if (!std::ranges::all_of(
                roots, [&](const lifecycle::Root &root) { return checkBackend(root, attempt.sync); })) {
            checkout.files.meta = before;
            return stop(u"behind"_s);
        }
        store(lifecycle::movedFiles(m_meta, lifecycle::declaredMoves(*m_configuration, m_meta)));
        if (m_removed == Safeguard::UnseenEntries)
            options.allowedChanges = {{u"module"_s, gate::overwriteRule, {}}};
        QList<lifecycle::Block> blocks = lifecycle::reviewIntent(*m_configuration, m_meta, options).blocks;
        if (blocks.size() == 1 && blocks.first().reason == "removals"_L1)
            options.allowRemovals = int(blocks.takeFirst().items.size());
        if (!blocks.isEmpty())
            return stop(u"intent: "_s + blocks.first().reason);
        const lifecycle::Emission emission = lifecycle::emitTree(*m_configuration, m_meta, options);
        for (const lifecycle::EmittedFile &file : emission.files) {
            if (file.path == "meta-state/pins.yaml"_L1)
                store(std::map<QString, QByteArray>{{meta::file::pins, file.bytes}});
        }
        if (std::ranges::all_of(emission.roots, [&](const lifecycle::Root &root) {
                return applyRoot(emission, root, attempt);
            }))
            ++m_counts[u"completed"_s];
    }

    void stop(const QString &reason)
    {
        ++m_counts[reason];
        log.append(u"stopped: "_s + reason);
    }

    bool applyRoot(const lifecycle::Emission &emission, const lifecycle::Root &root, const Attempt &attempt)
    {
        const QList<SimulatedChange> planned = backend(root).plan(emission, root);
        QList<SimulatedChange> changes = planned;
        changes.removeIf(std::mem_fn(&SimulatedChange::isNoOp));
        gate::Guards guards = *gate::readGuards(emission.file(root.folder + u"/guards.json"_s)->bytes);
        guards.sanctions.removeIf(
            [](const gate::GuardSanction &one) { return one.rule == gate::overwriteRule; });
        if (m_removed == Safeguard::UnseenPlans)
            guards.unseen.clear();
        if (const gate::Verdict verdict = backend(root).gate(planned, root, guards); !verdict.passed()) {
            log += verdict.errors();
            // Meta-state rightly lists what the state lacks after a killed delete, or a merge of half an
            // import.
            if (verdict.rule == "lost-state"_L1 && m_knownToAll.isEmpty() && !m_hasImported)
                violations.append(u"the state of %1 is taken for lost"_s.arg(root.name));
            stop(u"gate: "_s + verdict.rule);
            return false;
        }
        if (m_removed != Safeguard::Duplicates && wouldDuplicate(root, changes)) {
            stop(u"duplicate"_s);
            return false;
        }
        if (!changes.isEmpty() && attempt.declines) {
            stop(u"declined"_s);
            return false;
        }
        if (!changes.isEmpty())
            m_lastLease.insert(root.name, m_run);
        const int killAt = changes.isEmpty() ? 0 : attempt.killAt;
        if (killAt != 0)
            changes.resize(1 + m_random.bounded(int(changes.size())));
        for (const SimulatedChange &change : std::as_const(changes))
            carryOut(root, change, killAt == 1 && &change == &changes.constLast());
        for (const QString &name : killAt == 0 ? QStringList() : namesOf(root)) {
            const auto plan = std::ranges::find(planned, name, &SimulatedChange::name);
            if (plan == planned.end() || plan->isNoOp())
                m_checkout->knownFromKills.insert(versionOf(name));
        }
        if (killAt == 1 || killAt == 2)
            m_checkout->unfinished.insert(root.name, m_run);
        const bool isPartial =
            std::ranges::count_if(planned, std::not_fn(&SimulatedChange::isNoOp)) > changes.size();
        if (killAt == 0 || killAt == 3)
            record(emission, root, isPartial);
        if (killAt != 0) {
            for (const SimulatedChange &change : std::as_const(changes)) {
                // Nothing may show that the name was ever used, and using it again loses nothing.
                if (change.actions == QStringList{u"delete"_s})
                    m_knownToAll.insert(versionOf(change.name()));
            }
            stop(u"killed"_s);
            return false;
        }
        const bool isCommitted = m_checkout->files.volumes == m_commits[m_checkout->head].files.volumes;
        publish(root, isCommitted ? QString::number(m_checkout->head) : QString());
        noteSuccess(root, isCommitted);
        return true;
    }

    // The user then imports what was found, or deletes it.
    bool wouldDuplicate(const lifecycle::Root &root, const QList<SimulatedChange> &changes)
    {
        QList<model::ItemRef> created;
        for (const SimulatedChange &change : changes) {
            if (change.actions == QStringList{u"create"_s})
                created.append({lifecycle::itemKindOf(root), change.name()});
        }
        const auto list = [this](const QString &, const QString &) -> Result<QList<live::Resource>> {
            QList<live::Resource> resources;
            for (const auto &[id, name] : m_cloud.asKeyValueRange())
                resources.append(
                    {id, u"available"_s, 0, {{u"Name"_s, name}, {u"csis_config"_s, u"quickstart"_s}}, {}});
            return resources;
        };
        operations::Reality reality;
        reality.untracked = operations::findUntracked(*m_configuration, m_meta, created, list);
        for (const operations::Untracked &one : std::as_const(*reality.untracked))
            reality.storages.insert(one.item.name, live::Resource{one.id});
        store(operations::importState(*m_configuration, m_meta, reality, {}, m_run).files.toStdMap());
        m_hasImported |= !reality.untracked->isEmpty();
        return !reality.untracked->isEmpty();
    }

    void touch(const QString &name, const QString &what)
    {
        QSet<QString> known = m_checkout->files.known + m_checkout->knownFromKills + m_knownToAll;
        for (const int one : std::as_const(m_commits[m_checkout->head].ancestors))
            known += m_commits[one].files.known;
        if (m_versions.contains(name) && !known.contains(versionOf(name)))
            violations.append(u"%1: %2, unaware of its last change"_s.arg(name, what));
        ++m_versions[name];
        m_checkout->knownFromKills.insert(versionOf(name));
    }

    QString versionOf(const QString &name) const { return u"%1@%2"_s.arg(name).arg(m_versions.value(name)); }

    void carryOut(const lifecycle::Root &root, const SimulatedChange &change, bool losesState)
    {
        const QString what = change.actions.join(u'+');
        log.append(u"%1 %2 %3 %4"_s.arg(what, change.module, change.movedFrom, change.before.id));
        ++m_counts[change.imports ? u"import"_s : change.movedFrom.isEmpty() ? what : u"move"_s];
        SimulatedObject object{change.before.id, change.setting};
        if (change.actions.contains(u"delete"_s)) {
            if (m_protected.contains(object.id))
                violations.append(u"%1 was protected"_s.arg(change.name()));
            if (change.name() == "web"_L1 ? !m_replaceable.contains(object.id)
                                          : m_checkout->files.volumes.contains(change.name()))
                violations.append(u"nobody asked to destroy %1"_s.arg(object.id));
            m_cloud.remove(std::exchange(object.id, {}));
        }
        if (change.actions.contains(u"create"_s)) {
            if (std::ranges::contains(m_cloud, change.name()))
                violations.append(u"%1 exists twice"_s.arg(change.name()));
            object.id = u"id-%1"_s.arg(++m_counter);
        }
        if (!object.id.isEmpty())
            m_cloud.insert(object.id, change.name());
        if (losesState && change.actions == QStringList{u"create"_s})
            return;
        touch(change.name(), what);
        if (!change.movedFrom.isEmpty())
            touch(change.movedFrom.section(u'_', 1), u"rename"_s);
        SimulatedRoot &state = backend(root);
        state.objects.remove(change.movedFrom);
        state.objects.remove(change.module);
        if (!object.id.isEmpty())
            state.objects.insert(change.module, object);
        ++state.serial;
    }

    QStringList namesOf(const lifecycle::Root &root) const
    {
        QStringList names = m_versions.keys();
        names.removeIf(
            [&](const QString &name) { return (name == "web"_L1) != (root.name == "machines"_L1); });
        return names;
    }

    void noteSuccess(const lifecycle::Root &root, bool isCommitted)
    {
        for (const auto &[name, entry] : m_checkout->files.volumes.asKeyValueRange()) {
            const QString id = backend(root).objects.value(u"module.storage_"_s + name).id;
            if (id.isEmpty() || entry.protect == m_protected.contains(id))
                continue;
            if (!entry.protect)
                touch(name, u"unprotect"_s);
            else
                ++m_versions[name];
            entry.protect ? void(m_protected.insert(id)) : void(m_protected.remove(id));
        }
        for (const QString &name : namesOf(root)) {
            m_checkout->files.known.insert(versionOf(name));
            if (isCommitted)
                m_commits[m_checkout->head].files.known.insert(versionOf(name));
        }
    }

    void record(const lifecycle::Emission &emission, const lifecycle::Root &root, bool isPartial)
    {
        lifecycle::AppliedRun applied{
            .occasion = {m_run, {}}, .state = view(root).state, .complete = !isPartial, .partial = isPartial};
        for (const auto &[name, parameters] : emission.launchParams.all())
            applied.launchParams.insert(name, *parameters);
        store(lifecycle::recordApplied(*m_configuration, m_meta, root, applied).files.toStdMap());
        m_checkout->files.known += m_checkout->knownFromKills;
    }

    void publish(const lifecycle::Root &root, const QString &commit)
    {
        m_checkout->files.journal.insert(m_run);
        if (const auto next = lifecycle::nextRevision(*m_configuration, m_meta, root, view(root),
                                                      {{m_run, {}}, {}, commit}))
            backend(root).push(
                *gate::withStoredValue(backend(root).state(), gate::sharedRecordsName, next->encode(), {}));
        const lifecycle::BackendView stored = view(root);
        meta::AppliedRoots roots = meta::appliedRoots(m_meta);
        roots[root.name].serial = stored.state->serial;
        roots[root.name].addresses = stored.state->addresses;
        roots[root.name].revision = stored.revision();
        store(std::map<QString, QByteArray>{{meta::file::applied, meta::encodeApplied(roots)}});
    }

    config::SourceTree m_project;
    config::Loader m_loader;
    QRandomGenerator m_random;
    Safeguard m_removed;
    QMap<QString, int> &m_counts;
    int m_counter = 0;

    QList<TeamCommit> m_commits;
    int m_origin = 0;
    QList<TeamCheckout> m_clones;
    SimulatedRoot m_disks{u"aws_ebs_volume"_s};
    SimulatedRoot m_machines{u"aws_instance"_s};
    QMap<std::pair<QString, qint64>, std::optional<lifecycle::BackendView>>
        m_views;                        ///< by root module and serial
    QMap<QString, QString> m_lastLease; ///< the run that held it, by root module

    QMap<QString, QString> m_cloud; ///< the Name tag of each resource, by ID
    QMap<QString, int> m_versions;
    QSet<QString> m_protected;
    QSet<QString> m_replaceable;
    QSet<QString> m_knownToAll; ///< the versions that killed applies deleted
    bool m_hasImported = false;

    // The current run
    TeamCheckout *m_checkout = nullptr;
    config::ConfigurationPtr m_configuration;
    meta::MetaState m_meta;
    QString m_run;
};

} // namespace

class TeamProperty : public QObject
{
    Q_OBJECT

    /// The story of the first sequence with a violation.
    static QString firstViolation(int sequences, Safeguard removed, QMap<QString, int> &counts)
    {
        constexpr int steps = 10;
        const auto quickstart = test::treeFrom(test::sourceDir() + u"/examples/quickstart"_s);
        const int first = qEnvironmentVariableIntValue("CSIS_FIRST_SEED");
        for (int seed = first; seed < first + sequences; ++seed) {
            TeamModel model(*quickstart, quint32(seed), removed, counts);
            for (int step = 0; step < steps && model.violations.isEmpty(); ++step)
                model.step();
            if (!model.violations.isEmpty())
                return u"seed %1: %2\n%3"_s.arg(seed).arg(model.violations.join(u"; "_s),
                                                          model.log.join(u'\n'));
        }
        return {};
    }

private Q_SLOTS:
    void nothingIsLostIgnoredOrDuplicated()
    {
        QMap<QString, int> counts;
        const QString violation =
            firstViolation(qMax(150, qEnvironmentVariableIntValue("CSIS_SEEDS")), Safeguard::None, counts);
        qInfo() << counts;
        if (!violation.isEmpty())
            qInfo().noquote() << violation;
        QVERIFY(violation.isEmpty());
        for (const char *outcome :
             {"completed", "create", "update", "delete", "move", "delete+create", "behind", "caught up",
              "intent: behind", "gate: behind", "intent: protected", "duplicate", "declined", "killed"})
            QVERIFY2(counts.value(QString::fromLatin1(outcome)) > 0, outcome);
    }

    void theModelNoticesAMissingSafeguard_data()
    {
        QTest::addColumn<int>("removed");
        QTest::newRow("taking the backend's records") << int(Safeguard::CatchUp);
        QTest::newRow("entries that contradict unseen changes") << int(Safeguard::UnseenEntries);
        QTest::newRow("plans that touch unseen changes") << int(Safeguard::UnseenPlans);
        QTest::newRow("IDs in requests") << int(Safeguard::RequestIds);
        QTest::newRow("untracked resources") << int(Safeguard::Duplicates);
    }

    void theModelNoticesAMissingSafeguard()
    {
        QFETCH(int, removed);
        QMap<QString, int> counts;
        const QString violation = firstViolation(2000, Safeguard(removed), counts);
        QVERIFY(!violation.isEmpty());
        qInfo().noquote() << violation.section(u'\n', 0, 0);
    }
};

CSIS_TEST_MAIN(TeamProperty)
#include "tst_teamproperty.moc"
