# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Commands and applies against a simulated AWS that is slow, answers late, or fails in the middle."""

import json
import re
import subprocess

from lab import KEY, fault
from project import PROGRAM, Run
from troubles import TroubledLab

SCHEDULE = {"start": "08:00", "stop": "18:00", "time_zone": "UTC"}


class SmallLab(TroubledLab):
    def declare(self, instances, storages=()):
        with self.editing() as project:
            project["instances"], project["storages"] = list(instances), list(storages)
        self.commit()

    def actions_since(self, count, *actions):
        return [one.action.partition(":")[2] for one in self.requests[count:] if one.is_own and one.action.partition(":")[2] in actions]

    def states(self):
        return {name: self.slow.true_state(one["InstanceId"]) for name, one in self.instances().items()}


class Delays(SmallLab):
    """Every change of state takes time, from the first apply to the shutdown."""

    def test_a_project(self):
        self.slow.change, self.slow.stale, self.slow.agent, self.slow.invocation = 4, 2, 5, 2
        self.env["CSIS_REPORT_WAIT"] = "60"
        instances = [{"name": "a", "home": "none", "storages": ["one", "shared"]}, {"name": "b", "home": "none"}]
        self.declare(instances, [{"name": "one", "size": 1}, {"name": "two", "size": 1}, {"name": "shared", "type": "efs"}])
        self.apply()
        self.stop_and_start_together()
        self.a_stale_list_is_not_believed()
        self.an_unmount_waits_for_the_agent()
        self.assertIn("It stays off until that is complete", self.cli("replace", "b").text + self.cli("plan").text)
        self.snapshots_overlap()

    def stop_and_start_together(self):
        since = len(self.requests)
        self.cli("stop", "a", "b", "--yes")
        self.assertEqual(self.states(), {"a": "stopped", "b": "stopped"})
        sent = self.actions_since(since, "StopInstances", "DescribeInstances")
        self.assertEqual(sent[sent.index("StopInstances") :][:3], ["StopInstances", "DescribeInstances", "StopInstances"])
        self.cli("start", "a", "b")
        self.assertEqual(self.states(), {"a": "running", "b": "running"})

    def a_stale_list_is_not_believed(self):
        instance = self.instances()["b"]["InstanceId"]
        for command, listed, goal in (("stop", "stopped", "stopped"), ("start", "running", "running")):
            self.slow.stale = 3
            self.slow.keep_showing(instance, listed)
            self.slow.stale = 0
            self.assertIn(f"is {goal}", self.cli(command, "b").text)
            self.assertEqual(self.states()["b"], goal)

    def an_unmount_waits_for_the_agent(self):
        with self.editing() as project:
            project["instances"][0]["storages"] = ["shared"]
        instance = self.instances()["a"]["InstanceId"]

        def intercept(request):
            if request.action == "ssm:SendCommand":
                self.slow.note_start(instance)
                self.intercept = lambda request: None

        self.intercept = intercept
        self.assertIn("Instance a has just started. Waiting for its SSM agent.", self.apply("--verbose").text)
        self.assertEqual(self.volumes()["one"]["Attachments"], [])

    def snapshots_overlap(self):
        since = len(self.requests)
        text = self.cli("destroy", "--yes").text
        self.assertRegex(text, r"Snapshot snap-\w+: \d+%")
        awaited = [
            one.action.partition(":")[2]
            for one in self.requests[since:]
            if one.is_own and (one.action == "ec2:CreateSnapshot" or b"SnapshotId.1" in one.body)
        ]
        # The two root volumes, and then the two storages.
        self.assertRegex(" ".join(awaited), r"^(CreateSnapshot CreateSnapshot( DescribeSnapshots)+ ?){2}$")
        self.assertEqual({kind: len(ids) for kind, ids in self.inventory().items() if ids}, {"snapshots": 4, "buckets": 1})


