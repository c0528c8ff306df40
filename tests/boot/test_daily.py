# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`status`, `stop`, `start`, `reboot`, `console-log`, `ssh-config` and `connect --forward`, against the emulator.

The AWS CLI is simulated.
"""

import base64
import json
import shutil
import subprocess
import urllib.request

from support import EMULATOR, INSTANCES, ProjectTest, main
from terminal import on_terminal


class LaunchedInstance(ProjectTest):
    def setUp(self):
        super().setUp()
        self.generate()
        self.start_emulator()
        self.ec2 = self.aws("ec2")
        self.image = self.ec2.register_image(Name="stock")["ImageId"]
        self.namesake, self.instance = self.launch(), self.launch()
        self.mark_launched(self.instance)
        self.edit(INSTANCES, "name: notebook", "name: planned")
        records = self.read("meta-state/launch-params.yaml").partition("\n  notebook:")[0]
        self.write("meta-state/launch-params.yaml", records + "\n")

    def launch(self):
        tags = [{"ResourceType": "instance", "Tags": [{"Key": "Name", "Value": "analysis"}]}]
        launched = self.ec2.run_instances(ImageId=self.image, InstanceType="t3.micro", MinCount=1, MaxCount=1, TagSpecifications=tags)
        return launched["Instances"][0]["InstanceId"]

    def state(self, instance):
        return self.ec2.describe_instances(InstanceIds=[instance])["Reservations"][0]["Instances"][0]["State"]["Name"]

    def intercept(self, change):
        """`change(request)` can return a status and a body in place of the emulator's."""
        emulator = self.ec2.meta.endpoint_url
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))

        def respond(path, headers, body):
            return change(body) or (
                200,
                direct.open(urllib.request.Request(emulator + path, body.encode(), dict(headers))).read().decode(),
            )

        self.env["AWS_ENDPOINT_URL"] = self.serve(respond)


