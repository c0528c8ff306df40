# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs every command and action with --dry-run in a deployed project, where it would otherwise change something."""

import contextlib
import functools
import json
import pathlib
import re
import subprocess
import typing

import boto3
from project import PROGRAM, ProjectTest

IDENTITY = pathlib.Path(__file__).resolve().parents[1] / "data/complete.age-identity"
RECIPIENT = "age1yza4f98vt6kq8fuxq97eelmu7exd0uw06azgfwln0s4adfwrkf7qq2pnll"
PROVIDER = 'provider "aws" {\n  region = "us-east-2"\n}\n'

# Logs, locks and working copies. The files in generated/ are the result of a dry run.
SCRATCH = re.compile(r"(generated|_private|_bootstrap|\.csis/(runs|tools))/|\.csis/sandbox/[^/]*$|\.csis/sandbox/data/|.*\.lock$")


class Case(typing.NamedTuple):
    arguments: str = ""
    shows: str = ""  # proves that the command got as far as the change that it did not make
    code: int = 0


def rejected(arguments=""):
    return Case(arguments, "does not support --dry-run", 2)


def dry_run(arguments):
    return Case(arguments, "The files are generated")


STEP = "--lifecycle storage --root disks"
STATELESS_STEP = "--no-dry-run --root disks --estate disks --tofu tofu"
MIGRATION = "--workspace disks --run 1"
CASES = {
    "access": [Case("", "login with sudo")],
    "add user": [Case("newcomer", "This would add")],
    "apply": [dry_run("storage --yes")],
    "apply-check": [Case("--lifecycle storage")],
    "bake": [Case("--yes", "Nothing was baked")],
    "bootstrap": [Case("--yes", ": Create.")],
    "build-all": [dry_run("--no-dry-run")],
    "commands": [Case()],
    "completion": [Case("bash")],
    "config-drift": [Case()],
    "connect": [Case("web", "aws ssm start-session")],
    "console-log": [Case("web", "Linux")],
    "cost": [Case("", "Total")],
    "decrypt": [rejected("--file groups/people.yaml --field last_name")],
    "destroy": [Case("--yes", "will be deleted")],
    "dispose": [Case("image --all --no-dry-run", "would dispose")],
    "encrypt": [rejected("--file groups/people.yaml --field email"), Case("secret", "ENC[age:")],
    "explain": [Case("results")],
    "forget": [rejected("instance web")],
    "gate-plan": [rejected("--planfile tfplan"), Case("plan.json")],
    "generate": [dry_run("--no-dry-run --no-tool")],
    "iam-policy": [Case("", "ec2:RunInstances")],
    "identity export-gids": [Case("", "expected a JSON object", 2)],
    "image prerequisites": [Case("workbench")],
    "image register": [rejected("workbench --ami ami-0a1b2c3d4e5f60031")],
    "init": [rejected("another")],
    "init-config": [rejected("another")],
    "mask": [Case()],
    "materialize": [rejected("generated/storage/disks/storage-generation copy")],
    "plan": [dry_run("storage")],
    "preflight": [Case()],
    "project new": [rejected("staging")],
    "project rename": [rejected("lab")],
    "public-safe": [Case("--tree cfg")],
    "reboot": [Case("web --yes", "Would reboot")],
    "reencrypt": [Case("", "3 value(s) in 1 file(s) would be")],
    "release": [rejected("workbench")],
    "remove": [rejected("results"), Case("user bob", "This would remove")],
    "rename": [rejected("storage results output")],
    "replace": [rejected("web")],
    "move": [rejected("web --zone us-east-2b --yes")],
    "review": [Case()],
    "rules": [Case()],
    "run": [dry_run("storage --no-dry-run --no-tool")],
    "sandbox env": [Case()],
    "sandbox move-records": [rejected()],
    "sandbox reset": [rejected()],
    "sandbox start": [rejected()],
    "sandbox status": [Case()],
    "sandbox stop": [rejected()],
    "schema": [Case()],
    "self-test": [Case("--profile quickstart --yes", "and then removes them")],
    "setup": [rejected()],
    "sign-in": [rejected("lab")],
    "side-effect root-snapshot": [rejected(f"web {STEP} --no-dry-run")],
    "side-effect list": [rejected(f"stop:web {STEP}")],
    **{
        f"side-effect {action}": [rejected(f"machines {STEP} --no-dry-run")]
        for action in ("set-types", "release-addresses", "assign-addresses", "detach", "secure-ssh", "grant-access")
    },
    **{
        f"side-effect {action}": [rejected(f"results {STEP} --no-dry-run")]
        for action in ("check-detached", "stop", "snapshot", "final-snapshot", "empty", "delete-snapshot", "restore", "update-instances")
    },
    "side-effect delete-leftover": [rejected(f"storages/results:vol-0123 {STEP} --no-dry-run")],
    "ssh-config": [Case("--user bob --out hosts.conf", "Host web")],
    "ssh-instructions": [Case("--out login.txt", "No instance has its SSH port open", 1)],
    "start": [Case("web", "is running")],
    "state import": [rejected()],
    "state query": [Case()],
    "state sync": [Case("", "meta-state")],
    "state-migration backup": [rejected(MIGRATION)],
    "state-migration begin": [rejected(f"{MIGRATION} --backend-config new.hcl --location local://new")],
    "state-migration finish": [rejected(MIGRATION)],
    "stateless apply": [Case("added --estate added --yes --records records --lease --outputs outputs.json", "aws_sns_topic.added")],
    "stateless check": [Case("added")],
    "stateless delete-records": [rejected("added --estate added --records records")],
    "stateless destroy": [Case("added --estate renamed --yes", "aws_sns_topic.old")],
    "stateless export-state": [rejected("exported.tfstate renamed --estate renamed")],
    "stateless foreign": [Case("added --estate added")],
    "stateless import-state": [Case("topic.tfstate imported --estate imported --yes", "aws_sns_topic.imported")],
    "stateless list-records": [Case("added --records records")],
    "stateless mv": [Case("aws_sns_topic.old aws_sns_topic.renamed renamed --estate renamed --yes", "aws_sns_topic.renamed")],
    "stateless onboard": [Case("added", "estate.csis.hcl")],
    "stateless plan": [Case("added --estate added", "aws_sns_topic.added")],
    **{f"stateless-step {action}": [rejected(STATELESS_STEP)] for action in ("plan", "check", "apply", "outputs", "export")},
    "snapshot create": [rejected("results")],
    "snapshot delete": [rejected("snap-0123456789abcdef0 --yes")],
    "snapshot list": [Case()],
    "snapshot restore": [rejected("snap-0123456789abcdef0 --as copy")],
    "status": [Case("", "running")],
    "stop": [Case("web --yes", "Would stop")],
    "undelete": [rejected("storage results")],
    "unmount": [rejected("storage --instance web --storage results --mount-point /mnt/results --confirm")],
    "upgrade": [rejected("instance web")],
    "upgrade-modules": [Case("--write", "-# edited")],
    "upgrade-defaults": [Case("", "not a single-file project", 1)],
    "validate": [Case()],
    "verify assert": [Case("web", "no verification", 1)],
    "verify instance": [rejected("web")],
    "write-defaults": [Case("", "not a single-file project", 1)],
}


