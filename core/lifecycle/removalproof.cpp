// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/removalproof.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/revocations.h"
#include "core/meta/applied.h"
#include "core/model/singlefile.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

/// Searches a line of work for the edit that removed an entry.
class EditSearch
{
public:
    EditSearch(const model::ItemRef &item, QString id, const RemovalEvidence &evidence)
        : m_item(item), m_work(evidence.work), m_id(std::move(id)), m_sighting(evidence.sightings.value(item))
    {
    }
    virtual ~EditSearch() = default;
    Q_DISABLE_COPY_MOVE(EditSearch)

protected:
    virtual bool declares(const QString &version) const = 0;
    /// Whether the entry that `parent` has and `version` lacks is the one of `m_id`, and was removed on
    /// purpose.
    virtual bool isRemoval(const QString &version, const QString &parent) const = 0;

    std::optional<QString> findRemoval() const
    {
        const auto lacks = [this](const QString &version) { return !declares(version); };
        for (const QString &version : walk({QString()}, lacks)) {
            // What a merge drops by itself may be the result of a badly resolved conflict.
            const QStringList parents = m_work.parentsOf(version);
            if (parents.size() == 1 && declares(parents.first()) && isRemoval(version, parents.first()))
                return version;
        }
        return std::nullopt;
    }

    bool wasSeen() const { return m_sighting.id == m_id; }

    // `versions`, and the ancestors that can be reached through versions that `follows` accepts.
    QStringList walk(QStringList versions, const std::function<bool(const QString &)> &follows) const
    {
        QSet<QString> visited(versions.begin(), versions.end());
        for (qsizetype i = 0; i < versions.size(); ++i) {
            for (const QString &parent : m_work.parentsOf(versions[i])) {
                if (!visited.contains(parent) && follows(parent))
                    versions.append(parent);
                visited.insert(parent);
            }
        }
        return versions;
    }

    // The commits that have had the entry without a break, up to `commits`.
    QStringList lifetime(const QStringList &commits) const
    {
        return walk(commits, [this](const QString &version) { return declares(version); });
    }

    QStringList appliedWithEntry() const
    {
        QStringList commits = m_appliedCommits;
        commits.removeIf([this](const QString &one) { return !declares(one); });
        return commits;
    }

    // Whether a run has used the entry in a later version.
    bool wasTakenBack(const QString &commit) const
    {
        QStringList later = appliedWithEntry();
        if (wasSeen() && !m_sighting.head.isEmpty())
            later.append(m_sighting.head);
        return walk(later, [](const QString &) { return true; }).contains(commit);
    }

    // Whether an applied commit has the entry from these commits, and from no other that added the same name.
    bool wasApplied(const QStringList &commits) const
    {
        const QSet<QString> ours(commits.begin(), commits.end());
        const auto isOtherOrigin = [&](const QString &one) {
            return !ours.contains(one) &&
                   std::ranges::none_of(m_work.parentsOf(one),
                                        [this](const QString &parent) { return declares(parent); });
        };
        return std::ranges::any_of(appliedWithEntry(), [&](const QString &applied) {
            return std::ranges::none_of(lifetime({applied}), isOtherOrigin);
        });
    }

    model::ItemRef m_item;
    LineOfWork &m_work;
    QString m_id;
    Sighting m_sighting;
    QStringList m_appliedCommits; ///< while the name had this resource
};

/// The entry of a revocation is the absence of the access, and its ID is the run that made it.
class RestorationProver : EditSearch
{
public:
    RestorationProver(const meta::Revocation &revocation, const Withholds &withholds,
                      const RemovalEvidence &evidence)
        : EditSearch(itemOfRevocation(revocation), revocation.run, evidence), m_revocation(revocation),
          m_withholds(withholds)
    {
        if (!revocation.commit.isEmpty())
            m_appliedCommits.append(revocation.commit);
    }

    /// The version that gave the access back.
    std::optional<QString> prove() const
    {
        return wasSeen() && m_work.stampOf(allFiles) == m_sighting.stamp ? QString() : findRemoval();
    }

private:
    bool declares(const QString &version) const override { return m_withholds(version, m_revocation); }

