// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Random edits, mistakes included, against a simulated OpenTofu and AWS. The model knows what the user meant.
// It reads only the generated files and command lines, and runs them even when the run is blocked, as a
// runner script would.
#include "core/lifecycle/intent.h"
#include "core/lifecycle/recording.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

struct ModelEntry
{
    int identity = 0; ///< what the user has in mind, whatever it is called
    QString name;
    QString builder;
    QStringList movedFrom;
    QString state = u"active"_s;
    bool protect = false;
    bool retain = false;

    bool isInstance() const { return builder == "machines"_L1; }
    QString module() const { return (isInstance() ? u"module.instance_"_s : u"module.storage_"_s) + name; }
};

class IntentModel
{
public:
    IntentModel(config::SourceTree tree, quint32 seed, QMap<QString, int> &seen)
        : m_tree(std::move(tree)), m_random(seed), m_seen(seen)
    {
        m_tree.files.insert(u"cfg/more.yml"_s,
                            "storage_builders:\n  - {name: fast, type: tf-aws-ebs, executable: tofu}\n");
        for (int i = 0; i < 6; ++i)
            add();
    }

    void step()
    {
        for (int edits = m_random.bounded(3); edits >= 0; --edits)
            edit();
        const QList<ModelEntry> intended = m_entries;
        const bool losesFile = chance(8);
        if (losesFile)
            m_entries.removeIf(
                [instances = chance(2)](const ModelEntry &entry) { return entry.isInstance() == instances; });
        const bool applied = run(losesFile);
        m_entries = intended;
        if (applied) {
            m_lastApplied = m_entries;
        } else if (chance(2)) {
            m_entries = m_lastApplied;
            m_removed.clear();
        }
    }

    QStringList violations;

private:
    bool chance(int oneIn) { return m_random.bounded(oneIn) == 0; }
    QString freshName() { return u"n%1"_s.arg(++m_counter); }

    void add()
    {
        static const QStringList builders{u"disks"_s, u"disks"_s, u"buckets"_s, u"shares"_s, u"machines"_s};
        const QString name = freshName();
        m_entries.append({m_counter, name, builders[m_random.bounded(5)]});
    }

    void edit()
    {
        if (m_entries.size() < 3 || chance(6)) {
            add();
            return;
        }
        const int index = m_random.bounded(int(m_entries.size()));
        ModelEntry &entry = m_entries[index];
        switch (m_random.bounded(9)) {
        case 0:
            entry.name = freshName();
            break;
        case 1:
            entry.movedFrom.append(std::exchange(entry.name, freshName()));
            break;
        case 2:
            entry.protect = !entry.protect;
            break;
        case 3:
            entry.retain = !entry.retain;
            break;
        case 4:
            entry.builder = entry.builder == "disks"_L1 ? u"fast"_s : entry.builder;
            break;
        case 5:
            entry.state = entry.builder == "disks"_L1 && entry.state == "active"_L1 &&
                                  m_applied.contains(entry.identity)
                              ? u"archived"_s
                              : u"active"_s;
            break;
        case 6:
            entry.state =
                entry.isInstance() || !m_applied.contains(entry.identity) ? entry.state : u"destroyed"_s;
            break;
        default:
            m_removed.insert(m_entries.takeAt(index).identity);
            break;
        }
    }

    void writeEntries()
    {
        QStringList storages;
        QStringList instances;
        for (const ModelEntry &entry : std::as_const(m_entries)) {
            const QString common =
                u"{name: %1, type: %2, moved_from: [%3], protect: %4, on_remove: %5, "_s.arg(
                    entry.name, entry.builder, entry.movedFrom.join(u','),
                    entry.protect ? "true"_L1 : "false"_L1, entry.retain ? "retain"_L1 : "destroy"_L1);
            if (entry.isInstance())
                instances.append(common + u"image: workbench}"_s);
            else
                storages.append(common +
                                u"state: %1, bucket_name: bucket-%2}"_s.arg(entry.state).arg(entry.identity));
        }
        m_tree.files.insert(u"storages/storages.yaml"_s,
                            "storages: [" + storages.join(u',').toUtf8() + "]\n");
        m_tree.files.insert(u"instances/instances.yaml"_s,
                            "instances: [" + instances.join(u',').toUtf8() + "]\n");
    }

