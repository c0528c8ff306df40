// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/catchup.h"

#include "core/aws/addresses.h"
#include "core/base/placeholders.h"
#include "core/gate/projectedstate.h"
#include "core/lifecycle/emit.h"
#include "core/lifecycle/moves.h"
#include "core/meta/applied.h"
#include "core/meta/reread.h"
#include "core/meta/resources.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

using yaml::Record;

// The name under which meta-state has an entry of the backend, if a rename is not applied yet.
QString localName(const Record &resources, const QString &name)
{
    if (resources.has(name))
        return name;
    const auto renamed = std::ranges::find_if(resources.map(), [&](const auto &entry) {
        return std::ranges::contains(entry.second[u"moved_from"_s].list(), Record(name));
    });
    return renamed == resources.map().end() ? name : renamed->first;
}

bool contradicts(const meta::MetaState &meta, const Root &root, const BackendView &backend)
{
    const QString kind = itemKindOf(root);
    const Record resources = meta.files.value(meta::file::resources)[kind];
    QSet<QString> deployed;
    for (const auto &[address, change] : backend.records->changes.asKeyValueRange()) {
        if (change.name.isEmpty() || change.digest.isEmpty())
            continue;
        const QString name = localName(resources, change.name);
        const Record &ours = resources[name];
        const Record &theirs = backend.records->files[meta::file::resources][kind][change.name];
        deployed.insert(name);
        if (backend.state && !backend.state->digests.contains(address))
            continue;
        for (const QString &policy : {u"protect"_s, u"retain"_s, u"final_snapshot"_s}) {
            if (theirs[policy].boolean() && !ours[policy].boolean())
                return true;
        }
        const QString id = theirs[u"id"_s].text();
        if (id.isEmpty() || !backend.state || backend.state->digests.value(address) != change.digest)
            continue;
        if (ours[u"id"_s].text() != id ||
            (kind == aws::storagesKind
                 ? !isRecorded(meta, {kind, name})
                 : !theirs[u"unfinished"_s].boolean() && meta::instanceId(meta, name) != id))
            return true;
    }
    // Only `state import` records a storage before the state has it.
    const auto isInvented = [&](const QString &name) {
        const QString address = aws::moduleAddress({aws::storagesKind, name});
        const meta::StorageRecord record = meta.storageState.value(name);
        const bool isImported = resources[name][u"retained"_s].boolean() ||
                                (!record.history.isEmpty() && record.history.last().action == "import"_L1 &&
                                 !backend.records->changes.contains(address));
        return record.state == "active"_L1 && !isImported && !deployed.contains(name) &&
               !backend.state->digests.contains(address) &&
               recordedRoot(meta, {aws::storagesKind, name}) == root.name &&
               (backend.records->changes.contains(address) || !record.facts.contains(u"adopted"_s));
    };
    return backend.state && std::ranges::any_of(meta.storageState.keys(), isInvented);
}

/// Builds the new meta-state in stages, each of which reads the result of the one before.
class RecordMerger
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::RecordMerger)

