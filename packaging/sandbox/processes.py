# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Descriptors of processes. Portable builds of Python, such as conda-forge's, lack os.pidfd_open()."""

import ctypes
import os

PIDFD_SEND_SIGNAL, PIDFD_OPEN = 424, 434  # the same on x86-64 and Arm


def system_call(*arguments: int) -> int:
    result: int = ctypes.CDLL(None, use_errno=True).syscall(*map(ctypes.c_long, arguments))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def open_process(pid: int) -> int:
    """The descriptor becomes readable when the process ends. Raises ProcessLookupError if it is gone."""
    return system_call(PIDFD_OPEN, pid, 0)


def send_signal(descriptor: int, number: int) -> None:
    system_call(PIDFD_SEND_SIGNAL, descriptor, number, 0, 0)
