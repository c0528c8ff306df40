// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/fields.h"

#include "core/meta/applied.h"
#include "core/meta/preparedaccount.h"
#include "core/meta/resources.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::meta {
namespace {

using yaml::Record;

/// Without one of the first three, an empty value is written like any other.
enum FieldOption {
    OmitEmpty = 1,
    NullIfEmpty = 2,
    OmitUntilUsed = 4,
    Required = 8,
    Choice = 16, ///< it can be encrypted, and is read as its plaintext
};

template<class T> struct StoredField
{
    QString key;
    Shape shape;
    std::function<void(const Record &, T &)> read;
    std::function<void(const T &, Record &mapping)> write;
};

template<class T> QList<StoredField<T>> fieldsOf();

template<class T> const QList<StoredField<T>> &storedFields()
{
    static const QList<StoredField<T>> all = fieldsOf<T>();
    return all;
}

template<class T>
concept IsOptional = requires(T value) { value.has_value(); };
template<class T>
concept IsMap = requires { typename T::mapped_type; };
template<class T>
concept IsList = std::same_as<T, QList<typename T::value_type>>;

template<class T> bool isEmptyValue(const T &value)
{
    if constexpr (requires { value.isEmpty(); })
        return value.isEmpty();
    else if constexpr (std::same_as<T, Record>)
        return value.list().empty() && value.map().empty();
    else
        return value == T();
}

template<class T, class Owner, class Value>
StoredField<T> storedField(const char *name, Value Owner::*member, int options = 0)
{
    const QString key = QLatin1StringView(name);
    Shape shape = options & Choice ? Shape{Shape::Kind::Choice} : shapeFor<Value>();
    shape.required = options & Required;
    return {key, shape, [member](const Record &record, T &owner) { owner.*member = decode<Value>(record); },
            [=](const T &owner, Record &mapping) {
                const bool isEmpty = isEmptyValue(owner.*member);
                if (isEmpty && (options & OmitEmpty || (options & OmitUntilUsed && !mapping.has(key))))
                    mapping.remove(key);
                else
                    mapping.set(key, isEmpty && options & NullIfEmpty ? Record()
                                                                      : encode(owner.*member, mapping[key]));
            }};
}

// NOLINTBEGIN(bugprone-macro-parentheses)
#define CSIS_STORED(Type, ...)                                                                               \
    template<> QList<StoredField<Type>> fieldsOf<Type>()                                                     \
    {                                                                                                        \
        using T = Type;                                                                                      \
        const auto field = [](auto... arguments) { return storedField<T>(arguments...); };                   \
        return {__VA_ARGS__};                                                                                \
    }
// NOLINTEND(bugprone-macro-parentheses)

// clang-format off
CSIS_STORED(StorageTransition,
    field("from", &T::from, Choice),
    field("to", &T::to, Required | Choice),
    field("run", &T::run),
    field("generation", &T::generation),
    field("action", &T::action, OmitEmpty))
CSIS_STORED(StorageRecord,
    field("state", &T::state, Required | Choice),
    field("generation", &T::generation),
    field("facts", &T::facts),
    field("history", &T::history))
CSIS_STORED(LaunchMount,
    field("storage", &T::storage, Required),
    field("type", &T::type),
    field("builder", &T::builder),
    field("mount_point", &T::mountPoint),
    field("group", &T::group, NullIfEmpty),
    field("share_mode", &T::shareMode, NullIfEmpty | Choice),
    field("public_read", &T::publicRead),
    field("device", &T::device, OmitEmpty))
CSIS_STORED(LaunchParameters,
    field("image", &T::image, Required),
    field("build", &T::build),
    field("machine_type", &T::machineType, OmitEmpty),
    field("group", &T::group, NullIfEmpty),
    field("identity_type", &T::identityType, NullIfEmpty),
    field("mounts", &T::mounts),
    field("enrollment", &T::enrollment),
    field("session", &T::session, NullIfEmpty),
    field("hostname", &T::hostname),
    field("alias", &T::alias, OmitEmpty),
    field("ephemeral", &T::ephemeral),
    field("userdata", &T::userdata, OmitEmpty),
    field("user_data_sha256", &T::userDataSha256, OmitEmpty),
    field("fetches_program", &T::fetchesProgram, OmitEmpty),
    field("run", &T::run, OmitEmpty),
    field("launched", &T::launched),
    field("launched_run", &T::launchedRun, OmitEmpty))
CSIS_STORED(Pins,
    field("instances", &T::instances, OmitUntilUsed),
    field("images", &T::images, OmitUntilUsed),
    field("pending_replacements", &T::pendingReplacements, OmitUntilUsed),
    field("replacement_ids", &T::replacementIds, OmitEmpty),
    field("upgrades", &T::upgrades, OmitUntilUsed))
CSIS_STORED(BuildRecord,
    field("build_id", &T::buildId, Required),
    field("series", &T::series, Required),
    field("runtime", &T::runtime, OmitEmpty))
CSIS_STORED(GenerationCounts,
    field("durable", &T::durable),
    field("ephemeral", &T::ephemeral))
CSIS_STORED(Revocation,
    field("user", &T::user, Required),
    field("what", &T::what, Required),
    field("group", &T::group, OmitEmpty),
    field("instance", &T::instance, OmitEmpty),
    field("run", &T::run),
    field("at", &T::at),
    field("who", &T::who),
    field("commit", &T::commit, OmitEmpty),
    field("last_restored", &T::lastRestored, OmitEmpty))
CSIS_STORED(AppliedRoot,
    field("account", &T::account, NullIfEmpty),
    field("lineage", &T::lineage),
    field("serial", &T::serial),
    field("addresses", &T::addresses),
    field("run", &T::run),
    field("revision", &T::revision, OmitEmpty),
    field("unseen", &T::unseen, OmitEmpty),
    field("project", &T::project, OmitEmpty),
    field("region", &T::region, OmitEmpty),
    field("uuid", &T::uuid, OmitEmpty),
    field("lost_state", &T::hasLostState, OmitEmpty),
    field("explicit_removal", &T::explicitRemoval, OmitEmpty),
    field("final_snapshots", &T::finalSnapshots, OmitEmpty),
    field("shut_down", &T::isShutDown, OmitEmpty),
    field("uids", &T::uids, OmitEmpty),
    field("volumes", &T::volumes, OmitEmpty),
    field("revoked", &T::revoked, OmitEmpty),
    field("restored", &T::restored, OmitEmpty))
CSIS_STORED(PreparedAccount,
    field("settings", &T::settings, OmitEmpty),
    field("roles", &T::roles, OmitEmpty),
    field("unmanaged", &T::unmanaged, OmitEmpty),
    field("project", &T::project, OmitEmpty),
    field("uuid", &T::uuid, OmitEmpty),
    field("lends_endpoints", &T::lendsEndpoints, OmitEmpty),
    field("revision", &T::revision, OmitEmpty),
    field("run", &T::run, OmitEmpty),
    field("at", &T::at, OmitEmpty),
    field("who", &T::who, OmitEmpty),
    field("commit", &T::commit, OmitEmpty),
    field("unseen", &T::isUnseen, OmitEmpty),
    field("revoked", &T::revoked, OmitEmpty),
    field("restored", &T::restored, OmitEmpty))
CSIS_STORED(UpkeepReport::Idle,
    field("minutes", &T::limit),
    field("idle", &T::minutes),
    field("busy", &T::busy),
    field("hold", &T::hold),
    field("error", &T::error))
CSIS_STORED(UpkeepReport::Updates,
    field("time", &T::time),
    field("error", &T::error),
    field("reboot", &T::needsReboot))
CSIS_STORED(UpkeepReport::Memory,
    field("time", &T::time),
    field("program", &T::program),
    field("mebibytes", &T::mebibytes))
CSIS_STORED(UpkeepReport,
    field("idle", &T::idle, OmitEmpty),
    field("updates", &T::updates, OmitEmpty),
    field("host_key", &T::hostKey, OmitEmpty),
    field("memory", &T::memory, OmitEmpty))
CSIS_STORED(InstanceReport::DiskUse,
    field("used", &T::used),
    field("total", &T::total))
CSIS_STORED(InstanceReport,
    field("time", &T::time),
    field("confirmed", &T::confirmed),
    field("simulated", &T::simulated),
    field("userdata", &T::userdata),
    field("problems", &T::problems),
    field("notices", &T::notices),
    field("disks", &T::disks))
CSIS_STORED(AccountRecord,
    field("settings", &T::settings),
    field("sudo", &T::sudo),
    field("keys", &T::keys),
    field("details", &T::details, OmitEmpty),
    field("key_ends", &T::keyEnds, OmitEmpty),
    field("until", &T::until, OmitEmpty))
CSIS_STORED(FileSystemRecord,
    field("volume", &T::volume),
    field("size", &T::size))
CSIS_STORED(InstanceContents,
    field("instance", &T::instance),
    field("accounts", &T::accounts),
    field("file_systems", &T::fileSystems),
    field("fetches_accounts", &T::fetchesAccounts),
    field("reconciler", &T::hasReconciler, OmitEmpty),
    field("report", &T::report, OmitEmpty),
    field("upkeep", &T::upkeep, OmitEmpty),
    field("postponed", &T::postponed, OmitEmpty))
CSIS_STORED(SnapshotRecord,
    field("id", &T::id),
    field("name", &T::name),
    field("volume", &T::volume),
    field("complete", &T::complete),
    field("keep", &T::keep))
CSIS_STORED(FormerSetting,
    field("key", &T::key),
    field("value", &T::value),
    field("until", &T::until))
CSIS_STORED(ResourceRecord,
    field("root", &T::root, OmitEmpty),
    field("file", &T::file, OmitEmpty),
    field("id", &T::id, OmitEmpty),
    field("lost", &T::lost, OmitEmpty),
    field("created_empty", &T::createdEmpty, OmitEmpty),
    field("protect", &T::protect, OmitEmpty),
    field("retain", &T::retain, OmitEmpty),
    field("final_snapshot", &T::finalSnapshot, OmitEmpty),
    field("retained", &T::retained, OmitEmpty),
    field("unfinished", &T::isUnfinished, OmitEmpty),
    field("created_as", &T::createdAs, OmitEmpty),
    field("moved_from", &T::movedFrom, OmitEmpty),
    field("former_names", &T::formerNames, OmitEmpty),
    field("moved_mounts", &T::movedMounts, OmitEmpty),
    field("parts", &T::parts, OmitEmpty),
    field("settings", &T::settings, OmitEmpty),
    field("tags", &T::tags, OmitEmpty),
    field("former_settings", &T::formerSettings, OmitEmpty),
    field("module_tags", &T::moduleTags, OmitEmpty),
    field("unconfirmed", &T::unconfirmed, OmitEmpty),
    field("contents", &T::contents, OmitEmpty),
    field("groups", &T::groups, OmitEmpty),
    field("share_mode", &T::shareMode, OmitEmpty),
    field("snapshot", &T::snapshot, OmitEmpty))
// clang-format on

// These overloads add what a list of fields cannot express.

void afterDecode(const Record &, auto &) {}
void afterEncode(const auto &, Record &) {}

void afterDecode(const Record &record, InstanceContents &contents)
{
    contents.managesAccounts = record[u"accounts"_s].isMap();
}

void afterEncode(const InstanceContents &contents, Record &record)
{
    if (!contents.managesAccounts)
        record.remove(u"accounts"_s);
}

void afterDecode(const Record &record, InstanceReport &report)
{
    report.upkeep = decode<UpkeepReport>(record);
}

void afterEncode(const InstanceReport &report, Record &record)
{
    record = encode(report.upkeep, record);
}

// An encrypted state is encrypted in its history too.
void afterEncode(const StorageRecord &storage, Record &record)
{
    Record::List history = record[u"history"_s].list();
    for (Record previous; Record & step : history) {
        step.keepMarkers(Record::Map{{u"to"_s, storage.raw[u"state"_s]}, {u"from"_s, previous}});
        previous = step[u"to"_s];
    }
    record.set(u"history"_s, history);
}

Record formerEntry(const auto &, std::size_t index, const Record::List &before)
{
    return index < before.size() ? before[index] : Record();
}

Record formerEntry(const LaunchMount &mount, std::size_t, const Record::List &before)
{
    const auto found = std::ranges::find(before, mount.storage,
                                         [](const Record &one) { return decode<LaunchMount>(one).storage; });
    return found == before.end() ? Record() : *found;
}

} // namespace