    template<typename Files> void store(const Files &files)
    {
        for (const auto &[name, bytes] : files)
            m_tree.files.insert(u"meta-state/"_s + name, bytes);
        if (files.begin() != files.end())
            m_meta = meta::read(m_tree.files).state;
    }

    // The user confirms only what they meant.
    bool run(bool lostFile)
    {
        writeEntries();
        const config::Loaded loaded = config::Loader().load(m_tree);
        if (!loaded.loads)
            violations.append(u"the project does not load"_s);
        const config::Configuration &configuration = *loaded.configuration;
        lifecycle::RunOptions options = test::dryRun();
        store(lifecycle::movedFiles(m_meta, lifecycle::declaredMoves(configuration, m_meta)));
        for (const ModelEntry &entry : std::as_const(m_entries))
            m_identities.insert(entry.name, entry.identity);
        const QList<lifecycle::Move> moves =
            lifecycle::reviewIntent(configuration, m_meta, options).likelyMoves;
        if (std::ranges::all_of(moves,
                                [this](const lifecycle::Move &move) {
                                    return m_identities[move.from] == m_identities[move.to];
                                }) &&
            !chance(3))
            store(lifecycle::movedFiles(m_meta, moves));
        for (const lifecycle::Block &block : lifecycle::reviewIntent(configuration, m_meta, options).blocks) {
            if (block.id == "removals"_L1 &&
                std::ranges::all_of(block.items, [this](const model::ItemRef &item) {
                    return m_removed.contains(m_identities[item.name]);
                }))
                options.allowRemovals = int(block.items.size());
            ++m_seen[block.id];
        }
        options.noMove = !lostFile && std::ranges::all_of(m_entries, [this](const ModelEntry &entry) {
            return m_applied.value(entry.identity, entry).name == entry.name;
        });
        const bool applies =
            lifecycle::reviewIntent(configuration, m_meta, options).blocks.isEmpty() && !chance(5);
        const lifecycle::Emission emission = lifecycle::emitTree(configuration, m_meta, options);
        for (const lifecycle::Root &root : emission.roots) {
            const std::optional<QMap<QString, int>> state = simulate(emission, root);
            if (applies && !state)
                violations.append(u"the gate blocks an edit of %1 that the user meant"_s.arg(root.name));
            if (applies && state)
                record(configuration, emission, root, *state);
        }
        return applies;
    }

    // Returns the new state, or nothing when the gate blocks the plan.
    std::optional<QMap<QString, int>> simulate(const lifecycle::Emission &emission,
                                               const lifecycle::Root &root)
    {
        static const QRegularExpression moved(uR"(moved \{\s+from = (\S+)\s+to +\= (\S+))"_s);
        QString hcl;
        QString script;
        for (const lifecycle::EmittedFile &file : emission.files) {
            if (file.path.startsWith(root.folder) && file.path.endsWith(".tf"_L1))
                hcl += QString::fromUtf8(file.bytes);
        }
        for (const lifecycle::Step &step : root.deferred)
            script += step.arguments.join(u' ') + u" \n"_s;
        QMap<QString, int> state = m_states.value(root.name);
        for (const QRegularExpressionMatch &move : moved.globalMatch(hcl)) {
            if (state.contains(move.captured(1))) {
                state.insert(move.captured(2), state.take(move.captured(1)));
                ++m_seen[u"moved"_s];
            }
        }
        static const QRegularExpression wipe(uR"(side-effect (?:empty|delete-snapshot) (\S+))"_s);
        for (const QRegularExpressionMatch &effect : wipe.globalMatch(script))
            requireIntent(m_identities[effect.captured(1)], u"wiped"_s, false);
        const auto isCalled = [&](const QString &module) {
            return hcl.contains(u"module \"%1\""_s.arg(module.section(u'.', 1)));
        };
        bool passes = true;
        for (const QString &module : state.keys()) {
            if (isCalled(module))
                continue;
            const int identity = state.take(module);
            if (hcl.contains(u"removed {\n  from = %1\n"_s.arg(module)))
                ++m_seen[u"retained"_s];
            else if (script.contains(u"--allow-destroy %1 "_s.arg(module)))
                requireIntent(identity, u"destroyed"_s,
                              script.contains(u"side-effect snapshot %1 "_s.arg(module.section(u'_', 1))));
            else
                passes = false;
        }
        for (const ModelEntry &entry : std::as_const(m_entries)) {
            if (isCalled(entry.module()) && !state.contains(entry.module()))
                state.insert(entry.module(), entry.identity);
        }
        return passes ? std::optional(state) : std::nullopt;
    }