public:
    RecordMerger(const config::Configuration &configuration, const meta::MetaState &meta, const Root &root,
                 const BackendView &backend)
        : m_configuration(configuration), m_local(meta), m_root(root), m_backend(backend),
          m_kind(itemKindOf(root)), m_applied(meta::appliedRoots(meta).value(root.name)),
          m_original(sealedFiles(meta)), m_files(m_original), m_meta(meta)
    {
        if (backend.records && backend.revision() >= m_applied.revision)
            m_records = &*backend.records;
    }

    Result<CatchUp> merge(bool isInHistory, const Occasion &occasion)
    {
        QMap<QString, QString> unseen = m_applied.unseen;
        if (m_records) {
            // `destroy` leaves nothing to pull, and has a block of its own.
            isInHistory |=
                m_records->files[meta::file::applied][u"roots"_s][m_root.name][u"shut_down"_s].boolean();
            const QMap<QString, QString> recorded = recordedChanges();
            m_result.needsPull = !recorded.isEmpty() && !isInHistory;
            unseen.insert(recorded);
            if (isInHistory)
                unseen.clear();
            takeEntries();
            takeBuilds();
            keepRequests();
            keepSnapshots();
        }
        const QStringList unrecorded = unrecordedAddresses();
        if (m_backend.state &&
            (m_backend.state->serial > m_applied.serial || m_backend.state->lineage != m_applied.lineage))
            unseen.insert(describeUnrecorded(unrecorded));
        else
            unseen.insert(stillUnseen(unrecorded));
        recordPosition(unseen);
        if (m_backend.state && !unrecorded.isEmpty())
            followState(*m_backend.state, occasion);
        followRenamedStorages();
        if (!m_problem.isEmpty())
            return failure(u"records.shared"_s,
                           tr("the backend's meta-state is not valid: %1").arg(m_problem));
        for (const auto &[name, record] : m_files.map()) {
            if (!(record == m_original[name]))
                m_result.files.insert(name, yaml::writeRecord(record));
        }
        m_result.hasUnseen = !unseen.isEmpty();
        return m_result;
    }

