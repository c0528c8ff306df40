// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/drift.h"

#include <algorithm>

namespace csis::gate {
namespace {

using json::dom::element;

bool isEmptyValue(const element &value)
{
    return value.is_null() || (value.is_object() && json::membersOf(value).size() == 0) ||
           (value.is_array() && json::listOf(value).size() == 0);
}

// At the first refresh, a provider turns the maps and lists that were left out from null into empty ones.
bool isSameValue(const element &before, const element &after,
                 const std::vector<std::string_view> &ignoredKeys = {})
{
    if (isEmptyValue(before) && isEmptyValue(after))
        return true;
    if (before.is_object() && after.is_object() &&
        json::membersOf(before).size() == json::membersOf(after).size()) {
        for (const auto field : json::membersOf(after)) {
            const std::optional<element> earlier = json::member(before, field.key);
            // A changed project tag moves into `tags` at the refresh. `tags_all` is what the resource has.
            if (earlier && field.key == "tags" && json::member(after, "tags_all"))
                continue;
            if (!earlier ||
                (!std::ranges::contains(ignoredKeys, field.key) && !isSameValue(*earlier, field.value)))
                return false;
        }
        return true;
    }
    if (before.is_array() && after.is_array() && json::listOf(before).size() == json::listOf(after).size()) {
        auto earlier = json::listOf(before).begin();
        for (const element item : json::listOf(after)) {
            if (!isSameValue(*earlier, item))
                return false;
            ++earlier;
        }
        return true;
    }
    return json::canonical(before) == json::canonical(after);
}

constexpr std::string_view devicesKey = "ebs_block_device";

QString textAt(const element &values, std::string_view key)
{
    return json::toText(json::text(json::member(values, key)).value_or(std::string_view()));
}

QString attachmentKey(const QString &instance, const QString &volume)
{
    return instance + u' ' + volume;
}

// An instance's block devices, by the key of their attachment.
QHash<QString, element> devicesOf(const element &instance)
{
    QHash<QString, element> devices;
    if (const auto list = json::member(instance, devicesKey); list && list->is_array()) {
        for (const element device : json::listOf(*list))
            devices.insert(attachmentKey(textAt(instance, "id"), textAt(device, "volume_id")), device);
    }
    return devices;
}

// The state learns of attached and detached volumes one refresh late. Returns the attachments that would
// explain the difference.
QSet<QString> changedAttachments(const element &before, const element &after)
{
    const QHash<QString, element> earlier = devicesOf(before);
    const QHash<QString, element> later = devicesOf(after);
    QSet<QString> changed;
    for (const auto &[key, device] : later.asKeyValueRange()) {
        if (!earlier.contains(key) || !isSameValue(earlier[key], device))
            changed.insert(key);
    }
    // An attachment that was removed outside is reported itself, so only the instance's own disks count here.
    for (const auto &[key, device] : earlier.asKeyValueRange()) {
        if (!later.contains(key) && json::isTrue(json::member(device, "delete_on_termination")))
            changed.insert(key);
    }
    return changed;
}

} // namespace

void noteDrift(const QString &address, const element &change, GuardFacts &facts)
{
    const std::optional<element> before = json::member(change, "before");
    const std::optional<element> after = json::member(change, "after");
    // If no difference is visible, then none is explained.
    if (!before || !after || json::canonical(*before) == json::canonical(*after)) {
        facts.drifted.append(address);
        return;
    }
    std::vector<std::string_view> ignoredKeys;
    // A run switches this on for `protect` after the apply, so the state learns of it only at the next one.
    constexpr std::string_view protection = "disable_api_termination";
    if (json::isTrue(json::member(*after, protection)))
        ignoredKeys.push_back(protection);
    // Stopping and starting an instance is ordinary use, and so is filling a file system.
    if (json::member(*after, "instance_state"))
        ignoredKeys.insert(ignoredKeys.end(), {devicesKey, "instance_state"});
    if (json::member(*after, "number_of_mount_targets"))
        ignoredKeys.insert(ignoredKeys.end(), {"number_of_mount_targets", "size_in_bytes"});
    // With `internet: true`, the public address comes and goes with each start and stop.
    if (const auto tags = json::member(*before, "tags"); tags && json::member(*tags, "csis_internet"))
        ignoredKeys.insert(ignoredKeys.end(), {"associate_public_ip_address", "public_dns", "public_ip"});
    if (!isSameValue(*before, *after, ignoredKeys)) {
        facts.drifted.append(address);
    } else if (const QSet<QString> changed = changedAttachments(*before, *after); !changed.isEmpty()) {
        facts.drifted.append(address);
        facts.changedAttachments.insert(address, changed);
    }
}

void noteAttachment(const element &values, GuardFacts &facts)
{
    facts.attachments.insert(attachmentKey(textAt(values, "instance_id"), textAt(values, "volume_id")));
}

void dropAttachmentDrift(GuardFacts &facts)
{
    facts.drifted.removeIf([&](const QString &address) {
        return facts.changedAttachments.contains(address) &&
               facts.attachments.contains(facts.changedAttachments[address]);
    });
}

} // namespace csis::gate
