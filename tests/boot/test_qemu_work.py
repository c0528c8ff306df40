# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Ordinary work on the QEMU guest, with real systemd, apt, Docker and Jupyter, and an upgrade from version 0.4."""

import json
import os
import re
import subprocess
import time

from guest import main_with_guest
from support import EMULATOR, KEY, SOURCE
from workstation import FILE, MINUTE, Workstation

# A browser sends its cells through the server. This client reaches the same kernel directly, and the server sees its replies.
NOTEBOOK = """
import glob, json, time, urllib.request
from jupyter_client import BlockingKernelClient
while not glob.glob(".local/share/jupyter/runtime/jpserver-*.json"):
    time.sleep(2)
time.sleep(10)
kernel = json.load(urllib.request.urlopen("http://127.0.0.1:8888/api/kernels?token=t", b"{}"))
client = BlockingKernelClient(connection_file=f".local/share/jupyter/runtime/kernel-{kernel['id']}.json")
client.load_connection_file()
while not glob.glob("finished"):
    client.execute("1", store_history=False, reply=True)
    open("/dev/shm/working", "w")
    time.sleep(25)
"""
SERVICE = "[Service]\nWorkingDirectory=/home\nExecStart=/bin/sleep infinity\n"


class Work(Workstation):
    def test_a_member_works(self):
        userdata = "sleep 20; apt-get update; apt-get install -y tree; test ! -e /run/csis/updated; cat /proc/self/cgroup >/unit"
        self.edit(FILE, "packages: [tree], storages: [shared]", f"docker: true, updates: security, idle_stop: 30d, userdata: '{userdata}'")
        self.edit(FILE, "users: [bob]", "users: [bob, carol]")
        self.apply("--no-wait")
        self.write("holder.service", SERVICE)
        holder = "cd /etc/systemd/system\nwrite holder.service holder.service\ncd multi-user.target.wants\nsymlink holder.service ../holder.service\n"
        self.launch(image=holder + "cd /home\nmkdir image\n", confirms=False)
        self.assertIn("stops after 43200", self.output("bob", "csis-hold"))  # before any command
        self.assertNotIn("Pending", self.apply())
        self.assertEqual(self.output("csisadmin", "sudo readlink /proc/$(systemctl show -P MainPID holder)/cwd"), "/home")
        self.assertRegex(self.output("bob", "cat /unit; tree --version"), "csis-reconcile.service\ntree v")
        self.wait_for(lambda: '"time"' in self.output("bob", "cat /var/lib/csis/updates.json || :"), 900)
        container = "tar -cC /usr/bin busybox | docker import - tiny >/dev/null && docker run --rm tiny /busybox echo inside"
        self.assertEqual(self.output("bob", container), "inside")
        self.revoke_on_a_full_disk()
        self.use_a_notebook()

    def revoke_on_a_full_disk(self):
        """The agent is down, as it would be, so the instance has to fetch the revocation itself."""
        self.output("carol", "true")
        self.output("csisadmin", "sudo sh -c 'fallocate -l 9G /full; cat /dev/zero >/fuller'; :")
        self.edit(FILE, "[bob, carol]", "[bob]")
        self.is_reachable, self.env["CSIS_REPORT_WAIT"] = False, "0"
        self.apply(code=1)
        self.wait_for(lambda: "Permission denied" in self.ssh("carol", "true").stderr, 300)
        self.is_reachable = True
        del self.env["CSIS_REPORT_WAIT"]
        self.assertIn("the root volume is full", self.apply())
        self.output("csisadmin", "sudo rm /full /fuller; sudo systemctl stop docker containerd")

    def use_a_notebook(self):
        self.ssh("bob", "cat >notebook.py", NOTEBOOK)
        self.output("bob", "setsid jupyter-server --IdentityProvider.token=t >/dev/null 2>&1 & setsid python3 notebook.py >log 2>&1 &")
        self.output("bob", "timeout 600 sh -c 'until [ -e /dev/shm/working ]; do sleep 5; done' || { cat log >&2; false; }")
        self.edit(FILE, "idle_stop: 30d", "idle_stop: 10m")
        self.apply()
        seen = self.output("bob", f"for i in $(seq 16); do sleep {MINUTE}; cat /run/csis-idle/status; done")
        self.assertIn('"busy": "notebook"', seen)
        self.assertLess(max(map(int, re.findall(r'"idle": (\d+)', seen))), 5)
        self.output("bob", "touch finished")
        self.assertEqual(self.guest.wait(60 * MINUTE), 0)  # a server without work keeps nothing running


