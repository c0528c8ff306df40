// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The sequences of tst_teamproperty.cpp, against the decision alone. Meta-state is always up to date, and no
// other safeguard stops a run, which makes each sequence both faster and harder. Applies are simulated.
#include "core/lifecycle/intent.h"
#include "core/lifecycle/revocations.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/safety/simulatedteam.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

class DecisionModel : public test::SimulatedTeam
{
public:
    DecisionModel(config::Configuration project, quint32 seed, bool needsEvidence, QMap<QString, int> &counts)
        : SimulatedTeam(seed, counts), m_configuration(std::move(project)), m_needsEvidence(needsEvidence)
    {
        m_configuration.instances.clear();
    }

private:
    using Map = yaml::Record::Map;

    QString idIn(const test::TeamFiles &files, const QString &name) override
    {
        return QString::fromLatin1(files.meta.value(name));
    }
    QMap<QString, QString> deployed() const override { return m_ids; }

    void load()
    {
        m_configuration.settings.id = m_checkout->project;
        m_configuration.settings.removed.clear();
        for (const auto &[id, name] : m_checkout->files.requests.asKeyValueRange())
            m_configuration.settings.removed.append({u"storage"_s, name, id});
        m_configuration.storages.clear();
        for (const auto &[name, entry] : m_checkout->files.volumes.asKeyValueRange()) {
            model::Storage &storage = m_configuration.storages.emplaceBack();
            storage.kind = u"storages"_s;
            storage.name = name;
            storage.type = u"disks"_s;
            storage.file = yamlFile;
            storage.movedFrom = entry.movedFrom;
        }
        m_configuration.buildIndex();
    }

    meta::MetaState sync()
    {
        meta::MetaState meta;
        Map entries;
        m_checkout->files.meta.clear();
        for (const auto &[name, id] : m_ids.asKeyValueRange()) {
            m_checkout->files.meta.insert(name, id.toLatin1());
            meta.storageState.insert(name, {u"active"_s, 1, {{u"builder"_s, u"disks"_s}}, {}, {}});
            entries.emplace(name, Map{{u"id"_s, id},
                                      {u"root"_s, u"disks"_s},
                                      {u"file"_s, QString(yamlFile)},
                                      {u"state"_s, u"active"_s}});
        }
        meta.files[meta::file::resources].set(u"storages"_s, entries);
        meta.files[meta::file::storageState].set(u"storages"_s, entries);
        meta.files[meta::file::applied].set(u"roots"_s,
                                            Map{{u"disks"_s, Map{{u"project"_s, u"quickstart"_s}}}});
        return meta;
    }

    void run(const Attempt &attempt) override
    {
        load();
        const meta::MetaState before = sync();
        const QList<lifecycle::Move> moves = lifecycle::declaredMoves(m_configuration, before);
        const meta::MetaState meta = lifecycle::afterMoves(before, moves);
        lifecycle::RunOptions options{.noMove = true};
        if (m_needsEvidence)
            options.proofs = lifecycle::proveRemovals(
                m_configuration, meta, lifecycle::pendingRemovals(m_configuration, meta),
                {*this, m_checkout->sightings, {{u"disks"_s, m_records}}});
        saveSightings(meta);
        lifecycle::IntentReview review = lifecycle::reviewIntent(m_configuration, meta, options);
        review.blocks.removeIf([](const lifecycle::Block &block) { return block.id == "removals"_L1; });
        for (const lifecycle::Block &block : std::as_const(review.blocks)) {
            if (block.id == "missing"_L1)
                noteUndecided(block.items.first().name);
        }
        if (!review.blocks.isEmpty() || attempt.declines)
            return stop(review.blocks.value(0, {u"declined"_s, {}}).id);
        for (const lifecycle::RemovalDecision &removal : std::as_const(review.removals)) {
            m_log.append(u"delete %1 %2: %3"_s.arg(removal.item.name, removal.id, removal.reason));
            ++m_counts[u"deleted: "_s +
                       (removal.isNamed ? u"on request"_s : removal.reason.section(u' ', 0, 0))];
            noteDeleted(removal.item.name, m_ids.take(removal.item.name));
        }
        for (const lifecycle::Move &move : moves)
            m_ids.insert(move.to, m_ids.take(move.from));
        for (const QString &name : m_checkout->files.volumes.keys()) {
            if (!m_ids.contains(name))
                m_log.append(u"create %1 %2"_s.arg(name, *m_ids.insert(name, u"id-%1"_s.arg(++m_counter))));
            noteApplied(name, m_ids.value(name));
        }
        record();
    }

    void record()
    {
        const meta::MetaState meta = sync();
        saveSightings(meta);
        const lifecycle::Author author{{{}, now()}, {}, appliedCommit()};
        if (const auto next = lifecycle::nextRevision(m_configuration, meta,
                                                      {.lifecycle = u"storage"_s, .name = u"disks"_s},
                                                      {{}, m_records}, author))
            m_records = *next;
        else
            m_records.advance(author);
        ++m_counts[u"completed"_s];
    }

    config::Configuration m_configuration;
    bool m_needsEvidence;
    QMap<QString, QString> m_ids;
    lifecycle::SharedRecords m_records;
};

