// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/address.h"
#include "core/statestore/answer.h"

#include <QMap>

namespace csis::statestore {

/// What handles a request. Backend is the protocol of OpenTofu's `http` backend.
enum class Endpoint { Backend, Health, Metrics, ListStates, ListVersions, Diff, Rollback, ForceUnlock };

struct Route
{
    QByteArrayView name;    ///< the `route` label in metrics
    QByteArrayView methods; ///< as in an Allow header; empty accepts any method
    QByteArrayView pattern; ///< `*` is a state path
    Endpoint endpoint;
    Method permission; ///< what the user must be allowed to do with the state
};

using QueryParameters = QMap<QByteArray, QByteArray>;

struct RouteMatch
{
    const Route *route = nullptr;
    std::optional<StatePath> path; ///< unset if the route is not about one state
    QueryParameters query;
};

/// Finds the route of a request. The path is never decoded or normalized. An unknown address gets 404, or
/// 400 for GET: clients take a 404 for an empty state and would go on to create resources.
std::expected<RouteMatch, Answer> matchRoute(QByteArrayView method, QByteArrayView target,
                                             bool upperCase = false);

} // namespace csis::statestore
