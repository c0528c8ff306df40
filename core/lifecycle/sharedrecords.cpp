// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/sharedrecords.h"

#include "core/aws/addresses.h"
#include "core/gate/projectedstate.h"
#include "core/gate/storedvalue.h"
#include "core/lifecycle/accountchanges.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"
#include "core/terraform/backendstateless.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

using yaml::Record;

constexpr int sharedFormat = 1;

constexpr std::array changeTexts{std::pair{"digest"_L1, &SharedRecords::Change::digest},
                                 std::pair{"applied_digest"_L1, &SharedRecords::Change::appliedDigest},
                                 std::pair{"name"_L1, &SharedRecords::Change::name},
                                 std::pair{"what"_L1, &SharedRecords::Change::what},
                                 std::pair{"from"_L1, &SharedRecords::Change::from},
                                 std::pair{"at"_L1, &SharedRecords::Change::at},
                                 std::pair{"reused_at"_L1, &SharedRecords::Change::reusedAt},
                                 std::pair{"who"_L1, &SharedRecords::Change::who}};

Record sealed(const Record &record)
{
    if (!record.marker().isEmpty())
        return record.marker();
    Record::Map map;
    Record::List list;
    for (const auto &[key, value] : record.map())
        map.emplace(key, sealed(value));
    for (const Record &value : record.list())
        list.push_back(sealed(value));
    return record.isMap() ? Record(map) : record.isList() ? Record(list) : record;
}

/// Collects the entries of one root module.
class ShareBuilder
{
public:
    ShareBuilder(const config::Configuration &configuration, const meta::MetaState &meta, const Root &root)
        : m_meta(meta), m_root(root), m_all(sealedFiles(meta)), m_kind(itemKindOf(root)),
          m_configuration(configuration)
    {
    }

    Record build()
    {
        QStringList names = namesIn(m_all, m_root);
        names.removeIf([&](const QString &name) { return !belongs(name); });
        for (const RecordSection &section : itemSections(m_root)) {
            Record::Map entries;
            for (const QString &name : std::as_const(names)) {
                if (const Record entry = entryOf(section, name); !entry.isNull())
                    entries.emplace(name, entry);
            }
            put(section, entries);
        }
        Record applied = m_all[meta::file::applied][u"roots"_s][m_root.name];
        for (const QString &key : {u"lineage"_s, u"serial"_s, u"addresses"_s, u"revision"_s, u"unseen"_s})
            applied.remove(key);
        put({meta::file::applied, u"roots"_s}, Record::Map{{m_root.name, applied}});
        if (const Record &location = m_all[meta::file::stateLocations][u"workspaces"_s][m_root.name];
            location.isMap())
            put({meta::file::stateLocations, u"workspaces"_s}, Record::Map{{m_root.name, location}});
        addPinnedBuilds();
        return m_share;
    }

private:
    bool belongs(const QString &name) const
    {
        return rootOfItem(m_configuration, m_meta, {m_kind, name}) == m_root.name;
    }

    // What is only requested stays in the checkout that requests it.
    Record entryOf(const RecordSection &section, const QString &name) const
    {
        const meta::LaunchParameters launch = m_meta.launchParams.value(name);
        const bool isPin = section.file == meta::file::pins;
        if ((isPin || section.file == meta::file::launchParams) && !launch.launched)
            return {};
        if (!isPin)
            return m_all[section.file][section.key][name];
        const QString pin =
            m_meta.pins.pendingReplacements.contains(name) ? launch.build : m_meta.pins.instances.value(name);
        return pin.isEmpty() || pin == "unbound"_L1 ? Record() : Record(pin);
    }

    void addPinnedBuilds()
    {
        QSet<QString> pinned;
        for (const auto &[name, pin] : m_share[meta::file::pins][aws::instancesKind].map())
            pinned.insert(pin.text());
        Record::List builds = m_all[meta::file::lineage][u"builds"_s].list();
        std::erase_if(builds,
                      [&](const Record &build) { return !pinned.contains(build[u"build_id"_s].text()); });
        if (!builds.empty())
            put({meta::file::lineage, u"builds"_s}, builds);
    }

    void put(const RecordSection &section, const Record &value)
    {
        m_share.set(section.file, Record::Map{{section.key, value}});
    }

    const meta::MetaState &m_meta;
    const Root &m_root;
    Record m_all;
    QString m_kind;
    const config::Configuration &m_configuration;
    Record m_share;
};

// "active", "archived", "retained" or "destroyed"; empty if the item has no resource and no history.
QString stateIn(const Record &files, const model::ItemRef &item)
{
    if (files[meta::file::resources][item.kind][item.name][u"retained"_s].boolean())
        return u"retained"_s;
    if (item.kind == aws::storagesKind)
        return files[meta::file::storageState][item.kind][item.name][u"state"_s].text();
    return files[meta::file::launchParams][item.kind].has(item.name) ||
                   files[meta::file::resources][item.kind][item.name][u"unfinished"_s].boolean()
               ? u"active"_s
               : QString();
}