def listed_in_help(*command):
    """The commands of the program, or the actions of a command."""
    text = subprocess.run([PROGRAM, *command, "--help" if command else "--help-all"], capture_output=True, text=True, check=True).stdout
    text = re.sub(r".*  Same as '.*", "", text)  # an alias
    return re.findall(r"^  ([a-z][a-z-]+)  +\S", text.partition("\nActions:")[2] if command else text, re.MULTILINE)


class DryRun(ProjectTest):
    # AWS_ENDPOINT_URL points to the sandbox. Unlike --target sandbox, this lets `bootstrap` and `connect` work.
    target = "cloud"

    @classmethod
    @functools.cache
    def client(cls, service):
        return boto3.Session("sandbox", "sandbox", region_name="us-east-2").client(service, endpoint_url=cls.ec2.meta.endpoint_url)

    def write(self, name, text, mode="w"):
        (self.root / name).parent.mkdir(exist_ok=True)
        with (self.root / name).open(mode) as file:
            file.write(text)

    def deploy(self):
        self.set("storages", "results", groups=["research"])
        self.set("storages", "spare", groups=["research"])
        self.set("instances", "web", image="workbench")
        self.cli("apply", "--yes")
        (instance,) = self.running()
        self.cli("image", "register", "workbench", "--ami", self.ec2.create_image(InstanceId=instance, Name="unused")["ImageId"])

    def prepare_project_changes(self):
        self.set("storages", "more", groups=["research"])
        config = "cfg/_config.yml"
        self.write(config, (self.root / config).read_text().replace("\nconfig:\n", "\nconfig:\n  bake_images: true\n"))
        self.write("cfg/_config.yml", f"encryption:\n  recipients: [{RECIPIENT}]\n", "a")
        self.cli("encrypt", "--file", "groups/people.yaml", "--field", "last_name")
        self.write("tfmodules/aws_storage_ebs/main.tf", "# edited\n", "a")
        self.write("plan.json", '{"format_version": "1.2", "resource_changes": []}')
        self.cli("generate", "--no-tool")
        self.set("storages", "latest", groups=["research"])  # meta-state does not know of these two edits
        self.set("storages", "renamed", groups=["research"], moved_from=["spare"])
        self.remove("storages", "spare")

    def prepare_stateless_changes(self):
        (self.root / "records").mkdir()
        for name in ("added", "renamed", "imported"):
            self.write(f"{name}/main.tf", PROVIDER + f'resource "aws_sns_topic" "{name}" {{ name = "{name}" }}\n')
        sns = self.client("sns")
        tags = {"tofu-estate": "renamed", "tofu-address": "aws_sns_topic.old"}
        sns.create_topic(Name="renamed", Tags=[{"Key": key, "Value": value} for key, value in tags.items()])
        arn = sns.create_topic(Name="imported")["TopicArn"]
        topic = {
            "mode": "managed",
            "type": "aws_sns_topic",
            "name": "imported",
            "provider": 'provider["registry.opentofu.org/hashicorp/aws"]',
        }
        topic["instances"] = [{"schema_version": 0, "attributes": {"id": arn, "arn": arn, "name": "imported"}}]
        self.write("topic.tfstate", json.dumps({"version": 4, "serial": 1, "lineage": "1", "resources": [topic]}))

    def observe(self):
        """The files of the project and the resources in the emulator, by name."""
        paths = {str(path.relative_to(self.root)): path for path in self.root.rglob("*") if path.is_file()}
        found = {name: path.read_bytes() for name, path in paths.items() if not SCRATCH.match(name)}
        sns = self.client("sns")
        for topic in sns.list_topics()["Topics"]:
            found[topic["TopicArn"]] = sns.list_tags_for_resource(ResourceArn=topic["TopicArn"])["Tags"]
        return found | {
            "instances": self.running(),
            "volumes": self.ec2.describe_volumes()["Volumes"],
            "images": self.ec2.describe_images(Owners=["self"])["Images"],
            "security groups": self.ec2.describe_security_groups()["SecurityGroups"],
            "endpoints": self.ec2.describe_vpc_endpoints()["VpcEndpoints"],
            "buckets": self.s3.list_buckets()["Buckets"],
            "roles": self.client("iam").list_roles()["Roles"],
        }

    def check(self, case, arguments):
        done = subprocess.run([PROGRAM, *arguments], input="yes\n", capture_output=True, text=True, env=self.environment, check=False)
        before, after = self.observed, self.observe()
        self.observed = after
        changed = [name for name in before | after if before.get(name) != after.get(name)]
        self.assertEqual(changed, [])
        self.assertEqual(done.returncode, case.code, done.stdout + done.stderr)
        self.assertIn(case.shows, done.stdout + done.stderr)

    def test_every_command_and_action_has_a_case(self):
        names = [f"{command} {action}".strip() for command in listed_in_help() for action in listed_in_help(command) or [""]]
        self.assertCountEqual(names, CASES)

    def test_nothing_changes(self):
        self.enterContext(contextlib.chdir(self.root))
        self.environment |= {"CSIS_CONFIG_IDENTITY": str(IDENTITY), "CSIS_NO_DOWNLOAD": "1"}
        self.deploy()
        self.prepare_project_changes()
        self.prepare_stateless_changes()
        self.observed = self.observe()
        for name, cases in CASES.items():
            for case in cases:
                words = name.split() + case.arguments.split()
                lines = [[*words, "--dry-run"]]
                if case.code == 2 or name == "reencrypt":  # the others take too long to repeat
                    plain = [word for word in words if word != "--no-dry-run"]
                    lines += [["--dry-run", *plain], [plain[0], "--dry-run", *plain[1:]]]
                for line in lines:
                    with self.subTest(" ".join(line)):
                        self.check(case, line)