class LateAnswers(SmallLab):
    def test_a_deployed_project(self):
        policies = [f"arn:aws:iam::123456789012:policy/{name}" for name in "abc"]
        everything = json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]})
        for name in "abc":
            self.aws("iam").create_policy(PolicyName=name, PolicyDocument=everything)
        with self.editing() as project:
            project["access"] = {"policies": policies}
        self.declare([{"name": "web", "home": "none"}], [{"name": "data", "size": 1}])
        self.apply("--allow-change", "module.bootstrap.aws_iam_role_policy_attachment.access=policy")
        self.commit()
        self.a_policy_on_the_second_page_is_withdrawn(policies)
        self.a_plan_reads_its_state_again()
        self.a_locked_lease_blocks()
        self.a_sleeping_agent_is_named()
        self.a_snapshot_waits_for_its_turn()
        self.a_dropped_state_is_no_success()

    def a_policy_on_the_second_page_is_withdrawn(self, policies):
        with self.editing() as project:
            project["access"]["policies"].pop()
        self.commit()
        with self.clone("colleague"):
            self.apply()
        attached = self.aws("iam").list_attached_role_policies(RoleName="csis-lab-us-east-2")["AttachedPolicies"]
        self.assertEqual(sorted(one["PolicyArn"] for one in attached if ":aws:policy/" not in one["PolicyArn"]), policies[:2])

    def hide_state(self, times):
        hidden = []

        def intercept(request):
            if request.is_own or not request.path.endswith("/disks.tfstate") or request.is_write() or len(hidden) == times:
                return None
            hidden.append(request)
            return fault(request.action, "NoSuchKey", status=404)

        self.intercept = intercept
        return hidden

    def a_plan_reads_its_state_again(self):
        hidden = self.hide_state(2)
        self.assertEqual(self.apply("--plan-all").count("create"), 0)
        self.assertEqual(len(hidden), 2)
        self.hide_state(None)
        text = self.cli("apply", "--yes", "--plan-all", code=1).text
        self.assertIn("although this run has read one", text)
        self.assertNotIn("STATE LOST", text)
        self.intercept = lambda request: None

    def a_locked_lease_blocks(self):
        lock = {"ID": "0a1b2c3d-0000-4000-8000-000000000000", "Who": "ci@runner", "Created": "2027-01-01T00:00:00Z"}
        (bucket,) = self.inventory()["buckets"]
        self.aws("s3").put_object(Bucket=bucket, Key="lab/disks_csis_lease.tfstate.tflock", Body=json.dumps(lock))
        with self.editing() as project:
            project["storages"][0]["size"] = 2
        self.assertIn(f"--release-lock {lock['ID']}", self.cli("apply", "--yes", code=1).text)
        self.assertEqual(self.volumes()["data"]["Size"], 1)
        self.assertNotIn("without a lease", self.apply("--release-lock", lock["ID"], "--lock-timeout", "1").text)
        self.assertEqual(self.volumes()["data"]["Size"], 2)

    def a_sleeping_agent_is_named(self):
        self.slow.started[self.instances()["web"]["InstanceId"]] = 0
        with self.editing() as project:
            project["users"].append({"name": "member", "public_keys": [KEY]})
        with self.refusing("no agent"):
            self.assertIn("`cs-image-system reboot web` wakes it", self.apply().text)
        self.apply()

    def a_snapshot_waits_for_its_turn(self):
        self.slow.snapshot_gap = 3
        for _ in range(2):
            self.cli("snapshot", "create", "data")
        self.assertEqual(len(self.inventory()["snapshots"]), 2)

    def a_dropped_state_is_no_success(self):
        self.cli("replace", "web")
        self.intercept = lambda request: (
            (200, {}, b"") if request.action == "s3:PutObject" and request.path.endswith("/machines.tfstate") else None
        )
        text = self.apply(code=1).text
        self.assertIn("still has the state from before the apply", text)
        self.assertNotIn("Everything is in effect", text)


