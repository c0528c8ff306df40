# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""An instance without a kernel of its own: an overlay on make-root.sh's Debian, in new mount, PID and network namespaces.

Loop devices, XFS, useradd, sudo and sshd are real. systemd, nftables, cloud-init and the SSM agent are simulated, and a bind
mount simulates EFS. The root sees no device and no network but its own.
"""

import concurrent.futures
import fcntl
import json
import os
import pathlib
import re
import shutil
import socket
import stat
import struct
import subprocess
import tempfile
import time

from services import SimulatedServices, parameters_of
from support import INSTANCES, PEOPLE, STORAGES, main

BASE = os.environ.get("CSIS_GUEST_ROOT")
INIT = r"""
mount -t overlay -o "lowerdir=$1,upperdir=upper,workdir=work" overlay root
cd root
mount -t tmpfs -o mode=755 none dev
mount -t tmpfs -o mode=755 none run
cp -a /dev/null /dev/zero /dev/urandom /dev/random /dev/fd /dev/stdin /dev/stdout /dev/stderr dev
mkdir -p dev/shm dev/disk/by-id run/sshd efs old
mount -t proc proc proc
mount -t sysfs -o ro sysfs sys
mount --bind "$2" efs
pivot_root . old
umount -l /old
echo ready
while read -r _; do :; done
"""
# The unit runs only when it is asked for work. The tests make its retries themselves.
SYSTEMCTL = """echo "$*" >>/systemctl.log
case "$*" in
*reload-or*) [ ! -e /run/sshd.pid ] || kill -HUP $(cat /run/sshd.pid);;
is-active*) echo active;;
start*csis-reconcile) [ ! -e /run/csis/wanted ] || setsid -f flock -o /run/unit sh -c '[ ! -e /run/csis/wanted ] || csis-reconcile reconcile' >>/unit.log 2>&1;;
esac"""
PROGRAMS = {
    "systemctl": SYSTEMCTL,
    "nft": 'if [ "$1" = -f ]; then cp "$2" /run/nft; else cat /run/nft; fi',
    "mount.efs": 'exec mount --bind "/efs/${1%:/}" "$2"',
    "yum": '[ "$2" = install ] || exit 0; echo "$3" >>/yum.log; cp /bin/true "/usr/sbin/$3"',
} | dict.fromkeys(["hostnamectl", "amazon-ssm-agent", "mount.nfs4", "aws"], ":")
SSHD = "HostKey /etc/ssh/ssh_host_ed25519_key\nPerSourcePenalties no\nKexAlgorithms curve25519-sha256\n"
SSH = "ssh -F/dev/null -oBatchMode=yes -oStrictHostKeyChecking=no -oUserKnownHostsFile=/dev/null -oIdentityAgent=none "


class Throwaway(SimulatedServices):
    root_size = None  # of a root volume that a test can fill

    def setUp(self):
        super().setUp()
        self.disks, self.attached, self.parameters, self.init = {}, set(), {}, None
        self.users = {"bob": {"uid": 6002, "keys": ["a"]}}
        self.mounts, self.storages, self.settings, self.read_only = {}, {}, {}, set()
        (self.home / "efs").mkdir(0o755)
        self.outside = self.enterContext(concurrent.futures.ThreadPoolExecutor(1))
        self.outside.submit(int)  # starts its thread in this network namespace
        self.addCleanup(self.discard)

    def discard(self):
        self.power_off()
        for device in self.disks.values():
            subprocess.run(["losetup", "-d", device], check=False)

    def key(self, name):
        path = self.home / f"key-{name}"
        if not path.exists():
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "it's ${not} $(code)", "-f", path], check=True)
        return path.with_suffix(".pub").read_text().strip()

    def write_project(self):
        users = [
            {"name": name, "first_name": "A", "last_name": "B", "email": f"{name}@example.org"}
            | {"public_keys": [self.key(key) for key in user.get("keys", [])]}
            | {key: value for key, value in user.items() if key not in ("keys", "admin")}
            for name, user in self.users.items()
        ]
        admins = [name for name, user in self.users.items() if user.get("admin")]
        group = {"name": "research", "gid": 5002, "is_root": True, "members": list(self.users), "admins": admins}
        self.storages = dict.fromkeys(self.mounts, {}) | self.storages
        assert all("type" not in self.storages[name] for name in self.read_only), "the remount of a bind mount would reach the host"
        storages = [{"name": name, "groups": ["research"]} | more for name, more in self.storages.items()]
        mounts = [{"name": name, "mount_point": point, "read_only": name in self.read_only} for name, point in self.mounts.items()]
        instance = {"name": "analysis", "image": "workbench", "storages": mounts} | self.settings
        for file, value in {
            PEOPLE: {"groups": [group], "users": users},
            STORAGES: {"storages": storages},
            INSTANCES: {"instances": [instance]},
        }.items():
            self.write(file, json.dumps(value, indent=1, ensure_ascii=False))

    def declare(self):
        """Generates, publishes the declaration as the module does, and returns the launch script."""
        self.write_project()
        self.generate()
        module = self.read("generated/*/*/*/*-instance-analysis.tf").replace("$${", "${")
        module = re.sub(r"data\.\S+?storage_(\w+)\.(?!security)([^,\n]+)", lambda match: json.dumps(self.id_of(*match.groups())), module)
        entries = re.findall(r'(?m)^    (?:join\(" ", \[)?(".*")(?:\]\))?,$', module.partition("accounts = [")[2])
        self.publish("\n".join(" ".join(json.loads(f"[{entry}]")) for entry in entries), time.time())
        return self.render(self.read("generated/*/*/*/user-data-analysis.sh.tftpl"))

    def id_of(self, storage, attribute):
        return {"v": "vol-", "f": "fs-", "a": "fsap-"}[attribute[0]] + storage

    def render(self, template):
        template = re.sub(r'\$\{e[bf]s\["(\w+)"\]\.(\w+)\}', lambda match: self.id_of(*match.groups()), template)
        template = template.replace("${program}", self.packed_program("analysis"))
        return template.replace("${group_gid}", "5002").replace("$${", "${").replace("%%{", "%{")

    def publish(self, text, when):
        self.declaration = text
        self.parameters = parameters_of(text.encode(), when)

    def get_parameter(self, name):
        found = self.parameters.get(name.removeprefix("/csis/QuickstartSession/accounts/i-1/"))
        return (200, {"Parameter": found}) if found else super().get_parameter(name)

    def disk(self, name, size=320 << 20):
        if name not in self.disks:
            image = self.home / f"{name}.img"
            image.touch()
            os.truncate(image, size)
            self.disks[name] = subprocess.check_output(["losetup", "-fP", "--show", image], text=True).strip()
        return self.disks[name]

    def grow(self, name, size):
        os.truncate(self.home / f"{name}.img", size)
        subprocess.run(["losetup", "-c", self.disk(name)], check=True)

    def attach(self, name):
        self.attached.add(name)
        if self.storages.get(name, {}).get("type") == "shares":
            self.sh(f"[ -e /efs/fs-{name} ] || install -d -m 2770 -g 5002 /efs/fs-{name}")
            return None
        device = self.disk(name)
        for node in [pathlib.Path("/sys/class/block", device[5:]), *pathlib.Path("/sys/class/block").glob(device[5:] + "p*")]:
            self.path("/dev/" + node.name).unlink(missing_ok=True)
            os.mknod(self.path("/dev/" + node.name), stat.S_IFBLK | 0o600, os.makedev(*map(int, (node / "dev").read_text().split(":"))))
        self.sh(f"ln -sf {device} /dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_vol{name}")
        return device

    def path(self, name):
        return pathlib.Path(f"/proc/{self.pid}/root{name}")

    def new_root(self):
        self.power_off()
        self.root = pathlib.Path(tempfile.mkdtemp(dir=self.home))
        if self.root_size:
            subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={self.root_size}", "none", self.root], check=True)
            self.addCleanup(subprocess.run, ["umount", "-l", self.root], check=True)
        for name in ("upper", "work", "root"):
            (self.root / name).mkdir(0o755)
        for name, script in PROGRAMS.items():
            self.write(self.root / "upper/usr/sbin" / name, f"#!/bin/sh\n{script}\n")
            (self.root / "upper/usr/sbin" / name).chmod(0o755)
        self.write(self.root / "upper/etc/ssh/sshd_config.d/test.conf", SSHD)
        self.write(self.root / "upper/etc/hosts", f"127.0.0.1 localhost {socket.gethostname()}\n")
        self.power_on()

    def power_on(self):
        command = ["unshare", "-mpnuf", "--kill-child", "bash", "-ec", INIT, "init", BASE, self.home / "efs"]
        self.init = subprocess.Popen(command, cwd=self.root, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.assertEqual(self.init.stdout.readline(), b"ready\n")
        self.pid = int(subprocess.check_output(["pgrep", "-P", str(self.init.pid)]))
        with concurrent.futures.ThreadPoolExecutor(1) as thread:
            self.endpoint = thread.submit(self.serve_inside).result()
        for name in sorted(self.attached):
            self.attach(name)
        self.sh("/usr/sbin/sshd")

    def serve_inside(self):
        with open(f"/proc/{self.pid}/ns/net") as namespace:
            os.setns(namespace)
        with socket.socket() as probe:
            fcntl.ioctl(probe, 0x8914, struct.pack("16sH22x", b"lo", 1))  # SIOCSIFFLAGS, IFF_UP
        return self.serve(lambda *request: self.outside.submit(self.respond, *request).result())

    def power_off(self):
        """Kills every process at once."""
        if self.init:
            self.init.communicate()
            self.init = None

    def reboot(self, code=0):
        self.power_off()
        self.power_on()
        self.sh("csis-reconcile logins")
        self.sh("mount -a", code=None)
        return self.sh("csis-reconcile reconcile", code)

    def inside(self):
        variables = [f"{name}={self.endpoint}" for name in ("AWS_EC2_METADATA_SERVICE_ENDPOINT", "AWS_ENDPOINT_URL_SSM")]
        return [
            "nsenter",
            f"-t{self.pid}",
            "-m",
            "-p",
            "-n",
            "-u",
            "/usr/bin/env",
            "-i",
            "PATH=/usr/local/sbin:/usr/sbin:/usr/bin",
            "CSIS_MOUNT_WAIT=0",
            "CSIS_VPC_RESOLVER=127.0.0.1",
            *variables,
        ]

    def run_as_agent(self, script):
        return subprocess.run([*self.inside(), "sh"], input=script, capture_output=True, text=True, check=False)

    def sh(self, script, code=0):
        result = self.run_as_agent(script)
        if code is not None:
            self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return (result.stdout + result.stderr).strip()

    def launch(self, script=None, code=0, image=":", absent=()):
        """Starts a new instance with the storages of the last one. `image` prepares its root volume."""
        script = script or self.declare()
        self.attached = (self.attached | set(self.mounts)) - set(absent)
        self.new_root()
        self.sh(image)
        self.path("/user-data").write_text(script)
        return self.sh("bash /user-data", code)

    def update(self, code=0):
        self.declare()
        return self.sh("csis-reconcile", code)

    def ssh(self, user, command="true", key="a"):
        self.key(key)
        arguments = ["nsenter", f"-t{self.pid}", "-n", *SSH.split(), "-i", self.home / f"key-{key}", f"{user}@127.0.0.1", command]
        for _ in range(100):
            result = subprocess.run(arguments, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
            if not re.search("Connection (refused|reset)", result.stderr):  # sshd is reloading
                break
            time.sleep(0.1)
        return result

    def output(self, user, command, key="a"):
        result = self.ssh(user, command, key)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout.strip()

    def assert_locked_out(self, user, key="a"):
        self.assertRegex(self.ssh(user, key=key).stderr, "Permission denied \\(|expired")

    def deployed(self, *arguments, code):
        """Runs the CLI with a meta-state that has the IDs of the volumes."""
        volumes = [name for name in self.mounts if name in self.disks]
        storages = {name: {"id": f"vol-{name}", "parts": {"aws_ebs_volume.this": f"vol-{name}"}} for name in volumes}
        mounts = [{"storage": name, "type": "ebs" if name in volumes else "efs", "mount_point": self.mounts[name]} for name in self.mounts]
        self.write("meta-state/resources.yaml", json.dumps({"storages": storages}))
        self.write(
            "meta-state/launch-params.yaml",
            json.dumps({"instances": {"analysis": {"image": "workbench", "build": "ami-0a1b2c3d4e5f60031", "mounts": mounts}}}),
        )
        text = self.cli(*arguments, code=code).text
        shutil.rmtree(self.project / "meta-state")
        return text

    def verify(self, code=0):
        return self.deployed("verify", "instance", "analysis", "--timeout", "1", code=code)

    def unmount(self, storage, code=0):
        words = f"unmount storage --no-dry-run --workdir . --instance analysis --storage {storage} --mount-point".split()
        return self.deployed(*words, self.mounts[storage], code=code)

    def request(self, code=0, **fields):
        """Sends an update as an apply does. Returns the report or the error."""
        program = self.read("generated/*/*/*/reconciler.py")
        request = {
            "action": "update",
            "program": program,
            "declaration": self.declaration,
            "mounts": self.declaration,
            "launched": "",
            "attempt": 1,
        }
        request |= {"fetches": True, "grows_root": False, "time": time.time(), "deadline": time.time() + 300} | fields
        self.path("/run/request").write_text(json.dumps(request))
        text = self.sh("""python3 -Ic 'import json; REQUEST = json.load(open("/run/request")); exec(REQUEST["program"])'""", code)
        return text if code else json.loads(text.removeprefix("csis-report: "))


def main_with_root(**requirements):
    can_mount = os.access("/dev/loop-control", os.W_OK) and subprocess.run(["unshare", "-mn", "true"], check=False).returncode == 0
    main(loop_devices=can_mount, CSIS_GUEST_ROOT=BASE, **requirements)
