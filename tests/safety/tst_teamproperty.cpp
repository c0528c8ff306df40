// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The people of simulatedteam.h apply, decline and are killed at random. OpenTofu,
// AWS, git and the order of a run's steps are simulated; everything that decides is the product's.
//
// The model knows nothing of meta-state. Each name has a version that an apply increases, and a checkout
// knows a version if it applied it, found nothing to change in it, or descends from a commit that did.
#include "core/aws/removalrecords.h"
#include "core/lifecycle/catchup.h"
#include "core/lifecycle/intent.h"
#include "core/lifecycle/projectchanges.h"
#include "core/meta/applied.h"
#include "core/meta/reread.h"
#include "core/operations/drift.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/safety/simulatedroot.h"
#include "tests/safety/simulatedteam.h"
#include "tests/support/testmain.h"

#include <QCache>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using test::SimulatedChange;
using test::SimulatedObject;
using test::SimulatedRoot;
using test::TeamCheckout;
using test::TeamFiles;

namespace {

enum class Safeguard { None, CatchUp, UnseenEntries, UnseenPlans, RequestIds, Duplicates, Evidence };

// Parsing takes most of a sequence's time, and most files have been seen before.
meta::MetaState readMetaState(const QMap<QString, QByteArray> &files)
{
    static QCache<std::pair<QString, QByteArray>, meta::MetaState> parsed(20000);
    meta::MetaState state;
    for (const auto &[path, bytes] : files.asKeyValueRange()) {
        if (!parsed.contains({path, bytes}))
            parsed.insert({path, bytes}, new meta::MetaState(meta::read({{path, bytes}}).state));
        const meta::MetaState *file = parsed.object({path, bytes});
        state.files.insert(file->files);
        state.untouchable.insert(file->untouchable);
    }
    return meta::withFiles(state, {}).state;
}

class TeamModel : public test::SimulatedTeam
{
public:
    TeamModel(config::SourceTree project, quint32 seed, Safeguard removed, QMap<QString, int> &counts)
        : SimulatedTeam(seed, counts), m_project(std::move(project)),
          m_settings(m_project.files.value(u"cfg/_config.yml"_s)), m_removed(removed)
    {
    }

private:
    QMap<QString, QByteArray> firstMetaState() const override
    {
        return {{u"meta-state/lineage.yaml"_s,
                 "builds: [{build_id: ami-1, series: workbench, runtime: aws-ohio, origin: stock}]\n"}};
    }

    QString idIn(const TeamFiles &files, const QString &name) override
    {
        const meta::MetaState meta = readMetaState(files.meta);
        return lifecycle::isDeployed(meta, {u"storages"_s, name})
                   ? aws::resourceId(meta, {u"storages"_s, name})
                   : QString();
    }

    QMap<QString, QString> deployed() const override
    {
        QMap<QString, QString> ids;
        for (const auto &[module, object] : m_disks.objects.asKeyValueRange())
            ids.insert(module.section(u'_', 1), object.id);
        return ids;
    }

    void requestReplacement(TeamCheckout &clone) override
    {
        const meta::MetaState meta = readMetaState(clone.files.meta);
        meta::Pins pins = meta.pins;
        meta::requestReplacement(pins, meta, u"web"_s, u"ami-1"_s);
        if (m_removed == Safeguard::RequestIds)
            pins.replacementIds.clear();
        clone.files.meta.insert(u"meta-state/pins.yaml"_s, meta::encodePins(pins));
        m_replaceable.insert(meta::instanceId(meta, u"web"_s));
    }