    bool isRemoval(const QString &version, const QString &parent) const override
    {
        const bool isCommitted = !version.isEmpty();
        if (isCommitted ? wasTakenBack(version) : m_work.isLeftByReset(allFiles))
            return false;
        if (wasSeen() && (!isCommitted || m_work.commitsSince(m_sighting.logMark).contains(version)))
            return true;
        // An edit that may be older than the revocation was meant for an earlier one, or for the first
        // joining.
        if (!isCommitted || isOlder(version, m_revocation.at))
            return false;
        const QStringList commits = lifetime({parent});
        if (!m_revocation.lastRestored.isEmpty() && std::ranges::any_of(commits, [this](const QString &one) {
                return isOlder(one, m_revocation.lastRestored);
            }))
            return false;
        return std::ranges::any_of(commits, [this](const QString &one) {
            return one == m_revocation.commit || m_work.recordedId(one, m_item) == m_id;
        });
    }

    bool isOlder(const QString &commit, const QString &time) const
    {
        return m_work.timeOf(commit) < QDateTime::fromString(time, Qt::ISODate).toSecsSinceEpoch();
    }

    const meta::Revocation &m_revocation;
    const Withholds &m_withholds;
};

/// Looks for the edit that removed one item's entry, and for a link between that entry and the resource.
class RemovalProver : EditSearch
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::RemovalProver)

public:
    RemovalProver(const meta::MetaState &meta, const model::ItemRef &item, const RemovalEvidence &evidence)
        : EditSearch(item, aws::resourceId(meta, item), evidence), m_meta(meta),
          m_record(meta::Resources(meta).find(item.kind, item.name))
    {
        const QString root = recordedRoot(meta, item);
        const meta::AppliedRoot applied = meta::appliedRoots(meta).value(root);
        m_isFromOlderVersion = (applied.project.isEmpty() || applied.isProjectFromTags) &&
                               !applied.unseen.contains(aws::moduleAddress(item));
        const SharedRecords records = evidence.backends.value(root);
        const SharedRecords::Change change = records.changes.value(aws::moduleAddress(item));
        m_reusedAt = change.reusedAt;
        const yaml::Record &shared = records.files[meta::file::resources][item.kind][item.name];
        for (const auto &[revision, commit] : records.commits.asKeyValueRange()) {
            if (revision >= change.since && shared.isMap() && shared[u"id"_s].text() == m_record.id)
                m_appliedCommits.append(commit);
        }
    }

    /// Empty if there is no proof.
    QString prove(bool hasOverlays) const
    {
        constexpr qsizetype shownDigits = 10;
        if (hasOverlays && m_work.declarationsOf({}).contains(m_item))
            return tr("An overlay removes its entry.");
        // Version 0.3 kept no sightings. Without git, only an apply in this directory left nothing unseen.
        if (wasSeen() ? m_work.stampOf(m_sighting.file) == m_sighting.stamp
                      : m_isFromOlderVersion && !m_work.isTracked())
            return tr("Its entry was removed in this directory after a run had used it.");
        const std::optional<QString> version = findRemoval();
        if (!version)
            return {};
        return version->isEmpty() ? tr("An uncommitted edit removed its entry.")
                                  : tr("Commit %1 removed its entry.").arg(version->left(shownDigits));
    }