class Leftovers(SmallLab):
    def test_parts_of_a_deployed_instance(self):
        self.declare([{"name": "web", "home": "none"}])
        self.apply()
        clean = self.inventory()
        self.declare([{"name": "web", "home": "none", "schedule": SCHEDULE}], [{"name": "data", "size": 1}])
        self.assertTrue(self.interrupt_apply(lambda request: request.action == "scheduler:CreateSchedule"))
        self.assertTrue(self.inventory()["schedules"])
        self.declare([{"name": "web", "home": "none"}], [{"name": "data", "size": 1, "backup": True}])
        self.assertTrue(self.interrupt_apply(lambda request: request.action == "dlm:CreateLifecyclePolicy"))
        self.declare([{"name": "web", "home": "none"}], [{"name": "data", "size": 1}])
        with self.clone("colleague"):
            left = self.inventory()
            text = self.cli("plan").text
            self.assertIn(f"Delete the backup policy {left['policies'][0]}, which an unfinished apply left", text)
            self.assertEqual(self.inventory(), left, "a plan deletes nothing")
            self.assertIn("delete-leftover", [kind for kind, _ in self.apply().effects()])
            self.assertEqual([self.inventory()["schedules"], self.inventory()["policies"]], [[], []])
            self.assertEqual(self.changes(), [])

        with self.editing() as project:
            project["users"] += [{"name": f"student{number}", "public_keys": [KEY]} for number in range(40)]
        self.assertTrue(self.interrupt_apply(lambda request: request.action == "ssm:PutParameter" and b'/1"' in request.body))
        self.apply()
        self.assertGreater(len(self.inventory()["parameters"]), len(clean["parameters"]))
        self.assertEqual(self.changes(), [])

        self.declare([{"name": "web", "home": "none", "storages": ["data"]}], [{"name": "data", "size": 1}])
        self.assertTrue(self.interrupt_apply(lambda request: request.action == "ec2:AttachVolume"))
        self.declare([{"name": "web", "home": "none"}], [{"name": "data", "size": 1}])
        self.assertIn("left storage 'data' attached to instance 'web'", self.cli("plan").text)

    def test_a_bucket(self):
        self.declare([], [{"name": "files", "type": "s3"}])
        self.assertTrue(self.interrupt_apply(lambda request: request.action == "s3:CreateBucket" and request.path.endswith("files")))
        with self.clone("colleague"):
            self.persist("apply")
            self.assertEqual(self.changes(roots=1), [])

    def test_a_refused_volume(self):
        self.declare([{"name": "a", "home": "none", "storages": ["data"]}, {"name": "b"}], [{"name": "data", "size": 7, "backup": True}])
        with self.refusing("volume quota", "Size=7&"):
            self.assertNotIn("Unsupported attribute", self.apply(code=1).text)
        self.assertEqual(list(self.instances()), ["b"])
        policies = len(self.inventory()["policies"])
        self.assertIn("deletes what an unfinished apply created", self.cli("remove", "storage", "data").text)
        self.commit()
        with self.clone("colleague"):
            self.apply()
            self.assertEqual([sorted(self.instances()), len(self.inventory()["policies"])], [["a", "b"], policies - 1])
            self.assertEqual(self.changes(), [])

    def test_an_unrecorded_instance_and_volume(self):
        self.declare([], [{"name": "data", "size": 1}])
        self.assertTrue(self.interrupt_apply(lambda request: request.action == "ec2:CreateVolume"))
        (volume,) = self.inventory()["volumes"]
        with self.clone("colleague"):
            self.assertIn(f"left {volume} for storage 'data'", self.on_terminal("apply", "data\nyes\nyes\n"))
        self.assertNotIn(volume, self.inventory()["volumes"])

        self.declare([{"name": "web", "home": "none"}], [{"name": "data", "size": 1}])
        self.assertTrue(self.interrupt_apply(lambda request: request.action == "ec2:RunInstances"))
        (instance,) = self.inventory()["instances"]
        self.assertIn(instance, self.cli("remove", "instance", "web").text)
        planned = self.cli("plan", "--events", "-")
        self.assertEqual(Run(planned).effects(), [], "its tags alone delete nothing")
        self.assertIn("--discard deletes it", planned.text)
        self.assertIn(f"Terminate the unrecorded instance {instance}", self.cli("destroy", "--yes", "--discard", instance).text)
        self.assertEqual({kind: len(ids) for kind, ids in self.inventory().items() if ids}, {"snapshots": 3, "buckets": 1})

    def on_terminal(self, command, answers):
        script = ["script", "-qec", f"{PROGRAM} {command}", "/dev/null"]
        done = subprocess.run(script, cwd=self.project, env=self.env, input=answers, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout[-3000:])
        return done.stdout


class Sources(SmallLab):
    def test_what_the_account_lacks(self):
        self.declare([{"name": "web", "home": "none"}], [{"name": "data", "snapshot_id": "snap-0123456789abcdef0"}])
        line = self.read("csis.yaml").splitlines().index("  snapshot_id: snap-0123456789abcdef0") + 1
        for command in (["apply", "--yes"], ["validate", "--account"]):
            self.assertRegex(self.cli(*command, code=1).text, rf"csis.yaml:{line}:\d+: error: The account has no snapshot snap-0123")
        self.assertEqual([request.action for request in self.requests if request.is_write()], [])

        self.declare([{"name": "web", "home": "none"}])
        self.apply()
        self.ec2.deregister_image(ImageId=(ami := self.instances()["web"]["ImageId"]))
        self.declare([{"name": "web", "home": "none"}, {"name": "next"}])
        text = self.cli("apply", "--yes", code=1).text
        self.assertRegex(text, rf"csis.yaml:\d+:\d+: error: Instance 'next' would boot {ami}")
        self.assertEqual(re.findall("`cs-image-system (upgrade image .*)`", text)[:1], ["upgrade image linux"])
        self.assertEqual(self.volumes(), {}, "not even its home")

    def test_remove_without_a_state_bucket(self):
        with self.denying("s3:CreateBucket"):
            self.apply(code=1)
        self.cli("remove", "instance", "web")
        self.assertIn("no instances or storages to delete", self.cli("destroy", "--yes").text)
        self.assert_account_is_empty()
