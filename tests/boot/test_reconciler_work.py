# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Slow work has one owner, and ordinary work on an instance works. Package managers and Docker are stand-ins."""

import concurrent.futures
import json
import os
import re
import socket

from throwaway import Throwaway, main_with_root

YUM = """case "$*" in
*repoquery*) [ "$4" = nothing ] || echo found;;
*install*) echo "$3 $(cat /etc/dnf/vars/releasever)" >>/order; while [ -e /slow ]; do sleep 0.1; done; cp /bin/dash "/bin/$3";;
*upgrade*) echo updates >>/order;;
esac"""
APT_GET = """case "$*" in
*install*) touch /tried; while [ -e /slow ]; do sleep 0.1; done; [ ! -e /offline ] && cp /bin/true "/bin/${4%s}";;
esac"""
SHOWPKG = r"""echo "Package: $2"; echo 'Versions: '
case $2 in
mentioned) printf '\nReverse Depends: \n  other,mentioned\nDependencies: \nProvides: \nReverse Provides: \n';;
virtual) printf '\nReverse Provides: \none 1 (= )\ntwo 2 (= )\n';;
esac"""


def stand_ins(**programs):
    return "".join(
        f"install /dev/stdin /usr/sbin/{name.replace('_', '-')} <<'END'\n#!/bin/sh\n{text}\nEND\n" for name, text in programs.items()
    )


AMAZON = stand_ins(yum=YUM, rpm='[ -e "/bin/$3" ] || echo no package', systemd_escape=":") + "echo platform:al2023 >>/etc/os-release\n"


class SlowWork(Throwaway):
    def test_packages_userdata_and_updates_run_in_that_order(self):
        self.edit("cfg/builders.yml", "type: debian", "type: amazon")
        self.settings = {"packages": ["tool"], "updates": "security", "idle_stop": "1h"}
        self.settings["userdata"] = "sleep 1; echo userdata $NEEDRESTART_SUSPEND >>/order"
        self.launch(image=AMAZON)
        self.assertIn("restart csis-idle.service", self.sh("cat /systemctl.log"))
        self.wait_for(lambda: "updates" in self.sh("cat /order"))
        self.assertEqual(self.sh("cat /order"), "tool latest\nuserdata 1\nupdates")

    def test_a_new_program_does_not_reload_systemd(self):
        self.launch()
        self.sh("echo >>/usr/local/sbin/csis-reconcile; : >/systemctl.log")
        self.request()
        self.assertEqual(re.findall(r"(?m)^(?:enable|daemon-reload) ?(\S*)", self.sh("cat /systemctl.log")), ["--no-reload"] * 2)

    def assert_first_update_succeeds(self):
        self.wait_for(self.path("/var/lib/csis/updates.json").exists)
        self.assertEqual(list(json.loads(self.sh("cat /var/lib/csis/updates.json"))), ["time"])

    def test_updates_that_are_turned_on_during_an_installation_wait_for_their_package(self):
        self.launch(image=stand_ins(apt_get=APT_GET, docker=":") + "groupadd -r docker; touch /slow")
        self.settings = {"docker": True}
        self.declare()
        self.request()
        self.wait_for(self.path("/tried").exists)
        self.settings["updates"] = "security"
        self.declare()
        self.request(attempt=2)
        self.sh("rm /slow")
        self.assert_first_update_succeeds()

    def test_updates_run_as_soon_as_a_second_attempt_installs_their_package(self):
        self.launch(image=stand_ins(apt_get=APT_GET) + "touch /offline")
        self.settings = {"updates": "security"}
        self.declare()
        self.wait_for(lambda: not self.request()["problems"][0].get("working"))
        self.assertEqual(self.request()["problems"][0]["name"], "unattended-upgrade")
        self.sh("rm /offline")
        self.request(attempt=2)
        self.assert_first_update_succeeds()

    def test_an_installation_outlives_the_command_and_holds_up_no_revocation(self):
        self.settings = {"updates": "none"}
        self.launch(image=AMAZON + "touch /slow")
        self.settings["packages"] = ["large", "nothing"]
        self.declare()
        self.assertTrue(self.request()["problems"][0]["working"])
        self.wait_for(self.path("/order").exists)
        self.request(action="revoke", grants=[["bob", "login"]])
        self.assert_locked_out("bob")
        self.sh("rm /slow")
        self.wait_for(lambda: not any(one["waiting"] for one in self.request()["problems"]))
        self.assertEqual([one["name"] for one in self.request()["problems"]], ["nothing"])
        self.assertEqual(self.sh("cat /order"), "large")
        self.assertTrue(self.request(attempt=2)["problems"][0]["working"])

    def test_a_name_without_a_candidate_fails_at_once(self):
        self.settings = {"packages": ["mentioned", "virtual"]}
        printed = self.launch(code=75, image=stand_ins(apt_get="echo lists", apt_cache=SHOWPKG))
        self.assertRegex(printed, "mentioned: the distribution has no such package\n.*choose from one, two")


