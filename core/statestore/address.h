// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <array>
#include <optional>

namespace csis::statestore {

/// What a client may ask of a state.
enum class Method { Get, Post, Delete, Lock, Unlock };
inline constexpr std::array allMethods{Method::Get, Method::Post, Method::Delete, Method::Lock, Method::Unlock};

/// The two names by which clients know a state.
struct StatePath {
    QByteArray project;
    QByteArray name;

    /// True for a path of more than two names; `name` then contains slashes.
    bool isNested() const { return name.contains('/'); }
    QByteArray text() const { return project + '/' + name; }
    friend bool operator==(const StatePath &, const StatePath &) = default;
};

/// `project/name`, each of letters, digits, '.', '_' and '-', at most 128 long. Upper case only where it is asked for.
/// A nested path has up to 12 names and cannot end in "lock" or "unlock".
std::optional<StatePath> readPath(QByteArrayView text, bool upperCase = false);

/// The name of a state's files: 64 lower-case hexadecimal digits, the same for the same `secret` for ever. It joins project and
/// name with a '-', so that `a/b-c` and `a-b/c` share one; AccessRules::owns and the header of a file tell them apart.
/// A nested path is hashed with its slashes, so it shares its ID with no other path.
QByteArray stateId(const StatePath &path, QByteArrayView secret);

} // namespace csis::statestore
