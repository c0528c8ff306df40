# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes random histories through OpenTofu with a state and through stateless mode.

It compares every plan, the values that reach the emulators, and the order of dependent calls.
Many histories share one root module. Their resources are independent, so a failure in one does not stop the others.
"""

import collections
import dataclasses
import json
import os
import random
import re
import subprocess

from emulator import empty_emulator
from estate import PROVIDER, EstateTest, main
from traffic import Traffic, out_of_order, required_order

STEPS = 3
EVENTS = ("failed create", "failed replacement", "replacement", "outside deletion", "rename", "count change", "new key", "nothing")

POOL = """
resource "aws_eip" "NAME_address" {
  count = COUNT
  tags  = { Name = "ID-address-${count.index}" }
}
locals { ID_addresses = aws_eip.NAME_address[*].public_ip }
resource "aws_iam_user" "NAME_entry" {
  count = COUNT
  name  = "ID-entry-${count.index}"
  tags  = {
    Name    = "ID-entry-${count.index}"
    Address = local.ID_addresses[count.index]
    Peer    = count.index == 1 ? aws_iam_user.NAME_consumer.name : "-"
  }
}
resource "aws_security_group" "NAME_group" {
  name_prefix = "ID-GENERATION-"
  tags        = { Name = "ID-group-GENERATION" }
  lifecycle { create_before_destroy = true }
}
resource "aws_iam_user" "NAME_consumer" {
  name = "ID-consumer"
  tags = { Name = "ID-consumer", Group = aws_security_group.NAME_group.id }
  lifecycle {
    precondition {
      condition     = length(aws_security_group.NAME_group.id) > LIMIT
      error_message = "The consumer failed."
    }
  }
}
resource "aws_cloudwatch_log_group" "NAME_log" {
  name = "ID"
  tags = { Name = "ID" }
  lifecycle { replace_triggered_by = [aws_iam_user.NAME_consumer] }
}
resource "aws_cloudwatch_log_group" "NAME_release" {
  for_each = toset(["KEY"])
  name     = "ID-release-${each.key}"
  tags     = { Name = "ID-release-${each.key}" }
  lifecycle { create_before_destroy = true }
}
resource "aws_ssm_parameter" "NAME_pointer" {
  name = "ID-pointer"
  tags = { Name = "ID-pointer" }
  VALUE
}
resource "aws_ebs_volume" "NAME_disk" {
  count = DISKS
  availability_zone = "us-east-2a"
  size = 1
  encrypted = true
  tags = { Name = "ID-disk-${count.index}" }
  dynamic "timeouts" {
    for_each = count.index == FAILING ? [1] : []
    content { create = "1s" }
  }
}
"""
RELEASE = 'aws_cloudwatch_log_group.NAME_release["KEY"].name'
PLAIN_VALUE = f'type = "String"\ninsecure_value = {RELEASE}'
# A plan does not show a write-only value, which needs records.
SECRET_VALUE = f'type = "SecureString"\nvalue_wo_version = 1KEY\nvalue_wo = join(":", [var.password, {RELEASE}])'
PASSWORD = 'variable "password" {\nephemeral = true\ndefault = "unset"\n}\n'
BLOCKS = re.findall(r'resource "(\w+)" "NAME_(\w+)"', POOL)


def delete_user(name):
    users = "client('iam').list_users(MaxItems=1000)['Users']"
    return f"len([client('iam').delete_user(UserName='{name}') for one in {users} if one['UserName'] == '{name}'])"


@dataclasses.dataclass
class History:
    """One team's resources, and what happens to them in each step."""

    seed: int

    def __post_init__(self):
        self.random = random.Random(self.seed)
        self.id = f"h{self.seed}"
        self.count = self.random.randint(1, 3)
        self.generation = self.renames = self.disks = self.keys = 0
        self.events = set()
        self.log = []

    def advance(self):
        """Returns a boto3 expression for an outside deletion, if this step has one."""
        self.events = set(self.random.sample(EVENTS, self.random.randint(1, 2)))
        self.log.append(sorted(self.events))
        self.disks += "failed create" in self.events
        self.generation += bool(self.events & {"replacement", "failed replacement"})
        self.keys += "new key" in self.events
        self.renames += "rename" in self.events
        if "count change" in self.events:
            self.count = self.random.choice([one for one in range(4) if one != self.count])
        if "outside deletion" not in self.events:
            return None
        index = self.random.randrange(3)
        named = f"[{{'Name': 'tag:Name', 'Values': ['{self.id}-address-{index}']}}]"
        addresses = f"client('ec2').describe_addresses(Filters={named})['Addresses']"
        return self.random.choice(
            [
                f"len([client('ec2').release_address(AllocationId=one['AllocationId']) for one in {addresses}])",
                delete_user(f"{self.id}-entry-{index}"),
                delete_user(f"{self.id}-consumer"),
            ]
        )

    def source(self, records):
        values = {
            "NAME": f"{self.id}_r{self.renames}",
            "ID": self.id,
            "KEY": self.keys,
            "COUNT": self.count,
            "GENERATION": self.generation,
            "LIMIT": 999 if "failed replacement" in self.events else 0,
            "DISKS": self.disks,
            "FAILING": self.disks - 1 if "failed create" in self.events else -1,
        }
        moves = [
            f"moved {{\nfrom = {kind}.{self.id}_r{rename}_{name}\nto = {kind}.{self.id}_r{rename + 1}_{name}\n}}\n"
            for rename in range(self.renames)
            for kind, name in BLOCKS
        ]
        pool = POOL.replace("VALUE", SECRET_VALUE if records else PLAIN_VALUE)
        return re.sub("|".join(values), lambda found: str(values[found[0]]), pool) + "".join(moves)


