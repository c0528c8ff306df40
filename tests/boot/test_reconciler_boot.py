# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""First boot ends, and says how."""

from throwaway import Throwaway, main_with_root


class Boot(Throwaway):
    def test_an_interrupted_first_boot_is_resumed(self):
        self.mounts, self.settings = {"data": "/data"}, {"userdata": "echo $GID >>/data/ran"}
        self.launch(code=137, image="printf '#!/bin/sh\\nkill -9 $PPID' | install /dev/stdin /usr/local/sbin/mkfs.xfs")
        self.assertIn("enable --no-reload csis-logins csis-reconcile", self.sh("rm /usr/local/sbin/mkfs.xfs; cat /systemctl.log"))
        self.assertIn("userdata: waits", self.verify(1))
        self.reboot()
        self.reboot()
        self.assertEqual(self.sh("cat /data/ran"), "5002")

    def test_ordinary_userdata_works(self):
        self.settings = {"userdata": "cat >>$HOME/.bashrc <<END_OF_LAUNCH\n# ${USER}\nEND_OF_LAUNCH\nexit 0"}
        self.launch()
        self.assertEqual(self.sh("tail -1 /root/.bashrc"), "# root")
        self.assertIn("userdata: exit code 0", self.verify())

    def test_userdata_that_fails_or_is_interrupted_is_reported_and_not_repeated(self):
        for command, code, text in (("exit 7", 7, "exit code 7"), ("kill -9 $PPID", 1, "interrupted")):
            self.settings = {"userdata": f"echo once >>/ran; {command}"}
            self.launch(code=code)
            self.reboot()
            self.assertEqual(self.sh("cat /ran"), "once")
            self.assertIn("userdata: " + text, self.verify(1))

    def test_a_bucket_gets_no_directory(self):
        self.mounts, self.storages = {"files": "/mnt/files"}, {"files": {"type": "buckets", "bucket_name": "example-files"}}
        self.launch(absent=["files"])
        self.assertEqual(self.sh("ls /mnt"), "")

    def test_userdata_may_replace_the_configuration_of_sshd(self):
        self.settings["userdata"] = "printf 'UsePAM yes\\nAuthorizedKeysFile /etc/keys/%%u\\nMatch User x\\n' >/etc/ssh/sshd_config"
        self.launch()
        self.output("bob", "true")
        self.assertIn("authorizedkeysfile /etc/ssh/csis-keys/%u /etc/keys/%u", self.sh("sshd -T"))

    def test_without_live_updates_a_reboot_keeps_a_revocation_by_hand(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.launch()
        self.sh("usermod -e 1 bob")
        self.reboot()
        self.assert_locked_out("bob")
        self.assertIn("Note: user bob: the account is missing or disabled", self.verify())

    def test_a_mount_that_is_added_during_first_boot_moves_no_files(self):
        self.mounts = {"absent": "/absent"}
        self.launch(code=75, image="mkdir /srv/db; touch /srv/db/file", absent=["absent"])
        self.mounts["late"] = "/srv/db"
        self.attach("late")
        self.assertIn("would hide its files", self.update(75))

    def test_baked_keys_that_are_no_longer_declared_do_not_log_in(self):
        self.mounts = {"homes": "/home"}
        kind, key = self.key("baked").split()[:2]
        self.launch(
            image=f"""for name in csisadmin former; do
              useradd -m -p '*' $name; touch /etc/sudoers.d/csis-$(id -u $name)
              runuser -u $name -- sh -c 'umask 77; mkdir ~/.ssh; echo {kind} {key} >~/.ssh/authorized_keys'
            done; echo {key} >~former/.csis-keys"""
        )
        for name in ("csisadmin", "former"):
            self.assert_locked_out(name, "baked")
        self.assertEqual(self.sh("echo ~csisadmin"), "/var/lib/csis-home/csisadmin")

    def test_inheriting_names_an_open_home_and_skips_another_uid(self):
        self.launch()
        self.sh("useradd -mu 6050 -G research open; chown root ~open; useradd -mu 6060 -G research other; chmod 755 ~other")
        report = self.request(inherits=["research", {"open": "6050", "other": "6051"}])
        self.assertIn("cannot make /home/open private", str(report["problems"]))
        self.assertEqual(self.sh("stat -c %a ~other; getent shadow other | cut -d: -f8"), "755")

    def test_the_report_shows_changes_by_hand(self):
        self.launch()
        self.sh("echo more >>/etc/ssh/csis-keys/bob")
        self.assertIn("user bob: its keys or sudo differ", self.verify(1))
        self.reboot()
        self.verify()


main_with_root()
