# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""An instance ends a login after its last day, and reports last logins and the sizes of homes."""

import json
import time

from throwaway import Throwaway, main_with_root

LAST_DAY = "2099-06-30"
# Runs statements in the installed program, on a computer whose clock shows NOW.
AT_TIME = """
__name__ = "test"
exec(open("/usr/local/sbin/csis-reconcile").read())
class Clock(datetime.datetime):
    @classmethod
    def now(cls, zone):
        return cls.strptime("NOW +0000", "%Y-%m-%d %H:%M %z").astimezone(zone)
datetime.datetime = Clock
prepare_process()
"""


class People(Throwaway):
    def in_program(self, statements: str, now: str = "2099-01-01 00:00") -> str:
        return self.sh(f"python3 - <<'END'{AT_TIME.replace('NOW', now)}{statements}\nEND")

    def report(self) -> dict:
        return self.request(action="report", mounts="")


class LastDay(People):
    def setUp(self) -> None:
        super().setUp()
        self.users["eve"] = {"uid": 6003, "keys": ["a"], "admin": True, "until": LAST_DAY}

    def test_every_way_in_ends_with_the_day_and_a_later_day_restores_the_login(self) -> None:
        self.launch()
        own = " ".join(self.key("own").split()[:2])
        self.output("eve", f"mkdir -p .ssh; echo {own} >>.ssh/authorized_keys; echo mine >file; sleep 600 >/dev/null 2>&1 &")
        self.assertIn("Jul 01, 2099", self.sh("chage -l eve | grep 'Account expires'"))
        self.assertEqual(self.report()["problems"], [])
        self.assertNotIn("other accounts", self.verify())

        self.in_program("end_due_logins(0)", LAST_DAY + " 23:59")
        self.output("eve", "pgrep -u eve sleep", "own")
        self.assertIn("NOPASSWD: ALL", self.sh("sudo -l -U eve"))
        self.in_program("end_due_logins(0)", "2099-07-01 00:00")
        self.assert_locked_out("eve")
        self.assert_locked_out("eve", "own")
        self.sh("pgrep -u eve -r S,R", 1)
        self.assertIn("not allowed", self.sh("sudo -l -U eve", None))
        self.output("bob", "true")
        self.assertEqual(self.in_program("revoke_grants = None; print(end_due_logins(7))", "2099-07-01 00:01"), "0")

        self.users["eve"]["until"] = "2099-12-31"
        self.declare()
        self.in_program("reconcile()", "2099-07-01 00:02")
        self.assertEqual(self.output("eve", "cat file", "own"), "mine")
        self.assertIn("NOPASSWD: ALL", self.sh("sudo -l -U eve"))
        del self.users["eve"]["until"]
        self.update()
        self.assertIn("never", self.sh("chage -l eve | grep 'Account expires'"))

    def test_the_watch_first_asks_for_a_later_day(self) -> None:
        self.launch()
        self.output("eve", "sleep 600 >/dev/null 2>&1 &")
        self.users["eve"]["until"] = "2099-12-31"
        self.declare()
        self.in_program("end_due_logins(0)", "2099-07-01 00:00")
        self.output("eve", "pgrep -u eve sleep")

    def test_an_instance_that_was_off_ends_the_login_before_anyone_can_log_in(self) -> None:
        self.mounts = {"homes": "/home"}
        self.launch()
        self.output("eve", "echo mine >file")
        self.power_off()
        self.power_on()
        self.in_program("guard_logins()", "2099-07-03 08:00")
        self.assert_locked_out("eve")

        # A new instance gives no account to someone whose day is over, and keeps the home.
        self.users["eve"]["until"] = "2020-06-30"
        self.launch()
        self.assert_locked_out("eve")
        self.assertEqual(self.sh("cat /home/eve/file"), "mine")
        self.assertEqual(self.report()["problems"], [])
        self.assertNotIn("other accounts", self.verify())

    def test_the_watch_itself_ends_a_login(self) -> None:
        self.launch()
        self.in_program("move_strays_for = lambda _: sys.exit()\nwatch_idle()", "2099-07-01 00:00")
        self.assert_locked_out("eve")

    def test_a_program_of_an_earlier_version_is_not_taken_to_enforce_the_day(self) -> None:
        self.launch()
        self.sh("sed -i s/end_due_logins/other/ /usr/local/sbin/csis-reconcile")
        self.assertEqual(self.report()["failed_users"], ["eve"])
        self.assertEqual(self.request()["failed_users"], [])

    def test_a_day_that_nothing_would_enforce_is_an_error(self) -> None:
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.write_project()
        self.assertIn("nothing would end the login on analysis", self.cli("validate", code=1).text)


