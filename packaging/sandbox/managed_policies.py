# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads AWS's managed policies when a request first needs them, because that takes time and memory."""

import importlib
import os
from typing import Any
from unittest import mock


def needs_managed_policies(action: str, parameters: dict[str, list[str]]) -> bool:
    values = [value for many in parameters.values() for value in many]
    if action == "ListPolicies":
        return parameters.get("Scope") != ["Local"]
    if action == "GetAccountAuthorizationDetails":
        return "AWSManagedPolicy" in values or "Filter.member.1" not in parameters
    return any(":iam::aws:policy/" in value for value in values)


def load_managed_policies(backend: Any) -> None:
    """Leaves the random numbers as they are: the journal replays no reads, so another request can come first then."""
    random = importlib.import_module("moto.moto_api._internal").mock_random
    state = random.getstate()
    random.seed(0)
    with mock.patch.dict(os.environ, MOTO_IAM_LOAD_MANAGED_POLICIES="true"):
        backend.aws_managed_policies = backend._init_aws_policies()
    random.setstate(state)
    backend.managed_policies.update(backend._init_managed_policies())
