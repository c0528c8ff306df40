// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/routes.h"

#include <QLatin1StringView>
#include <QStringTokenizer>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

// At most one pattern matches a path, because a nested state path cannot end in "lock" or "unlock".
constexpr auto routeTable = std::to_array<Route>({
    {"read", "GET", "/state/*", Endpoint::Backend, Method::Get},
    {"write", "POST, PUT, PATCH", "/state/*", Endpoint::Backend, Method::Post},
    {"delete", "DELETE", "/state/*", Endpoint::Backend, Method::Delete},
    {"lock", "LOCK", "/state/*", Endpoint::Backend, Method::Lock},
    {"unlock", "UNLOCK", "/state/*", Endpoint::Backend, Method::Unlock},
    {"lock", "LOCK, POST, PUT", "/state/*/lock", Endpoint::Backend, Method::Lock},
    {"unlock", "UNLOCK, DELETE", "/state/*/lock", Endpoint::Backend, Method::Unlock},
    {"unlock", "UNLOCK, DELETE, POST, PUT", "/state/*/unlock", Endpoint::Backend, Method::Unlock},
    {"health", "", "/health", Endpoint::Health, Method::Get},
    {"metrics", "GET", "/metrics", Endpoint::Metrics, Method::Get},
    {"api_states", "GET", "/api/v1/states", Endpoint::ListStates, Method::Get},
    {"api_versions", "GET", "/api/v1/versions/*", Endpoint::ListVersions, Method::Get},
    {"api_diff", "GET", "/api/v1/diff/*", Endpoint::Diff, Method::Get},
    {"api_rollback", "POST", "/api/v1/rollback/*", Endpoint::Rollback, Method::Post},
    {"api_unlock", "POST", "/api/v1/unlock/*", Endpoint::ForceUnlock, Method::Unlock},
});

bool acceptsMethod(const Route &route, QByteArrayView method)
{
    for (const auto word : qTokenize(QLatin1StringView(route.methods), ", "_L1)) {
        if (word == QLatin1StringView(method))
            return true;
    }
    return route.methods.isEmpty();
}

std::optional<RouteMatch> matchPattern(const Route &route, QByteArrayView path, bool upperCase)
{
    const qsizetype star = route.pattern.indexOf('*');
    if (star < 0)
        return path == route.pattern ? std::optional(RouteMatch{.route = &route}) : std::nullopt;
    const QByteArrayView suffix = route.pattern.sliced(star + 1);
    if (!path.startsWith(route.pattern.first(star)) || !path.sliced(star).endsWith(suffix))
        return std::nullopt;
    const auto state = readPath(path.sliced(star).chopped(suffix.size()), upperCase);
    return state ? std::optional(RouteMatch{.route = &route, .path = state}) : std::nullopt;
}

// Fails if the lock ID appears twice, since a proxy could pick the other one.
std::optional<QueryParameters> parseQuery(QByteArrayView text)
{
    QueryParameters query;
    for (const QByteArray &part : text.toByteArray().split('&')) {
        const qsizetype equals = part.indexOf('=');
        if (equals < 0)
            continue;
        const QByteArray name = part.first(equals);
        if (name == "ID" && query.contains(name))
            return std::nullopt;
        query.insert(name, QByteArray::fromPercentEncoding(part.sliced(equals + 1)));
    }
    return query;
}

} // namespace

std::expected<RouteMatch, Answer> matchRoute(QByteArrayView method, QByteArrayView target, bool upperCase)
{
    const int unknown = method == "GET" ? 400 : 404;
    const qsizetype mark = target.indexOf('?');
    const auto query = parseQuery(mark < 0 ? QByteArrayView() : target.sliced(mark + 1));
    if (!query)
        return std::unexpected(refusal(unknown, u"the ID parameter appears more than once"_s));
    QByteArrayList allowed;
    for (const Route &route : routeTable) {
        auto match = matchPattern(route, mark < 0 ? target : target.first(mark), upperCase);
        if (!match)
            continue;
        if (acceptsMethod(route, method)) {
            match->query = *query;
            return *match;
        }
        allowed.append(route.methods.toByteArray());
    }
    if (!allowed.isEmpty())
        return std::unexpected(
            Answer{.status = 405, .note = u"method not allowed"_s, .allow = allowed.join(", ")});
    return std::unexpected(refusal(unknown, u"invalid address; use /state/<project>/<name>, with lowercase "
                                            "letters, digits, '.', '_' and '-' in names"_s));
}

} // namespace csis::statestore
