# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads from Parameter Store, with the credentials of the instance's role."""

import base64
import hmac
import json
import os
import time
import urllib.request
from typing import Any

from .system import Problem, Waiting, digest


def metadata_url() -> str:
    return os.environ.get("AWS_EC2_METADATA_SERVICE_ENDPOINT", "http://169.254.169.254")


def metadata(path: str) -> str:
    base = metadata_url() + "/latest/"
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    request = urllib.request.Request(base + "api/token", b"", {"X-aws-ec2-metadata-token-ttl-seconds": "60"}, method="PUT")
    token = direct.open(request, timeout=5).read()
    request = urllib.request.Request(base + "meta-data/" + path, None, {"X-aws-ec2-metadata-token": token})
    return os.fsdecode(direct.open(request, timeout=5).read())


def get_parameter(url: str, region: str, keys: dict[str, str], name: str) -> Any:
    """Signs the request with Signature Version 4. None if the parameter does not exist."""
    body = json.dumps({"Name": name})
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    headers = {
        "content-type": "application/x-amz-json-1.1",
        "host": url.split("/")[2],
        "x-amz-date": now,
        "x-amz-security-token": keys["Token"],
        "x-amz-target": "AmazonSSM.GetParameter",
    }
    names, scope = ";".join(headers), f"{now[:8]}/{region}/ssm/aws4_request"
    request = "\n".join(["POST", "/", "", *map(":".join, headers.items()), "", names, digest(body)])
    key = ("AWS4" + keys["SecretAccessKey"]).encode()
    for text in [*scope.split("/"), "\n".join(["AWS4-HMAC-SHA256", now, scope, digest(request)])]:
        key = hmac.new(key, text.encode(), "sha256").digest()
    headers["authorization"] = (
        "AWS4-HMAC-SHA256 Credential=" + keys["AccessKeyId"] + f"/{scope}, SignedHeaders={names}, Signature={key.hex()}"
    )
    try:
        return json.load(urllib.request.urlopen(urllib.request.Request(url, body.encode(), headers), timeout=10))["Parameter"]
    except urllib.error.HTTPError as error:
        # The message of a signature error would quote the token.
        code = json.load(error).get("__type", "")
        if "ParameterNotFound" not in code:
            raise Problem(f"cannot read {name}: {code}") from None


def fetch(name: str = "") -> tuple[bytes, float]:
    """What is published under that name, by default the declaration, and when. It is empty if there is nothing."""
    region = metadata("placement/region")
    url = os.environ.get("AWS_ENDPOINT_URL_SSM") or f"https://ssm.{region}." + metadata("services/domain")
    keys = json.loads(metadata("iam/security-credentials/" + metadata("iam/security-credentials/")))
    profile = json.loads(metadata("iam/info"))["InstanceProfileArn"].split("/")[-1]
    prefix = f"/csis/{profile}/accounts/" + (name or metadata("instance-id"))
    first = get_parameter(url, region, keys, prefix + "/0")
    if not first:
        return b"", 0
    count, expected, text = first["Value"].split()
    for index in range(1, int(count)):
        text += (get_parameter(url, region, keys, f"{prefix}/{index}") or first)["Value"].split()[2]
    if digest(text) != expected:
        raise Waiting("it is being published")
    return base64.b64decode(text), first["LastModifiedDate"]
