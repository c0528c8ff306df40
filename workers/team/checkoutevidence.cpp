// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/checkoutevidence.h"

#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"
#include "workers/team/accesshistory.h"
#include "workers/team/gitlineofwork.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using lifecycle::Sighting;

constexpr std::array sightingFields{std::pair{"id"_L1, &Sighting::id}, std::pair{"file"_L1, &Sighting::file},
                                    std::pair{"stamp"_L1, &Sighting::stamp},
                                    std::pair{"head"_L1, &Sighting::head},
                                    std::pair{"reflog"_L1, &Sighting::logMark}};

} // namespace

CheckoutEvidence::CheckoutEvidence(const LoadedTree &tree, GitHistory history)
    : m_history(std::move(history)),
      m_file(u"%1/.csis/sightings-%2.json"_s.arg(m_history.git().folder, targetName(tree.target)))
{
    GitLineOfWork work(m_history.git(), tree.texts);
    m_whole = work.sightingIn(lifecycle::allFiles);
    const auto note = [&](const model::Item &item) {
        m_entries.insert(item.ref(), work.sightingIn(item.transient ? QString() : item.file));
    };
    std::ranges::for_each(tree.configuration->instances, note);
    for (const model::Storage &storage : tree.configuration->storages) {
        if (storage.state != "destroyed"_L1)
            note(storage);
    }
}

// A damaged file only means less evidence.
lifecycle::Sightings CheckoutEvidence::read() const
{
    lifecycle::Sightings sightings;
    for (const QJsonValue &entry : QJsonDocument::fromJson(contentsOf(m_file)).array()) {
        Sighting &one = sightings[{entry["kind"_L1].toString(), entry["name"_L1].toString()}];
        for (const auto &[key, member] : sightingFields)
            one.*member = entry[key].toString();
    }
    return sightings;
}

Result<void> CheckoutEvidence::save(const meta::MetaState &meta) const
{
    lifecycle::Sightings sightings;
    lifecycle::addSightings(sightings, m_entries, meta);
    return add(sightings);
}

Result<void> CheckoutEvidence::saveRevocations(const LoadedTree &tree) const
{
    // Leaving out an overlay is no edit.
    if (!tree.configuration->overlays.isEmpty())
        return {};
    const QList<meta::Revocation> undone = lifecycle::undoneRevocations(*tree.configuration, tree.meta);
    lifecycle::Sightings sightings;
    for (const meta::Revocation &one : lifecycle::recordedRevocations(tree.meta)) {
        if (!undone.contains(one))
            sightings.insert(lifecycle::itemOfRevocation(one), m_whole)->id = one.run;
    }
    return add(sightings);
}

Result<void> CheckoutEvidence::add(const lifecycle::Sightings &more) const
{
    const lifecycle::Sightings before = read();
    lifecycle::Sightings sightings = before;
    sightings.insert(more);
    if (sightings == before)
        return {};
    QJsonArray entries;
    for (const auto &[item, sighting] : sightings.asKeyValueRange()) {
        QJsonObject entry{{u"kind"_s, item.kind}, {u"name"_s, item.name}};
        for (const auto &[key, member] : sightingFields)
            entry.insert(key, sighting.*member);
        entries.append(entry);
    }
    return files::replaceFile(m_file, QJsonDocument(entries).toJson());
}

QMap<model::ItemRef, QString> CheckoutEvidence::prove(const LoadedTree &tree,
                                                      const QList<model::ItemRef> &items,
                                                      const QMap<QString, lifecycle::SharedRecords> &backends)
{
    const lifecycle::Sightings sightings = read();
    QStringList commits;
    for (const lifecycle::SharedRecords &records : backends)
        commits += records.commits.values();
    for (const model::ItemRef &item : items)
        commits.append(sightings.value(item).head);
    commits.removeDuplicates();
    commits.removeIf(std::not_fn(isCommitId));
    QMap<model::ItemRef, QString> proofs;
    m_history.deepenUntil([&] {
        GitLineOfWork work(m_history.git(), tree.texts, commits);
        proofs = lifecycle::proveRemovals(*tree.configuration, tree.meta, items, {work, sightings, backends});
        return proofs.size() == items.size();
    });
    return proofs;
}

QMap<model::ItemRef, QString> CheckoutEvidence::prove(const LoadedTree &tree,
                                                      const QList<meta::Revocation> &undone)
{
    const lifecycle::Sightings sightings = read();
    QStringList commits;
    for (const meta::Revocation &one : undone)
        commits << one.commit << sightings.value(lifecycle::itemOfRevocation(one)).head;
    commits.removeIf(std::not_fn(isCommitId));
    QMap<model::ItemRef, QString> proofs;
    m_history.deepenUntil([&] {
        GitLineOfWork work(m_history.git(), tree.texts, commits);
        AccessHistory access(tree, work);
        const auto withholds = [&](const QString &commit, const meta::Grant &grant) {
            return access.gives(commit, grant) == false;
        };
        proofs = lifecycle::proveRestorations(undone, withholds, {work, sightings, {}});
        return proofs.size() == undone.size();
    });
    return proofs;
}

} // namespace csis::runs
