# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A member's tags, policy and kit. The kit runs with the real ssh and AWS CLI; EC2, SSM, its plugin and IAM are simulated."""

import json
import re
import shlex
import shutil
import subprocess
from urllib.parse import parse_qsl

from policies import CALLER, NODE_TOOLS, Check, decisions, denied_by, node_command
from strictaws import Request
from support import BUILDERS, INSTANCES, PEOPLE, STOCK, ProjectTest, main

SETTINGS, RUNTIME = "cfg/_config.yml", "cfg/aws.yml"


def ec2(action, instance):
    return Request(f"ec2:{action}", "", "/", "", f"InstanceId.1={instance}".encode())


def ssm(action, **fields):
    return Request(f"ssm:{action}", "", "/", "", json.dumps(fields).encode())


def ssh_to(instance):
    return ssm("StartSession", Target=instance, DocumentName="AWS-StartSSHSession")


class MemberProject(ProjectTest):
    """bob has an account on `analysis` only. alice is an administrator of both instances."""

    def setUp(self):
        super().setUp()
        self.edit(SETTINGS, "\nconfig:\n", "\nconfig:\n  member_tags: true\n")
        image = "  - {name: private, source_image: debian-13, group: operators, runtimes: [{image_builder: bake}]}\n"
        self.write("images/images.yaml", self.read("images/images.yaml") + image)
        self.edit(INSTANCES, "name: notebook\n    image: workbench", "name: notebook\n    image: private")

    def tags(self):
        """The generated tags of the instances i-analysis and i-notebook."""
        self.generate()
        found = {}
        for name in ("analysis", "notebook"):
            (line,) = re.findall(r"tags += \{(.*)\}", self.read(f"generated/*/*/*/*-instance-{name}.tf"))
            found[f"i-{name}"] = {"Name": name} | dict(re.findall(r'"?(\w+)"? = "([^"]*)"', line))
        return found

    def policy(self, member="bob"):
        return json.loads(self.cli("iam-policy", "--member", member).stdout)

    def errors(self):
        return [one["id"] for one in json.loads(self.cli("--json", "validate", code=1).stdout) if one["severity"] == "error"]


