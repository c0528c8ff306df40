# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Asks a user's Jupyter server whether its kernels are in use."""

import glob
import json
import urllib.request

from .accounts import as_user, find_account
from .hold import utc
from .system import Problem, read


def check_kernels(home: str, pid: str, since: float) -> None:
    """The server's own last activity would count a forgotten browser tab, which polls it."""
    server = json.loads(read(glob.glob(f"{home}/.local/share/jupyter/runtime/*server-{pid}.json")[0]))
    url = "http://localhost:{port:d}/{0}api/kernels?no_track_activity=1".format(server["base_url"][1:], **server)
    request = urllib.request.Request(url, None, {"Authorization": "token " + server["token"]})
    # The default opener would load every CA certificate each minute.
    opener = urllib.request.OpenerDirector()
    opener.add_handler(urllib.request.HTTPHandler())
    kernels = json.load(opener.open(request, timeout=10))
    if all(kernel["last_activity"][:19] < utc(since)[:19] for kernel in kernels):
        raise Problem("idle")


def has_active_kernel(uid: int, pid: str, since: float) -> bool:
    account = find_account(uid)
    return account is not None and as_user(account, lambda: check_kernels(account.pw_dir, pid, since))
