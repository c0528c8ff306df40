# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps other local users out of the emulator, which has the decrypted values of a project."""

import hmac
import re
import secrets
from collections.abc import Mapping
from typing import Any
from urllib.parse import unquote

ANY_KEY_VARIABLE = "CSIS_SANDBOX_ANY_KEY"
SENT_KEY = re.compile(r"(?:^Bearer |Credential=|AWSAccessKeyId=)([A-Z0-9]+)")


def new_key() -> str:
    return "SANDBOX" + secrets.token_hex(16).upper()


def is_issued(key: str) -> bool:
    """Whether AssumeRole has returned this key to a client that had the sandbox's own."""
    from moto.sts.models import sts_backends

    # Another thread may be adding a backend.
    backends = [backend for account in list(sts_backends.values()) for backend in list(account.values())]
    return any(backend.get_assumed_role_from_access_key(key) for backend in backends)


def has_key(environ: Mapping[str, Any], key: str) -> bool:
    """The key is the access key ID of a signed request or a presigned URL, or a bearer token."""
    sent = SENT_KEY.search(environ.get("HTTP_AUTHORIZATION") or unquote(environ.get("QUERY_STRING", "")))
    return sent is not None and (hmac.compare_digest(sent[1], key) or is_issued(sent[1]))