    config::ConfigurationPtr load(const TeamFiles &files)
    {
        QString settings =
            QString::fromUtf8(m_settings).replace(u"id: quickstart"_s, u"id: "_s + m_checkout->project) +
            u"removed:\n"_s;
        for (const auto &[id, name] : files.requests.asKeyValueRange())
            settings += u"- {kind: storage, name: %1, id: %2}\n"_s.arg(name, id);
        m_project.files.insert(u"cfg/_config.yml"_s, settings.toUtf8());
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
        bool hasChanged = false;
        for (const auto &[name, bytes] : files)
            hasChanged |= std::exchange(m_checkout->files.meta[u"meta-state/"_s + name], bytes) != bytes;
        if (hasChanged)
            m_meta = readMetaState(m_checkout->files.meta);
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
        return stored.records && std::ranges::any_of(visibleCommits(), [&](int one) {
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
            m_violations.append(u"the state of %1 is taken for lost"_s.arg(root.name));
        if (isCurrent && !(sync && stored.records) &&
            (meta::appliedRoots(m_meta).value(root.name).unseen.isEmpty() || !isInHistory(stored)))
            return true;
        Result<lifecycle::CatchUp> update =
            lifecycle::catchUp(*m_configuration, m_meta, root, stored, isInHistory(stored), {m_run, {}});
        if (!update)
            m_violations.append(update.error().message);
        if (!update || (update->needsPull && !sync))
            return false;
        if (m_removed == Safeguard::CatchUp)
            update->files.removeIf([](const auto &file) { return file.key() != meta::file::applied; });
        m_counts[u"caught up"_s] += !isCurrent;
        store(update->files.toStdMap());
        return true;
    }

    void run(const Attempt &attempt) override
    {
        static const QList<lifecycle::Root> roots{{.lifecycle = u"storage"_s, .name = u"disks"_s},
                                                  {.lifecycle = u"instance-image"_s, .name = u"machines"_s}};
        TeamCheckout &checkout = *m_checkout;
        m_run = u"run%1"_s.arg(m_counter);
        m_overwrites = attempt.overwrites;
        m_configuration = load(checkout.files);
        if (!m_configuration)
            return;
        m_meta = readMetaState(checkout.files.meta);
        lifecycle::RunOptions options{
            .lifecycles = {lifecycle::Lifecycle::Storage, lifecycle::Lifecycle::InstanceImage},
            .runId = m_run,
            .dryRun = false,
            .noMove = true};
        if (!lifecycle::projectChanges(*m_configuration, m_meta).isEmpty())
            return stop(u"intent: project"_s);
        for (const lifecycle::Root &root : roots) {
            if (const QString killed = checkout.unfinished.take(root.name);
                !killed.isEmpty() && killed == m_lastLease.value(root.name) &&
                view(root).revision() <= meta::appliedRoots(m_meta).value(root.name).revision &&
                !lifecycle::isInconsistent(m_meta, root, view(root))) {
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
        if (m_removed != Safeguard::Evidence)
            options.proofs = lifecycle::proveRemovals(
                *m_configuration, m_meta, lifecycle::pendingRemovals(*m_configuration, m_meta),
                {*this,
                 checkout.sightings,
                 {{u"disks"_s, view(roots.first()).records.value_or(lifecycle::SharedRecords())}}});
        saveSightings(m_meta);
        if (m_removed == Safeguard::UnseenEntries || m_overwrites)
            options.allowedChanges = {{u"module"_s, gate::overwriteRule, {}}};
        QList<lifecycle::Block> blocks = lifecycle::reviewIntent(*m_configuration, m_meta, options).blocks;
        if (blocks.size() == 1 && blocks.first().id == "removals"_L1)
            options.allowRemovals = int(blocks.takeFirst().items.size());
        if (blocks.value(0).id == "missing"_L1)
            std::ranges::for_each(blocks.first().items,
                                  [this](const model::ItemRef &item) { noteUndecided(item.name); });
        if (!blocks.isEmpty())
            return stop(u"intent: "_s + blocks.first().id);
        const lifecycle::Emission emission = lifecycle::emitTree(*m_configuration, m_meta, options);
        for (const lifecycle::EmittedFile &file : emission.files) {
            if (file.path == "meta-state/pins.yaml"_L1)
                store(std::map<QString, QByteArray>{{meta::file::pins, file.bytes}});
        }
        if (std::ranges::all_of(emission.roots, [&](const lifecycle::Root &root) {
                return applyRoot(emission, root, attempt);
            }))
            ++m_counts[u"completed"_s];
        if (attempt.killAt == 0 || checkout.unfinished.isEmpty())
            saveSightings(m_meta);
    }

    bool applyRoot(const lifecycle::Emission &emission, const lifecycle::Root &root, const Attempt &attempt)
    {
        const QList<SimulatedChange> planned = backend(root).plan(emission, root);
        QList<SimulatedChange> changes = planned;
        changes.removeIf(std::mem_fn(&SimulatedChange::isNoOp));
        gate::Guards guards = *gate::readGuards(emission.file(root.folder + u"/guards.json"_s)->bytes);
        guards.sanctions.removeIf(
            [](const gate::GuardSanction &one) { return one.rule == gate::overwriteRule; });
        if (m_removed == Safeguard::UnseenPlans || m_overwrites)
            guards.unseen.clear();
        if (const gate::Verdict verdict = backend(root).gate(planned, root, guards); !verdict.passed()) {
            m_log += verdict.errors();
            // Meta-state lists what the state lacks after a killed delete or rename, or a merge of half an
            // import.
            if (verdict.rule == "lost-state"_L1 && m_knownToAll.isEmpty() && !m_hasImported)
                m_violations.append(u"the state of %1 is taken for lost"_s.arg(root.name));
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
                if (!change.movedFrom.isEmpty())
                    m_knownToAll.insert(versionOf(change.movedFrom.section(u'_', 1)));
            }
            stop(u"killed"_s);
            return false;
        }
        publish(root, appliedCommit());
        noteSuccess(root, !appliedCommit().isEmpty());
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

    void touch(const QString &name, const QString &what, bool isRequestedById = false)
    {
        QSet<QString> known = m_checkout->files.known + m_checkout->knownFromKills + m_knownToAll;
        for (const int one : std::as_const(m_commits[m_checkout->head].ancestors))
            known += m_commits[one].files.known;
        // A change that was undone leaves nothing to know.
        const SimulatedObject object = m_disks.objects.value(u"module.storage_"_s + name);
        QSet<QString> &alike =
            m_alike[{name, object.id.isEmpty() ? versionOf(name) : object.id, object.setting,
                     QString::number(int(m_protected.contains(object.id)))}];
        alike.insert(versionOf(name));
        if (!m_overwrites && !isRequestedById && m_versions.contains(name) && !known.intersects(alike))
            m_violations.append(u"%1: %2, unaware of its last change"_s.arg(name, what));
        ++m_versions[name];
        m_checkout->knownFromKills.insert(versionOf(name));
    }

    QString versionOf(const QString &name) const { return u"%1@%2"_s.arg(name).arg(m_versions.value(name)); }

    void carryOut(const lifecycle::Root &root, const SimulatedChange &change, bool losesState)
    {
        const QString what = change.actions.join(u'+');
        m_log.append(u"%1 %2 %3 %4"_s.arg(what, change.module, change.movedFrom, change.before.id));
        ++m_counts[change.imports ? u"import"_s : change.movedFrom.isEmpty() ? what : u"move"_s];
        SimulatedObject object{change.before.id, change.setting};
        if (change.actions.contains(u"delete"_s)) {
            if (m_protected.contains(object.id))
                m_violations.append(u"%1 was protected"_s.arg(change.name()));
            if (change.name() == "web"_L1 ? !m_replaceable.contains(object.id)
                                          : m_checkout->files.volumes.contains(change.name()))
                m_violations.append(u"nobody asked to destroy %1"_s.arg(object.id));
            if (change.name() != "web"_L1)
                noteDeleted(change.name(), object.id);
            m_cloud.remove(std::exchange(object.id, {}));
        }
        if (change.actions.contains(u"create"_s)) {
            if (std::ranges::contains(m_cloud, change.name()))
                m_violations.append(u"%1 exists twice"_s.arg(change.name()));
            object.id = u"id-%1"_s.arg(++m_counter);
        }
        if (!object.id.isEmpty()) {
            m_cloud.insert(object.id, change.name());
            noteApplied(change.name(), object.id);
        }
        if (losesState && change.actions == QStringList{u"create"_s})
            return;
        touch(change.name(), what, !change.before.id.isEmpty() && m_replaceable.contains(change.before.id));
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
            noteApplied(name, id);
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
        applied.launchParams = emission.launchParams;
        store(lifecycle::recordApplied(*m_configuration, m_meta, root, applied).files.toStdMap());
        m_checkout->files.known += m_checkout->knownFromKills;
    }

    void publish(const lifecycle::Root &root, const QString &commit)
    {
        m_checkout->files.journal.insert(m_run);
        if (const auto next = lifecycle::nextRevision(*m_configuration, m_meta, root, view(root),
                                                      {{m_run, now()}, {}, commit}))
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
    QByteArray m_settings;
    config::Loader m_loader;
    Safeguard m_removed;

    SimulatedRoot m_disks{u"aws_ebs_volume"_s};
    SimulatedRoot m_machines{u"aws_instance"_s};
    QMap<std::pair<QString, qint64>, std::optional<lifecycle::BackendView>>
        m_views;                        ///< by root module and serial
    QMap<QString, QString> m_lastLease; ///< the run that held it, by root module

    QMap<QString, QString> m_cloud; ///< the Name tag of each resource, by ID
    QMap<QString, int> m_versions;
    QHash<QStringList, QSet<QString>> m_alike; ///< the versions, by what the volume was like in them
    QSet<QString> m_protected;
    QSet<QString> m_replaceable;
    QSet<QString> m_knownToAll; ///< the versions that killed applies deleted or renamed away
    bool m_hasImported = false;

    // The current run
    bool m_overwrites = false;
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

        const auto quickstart = test::unguardedQuickstart();
        return test::firstViolation(
            sequences, [&](quint32 seed) { return TeamModel(quickstart, seed, removed, counts).play(); });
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
              "intent: behind", "gate: behind", "intent: protected", "intent: missing", "intent: project",
              "duplicate", "declined", "killed"})
            QVERIFY2(counts.value(QString::fromLatin1(outcome)) > 0, outcome);
    }

    void rareSequences_data()
    {
        QTest::addColumn<quint32>("seed");
        QTest::newRow("a replacement that was requested before the launch") << 185U;
        QTest::newRow("protection for what a killed apply deleted") << 12830U;
        QTest::newRow("meta-state on an older branch") << 16295U;
        QTest::newRow("a merge mixes meta-state after a killed apply") << 35181U;
        QTest::newRow("an older commit creates what a killed apply deleted") << 42754U;
        QTest::newRow("a name is reused between a killed apply and its recovery") << 61336U;
    }

    void rareSequences()
    {
        QFETCH(quint32, seed);
        QMap<QString, int> counts;
        const auto quickstart = test::unguardedQuickstart();
        QCOMPARE(TeamModel(quickstart, seed, Safeguard::None, counts).play(), QString());
    }

    void theModelNoticesAMissingSafeguard_data()
    {
        QTest::addColumn<int>("removed");
        QTest::newRow("taking the backend's records") << int(Safeguard::CatchUp);
        QTest::newRow("entries that contradict unseen changes") << int(Safeguard::UnseenEntries);
        QTest::newRow("plans that touch unseen changes") << int(Safeguard::UnseenPlans);
        QTest::newRow("IDs in requests") << int(Safeguard::RequestIds);
        QTest::newRow("untracked resources") << int(Safeguard::Duplicates);
        QTest::newRow("evidence of a removal") << int(Safeguard::Evidence);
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
