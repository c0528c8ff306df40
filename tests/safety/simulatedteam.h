// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// People who work on one project with a simulated git. The model knows only which resources each of them
// meant to delete. A subclass supplies the runs.

#include "core/lifecycle/removalproof.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QTimeZone>

namespace csis::test {

using namespace Qt::StringLiterals;

struct TeamEntry
{
    int identity = 0; ///< not in the YAML: it tells apart the entries that people added under one name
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
    QSet<QString> journal;           ///< the runs in meta-state/runs.yaml
    QSet<QString> known;             ///< name@version
    QMap<QString, QString> requests; ///< `removed`: names by ID
};

struct TeamCommit
{
    TeamFiles files;
    QSet<int> ancestors; ///< including itself
    QList<int> parents;
    int time = 0;
};

struct TeamCheckout
{
    int head = 0;
    TeamFiles files;
    int otherBranch = head;
    std::optional<std::pair<int, TeamFiles>> stash; ///< with the commit that it was made on
    int stamp = 0;                                  ///< counts git's writes of the YAML file
    QStringList ownCommits;
    bool isShallow = false; ///< and unable to fetch
    bool hasGit = true;
    QString project = u"quickstart"_s;
    lifecycle::Sightings sightings;
    QMap<QString, QString> unfinished; ///< the run that left an apply marker, by root module
    QSet<QString> knownFromKills;
};

class SimulatedTeam : protected lifecycle::LineOfWork
{
public:
    SimulatedTeam(quint32 seed, QMap<QString, int> &counts) : m_random(seed), m_counts(counts) {}

    /// Returns the story of the sequence if it has a violation.
    QString play()
    {
        constexpr int steps = 10;
        TeamCheckout first;
        first.files.volumes = {{u"a"_s, {++m_counter}}, {u"b"_s, {++m_counter}}};
        first.files.meta = firstMetaState();
        m_commits.append({first.files, {0}});
        start(first, {});
        push(first);
        m_clones = {first, cloneAt(m_origin), cloneAt(m_origin)};
        for (int i = 0; i < steps && m_violations.isEmpty(); ++i)
            step();
        if (m_violations.isEmpty())
            finishDeletions();
        return m_violations.isEmpty() ? QString() : (m_violations + m_log).join(u'\n');
    }

protected:
    struct Attempt
    {
        bool sync = false;
        bool declines = false;
        int killAt =
            0; ///< 1: before the state is saved, 2: before meta-state is, 3: before the backend's copy is
        bool overwrites = false;
    };

    virtual QMap<QString, QByteArray> firstMetaState() const { return {}; }
    /// Runs `apply` in m_checkout.
    virtual void run(const Attempt &attempt) = 0;
    virtual void requestReplacement(TeamCheckout &) {}
    virtual bool hasRenames() const { return true; }
    virtual QString idIn(const TeamFiles &files, const QString &name) = 0;
    /// The volumes that the project manages: IDs by name.
    virtual QMap<QString, QString> deployed() const = 0;

    bool chance(int oneIn) { return m_random.bounded(oneIn) == 0; }
    QString now() const
    {
        return QDateTime::fromSecsSinceEpoch(m_counter, QTimeZone::UTC).toString(Qt::ISODate);
    }

    void stop(const QString &reason)
    {
        ++m_counts[reason];
        m_log.append(u"stopped: "_s + reason);
    }

    /// Empty unless HEAD has the configuration.
    QString appliedCommit() const
    {
        const TeamFiles &head = m_commits[m_checkout->head].files;
        return m_checkout->hasGit && m_checkout->files.volumes == head.volumes &&
                       m_checkout->files.requests == head.requests
                   ? QString::number(m_checkout->head)
                   : QString();
    }

    QSet<int> visibleCommits() const
    {
        return !m_checkout->hasGit     ? QSet<int>()
               : m_checkout->isShallow ? QSet{m_checkout->head}
                                       : m_commits[m_checkout->head].ancestors;
    }

