# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Installing OpenTofu from a release server on loopback, and finding the program behind a shim."""

import functools
import hashlib
import http.server
import os
import re
import shutil
import subprocess
import tarfile
import tempfile
import threading
import unittest
from pathlib import Path

PACKAGING = Path(__file__).resolve().parents[2] / "packaging"
VERSION = re.search(r"CSIS_OPENTOFU_VERSION=(.*)", (PACKAGING / "lib/opentofu.sh").read_text())[1]
UTILITIES = "bash awk basename curl cut dirname flock gzip ln mkdir mv realpath rm sed sha256sum sort tail tar uname"


def script(path, body):
    path.parent.mkdir(exist_ok=True)
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)
    return path


class InstallOpenTofu(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="csis tofu ")))
        self.release = self.home / f"v{VERSION}"
        program = script(self.release / "tofu", "echo from the release")
        self.archives = [self.release / f"tofu_{VERSION}_linux_{cpu}.tar.gz" for cpu in ("amd64", "arm64")]
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=self.home)
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        self.addCleanup(server.shutdown)
        (self.home / "bin").mkdir()
        for name in UTILITIES.split():
            (self.home / "bin" / name).symlink_to(shutil.which(name))
        url = f"http://127.0.0.1:{server.server_port}"
        self.environment = {"HOME": str(self.home), "PATH": str(self.home / "bin"), "CSIS_OPENTOFU_RELEASES": url}
        self.publish(program)

    def publish(self, program):
        """Serves the program with a matching checksum file, and trusts that checksum."""
        with tarfile.open(self.archives[0], "w:gz", compresslevel=1) as archive:
            archive.add(program, "tofu")
        shutil.copy(*self.archives)
        checksum = self.environment["CSIS_OPENTOFU_SHA256"] = hashlib.sha256(self.archives[0].read_bytes()).hexdigest()
        (self.release / f"tofu_{VERSION}_SHA256SUMS").write_text("".join(f"{checksum}  {path.name}\n" for path in self.archives))

    def install(self):
        return subprocess.run([PACKAGING / "install-tool", "opentofu"], env=self.environment, capture_output=True, text=True)

    def assert_installs(self, output):
        done = self.install()
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(subprocess.check_output([done.stdout.strip()], text=True).strip(), output)

    def assert_fails(self, message):
        done = self.install()
        self.assertEqual(done.returncode, 1)
        self.assertIn(message, done.stderr)
        self.assertEqual(list((self.home / ".cache").rglob("tofu*")), [])

    def test_downloads_once(self):
        self.assert_installs("from the release")
        shutil.rmtree(self.release)
        self.assert_installs("from the release")

    def test_rejects_a_changed_archive(self):
        for path in self.archives:
            path.write_bytes(path.read_bytes() + b"\0")
        self.assert_fails("checksum mismatch")

    @unittest.skipUnless(shutil.which("tofu"), "tofu is not on PATH")
    def test_another_build_needs_its_own_checksum(self):
        self.publish(os.path.realpath(shutil.which("tofu")))
        trusted = self.environment.pop("CSIS_OPENTOFU_SHA256")
        self.assert_fails("checksum mismatch")
        self.environment["CSIS_OPENTOFU_SHA256"] = trusted
        done = self.install()
        self.assertIn("replaces the checksum", done.stderr)
        self.assertIn("OpenTofu v", subprocess.check_output([done.stdout.strip(), "version"], text=True))

    def test_can_be_retried(self):
        moved = self.release.rename(self.home / "moved")
        self.assert_fails("404")
        moved.rename(self.release)
        self.assert_installs("from the release")

    def test_prefers_micromamba(self):
        script(self.home / "conda-tofu", "echo from conda-forge")
        body = 'while [ "$1" != --prefix ]; do shift; done; mkdir -p "$2/bin"; mv ~/conda-tofu "$2/bin/tofu"'
        script(self.home / "bin/micromamba", body)
        self.assert_installs("from conda-forge")

    def test_downloads_when_micromamba_fails(self):
        script(self.home / "bin/micromamba", "exit 1")
        self.assert_installs("from the release")

    @unittest.skipUnless(shutil.which("tofu"), "tofu is not on PATH")
    def test_private_root_gets_the_program_behind_a_shim(self):
        real = os.path.realpath(shutil.which("tofu"))
        (self.home / ".selected").write_text(real)
        shim = script(self.home / "shims/tofu", 'exec "$(cat .selected)" "$@"')
        command = 'source "$0/lib/setup.sh"; csis_plan_tools "$1" /usr/local/bin; printf "%s\\n" "${CSIS_MOUNTS[@]}"'
        environment = os.environ | {"PATH": f"{shim.parent}:{os.environ['PATH']}"}
        mounts = subprocess.check_output(["bash", "-euc", command, PACKAGING, self.home], env=environment, text=True)
        self.assertIn(f"ro\t{real}\t/usr/local/bin/tofu", mounts)


if __name__ == "__main__":
    unittest.main()
