# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Makes the calls that reach two emulators comparable, although their IDs differ. Every resource needs a unique `Name` tag."""

import collections
import functools
import json
import re

LISTS = "[*client('ec2').describe_addresses()['Addresses'], *client('ec2').describe_security_groups()['SecurityGroups'], "
LISTS += "*client('ec2').describe_volumes()['Volumes']]"
IDS = ("AllocationId", "PublicIp", "GroupId", "GroupName", "VolumeId")
SUBJECTS = ("UserName", "logGroupName", "Name", "ResourceId.1", "ResourceId", "resourceArn", *IDS)
TAGGING = re.compile("Tag|Untag")


def split_tags(call):
    """Returns the other parameters, and the tags without the ownership tags. A removed tag has no value."""
    tags = dict(call.get("tags", {})) | {one["Key"]: one["Value"] for one in call.get("Tags", [])}
    tags |= dict.fromkeys(call.get("tagKeys", []) + call.get("TagKeys", []))
    for name, key in call.items():
        if name.endswith(".Key") or name.startswith("TagKeys."):
            tags[key] = call.get(name.removesuffix("Key") + "Value")
    rest = {name: value for name, value in call.items() if not name.lower().startswith("tag") and name != "ClientToken"}
    return rest, {key: value for key, value in tags.items() if not key.startswith("tofu-")}


class Traffic:
    """The changes that one emulator receives, with each ID replaced by the name of its resource."""

    def __init__(self, emulator):
        self.emulator, self.names, self.seen = emulator, {}, 0

    def take(self):
        """Returns the calls since the last time, each as ((resource name, whether it destroys), text)."""
        for one in self.emulator.evaluate(LISTS, "/"):
            for name in (tag["Value"] for tag in one.get("Tags", []) if tag["Key"] == "Name"):
                self.names |= {one[key]: name for key in IDS if key in one}
        calls = self.emulator.calls()[self.seen :]
        self.seen += len(calls)
        taken = []
        for call in calls:
            rest, tags = split_tags(json.loads(re.sub(r"[\w.-]+", lambda word: self.names.get(word[0], word[0]), json.dumps(call))))
            if TAGGING.search(call["Action"]) and not tags:
                continue
            subject = tags.get("Name") or next(rest[key] for key in SUBJECTS if key in rest).split(":")[-1]
            destroys = call["Action"].startswith(("Delete", "Release")) and not tags
            taken.append(((subject, destroys), json.dumps([rest, tags], sort_keys=True)))
        return taken


def required_order(graph, changes):
    """The pairs of operations that OpenTofu runs one after the other, from `tofu graph -plan` and the plan's changes."""
    edges = collections.defaultdict(set)
    for later, earlier in re.findall(r'"\[root\] (.+)" -> "\[root\] (.+)"', graph.replace('\\"', '"')):
        edges[later].add(earlier)
    nodes = set(edges).union(*edges.values())
    operations = {}
    for one in changes:
        address, change = one["address"], one["change"]
        if {"create", "update"} & set(change["actions"]):
            after = change["after"]  # it lacks all tags if one is unknown
            operations[address] = (after["tags"]["Name"] if "tags" in after else after["name"], False)
        if "delete" in change["actions"]:
            # The graph invents the key of an object that this apply deposes.
            deposed = {f"{address} (destroy deposed {other['deposed']})" for other in changes if "deposed" in other}
            own = {node for node in nodes - deposed if node.startswith(f"{address} (destroy")}
            (node,) = {f"{address} (destroy deposed {one['deposed']})"} if "deposed" in one else own
            operations[node] = (change["before"]["tags"]["Name"], True)
    assert nodes >= set(operations), set(operations) - nodes

    @functools.cache
    def before(node):
        return frozenset(edges[node]).union(*map(before, edges[node]))

    return {(operations[earlier], operations[later]) for later in operations for earlier in before(later) if earlier in operations}


def out_of_order(calls, pairs):
    """The pairs whose later operation began before the earlier one had ended."""
    last = {operation: index for index, (operation, _) in enumerate(calls)}
    first = {operation: index for index, (operation, _) in reversed(list(enumerate(calls)))}
    return [(earlier, later) for earlier, later in pairs if earlier != later and last.get(earlier, -1) > first.get(later, len(calls))]