class Watched(Workstation):
    def status(self, *words):
        return json.loads(self.cli("status", "--json", *words).stdout)["instances"][0]

    def test_the_report_names_a_login_and_watching_keeps_nothing_running(self):
        self.edit(FILE, "packages: [tree], storages: [shared]", "idle_stop: 30d")
        self.apply("--no-wait")
        self.launch()
        # The simulated agent logs in as csisadmin.
        self.assertEqual(self.status("--logins")["logins"], ["csisadmin"])
        with subprocess.Popen(self.ssh_command("bob", "echo in; cat"), stdin=subprocess.PIPE, stdout=subprocess.PIPE) as session:
            self.assertEqual(session.stdout.readline(), b"in\n")
            self.assertEqual(self.status("--logins")["logins"], ["bob", "csisadmin"])
            self.cli("verify", "instance", "analysis")
        self.output("csisadmin", "sudo systemctl start --wait csis-homes")
        time.sleep(60 + MINUTE)  # the watch records logins once in a real minute
        bob = next(one for one in json.loads(self.cli("access", "--people", "--json").stdout)["people"] if one["user"] == "bob")
        self.assertTrue(bob["last_login"] and bob["home_bytes"], bob)
        self.assertNotIn("logins", "".join(path.read_text() for path in (self.project / "meta-state").glob("*.yaml")))

        self.edit(FILE, "idle_stop: 30d", "idle_stop: 10m")
        self.apply()
        # These are the commands of an open Overview: one question when it opens, and then only its regular refresh.
        self.assertEqual(self.status("--logins")["report"]["idle"]["minutes"], 10)
        questions, deadline = self.commands, time.monotonic() + 60 * MINUTE
        while self.guest.poll() is None and time.monotonic() < deadline:
            self.cli("status", "--all", "--billed", "--quick", "--json")
            self.cli("cost", "--json", "--so-far")
            time.sleep(2 * MINUTE)
        self.assertEqual((self.guest.poll(), self.commands), (0, questions))
        self.assertIn("csis-idle-stop", self.console())


class Upgrade(Workstation):
    def test_an_instance_of_version_0_4_is_upgraded_in_place(self):
        self.edit(FILE, "packages: [tree], storages: [shared]", "packages: []")
        self.apply("--no-wait")
        script = (SOURCE / "tests/data/format4/user-data-analysis.sh.tftpl").read_text()
        script = script.replace('${ebs["analysis-home"].volume_id}', self.volumes()["analysis-home"]["VolumeId"])
        self.launch(
            script.replace("${group_gid}", "5001").replace(KEY, self.read("key.pub").strip()),
            image="cd /home\nmkdir image\n",
            confirms=False,
        )
        self.output("csisadmin", "sudo sh -c '! grep -q reconcile_accounts /usr/local/sbin/csis-reconcile'")
        self.output("bob", "echo mine >file")
        self.edit(FILE, "users: [bob], packages: []", "users: [carol], packages: [tree], idle_stop: 1d, limits: {home: 100 MiB}")
        printed = self.apply()
        self.assertNotRegex(printed, "Pending|before-mount")
        self.assertIn("Permission denied", self.ssh("bob", "true").stderr)
        self.output("csisadmin", "sync")
        self.power_off()
        self.boot("Reached target.*multi-user")
        time.sleep(MINUTE)
        self.assertRegex(self.output("carol", "tree --version; csis-hold"), "^tree v.*\nThis instance stops after 1440")
        self.assertEqual(self.output("csisadmin", "sudo cat ~bob/file"), "mine")


main_with_guest(emulator=EMULATOR, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