/// The same sequences, in which an entry represents a person without access. Removing it gives access back.
class RestorationModel : public test::SimulatedTeam
{
public:
    RestorationModel(quint32 seed, bool needsEvidence, QMap<QString, int> &counts)
        : SimulatedTeam(seed, counts), m_needsEvidence(needsEvidence)
    {
    }

private:
    QString idIn(const test::TeamFiles &files, const QString &name) override
    {
        return QString::fromLatin1(files.meta.value(name));
    }
    QString recordedId(const QString &commit, const model::ItemRef &item) override
    {
        return idIn(m_commits[commit.toInt()].files, item.name.section(u' ', 0, 0));
    }
    QMap<QString, QString> deployed() const override
    {
        QMap<QString, QString> ids;
        for (const meta::Revocation &one : m_revoked)
            ids.insert(one.user, one.run);
        return ids;
    }
    bool hasRenames() const override { return false; }

    void sync()
    {
        m_checkout->files.meta.clear();
        for (const meta::Revocation &one : std::as_const(m_revoked)) {
            m_checkout->files.meta.insert(one.user, one.run.toLatin1());
            if (m_checkout->files.volumes.contains(one.user))
                m_checkout->sightings.insert(lifecycle::itemOfRevocation(one),
                                             {one.run, lifecycle::allFiles, stampOf({}),
                                              parentsOf({}).value(0),
                                              QString::number(m_checkout->ownCommits.size())});
        }
    }

    void run(const Attempt &attempt) override
    {
        if (m_checkout->project != "quickstart"_L1)
            return stop(u"project"_s);
        sync();
        const auto withholds = [this](const QString &version, const meta::Grant &grant) {
            return declarationsOf(version).contains({u"storages"_s, grant.user});
        };
        QList<meta::Revocation> undone = m_revoked.values();
        undone.removeIf([&](const meta::Grant &one) { return withholds({}, one); });
        lifecycle::RunOptions options;
        if (m_needsEvidence)
            options.proofs =
                lifecycle::proveRestorations(undone, withholds, {*this, m_checkout->sightings, {}});
        bool isBlocked = false;
        for (const meta::Revocation &one : std::as_const(undone)) {
            options.restoredUsers.append(m_checkout->files.requests.value(one.run));
            if (!lifecycle::mayRestore(one, options)) {
                noteUndecided(one.user);
                isBlocked = true;
            }
        }
        if (isBlocked || attempt.declines)
            return stop(isBlocked ? u"revoked"_s : u"declined"_s);
        for (const meta::Revocation &one : std::as_const(undone)) {
            const bool isCommitted =
                options.proofs && !options.proofs->value(lifecycle::itemOfRevocation(one)).isEmpty();
            ++m_counts[options.restoredUsers.contains(one.user) ? u"by name"_s
                       : isCommitted                            ? u"by a commit"_s
                                                                : u"by an edit"_s];
            m_restored.insert(one.user, now());
            noteDeleted(one.user, m_revoked.take(one.user).run);
        }
        for (const QString &name : m_checkout->files.volumes.keys()) {
            if (!m_revoked.contains(name))
                m_revoked.insert(name, {{name, aws::loginGrant},
                                        u"run-%1"_s.arg(++m_counter),
                                        now(),
                                        {},
                                        appliedCommit(),
                                        m_restored.value(name)});
            noteApplied(name, m_revoked[name].run);
        }
        sync();
        ++m_counts[u"completed"_s];
    }

    bool m_needsEvidence;
    QMap<QString, meta::Revocation> m_revoked;
    QMap<QString, QString> m_restored; ///< the times
};

} // namespace

class RemovalProperty : public QObject
{
    Q_OBJECT

    static QString firstViolation(int sequences, bool needsEvidence, QMap<QString, int> &counts)
    {
        const config::Loaded quickstart = config::Loader().load(test::unguardedQuickstart());
        return test::firstViolation(sequences, [&](quint32 seed) {
            return DecisionModel(*quickstart.configuration, seed, needsEvidence, counts).play();
        });
    }

private Q_SLOTS:
    void onlyWhatSomebodyMeantIsDeleted()
    {
        QMap<QString, int> counts;
        const QString violation =
            firstViolation(qMax(1000, qEnvironmentVariableIntValue("CSIS_SEEDS")), true, counts);
        qInfo().noquote() << counts << violation;
        QVERIFY(violation.isEmpty());
        for (const char *outcome :
             {"missing", "project", "deleted: on request", "deleted: An", "deleted: Commit", "deleted: Its"})
            QVERIFY2(counts.value(QString::fromLatin1(outcome)) > 0, outcome);
    }

    void onlyAccessThatSomebodyMeantComesBack()
    {
        QMap<QString, int> counts;
        const QString violation =
            test::firstViolation(qMax(1000, qEnvironmentVariableIntValue("CSIS_SEEDS")),
                                 [&](quint32 seed) { return RestorationModel(seed, true, counts).play(); });
        qInfo().noquote() << counts << violation;
        QVERIFY(violation.isEmpty());
        for (const char *outcome : {"revoked", "by name", "by a commit", "by an edit"})
            QVERIFY2(counts.value(QString::fromLatin1(outcome)) > 0, outcome);
        QVERIFY(!test::firstViolation(100, [&](quint32 seed) {
                     return RestorationModel(seed, false, counts).play();
                 }).isEmpty());
    }

    void takingAMissingEntryForARequestLosesData()
    {
        QMap<QString, int> counts;
        QVERIFY(firstViolation(100, false, counts).contains("nobody meant to delete"_L1));
    }
};

CSIS_TEST_MAIN(RemovalProperty)
#include "tst_removalproperty.moc"
