# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""EC2, SSM and the metadata service for one instance, simulated on a loopback port."""

import base64
import concurrent.futures
import gzip
import hashlib
import json
import re
import urllib.error
import urllib.request

from strictaws import has_valid_signature
from support import IDENTITY, ProjectTest

INSTANCE = """<DescribeInstancesResponse><reservationSet><item><instancesSet><item><instanceId>i-1</instanceId>
<imageId>ami-0a1b2c3d4e5f60031</imageId><instanceState><name>running</name></instanceState>
<tagSet><item><key>Name</key><value>analysis</value></item></tagSet></item></instancesSet></item></reservationSet></DescribeInstancesResponse>"""


def parameters_of(data, when):
    encoded = base64.b64encode(data)
    parts = re.findall(".{1,4000}", encoded.decode())
    head = f"{len(parts)} {hashlib.sha256(encoded).hexdigest()}"
    return {str(index): {"Value": f"{head} {part}", "LastModifiedDate": when} for index, part in enumerate(parts)}


class SimulatedServices(ProjectTest):
    """A subclass runs the commands of SSM with run_as_agent()."""

    instance_id = "i-1"
    serves_program = True
    instance_profile = "QuickstartSession"

    def setUp(self):
        super().setUp()
        self.agent = self.enterContext(concurrent.futures.ThreadPoolExecutor())
        self.env["AWS_ENDPOINT_URL"] = self.serve(self.respond)

    def get_parameter(self, name):
        if "/accounts/reconciler/" in name and self.serves_program:
            program = gzip.compress(self.read("generated/*/*/*/reconciler.py").encode(), mtime=0)
            return 200, {"Parameter": parameters_of(program, 0)[name.rpartition("/")[2]]}
        return 400, {"__type": "ParameterNotFound"}

    def metadata(self, path):
        profile = {"InstanceProfileArn": "arn:aws:iam::123456789012:instance-profile/" + self.instance_profile}
        keys = {"AccessKeyId": "ASIAGUEST", "SecretAccessKey": "mocksecret", "Token": "mock/token+1="}
        return {
            "api/token": "token",
            "placement/region": "us-east-2",
            "services/domain": "amazonaws.com",
            "instance-id": self.instance_id,
            "user-data": "the user data",
            "iam/info": json.dumps(profile, indent=2, separators=(",", " : ")),
            "iam/security-credentials/": "role",
            "iam/security-credentials/role": json.dumps(keys, indent=2, separators=(",", " : ")),
        }[path.removeprefix("/latest/").removeprefix("meta-data/")]

    def respond(self, path, headers, body):
        if path.startswith("/latest/"):
            return 200, self.metadata(path)
        if headers["X-Amz-Target"] == "AmazonSSM.GetParameter":
            return self.get_parameter(json.loads(body)["Name"])
        if headers["X-Amz-Target"] == "AmazonSSM.SendCommand":
            script = "\n".join(json.loads(body)["Parameters"]["commands"])
            self.invocation = self.agent.submit(self.run_as_agent, script)
            return 200, {"Command": {"CommandId": "c" * 36}}
        if headers["X-Amz-Target"] and not self.invocation.done():
            return 200, {"Status": "InProgress"}
        if headers["X-Amz-Target"]:
            result = self.invocation.result()
            status = "Failed" if result.returncode else "Success"
            output = {"StandardOutputContent": result.stdout, "StandardErrorContent": result.stderr}
            return 200, {"Status": status, "ResponseCode": result.returncode} | output
        return 200, IDENTITY if "GetCallerIdentity" in body else INSTANCE


class Emulated(SimulatedServices):
    """Applies go to the emulator. Before each command, a subclass's update_disks() plays EBS."""

    def setUp(self):
        super().setUp()
        (self.home / "bin/tofu").unlink()
        self.commands, self.is_reachable = 0, True
        server = self.env["AWS_ENDPOINT_URL"]
        self.addCleanup(self.cli, "sandbox", "stop")
        self.emulator = json.loads(self.cli("sandbox", "start", "--json").stdout)["endpoint"]
        variables = (
            self.env | json.loads(self.cli("sandbox", "env", "--json").stdout) | {"CSIS_TARGET": None, "AWS_ENDPOINT_URL_SSM": server}
        )
        self.env = {name: value for name, value in variables.items() if value is not None}
        self.ec2 = self.aws("ec2")

    def respond(self, path, headers, body):
        action = (headers["X-Amz-Target"] or "").removeprefix("AmazonSSM.")
        if action == "SendCommand":
            self.commands += 1
            if not self.is_reachable:
                return 400, {"__type": "InvalidInstanceId"}
            self.update_disks()
        if action in ("", "SendCommand", "GetCommandInvocation"):
            return super().respond(path, headers, body)
        if "urllib" in headers["User-Agent"] and not (
            has_valid_signature("POST", path, headers, body.encode()) and headers["X-Amz-Security-Token"] == "mock/token+1="
        ):
            return 403, {"__type": "InvalidSignatureException"}
        forwarded = urllib.request.Request(self.emulator, body.encode(), {key: value for key, value in headers.items() if key != "Host"})
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(forwarded) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()

    def volumes(self):
        found = self.ec2.describe_volumes(Filters=[{"Name": "tag:csis_config", "Values": ["quickstart"]}])["Volumes"]
        return {
            next(tag["Value"] for tag in one["Tags"] if tag["Key"] == "Name"): one
            for one in found
            if any(tag["Key"] == "Name" for tag in one["Tags"])
        }

    def apply(self, *flags, code=0):
        result = self.cli("apply", "--yes", *flags, code=code).text
        print(*re.findall(".*(?:Update|[Pp]ending).*", result), sep="\n", flush=True)
        return result