    void requireIntent(int identity, const QString &what, bool hasSnapshot)
    {
        ++m_seen[what];
        const ModelEntry applied = m_applied.value(identity);
        const auto entry = std::ranges::find(m_entries, identity, &ModelEntry::identity);
        const bool meant = entry == m_entries.end()
                               ? m_removed.contains(identity) && !applied.retain
                               : !entry->protect && (entry->state == "destroyed"_L1 ||
                                                     (entry->state == "archived"_L1 && hasSnapshot));
        if (!meant || applied.protect)
            violations.append(u"%1 was %2 without intent:\n%3"_s.arg(
                applied.name, what, QString::fromUtf8(m_tree.files[u"storages/storages.yaml"_s])));
    }

    void record(const config::Configuration &configuration, const lifecycle::Emission &emission,
                const lifecycle::Root &root, const QMap<QString, int> &state)
    {
        m_states.insert(root.name, state);
        lifecycle::AppliedRun applied;
        applied.state.emplace();
        for (const auto &[module, identity] : state.asKeyValueRange())
            applied.state->modules[module].id = u"id-%1"_s.arg(identity);
        applied.launchParams = emission.launchParams;
        store(lifecycle::recordApplied(configuration, m_meta, root, applied).files.toStdMap());
        for (const ModelEntry &entry : std::as_const(m_entries)) {
            if (entry.builder == root.name)
                m_applied.insert(entry.identity, entry);
        }
    }

    config::SourceTree m_tree;
    meta::MetaState m_meta;
    QRandomGenerator m_random;
    QMap<QString, int> &m_seen;
    QList<ModelEntry> m_entries;
    QList<ModelEntry> m_lastApplied;
    QMap<int, ModelEntry> m_applied;
    QSet<int> m_removed;
    QMap<QString, int> m_identities;
    QMap<QString, QMap<QString, int>> m_states;
    int m_counter = 0;
};

} // namespace

class IntentProperty : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothingIsDestroyedWithoutIntent()
    {
        const auto quickstart = test::unguardedQuickstart();
        QMap<QString, int> seen;
        const int seeds = qMax(40, qEnvironmentVariableIntValue("CSIS_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed) {
            IntentModel model(quickstart, quint32(seed), seen);
            for (int step = 0; step < 20; ++step) {
                model.step();
                QVERIFY2(model.violations.isEmpty(),
                         qPrintable(u"seed %1, step %2: %3"_s.arg(seed).arg(step).arg(
                             model.violations.join(u'\n'))));
            }
        }
        for (const char *outcome : {"destroyed", "wiped", "moved", "retained", "rename", "removals",
                                    "protected", "builder", "bucket"})
            QVERIFY2(seen.value(QString::fromLatin1(outcome)) > 0, outcome);
    }
};

CSIS_TEST_MAIN(IntentProperty)
#include "tst_intentproperty.moc"
