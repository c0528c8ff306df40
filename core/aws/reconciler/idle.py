# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Powers the instance off when it has been idle for the declared time."""

import glob
import json
import os
import time
from contextlib import suppress

from .activity import Sample, is_being_maintained, is_gpu_busy, machine_load, terminals, work_of_people, write_to
from .declaration import Declaration
from .filters import restore_filter
from .hold import IDLE, held_until, utc
from .lastday import end_due_logins
from .logins import remember_logins
from .measuring import steer_measuring
from .memory import remember_kills
from .revocation import revoke_grants
from .slices import move_strays_for
from .state import State
from .stopwarning import StopWarner
from .system import is_full, run, write

WARNING_MINUTES = 5
LONGEST_DOUBT = 8 * 60  # minutes in which written files count without any other sign of work
LONGEST_POSTPONEMENT = 2 * 60
HOLD_ADVICE = "`csis-hold 8h` keeps it running."
SCRATCH_WARNING = " A stop erases the instance store, such as /opt/dlami/nvme."


def idle_limit(declaration: Declaration) -> int:
    """In minutes. 0 means never."""
    return max([int(words[0]) for words in declaration.entries("idle")], default=0)


class IdleWatch:
    """Counts idle minutes from its own start, so a boot or a crash resets the clock."""

    def __init__(self) -> None:
        self.sample: Sample | None = None
        self.loads: list[str] = []  # of the last five minutes
        self.idle = 0
        self.quiet = 0  # minutes without certain work
        self.warned = 0  # minutes since the warning, plus one
        self.checks = 0
        self.has_people_at_work = False
        self.is_measuring = False  # the homes, whose load is no work

    def observe(self, status: dict[str, object]) -> tuple[str, bool]:
        """What keeps the instance running now, and whether that is work, which resets the clock."""
        before, self.sample = self.sample, Sample()
        if not before:
            return "start", True
        load = "" if self.is_measuring else machine_load(before, self.sample)
        self.loads = [*self.loads[-4:], load]
        work = "hold" if held_until() else work_of_people(before, self.sample)
        try:
            work = work or ("gpu" if is_gpu_busy() else "")
        except Exception as error:
            status["error"] = f"cannot measure the GPU: {error}"
        self.has_people_at_work = bool(work)
        if work or (load and self.loads.count("") <= 2):
            self.quiet = 0
            return work or load, True
        # A log, a forgotten prompt of dnf or a broken driver must not keep it on forever.
        self.quiet += 1
        if self.quiet <= LONGEST_DOUBT and self.sample.written - before.written:
            return "files", True
        if self.warned > LONGEST_POSTPONEMENT:
            return "", False
        # The system's timers are no work, so these only postpone the stop.
        return "error" if status else "maintenance" if is_being_maintained(self.sample) else load, False

    def check(self) -> None:
        status: dict[str, object] = {}
        limit, self.has_people_at_work = 0, False
        try:
            limit = idle_limit(Declaration(State().text))
            busy, is_work = self.observe(status) if limit else ("", False)
        except Exception as error:
            busy, is_work, status["error"] = "error", True, str(error)
        # Measuring hides all other load, so it runs only while that cannot matter. It also waits for an update to finish.
        self.checks += 1
        may_measure = self.checks > 5 and (self.has_people_at_work or not (limit or status))
        self.is_measuring = steer_measuring(self.is_measuring, may_measure)
        self.idle = 0 if is_work or not limit else self.idle + 1
        self.warned = self.warned + 1 if self.idle and self.idle >= limit - WARNING_MINUTES else 0
        write(IDLE + "status", json.dumps(dict(status, minutes=limit, idle=self.idle, busy=busy)))
        advice = HOLD_ADVICE + (SCRATCH_WARNING if glob.glob("/dev/disk/by-id/*Instance_Storage*") else "")
        write(IDLE + "notice", f"This instance stops after {limit} idle minutes. {advice}\n" if limit else "")
        if self.warned == 1:
            write_to(terminals(), f"\aThis instance is idle and stops in {WARNING_MINUTES} minutes. Type something, or {advice}")
        if self.warned > WARNING_MINUTES and not busy:
            # EC2 keeps the console's output while the instance is stopped, and `status` reads it there.
            write_to(["/dev/console"], "csis-idle-stop: " + json.dumps({"time": utc(time.time()), "minutes": self.idle}))
            run("systemctl", "poweroff")


def watch_idle() -> None:
    os.makedirs(IDLE + "holds", exist_ok=True)
    os.chmod(IDLE + "holds", 0o1777)
    watch, warner, kills = IdleWatch(), StopWarner(), 0
    next_attempt = last_look = 0.0
    while True:
        next_attempt = end_due_logins(next_attempt)
        last_look = remember_logins(last_look)
        kills = remember_kills(kills)
        watch.check()
        with suppress(Exception):  # the report names the cause
            warner.check(Declaration(State().text), time.time())
        if is_full("/"):  # the SSM agent fails then, so this makes room for it and fetches what it could not deliver
            revoke_grants([])
        restore_filter()
        move_strays_for(float(os.environ.get("CSIS_IDLE_MINUTE", 60)))