private:
    bool declares(const QString &version) const override
    {
        return m_work.declarationsOf(version).contains(m_item);
    }

    // The entries that list the item's name as an earlier one.
    QSet<QString> successorsIn(const QString &version) const
    {
        QSet<QString> names;
        const Declarations entries = m_work.declarationsOf(version);
        for (const auto &[other, entry] : entries.asKeyValueRange()) {
            if (other.kind == m_item.kind && entry.earlierNames.contains(m_item.name))
                names.insert(other.name);
        }
        return names;
    }

    QString fileIn(const QString &commit) const { return m_work.declarationsOf(commit).value(m_item).file; }

    bool isRemoval(const QString &version, const QString &parent) const override
    {
        const bool isCommitted = !version.isEmpty();
        if (!successorsIn(parent).contains(successorsIn(version)))
            return false; // a rename
        if (isCommitted ? wasTakenBack(version) : m_work.isLeftByReset(fileIn(parent)))
            return false;
        if (wasSeen() && fileIn(parent) == m_sighting.file &&
            (!isCommitted || m_work.commitsSince(m_sighting.logMark).contains(version)))
            return true;
        const QStringList commits = lifetime({parent});
        // An entry that is older than the end of an earlier resource may have been removed for that one.
        const qint64 reused = QDateTime::fromString(m_reusedAt, Qt::ISODate).toSecsSinceEpoch();
        if (!m_reusedAt.isEmpty() &&
            std::ranges::any_of(commits, [&](const QString &one) { return m_work.timeOf(one) < reused; }))
            return false;
        if (belongedToAnotherVolume(commits))
            return false;
        // The entry may have moved to a file that nobody committed.
        if (!m_record.file.isEmpty() && m_record.file != model::singleFile &&
            std::ranges::none_of(commits,
                                 [this](const QString &one) { return fileIn(one) == m_record.file; }))
            return false;
        return wasApplied(commits) || std::ranges::any_of(commits, [this](const QString &one) {
                   return (m_isFromOlderVersion && !isNameReused()) || m_work.recordedId(one, m_item) == m_id;
               });
    }

    // Killed runs can keep an earlier volume of that name out of the backend's records, but not out of the
    // commits. A restored archive and a replaced instance get a new ID under the same entry.
    bool belongedToAnotherVolume(const QStringList &commits) const
    {
        if (m_item.kind != aws::storagesKind ||
            std::ranges::contains(m_meta.storageState.value(m_item.name).history, u"archived"_s,
                                  &meta::StorageTransition::to))
            return false;
        QSet<QString> ids;
        for (const QString &commit : commits)
            ids.insert(m_work.recordedId(commit, m_item));
        ids.remove(QString());
        return !ids.isEmpty() && !ids.contains(m_id);
    }

    bool isNameReused() const
    {
        if (m_item.kind == aws::storagesKind)
            return std::ranges::contains(m_meta.storageState.value(m_item.name).history, u"destroyed"_s,
                                         &meta::StorageTransition::to);
        return std::ranges::any_of(
            m_meta.instanceState.value(m_item.name).raw[u"history"_s].list(),
            [](const yaml::Record &generation) { return generation[u"why"_s].text() == "decommission"_L1; });
    }

    const meta::MetaState &m_meta;
    meta::ResourceRecord m_record;
    QString m_reusedAt;
    bool m_isFromOlderVersion = false; ///< its last apply recorded neither commits nor sightings
};

} // namespace

QMap<model::ItemRef, QString> proveRemovals(const config::Configuration &configuration,
                                            const meta::MetaState &meta, const QList<model::ItemRef> &items,
                                            const RemovalEvidence &evidence)
{
    QMap<model::ItemRef, QString> proofs;
    for (const model::ItemRef &item : items) {
        if (const QString proof =
                RemovalProver(meta, item, evidence).prove(!configuration.overlays.isEmpty());
            !proof.isEmpty())
            proofs.insert(item, proof);
    }
    return proofs;
}

QMap<model::ItemRef, QString> proveRestorations(const QList<meta::Revocation> &revocations,
                                                const Withholds &withholds, const RemovalEvidence &evidence)
{
    QMap<model::ItemRef, QString> proofs;
    for (const meta::Revocation &revocation : revocations) {
        if (const std::optional<QString> version = RestorationProver(revocation, withholds, evidence).prove())
            proofs.insert(itemOfRevocation(revocation), *version);
    }
    return proofs;
}

void addSightings(Sightings &sightings, const Sightings &entries, const meta::MetaState &meta)
{
    for (const auto &[item, sighting] : entries.asKeyValueRange()) {
        if (isRecorded(meta, item))
            sightings.insert(item, sighting)->id = aws::resourceId(meta, item);
    }
}

} // namespace csis::lifecycle
