# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulates IAM with iam-simulate, an independent evaluator. The tests supply the values of the condition keys."""

import json
import os
import pathlib
import subprocess
import typing

NODE_TOOLS = os.environ.get("CSIS_NODE_TOOLS")
LARGEST_POLICY = 6144
CALLER = "AIDATESTCALLER"


class Check(typing.NamedTuple):
    """One decision that AWS makes for a request. `context` has pairs of condition key and value."""

    action: str
    resource: str
    context: tuple = ()

    def checks(self, _tags):
        return {self}


def node_command(script):
    return ["env", f"NODE_PATH={NODE_TOOLS}/node_modules", f"{NODE_TOOLS}/bin/node", str(pathlib.Path(__file__).with_name(script))]


def decisions(policies, checks, buckets=None):
    """Returns Allowed, ImplicitlyDenied or ExplicitlyDenied for each check. Fails for a policy that IAM would not store.

    `buckets` has the policies of buckets by name.
    """
    policies = [policies] if isinstance(policies, dict) else policies
    for policy in policies:
        size = len(json.dumps(policy, separators=(",", ":")))
        assert size <= LARGEST_POLICY, f"a policy has {size} characters"
    defaults = {"aws:RequestedRegion": "us-east-2", "aws:userid": CALLER, "aws:PrincipalAccount": "123456789012"}
    question = {
        "policies": policies,
        "buckets": buckets or {},
        "checks": [(one.action, one.resource, defaults | dict(one.context)) for one in checks],
    }
    answers = json.loads(subprocess.check_output(node_command("evaluate_policies.js"), input=json.dumps(question), text=True))
    errors = [answer for answer in answers if answer not in ("Allowed", "ImplicitlyDenied", "ExplicitlyDenied")]
    assert not errors, "\n".join(errors)
    return answers


def denied_by(policies, requests, tags=None):
    """The pairs of action and resource that the requests need and the policies do not allow.

    `policies` is the parsed output of `iam-policy`: one policy or a list. `tags` has the tags of instances by ID.
    """
    checks = sorted(set().union(*(request.checks(tags or {}) for request in requests)))
    assert checks, "there is no request to evaluate"
    return sorted({one[:2] for one, answer in zip(checks, decisions(policies, checks), strict=True) if answer != "Allowed"})