// `what` is empty if the entries agree.
SharedRecords::Change changeOf(const Record &before, const Record &after, const model::ItemRef &item)
{
    const Record &old = before[meta::file::resources][item.kind][item.name];
    const Record &now = after[meta::file::resources][item.kind][item.name];
    const auto differs = [&](const QString &key) { return !(old[key] == now[key]); };
    const QString oldState = stateIn(before, item);
    const QString state = stateIn(after, item);
    SharedRecords::Change change;
    change.name = item.name;
    for (const QString &key : {u"former_names"_s, u"moved_from"_s}) {
        for (const Record &name : now[key].list()) {
            const model::ItemRef earlier{item.kind, name.text()};
            if (!stateIn(before, earlier).isEmpty() && stateIn(after, earlier).isEmpty())
                change.from = earlier.name;
        }
    }
    if (!change.from.isEmpty())
        change.what = u"renamed"_s;
    else if (state != oldState)
        change.what = state == "active"_L1 ? u"created"_s : state.isEmpty() ? u"destroyed"_s : state;
    else if (differs(u"id"_s))
        change.what = u"replaced"_s;
    else if (differs(u"protect"_s))
        change.what = now[u"protect"_s].boolean() ? u"protected"_s : u"unprotected"_s;
    else if (differs(u"retain"_s) || differs(u"final_snapshot"_s))
        change.what = u"changed"_s;
    return change;
}

// A restored archive and a replaced instance continue under the same entry.
bool isNewResource(const Record &before, const model::ItemRef &item, const QString &what)
{
    return what == "renamed"_L1 || (what == "replaced"_L1 && item.kind == aws::storagesKind) ||
           (what == "created"_L1 && stateIn(before, item) != "archived"_L1);
}

} // namespace

void SharedRecords::advance(const Author &author)
{
    constexpr qsizetype keptCommits = 50;
    ++revision;
    run = author.occasion.run;
    commit = author.commit;
    if (!commit.isEmpty())
        commits.insert(revision, commit);
    if (commits.size() > keptCommits)
        commits.remove(commits.firstKey());
}

QByteArray SharedRecords::encode() const
{
    Record::Map applied;
    for (const auto &[number, id] : commits.asKeyValueRange())
        applied.insert_or_assign(id, number);
    Record::Map entries;
    for (const auto &[address, change] : changes.asKeyValueRange()) {
        Record entry{Record::Map{{u"revision"_s, change.revision}, {u"since"_s, change.since}}};
        for (const auto &[key, member] : changeTexts) {
            if (!(change.*member).isEmpty())
                entry.set(key, change.*member);
        }
        entries.emplace(address, entry);
    }
    return yaml::writeRecord(Record::Map{{u"format"_s, sharedFormat},
                                         {u"revision"_s, revision},
                                         {u"run"_s, run},
                                         {u"commit"_s, commit},
                                         {u"commits"_s, applied},
                                         {u"lineages"_s, Record::List(lineages.begin(), lineages.end())},
                                         {u"changes"_s, entries},
                                         {u"files"_s, files}});
}

Result<SharedRecords> SharedRecords::decode(const QByteArray &text)
{
    const Record record = yaml::readRecord(text).value_or(Record());
    if (record[u"format"_s].integer() > sharedFormat)
        return failure(
            u"records.shared"_s,
            QCoreApplication::translate("csis::lifecycle",
                                        "a newer version wrote the backend's meta-state; upgrade first"));
    if (record[u"format"_s].integer() != sharedFormat || record[u"revision"_s].integer() < 1)
        return failure(
            u"records.shared"_s,
            QCoreApplication::translate("csis::lifecycle",
                                        "the backend's meta-state is damaged; restore it from a backup"));
    SharedRecords records;
    records.revision = record[u"revision"_s].integer();
    records.run = record[u"run"_s].text();
    records.commit = record[u"commit"_s].text();
    records.files = record[u"files"_s];
    for (const auto &[id, number] : record[u"commits"_s].map())
        records.commits.insert(number.integer(), id);
    for (const Record &lineage : record[u"lineages"_s].list())
        records.lineages.append(lineage.text());
    for (const auto &[address, entry] : record[u"changes"_s].map()) {
        Change &change = records.changes[address];
        change.revision = entry[u"revision"_s].integer();
        change.since = entry[u"since"_s].integer();
        for (const auto &[key, member] : changeTexts)
            change.*member = entry[key].text();
    }
    return records;
}

QString itemKindOf(const Root &root)
{
    return root.lifecycle == "storage"_L1 ? aws::storagesKind : aws::instancesKind;
}

QList<RecordSection> itemSections(const Root &root)
{
    using namespace meta::file;
    const QString kind = itemKindOf(root);
    if (kind == aws::storagesKind)
        return {{storageState, kind}, {resources, kind}};
    return {{launchParams, kind}, {instanceState, kind}, {pins, kind}, {resources, kind}};
}