class Accounts(Throwaway):
    def test_ssh_files_work_with_the_umask_of_efs(self):
        self.mounts, self.storages = {"shared": "/mnt/shared"}, {"shared": {"type": "shares"}}
        self.launch()
        key = " ".join(self.key("own").split()[:2])
        self.output("bob", f"mkdir -p .ssh; echo {key} >>.ssh/authorized_keys; echo 'User git' >>.ssh/config")
        self.assertIn("user git", self.output("bob", "ssh -G example", "own"))

    def test_subordinate_ids_follow_the_uid_and_the_rescue_account_needs_no_home_volume(self):
        self.mounts = {"homes": "/home"}
        self.launch(code=75, absent=["homes"])
        ranges = self.sh("grep -h ^bob: /etc/subuid /etc/subgid")
        self.assertIn("NOPASSWD: ALL", self.sh("runuser -u ssm-user touch ~ssm-user/file && sudo -l -U ssm-user"))
        self.users = {"al": {"uid": 6001}} | self.users
        self.launch()
        self.assertEqual(self.sh("grep -h ^bob: /etc/subuid /etc/subgid"), ranges)

    def test_the_shell_of_the_agent_has_its_home(self):
        self.mounts, self.storages = {"shared": "/home"}, {"shared": {"type": "shares"}}
        self.users["eve"] = {"uid": 6003, "keys": ["a"]}
        self.launch()
        shell = "runuser -u ssm-user -- env HOME=/home/ssm-user sh -ec 'cd; mkdir -p .aws; pwd -P'"
        self.assertEqual(self.sh(shell), "/var/lib/csis-home/ssm-user")
        self.sh("rm /home/ssm-user")
        self.output("eve", "mkdir /home/ssm-user")
        self.update()
        self.assertEqual(self.sh(shell), "/var/lib/csis-home/ssm-user")

    def test_no_member_can_rename_a_home_on_efs(self):
        self.mounts, self.storages = {"shared": "/home"}, {"shared": {"type": "shares"}}
        self.users["eve"] = {"uid": 6003, "keys": ["a"]}
        self.launch()
        self.assertIn("not permitted", self.ssh("eve", "mv /home/bob /home/old").stderr)
        self.sh("""chmod -t /home; sed -i 's/, "sticky": true//' /var/lib/csis/state.json""")  # as version 0.5 left it
        self.request()
        self.assertIn("not permitted", self.ssh("eve", "mv /home/bob /home/old").stderr)

    def test_a_key_for_the_user_of_the_image_does_not_survive_a_replacement(self):
        self.mounts, image = {"homes": "/home"}, "useradd -m -p '*' ec2-user"
        self.launch(image=image)
        self.assertEqual(self.request()["notices"], [])
        key = " ".join(self.key("a").split()[:2])
        self.sh(f"runuser -u ec2-user -- sh -c 'cd; umask 77; mkdir .ssh; echo {key} | tee .ssh/authorized_keys .ssh/authorized_keys2'")
        self.output("ec2-user", "touch kept")
        self.launch(image=image)
        self.assert_locked_out("ec2-user")
        self.sh("test -e ~ec2-user/kept")
        self.assertIn("may have been revoked", self.verify())

    def test_a_missing_shell_locks_nobody_out(self):
        self.users["bob"]["shell"] = "zsh"
        self.launch(image=AMAZON)
        self.assertEqual(self.output("bob", "echo $SHELL"), "/bin/bash")
        report = self.request()
        self.assertEqual(report["problems"], [])
        self.assertIn("user bob: /bin/zsh does not exist", " ".join(report["notices"]))
        self.settings = {"packages": ["zsh"], "updates": "none"}
        self.update()
        self.assertEqual(self.output("bob", "echo $SHELL"), "/bin/zsh")

    def test_docker_follows_the_users(self):
        self.settings, self.users["eve"] = {"docker": True, "updates": "none"}, {"uid": 6003, "keys": ["a"]}
        self.launch(image=AMAZON + stand_ins(docker=":", dockerd=":") + "groupadd -r docker; useradd -rG docker service")
        job = self.output("bob", "id -nG | grep -qw docker && { setsid sleep 300 >/dev/null 2>&1 & echo $!; }")
        del self.users["eve"]
        self.update()
        self.assertEqual(self.sh("getent group docker | cut -d: -f4"), "bob,csisadmin,service")
        self.settings = {}
        self.update()
        self.assertEqual(self.sh(f"getent group docker | cut -d: -f4; cat /proc/{job}/cmdline 2>/dev/null; :"), "service")