private:
    QString shownAddress(const QString &address) const
    {
        return byReader(address, address.startsWith("module."_L1) ? address.section(u'_', 1)
                                                                  : tr("a shared resource"));
    }

    QString describe(const QString &address, const SharedRecords::Change &change) const
    {
        const QHash<QString, QString> sentences{{u"applied"_s, tr("%1 was applied")},
                                                {u"created"_s, tr("%1 was created")},
                                                {u"destroyed"_s, tr("%1 was destroyed")},
                                                {u"archived"_s, tr("%1 was archived")},
                                                {u"retained"_s, tr("%1 was removed and retained")},
                                                {u"replaced"_s, tr("%1 was replaced")},
                                                {u"protected"_s, tr("%1 was protected")},
                                                {u"unprotected"_s, tr("%1 is no longer protected")}};
        const auto named = [this](const QString &name) { return u"%1 '%2'"_s.arg(m_kind.chopped(1), name); };
        const QString subject = change.name.isEmpty() ? shownAddress(address) : named(change.name);
        const QString sentence = change.from.isEmpty()
                                     ? sentences.value(change.what, tr("%1 was changed")).arg(subject)
                                     : tr("%1 was renamed to '%2'").arg(named(change.from), change.name);
        return tr("%1 (%2, by %3)").arg(sentence, change.at, change.who);
    }

    QMap<QString, QString> recordedChanges()
    {
        QMap<QString, QString> texts;
        QMap<QString, QString> renamed;
        for (const auto &[address, change] : m_records->changes.asKeyValueRange()) {
            if (change.revision <= m_applied.revision)
                continue;
            texts.insert(address, describe(address, change));
            for (const QString &name : {change.name, change.from}) {
                if (!name.isEmpty())
                    m_result.items.insert({m_kind, name}, texts.value(address));
            }
            const QString earlier = aws::moduleAddress({m_kind, change.from});
            if (!change.from.isEmpty() && m_records->changes.value(earlier).revision == change.revision)
                renamed.insert(earlier, texts.value(address));
        }
        texts.insert(renamed);
        m_result.changes = texts.values();
        m_result.changes.removeDuplicates();
        return texts;
    }

    // What differs in the state from the backend's records. Without them, anything may.
    QStringList unrecordedAddresses() const
    {
        if (!m_backend.state)
            return {};
        QStringList addresses = m_backend.state->digests.keys();
        if (m_records) {
            addresses += m_records->changes.keys();
            addresses.removeIf([this](const QString &address) {
                return m_records->changes.value(address).digest == m_backend.state->digests.value(address);
            });
        } else {
            for (const QString &name : namesIn(m_files, m_root)) {
                if (isRecorded(m_local, {m_kind, name}) &&
                    recordedRoot(m_local, {m_kind, name}) == m_root.name)
                    addresses.append(aws::moduleAddress({m_kind, name}));
            }
        }
        addresses.removeDuplicates();
        return addresses;
    }

    QMap<QString, QString> describeUnrecorded(const QStringList &addresses)
    {
        QMap<QString, QString> texts;
        for (const QString &address : addresses) {
            texts.insert(address, m_records ? tr("%1 was changed by an apply that is still running, was "
                                                 "interrupted, or did not record its result")
                                                  .arg(shownAddress(address))
                                            : tr("the state changed from serial %1 to %2 without a record of "
                                                 "what was applied")
                                                  .arg(m_applied.serial)
                                                  .arg(m_backend.state->serial));
        }
        m_result.changes += texts.values();
        m_result.changes.removeDuplicates();
        return texts;
    }

    // No commit can vouch for a change that was not recorded.
    QMap<QString, QString> stillUnseen(const QStringList &unrecorded) const
    {
        QMap<QString, QString> texts = m_applied.unseen;
        texts.removeIf([&](const auto &entry) { return !unrecorded.contains(entry.key()); });
        return texts;
    }

    // Another root module may have taken over what this one retained or destroyed.
    QStringList namesToReplace() const
    {
        QStringList names = namesIn(m_records->files, m_root);
        for (const auto &[name, entry] : m_records->files[meta::file::resources][m_kind].map()) {
            for (const QString &key : {u"former_names"_s, u"moved_from"_s}) {
                for (const Record &earlier : entry[key].list())
                    names.append(earlier.text());
            }
        }
        for (const QString &name : namesIn(m_original, m_root)) {
            if (recordedRoot(m_local, {m_kind, name}) == m_root.name)
                names.append(name);
        }
        names.removeIf([this](const QString &name) {
            // `state import` marks a resource as retained until an apply has imported it.
            if (meta::Resources(m_local).find(m_kind, name).retained &&
                m_records->changes.value(aws::moduleAddress({m_kind, name})).revision <= m_applied.revision)
                return true;
            const QString owner = recordedRoot(m_local, {m_kind, name});
            return !owner.isEmpty() && owner != m_root.name &&
                   m_records->changes.value(aws::moduleAddress({m_kind, name})).digest.isEmpty() &&
                   (isRecorded(m_local, {m_kind, name}) ||
                    !m_records->files[meta::file::resources][m_kind].has(name));
        });
        return names;
    }

    void takeEntries()
    {
        const QStringList names = namesToReplace();
        for (const RecordSection &section : itemSections(m_root))
            takeSection(section, names);
        takeSection({meta::file::applied, u"roots"_s}, {m_root.name});
        if (m_records->files.has(meta::file::stateLocations))
            takeSection({meta::file::stateLocations, u"workspaces"_s}, {m_root.name});
    }

    void takeSection(const RecordSection &section, const QStringList &names)
    {
        const bool isOfLaunched =
            section.file == meta::file::pins || section.file == meta::file::launchParams;
        Record::Map entries = m_files[section.file][section.key].map();
        for (const QString &name : names) {
            if (const Record &theirs = m_records->files[section.file][section.key][name]; !theirs.isNull())
                entries.insert_or_assign(name, theirs);
            else if (!isOfLaunched || m_local.launchParams.value(name).launched)
                entries.erase(name);
        }
        if (entries != m_files[section.file][section.key].map())
            put(section, entries);
    }

    // The last build of an image is its newest, so the order matters.
    void takeBuilds()
    {
        Record::List builds = m_files[meta::file::lineage][u"builds"_s].list();
        for (const Record &build : m_records->files[meta::file::lineage][u"builds"_s].list()) {
            const auto isSame = [&](const Record &known) {
                return std::ranges::all_of(QStringList{u"build_id"_s, u"series"_s, u"runtime"_s},
                                           [&](const QString &key) { return known[key] == build[key]; });
            };
            if (std::ranges::any_of(builds, isSame))
                continue;
            builds.insert(std::ranges::find_if(builds,
                                               [&](const Record &known) {
                                                   return known[u"time"_s].text() > build[u"time"_s].text();
                                               }),
                          build);
            put({meta::file::lineage, u"builds"_s}, builds);
        }
    }

    // A request follows its instance through a rename, and ends with it.
    void keepRequests()
    {
        if (m_kind != aws::instancesKind)
            return;
        meta::Pins pins = m_meta.pins;
        const QStringList names = namesToReplace();
        for (const QString &name : names)
            pins.pendingReplacements.remove(name);
        for (const auto &[name, build] : m_local.pins.pendingReplacements.asKeyValueRange()) {
            if (!names.contains(name))
                continue;
            const QString id = meta::instanceId(m_local, name);
            const auto target = std::ranges::find_if(names, [&](const QString &now) {
                return meta::instanceId(m_meta, now) == id && (now == name || !id.isEmpty());
            });
            if (target != names.end())
                meta::requestReplacement(pins, m_meta, *target, build);
            else
                m_result.notes.append(
                    tr("The request to replace instance '%1' is closed: it was made for %2, "
                       "which has been replaced or removed.")
                        .arg(name, id.isEmpty() ? tr("an earlier instance") : id));
        }
        if (!m_local.pins.pendingReplacements.isEmpty())
            store({{meta::file::pins, meta::encodePins(pins)}});
    }

    // A side effect records its snapshot before the apply, and so before the backend learns of it.
    void keepSnapshots()
    {
        if (m_kind != aws::storagesKind)
            return;
        meta::Resources resources(m_meta);
        for (const auto &[name, storage] : m_meta.storageState.asKeyValueRange()) {
            meta::ResourceRecord record = resources.find(m_kind, name);
            const meta::SnapshotRecord snapshot = meta::Resources(m_local).find(m_kind, name).snapshot;
            if (snapshot.id.isEmpty() || storage.state != "active"_L1 || snapshot.volume != record.id ||
                record.snapshot.volume == record.id)
                continue;
            record.snapshot = snapshot;
            resources.set(m_kind, name, record);
        }
        if (resources.isModified())
            store({{meta::file::resources, resources.encode()}});
    }

    void recordPosition(const QMap<QString, QString> &unseen)
    {
        meta::AppliedRoots roots = meta::appliedRoots(m_meta);
        meta::AppliedRoot &applied = roots[m_root.name];
        applied.lineage = m_backend.state ? m_backend.state->lineage : gate::projectedLineage;
        applied.serial = m_backend.state ? m_backend.state->serial : 0;
        applied.addresses = m_backend.state ? m_backend.state->addresses : m_applied.addresses;
        applied.revision = m_backend.revision();
        applied.unseen = unseen;
        store({{meta::file::applied, meta::encodeApplied(roots, m_files[meta::file::applied])}});
    }

    // Records what the state shows, as after an apply that was killed in this checkout.
    void followState(const RootState &state, const Occasion &occasion)
    {
        QList<Move> moves;
        for (const QString &name : namesIn(m_files, m_root)) {
            const model::ItemRef item{m_kind, name};
            const QString now = isRecorded(m_meta, item) ? nameInState(state, item) : QString();
            if (!now.isEmpty() && !state.modules.contains(aws::moduleAddress(item)) &&
                !isRecorded(m_meta, {m_kind, now}))
                moves.append({m_kind, name, now});
        }
        for (const auto &[file, bytes] : movedFiles(m_meta, moves))
            store({{file, bytes}});
        meta::Resources resources(m_meta);
        for (const Move &move : std::as_const(moves)) {
            meta::ResourceRecord record = resources.find(m_kind, move.to);
            record.completeRename();
            resources.set(m_kind, move.to, record);
        }
        if (resources.isModified())
            store({{meta::file::resources, resources.encode()}});

        AppliedRun run{.occasion = occasion, .state = state, .complete = false, .partial = true};
        if (m_kind == aws::instancesKind) {
            const Emission emission = emitTree(
                m_configuration, m_meta, {.lifecycles = {Lifecycle::InstanceImage}, .runId = occasion.run});
            run.launchParams = emission.launchParams;
        }
        store(recordApplied(m_configuration, m_meta, m_root, run).files);
    }

    // The name under which the state has an item's resource; empty if it has none.
    QString nameInState(const RootState &state, const model::ItemRef &item) const
    {
        QString id = meta::Resources(m_meta).find(item.kind, item.name).id;
        QString part = u"aws_instance.this"_s;
        if (m_kind == aws::storagesKind) {
            const QMap<QString, QString> facts = m_meta.storageState.value(item.name).facts;
            const auto &opened = m_configuration.opened;
            part = aws::dataAddress(facts.value(u"type"_s));
            id =
                opened ? opened->clear(facts.value(u"bucket_name"_s, id)) : facts.value(u"bucket_name"_s, id);
        }
        for (const auto &[address, module] : state.modules.asKeyValueRange()) {
            if (id.isEmpty() || module.parts.value(part) != id)
                continue;
            for (const QString &name : m_configuration.names(m_kind)) {
                if (aws::moduleAddress({m_kind, name}) == address)
                    return name;
            }
            return address.section(u'_', 1);
        }
        return {};
    }

    // The instances' root module records a storage's new name only when it is applied itself.
    void followRenamedStorages()
    {
        for (const auto &[file, bytes] : movedMountFiles(m_meta))
            store({{file, bytes}});
    }

    void put(const RecordSection &section, const Record &value)
    {
        Record file = m_files[section.file];
        if (file.has(section.key) && file[section.key] == value)
            return;
        file.set(section.key, value);
        store({{section.file, yaml::writeRecord(file)}});
    }

    void store(const RecordFiles &files)
    {
        const auto &opened = m_configuration.opened;
        const meta::Read read =
            meta::withFiles(m_meta, files, opened ? opened->texts : QMap<QString, QString>());
        if (hasErrors(read.diagnostics))
            m_problem = read.diagnostics.first().message;
        m_meta = read.state;
        m_files = sealedFiles(m_meta);
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_local;
    const Root &m_root;
    const BackendView &m_backend;
    const SharedRecords *m_records = nullptr; ///< null if the backend has none, or older ones
    QString m_kind;
    meta::AppliedRoot m_applied;
    Record m_original;
    Record m_files; ///< of m_meta
    meta::MetaState m_meta;
    QString m_problem;
    CatchUp m_result;
};

} // namespace

