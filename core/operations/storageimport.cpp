// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/storageimport.h"

#include "core/aws/addresses.h"
#include "core/aws/recordedsettings.h"
#include "core/aws/storagetype.h"
#include "core/operations/say.h"
#include "core/operations/settingsdrift.h"
#include "core/yaml/edits.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

/// Collects the keys in which an entry differs from a resource.
class EntryMatcher
{
public:
    enum class Change { Possible, Impossible };

    EntryMatcher(const model::Storage &storage, const live::Resource &found)
        : m_storage(storage), m_found(found)
    {
    }

    void match(const QString &key, const QString &declared, Change change)
    {
        match(key, declared, m_found.settings.value(key), change);
    }

    void match(const QString &key, const QString &declared, const QString &actual, Change change)
    {
        if (actual.isEmpty() || actual == declared)
            return;
        if (m_storage.node.find(key).isMissing())
            m_keys.append({key, actual});
        else if (change == Change::Impossible)
            reject(key, declared, actual);
    }

    void reject(const QString &key, const QString &declared, const QString &actual)
    {
        m_problems.append(
            tr("its `%1` is %2, but storage '%3' would have %4").arg(key, actual, m_storage.name, declared));
    }

    void keepTags(const model::AwsRuntime &runtime, const model::Tags &declared)
    {
        QStringList lines;
        for (const auto &[key, value] : m_found.tags.asKeyValueRange()) {
            const bool isGenerated =
                key.startsWith("csis_"_L1) || (key == "Name"_L1 && value == m_storage.name);
            if (!declared.contains(key) && !isGenerated && !aws::isUnmanagedTag(runtime, key))
                lines.append(yaml::writeScalar(key) + u": "_s + yaml::writeScalar(value));
        }
        if (!lines.isEmpty() && m_storage.node.find(u"tags").isMissing())
            m_keys.append({u"tags"_s, lines.join(u'\n')});
    }

    Result<EntryKeys> result() const
    {
        if (m_problems.isEmpty())
            return m_keys;
        return failure(u"import.mismatch"_s, tr("%1 cannot be imported without replacing it: %2. Change the "
                                                "configuration, and import it again.")
                                                 .arg(m_found.id, m_problems.join(u"; "_s)));
    }

private:
    const model::Storage &m_storage;
    const live::Resource &m_found;
    EntryKeys m_keys;
    QStringList m_problems;
};

void matchVolume(EntryMatcher &matcher, const aws::StorageRootView &root, const aws::StorageView &view,
                 const live::Resource &found)
{
    using enum EntryMatcher::Change;
    const QString type = found.settings.value(u"volume_type"_s);
    matcher.match(u"size"_s, QString::number(view.volume.size),
                  view.volume.size < found.size ? Impossible : Possible);
    matcher.match(u"volume_type"_s, view.volume.effectiveType(), Possible);
    if (type.startsWith("io"_L1)) // for other types, the module keeps what the volume has
        matcher.match(u"iops"_s, {}, Possible);
    matcher.match(u"availability_zone"_s, view.zone.isEmpty() ? root.runtime.zone : view.zone, Impossible);
}

} // namespace

Result<EntryKeys> keysToMatch(const config::Configuration &configuration, const model::Storage &storage,
                              const live::Resource &found)
{
    using enum EntryMatcher::Change;
    const auto *builder =
        configuration.builderAs<model::AwsStorageBuilder>(config::BuilderClass::Storage, storage.type);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    if (!runtime)
        return EntryKeys();
    const meta::MetaState none;
    const aws::Scope scope{.configuration = configuration, .meta = none};
    const aws::StorageRootView root = aws::viewOf(scope, *builder, *runtime);
    const aws::StorageView view = aws::viewOf(scope, storage, {});

    EntryMatcher matcher(storage, found);
    if (root.capability == "ebs"_L1) {
        matchVolume(matcher, root, view, found);
    } else if (root.capability == "efs"_L1) {
        const QString mode = root.performanceMode.isEmpty() ? u"generalPurpose"_s : root.performanceMode;
        if (const QString actual = found.settings.value(u"performance_mode"_s);
            !actual.isEmpty() && actual != mode)
            matcher.reject(u"performance_mode"_s, mode, actual);
        matcher.match(u"mount_targets"_s, view.efs.createsMountTargets ? u"create"_s : u"existing"_s,
                      Possible);
    } else {
        matcher.match(u"bucket_name"_s, aws::bucketOf(root, view), found.id, Impossible);
    }
    matcher.match(u"encrypted"_s, view.encrypted.value_or(true) ? u"true"_s : u"false"_s,
                  found.settings.value(u"encrypted"_s).toLower(), Impossible);
    matcher.keepTags(*runtime, aws::declaredTags(root, view));
    return matcher.result();
}

QString storageWithId(const meta::MetaState &meta, const QString &id)
{
    const meta::Resources resources(meta);
    for (const auto &[name, state] : meta.storageState.asKeyValueRange()) {
        if (state.state != "destroyed"_L1 &&
            (resources.find(aws::storagesKind, name).id == id || state.facts.value(u"bucket_name"_s) == id))
            return name;
    }
    return {};
}

lifecycle::RecordFiles recordImport(const config::Configuration &configuration, const model::Storage &storage,
                                    const QString &id, const QString &run, meta::MetaState &meta)
{
    meta::StorageRecord &state = meta.storageState[storage.name];
    state.history.append({state.state.isEmpty() ? std::nullopt : std::optional(state.state), u"active"_s, run,
                          state.generation, u"import"_s});
    state.state = u"active"_s;
    state.facts = lifecycle::storageFacts(configuration, storage);
    lifecycle::sealState(state, configuration, storage);
    lifecycle::RecordFiles files{
        {meta::file::storageState,
         meta::encodeStorageState(meta.storageState, meta.files.value(meta::file::storageState))}};
    if (state.facts.contains(u"adopted"_s)) // the module only refers to it
        return files;

    // As for a retained storage that is declared again. A bucket's name may be encrypted, so it is not
    // recorded here.
    const QString type = state.facts.value(u"type"_s);
    meta::Resources resources(meta);
    meta::ResourceRecord record = resources.find(storage.kind, storage.name);
    record.root = storage.type;
    record.id = type == "s3"_L1 ? QString() : id;
    record.parts = {{aws::dataAddress(type), record.id}};
    record.retained = true;
    resources.set(storage.kind, storage.name, record);
    meta.files.insert(meta::file::resources, resources.record());
    files.insert(meta::file::resources, resources.encode());
    return files;
}

} // namespace csis::operations
