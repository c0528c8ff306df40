# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""An instance whose SSH port is open accepts no password, and no key before its accounts are current."""

import subprocess

from throwaway import SSH, Throwaway, main_with_root

OPEN = {"ssh_from": ["192.0.2.0/24"], "internet": True, "updates": "none"}
PASSWORDS_ON = "echo 'PasswordAuthentication yes' >/etc/ssh/sshd_config.d/00-aaa.conf"


class OpenPort(Throwaway):
    def accepts_password(self, user="bob"):
        self.sh(f"echo {user}:secret | chpasswd")
        self.program("askpass", "echo secret")
        self.ssh(user)  # waits for a reload
        ssh = SSH.replace("-oBatchMode=yes", "-oPubkeyAuthentication=no -oNumberOfPasswordPrompts=1").split()
        environment = self.env | {"SSH_ASKPASS": str(self.home / "bin/askpass"), "SSH_ASKPASS_REQUIRE": "force"}
        command = ["nsenter", f"-t{self.pid}", "-n", *ssh, f"{user}@127.0.0.1", "true"]
        return subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, check=False).returncode == 0

    def test_passwords_are_off_before_the_port_opens(self):
        self.launch(image=PASSWORDS_ON + "; kill -HUP $(cat /run/sshd.pid)")
        self.assertTrue(self.accepts_password())
        upkeep = self.request(action="secure")["upkeep"]
        self.assertIn("ssh keys", upkeep["entries"])
        self.assertEqual(upkeep["host_key"].split(), self.sh("cat /etc/ssh/ssh_host_ed25519_key.pub").split()[:2])
        self.assertFalse(self.accepts_password())
        self.output("bob", "true")
        self.reboot()  # the apply has failed before it published the entry
        self.assertIn("ssh keys", self.request(action="report")["upkeep"]["entries"])

        self.update()  # without the key
        self.assertNotIn("ssh keys", self.request(action="report")["upkeep"]["entries"])
        self.assertFalse(self.accepts_password())
        self.power_off()
        self.power_on()
        self.output("bob", "true")

    def test_an_sshd_that_reads_no_drop_in_files(self):
        self.settings = OPEN
        self.launch(image="sed -i '/^Include/d; $aPasswordAuthentication yes' /etc/ssh/sshd_config")
        self.assertFalse(self.accepts_password())
        self.output("bob", "true")
        self.update()
        self.assertEqual(self.sh("grep -c '^Match all' /etc/ssh/sshd_config"), "1")

    def test_a_match_block_that_wins_is_reported(self):
        self.launch(image="printf 'Match User bob\\nPasswordAuthentication yes\\n' >/etc/ssh/sshd_config.d/00-aaa.conf")
        self.assertIn("overrides PasswordAuthentication for bob", self.request(action="secure", code=1))

    def test_an_instance_that_cannot_fetch_is_not_opened(self):
        self.launch()
        self.parameters = {}
        self.assertIn("cannot fetch its accounts", self.request(action="secure", code=1))

    def test_no_key_works_until_the_accounts_are_current(self):
        self.users = {"bob": {"uid": 6002, "keys": ["a"]}, "eve": {"uid": 6003, "keys": ["a"]}}
        self.settings = OPEN
        self.launch()
        self.output("eve", f"umask 77; mkdir -p .ssh; echo {' '.join(self.key('own').split()[:2])} >>.ssh/authorized_keys")
        self.output("eve", "true", "own")
        self.power_off()
        del self.users["eve"]
        self.declare()
        published, self.parameters = self.parameters, {}

        self.power_on()  # sshd answers, and the reconciler has not run
        for attempt in ("", "csis-reconcile logins", "csis-reconcile reconcile"):
            self.sh(attempt, code=None)
            for user, key in (("eve", "a"), ("eve", "own"), ("bob", "a")):
                self.assert_locked_out(user, key)
        problems = self.request(action="report")["problems"]
        self.assertEqual([one["message"] for one in problems], ["logins stay closed until the accounts can be fetched"])

        self.parameters = published
        self.sh("mv /usr/sbin/usermod /usermod; csis-reconcile logins")
        self.assert_locked_out("eve", "own")
        self.sh("mv /usermod /usr/sbin/usermod; csis-reconcile reconcile")
        self.output("bob", "true")
        self.assert_locked_out("eve")
        self.assert_locked_out("eve", "own")

    def test_the_administrators_list_of_revoked_keys_stays_in_effect(self):
        self.users["bob"]["keys"] = ["a", "b"]
        self.settings = OPEN
        revoked = " ".join(self.key("b").split()[:2])
        self.launch(image=f"echo {revoked} >/etc/ssh/revoked; echo 'RevokedKeys /etc/ssh/revoked' >>/etc/ssh/sshd_config")
        self.output("bob", "true")
        self.assert_locked_out("bob", "b")


if __name__ == "__main__":
    main_with_root()
