// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/traffic.h"

#include <algorithm>
#include <array>
#include <set>

using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

/// The traffic of one protocol and port range, with one address range, prefix list or security group.
struct Permission
{
    std::string protocol; ///< empty for a rule that cannot be read, whose JSON is in `peer`
    double fromPort = 0;
    double toPort = 0;
    std::string peerKind;
    std::string peer;

    auto operator<=>(const Permission &) const = default;

    bool hasPorts() const { return protocol == "tcp" || protocol == "udp"; }

    bool covers(const Permission &other) const
    {
        const bool coversPeer =
            peerKind == other.peerKind && (peer == other.peer || peer == "0.0.0.0/0" || peer == "::/0");
        const bool coversPorts = hasPorts() ? fromPort <= other.fromPort && other.toPort <= toPort
                                            : fromPort == other.fromPort && toPort == other.toPort;
        return coversPeer && (protocol == "-1" || (protocol == other.protocol && coversPorts));
    }

    QString description() const
    {
        if (!hasPorts())
            return protocol == "-1" ? u"all protocols"_s : json::toText(protocol);
        const QString first = u"%1 %2"_s.arg(json::toText(protocol)).arg(fromPort);
        return fromPort == toPort ? first : first + u'-' + QString::number(toPort);
    }
};

// A plan leaves out an attribute that is known only after the apply, and has null for such a list element.
std::optional<std::vector<Permission>> readRule(const json::dom::element &rule)
{
    constexpr std::array peerKinds{"cidr_blocks", "ipv6_cidr_blocks", "prefix_list_ids", "security_groups"};
    const std::string protocol(json::text(json::member(rule, "protocol")).value_or(""));
    const auto fromPort = json::number(json::member(rule, "from_port"));
    const auto toPort = json::number(json::member(rule, "to_port"));
    const auto self = json::member(rule, "self");
    if (protocol.empty() || !fromPort || !toPort || !self || !(self->is_null() || self->is_bool()))
        return std::nullopt;
    std::vector<Permission> permissions;
    if (json::isTrue(self))
        permissions.push_back({protocol, *fromPort, *toPort, "self", {}});
    for (const char *kind : peerKinds) {
        const auto peers = json::member(rule, kind);
        if (peers && peers->is_null())
            continue;
        if (!peers || !peers->is_array())
            return std::nullopt;
        for (const json::dom::element entry : json::listOf(*peers)) {
            const auto peer = json::text(entry);
            if (!peer)
                return std::nullopt;
            permissions.push_back({protocol, *fromPort, *toPort, kind, std::string(*peer)});
        }
    }
    return permissions;
}

auto permissionsOf(const std::optional<json::dom::element> &rules)
{
    std::set<Permission> all;
    if (!rules || !rules->is_array())
        return all;
    for (const json::dom::element rule : json::listOf(*rules)) {
        if (const auto permissions = readRule(rule))
            all.insert(permissions->begin(), permissions->end());
        else
            all.insert({{}, 0, 0, {}, json::canonical(rule)});
    }
    return all;
}

std::vector<Permission> permissionsOnlyIn(const std::optional<json::dom::element> &rules,
                                          const std::optional<json::dom::element> &others)
{
    const auto allowed = permissionsOf(others);
    std::vector<Permission> found;
    for (const Permission &permission : permissionsOf(rules)) {
        const auto covers = [&](const Permission &other) { return other.covers(permission); };
        if (!allowed.contains(permission) && std::ranges::none_of(allowed, covers))
            found.push_back(permission);
    }
    return found;
}

} // namespace

QStringList trafficOnlyIn(const std::optional<json::dom::element> &rules,
                          const std::optional<json::dom::element> &others)
{
    QStringList traffic;
    for (const Permission &permission : permissionsOnlyIn(rules, others))
        traffic.append(permission.description());
    traffic.removeDuplicates();
    return traffic;
}

bool isOnlyAmongMembers(const std::optional<json::dom::element> &rules,
                        const std::optional<json::dom::element> &others)
{
    const std::vector<Permission> found = permissionsOnlyIn(rules, others);
    return !found.empty() &&
           std::ranges::all_of(found, [](const Permission &one) { return one.peerKind == "self"; });
}

} // namespace csis::gate
