// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/service.h"

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr qsizetype largestLockRecord = 65536;

// Clients can be configured to lock with POST or PUT, and to unlock with DELETE, at the address of the state.
Method intendedMethod(const Admission &request, QByteArrayView body)
{
    // Terraform's force-unlock has an empty body but still sends Content-MD5.
    if (request.method == Method::Delete && (!body.isEmpty() || !request.digest.isEmpty()))
        return Method::Unlock;
    if (request.method == Method::Post && request.call.lockId.isEmpty() && body.size() <= largestLockRecord) {
        const Result<LockRecord> record = LockRecord::read(body.toByteArray());
        if (record && !record->id().isEmpty() && !readStateDocument(body))
            return Method::Lock;
    }
    return request.method;
}

} // namespace

Answer unauthorized(QString note)
{
    return refusal(401, std::move(note));
}

std::expected<Admission, Answer> Front::admit(const RequestHead &head, const PasswordBook &passwords) const
{
    const auto match = matchRoute(head.method, head.target, m_upperCase);
    if (!match)
        return std::unexpected(match.error());
    const Method method = match->route->permission;
    const StatePath path = match->path.value_or(StatePath());
    const std::optional<Credential> credential = readCredential(head.authorization);
    if (!credential)
        return std::unexpected(unauthorized(u"no credential"_s));
    // Whom no rule names is nobody's deployer: the answer is that to a wrong password, after the same time.
    const bool isUser = m_rules.knows(credential->user);
    if (isUser && match->path && !m_rules.permits(credential->user, method, path)) {
        const QString who = QString::fromUtf8(credential->user);
        return std::unexpected(refusal(403, m_rules.owns(path) ? u"%1 has no permission"_s.arg(who)
                                                                       : u"the path has the same ID as a state in another project"_s));
    }
    return Admission{.method = method,
                     .call = {.path = path, .id = stateId(path, m_idSecret), .lockId = match->query.value("ID"), .by = credential->user,
                              .isAmbiguous = m_rules.isAmbiguous(path)},
                     .credential = *credential,
                     .hash = passwords.hashOf(isUser ? credential->user : QByteArray()),
                     .digest = head.digest,
                     .endpoint = match->route->endpoint,
                     .query = match->query};
}

std::optional<StateCall> Front::callFor(QByteArrayView path) const
{
    const std::optional<StatePath> read = readPath(path, m_upperCase);
    if (!read)
        return std::nullopt;
    return StateCall{.path = *read, .id = stateId(*read, m_idSecret)};
}

Answer Service::serve(const Admission &admission, QByteArrayView body)
{
    const StateCall &call = admission.call;
    const Method method = intendedMethod(admission, body);
    if (method == Method::Get)
        return m_states.read(call);
    if (method == Method::Post)
        return m_states.write(call, admission.digest, body);
    if (const auto misnamed = m_states.misnamed(call))
        return *misnamed;
    if (method == Method::Delete)
        return remove(admission);

    const QByteArray text = body.toByteArray();
    const Result<LockRecord> record = LockRecord::read(text);
    Result<void> recorded;
    if (record && method == Method::Lock && !m_locks.holder(call.id))
        recorded = m_locks.recordPath(call.id, call.path.text());
    else if (record && admission.method == Method::Delete)
        recorded = m_locks.recordUnlockByDelete(call.id);
    if (!recorded)
        return trouble(recorded.error());
    Answer answer = method == Method::Lock ? m_locks.lock(call.id, text) : m_locks.unlock(call.id, text, m_mayForce);
    if (record)
        answer.lockId = record->id();
    return answer;
}

Answer Service::remove(const Admission &admission)
{
    // The force-unlock of OpenTofu 1.8 and 1.9 looks exactly like a request to delete the state.
    if (m_locks.unlocksByDelete(admission.call.id) && admission.query.value("purge") != "true")
        return refusal(409, u"clients of this state unlock it with DELETE; add ?purge=true to delete the state"_s);
    return m_states.remove(admission.call);
}

} // namespace csis::statestore
