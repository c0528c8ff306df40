// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/decodedfiles.h"
#include "core/base/remedies.h"
#include "core/meta/fields.h"
#include "core/meta/records.h"
#include "core/meta/reread.h"
#include "core/meta/shape.h"
#include "core/yaml/reader.h"

#include <QCoreApplication>
#include <QHash>

using namespace Qt::StringLiterals;

namespace csis::meta {
namespace {

struct Meta {
    Q_DECLARE_TR_FUNCTIONS(MetaRead)
};

constexpr auto folder = "meta-state/"_L1;

// The ID of a request that was made before the launch. Without one, it would apply to any instance.
constexpr auto notLaunched = "none"_L1;

// A merge or a revert can bring back a request that was carried out.
void dropLapsedRequests(MetaState &state)
{
    for (const auto &[name, id] : state.pins.replacementIds.asKeyValueRange()) {
        const bool applies = id == notLaunched ? !state.launchParams.value(name).launched : instanceId(state, name) == id;
        if (applies || !state.pins.pendingReplacements.remove(name))
            continue;
        const QString build = state.launchParams.value(name).build;
        if (build == "unbound"_L1)
            state.pins.instances.remove(name);
        else
            state.pins.instances.insert(name, build);
    }
}

void fill(MetaState &state)
{
    const auto recordIn = [&](QLatin1StringView name) { return state.files.value(QString(name)); };
    state.storageState = decode<QMap<QString, StorageRecord>>(recordIn(file::storageState)[u"storages"_s]);
    state.storage = recordIn(file::storage);
    state.identity = recordIn(file::identity);
    state.launchParams = decode<QMap<QString, LaunchParameters>>(recordIn(file::launchParams)[u"instances"_s]);
    state.pins = decode<Pins>(recordIn(file::pins));
    state.lineage = decode<QList<BuildRecord>>(recordIn(file::lineage)[u"builds"_s]);
    const yaml::Record instanceState = recordIn(file::instanceState);
    for (const auto &[name, entry] : instanceState[u"instances"_s].map())
        state.instanceState.insert(name, {decode<GenerationCounts>(entry[u"generation"_s]), entry});
    state.stateLocations = recordIn(file::stateLocations);
    state.runs = recordIn(file::runs);
    state.decoded = std::make_shared<const DecodedFiles>(state);
    dropLapsedRequests(state);
}

struct Examined {
    std::optional<yaml::Record> record; ///< nothing when it is not understood
    QList<Diagnostic> diagnostics;
};

// Records carry no places, so a text with which something is wrong is read once more, by the reader that knows them: once for
// all that is wrong with it, and no mapping is searched from its start for each of its keys.
class Places
{
public:
    Places(QString path, const QByteArray &bytes) : m_path(std::move(path)), m_document(yaml::read({m_path, bytes})) {}

    Location of(const QStringList &steps)
    {
        yaml::Node node = m_document.root;
        SourceRange range = node.isMissing() ? SourceRange() : node.range();
        for (const QString &step : steps) {
            const bool listed = step.startsWith(u'[');
            const yaml::Entry *entry = listed ? nullptr : entryOf(node, step);
            const yaml::Node next = listed ? node.items().value(step.sliced(1, step.size() - 2).toLongLong())
                                    : entry ? entry->value
                                            : yaml::Node();
            if (next.isMissing())
                break; // what must be there is not: the place is that of its owner
            range = entry ? SourceRange{entry->key.range().begin, next.range().end} : next.range();
            node = next;
        }
        return {m_path, range};
    }

    /// Of the first thing that cannot be read at all.
    Location broken() const
    {
        for (const Diagnostic &one : m_document.diagnostics) {
            if (one.severity == Severity::Error)
                return {m_path, one.where.range};
        }
        return {m_path, {}};
    }

private:
    const yaml::Entry *entryOf(const yaml::Node &mapping, const QString &key)
    {
        QHash<QString, const yaml::Entry *> &known = m_entries[mapping.identity()];
        if (known.isEmpty()) {
            for (const yaml::Entry &entry : mapping.entries()) {
                if (entry.key.isScalar() && !known.contains(entry.key.text()))
                    known.insert(entry.key.text(), &entry);
            }
        }
        return known.value(key);
    }

