# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes access away, and adds nothing."""

from .reconcile import converge, refresh
from .state import State, locked_state
from .system import digest


def without_grants(text: str, grants: list[list[str]]) -> str:
    """Each grant is a user with `login`, `sudo` or the digest of a key. See aws::withoutGrants()."""
    kept = []
    for line in text.split("\n"):
        words = line.split(" ")
        revoked = [what for user, what in grants if words[0] in ("user", "former", "key", "until") and words[1] == user]
        if "login" in revoked or (words[0] == "key" and digest(words[3])[:16] in revoked):
            continue
        if words[0] == "user" and "sudo" in revoked:
            words[4] = "-"
        kept.append(" ".join(words))
    return "\n".join(kept)


def revoke_grants(grants: list[list[str]]) -> State:
    with locked_state() as state:
        repeated = ("user", "ssh", "sshd", "fetch", "declaration", "filter", "limit")
        state.problems = [problem for problem in state.problems if problem["kind"] not in repeated]
        refresh(state)
        text = without_grants(state.text, grants)
        if text != state.text:
            # It has to be newer than what is published, which the next boot fetches again.
            state.offer(text, state.time + 0.001)
        converge(state, with_mounts=False)
    return state