template<class T> T decode(const Record &record)
{
    T value{};
    if constexpr (std::same_as<T, Record>) {
        value = record;
    } else if constexpr (std::same_as<T, QString>) {
        value = record.text();
    } else if constexpr (std::same_as<T, bool>) {
        value = record.boolean();
    } else if constexpr (std::integral<T>) {
        value = T(record.integer());
    } else if constexpr (IsOptional<T>) {
        value = decode<typename T::value_type>(record);
    } else if constexpr (IsList<T>) {
        for (const Record &item : record.list())
            value.append(decode<typename T::value_type>(item));
    } else if constexpr (IsMap<T>) {
        for (const auto &[key, entry] : record.map()) {
            if (!std::same_as<typename T::mapped_type, QString> ||
                !(entry.isNull() || entry.isMap() || entry.isList()))
                value.insert(value.cend(), key, decode<typename T::mapped_type>(entry));
        }
    } else {
        const QList<StoredField<T>> &fields = storedFields<T>();
        for (const auto &[key, entry] : record.map()) {
            const auto field = std::ranges::find(fields, key, &StoredField<T>::key);
            if (field != fields.end() && !entry.isNull())
                field->read(entry, value);
        }
        if constexpr (requires { value.raw; })
            value.raw = record;
        afterDecode(record, value);
    }
    return value;
}