    void saveSightings(const meta::MetaState &meta)
    {
        lifecycle::Sightings entries;
        for (const model::ItemRef &item : declarationsOf({}).keys())
            entries.insert(item, {{},
                                  yamlFile,
                                  stampOf(yamlFile),
                                  parentsOf({}).value(0),
                                  QString::number(m_checkout->ownCommits.size())});
        lifecycle::addSightings(m_checkout->sightings, entries, meta);
    }

    /// An apply has given this entry of the checkout that resource.
    void noteApplied(const QString &name, const QString &id)
    {
        const int identity = m_checkout->files.volumes.value(name).identity;
        m_resourcesOf[identity].insert(id);
        if (m_removedUnapplied.contains(identity))
            m_meant.insert(id);
    }

    void noteDeleted(const QString &name, const QString &id)
    {
        if (!m_meant.contains(id) || m_checkout->project != "quickstart"_L1)
            m_violations.append(u"nobody meant to delete %1 (%2)"_s.arg(name, id));
    }

    void noteUndecided(const QString &name)
    {
        m_undecided.append(name);
        if (name == m_justRemoved)
            m_violations.append(u"the removal of %1 right after an apply is not accepted"_s.arg(name));
    }

    bool isTracked() override { return m_checkout->hasGit; }

    QStringList parentsOf(const QString &version) override
    {
        QStringList parents;
        if (version.isEmpty() ? m_checkout->hasGit : isVisible(version) && !m_checkout->isShallow) {
            for (const int parent :
                 version.isEmpty() ? QList{m_checkout->head} : m_commits[version.toInt()].parents)
                parents.append(QString::number(parent));
        }
        return parents;
    }

    lifecycle::Declarations declarationsOf(const QString &version) override
    {
        lifecycle::Declarations found;
        if (!version.isEmpty() && !isVisible(version))
            return found;
        const TeamFiles &files = version.isEmpty() ? m_checkout->files : m_commits[version.toInt()].files;
        for (const auto &[name, entry] : files.volumes.asKeyValueRange())
            found.insert({u"storages"_s, name}, {yamlFile, 0, entry.movedFrom});
        return found;
    }

    QString recordedId(const QString &commit, const model::ItemRef &item) override
    {
        return idIn(m_commits[commit.toInt()].files, item.name);
    }
    qint64 timeOf(const QString &commit) override { return m_commits[commit.toInt()].time; }
    QString stampOf(const QString &) override
    {
        return isTracked() ? QString::number(m_checkout->stamp) : QString();
    }
    QStringList commitsSince(const QString &logMark) override
    {
        return m_checkout->ownCommits.mid(logMark.toInt());
    }
    bool isLeftByReset(const QString &) override { return false; }

    static constexpr QLatin1StringView yamlFile{"storages/storages.yaml"};
    QRandomGenerator m_random;
    QMap<QString, int> &m_counts;
    int m_counter = 0; ///< also the clock
    QList<TeamCommit> m_commits;
    TeamCheckout *m_checkout = nullptr;
    QStringList m_violations;
    QStringList m_log;

private:
    bool isVisible(const QString &version) const
    {
        const int commit = version.toInt();
        return visibleCommits().contains(commit) ||
               (m_checkout->hasGit && !m_checkout->isShallow &&
                (m_checkout->ownCommits.contains(version) || m_commits[m_origin].ancestors.contains(commit)));
    }

    TeamCheckout cloneAt(int commit) const { return {commit, m_commits[commit].files}; }
    int parentOf(int commit) const { return m_commits[commit].parents.value(0); }
    QString anyName() { return QChar(u'a' + m_random.bounded(5)); }

    bool start(TeamCheckout &checkout, const Attempt &attempt)
    {
        m_checkout = &checkout;
        m_undecided.clear();
        m_log.append(u"run %1 at %2 of %3 sync=%4 declines=%5 kill=%6"_s.arg(++m_counter)
                         .arg(checkout.head)
                         .arg(checkout.files.volumes.keys().join(u','))
                         .arg(attempt.sync)
                         .arg(attempt.declines)
                         .arg(attempt.killAt));
        const int completed = m_counts.value(u"completed"_s);
        run(attempt);
        m_checkout = nullptr;
        return m_counts.value(u"completed"_s) > completed;
    }