class Power(LaunchedInstance):
    def status(self, *names, code=0):
        return {one["name"]: one["state"] for one in json.loads(self.cli("status", *names, "--json", code=code).stdout)["instances"]}

    def test_stop_and_start(self):
        self.assertRegex(self.cli("status").stdout, rf"\nanalysis +running +{self.instance} +analysis-001\nplanned +not-launched\n")
        self.assertIn("Would stop", self.cli("stop", "analysis", "--dry-run").stdout)
        self.assertIn("Not approved", self.cli("stop", "analysis", answers="n\n", code=1).text)
        self.assertEqual(self.state(self.instance), "running")

        self.assertIn("erases instance store", self.cli("stop", "analysis-001", answers="y\n").text)
        self.assertEqual((self.state(self.instance), self.state(self.namesake)), ("stopped", "running"))
        self.assertEqual(self.status("analysis"), {"analysis": "stopped"})
        self.assertIn("is stopped", self.cli("stop", "analysis").stdout)
        self.assertIn("cs-image-system start", self.cli("connect", "analysis", code=1).text)

        self.cli("start", "analysis")
        self.assertEqual(self.state(self.instance), "running")
        self.assertIn("has not been launched", self.cli("start", "planned", code=1).text)
        self.assertIn("is not declared", self.cli("stop", "other", "--yes", code=1).text)

        self.ec2.terminate_instances(InstanceIds=[self.instance])
        self.assertEqual(self.status(code=1), {"analysis": "missing", "planned": "not-launched"})
        self.assertIn("state sync", self.cli("stop", "analysis", "--yes", code=1).text)
        self.assertEqual(self.state(self.namesake), "running")

    def test_a_start_can_wait_for_capacity(self):
        self.ec2.stop_instances(InstanceIds=[self.instance])
        refusals = [(400, "<Response><Errors><Error><Code>InsufficientInstanceCapacity</Code></Error></Errors></Response>")] * 2
        self.intercept(lambda request: "StartInstances" in request and refusals and refusals.pop())
        self.assertIn("move analysis --zone", self.cli("start", "analysis", code=1).text)
        self.assertIn("such as 30m", self.cli("start", "analysis", "--wait", "soon", code=2).text)
        self.assertIn("Waiting until AWS has capacity", self.cli("start", "analysis", "--wait", "5m").text)
        self.assertEqual(self.state(self.instance), "running")

    def test_reboot_and_the_console_log(self):
        reboots, logs = [], [b"", b"\x1b[2Jpanic\x07\r\nhalted\r\n"]

        def respond(request):
            if "RebootInstances" in request:
                reboots.append(request)
            if "Latest=true" in request:
                return 400, "<Response><Errors><Error><Code>UnsupportedOperation</Code></Error></Errors></Response>"
            output = "GetConsoleOutput" in request and f"<output>{base64.b64encode(logs.pop()).decode()}</output>"
            return output and (200, f"<GetConsoleOutputResponse>{output}</GetConsoleOutputResponse>")

        self.assertIn("Linux version", self.cli("console-log", "analysis").stdout)
        self.intercept(respond)
        self.assertEqual(self.cli("console-log", "analysis").stdout, "panic\nhalted\n")
        self.assertIn("no console output", self.cli("console-log", "analysis", code=1).text)
        self.assertIn("Not approved", self.cli("reboot", "analysis", answers="n\n", code=1).text)
        self.assertIn("Requested a reboot", self.cli("reboot", "analysis", answers="y\n").stdout)
        self.ec2.stop_instances(InstanceIds=[self.instance])
        self.assertIn("Use `cs-image-system start analysis`", self.cli("reboot", "analysis", "--yes", code=1).text)
        self.assertEqual([self.instance in request for request in reboots], [True])

    def test_what_was_not_checked_is_unknown(self):
        self.edit("cfg/aws.yml", "123456789012", "210987654321")
        self.assertEqual(self.status("analysis", code=1), {"analysis": "unknown"})
        self.assertIn("Wrong AWS account", self.cli("stop", "analysis", "--yes", code=1).text)
        self.write(INSTANCES, "instances: []\n")
        self.assertEqual(self.status(code=1), {"analysis": "unknown"})

    def test_a_change_that_does_not_happen_fails(self):
        def describe(state):
            item = f"<instanceId>{self.instance}</instanceId><instanceState><name>{state}</name></instanceState>"
            item += "<stateReason><message>Client.InvalidKMSKey.InvalidState</message></stateReason>"
            items = f"<reservationSet><item><instancesSet><item>{item}</item></instancesSet></item></reservationSet>"
            return 200, f"<DescribeInstancesResponse>{items}</DescribeInstancesResponse>"

        states = ["stopped", "stopped", "pending", "stopped", "running", "terminated"]
        self.ec2.stop_instances(InstanceIds=[self.instance])
        self.intercept(lambda request: "DescribeInstances" in request and describe(states.pop(0)))
        self.assertIn("InvalidKMSKey", self.cli("start", "analysis", code=1).text)
        self.assertIn("terminated", self.cli("stop", "analysis", "--yes", code=1).text)
        self.assertEqual(states, [])