class Report(People):
    def rows(self) -> dict[str, list[str]]:
        return {row.split()[0]: row.split()[1:] for row in self.report()["people"]["rows"]}

    def test_last_logins_and_homes(self) -> None:
        self.mounts, self.storages = {"shared": "/home"}, {"shared": {"type": "shares"}}
        self.users["eve"] = {"uid": 6003, "keys": ["a"]}
        line = f"{int(time.time()) - 7200}.5 host sshd-session[7]: Accepted publickey for eve from ::1 port 1 ssh2"
        self.launch(image=f"printf '#!/bin/sh\\necho \"{line}\"\\n' >/usr/sbin/journalctl; chmod +x /usr/sbin/journalctl")
        self.assertEqual(self.report()["people"]["since"], "")
        self.assertEqual(self.rows()["eve"], ["-", "-", "-", "s"])
        self.output("eve", "head -c 5000000 /dev/urandom >file; ln -s /usr link; sync file")
        self.in_program("remember_logins(0)")
        self.sh("csis-reconcile measure")
        self.assertEqual((self.rows()["eve"], self.rows()["bob"]), (["120", "5", "0", "s"], ["-", "1", "0", "s"]))
        self.assertTrue(self.report()["people"]["since"])
        self.assertEqual(self.in_program("print(due_homes(State()))"), "[]")
        self.assertNotIn("people", self.request())  # that report is committed

        self.sh("rm /var/lib/csis/homes.json; umount /home; install -d -o eve /home/eve; csis-reconcile measure")
        self.assertEqual(self.rows()["eve"][1], "-")

    def test_300_people_fit_in_the_output(self) -> None:
        self.launch()
        script = """
state = State()
names = ["a-name-of-32-characters-%08d" % i for i in range(300)]
state.text = "".join("user %s %d research - /bin/bash\\n" % (name, 7000 + i) for i, name in enumerate(names))
write(LAST_LOGINS, json.dumps({"since": 1, "seen": dict.fromkeys(names, time.time() - 3e7)}))
write(HOME_SIZES, json.dumps(dict.fromkeys(names, {"time": time.time() - 2e6, "mebibytes": 999999})))
for room in (20000, 1000):
    print(json.dumps(describe_people(state, [], room), separators=(",", ":")))"""
        whole, cut = self.in_program(script).splitlines()
        self.assertEqual(len(json.loads(whole)["rows"]), 300)
        self.assertLess(len(whole), 20000)
        self.assertIn(len(cut), range(800, 1001))

    def test_measuring_is_no_work(self) -> None:
        self.settings = {"idle_stop": "10m"}
        self.launch()
        script = """
def is_measuring():
    return re.findall("(start|stop) .*csis-homes", "stop csis-homes\\n" + read("/systemctl.log"))[-1] == "start"
machine_load = lambda *_: "disk" if is_measuring() else ""
work_of_people = lambda *_: "terminal" if minute < 20 else ""
os.makedirs(IDLE, exist_ok=True)
watch, measured = IdleWatch(), []
for minute in range(100):
    watch.check()
    measured += [minute] * is_measuring()
    if "poweroff" in read("/systemctl.log"):
        break
print(measured[0], measured[-1], minute)"""
        self.assertEqual(self.in_program(script), "5 19 29")


main_with_root()
