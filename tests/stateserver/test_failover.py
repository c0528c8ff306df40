# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A real PostgreSQL primary with a synchronous standby, and a database that hangs."""

import os
import signal
from concurrent.futures import ThreadPoolExecutor

from harness import Case, Postgres, Server, lock, main, state, wait_for

WAITING = "FROM pg_stat_activity WHERE wait_event = 'SyncRep'"


class Failover(Case):
    def test_repeated_request_waits_for_the_standby(self):
        """Case retry-not-replicated."""
        primary = Postgres(type(self))
        settings = primary.database()
        standby = Postgres(type(self), standby_of=primary)
        primary.sql("ALTER SYSTEM SET synchronous_standby_names = '*'")
        primary.control("reload")
        wait_for(lambda: primary.sql("SELECT sync_state FROM pg_stat_replication") == "sync\n")
        hosts = f"postgresql://csis@127.0.0.1:{primary.port},127.0.0.1:{standby.port}/test1"
        settings["postgresql"] |= {"connection": hosts, "timeout_seconds": 3}
        server = Server(self, **settings).start()
        for path in ("team/web", "team/released"):
            server.expect(200, "LOCK", path, lock("a"))
        server.expect(200, "POST", "team/web?ID=a", state(1))
        server.write("team/deleted", state(1))

        requests = [
            ("POST", "team/web?ID=a", state(2)),
            ("LOCK", "team/locked", lock("b")),
            ("UNLOCK", "team/released", lock("a")),
            ("DELETE", "team/deleted"),
        ]
        pool = self.enterContext(ThreadPoolExecutor(len(requests)))

        def send_all_without_standby(interrupt):
            statuses = pool.map(lambda one: server.send(*one)[0], requests)
            wait_for(lambda: primary.sql(f"SELECT count(*) {WAITING}") == "4\n")
            interrupt()
            self.assertEqual(list(statuses), [503] * 4)

        standby.control("stop")
        send_all_without_standby(lambda: primary.control("restart"))
        self.assertEqual(server.read("team/web"), state(2))  # the primary has it, and the standby does not
        send_all_without_standby(lambda: primary.sql(f"SELECT pg_cancel_backend(pid) {WAITING}"))
        send_all_without_standby(lambda: None)  # until the deadline
        server.await_health("the database is unavailable")

        standby.control("start")
        for one in requests:
            wait_for(lambda one=one: server.send(*one)[0] == 200)
        primary.control("stop")
        standby.control("promote")
        self.assertEqual(server.read("team/web"), state(2))
        server.expect(423, "LOCK", "team/locked", lock("c"))
        server.expect(200, "LOCK", "team/released", lock("c"))
        server.expect(404, "GET", "team/deleted")
        server.await_health("ok")

    def test_hung_database(self):
        """Case health-stays-green (a), and the second server of check-misses-problems."""
        postgres = Postgres(type(self))
        settings = postgres.database()
        server = Server(self, **settings).start()
        impatient = {"postgresql": settings["postgresql"] | {"timeout_seconds": 1}}
        second = Server(self, **(settings | impatient))
        self.assertIn("already uses a key", second.cli("check", code=1))
        second.configure(key_file=str(server.key)).start().write("team/web", state(1))

        postmaster = (postgres.folder / "data/postmaster.pid").read_text().split()[0]
        backends = postgres.sql("SELECT pid FROM pg_stat_activity WHERE application_name = 'csis-state-server'").split()
        stopped = [int(pid) for pid in (postmaster, *backends)]
        try:
            for pid in stopped:
                os.kill(pid, signal.SIGSTOP)
            second.expect(503, "GET", "team/web")
            self.assertIn("PostgreSQL", server.cli("check", code=1))
            server.await_health("the database is unavailable")
            self.assertIn(b"csis_state_store_up 0", server.read("/metrics"))
            wait_for(lambda: "has not responded" in server.log.read_text())  # before the query's own deadline
        finally:
            for pid in stopped:
                os.kill(pid, signal.SIGCONT)
        server.await_health("ok")
        self.assertEqual(second.read("team/web"), state(1))


if __name__ == "__main__":
    main()
