# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Warns the people who are logged in before a schedule stops the instance. AWS carries out the stop."""

import os
import time

from .activity import terminals, write_to
from .declaration import Declaration
from .hold import IDLE
from .system import Problem, write

STOP_WARNINGS = (2, 15)  # minutes before the stop
DAY_NAMES = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")


def declared_stops(declaration: Declaration) -> tuple[str, list[str]]:
    """The time zone, and words such as 19:00@mon+tue."""
    for zone, times in declaration.entries("stops", 2):
        # The C library would silently use UTC.
        if zone != "UTC" and not os.path.isfile("/usr/share/zoneinfo/" + zone):
            raise Problem(f"cannot warn of scheduled stops without the time zone {zone}; add tzdata to `packages`")
        return zone, times.split()
    return "UTC", []


def next_stop(zone: str, times: list[str], now: float) -> tuple[int, str]:
    """The time and the local time of day of a stop within the longest warning, or else 0. Python 3.6 has no zoneinfo."""
    moments = [(int(now) // 60 + minutes) * 60 for minutes in range(1, max(STOP_WARNINGS) + 1)]
    os.environ["TZ"] = zone
    try:
        time.tzset()
        local_times = [time.localtime(moment) for moment in moments]
    finally:
        del os.environ["TZ"]
        time.tzset()
    for moment, local in zip(moments, local_times):  # noqa: B905 (Python 3.6)
        clock = time.strftime("%H:%M", local)
        if any(word.startswith(clock) and DAY_NAMES[local.tm_wday] in word for word in times):
            return moment, clock
    return 0, ""


class StopWarner:
    """Writes each warning once to every terminal. Whoever logs in meanwhile reads it in a notice."""

    def __init__(self) -> None:
        self.given = (0, 0)  # the stop, and which of the warnings

    def check(self, declaration: Declaration, now: float) -> None:
        zone, times = declared_stops(declaration)
        moment, clock = next_stop(zone, times, now) if times else (0, "")
        minutes = (moment - int(now) + 59) // 60
        unit = "minute" if minutes == 1 else "minutes"
        text = f"This instance stops in {minutes} {unit}, at {clock} ({zone}), by its schedule. Save your work."
        write(IDLE + "stop-notice", text + "\n" if moment else "")
        due = (moment, min(limit for limit in STOP_WARNINGS if minutes <= limit))
        if moment and due != self.given:
            self.given = due
            write_to(terminals(), "\a" + text)