def add(actions, address, verbs):
    """A replacement counts as its two halves. A tag does not tell the key "0" from the index 0."""
    history, name = re.search(r"\.(h\d+)_(.+)", address.replace('"', "")).groups()
    actions[history].update(f"{verb} {name}" for verb in verbs if verb != "no-op")


class Histories(EstateTest):
    target = "sandbox"

    def with_state(self, *arguments):
        command = ["tofu", *arguments, "-no-color"]
        environment = self.environment | self.twin.variables
        return subprocess.run(command, cwd=self.folder / "twin", env=environment, capture_output=True, text=True, check=False)

    def apply_with_state(self):
        planned = self.with_state("plan", "-out=plan", "-var=password=given", "-parallelism=30")
        self.assertEqual(planned.returncode, 0, planned.stderr)
        actions = collections.defaultdict(collections.Counter)
        changes = json.loads(self.with_state("show", "-json", "plan").stdout)["resource_changes"]
        self.order = required_order(self.with_state("graph", "-plan=plan").stdout, changes)
        for change in changes:
            add(actions, change["address"], change["change"]["actions"])
        environment = self.environment | self.twin.variables
        command = ["tofu", "apply", "-parallelism=60", "-var=password=given", "plan"]
        return actions, subprocess.run(command, cwd=self.folder / "twin", env=environment, capture_output=True, check=False).returncode

    def apply_without_state(self, histories, code, options):
        allowed = [f"--allow-destroy={kind}.{one.id}_r{one.renames}_{name}" for one in histories for kind, name in BLOCKS]
        actions = collections.defaultdict(collections.Counter)
        done = self.stateless("apply", "--yes", "--json", "--parallelism=60", "--var=password=given", *allowed, *options, code=code)
        self.assertTrue(done.stdout, done.stderr)
        for change in json.loads(done.stdout)["changes"]:
            if change["action"] != "update" or not all(re.match(r"tags(_all)?\.tofu-", one["path"]) for one in change["attributes"]):
                verbs = {"replace": ["create", "delete"], "destroy": ["delete"]}.get(change["action"], [change["action"]])
                add(actions, change["address"], verbs)
        return actions

    def compare(self, seeds, steps=STEPS, records=False):
        self.twin = self.enterContext(empty_emulator(self.python, self.environment))
        (self.folder / "twin").mkdir()
        (self.folder / "store").mkdir()
        options = [f"--records={self.folder / 'store'}"] if records else []
        histories = [History(seed) for seed in seeds]
        differences = {}
        traffic = [Traffic(self.twin), Traffic(self.emulator)]
        # The first step creates the resources, and the last one recovers from the one before it.
        for step in range(steps + 2):
            for history in histories:
                history.events = set()
                if 0 < step <= steps and (deletion := history.advance()):
                    self.aws(deletion)
                    self.twin.evaluate(deletion, self.root)
            source = PROVIDER + PASSWORD + "".join(history.source(records) for history in histories)
            self.write(source)
            (self.folder / "twin/main.tf").write_text(source)
            if step == 0:
                self.assertEqual(self.with_state("init", "-plugin-dir=" + os.environ["CSIS_PROVIDER_MIRROR"]).returncode, 0)
            for side in traffic:
                side.take()  # the deletions from outside
            expected, code = self.apply_with_state()
            found = self.apply_without_state(histories, code, options)
            twin_calls, calls = (side.take() for side in traffic)
            self.assertEqual(out_of_order(twin_calls, self.order), [])
            for actions, sent in ((expected, twin_calls), (found, calls)):
                for (name, _), text in sent:
                    actions[name.split("-")[0]][text] += 1
            for earlier, later in out_of_order(calls, self.order):
                found[later[0].split("-")[0]][f"{later} before {earlier}"] += 1
            for one in histories:
                if found[one.id] != expected[one.id]:
                    missing, extra = expected[one.id] - found[one.id], found[one.id] - expected[one.id]
                    differences.setdefault(one.id, f"{one.log}: lacks {list(missing)}, adds {list(extra)}")
            print(f"step {step}: {len(calls)} calls, {len(self.order)} ordered pairs, exit {code}, {differences}", flush=True)
        self.assertEqual(differences, {})
        self.assertEqual(code, 0)


class Sample(Histories):
    def test_a_few(self):
        self.compare(range(6), steps=2)


class Full(Histories):
    """In batches, because the emulator slows down as it fills."""

    def test_1_without_records(self):
        self.compare(range(35))

    def test_2_with_records(self):
        self.compare(range(35, 65), records=True)

    def test_3_without_records(self):
        self.compare(range(65, 100))

    def test_4_with_records(self):
        self.compare(range(100, 130), records=True)

    def test_5_without_records(self):
        self.compare(range(130, 165))

    def test_6_without_records(self):
        self.compare(range(165, 200))


if __name__ == "__main__":
    main()