    QString m_path;
    yaml::Document m_document;
    QHash<const void *, QHash<QString, const yaml::Entry *>> m_entries; ///< of the mappings that were looked into
};

Examined examine(const QString &path, const QString &name, const QByteArray &bytes, const QMap<QString, QString> &texts)
{
    const auto only = [](const QString &id, const Location &where, const QString &message) {
        return Examined{std::nullopt, {Diagnostic{id, Severity::Error, message, where, {}, {}}}};
    };
    if (bytes.startsWith("<<<<<<< ") || bytes.contains("\n<<<<<<< "))
        return only(u"meta.syntax"_s, Places(path, bytes).broken(),
                    Meta::tr("meta-state file %1 has a merge conflict; take either side (`git checkout --theirs meta-state`), then run `%2`")
                             .arg(path, mention(Remedies::sync())));
    const Result<yaml::Record> record = yaml::readRecord(bytes);
    if (!record)
        return only(u"meta.syntax"_s, Places(path, bytes).broken(),
                    Meta::tr("meta-state file %1 cannot be read: %2; restore it from the last commit").arg(path, record.error().message));
    if (!record->isMap() && !record->isNull())
        return only(u"meta.not-a-mapping"_s, {path, {}}, Meta::tr("Meta-state file %1 must hold a mapping at the top level").arg(path));
    const yaml::Record version = (*record)[u"version"_s];
    if (!version.isNull() && version.integer(0) != version.integer(1))
        return only(u"meta.type"_s, Places(path, bytes).of({u"version"_s}),
                    Meta::tr("meta-state file %1: version must be a whole number; restore it from the last commit").arg(path));
    if (version.integer(1) > knownVersion)
        return only(u"meta.newer"_s, Places(path, bytes).of({u"version"_s}),
                    Meta::tr("meta-state file %1 has version %2, but this program supports version %3; upgrade cs-image-system (the file was not changed)")
                        .arg(path).arg(version.integer()).arg(knownVersion));
    Examined examined{*record, {}};
    if (const Shape *shape = shapeOf(name)) {
        if (bytes.contains("ENC[age:"))
            examined.record = opened(*record, *shape, texts);
        const QList<Misfit> found = misfits(*examined.record, *shape);
        if (found.isEmpty())
            return examined;
        Places places(path, bytes);
        for (const Misfit &one : found)
            examined.diagnostics.append({u"meta.type"_s, Severity::Error,
                                         Meta::tr("meta-state file %1: %2 %3; restore it from the last commit").arg(path, one.place(), one.message),
                                         places.of(one.path), {}, {}});
    }
    return examined;
}

} // namespace

QString instanceId(const MetaState &meta, const QString &name)
{
    return meta.instanceState.value(name).raw[u"current"_s][u"instance_id"_s].text();
}

void requestReplacement(Pins &pins, const MetaState &meta, const QString &name, const QString &build)
{
    pins.instances.insert(name, build);
    pins.pendingReplacements.insert(name, build);
    pins.replacementIds.remove(name);
    if (const QString id = instanceId(meta, name); !id.isEmpty())
        pins.replacementIds.insert(name, id);
    else if (!meta.launchParams.value(name).launched)
        pins.replacementIds.insert(name, notLaunched);
}

Read withFiles(const MetaState &state, const QMap<QString, QByteArray> &files, const QMap<QString, QString> &texts)
{
    QMap<QString, QByteArray> paths;
    for (const auto &[name, bytes] : files.asKeyValueRange())
        paths.insert(folder + name, bytes);
    const Read changed = read(paths, texts);
    Read result{{}, changed.diagnostics};
    result.state.files = state.files;
    result.state.files.insert(changed.state.files);
    result.state.aliasPool = state.aliasPool;
    result.state.decoded = state.decoded;
    result.state.untouchable = state.untouchable;
    result.state.untouchable.insert(changed.state.untouchable);
    fill(result.state);
    return result;
}

Read read(const QMap<QString, QByteArray> &files, const QMap<QString, QString> &texts)
{
    Read result;
    for (auto it = files.lowerBound(QString(folder)); it != files.constEnd() && it.key().startsWith(folder); ++it) {
        const QString name = it.key().sliced(folder.size());
        if (name == file::aliasPool)
            result.state.aliasPool = it.value();
        if (!name.endsWith(".yaml"_L1) || name.contains(u'/'))
            continue;
        Examined examined = examine(it.key(), name, it.value(), texts);
        if (!examined.diagnostics.isEmpty())
            result.state.untouchable.insert(name, examined.diagnostics.first().message);
        result.diagnostics += examined.diagnostics;
        if (examined.record)
            result.state.files.insert(name, *examined.record);
    }
    fill(result.state);
    return result;
}

} // namespace csis::meta
