// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Any request target: all methods agree on the state it names, and no spelling bypasses the access rules.
#include "tests/fuzz/target.h"

#include "core/statestore/access.h"
#include "core/statestore/routes.h"

using namespace csis::statestore;

const QByteArrayList &csis::fuzz::words()
{
    static const QByteArrayList all{"/state/", "/api/v1/diff/", "/lock", "/unlock", "/",        "..",
                                    "-",       "%2F",           "?ID=",  "&ID=",    "project1", "example"};
    return all;
}

void csis::fuzz::tryOne(const QByteArray &bytes)
{
    static const AccessRules rules = AccessRules::standard();
    static const QByteArray operatorState =
        stateId({.project = "project1", .name = "example-123e4567-e89b-42d3-a456-426614174000"}, "s");
    QByteArray named;
    for (const QByteArrayView method : {"GET", "POST", "PUT", "DELETE", "LOCK", "UNLOCK"}) {
        const auto match = matchRoute(method, bytes);
        require(match || method != "GET" || match.error().status != 404,
                "a bad address never looks like an empty state");
        const auto path = match ? match->path : std::nullopt;
        if (!path)
            continue;
        require(named.isEmpty() || named == path->text(), "all methods reach the same state");
        named = path->text();
        require(bytes.contains(named) && readPath(named) == path, "the path is taken literally");
        const QByteArrayList names = named.split('/');
        require(!names.contains("..") && !names.contains("") && !named.contains('%'), "every name is plain");
        require(stateId(*path, "s") != operatorState || !rules.permits("cd", Method::Get, *path),
                "no alias reaches the operator's state");
    }
}
