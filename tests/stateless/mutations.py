# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Derives edits of a resource block from the provider's schema, and compares planned changes.

A resource is a dict of argument values; a nested block is a list of such dicts. A path names an argument without indexes:
`default_action.type`. Only the first element of a nested block is edited.
"""

import copy
import json
import re

# These choose where and how the provider works. Tags have their own test, and the emulator never has a Windows password.
IGNORED = {"id", "region", "tags", "tags_all", "tag", "timeouts", "get_password_data"}
POLICY = json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*", "Action": "*", "Resource": "*"}]})
STRINGS = {
    "policy$|json|definition$|pattern$": POLICY,
    "role": "arn:aws:iam::123456789012:role/probe",
    "kms|arn": "arn:aws:kms:us-east-2:123456789012:key/11111111-1111-1111-1111-111111111111",
    "ipv6.*cidr|cidr.*ipv6": "2001:db8::/56",
    "cidr": "10.99.0.0/24",
    "_ips?$|ip_address": "10.99.0.9",
    "owner|account": "123456789012",
    "_time$|_date$|_until$": "2099-01-01T00:00:00Z",
}


def members(block):
    """The settable attributes and nested blocks of a schema block, by name."""
    found = {name: one for name, one in block.get("attributes", {}).items() if one.get("optional") or one.get("required")}
    return {name: one for name, one in (found | block.get("block_types", {})).items() if name not in IGNORED}


def paths(block, values=None, prefix=""):
    """Yields each path with its schema. With `values`, nested blocks are entered only where they are present."""
    for name, member in members(block).items():
        yield prefix + name, member
        if "block" in member and (values is None or first(values.get(name)) is not None):
            yield from paths(member["block"], values and first(values[name]), f"{prefix}{name}.")


def first(blocks):
    return (blocks[0] if blocks else None) if isinstance(blocks, list) else blocks


def get(values, path):
    *outer, name = path.split(".")
    for step in outer:
        values = first(values.get(step)) or {}
    return values.get(name)


def edited(values, edits):
    """A copy of `values` with the edits (by path) made. None removes an argument."""
    values = copy.deepcopy(values)
    for path, value in sorted(edits.items(), reverse=True):
        *outer, name = path.split(".")
        holder = values
        for step in outer:
            holder = first(holder[step])
        holder[name] = value
    return values


def other_value(name, member, current, complete=False):
    """A plausible value that differs from `current`. A new block gets its required arguments, or all if `complete`."""
    if "block" in member:
        inner = members(member["block"])
        chosen = [key for key, one in inner.items() if one.get("required") or one.get("min_items") or (complete and "block" not in one)]
        element = {key: other_value(key, inner[key], None, complete) for key in chosen or list(inner)[:1]}
        return element if member["nesting_mode"] == "single" else [element]
    return other_of_type(name, member.get("type"), current)


def other_of_type(name, kind, current):
    if kind == "bool":
        return not current
    if kind == "number":
        return (current or 0) + 1
    if kind == "string":
        guess = next((value for pattern, value in STRINGS.items() if re.search(pattern, name)), "probe")
        return guess if guess != current else current + "2"
    if kind and kind[0] == "object":
        return {key: other_of_type(key, one, None) for key, one in kind[1].items()}
    if kind and kind[0] == "map":
        return (current or {}) | {"probe": other_of_type(name, kind[1], None)}
    return [*(current or []), other_of_type(name, kind[1], None)] if kind else None


def corrected(value, current, message):
    """Another value to try after the provider rejected `value` with `message`, or None."""
    if isinstance(value, list) and value and not isinstance(value[-1], dict):
        last = corrected(value[-1], None, message)
        return None if last is None or last in value else [*value[:-1], last]
    if type(value) not in (str, int):
        return None
    choices = []
    if listed := re.search(r"(?:be one of:?|Valid Values:)\s*\[(.*?)\]", message, re.S):
        choices = [int(one) if isinstance(value, int) and one.isdigit() else one for one in re.findall(r'[^\s",]+', listed[1])]
    elif isinstance(value, int) and (bounds := re.search(r"(?:range \(|at least \(?|between )(\d+)", message)):
        choices = [int(bounds[1]), int(bounds[1]) + 1]
    elif isinstance(value, str):
        choices = [STRINGS["role"]] if "ARN" in message else [POLICY] if "JSON" in message else []
    return next((one for one in choices if one not in (value, current) and one), None)


def render(block, values, prefix=""):
    """Yields the lines of a block's body, each with its path."""
    for name, value in values.items():
        nested = block.get("block_types", {}).get(name)
        if nested and value is not None:
            for element in value if isinstance(value, list) else [value]:
                yield prefix + name, name + " {"
                yield from render(nested["block"], element, f"{prefix}{name}.")
                yield prefix + name, "}"
        elif value is not None:
            yield prefix + name, f"{name} = " + json.dumps(value).replace("${", "$${").replace("%{", "%%{")