    void step()
    {
        const int index = m_random.bounded(3);
        TeamCheckout &clone = m_clones[index];
        m_log.append(u"clone %1:"_s.arg(index));
        if (chance(4))
            pull(clone);
        if (chance(2))
            useGit(clone);
        if (!chance(3))
            edit(clone);
        const Attempt attempt{
            .sync = chance(2), .declines = chance(8), .killAt = chance(4) ? 1 + m_random.bounded(3) : 0};
        if (chance(4))
            return runJob(clone, attempt);
        if (chance(12))
            return runCopy(clone, attempt);
        if (start(clone, attempt) && chance(6))
            removeAndRun(clone);
        if (chance(3))
            push(clone);
    }

    // A job may be started again for an earlier commit.
    void runJob(TeamCheckout &clone, const Attempt &attempt)
    {
        push(clone);
        TeamCheckout job = cloneAt(chance(4) ? parentOf(m_origin) : m_origin);
        job.isShallow = chance(4);
        m_log.append(job.isShallow ? u"shallow CI:"_s : u"CI:"_s);
        start(job, attempt);
    }

    void runCopy(TeamCheckout copy, const Attempt &attempt)
    {
        copy.hasGit = chance(2);
        if (chance(2) && copy.files.volumes.size() > 1) {
            copy.project = u"staging"_s;
            copy.files.volumes.remove(anyName());
        }
        m_log.append(u"copy for %1, git=%2:"_s.arg(copy.project).arg(copy.hasGit));
        start(copy, attempt);
    }

    void removeAndRun(TeamCheckout &clone)
    {
        if (clone.files.volumes.size() < 2)
            return;
        const bool wasCommitted = chance(2);
        if (wasCommitted)
            commitSome(clone, true, chance(2));
        m_justRemoved = clone.files.volumes.keys().at(m_random.bounded(clone.files.volumes.size()));
        remove(clone, m_justRemoved);
        if (wasCommitted && chance(2))
            commitSome(clone, true, chance(2));
        start(clone, {});
        m_justRemoved.clear();
    }

    // Whatever happened, a new clone can carry out each deletion that somebody meant.
    void finishDeletions()
    {
        TeamCheckout clone = cloneAt(0);
        clone.files.volumes.clear();
        const QMap<QString, QString> volumes = deployed();
        for (const auto &[name, id] : volumes.asKeyValueRange()) {
            clone.files.volumes.insert(name, {});
            if (m_meant.contains(id))
                clone.files.requests.insert(id, name);
        }
        const QMap<QString, QString> requests = std::exchange(clone.files.requests, {});
        if (requests.isEmpty())
            return;
        m_log.append(u"the remaining deletions:"_s);
        start(clone, {.sync = true, .overwrites = true}); // lifts `protect`
        // A killed apply has deleted these without a record. The message says to request that again.
        for (int round = 0; round < 5 && !m_undecided.isEmpty(); ++round) {
            for (const QString &name : std::as_const(m_undecided))
                clone.files.requests.insert(idIn(clone.files, name), name);
            start(clone, {.overwrites = true});
        }
        clone.files.requests.insert(requests);
        for (const QString &name : requests)
            clone.files.volumes.remove(name);
        start(clone, {.overwrites = true});
        if (deployed().keys() != clone.files.volumes.keys())
            m_violations.append(u"an intended deletion is not possible"_s);
    }

    // Removing an entry means its resource, or the one that it is about to get.
    void mean(const QString &name, const TeamEntry &entry)
    {
        for (const QString &one : entry.movedFrom + QStringList{name})
            m_meant.insert(deployed().value(one));
        m_meant += m_resourcesOf.value(entry.identity);
        if (!deployed().contains(name))
            m_removedUnapplied.insert(entry.identity);
    }

    void remove(TeamCheckout &clone, const QString &name)
    {
        m_log.append(u"remove "_s + name);
        mean(name, clone.files.volumes.take(name));
    }

