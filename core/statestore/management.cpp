// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/management.h"

#include "core/statestore/inventory.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

Answer apiAnswer(int status, const QString &key, const QJsonValue &value, const QString &note = {})
{
    return {.status = status,
            .body = QJsonDocument(QJsonObject{{key, value}}).toJson(QJsonDocument::Compact),
            .note = note};
}

Answer apiError(const Error &error)
{
    static const QHash<QString, int> statuses{{u"state.missing"_s, 404},
                                              {u"state.conflict"_s, 409},
                                              {u"state.encrypted"_s, 409},
                                              {u"lock.none"_s, 409},
                                              {u"state.locked"_s, 423}};
    return apiAnswer(statuses.value(error.id, trouble(error).status), u"error"_s, error.message,
                     error.message);
}

template<class T> Answer apiList(const QString &key, const Result<QList<T>> &items)
{
    return items ? apiAnswer(200, key, toJsonArray(*items)) : apiError(items.error());
}

QString pathText(const StateCall &call)
{
    return QString::fromUtf8(call.path.text());
}

} // namespace

Result<void> Management::checkOwner(const StateCall &call) const
{
    if (const auto rejected = m_service.states().misnamed(call))
        return failure(rejected->status == 409 ? u"state.conflict"_s : u"storage.failed"_s, rejected->note);
    return {};
}

Result<QList<VersionSummary>> Management::versions(const StateCall &call) const
{
    if (const auto owned = checkOwner(call); !owned)
        return std::unexpected(owned.error());
    QList<VersionSummary> found;
    const auto current = readStateFile(m_service.storage(), call.id, longestHeader).and_then(readHeader);
    if (current || !isMissing(current.error()))
        found.append(VersionSummary::fromHeader(currentVersion, current.value_or(StateHeader())));
    for (const StateVersion &version : m_service.states().versions(call.id)) {
        // The history of an ID can include a deleted state that had another path.
        if (version.header.path.isEmpty() ? !call.isAmbiguous : version.header.path == call.path.text())
            found.append(VersionSummary::fromHeader(version.name, version.header));
    }
    return found;
}

Result<QString> Management::resolve(const StateCall &call, const QString &version) const
{
    const auto all = versions(call);
    if (!all)
        return std::unexpected(all.error());
    if (all->isEmpty())
        return failure(u"state.missing"_s, u"state %1 does not exist"_s.arg(pathText(call)));
    for (const VersionSummary &one : *all) {
        if (one.name == version || (!version.isEmpty() && one.serial == version) ||
            (version == "previous"_L1 && one.name != currentVersion))
            return one.name;
    }
    if (version == currentVersion)
        return failure(u"state.missing"_s,
                       u"state %1 was deleted; 'undelete' restores it"_s.arg(pathText(call)));
    return failure(u"state.missing"_s,
                   u"state %1 has no version '%2'; 'versions' lists them"_s.arg(pathText(call), version));
}

Result<QByteArray> Management::contents(const StateCall &call, const QString &version) const
{
    return resolve(call, version).and_then([&](const QString &name) -> Result<QByteArray> {
        if (name != currentVersion)
            return m_service.states().version(call.id, name);
        const Answer answer = m_service.states().read(call);
        if (answer.status != 200)
            return failure(u"state.unreadable"_s, answer.note);
        return answer.body;
    });
}

Result<QList<StateChange>> Management::diff(const StateCall &call, const QString &from,
                                            const QString &to) const
{
    const auto before = contents(call, from);
    const auto after = before ? contents(call, to) : before;
    return after ? diffStates(*before, *after) : std::unexpected(after.error());
}