class Disks(Throwaway):
    def test_a_full_root_volume_does_not_block_a_revocation(self):
        self.root_size = "32m"
        for has_reserve in (True, False):
            self.users = {"bob": {"uid": 6002, "keys": ["a"]}, "eve": {"uid": 6003, "keys": ["a"]}}
            self.launch()
            self.sh(("" if has_reserve else "rm /var/lib/csis/reserve; ") + "cat /dev/zero >/full", 1)
            self.users = {"bob": {"uid": 6002, "keys": ["b"]}}
            self.declare()
            report = self.request()
            self.assertIn("the root volume is full", report["notices"][0])
            self.assertEqual("No space left" in str(report["problems"]), not has_reserve)
            self.assert_locked_out("eve")
            self.assert_locked_out("bob", "a")
            self.output("bob", "true", "b")

    def test_a_full_home_volume_keeps_no_revoked_key(self):
        self.mounts = {"homes": "/home"}
        self.launch()
        key = " ".join(self.key("a").split()[:2])
        self.output("bob", f"umask 77; mkdir .ssh; echo {key} >.ssh/authorized_keys; fallocate -l 200M big; cat /dev/zero >full; :")
        self.users["bob"]["keys"] = ["b"]
        self.update(None)
        self.assert_locked_out("bob", "a")

    def test_noise_that_looks_like_an_atari_partition_table_is_formatted(self):
        self.mounts = {"data": "/data"}
        self.launch(image="mv /usr/sbin/blkid /blkid\n" + stand_ins(blkid='/blkid "$@" || echo PTTYPE=atari'))
        self.output("bob", "touch /data/research/file")

    def test_efs_waits_for_its_helper_and_explains_a_timeout(self):
        self.edit("cfg/builders.yml", "type: debian", "type: amazon")
        self.edit("cfg/builders.yml", "preinstalled: [efs]", "preinstalled: []")
        self.mounts, self.storages = {"shared": "/mnt/shared"}, {"shared": {"type": "shares"}}
        self.launch(image=AMAZON)
        self.sh("umount /mnt/shared; mv /usr/sbin/mount.efs /helper; touch /slow")
        messages = [one["message"] for one in self.request()["problems"]]
        self.assertEqual(messages, ["it is being installed", "mount.efs is being installed"])
        self.sh(stand_ins(**{"mount.efs": "exit 124"}) + "rm /slow")  # the code of `timeout`
        self.assertRegex(self.request()["problems"][0]["message"], "did not answer in 60 seconds; its security group must allow port 2049")

    def test_efs_is_found_without_the_vpcs_own_dns(self):
        self.mounts, self.storages = {"shared": "/mnt/shared"}, {"shared": {"type": "shares"}}
        self.launch(code=75, absent=["shared"])

        def resolve(ready):
            with open(f"/proc/{self.pid}/ns/net") as namespace:
                os.setns(namespace)
            with socket.socket(type=socket.SOCK_DGRAM) as server:
                server.settimeout(60)
                server.bind(("127.0.0.1", 53))
                ready.set_result(True)
                question, client = server.recvfrom(512)
                server.sendto(question + bytes.fromhex("c00c 0001 0001 0000003c 0004 0a000007"), client)

        with concurrent.futures.ThreadPoolExecutor(1) as thread:
            thread.submit(resolve, ready := concurrent.futures.Future())
            ready.result(60)
            self.sh("csis-reconcile", 75)
        self.assertRegex(self.sh("getent hosts fs-shared.efs.us-east-2.amazonaws.com"), "^10.0.0.7 ")