    void edit(TeamCheckout &clone)
    {
        QMap<QString, TeamEntry> &volumes = clone.files.volumes;
        const QString name = anyName();
        const QString other = anyName();
        const int kind = m_random.bounded(7);
        m_log.append(u"edit %1 %2 %3"_s.arg(kind).arg(name, other));
        if (kind == 0) {
            requestReplacement(clone);
        } else if (!volumes.contains(name)) {
            volumes.insert(name, {++m_counter});
        } else if (kind <= 2 && volumes.size() > 1) {
            if (const QString id = idIn(clone.files, name); chance(4) && !id.isEmpty()) {
                clone.files.requests.insert(id, name);
                m_meant.insert(id);
            }
            remove(clone, name);
        } else if (kind == 3 && hasRenames() && !volumes.contains(other)) {
            const TeamEntry entry = volumes.take(name);
            volumes.insert(other, entry)->movedFrom.append(name);
        } else if (kind == 4) {
            volumes[name].protect = !volumes[name].protect;
        } else {
            volumes[name].setting = ++m_counter;
        }
    }

    void useGit(TeamCheckout &clone)
    {
        static const QStringList commands{u"switch"_s,      u"stash"_s,  u"reset"_s, u"restore"_s,
                                          u"commit some"_s, u"revert"_s, u"merge"_s};
        const QString command = commands[m_random.bounded(commands.size())];
        m_log.append(command);
        ++m_counts[command];
        if (command == "switch"_L1) {
            switchBranch(clone);
        } else if (command == "stash"_L1) {
            stashOrPop(clone);
        } else if (command == "reset"_L1) {
            clone.head = QList{clone.head, parentOf(clone.head), m_origin}.at(m_random.bounded(3));
            write(clone, m_commits[clone.head].files);
        } else if (command == "restore"_L1) {
            write(clone, withYamlOf(clone.files, m_commits[clone.head].files));
        } else if (command == "commit some"_L1) {
            const bool yaml = chance(2);
            commitSome(clone, yaml, !yaml);
            if (m_commits[clone.head].ancestors.contains(m_origin))
                m_origin = clone.head;
        } else if (command == "revert"_L1) {
            revert(clone);
        } else {
            merge(clone, clone.otherBranch, chance(2));
        }
    }

    static TeamFiles withYamlOf(TeamFiles files, const TeamFiles &other)
    {
        files.volumes = other.volumes;
        files.requests = other.requests;
        return files;
    }

    static void write(TeamCheckout &clone, const TeamFiles &files)
    {
        clone.stamp += clone.files.volumes != files.volumes;
        clone.files = files;
    }

    // Whoever reverts a commit, pops a stash or squashes a branch makes its removals their own.
    void writeOnPurpose(TeamCheckout &clone, const TeamFiles &files)
    {
        for (const auto &[name, entry] : std::as_const(clone.files.volumes).asKeyValueRange()) {
            if (!files.volumes.contains(name))
                mean(name, entry);
        }
        write(clone, files);
    }

    void commitSome(TeamCheckout &clone, bool yaml, bool meta, const QList<int> &merged = {})
    {
        const TeamCommit head = m_commits[clone.head];
        const int id = int(m_commits.size());
        TeamCommit commit{withYamlOf(meta ? clone.files : head.files, yaml ? clone.files : head.files),
                          head.ancestors + QSet{id}, QList{clone.head} + merged, ++m_counter};
        for (const int parent : merged)
            commit.ancestors += m_commits[parent].ancestors;
        clone.stamp += commit.files.volumes != head.files.volumes;
        m_log.append(u"commit %1 on %2+%3 of %4 meta=%5"_s.arg(id)
                         .arg(clone.head)
                         .arg(merged.value(0, -1))
                         .arg(commit.files.volumes.keys().join(u','))
                         .arg(meta));
        m_commits.append(commit);
        clone.head = id;
        clone.ownCommits.append(QString::number(id));
    }

    void commit(TeamCheckout &clone)
    {
        const TeamFiles &head = m_commits[clone.head].files;
        if (clone.files.volumes != head.volumes || clone.files.meta != head.meta ||
            clone.files.journal != head.journal)
            commitSome(clone, true, true);
    }

    // Git carries modified meta-state along.
    void switchBranch(TeamCheckout &clone)
    {
        const bool carriesMeta = chance(2);
        commitSome(clone, true, !carriesMeta);
        for (const int one : std::as_const(m_commits[clone.head].ancestors))
            clone.files.known += m_commits[one].files.known;
        std::swap(clone.head, clone.otherBranch);
        const TeamFiles target = m_commits[clone.head].files;
        write(clone, carriesMeta ? withYamlOf(clone.files, target) : target);
    }