class Policy(MemberProject):
    def test_a_member_uses_only_their_own_instances(self):
        policy, tags = self.policy(), self.tags()
        self.assertEqual(tags["i-notebook"], {"Name": "notebook", "csis_config": "quickstart", "csis_users_1": ":6001:"})
        tags["i-foreign"] = tags["i-analysis"] | {"csis_config": "other"}
        tags["i-similar"] = tags["i-analysis"] | {"csis_users_2": ":16002:60026:"}
        others = ["i-foreign", "i-notebook", "i-similar", "i-untagged"]
        requests = [ec2("DescribeInstances", "")]
        for one in ["i-analysis", *others]:
            requests += [ec2("StartInstances", one), ec2("StopInstances", one), ssh_to(one), ssm("GetConnectionStatus", Target=one)]
        actions = ["ec2:StartInstances", "ec2:StopInstances", "ssm:GetConnectionStatus", "ssm:StartSession"]
        denied = [(action, resource.rpartition("/")[2]) for action, resource in denied_by(policy, requests, tags)]
        self.assertEqual(denied, [(action, one) for action in actions for one in others])

    def test_a_root_shell_is_denied_despite_other_permissions(self):
        everything = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]}
        requests = [ec2(action, "i-analysis") for action in ("CreateTags", "DeleteTags", "ModifyInstanceAttribute")]
        requests += [
            ssm("SendCommand", InstanceIds=["i-analysis"], DocumentName="AWS-RunShellScript"),
            ssm("StartSession", Target="i-analysis"),
        ]
        documents = ["AWS-StartInteractiveCommand", "AWS-StartPortForwardingSession", "Custom"]
        requests += [ssm("StartSession", Target="i-analysis", DocumentName=name) for name in documents]
        denied = denied_by([self.policy(), everything], requests, self.tags())
        actions = ["ec2:CreateTags", "ec2:DeleteTags", "ec2:ModifyInstanceAttribute", "ssm:SendCommand"]
        self.assertEqual(
            [(action, resource.rpartition("/")[2]) for action, resource in denied],
            [(action, "i-analysis") for action in actions]
            + [("ssm:StartSession", one) for one in [*documents, "SSM-SessionManagerRunShell"]],
        )

    def test_sessions_and_keys(self):
        session, owner = "arn:aws:ssm:us-east-2:123456789012:session/s-1", "ssm:resourceTag/aws:ssmmessages:session-id"
        key, through_ec2 = "arn:aws:kms:us-east-2:123456789012:key/k", ("kms:ViaService", "ec2.us-east-2.amazonaws.com")
        (instance,) = (one for one in ssh_to("i-analysis").checks(self.tags()) if ":instance/" in one.resource)
        allowed = [
            Check("ssm:TerminateSession", session, ((owner, CALLER),)),
            Check("ssmmessages:OpenDataChannel", "*"),
            Check("kms:CreateGrant", key, (through_ec2, ("kms:GrantIsForAWSResource", "true"))),
        ]
        denied = [
            Check("ssm:TerminateSession", session, ((owner, CALLER + "2"),)),
            Check("kms:CreateGrant", key),
            Check("ec2:TerminateInstances", instance.resource, instance.context),
            instance._replace(context=(*instance.context, ("ssm:SessionDocumentAccessCheck", "false"))),
        ]
        self.assertEqual(decisions(self.policy(), allowed + denied), ["Allowed"] * 3 + ["ImplicitlyDenied"] * 4)

    def test_the_policy_follows_the_project(self):
        policy, start = self.policy(), [ec2("StartInstances", "i-analysis")]
        self.edit(PEOPLE, "[bob, carol]", "[robert, carol]")
        self.edit(PEOPLE, "name: bob", "name: robert\n    moved_from: [bob]")
        self.assertEqual(self.policy("robert"), policy)
        self.assertEqual(denied_by(policy, start, self.tags()), [])
        self.edit(PEOPLE, "[robert, carol]", "[carol]")
        self.assertEqual(len(denied_by(policy, start, self.tags())), 1)
        self.assertIn("covers none yet", self.cli("iam-policy", "--member", "robert").stderr)

    def test_an_encrypted_name_is_in_no_tag(self):
        plain = self.policy(), self.tags()
        secret = self.encrypt("bob")
        self.edit(PEOPLE, "[bob, carol]", f'["{secret}", carol]')
        self.edit(PEOPLE, "name: bob", f"name: {secret}")
        self.assertEqual((self.policy(), self.tags()), plain)

    def test_what_cannot_work_is_explained(self):
        for name in ("nobody", ""):
            self.assertIn("is not declared", self.cli("iam-policy", "--member", name, code=1).stderr)
        self.edit(BUILDERS, STOCK, "")
        self.assertRegex(self.cli("iam-policy", "--member", "bob").stderr, "baked elsewhere: analysis, notebook")
        self.assertNotIn("csis_users", self.generate())

    def test_the_tags_are_opt_in(self):
        self.edit(SETTINGS, "  member_tags: true\n", "")
        self.assertNotIn("csis_users", self.generate())
        for command in ("iam-policy", "ssh-config"):
            self.assertIn("Set `member_tags: true`", self.cli(command, "--member", "bob", code=1).stderr)

    def test_tags_that_would_not_work_are_errors(self):
        names = [f"u{number}" for number in range(43)]
        crowd = "".join(f"  - {{name: {name}, first_name: U, last_name: U, uid: {20000 + 8 * i}}}\n" for i, name in enumerate(names))
        self.edit(PEOPLE, "users:\n", "users:\n" + crowd)
        self.edit(PEOPLE, "[bob, ", f"[bob, {', '.join(names[1:])}, ")
        self.assertEqual(len(self.tags()["i-analysis"]["csis_users_0"]), 253)
        for file, old, new, rule in [
            (PEOPLE, "[bob, ", "[bob, u0, ", "limits.member-tags"),
            (INSTANCES, "Role: analysis", "\n      ".join(f"k{i}: v" for i in range(45)), "limits.member-tags"),
            (INSTANCES, "Role: analysis", 'CSIS_users_4: ":6004:"', "config.member-tags"),
            (RUNTIME, "    region:", '    ignore_tags: ["csis_u*"]\n    region:', "config.member-tags"),
            (SETTINGS, "csis_config_tag: true", "csis_config_tag: false", "config.member-tags"),
        ]:
            self.edit(file, old, new)
            self.assertEqual(self.errors(), [rule], new)
            self.edit(file, new, old)


