# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Random declarations, interruptions, restarts and replacements. CSIS_SEEDS and CSIS_FIRST_SEED select the sequences."""

import itertools
import os
import random

from throwaway import Throwaway, main_with_root

KEYS = "abc"
POINTS = {"data": "/data", "inner": "/data/research/inner", "share": "/mnt/share"}
# Kills the reconciler before its Nth command, rename, removal or change of ownership.
INTERRUPTER = """
import os, sys
left = [int(os.environ.get("STEPS", -1)), os.getpid()]
def count(event, _):
    if event in ("subprocess.Popen", "os.rename", "os.remove", "os.chown", "os.chmod", "os.setxattr") and os.getpid() == left[1]:
        left[0] -= 1
        if left[0] == 0:
            os.kill(left[1], 9)
sys.addaudithook(count)
"""


class Seeded(Throwaway):
    def play(self, seed):
        self.random, self.numbers = random.Random(seed), itertools.count(6003)
        self.removed, self.files = {}, {}
        self.storages = {"share": {"type": "shares"}}
        self.mounts = {"data": "/data"} | ({"homes": "/home"} if seed % 2 == 0 else {})
        for step in range(6):
            self.change_users()
            self.change_users()
            self.change_mounts()
            self.deliver(self.random.choice(["update", "update", "restart", "replace"]) if step else "replace")
            self.check_logins()
            self.check_files()
            self.check_report()
            self.write_files()

    def change_users(self):
        name, number = self.random.choice(list(self.users)), next(self.numbers)
        settings = {"keys": self.random.sample(KEYS, self.random.randint(1, 2)), "admin": self.random.random() < 0.5}
        action = self.random.choice(["add", "remove", "return", "rename", "edit", "edit"])
        if action == "remove" and len(self.users) > 1:
            self.removed[name] = self.users.pop(name)
        elif action == "return" and self.removed:
            self.users.update([self.removed.popitem()])
        elif action == "rename":
            user = self.users.pop(name)
            self.users[f"u{number}"] = user | {"moved_from": [*user.get("moved_from", []), name]}
        elif action == "edit" or len(self.users) > 2:
            self.users[name] |= settings
        else:
            self.users[f"u{number}"] = {"uid": number} | settings

    def change_mounts(self):
        name = self.random.choice(["inner", "share", None])
        if name in self.mounts:
            self.unmount(name)
            del self.mounts[name]
            self.attached.remove(name)
        elif name:
            self.mounts[name] = POINTS[name]

    def deliver(self, way):
        script = self.declare()
        steps = self.random.choice([-1, self.random.randint(1, 25), self.random.randint(1, 70)])
        print(way, steps, self.users, self.mounts, flush=True)
        if way == "replace":
            self.files = {key: value for key, value in self.files.items() if key[0] != "homes" or "homes" in self.mounts}
            self.new_root()
            self.sh("useradd -m ec2-user")
            next(self.path("/etc").glob("python3.*/sitecustomize.py")).write_text(INTERRUPTER)
            self.path("/user-data").write_text(script)
        elif way == "restart":
            self.power_off()
            self.power_on()
        for name in self.mounts:
            self.attach(name)
        result = self.run_as_agent(f"STEPS={steps} " + ("bash /user-data" if way == "replace" else "csis-reconcile"))
        self.assertIn(result.returncode, (0, 137, -9), result.stderr)
        if not result.returncode:
            return
        # Nothing can resume a launch script that was killed before it enabled its units.
        if "enable csis-logins" not in self.sh("cat /systemctl.log", None):
            self.verify(1)
            self.deliver("replace")
            return
        self.check_report(is_recovered=False)
        if self.random.random() < 0.5:
            self.reboot()
        else:
            self.request()

    def check_logins(self):
        everyone = self.users | self.removed
        for name in [*everyone, *(name for user in everyone.values() for name in user.get("moved_from", [])[-1:])]:
            user = self.users.get(name, {"keys": []})
            self.assertEqual("NOPASSWD" in self.sh(f"sudo -l -U {name}", None), bool(user.get("admin")))
            for key in KEYS:
                if key in user["keys"]:
                    expected = f"{user['uid']}\n/home/{name}"
                    self.assertEqual(self.output(name, "id -u; pwd", key), expected)
                else:
                    self.assert_locked_out(name, key)

    def directory(self, storage, uid):
        if storage == "homes":
            (home,) = [home for home in self.path("/home").iterdir() if home.lstat().st_uid == uid]
            return f"/home/{home.name}"
        return POINTS[storage] + ("" if storage == "share" else "/research")

    def check_files(self):
        for (storage, number), uid in self.files.items():
            if storage in {"homes", *self.mounts}:
                file = self.path(f"{self.directory(storage, uid)}/{number}")
                self.assertEqual((file.read_text(), file.stat().st_uid), (f"{number}\n", uid))

    def check_report(self, is_recovered=True):
        report = self.request(action="report")
        mounted = {"/", *self.mounts.values()} & set(self.sh("findmnt -rno TARGET").split())
        self.assertEqual(set(report["mounts"]), mounted)
        if is_recovered:
            self.assertEqual((report["problems"], len(mounted)), ([], 1 + len(self.mounts)))
            used = int(self.sh("df -B1 --output=used /data").split()[1])
            self.assertAlmostEqual(report["mounts"]["/data"]["used"], used, delta=1 << 20)

    def write_files(self):
        """The user also copies their managed keys into their home, as ssh-copy-id would."""
        name, user = self.random.choice(list(self.users.items()))
        commands = [f"umask 77; mkdir -p .ssh; cat /etc/ssh/csis-keys/{name} >>.ssh/authorized_keys"]
        for storage in sorted({"homes", *self.mounts}):
            number = next(self.numbers)
            self.files[storage, number] = user["uid"]
            commands.append(f"echo {number} >{self.directory(storage, user['uid'])}/{number}")
        self.output(name, " && ".join(commands), user["keys"][0])


FIRST = int(os.environ.get("CSIS_FIRST_SEED", 0))
for seed in range(FIRST, FIRST + int(os.environ.get("CSIS_SEEDS", 2))):
    setattr(Seeded, f"test_seed_{seed}", lambda self, seed=seed: self.play(seed))

main_with_root()