class Idle(Throwaway):
    def minutes_until_stop(self, each_minute):
        """Runs the installed watch on a simulated clock, without the load of the computer that runs the test."""
        script = f"""
__name__ = "test"
exec(open("/usr/local/sbin/csis-reconcile").read())
machine_load = work_of_people = lambda *_: ""
watch = IdleWatch()
for minute in range(600):
    {each_minute}
    watch.check()
    if "poweroff" in read("/systemctl.log"):
        break
print(minute)"""
        return int(self.sh(f": >/systemctl.log; python3 - <<'END'{script}\nEND"))

    def test_each_doubtful_sign_of_work_counts_but_not_forever(self):
        self.mounts, self.settings = {"homes": "/home"}, {"idle_stop": "10m"}
        self.launch(image="touch /dev/disk/by-id/nvme-Amazon_EC2_NVMe_Instance_Storage_1")
        self.assertEqual(self.minutes_until_stop("pass"), 10)
        self.assertIn("erases the instance store", self.sh("cat /run/csis-idle/notice"))

        saver = "mkfifo ask done; while read n <ask; do echo saved >$n; echo >done; done"
        self.output("bob", f"setsid sh -c '{saver}' >/dev/null 2>&1 & sleep 0.5")
        save = 'os.system(f"cd ~bob; echo {minute} >ask; read line <done")'
        self.assertEqual(self.minutes_until_stop(save), 8 * 60 + 10)

        self.sh("cp /bin/sleep /bin/dnf; dnf 300 >/dev/null 2>&1 &")
        self.assertEqual(self.minutes_until_stop("pass"), 2 * 60 + 6)
        self.sh("killall dnf; touch /dev/nvidia0\n" + stand_ins(nvidia_smi="exit 18"))
        self.assertEqual(self.minutes_until_stop("pass"), 2 * 60 + 6)
        self.assertIn("cannot measure the GPU", json.dumps(self.request()["problems"]))

    def test_the_watch_is_no_load(self):
        """The kernel's counter is simulated: only the watch, its programs and `others` use the processor."""
        self.launch()
        script = """
__name__ = "test"
exec(open("/usr/local/sbin/csis-reconcile").read())
read_file, others = read, 0
read = lambda path: f"cpu {round(100 * sum(os.times()[:4])) + others} 0 0" if path == "/proc/stat" else read_file(path)
before = Sample()
run("python3", "-c", "import time\\nwhile time.process_time() < 0.3: pass")
while time.process_time() < 1:
    pass
for others in (0, 20):
    now = Sample()
    now.time, now.disk, now.network = before.time + 1, before.disk, before.network
    print(machine_load(before, now) or "idle")"""
        self.assertEqual(self.sh(f"python3 - <<'END'{script}\nEND").split(), ["idle", "cpu"])

    def warnings_during(self, first_minute, count):
        """What the terminals get, and the notice at the end, on a simulated clock."""
        script = f"""
__name__ = "test"
exec(open("/usr/local/sbin/csis-reconcile").read())
import calendar
write_to = lambda devices, text: print(text.strip(chr(7)))
warner, start = StopWarner(), calendar.timegm(time.strptime("{first_minute}", "%Y-%m-%d %H:%M"))
for minute in range({count}):
    warner.check(Declaration(State().text), start + 60 * minute + 20)
print("notice:", read("/run/csis-idle/stop-notice"))"""
        return self.sh(f"mkdir -p /run/csis-idle; python3 - <<'END'{script}\nEND").splitlines()

    def test_a_scheduled_stop_is_announced_twice_in_its_time_zone(self):
        night = {"start": "22:00", "stop": "00:05", "days": ["fri"]}
        self.settings = {"schedule": {"stop": "12:00", "days": ["mon"], "periods": [night], "time_zone": "US/Eastern"}}
        self.launch()
        self.assertIn("stops America/New_York 00:05@sat 12:00@mon", self.request()["upkeep"]["entries"])
        text = "This instance stops in {} minutes, at {} (America/New_York), by its schedule. Save your work."
        for day, clock in (("2027-01-11", "12:00"), ("2027-07-12", "12:00"), ("2027-01-16", "00:05")):
            self.assertEqual(self.warnings_during(day + " 00:00", 24 * 60), [text.format(15, clock), text.format(2, clock), "notice:"])
        self.assertEqual(self.warnings_during("2027-01-12 00:00", 24 * 60), ["notice:"])
        self.assertEqual(self.warnings_during("2027-07-12 15:50", 3), [text.format(10, "12:00"), "notice: " + text.format(8, "12:00")])

        self.sh("rm /usr/share/zoneinfo/America/New_York")
        self.assertIn("add tzdata to `packages`", json.dumps(self.request()["problems"]))


main_with_root()