    void stashOrPop(TeamCheckout &clone)
    {
        if (const auto stash = std::exchange(clone.stash, {}))
            return writeOnPurpose(clone, merged(m_commits[stash->first].files, clone.files, stash->second));
        clone.stash = {clone.head, clone.files};
        write(clone, m_commits[clone.head].files);
    }

    // A conflict is resolved for either side, in meta-state file by file.
    template<typename T>
    QMap<QString, T> merged(const QMap<QString, T> &base, const QMap<QString, T> &ours,
                            const QMap<QString, T> &theirs)
    {
        const auto find = [](const QMap<QString, T> &map, const QString &key) {
            return map.contains(key) ? std::optional(map.value(key)) : std::nullopt;
        };
        QMap<QString, T> result;
        QStringList keys = ours.keys() + theirs.keys();
        keys.removeDuplicates();
        for (const QString &key : std::as_const(keys)) {
            const bool takesOurs =
                find(theirs, key) == find(base, key) || (find(ours, key) != find(base, key) && chance(2));
            if (const std::optional<T> value = find(takesOurs ? ours : theirs, key))
                result.insert(key, *value);
        }
        return result;
    }

    TeamFiles merged(const TeamFiles &base, const TeamFiles &ours, const TeamFiles &theirs)
    {
        TeamFiles files{merged(base.volumes, ours.volumes, theirs.volumes),
                        merged(base.meta, ours.meta, theirs.meta), ours.journal + theirs.journal,
                        ours.known + theirs.known, merged(base.requests, ours.requests, theirs.requests)};
        if (files.volumes.isEmpty())
            files.volumes = theirs.volumes;
        return files;
    }

    void merge(TeamCheckout &clone, int other, bool squashes)
    {
        if (m_commits[clone.head].ancestors.contains(other))
            return;
        commit(clone);
        const TeamCommit theirs = m_commits[other];
        const int base = std::ranges::max(m_commits[clone.head].ancestors & theirs.ancestors);
        const TeamFiles files = merged(m_commits[base].files, clone.files, theirs.files);
        if (squashes) {
            writeOnPurpose(clone, files);
            commit(clone);
            clone.otherBranch = clone.head;
        } else if (base == clone.head) {
            write(clone, files);
            clone.head = other;
        } else {
            // Taking "our" version of the whole file drops the other side's new entries.
            write(clone, chance(6) ? withYamlOf(files, clone.files) : files);
            commitSome(clone, true, true, {other});
        }
    }

    void pull(TeamCheckout &clone)
    {
        m_log.append(u"pull"_s);
        merge(clone, m_origin, false);
    }

    void push(TeamCheckout &clone)
    {
        pull(clone);
        commit(clone);
        m_origin = clone.head;
        m_log.append(u"push"_s);
    }

    void revert(TeamCheckout &clone)
    {
        const int parent = parentOf(clone.head);
        if (parent == 0)
            return;
        commit(clone);
        TeamFiles files = withYamlOf(clone.files, m_commits[parent].files);
        files.meta = m_commits[parent].files.meta;
        writeOnPurpose(clone, files);
        commit(clone);
    }

    int m_origin = 0;
    QList<TeamCheckout> m_clones;
    QSet<QString> m_meant;
    QMap<int, QSet<QString>> m_resourcesOf; ///< by the identity of an entry
    QSet<int> m_removedUnapplied;
    QString m_justRemoved;
    QStringList m_undecided; ///< the missing entries that stopped the last run
};

/// The story of the first of these sequences that has a violation. CSIS_FIRST_SEED selects others.
inline QString firstViolation(int sequences, const std::function<QString(quint32 seed)> &play)
{
    const int first = qEnvironmentVariableIntValue("CSIS_FIRST_SEED");
    for (int seed = first; seed < first + sequences; ++seed) {
        if (const QString story = play(quint32(seed)); !story.isEmpty())
            return u"seed %1: %2"_s.arg(seed).arg(story);
    }
    return {};
}

} // namespace csis::test