class Entries(MemberProject):
    def test_options(self):
        def hosts(*options):
            return re.findall(r"^Host (.*)\n    User (.*)", self.cli("ssh-config", *options).stdout, re.MULTILINE)

        self.assertEqual(hosts("--member", "bob"), [("analysis", "bob")])
        self.assertEqual(hosts("--user", "me", "--portable"), [("analysis", "me"), ("notebook", "me")])
        windows = self.cli("ssh-config", "--member", "bob", "--os", "windows", "--profile", "it's ‘mine’").stdout
        self.assertRegex(windows, r"""ProxyCommand powershell.exe -NoProfile -Command "[^"]*'--profile=it''s ‘‘mine’’'[^"]*"\n""")
        self.assertNotIn("--profile", self.cli("ssh-config", "--member", "bob", "--profile", "").stdout)
        for options in (
            [],
            ["--user", "bob", "--os", "windows"],
            ["--user", "bob", "--export", "kit"],
            ["--member", "bob", "--export", ""],
        ):
            self.cli("ssh-config", *options, code=2)

    def test_values_that_a_lookup_cannot_use(self):
        command = ["ssh-config", "--member", "bob", "--export", "kit"]
        for options in (["--profile", 'a" & b'], ["--profile", "a\nHost *"], ["--prefix", "*"]):
            self.assertIn("name", self.cli(*command, *options, code=1).stderr)
        self.assertIn("Would write", self.cli(*command, "--dry-run").stdout)
        self.edit(INSTANCES, "Role: analysis", "Name: notebook")
        self.assertIn("the same Name tag", self.cli(*command, code=1).stderr)
        self.edit(INSTANCES, "Name: notebook", 'Name: "a,*"')
        self.assertIn("cannot be looked up", self.cli(*command, code=1).stderr)
        self.assertFalse((self.project / "kit").exists())

    def test_other_files_are_kept(self):
        command = ["ssh-config", "--member", "bob", "--export", "kit"]
        self.cli(*command)
        self.cli(*command)
        self.write("kit/ssh_config", "Host mine\n")
        self.assertIn("is kept", self.cli(*command, code=1).stderr)
        self.assertEqual(self.read("kit/ssh_config"), "Host mine\n")