template<class T> Record encode(const T &value, const Record &before)
{
    if constexpr (std::convertible_to<T, Record>) {
        return value;
    } else if constexpr (IsOptional<T>) {
        return value ? encode(*value, before) : Record();
    } else if constexpr (IsList<T>) {
        Record::List list;
        for (const auto &item : value)
            list.push_back(encode(item, formerEntry(item, list.size(), before.list())));
        return list;
    } else if constexpr (IsMap<T>) {
        Record::Map map;
        for (const auto &[key, entry] : before.map()) { // what decode() left out
            if (std::same_as<typename T::mapped_type, QString> && (entry.isMap() || entry.isList()))
                map.emplace(key, entry);
        }
        for (const auto &[key, entry] : value.asKeyValueRange())
            map.emplace(key, encode(entry, before[key]));
        return map;
    } else {
        Record former = before;
        if constexpr (requires { value.raw; })
            former = value.raw;
        Record record = former.map();
        for (const StoredField<T> &field : storedFields<T>())
            field.write(value, record);
        afterEncode(value, record);
        record.keepMarkers(former);
        return record;
    }
}

template<class T> Shape shapeFor()
{
    using Kind = Shape::Kind;
    if constexpr (std::same_as<T, Record>) {
        return {};
    } else if constexpr (std::convertible_to<T, Record>) {
        return {std::same_as<T, QString> ? Kind::Text
                : std::same_as<T, bool>  ? Kind::Boolean
                                         : Kind::Integer};
    } else if constexpr (IsOptional<T>) {
        return shapeFor<typename T::value_type>();
    } else if constexpr (IsList<T>) {
        return {.kind = Kind::Listed, .entry = {shapeFor<typename T::value_type>()}};
    } else if constexpr (IsMap<T>) {
        return {.kind = Kind::Named, .entry = {shapeFor<typename T::mapped_type>()}};
    } else {
        Shape shape{Kind::Fields};
        for (const StoredField<T> &field : storedFields<T>())
            shape.fields.append({field.key, field.shape});
        return shape;
    }
}

