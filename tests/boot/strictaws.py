# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A loopback proxy in front of the emulator that checks keys, signatures and arguments as AWS does, and records the IAM actions.

It also has AWS's short pages and, on request, its delays: see slowaws.py.
"""

import contextlib
import http.client
import http.server
import json
import re
import ssl
import sys
import threading
import time
import typing
from urllib.parse import parse_qs, unquote, urlsplit

from awsmodel import violations
from botocore.auth import S3SigV4Auth, SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from policies import Check
from refusals import REFUSALS
from slowaws import SlowAws
from support import SOURCE, ProjectTest

sys.path.insert(0, str(SOURCE / "packaging/sandbox"))
from actions import action_of  # noqa: E402

# A key is named after the second in which it expires. It works a little longer, for requests that are on their way.
KEY_LIFE, GRACE = 10, 10
ISSUE_KEY = f"""end=$(($(date +%s) + {KEY_LIFE}))
printf '{{"Version": 1, "AccessKeyId": "ASIAEXPIRES%s", "SecretAccessKey": "mocksecret", "SessionToken": "mocktoken", "Expiration": "%s"}}' \\
    $end "$(date -u -d @$end +%FT%TZ)"
"""
RECOMPUTED = ("Expect", "Content-Length")
ACCOUNT = "123456789012"
IAM = f"arn:aws:iam::{ACCOUNT}:"
INSTANCE_ACTIONS = {
    *("ec2:" + name for name in "StartInstances StopInstances TerminateInstances ModifyInstanceAttribute CreateTags DeleteTags".split()),
    *("ssm:" + name for name in "StartSession SendCommand GetConnectionStatus".split()),
}
# The operations whose IAM action has another name, and the actions that AWS checks besides an operation's own.
PERMISSIONS = {
    "sts:GetCallerIdentity": [],
    "monitoring:GetMetricStatistics": ["cloudwatch:GetMetricStatistics"],
    "s3:HeadBucket": ["s3:ListBucket"],
    "s3:HeadObject": ["s3:GetObject"],
    "s3:ListObjectsV2": ["s3:ListBucket"],
    "s3:ListObjectVersions": ["s3:ListBucketVersions"],
    "s3:DeleteObjects": ["s3:DeleteObject", "s3:DeleteObjectVersion"],
    "s3:GetBucketAccelerateConfiguration": ["s3:GetAccelerateConfiguration"],
    "s3:GetBucketEncryption": ["s3:GetEncryptionConfiguration"],
    "s3:GetBucketLifecycleConfiguration": ["s3:GetLifecycleConfiguration"],
    "s3:GetBucketReplication": ["s3:GetReplicationConfiguration"],
    "s3:GetObjectLockConfiguration": ["s3:GetBucketObjectLockConfiguration"],
    "s3:GetPublicAccessBlock": ["s3:GetBucketPublicAccessBlock"],
    "s3:PutPublicAccessBlock": ["s3:PutBucketPublicAccessBlock"],
    "s3:DeletePublicAccessBlock": ["s3:PutBucketPublicAccessBlock"],
    "s3:DeleteBucketOwnershipControls": ["s3:PutBucketOwnershipControls"],
    "s3:PutBucketLifecycleConfiguration": ["s3:PutLifecycleConfiguration"],
    "s3:DeleteBucketLifecycle": ["s3:PutLifecycleConfiguration"],
    "ec2:CreateVpcEndpoint": ["ec2:CreateVpcEndpoint", "route53:AssociateVPCWithHostedZone"],
    "elasticfilesystem:CreateFileSystem": [
        "elasticfilesystem:CreateFileSystem",
        "elasticfilesystem:TagResource",
        "iam:CreateServiceLinkedRole",
    ],
    "elasticfilesystem:CreateMountTarget": ["elasticfilesystem:CreateMountTarget", "ec2:CreateNetworkInterface"],
    "elasticfilesystem:DeleteMountTarget": ["elasticfilesystem:DeleteMountTarget", "ec2:DeleteNetworkInterface"],
}


PERMISSIONS |= {
    f"budgets:Describe{name}": ["budgets:ViewBudget"] for name in ("Budget", "NotificationsForBudget", "SubscribersForNotification")
}
PERMISSIONS |= {
    f"budgets:{verb}{name}": ["budgets:ModifyBudget"] for verb in ("Create", "Update", "Delete") for name in ("Budget", "Notification")
}


class Request(typing.NamedTuple):
    action: str
    key: str
    path: str
    query: str
    body: bytes
    region: str = "us-east-2"
    is_own: bool = False  # sent by the product's own client, and not by OpenTofu or its provider

    def is_write(self):
        return not re.match(r"\w+:(Describe|Get|Head|List)", self.action)

    def resources(self, text, form):
        """The ARNs that the request names, or `*` for a kind of resource that no policy narrows."""
        ssm = f"arn:aws:ssm:{self.region}:{ACCOUNT}:"
        if self.action.startswith("s3:"):
            target = "arn:aws:s3:::" + unquote(self.path).strip("/").removeprefix("v20180820/tags/arn:aws:s3:::")
            return [f"{target}/{key}" for key in re.findall("<Key>(.*?)</Key>", text)] if self.action == "s3:DeleteObjects" else [target]
        if self.action.startswith("iam:"):
            return [
                IAM + ("instance-profile/" + form["InstanceProfileName"] if "InstanceProfileName" in form else "role/" + form["RoleName"])
            ]
        if self.action.startswith("budgets:"):
            return [f"arn:aws:budgets::{ACCOUNT}:budget/" + re.search(r'(?:"BudgetName": ?"|:budget/)([^"]*)', text)[1]]
        if self.action.startswith("scheduler:"):
            return [f"arn:aws:scheduler:{self.region}:{ACCOUNT}:schedule/default/" + self.path.rpartition("/")[2]]
        # AWS's public parameters have no account in their ARN, but the evaluator requires one.
        if self.action.startswith("ssm:") and (name := re.search(r'"(?:Name|ResourceId)": ?"(/[^"]*)', text)):
            return [f"{ssm}parameter{name[1]}"]
        if self.action not in INSTANCE_ACTIONS:
            return ["*"]
        named = form.values() if self.action.startswith("ec2:") else re.findall(r'"(?:Target|InstanceIds)": ?\[?"([^"]*)', text)
        found = [f"arn:aws:ec2:{self.region}:{ACCOUNT}:instance/{one}" for one in named if one.startswith("i-")]
        if self.action in ("ssm:StartSession", "ssm:SendCommand"):
            document = json.loads(text).get("DocumentName", "SSM-SessionManagerRunShell")
            found.append(f"{ssm}document/{document}")
        return found or ["*"]

    def checks(self, tags):
        """What AWS checks for this request. `tags` has the tags of instances by ID."""
        text = self.body.decode(errors="replace")
        form = {name: values[0] for name, values in parse_qs(text).items()}
        context = {"aws:RequestedRegion": self.region, "iam:AWSServiceName": self.action.partition(":")[0] + ".amazonaws.com"}
        needed = {(action, one) for action in PERMISSIONS.get(self.action, [self.action]) for one in self.resources(text, form)}
        if role := form.get("IamInstanceProfile.Name") or (self.action == "iam:AddRoleToInstanceProfile" and form["RoleName"]):
            needed.add(("iam:PassRole", IAM + "role/" + role))
            context["iam:PassedToService"] = "ec2.amazonaws.com"
        needed |= {("iam:PassRole", role) for role in re.findall(r'RoleArn": ?"([^"]*)', text)}
        if "TagSpecification.1.ResourceType" in form:
            needed.add(("ec2:CreateTags", "*"))

        def tag_keys(resource):
            own = tags.get(resource.partition(":instance/")[2], {})
            return {prefix + key: value for key, value in own.items() for prefix in ("aws:ResourceTag/", "ssm:resourceTag/")}

        return {Check(action, resource, tuple((context | tag_keys(resource)).items())) for action, resource in needed}


def error(code, status=400):
    return status, {"x-amzn-ErrorType": code}, f"<Response><Errors><Error><Code>{code}</Code></Error></Errors></Response>"


def has_valid_signature(method, target, headers, body):
    region, service, names, signature = re.search(
        r"/([^/]*)/([^/]*)/aws4_request, SignedHeaders=(.*), Signature=(.*)", headers["Authorization"]
    ).groups()
    url = urlsplit(target)
    parameters = {name: values[0] for name, values in parse_qs(url.query, keep_blank_values=True).items()}
    copy = AWSRequest(method, "http://" + headers["Host"] + url.path, {name: headers[name] for name in names.split(";")}, body, parameters)
    copy.context["timestamp"] = headers["X-Amz-Date"]
    signer = (S3SigV4Auth if service == "s3" else SigV4Auth)(Credentials("", "mocksecret"), service, region)
    return signature == signer.signature(signer.string_to_sign(copy, signer.canonical_request(copy)), copy)


class StrictAccount(ProjectTest):
    """A new account on the Free plan, and the profile `expiring`.

    `intercept(request)` can return status, headers and body. So can `after_effect(request, status)`, once the emulator has answered.
    """

    free_plan = True

    def setUp(self):
        super().setUp()
        (self.home / "bin/tofu").unlink()
        self.start_emulator(self.free_plan, MOTO_EC2_LOAD_DEFAULT_AMIS="true")
        self.emulator = self.env["AWS_ENDPOINT_URL"]
        self.requests, self.rejected, self.intercept = [], [], lambda request: None
        self.invalid, self.after_effect = [], lambda request, status: None
        self.slow = SlowAws(self.aws("ec2"))
        self.addCleanup(lambda: self.assertEqual(sorted(set(self.invalid)), [], "these requests break botocore's model"))
        self.env |= dict.fromkeys(["AWS_ENDPOINT_URL", "HTTP_PROXY"], self.start_proxy())
        self.program("issue-key", ISSUE_KEY)
        self.project = self.home
        self.write(".aws/config", "[profile expiring]\nregion = us-east-2\ncredential_process = issue-key\n")

    def aws(self, service):
        return super().aws(service, self.emulator)

    def init_project(self, name, *arguments, profile="expiring"):
        self.project = self.home
        self.cli("init-config", name, "--profile", profile, *arguments)
        self.project = self.home / name

    def changes(self, *arguments, roots=2):
        """The addresses that a plan would change."""
        events = [json.loads(line) for line in self.cli("plan", *arguments, "--events", "-").stdout.splitlines()]
        gates = [event for event in events if event["event"] == "gate"]
        self.assertEqual(len(gates), roots)
        return [change["address"] for gate in gates for change in gate.get("changes", [])]

    def instance(self, name):
        found = self.aws("ec2").describe_instances(Filters=[{"Name": "tag:Name", "Values": [name]}])["Reservations"]
        (instance,) = [one for reservation in found for one in reservation["Instances"]]
        return instance

    def once(self, action, response):
        """Answers the next request for this action."""
        earlier, pending = self.intercept, [response]
        self.intercept = lambda request: pending.pop() if pending and request.action == action else earlier(request)
        return pending

    @contextlib.contextmanager
    def refusing(self, name, about=""):
        """Refuses the requests that mention `about`, as a row of REFUSALS says. Yields the list of them."""
        refusal, earlier, refused = REFUSALS[name], self.intercept, []
        ec2 = self.aws("ec2")
        volumes = {one["VolumeId"] for one in ec2.describe_volumes()["Volumes"]}

        def is_dropped(request):
            asked = set(re.findall(r"vol-\w+", request.body.decode())) - volumes
            states = {one["VolumeId"]: one["State"] for one in ec2.describe_volumes()["Volumes"]}
            for volume in asked:
                if states.get(volume) == "available":
                    ec2.delete_volume(VolumeId=volume)
            return any(states.get(volume) != "in-use" for volume in asked)

        def intercept(request):
            applies = request.action == refusal.action and about.encode() in request.body and not 0 < refusal.times <= len(refused)
            if not applies or (name == "dropped volume" and not is_dropped(request)):
                return earlier(request)
            refused.append(request)
            return refusal.reply()

        self.intercept = intercept
        try:
            yield refused
        finally:
            self.intercept = earlier

    def respond(self, method, target, headers, body):
        url = urlsplit(target)
        action = action_of(method, url.path, url.query, {name.lower(): value for name, value in headers.items()}, body)
        key, region = re.search(r"Credential=(\w+)/\d+/([^/]*)", headers["Authorization"]).groups()
        request = Request(action, key, url.path, url.query, body, region, "csis-studio" in headers["User-Agent"])
        self.requests.append(request)
        if int(request.key.removeprefix("ASIAEXPIRES")) + GRACE < time.time():
            self.rejected.append(request)
            return error("ExpiredToken")
        if request.is_own and not has_valid_signature(method, target, headers, body):
            self.rejected.append(request)
            return error("SignatureDoesNotMatch", 403)
        try:
            invalid = violations(request, method, headers)
        except Exception as failure:  # a request that cannot be checked must not pass for a valid one
            invalid = [f"{action} cannot be checked: {failure!r}"]
        if invalid:
            self.invalid += invalid
            return error("ValidationException")
        if response := self.intercept(request):
            return response

        def forward(content):
            emulator = http.client.HTTPConnection(urlsplit(self.emulator).netloc)
            emulator.request(method, target, content, {name: value for name, value in headers.items() if name not in RECOMPUTED})
            with emulator.getresponse() as answer:
                return answer.status, dict(answer.getheaders()), answer.read()

        response = self.slow.respond(request, forward)
        return self.after_effect(request, response[0]) or response

    def start_proxy(self, certificate=None):
        respond = self.respond

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def forward(self):
                length = int(self.headers.get("Content-Length", 0))
                if len(sent := self.rfile.read(length)) < length:  # its client was interrupted
                    self.close_connection = True
                    return
                status, headers, body = respond(self.command, self.path, self.headers, sent)
                body = body.encode() if isinstance(body, str) else body
                self.send_response_only(status)
                for name, value in ({"Content-Length": len(body)} | headers).items():
                    if name not in ("Connection", "Transfer-Encoding"):
                        self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

            do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = forward

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        server.socket.listen(128)  # the default of five would delay parallel requests by a second
        server.handle_error = lambda *_: print("proxy:", repr(sys.exception()), file=sys.stderr)
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate)
            server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"{'https' if certificate else 'http'}://127.0.0.1:{server.server_port}"

    def instance_tags(self):
        """For `denied_by`: the tags that the instances have now."""
        instances = [one for reservation in self.aws("ec2").describe_instances()["Reservations"] for one in reservation["Instances"]]
        return {one["InstanceId"]: {tag["Key"]: tag["Value"] for tag in one.get("Tags", [])} for one in instances}

    def assert_account_is_empty(self):
        ec2, iam = self.aws("ec2"), self.aws("iam")
        instances = [one for reservation in ec2.describe_instances()["Reservations"] for one in reservation["Instances"]]
        left = [one for one in instances if one["State"]["Name"] != "terminated"] + ec2.describe_volumes()["Volumes"]
        left += [one for one in ec2.describe_vpc_endpoints()["VpcEndpoints"] if one["State"] != "deleted"]
        left += [one for one in ec2.describe_security_groups()["SecurityGroups"] if one["GroupName"] != "default"]
        left += ec2.describe_addresses()["Addresses"]
        left += iam.list_roles()["Roles"] + iam.list_instance_profiles()["InstanceProfiles"]
        left += self.aws("dlm").get_lifecycle_policies()["Policies"] + self.aws("scheduler").list_schedules()["Schedules"]
        left += self.aws("ssm").get_parameters_by_path(Path="/csis", Recursive=True)["Parameters"]
        self.assertEqual(left + self.aws("s3").list_buckets()["Buckets"] + self.aws("efs").describe_file_systems()["FileSystems"], [])
