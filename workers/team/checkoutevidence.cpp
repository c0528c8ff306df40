// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/checkoutevidence.h"

#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"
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
    const auto add = [&](const model::Item &item) {
        m_entries.insert(item.ref(), work.sightingIn(item.transient ? QString() : item.file));
    };
    std::ranges::for_each(tree.configuration->instances, add);
    for (const model::Storage &storage : tree.configuration->storages) {
        if (storage.state != "destroyed"_L1)
            add(storage);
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
    const lifecycle::Sightings before = read();
    lifecycle::Sightings sightings = before;
    lifecycle::addSightings(sightings, m_entries, meta);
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

} // namespace csis::runs