QJsonValue jsonOf(const Record &record)
{
    if (record.isNull())
        return {};
    QJsonArray list;
    QJsonObject object;
    for (const Record &item : record.list())
        list.append(jsonOf(item));
    for (const auto &[key, entry] : record.map())
        object.insert(key, jsonOf(entry));
    if (record.isList() || record.isMap())
        return record.isList() ? QJsonValue(list) : object;
    if (record.isText())
        return record.text();
    return record == Record(record.boolean()) ? QJsonValue(record.boolean()) : record.integer();
}

#define CSIS_INSTANTIATE(...)                                                                                \
    template __VA_ARGS__ decode<__VA_ARGS__>(const Record &);                                                \
    template Record encode<__VA_ARGS__>(const __VA_ARGS__ &, const Record &);                                \
    template Shape shapeFor<__VA_ARGS__>()

CSIS_INSTANTIATE(StorageRecord);
CSIS_INSTANTIATE(QMap<QString, StorageRecord>);
CSIS_INSTANTIATE(LaunchParameters);
CSIS_INSTANTIATE(QMap<QString, LaunchParameters>);
CSIS_INSTANTIATE(Pins);
CSIS_INSTANTIATE(BuildRecord);
CSIS_INSTANTIATE(QList<BuildRecord>);
CSIS_INSTANTIATE(GenerationCounts);
CSIS_INSTANTIATE(AppliedRoots);
CSIS_INSTANTIATE(PreparedAccount);
CSIS_INSTANTIATE(QMap<QString, PreparedAccount>);
CSIS_INSTANTIATE(ResourceRecord);
CSIS_INSTANTIATE(InstanceContents);
CSIS_INSTANTIATE(InstanceReport);

} // namespace csis::meta
