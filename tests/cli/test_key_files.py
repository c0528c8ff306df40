# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`init` and `add user` read the same key files in the same way."""

import base64
import hashlib
import struct
import textwrap
import unittest

import yaml
from support import ProjectTest
from terminal import on_terminal
from test_add_users import FILE, key_of


def encoded_rsa(bits: int) -> str:
    fields = (b"ssh-rsa", b"\x01\x00\x01", b"\x00\xc1" + hashlib.shake_128(b"modulus").digest(bits // 8 - 1))
    return base64.b64encode(b"".join(struct.pack(">I", len(one)) + one for one in fields)).decode()


ENCODED = encoded_rsa(3072)
RSA, ONE, TWO = f"ssh-rsa {ENCODED}", key_of("one"), key_of("two")
PUTTY = "\r\n".join(
    ["---- BEGIN SSH2 PUBLIC KEY ----", 'Comment: "a long \\', 'one"', *textwrap.wrap(ENCODED, 64), "---- END SSH2 PUBLIC KEY ----", ""]
)
READABLE = {
    "PuTTY": (PUTTY.encode(), [RSA]),
    "PuTTY on one line": (PUTTY.replace("\r\n", " ").encode(), [RSA]),
    "the shortest RSA key": (f"ssh-rsa {encoded_rsa(1024)}".encode(), [f"ssh-rsa {encoded_rsa(1024)}"]),
    "UTF-16": (f"{ONE} stud1@pc\r\n".encode("utf-16"), [ONE]),
    "wrapped": ("\n".join(textwrap.wrap(f"{RSA} stud1@pc", 80)).encode(), [RSA]),
    "wrapped near its end": (f"{ONE[:76]}\n{ONE[76:]} stud1@pc".encode(), [ONE]),
    "comments": (f"# laptop\n{ONE}\n\n# lost: {RSA}\n{TWO} desk\n".encode(), [ONE, TWO]),
}
REJECTED = {
    RSA[:300]: "cut off",
    f"{ONE[:-5]} stud1": "cut off",
    f"{ONE}\n{TWO[:40]}": "cut off",
    PUTTY[:300]: "cut off",
    f'from="10.0.0.0/8",command="echo hi" {ONE}': "has options",
    f"restrict {ONE}": "has options",
    f"host.example.org {ONE}": "other text before",
    f"ssh-rsa {encoded_rsa(768)}": "only 768 bits",
    "ssh-ed25519-cert-v01@openssh.com AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9wZW5zc2guY29t": "SSH certificate",
    "ssh-dss AAAAB3NzaC1kc3M=": "DSA key",
    f"PuTTY-User-Key-File-3: ssh-rsa\nPublic-Lines: 1\n{ENCODED}\nPrivate-Lines: 1\nAAAAsecret\n": "private key",
    "# nothing yet\n": "not an SSH public key",
}


class KeyFiles(ProjectTest):
    def setUp(self):
        super().setUp()
        self.project = self.home
        self.key = self.home / "id.pub"

    def users(self, folder="."):
        return {user["name"]: user.get("public_keys") for user in yaml.safe_load(self.read(f"{folder}/{FILE}"))["users"]}

    def init(self, folder, *options, code=0):
        return self.cli("init", folder, "--from", "minimal", *options, code=code).text

    def test_files_that_are_read(self):
        for number, (name, (contents, keys)) in enumerate(READABLE.items()):
            with self.subTest(name):
                self.key.write_bytes(contents)
                self.init(f"p{number}", "--ssh-key", "id.pub")
                self.cli("--root-dir", f"p{number}", "add", "user", "stud1", "--ssh-key", "id.pub")
                self.assertEqual(self.users(f"p{number}"), {"owner": keys, "stud1": keys})

    def test_files_that_are_rejected(self):
        self.init("lab")
        for text, cause in REJECTED.items():
            with self.subTest(text):
                self.key.write_text(text)
                self.assertIn(cause, self.init("other", "--ssh-key", "id.pub", code=1))
                self.assertFalse((self.home / "other").exists())
                self.assertIn(cause, self.cli("--root-dir", "lab", "add", "user", "stud1", "--ssh-key", "id.pub", code=1).text)

    def test_keys_that_are_typed_into_the_project(self) -> None:
        self.init("lab", "--user", "stud1")
        project = self.read(f"lab/{FILE}")
        for key, cause, code in (
            (f"ssh-rsa {encoded_rsa(768)}", "only 768 bits", 0),
            ("ssh-rsa-cert-v01@openssh.com AAAAHHNzaC1yc2EtY2VydC12MDFAb3BlbnNzaC5jb20=", "SSH certificate", 1),
            (f"{ONE} laptop:", "Put the whole value in quotes", 1),
        ):
            self.write(f"lab/{FILE}", project.replace("public_keys: []", f"public_keys:\n      - {key}"))
            self.assertIn(cause, self.cli("--root-dir", "lab", "validate", code=code).text)

    def test_init_rejects_what_would_not_validate(self):
        for options, cause in (
            (["--user", "root"], "already exists on"),
            (["--user", "stud1@example.edu"], "A login name begins"),
            (["--region", "Frankfurt"], "Enter a region"),
        ):
            self.assertIn(cause, self.init("lab", *options, code=1))
            self.assertFalse((self.home / "lab").exists())

    def test_init_checks_each_answer_when_it_is_given(self):
        self.key.write_bytes(READABLE["UTF-16"][0])
        self.write("cut.pub", RSA[:300])
        directory, account = ["id.pub/lab", "lab"], ["quickstart", "", "", "US-East-2"]
        screen = on_terminal(self, "init", answers=[*directory, *account, "root", "stud1", "cut.pub", "id.pub"])
        self.assertRegex(screen, "(?s)not a directory.*already exists on.*cut off")
        self.assertEqual(self.users("lab"), {"stud1": [ONE]})
        self.assertIn("region: us-east-2", self.read(f"lab/{FILE}"))
        self.cli("--root-dir", "lab", "validate")


if __name__ == "__main__":
    unittest.main()
