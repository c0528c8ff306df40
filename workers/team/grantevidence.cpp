// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/grantevidence.h"

#include "core/aws/accountsettings.h"

#include <QDateTime>
#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// An apply that changes nothing is only in the journal.
lifecycle::SharedRecords lastApplyOf(const meta::MetaState &meta,
                                     const QMap<QString, lifecycle::SharedRecords> &backends)
{
    lifecycle::SharedRecords last;
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta))
        last.run = std::max(last.run, root.run);
    for (const yaml::Record &entry : meta.runs[u"runs"_s].list()) {
        if (std::ranges::any_of(entry[u"apply"_s].map(),
                                [](const auto &outcome) { return outcome.second.text() == "executed"_L1; }))
            last.run = std::max(last.run, entry[u"run"_s].text());
    }
    for (const lifecycle::SharedRecords &records : backends) {
        if (records.run >= last.run)
            last = {.run = records.run, .commit = records.commit};
    }
    return last;
}

} // namespace

GrantEvidence::GrantEvidence(const LoadedTree &tree, GitHistory history, const meta::PreparedAccount &account,
                             const QMap<QString, lifecycle::SharedRecords> &backends)
    : m_tree(tree), m_history(std::move(history)), m_recorded(aws::roleGrants(account)),
      m_lastApply(lastApplyOf(tree.meta, backends))
{
    // Later applies have left the account alone, so they say nothing about its access.
    if (account.revision > 0) {
        m_lastApply = {.run = account.run, .commit = account.commit};
        m_changedAt = QDateTime::fromString(account.at, Qt::ISODate).toSecsSinceEpoch();
    }
}

QList<meta::Grant> GrantEvidence::unproven(QList<meta::Grant> grants)
{
    m_history.deepenUntil([&] {
        GitLineOfWork work(m_history.git(), m_tree.texts);
        AccessHistory access(m_tree, work);
        grants.removeIf([&](const meta::Grant &grant) { return isNew(grant, work, access); });
        return grants.isEmpty();
    });
    return grants;
}

bool GrantEvidence::isNew(const meta::Grant &grant, GitLineOfWork &work, AccessHistory &access)
{
    const bool wasApplied = aws::coversGrant(m_recorded, grant);
    if (!wasApplied && m_lastApply.run.isEmpty())
        return true;
    if (!work.isTracked())
        return !wasApplied && (m_changedAt || wasEditedSinceApply());

    // The time of a commit is not enough by itself, because people commit an edit after they have applied it.
    const auto followsRecord = [&](const QString &commit) {
        return !wasApplied && m_changedAt && (commit.isEmpty() || work.timeOf(commit) >= *m_changedAt);
    };
    const auto isNewEdit = [&](const QString &version, const QString &parent) {
        // A merge can also keep what one side has withdrawn.
        if (const QStringList parents = work.parentsOf(version);
            parents.size() > 1 && access.gives(m_history.mergeBaseOf(parents), grant) != false)
            return false;
        if (version.isEmpty())
            return !work.isLeftByReset(lifecycle::allFiles) && (!wasApplied || access.onceGave(grant));
        return followsRecord(version) || (m_changedAt && work.timeOf(parent) > *m_changedAt) ||
               m_history.contains(m_lastApply, parent);
    };
    QStringList versions{QString()};
    for (qsizetype i = 0; i < versions.size(); ++i) {
        const QString version = versions[i];
        const QStringList parents = work.parentsOf(version);
        if (parents.isEmpty() && followsRecord(version) && !m_history.isShallow())
            return true;
        for (const QString &parent : parents) {
            if (access.gives(parent, grant) == false) {
                if (isNewEdit(version, parent))
                    return true;
            } else if (!versions.contains(parent)) {
                versions.append(parent);
            }
        }
    }
    return false;
}

// A run's ID is its local time, which is good enough for a project that git does not share.
bool GrantEvidence::wasEditedSinceApply() const
{
    const QDateTime applied = QDateTime::fromString(m_lastApply.run.left(19), u"yyyy_MM_dd't'HH_mm_ss");
    const QDir project(m_tree.configuration->root);
    return std::ranges::any_of(m_tree.texts.keys(), [&](const QString &file) {
        return !file.startsWith("meta-state/"_L1) &&
               !file.startsWith(m_tree.configuration->settings.generationDirectory + u'/') &&
               QFileInfo(project, file).lastModified() > applied;
    });
}

} // namespace csis::runs