class Ssh(LaunchedInstance):
    def settings(self, *arguments):
        lines = subprocess.check_output(["ssh", "-G", *arguments], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL, text=True)
        return dict(line.split(" ", 1) for line in lines.splitlines())

    def test_entries(self):
        profile = "50% of $(touch ran); x"
        self.edit("cfg/aws.yml", "profile_name: quickstart", f"profile_name: '{profile}'")
        self.edit("../.aws/config", "quickstart", f'"{profile}"')
        self.program("aws", f'printf "%s\\n" "$@" >{self.home}/arguments')
        command = ["ssh-config", "--user", "bob", "--identity", "my key", "--prefix", "lab-", "--out", "ssh/lab.conf"]
        self.assertIn("Host lab-analysis\n", self.cli(*command, "--dry-run").stdout)
        self.assertFalse((self.project / "ssh").exists())
        self.assertIn("'planned' has not been launched", self.cli(*command).stderr)
        self.write("config", self.cli(*command).stdout.splitlines()[-1] + "\n")

        settings = self.settings("-F", self.project / "config", "lab-analysis")
        self.assertEqual(
            [settings[key] for key in ("hostname", "user", "identityfile")], [self.instance, "bob", str(self.project / "my key")]
        )
        self.assertEqual(settings["serveraliveinterval"], "60")
        subprocess.run(["ssh", "-F", "config", "lab-analysis"], cwd=self.project, env=self.env, input=b"", capture_output=True, check=False)
        arguments = (self.home / "arguments").read_text().splitlines()
        self.assertEqual(arguments[:8], ["ssm", "start-session", "--target", self.instance, "--region", "us-east-2", "--profile", profile])
        self.assertFalse((self.project / "ran").exists())

    def test_files_survive_errors(self):
        self.write("config", "Host mine\n")
        self.assertIn("is kept", self.cli("ssh-config", "--user", "bob", "--out", "config", code=1).text)
        self.assertEqual(self.read("config"), "Host mine\n")
        command = ["ssh-config", "--out", "lab.conf"]
        self.cli(*command, "--user", "bob")
        written = self.read("lab.conf")
        for options in (["--user", "bob\nHost *"], ["--user", "bob", "--prefix", "*"], ["--user", "bob", "--identity", "${HOME}"]):
            self.assertIn("name", self.cli(*command, *options, code=1).text)
        self.intercept(lambda _: (403, "denied"))
        self.cli(*command, "--user", "carol", code=1)
        self.assertEqual(self.read("lab.conf"), written)

    def print_ssh_settings(self):
        for program in ("aws", "session-manager-plugin"):
            self.program(program, "exit 1")
        self.program("ssh", f'exec {shutil.which("ssh")} -G -F /dev/null "$@"')

    def test_a_command_gets_a_terminal_if_there_is_one(self):
        self.print_ssh_settings()
        command = ["connect", "analysis", "--user", "bob", "--command", "jupyter-lab"]
        self.assertIn("requesttty true", on_terminal(self, *command))
        self.assertIn("requesttty auto", self.cli(*command).stdout)

    def test_connect_waits_for_a_starting_agent(self):
        self.print_ssh_settings()
        absent = [(400, {"__type": "InvalidInstanceId"})] * 2
        self.intercept(lambda request: "RunShellScript" in request and absent and absent.pop())
        self.assertIn("Waiting for analysis", self.cli("connect", "analysis", "--user", "bob").stderr)
        self.assertEqual(absent, [])
        self.assertNotIn("Waiting", self.cli("connect", "analysis", "--user", "bob").stderr)

        # A member may send no command, but may ask whether the agent is connected.
        denied, absent = (400, {"__type": "AccessDeniedException"}), [(200, {"Status": "notconnected"})] * 2
        self.intercept(lambda request: denied if "RunShellScript" in request else '"Target"' in request and absent and absent.pop())
        self.assertIn("Waiting for analysis", self.cli("connect", "analysis", "--user", "bob").stderr)
        self.assertEqual(absent, [])

    def test_forwarding(self):
        self.print_ssh_settings()
        printed = self.cli("connect", "analysis", "--user", "bob", "--forward", "8888", "--forward", "9000:80").stdout.splitlines()
        for line in ("[127.0.0.1]:8888 [localhost]:8888", "[127.0.0.1]:9000 [localhost]:80"):
            self.assertIn("localforward " + line, printed)
        self.assertIn("exitonforwardfailure yes", printed)
        self.assertIn("serveraliveinterval 60", printed)
        self.assertIn("require --user", self.cli("connect", "analysis", "--forward", "8888", code=2).text)
        for port in ("0", "65536", "80:host:80", "80:", "http"):
            self.assertIn("PORT", self.cli("connect", "analysis", "--user", "bob", "--forward", port, code=2).text)


if __name__ == "__main__":
    main(emulator=EMULATOR, ssh=shutil.which("ssh"))