bool isInconsistent(const meta::MetaState &meta, const Root &root, const BackendView &backend)
{
    return backend.records && contradicts(meta, root, backend);
}

Position positionOf(const meta::MetaState &meta, const Root &root, const BackendView &backend)
{
    const meta::AppliedRoot applied = meta::appliedRoots(meta).value(root.name);
    if (applied.lineage.isEmpty())
        return backend.records ? Position::Behind : Position::Current;
    if (applied.lineage != (backend.state ? backend.state->lineage : gate::projectedLineage)) {
        const bool wasMigrated = backend.state && backend.records && backend.revision() > applied.revision &&
                                 backend.records->lineages.contains(applied.lineage);
        return wasMigrated ? Position::Behind : Position::Unrelated;
    }
    const qint64 serial = backend.state ? backend.state->serial : applied.serial;
    if (serial < applied.serial)
        return Position::Unrelated;
    if (backend.revision() < applied.revision)
        return Position::RolledBack;
    return serial > applied.serial || backend.revision() > applied.revision ||
                   isInconsistent(meta, root, backend)
               ? Position::Behind
               : Position::Current;
}

Result<CatchUp> catchUp(const config::Configuration &configuration, const meta::MetaState &meta,
                        const Root &root, const BackendView &backend, bool isInHistory,
                        const Occasion &occasion)
{
    return RecordMerger(configuration, meta, root, backend).merge(isInHistory, occasion);
}

} // namespace csis::lifecycle
