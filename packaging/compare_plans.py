# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""usage: compare_plans.py APPLY_EVENTS PLAN_EVENTS

Lists what the first run applied.
Succeeds if the second run planned every root module of the first and found nothing to change.
"""

import json
import sys
from pathlib import Path
from typing import Any

PAST_TENSE = {"create": "created", "update": "updated", "destroy": "destroyed", "import": "imported"}


def read_events(path: str, kind: str) -> list[dict[str, Any]]:
    return [event for event in map(json.loads, Path(path).read_bytes().splitlines()) if event["event"] == kind]


def planned_changes(path: str) -> dict[str, str]:
    """Maps each planned root module to a summary of its changes, which is empty if there are none."""
    return {
        event["root"]: ", ".join(f"{count} to {action}" for action, count in event["counts"].items() if count and action != "unchanged")
        for event in read_events(path, "plan")
    }


def main(apply_events: str, plan_events: str) -> int:
    first, second = planned_changes(apply_events), planned_changes(plan_events)
    if not first:
        print("   Nothing was planned. Add a storage or an instance to the project.")
        return 1
    progress = read_events(apply_events, "resource-progress")
    for root in first | second:
        before, after = (plans.get(root, "not planned") or "no changes" for plans in (first, second))
        print(f"   {root}: first plan: {before}; second plan: {after}")
        for event in progress:
            if event["root"] == root and event["state"] == "done":
                print(f"      {PAST_TENSE[event['action']]} {event['address']}")
    return 0 if first.keys() <= second.keys() and not any(second.values()) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