QString recordedRoot(const meta::MetaState &meta, const model::ItemRef &item)
{
    const QString builder = item.kind == aws::storagesKind
                                ? meta.storageState.value(item.name).facts.value(u"builder"_s)
                                : QString();
    return builder.isEmpty() ? meta::Resources(meta).find(item.kind, item.name).root : builder;
}

QString rootOfItem(const config::Configuration &configuration, const meta::MetaState &meta,
                   const model::ItemRef &item)
{
    if (QString recorded = recordedRoot(meta, item); !recorded.isEmpty() || item.kind != aws::instancesKind)
        return recorded;
    if (const model::Instance *declared = configuration.instance(item.name))
        return declared->type;
    const model::Builder *builder = configuration.defaultBuilder(config::BuilderClass::Instance);
    return builder ? builder->name : QString();
}

QStringList namesIn(const Record &files, const Root &root)
{
    QStringList names;
    for (const RecordSection &section : itemSections(root)) {
        for (const auto &[name, entry] : files[section.file][section.key].map())
            names.append(name);
    }
    names.removeDuplicates();
    return names;
}

Record sealedFiles(const meta::MetaState &meta)
{
    using namespace meta::file;
    Record files{Record::Map{}};
    for (const QString name : {storageState, launchParams, instanceState, pins, resources, applied, lineage,
                               meta::file::stateLocations}) {
        if (meta.files.value(name).isMap())
            files.set(name, sealed(meta.files.value(name)));
    }
    return files;
}

std::optional<SharedRecords> nextRevision(const config::Configuration &configuration,
                                          const meta::MetaState &meta, const Root &root,
                                          const BackendView &stored, const Author &author)
{
    const SharedRecords before = stored.records.value_or(SharedRecords());
    const QStringList earlierNames = namesIn(before.files, root);
    SharedRecords next = before;
    next.files = ShareBuilder(configuration, meta, root).build();
    next.files.set(meta::file::applied,
                   withNewestAccount(next.files[meta::file::applied], before.files[meta::file::applied], meta,
                                     root.runtime));
    next.advance(author);
    if (stored.state && !next.lineages.contains(stored.state->lineage))
        next.lineages.append(stored.state->lineage);

    QMap<QString, SharedRecords::Change> changes;
    for (const QString &address :
         before.changes.keys() + (stored.state ? stored.state->digests.keys() : QStringList()))
        changes.insert(address, {.name = before.changes.value(address).name});
    for (const QString &name : earlierNames + namesIn(next.files, root)) {
        const model::ItemRef item{itemKindOf(root), name};
        changes.insert(aws::moduleAddress(item), changeOf(before.files, next.files, item));
    }
    bool isDifferent = !(next.files == before.files) || next.lineages != before.lineages;
    for (const auto &[address, change] : changes.asKeyValueRange()) {
        const SharedRecords::Change earlier = before.changes.value(address);
        const bool isNew = isNewResource(before.files, {itemKindOf(root), change.name}, change.what);
        change.since = isNew ? next.revision : earlier.since;
        change.reusedAt = isNew ? earlier.at : earlier.reusedAt;
        change.digest = stored.state ? stored.state->digests.value(address) : earlier.digest;
        change.appliedDigest =
            stored.state ? stored.state->appliedDigests.value(address) : earlier.appliedDigest;
        if (change.what.isEmpty() && change.digest == earlier.digest)
            continue;
        // Nobody has changed what was only refreshed.
        if (change.what.isEmpty() && !earlier.appliedDigest.isEmpty() &&
            change.appliedDigest == earlier.appliedDigest) {
            next.changes[address].digest = change.digest;
            isDifferent = true;
            continue;
        }
        if (change.what.isEmpty() || !stored.records)
            change.what = stored.records ? u"changed"_s : u"applied"_s;
        change.revision = next.revision;
        change.at = author.occasion.at;
        change.who = author.who;
        next.changes.insert(address, change);
        isDifferent = true;
    }
    return isDifferent ? std::optional(next) : std::nullopt;
}

std::optional<EmittedFile> sharedRecordsFile(const terraform::RootResult &result, const meta::MetaState &meta)
{
    const Root &root = result.root;
    const meta::AppliedRoot applied = meta::appliedRoots(meta).value(root.name);
    if (applied.revision == 0 || applied.lineage == gate::projectedLineage || root.location.isEmpty() ||
        !terraform::estateAt(root.location).isEmpty())
        return std::nullopt;
    hcl::Body body;
    body.comment(
        u"Holds this root module's meta-state for all clones. cs-image-system writes it after each apply."_s);
    body.block("resource", {gate::storedValueType, gate::sharedRecordsName})
        .block("lifecycle")
        .attribute("ignore_changes", hcl::Expression("all"));
    EmittedFile file = terraform::emittedFile(
        u"%1/%2-%3-meta-state.tf"_s.arg(root.folder, root.name, root.phase), hcl::write(body), {});
    terraform::coverFile(file, result.sources);
    return file;
}

} // namespace csis::lifecycle