def literal(block, expressions, planned, applied):
    """The arguments that a block sets, with the values that its references had."""
    values = {}
    for name, expression in expressions.items():
        known, actual = (planned or {}).get(name), (applied or {}).get(name)
        if isinstance(expression, list) and name not in block.get("block_types", {}):
            values[name] = actual
        elif name in block.get("block_types", {}):
            inner = block["block_types"][name]["block"]
            values[name] = [
                literal(inner, one, (known or [])[i:][:1] and known[i], (actual or [])[i:][:1] and actual[i])
                for i, one in enumerate(expression)
            ]
        elif "constant_value" in expression:
            values[name] = expression["constant_value"]
        else:
            values[name] = actual if known is None or (isinstance(known, list) and None in known) else known
    return values


def plain(value):
    """The provider does not tell null from an empty or zero value."""
    if isinstance(value, dict):
        return {key: plain(one) for key, one in value.items() if plain(one)}
    return [plain(one) for one in value] if isinstance(value, list) and value else value or None


def changed_paths(block, before, after, unknown, prefix=""):
    """The settable paths that a plan changes to a known value."""
    found = set()
    for name, member in members(block).items():
        old, new, pending = (before or {}).get(name), (after or {}).get(name), unknown.get(name) if isinstance(unknown, dict) else None
        if pending is True or plain(old) == plain(new):
            continue
        if "block" in member and isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
            for i, (one, other) in enumerate(zip(old, new, strict=True)):
                found |= changed_paths(member["block"], one, other, pending[i] if pending else {}, f"{prefix}{name}.")
        else:
            found.add(prefix + name)
    return found


def summary(block, change):
    """The action, the changed paths and the paths that force a replacement."""
    actions = change["actions"]
    action = "replace" if len(actions) == 2 else actions[0]
    if action in ("create", "delete"):
        return action, set(), set()
    forcing = {".".join(step for step in path if isinstance(step, str)) for path in change.get("replace_paths", [])}
    return action, changed_paths(block, change["before"], change["after"], change["after_unknown"]), forcing


def survives(invented, found):
    """True if a refresh left an invented value, or part of an invented block, in place."""
    if isinstance(invented, list) and invented and isinstance(invented[0], dict):
        return any(survives(invented[0], one) for one in found or [])
    if isinstance(invented, dict) and "probe" not in invented:
        telling = {key: one for key, one in invented.items() if not isinstance(one, int)} or invented
        return all(survives(one, (found or {}).get(key)) for key, one in telling.items())
    return sorted(map(str, invented)) == sorted(map(str, found or [])) if isinstance(invented, list) else invented == found


def differences(expected, found, edited_paths):
    """The paths that two summaries disagree about. The empty path means the whole resource."""
    if expected[0] != found[0] and {"create", "delete"} & {expected[0], found[0]}:
        return edited_paths if len(edited_paths) == 1 else {""}
    forcing = expected[2] ^ found[2]
    # A replacement also shows values that the provider otherwise treats as equal.
    if forcing and "replace" in (expected[0], found[0]) and expected[0] != found[0]:
        return forcing
    differing = forcing | (expected[1] ^ found[1])
    if expected[0] != found[0] or not edited_paths:
        return differing
    # Both plans make the edit, but one can also show it under a related argument.
    return {path for path in differing if any(f"{path}.".startswith(f"{one}.") or one.startswith(f"{path}.") for one in edited_paths)}
