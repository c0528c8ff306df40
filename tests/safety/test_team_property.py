# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Random work of three clones and a throwaway CI job, with real OpenTofu and git.

The model is that of tst_teamproperty.cpp, and looks only at the emulator's volumes. Each name has a version that an apply
increases. A checkout knows a version if it applied it, found nothing to change in it, or descends from a commit that did.
A volume may be deleted only if somebody removed its entry, which a switch, a stash, a reset or a copy does not do.
"""

import collections
import os
import random
import shutil
import subprocess
import time

import yaml
from team import GROUPS, OnS3, OnStateServer, Team, kill_with_children

NAMES = "abcd"


def declared(clone):
    return {entry["name"]: entry for entry in yaml.safe_load((clone.root / "storages/storages.yaml").read_text())["storages"] or []}


class RandomWork:
    def test_nothing_is_lost_ignored_or_duplicated(self):
        self.versions = collections.Counter()
        self.known = collections.defaultdict(set)  # by commit, and by the directory of a checkout
        self.protected = set()
        self.meant = set()  # volume IDs, and the names of entries that were removed before they had a volume
        self.counts = collections.Counter()
        for name in "ab":
            self.set("storages", name, groups=GROUPS)
        self.attempt(self, "apply")
        self.share(self)
        self.first_commit = self.head(self)
        clones = [self.clone() for _ in range(3)]
        first = int(os.environ.get("CSIS_FIRST_SEED", "0"))
        for seed in range(first, first + int(os.environ.get("CSIS_SEEDS", "3"))):
            self.random = random.Random(seed)
            for _ in range(10):
                self.step(self.random.choice(clones))
            self.agree(clones)
        print(dict(self.counts))
        self.assertGreater(self.counts["changed"], 1)

    def chance(self, one_in):
        return self.random.randrange(one_in) == 0

    def step(self, clone):
        if self.chance(3):
            self.merge(clone)
        if self.chance(2):
            self.use_git(clone)
        if not self.chance(3):
            self.edit(clone)
        how = self.random.choice(["apply"] * 4 + ["decline", "kill"])
        options = ["--sync"] * self.chance(2)
        if self.chance(4):
            self.share(clone)
            job = self.clone(*["--depth=1"] * self.chance(2))
            self.attempt(job, how, *options)
            shutil.rmtree(job.root)
        elif self.chance(8):
            self.run_copy(clone, options)
        else:
            self.attempt(clone, how, *options)
            if self.chance(2):
                self.share(clone)

    def use_git(self, clone):
        command = self.random.choice(["switch", "stash", "reset", "commit some", "revert"])
        self.counts[command] += 1
        if command == "switch":
            self.save(clone)
            branch = "other" if clone.git("branch", "--show-current").stdout == "main\n" else "main"
            clone.git("branch", branch, "origin/main", check=False)
            clone.git("switch", branch)
        elif command == "stash":
            clone.git("stash", "push", "--", self.random.choice([".", "storages"]))
        elif command == "reset":
            clone.git("reset", "--hard", self.random.choice(["HEAD", "HEAD~", "origin/main"]), check=False)
        elif command == "commit some":
            clone.git("commit", "--allow-empty", "--message", "Some files", self.random.choice(["meta-state", "storages"]))
            self.known[self.head(clone)] |= self.known[clone.root]
            clone.git("push", "origin", "HEAD:main", check=False)
        elif self.head(clone) != self.first_commit:
            self.save(clone)
            before = declared(clone)
            clone.git("revert", "--no-edit", "HEAD", check=False)
            clone.git("reset", "--hard")
            for name in before.keys() - declared(clone).keys():
                self.mean(name, before[name])

    def mean(self, name, entry):
        volumes = self.cloud()
        self.meant |= {volumes[one][0] if one in volumes else one for one in [name, *entry.get("moved_from", [])]}

    def run_copy(self, clone, options):
        self.counts["copy"] += 1
        copy = self.clone()
        shutil.rmtree(copy.root)
        shutil.copytree(clone.root, copy.root, symlinks=True)
        self.known[copy.root] |= self.known[clone.root]
        if self.chance(2):
            settings = copy.root / "cfg/_config.yml"
            settings.write_text(settings.read_text().replace("id: quickstart", "id: staging"))
            with copy.entries("storages") as entries:
                entries.pop(self.random.choice(NAMES), None)
        self.attempt(copy, "apply", *options)
        shutil.rmtree(copy.root)

    def edit(self, clone):
        name, other = self.random.sample(NAMES, 2)
        kind = self.random.choice(["remove", "rename", "protect", "tag"])
        with clone.entries("storages") as entries:
            if name not in entries:
                entries[name] = {"groups": list(GROUPS)}
            elif kind == "remove" and len(entries) > 1:
                self.mean(name, entries.pop(name))
            elif kind == "rename" and other not in entries:
                entries[other] = entries.pop(name) | {"moved_from": [name]}
            elif kind == "protect":
                entries[name]["protect"] = not entries[name].get("protect")
            else:
                entries[name]["tags"] = {"Setting": f"s{self.random.randrange(1000)}"}

    def head(self, clone):
        return clone.git("rev-parse", "HEAD", check=False).stdout.strip()

    def save(self, clone):
        clone.commit()
        self.known[self.head(clone)] |= self.known[clone.root]

    def merge(self, clone):
        self.save(clone)
        clone.git("fetch")
        if clone.git("merge", "--no-commit", "--no-ff", "origin/main", check=False).returncode == 0:
            self.save(clone)
            return
        side = self.random.choice(["--ours", "--theirs"])
        for path in clone.git("diff", "--name-only", "--diff-filter=U").stdout.splitlines():
            clone.git("checkout", side, "--", path, check=False)
        self.save(clone)

    def share(self, clone):
        if clone is not self:
            self.merge(clone)
        self.save(clone)
        clone.git("push", "origin", "HEAD:main")

    def agree(self, clones):
        """Between two sequences, the team declares what is recorded, and deletes what somebody meant to delete."""
        self.pull()
        self.cli("state", "sync")
        existing = {volume for volume, _ in self.cloud().values()}
        recorded = {name: entry.get("id") for name, entry in self.record("resources")["storages"].items()}
        for volume in existing - set(recorded.values()):
            self.ec2.delete_volume(VolumeId=volume)
        with self.entries("storages") as entries:
            entries.clear()
            entries.update({name: {"groups": list(GROUPS)} for name, volume in recorded.items() if volume in existing})
        self.apply("--yes", "--no-move", "--allow-change", "module=overwrite")
        unwanted = [name for name, (volume, _) in self.cloud().items() if volume in self.meant]
        for name in unwanted:
            self.cli("remove", name)
        if unwanted:
            self.apply("storage", "--yes")
        self.assertFalse(self.cloud().keys() & unwanted, "an intended deletion is not possible")
        self.counts["deleted on request"] += len(unwanted)
        self.protected.clear()
        self.meant -= set(NAMES)
        self.known[self.root] |= set(self.versions.items())
        self.share(self)
        for clone in clones:
            clone.pull()

    def cloud(self):
        volumes = {}
        for volume in self.ec2.describe_volumes(Filters=[{"Name": "tag:csis_config", "Values": ["quickstart"]}])["Volumes"]:
            tags = {tag["Key"]: tag["Value"] for tag in volume["Tags"]}
            self.assertNotIn(tags["Name"], volumes, "a duplicate")
            volumes[tags["Name"]] = (volume["VolumeId"], tags.get("Setting"))
        return volumes

    def execute(self, clone, how, options, before):
        command = clone.command("apply", "storage", "--no-move", "--lock-timeout", "5", *options)
        with subprocess.Popen(
            command, env=clone.environment, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        ) as run:
            run.stdin.write(b"no\n" if how == "decline" else b"yes\n")
            run.stdin.close()
            while how == "kill" and run.poll() is None:
                if self.cloud() != before:
                    time.sleep(self.random.choice([0, 0.5, 1]))
                    kill_with_children(run.pid)
                    run.wait()
                    self.force_unlock()
                    self.delete_lease()
                time.sleep(0.05)
        return run.returncode

    def attempt(self, clone, how, *options):
        before = self.cloud()
        is_committed = not clone.git("status", "--porcelain", "storages").stdout
        code = self.execute(clone, how, options, before)
        after = self.cloud()
        entries = declared(clone)
        protects = {after[name][0]: name for name, entry in entries.items() if entry.get("protect") and name in after}
        changed = {name for name in before | after if before.get(name) != after.get(name)}
        self.counts["killed" if code < 0 else "stopped" if code else "changed" if changed else "unchanged"] += 1
        self.meant |= {volume for name, (volume, _) in after.items() if name in self.meant}
        remaining = {volume for volume, _ in after.values()}
        for name, (volume, _) in before.items():
            self.assertFalse(volume not in remaining and (volume in self.protected or name in entries), f"{name} was lost")
            self.assertTrue(volume in remaining or volume in self.meant, f"nobody meant to delete {name}")
            self.counts["deleted"] += volume not in remaining
            if code == 0 and volume in self.protected and volume not in protects:
                changed.add(name)
        self.assertFalse(how == "decline" and after != before, "a declined plan was applied")
        ancestors = clone.git("rev-list", "HEAD", check=False).stdout.split()
        known = self.known[clone.root].union(self.known["all"], *(self.known[commit] for commit in ancestors))
        # A kill may leave a change that no state shows, so nobody can be blamed for undoing it.
        for name in changed:
            self.assertTrue(not self.versions[name] or (name, self.versions[name]) in known, f"{name} was changed unaware")
            self.versions[name] += 1
            self.known["all" if code < 0 else clone.root].add((name, self.versions[name]))
        if code == 0:
            self.versions.update(name for volume, name in protects.items() if volume not in self.protected)
            self.protected = set(protects)
            for holder in [clone.root] + [self.head(clone)] * is_committed:
                self.known[holder] |= set(self.versions.items())


class S3(RandomWork, OnS3, Team):
    pass


class StateServer(RandomWork, OnStateServer, Team):
    pass