class Kit(MemberProject):
    PROFILE = "it's 50% $(touch ran); `touch ran`"
    ENTRIES = "ssh_config"

    def setUp(self):
        super().setUp()
        self.kit, self.requests, self.agent = self.home / "my kit", [], []
        self.instances = {name: {"state": "stopped", "tags": tags} for name, tags in self.tags().items()}
        self.instances["i-foreign"] = {"state": "running", "tags": {"Name": "analysis", "csis_config": "other"}}
        self.cli("ssh-config", "--member", "bob", "--export", self.kit, "--profile", self.PROFILE, "--identity", self.home / "key")
        # ssh takes ~ from the user database, not from HOME.
        self.edit(f"../my kit/{self.ENTRIES}", " ~/.ssh/", f" {self.home}/.ssh/")
        self.edit("../.aws/config", "quickstart", f'"{self.PROFILE}"')
        self.env["AWS_ENDPOINT_URL"] = self.serve(self.respond)
        self.env.pop("SSH_AUTH_SOCK", None)
        self.program(
            "session-manager-plugin",
            f"""[ "$1" != --version ] || exec echo 1.2.0.0
            id=$(printf %s "$5" | grep -o 'i-[a-z]*')
            [ -e "$HOME/$id.key" ] || ssh-keygen -q -t ed25519 -N '' -f "$HOME/$id.key" </dev/null
            exec {shlex.join(node_command("ssh_server.js"))} "$HOME/$id.key" "$id" """,
        )

    def describe(self, form):
        filters = {}
        for key, name in form.items():
            if key.endswith(".Name"):
                filters[name] = [value for one, value in form.items() if one.startswith(key.removesuffix("Name") + "Value")]
        items = ""
        for name, one in self.instances.items():
            facts = {f"tag:{key}": value for key, value in one["tags"].items()} | {"instance-state-name": one["state"]}
            if form.get("InstanceId.1", name) == name and all(facts.get(key) in values for key, values in filters.items()):
                items += f"<item><instanceId>{name}</instanceId><instanceState><name>{one['state']}</name></instanceState></item>"
        return f"<R><reservationSet><item><instancesSet>{items}</instancesSet></item></reservationSet></R>"

    def respond(self, path, headers, body):
        form = dict(parse_qsl(body))
        action = f"ec2:{form['Action']}" if "Action" in form else headers["X-Amz-Target"].replace("AmazonSSM.", "ssm:")
        self.requests.append(Request(action, "", path, "", body.encode()))
        if state := {"ec2:StartInstances": "running", "ec2:StopInstances": "stopped"}.get(action):
            self.instances[form["InstanceId.1"]]["state"] = state
        if action == "ssm:GetConnectionStatus":
            return 200, {"Status": self.agent.pop() if self.agent else "connected"}
        if action == "ssm:StartSession":
            return 200, {"SessionId": "s-1", "TokenValue": "t", "StreamUrl": "wss://example.invalid"}
        return 200, self.describe(form)

    def execute(self, *command, code=0, answers=""):
        result = subprocess.run(command, cwd=self.home, env=self.env, input=answers, capture_output=True, text=True, check=False)
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stderr if code else result.stdout

    def script(self, *arguments, **options):
        return self.execute("sh", self.kit / "instances.sh", *arguments, **options)

    def ssh(self, code=0):
        return self.execute("ssh", "-F", self.kit / self.ENTRIES, "analysis", "id", code=code)

    def test_a_day_and_a_replacement(self):
        self.assertIn("usage", self.script("stop", code=2))
        self.assertIn("Choose from: analysis\n", self.script("start", "notebook", code=1))
        self.assertRegex(self.script("status"), r"\Aanalysis +stopped +i-analysis\n\Z")
        self.assertIn("start it first", self.ssh(code=255))
        self.assertEqual(self.instances["i-analysis"]["state"], "stopped")

        self.agent.append("notconnected")
        self.assertEqual(self.script("connect", "analysis", "-T", "echo $HOME"), "bob@i-analysis: echo $HOME\n")
        self.assertEqual(self.agent, [])
        self.write(self.home / ".ssh/config", "Host *\n  User other\n  ConnectTimeout 77\n")
        self.assertRegex(self.script("connect", "analysis", "-G"), "(?s)user bob.*connecttimeout 77")
        (self.home / "i-analysis.key").unlink()
        self.assertIn("HOST IDENTIFICATION HAS CHANGED", self.ssh(code=255))

        self.instances["i-new"] = dict(self.instances["i-analysis"])
        self.assertIn("several instances", self.ssh(code=255))
        self.assertIn("several instances", self.script("stop", "analysis", "--yes", code=1))
        self.instances["i-analysis"]["state"] = "terminated"
        self.assertEqual(self.ssh(), "bob@i-new: id\n")

        self.assertIn("Nothing was stopped", self.script("stop", "analysis", answers="n\n", code=1))
        self.script("stop", "analysis", answers="y\n")
        self.assertEqual([self.instances[one]["state"] for one in ("i-new", "i-foreign")], ["stopped", "running"])
        self.instances["i-new"]["state"] = "terminated"
        self.assertIn("no instance has its tags", self.script("status", code=1))

        self.assertEqual(denied_by(self.policy(), self.requests, {name: one["tags"] for name, one in self.instances.items()}), [])
        self.assertEqual(list(self.home.rglob("ran")), [])


if __name__ == "__main__":
    main(node=NODE_TOOLS, ssh=shutil.which("ssh"), aws=shutil.which("aws"))
