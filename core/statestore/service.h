// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/passwords.h"
#include "core/statestore/routes.h"
#include "core/statestore/states.h"

#include <expected>

namespace csis::statestore {

/// What a request says before its body.
struct RequestHead {
    QByteArray method;
    QByteArray target;
    QByteArray authorization;
    QByteArray digest; ///< Content-MD5
};

/// A request that may go on once the password turned out to be right.
struct Admission {
    Method method = Method::Get;
    StateCall call;
    Credential credential;
    QByteArray hash; ///< what the password has to fit
    QByteArray digest;
    Endpoint endpoint = Endpoint::Backend;
    QueryParameters query;

    bool readsState() const { return endpoint == Endpoint::Backend && method == Method::Get; }
};

/// The front: who may ask for what. It looks at a request in this order: path (400, 404), method (405), credential (401),
/// permission (403), and leaves the password to its caller, for that takes time. Nobody is sent elsewhere.
class Front
{
public:
    Front(AccessRules rules, QByteArray idSecret, bool upperCase) : m_rules(std::move(rules)), m_idSecret(std::move(idSecret)), m_upperCase(upperCase) {}

    std::expected<Admission, Answer> admit(const RequestHead &head, const PasswordBook &passwords) const;
    /// The id of a path that a person names; nothing when it is no path.
    std::optional<StateCall> callFor(QByteArrayView path) const;
    const AccessRules &rules() const { return m_rules; }

private:
    AccessRules m_rules;
    QByteArray m_idSecret;
    bool m_upperCase;
};

/// The answer to a request without the right password, with what the log says.
Answer unauthorized(QString note);

/// What the server does with admitted requests. Calls about one state must not overlap, except those that only read.
class Service
{
public:
    Service(Storage &storage, const KeyRing &keys, Random &random, const Clock &clock, States::Options options, bool mayForce)
        : m_storage(storage), m_states(storage, keys, random, clock, std::move(options)), m_locks(storage), m_mayForce(mayForce)
    {
    }

    Answer serve(const Admission &admission, QByteArrayView body);
    States &states() { return m_states; }
    Locks &locks() { return m_locks; }
    Storage &storage() { return m_storage; }
    bool allowsForceUnlock() const { return m_mayForce; }

private:
    Answer remove(const Admission &admission);

    Storage &m_storage;
    States m_states;
    Locks m_locks;
    bool m_mayForce;
};

} // namespace csis::statestore