Result<VersionSummary> Management::rollback(const StateCall &call, const QString &version,
                                            const QString &expectedAt)
{
    const auto name = resolve(call, version);
    if (!name)
        return std::unexpected(name.error());
    if (*name == currentVersion)
        return failure(u"state.conflict"_s,
                       u"that version of %1 is already the current one"_s.arg(pathText(call)));
    if (!expectedAt.isEmpty() &&
        versions(call).value_or(QList<VersionSummary>()).value(0).writtenAt != expectedAt)
        return failure(u"state.conflict"_s,
                       u"%1 has changed since you loaded it; refresh and try again"_s.arg(pathText(call)));
    return m_service.states().reinstate(call, *name).transform([](const StateHeader &header) {
        return VersionSummary::fromHeader(currentVersion, header);
    });
}

Result<VersionSummary> Management::undelete(const StateCall &call)
{
    if (resolve(call, currentVersion))
        return failure(
            u"state.conflict"_s,
            u"%1 is not deleted; use 'rollback' to return to an earlier version"_s.arg(pathText(call)));
    return rollback(call, u"previous"_s);
}

Result<LockSummary> Management::unlock(const StateCall &call)
{
    const auto known = checkOwner(call).and_then([&] { return m_service.locks().knownHolder(call.id); });
    if (!known)
        return std::unexpected(known.error());
    const std::optional<LockRecord> &holder = *known;
    if (!holder)
        return failure(u"lock.none"_s, u"%1 is not locked"_s.arg(pathText(call)));
    if (!call.lockId.isEmpty() && !isSameSecret(call.lockId, holder->id()))
        return failure(u"state.conflict"_s,
                       u"%1 now has a different lock, which was not released"_s.arg(pathText(call)));
    if (const auto released = m_service.locks().force(call.id); !released)
        return std::unexpected(released.error());
    return LockSummary::fromRecord(*holder);
}

QList<StateSummary> Management::visibleStates(const QByteArray &user, const AccessRules &rules) const
{
    QList<StateSummary> states = listStates(m_service.storage());
    states.removeIf([&](const StateSummary &state) {
        const auto path = readPath(state.path.toUtf8(), true);
        return !path || !rules.permits(user, Method::Get, *path);
    });
    return states;
}

Answer Management::serve(const Admission &request, const AccessRules &rules)
{
    const auto parameter = [&request](const char *name, const char *fallback = "") {
        return QString::fromUtf8(request.query.value(name, fallback));
    };
    const StateCall &call = request.call;
    switch (request.endpoint) {
    case Endpoint::ListStates:
        return apiAnswer(200, u"states"_s, toJsonArray(visibleStates(call.by, rules)));
    case Endpoint::ListVersions:
        return apiList(u"versions"_s, versions(call));
    case Endpoint::Diff:
        return apiList(u"changes"_s, diff(call, parameter("from", "previous"), parameter("to", "current")));
    case Endpoint::Rollback: {
        // The timestamp also makes a repeated or forged request harmless.
        // A lost or damaged state has none.
        const bool lacksTimestamp =
            parameter("latest_at").isEmpty() &&
            (!request.query.contains("latest_at") ||
             !versions(call).value_or(QList<VersionSummary>()).value(0).writtenAt.isEmpty());
        if (parameter("version").isEmpty() || lacksTimestamp)
            return refusal(400, u"the version and latest_at parameters are required"_s);
        const auto done = rollback(call, parameter("version"), parameter("latest_at"));
        return done
                   ? apiAnswer(200, u"current"_s, done->toJson(), u"rolled back to "_s + parameter("version"))
                   : apiError(done.error());
    }
    case Endpoint::ForceUnlock: {
        if (!m_service.allowsForceUnlock())
            return apiAnswer(403, u"error"_s, u"force-unlock is disabled on this server (force_unlock)"_s);
        if (call.lockId.isEmpty())
            return refusal(400, u"the ID parameter is required"_s);
        const auto done = unlock(call);
        return done ? apiAnswer(200, u"released"_s, done->toJson(),
                                u"forced unlock; the holder was "_s + done->who)
                    : apiError(done.error());
    }
    case Endpoint::Backend:
    case Endpoint::Health:
    case Endpoint::Metrics:
        break;
    }
    return refusal(500, u"not a management request"_s);
}

} // namespace csis::statestore
