# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`add user`, with simulated GitHub and GitLab sites on a loopback port."""

import hashlib
import http.server
import itertools
import json
import shutil
import socket
import subprocess
import threading
import unittest

import yaml
from support import PEOPLE, PROGRAM, ProjectTest, key_of

FILE = "csis.yaml"


def implied_uid(name):
    return 20000 + int.from_bytes(hashlib.sha256(name.encode()).digest()[:4]) % 40000


class Site(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.requests.append(self.path)
        site, name = self.path.removesuffix(".keys").split("/")[1:]
        home = f"http://127.0.0.1:{self.server.server_port}/{site}"
        comment = " A Person (gitlab.com)" if site == "gitlab" else ""
        status, headers, body = {
            "unknown": (302, {"Location": f"{home}/users/sign_in"}, "") if site == "gitlab" else (404, {}, "Not Found"),
            "former": (302, {"Location": f"{home}/other.keys"}, ""),
            "Capital": (302, {"Location": f"{home}/capital.keys"}, ""),
            "keyless": (200, {}, ""),
            "dsa": (200, {}, "ssh-dss AAAAB3NzaC1kc3M=\n"),
            "limited": (429, {"Retry-After": "60"}, "Too many requests"),
            "portal": (200, {}, "<html>Sign in to the campus network</html>"),
            "broken": (502, {}, ""),
            "two": (200, {}, f"{key_of('1')}\n{key_of('2')}\n"),
        }.get(name, (200, {}, f"{key_of(name)}{comment}\n"))
        self.send_response(status)
        for header in (headers | {"Content-Length": len(body)}).items():
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


class ClassProject(ProjectTest):
    def setUp(self):
        super().setUp()
        self.site = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Site))
        self.site.requests = []
        threading.Thread(target=self.site.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(self.site.shutdown)
        self.env |= {f"CSIS_{name.upper()}_URL": f"http://127.0.0.1:{self.site.server_port}/{name}" for name in ("github", "gitlab")}
        self.cli("init", str(self.home / "class"), "--from", "class")
        self.separate, self.project = self.project, self.home / "class"
        self.original = self.read(FILE)

    def added(self):
        return {user.pop("name"): user for user in yaml.safe_load(self.read(FILE))["users"][1:]}

    def add_list(self, text, *options, code=0):
        (self.home / "list.csv").write_bytes(text if isinstance(text, bytes) else text.encode())
        return self.cli("add", "user", "--from", str(self.home / "list.csv"), *options, code=code).text


class AddUsers(ClassProject):
    def test_one_user_from_every_source(self):
        (self.home / "id.pub").write_text(f"{key_of('file')} someone@example.org\n")
        sources = ["--key", key_of("pasted"), "--ssh-key", str(self.home / "id.pub"), "--github", "two", "--gitlab", "Capital"]
        text = self.cli("add", "user", "ta", "--admin", *sources).text
        keys = [key_of(name) for name in ("pasted", "file", "1", "2", "capital")]
        self.assertEqual(self.added(), {"ta": {"admin": True, "public_keys": keys}})
        self.assertTrue(self.read(FILE).startswith(self.original))
        self.assertEqual(text.count(" SHA256:"), 5)
        self.assertRegex(text, r"ta \(administrator\): ssh-ed25519 SHA256:\S+ \(GitHub two\)")

        self.cli("add", "user", "--github", "https://github.com/Octo-Cat")
        self.assertIn("octo-cat", self.added())
        self.site.requests.clear()
        self.cli("run", "storage", "instance-image", "--no-apply", "--no-tool")
        self.assertEqual(self.site.requests, [])

    @unittest.skipUnless(shutil.which("ssh-keygen"), "ssh-keygen is not installed")
    def test_the_fingerprint_is_that_of_ssh_keygen(self):
        subprocess.run(["ssh-keygen", "-qt", "rsa", "-b", "2048", "-N", "", "-f", self.home / "id"], check=True)
        expected = subprocess.check_output(["ssh-keygen", "-lf", self.home / "id.pub"], text=True).split()[1]
        self.assertIn(expected, self.cli("add", "user", "s1", "--ssh-key", str(self.home / "id.pub"), "--dry-run").text)
        refused = self.cli("add", "user", "s1", "--ssh-key", str(self.home / "id"), code=1).text
        self.assertIn("private key", refused)
        self.assertNotIn((self.home / "id").read_text().splitlines()[1], refused)
        self.assertEqual(self.read(FILE), self.original)

    def test_a_class_as_spreadsheets_save_it(self):
        rows = [["#", "Name", "User name", "GitHub", "SSH public key", "Admin"]]
        for number in range(1, 26):
            login = f"s{number:02}"
            source = [login, ""] if number % 2 else ["", f'"{key_of(login)} a ""comment"", with; separators"']
            rows.append([str(number), f'"Schüler, {number}"', login, *source, "TRUE" if number == 1 else "FALSE"])
        rows.append([""] * 6)
        expected = {f"s{number:02}": {"public_keys": [key_of(f"s{number:02}")]} for number in range(1, 26)}
        expected["s01"]["admin"] = True
        for separator, end, encoding in (
            (",", "\r\n", "utf-8-sig"),
            (";", "\r\n", "utf-32"),
            ("\t", "\r\n", "utf-16"),
            (",", "\r", "utf-8"),
        ):
            with self.subTest(encoding):
                self.write(FILE, self.original)
                text = self.add_list("".join(separator.join(row) + end for row in rows).encode(encoding))
                self.assertEqual(self.added(), expected)
                self.assertEqual(text.count(" SHA256:"), 25)
                self.assertIn("These columns are not used: #, Name.", text)
        self.cli("validate")

        late = "".join(",".join(row) + "\n" for row in [*rows, ["26", "", "late", "late"]])
        self.assertIn("26 rows: 1 new, 25 already there.", self.add_list(late))
        self.assertEqual(list(self.added()), [*expected, "late"])

    def test_a_pasted_list(self):
        text = f"# section A\ns1 {key_of('s1')} me at home\ns2 gitlab:x admin\n\ngithub:s3\ns4, https://github.com/s4.keys\ns5\n"
        done = subprocess.run(
            [PROGRAM, "add", "user", "--from", "-", "--json"],
            input=text,
            cwd=self.project,
            env=self.env,
            capture_output=True,
            text=True,
            check=True,
        )
        self.assertIn("s5 has no SSH key", json.loads(done.stdout)["text"])
        expected = {name: {"public_keys": [key_of(name)]} for name in ("s1", "s3", "s4")}
        self.assertEqual(self.added(), expected | {"s2": {"admin": True, "public_keys": [key_of("x")]}, "s5": {}})

    def test_a_bad_row_is_named_and_nobody_is_added(self):
        for row, message in {
            "s2,,unknown": "Row 3 (s2): GitHub has no user named unknown",
            "s2,gitlab:unknown": "Row 3 (s2): GitLab has no user named unknown",
            "s2,gitlab:former": "GitLab has no user named former",
            "s2,,keyless": "Row 3 (s2): keyless has no usable SSH key on GitHub",
            "s2,,dsa": "dsa has no usable SSH key",
            "s2,,limited": "too many requests. Try again in 60 seconds",
            "s2,,portal": "a web page instead of keys",
            "s2,,broken": "the error 502",
            "s2,,../x": "Row 3 (s2): This is not a user name on GitHub",
            f"s2,{key_of('s2')[:-4]}": "Row 3 (s2): This key is cut off",
            "s2,-----BEGIN OPENSSH " + "PRIVATE KEY-----": "Line 3 has a private key",
            "s2,,,perhaps": "Row 3 (s2): Write yes or no",
            "s2,,,,more": "more cells than the header",
            "S1,,x": "Row 3 (s1): Row 2 has the same login name",
            "owner,,x": "Row 3 (owner): The project has a user owner",
            "Two Words,,x": "Row 3: A login name begins",
            "{{x}},,x": "Row 3: A login name begins",
            f",{key_of('s2')}": "Row 3: The login name is missing",
            "root,,x": "Row 3 (root): ",
            's2,"open': "Row 3: A quotation mark is not closed",
        }.items():
            with self.subTest(row):
                text = self.add_list(f"login,key,github,admin\ns1,,s1\n{row}\n", code=1)
                self.assertIn(message, text)
                self.assertIn("Nobody was added", text)
                self.assertEqual(self.read(FILE), self.original)

    def test_a_site_that_fails_is_asked_once(self):
        people = "github:limited\n" + "".join(f"github:s{number}\n" for number in range(9))
        self.assertEqual(self.add_list(people, code=1).count("too many requests"), 1)
        self.assertEqual(len(self.site.requests), 1)
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.env["CSIS_GITHUB_URL"] = f"http://127.0.0.1:{closed.getsockname()[1]}"
            self.assertEqual(self.add_list(people, code=1).count("GitHub cannot be reached"), 1)
        self.env["CSIS_GITHUB_URL"] = f"http://localhost:{self.site.server_port}/github"
        self.assertIn("https://", self.add_list(people, code=1))
        self.assertEqual(self.read(FILE), self.original)

    def test_files_that_are_no_list(self):
        for text, message in (
            (b"PK\x03\x04\x00\x00", "CSV UTF-8"),
            ("x" * 1100000, "larger than 1 MiB"),
            ("".join(f"s{number}\n" for number in range(501)), "500 people"),
            ("login,key\n", "no people"),
            ("stud1 hub-one\n", "Other columns need a header row"),
        ):
            self.assertIn(message, self.add_list(text, code=1))
        self.assertIn("missing.csv", self.cli("add", "user", "--from", "missing.csv", code=1).text)
        self.cli("add", "user", code=2)
        self.cli("add", "user", "s1", "--from", "list.csv", code=2)

    def test_two_names_that_imply_the_same_uid(self):
        seen = {}
        second = next(name for name in map("s{}".format, itertools.count()) if seen.setdefault(implied_uid(name), name) != name)
        self.add_list(f"{seen[implied_uid(second)]}\n{second}\n")
        self.assertEqual([user.get("uid") for user in self.added().values()], [None, implied_uid(second) + 1])

    def test_separate_files(self):
        self.project = self.separate
        self.assertIn("no group named other", self.add_list("github:s1\n", "--group", "other", code=1))
        self.assertIn("to the group research", self.add_list("login,github,admin,first name\ns1,s1,,Given\ns2,s2,yes\n"))
        people = yaml.safe_load(self.read(PEOPLE))
        (group,) = [one for one in people["groups"] if one["name"] == "research"]
        self.assertEqual((group["members"][-1], group["admins"][-1], people["users"][-2]["first_name"]), ("s1", "s2", "Given"))
        self.assertEqual(len({user["uid"] for user in people["users"]}), len(people["users"]))


if __name__ == "__main__":
    unittest.main()
