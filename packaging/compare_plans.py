# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""usage: compare_plans.py APPLY_EVENTS PLAN_EVENTS

Succeeds if the second run planned every root module of the first and found nothing to change.
"""

import json
import sys
from pathlib import Path


def planned_changes(path: str) -> dict[str, str]:
    """Maps each planned root module to a summary of its changes, which is empty if there are none."""
    events = map(json.loads, Path(path).read_text(encoding="utf-8").splitlines())
    return {
        event["root"]: ", ".join(f"{count} to {action}" for action, count in event["counts"].items() if count and action != "unchanged")
        for event in events
        if event["event"] == "plan"
    }


def main(apply_events: str, plan_events: str) -> int:
    first, second = planned_changes(apply_events), planned_changes(plan_events)
    if not first:
        print("   Nothing was planned. Add a storage or an instance to the project.")
        return 1
    for root in first | second:
        before, after = (plans.get(root, "not planned") or "no changes" for plans in (first, second))
        print(f"   {root}: first plan: {before}; second plan: {after}")
    return 0 if first.keys() <= second.keys() and not any(second.values()) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
