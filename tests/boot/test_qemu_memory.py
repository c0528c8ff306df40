# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A user's program exhausts the 1 GiB of the QEMU guest, whose `image` is an AMI ID.

The guest has neither logind nor the SSM agent. `systemd-run` simulates a session's scope, and a shell of sshd simulates one of the agent.
"""

import calendar
import concurrent.futures
import json
import os
import time

from guest import main_with_guest
from support import EMULATOR
from workstation import FILE, MINUTE, Workstation

# It grows in ever smaller steps and keeps reading files, which is what makes a system without swap thrash.
HOG = """
import glob, mmap, os, re, sys
def available():
    return int(re.search(r"MemAvailable: +(\\d+)", open("/proc/meminfo").read())[1]) >> 10
held, files = [], [mmap.mmap(os.open(path, os.O_RDONLY), 0, prot=mmap.PROT_READ) for path in glob.glob("/srv/apt/*.deb")]
total = 0
while total < int(sys.argv[1]):
    step = 16 if available() > 64 else 1
    held.append(bytearray(b"x") * (step << 20))
    total += step
    print(total, available(), flush=True)
    if step == 1:
        sum(one[index] for one in files for index in range(0, min(len(one), 1 << 20), 4096))
"""
AS_BOB = "sudo systemd-run --quiet --scope --slice user.slice --uid bob python3 /tmp/hog.py"
SERVICES = "ssh csis-idle systemd-journald"


class Memory(Workstation):
    def process_ids(self):
        return self.output("bob", f"systemctl show --value -p MainPID {SERVICES}").split()

    def test_the_program_ends_and_the_instance_goes_on(self):
        ami = self.ec2.register_image(Name="own")["ImageId"]
        self.edit(FILE, "image: debian-13", f"image: {ami}, updates: security")
        self.apply("--no-wait")
        self.launch()
        self.assertIn("/usr/bin/unattended-upgrade", self.output("bob", "which unattended-upgrade; findmnt /mnt/shared"))
        self.assertEqual(
            self.output("bob", "cat /sys/fs/cgroup/system.slice/{,ssh.service/}memory.min").split(), [str(160 << 20), str(24 << 20)]
        )
        self.ssh("bob", "cat >/tmp/hog.py", HOG)
        services = self.process_ids()

        # A job gets nearly all that Linux calls available.
        available = int(self.output("bob", "awk '/MemAvailable/ {print int($2 / 1024)}' /proc/meminfo"))
        self.output("csisadmin", f"{AS_BOB} {available - 64}")
        self.assertNotIn("memory", self.report())

        with concurrent.futures.ThreadPoolExecutor() as pool:
            hog, logins = pool.submit(self.ssh, "csisadmin", f"{AS_BOB} 9999; echo ended with $?"), []
            deadline = time.monotonic() + 900
            while not hog.done() and time.monotonic() < deadline:
                start = time.monotonic()
                self.assertEqual(self.output("csisadmin", "echo inside"), "inside")
                logins.append(round(time.monotonic() - start))
            if not hog.done():
                self.guest.kill()
        *steps, end = hog.result().stdout.splitlines()
        print(f"{available} MiB were available, the program got {steps[-1].split()[0]}, and logins took {logins} s", flush=True)
        self.assertEqual((end, self.process_ids()), ("ended with 137", services))

        in_service = self.output("bob", "python3 -c 'x = [bytearray(b\"x\") * 2**24 for _ in range(999)]'; echo ended with $?")
        self.assertEqual((in_service, self.process_ids()), ("ended with 137", services))

        memory = self.report()["memory"]
        self.assertEqual(memory["program"], "python3")
        self.assertLess(abs(time.time() - calendar.timegm(time.strptime(memory["time"], "%Y-%m-%dT%H:%M:%SZ"))), 900)
        self.assertRegex(self.cli("status", "--logins").stdout, "analysis ran out of memory .* Set `machine_type: t3.small`")
        self.edit(FILE, "users: [bob]", "users: [carol]")
        self.assertNotIn("Pending", self.apply())
        self.assertIn("Permission denied", self.ssh("bob", "true").stderr)

        time.sleep(2 * MINUTE)
        self.output("csisadmin", "sync")
        self.power_off()
        self.boot("Reached target.*multi-user")
        self.assertEqual(self.report()["memory"], memory)

    def report(self):
        return json.loads(self.cli("status", "--json", "--logins").stdout)["instances"][0]["report"]


main_with_guest(emulator=EMULATOR, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
