# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A loopback proxy in front of the emulator that checks keys and signatures as AWS does, and records the IAM actions."""

import fnmatch
import http.client
import http.server
import re
import ssl
import sys
import threading
import time
import typing
from urllib.parse import parse_qs, unquote, urlsplit

from botocore.auth import S3SigV4Auth, SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from support import SOURCE, ProjectTest

sys.path.insert(0, str(SOURCE / "packaging/sandbox"))
from actions import action_of  # noqa: E402

# A key is named after the second in which it expires. It works a little longer, for requests that are on their way.
KEY_LIFE, GRACE = 10, 10
ISSUE_KEY = f"""end=$(($(date +%s) + {KEY_LIFE}))
printf '{{"Version": 1, "AccessKeyId": "ASIAEXPIRES%s", "SecretAccessKey": "mocksecret", "SessionToken": "mocktoken", "Expiration": "%s"}}' \\
    $end "$(date -u -d @$end +%FT%TZ)"
"""
# The operations whose IAM action has another name, and the actions that AWS checks besides an operation's own.
PERMISSIONS = {
    "sts:GetCallerIdentity": [],
    "s3:HeadBucket": ["s3:ListBucket"],
    "s3:HeadObject": ["s3:GetObject"],
    "s3:ListObjectsV2": ["s3:ListBucket"],
    "s3:ListObjectVersions": ["s3:ListBucketVersions"],
    "s3:DeleteObjects": ["s3:DeleteObject", "s3:DeleteObjectVersion"],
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


class Request(typing.NamedTuple):
    action: str
    key: str
    path: str
    query: str
    body: bytes

    def permissions(self):
        """Pairs of IAM action and resource. The resource is `*` where the policy does not narrow it."""
        form = {name: values[0] for name, values in parse_qs(self.body.decode(errors="replace")).items()}
        iam, resource = "arn:aws:iam::123456789012:", "*"
        if self.action.startswith("s3:"):
            resource = "arn:aws:s3:::" + unquote(self.path).strip("/").removeprefix("v20180820/tags/arn:aws:s3:::")
        elif self.action.startswith("iam:"):
            resource = iam + (
                "instance-profile/" + form["InstanceProfileName"] if "InstanceProfileName" in form else "role/" + form["RoleName"]
            )
        elif self.action.startswith("ssm:") and (name := re.search(r'"(?:Name|ResourceId)": ?"(/[^"]*)', self.body.decode())):
            resource = f"arn:aws:ssm:us-east-2:{'' if name[1].startswith('/aws/') else '123456789012'}:parameter{name[1]}"
        elif self.action.startswith("scheduler:"):
            resource = "arn:aws:scheduler:us-east-2:123456789012:schedule/default/" + self.path.rpartition("/")[2]
        needed = {(action, resource) for action in PERMISSIONS.get(self.action, [self.action])}
        if role := form.get("IamInstanceProfile.Name") or (self.action == "iam:AddRoleToInstanceProfile" and form["RoleName"]):
            needed.add(("iam:PassRole", iam + "role/" + role))
        needed |= {("iam:PassRole", role) for role in re.findall(r'RoleArn": ?"([^"]*)', self.body.decode(errors="replace"))}
        if "TagSpecification.1.ResourceType" in form:
            needed.add(("ec2:CreateTags", "*"))
        return needed


def denied_by(policy, requests):
    """Simulates IAM's matching of actions and resources. Conditions are not evaluated."""

    def matches(text, patterns):
        return any(fnmatch.fnmatchcase(text, pattern) for pattern in patterns)

    needed = set().union(*(request.permissions() for request in requests))
    return sorted(
        (action, resource)
        for action, resource in needed
        if not any(matches(action, one["Action"]) and matches(resource, one["Resource"]) for one in policy["Statement"])
    )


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
    """A new account on the Free plan, and the profile `expiring`. `intercept(request)` can return status, headers and body."""

    def setUp(self):
        super().setUp()
        (self.home / "bin/tofu").unlink()
        self.start_emulator(MOTO_EC2_LOAD_DEFAULT_AMIS="true", MOTO_IAM_LOAD_MANAGED_POLICIES="true")
        self.emulator = self.env["AWS_ENDPOINT_URL"]
        self.requests, self.rejected, self.intercept = [], [], lambda request: None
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

    def once(self, action, response):
        """Answers the next request for this action."""
        earlier, pending = self.intercept, [response]
        self.intercept = lambda request: pending.pop() if pending and request.action == action else earlier(request)
        return pending

    def respond(self, method, target, headers, body):
        url = urlsplit(target)
        action = action_of(method, url.path, url.query, {name.lower(): value for name, value in headers.items()}, body)
        request = Request(action, re.search(r"Credential=(\w+)", headers["Authorization"])[1], url.path, url.query, body)
        self.requests.append(request)
        if int(request.key.removeprefix("ASIAEXPIRES")) + GRACE < time.time():
            self.rejected.append(request)
            return error("ExpiredToken")
        if "csis-studio" in headers["User-Agent"] and not has_valid_signature(method, target, headers, body):
            self.rejected.append(request)
            return error("SignatureDoesNotMatch", 403)
        if response := self.intercept(request):
            return response
        emulator = http.client.HTTPConnection(urlsplit(self.emulator).netloc)
        emulator.request(method, target, body, {name: value for name, value in headers.items() if name != "Expect"})
        with emulator.getresponse() as response:
            return response.status, dict(response.getheaders()), response.read()

    def start_proxy(self, certificate=None):
        respond = self.respond

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def forward(self):
                status, headers, body = respond(
                    self.command, self.path, self.headers, self.rfile.read(int(self.headers.get("Content-Length", 0)))
                )
                body = body.encode() if isinstance(body, str) else body
                self.send_response_only(status)
                for name, value in ({"Content-Length": len(body)} | headers).items():
                    if name not in ("Connection", "Transfer-Encoding"):
                        self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

            do_GET = do_HEAD = do_POST = do_PUT = do_DELETE = forward

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        server.handle_error = lambda *_: print("proxy:", repr(sys.exception()), file=sys.stderr)
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate)
            server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"{'https' if certificate else 'http'}://127.0.0.1:{server.server_port}"

    def assert_account_is_empty(self):
        ec2, iam = self.aws("ec2"), self.aws("iam")
        instances = [one for reservation in ec2.describe_instances()["Reservations"] for one in reservation["Instances"]]
        left = [one for one in instances if one["State"]["Name"] != "terminated"] + ec2.describe_volumes()["Volumes"]
        left += [one for one in ec2.describe_vpc_endpoints()["VpcEndpoints"] if one["State"] != "deleted"]
        left += [one for one in ec2.describe_security_groups()["SecurityGroups"] if one["GroupName"] != "default"]
        left += iam.list_roles()["Roles"] + iam.list_instance_profiles()["InstanceProfiles"]
        left += self.aws("dlm").get_lifecycle_policies()["Policies"] + self.aws("scheduler").list_schedules()["Schedules"]
        left += self.aws("ssm").get_parameters_by_path(Path="/csis", Recursive=True)["Parameters"]
        self.assertEqual(left + self.aws("s3").list_buckets()["Buckets"] + self.aws("efs").describe_file_systems()["FileSystems"], [])
