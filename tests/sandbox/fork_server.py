# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads moto once, and forks an emulator for each forked_launcher.py that connects. Standard input is the listening socket."""

import gc
import importlib
import json
import os
import signal
import socket
import sys
import threading
import traceback

from forked_launcher import FORWARDED, SANDBOX, is_own

IDLE_SECONDS = 120
COMMON_SERVICES = ("ec2", "efs", "iam", "s3", "s3control", "ssm", "sts", "resourcegroupstaggingapi", "scheduler")


def load_launcher():
    sys.path.insert(0, SANDBOX)
    launcher = importlib.import_module("launcher")
    importlib.import_module("moto.server")
    launcher.load_moto()
    for service in COMMON_SERVICES:
        importlib.import_module(f"moto.{service}.urls")
        importlib.import_module("moto.core.utils").get_service_model(service)
    return launcher


def end_with_client(connection):
    try:
        connection.recv(1)
    finally:
        os._exit(1)


def emulate(launcher, connection):
    """Runs in the child, as if the client had started the launcher itself."""
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    signal.pthread_sigmask(signal.SIG_BLOCK, FORWARDED)
    message, descriptors, _, _ = socket.recv_fds(connection, 1 << 20, 3)
    request = json.loads(message)
    for number, descriptor in enumerate(descriptors):
        os.dup2(descriptor, number)
        os.close(descriptor)
    os.chdir(request["directory"])
    os.environ.clear()
    os.environ.update(request["environment"])
    sys.argv = request["arguments"]
    importlib.import_module("moto.moto_api._internal").mock_random.seed(os.urandom(16))  # or all would draw the same IDs
    connection.send(b"%d" % os.getpid())
    os.getpid = lambda: request["pid"]
    threading.Thread(target=end_with_client, args=(connection,), daemon=True).start()
    code = launcher.main()
    sys.stdout.flush()
    connection.send(b"%d" % code)


def main():
    listener = socket.socket(fileno=os.dup(0))
    listener.settimeout(IDLE_SECONDS)
    gc.disable()
    launcher = load_launcher()
    gc.freeze()  # a collection would copy every shared page
    gc.enable()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    while True:
        try:
            connection, _ = listener.accept()
        except TimeoutError:
            return
        with connection:
            if is_own(connection) and os.fork() == 0:
                try:
                    listener.close()
                    emulate(launcher, connection)
                except Exception:
                    traceback.print_exc()
                finally:
                    os._exit(0)


main()
