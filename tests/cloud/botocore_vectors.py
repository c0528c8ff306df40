# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Prints what botocore makes of endpoints, signatures and error responses, for tst_botocore.cpp."""

import json
import os
import pathlib
import random
import sys
from urllib.parse import quote

os.environ |= {"AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull, "AWS_EC2_METADATA_DISABLED": "true"}

import botocore.session  # noqa: E402
from botocore import auth, exceptions, parsers  # noqa: E402
from botocore.awsrequest import AWSRequest, HeadersDict  # noqa: E402
from botocore.config import Config  # noqa: E402
from botocore.credentials import Credentials  # noqa: E402
from botocore.retries import standard  # noqa: E402

CATALOG = json.loads((pathlib.Path(__file__).resolve().parents[2] / "core/stateless/catalog/catalog.json").read_text())
REGIONS = ["us-east-1", "il-central-1", "eu-north-7", "cn-northwest-1", "us-gov-east-1", "eusc-de-east-1"]
SESSION = botocore.session.get_session()


def endpoint(service, region, fips, bucket=""):
    config = Config(use_fips_endpoint=fips, s3={"us_east_1_regional_endpoint": "regional"}, ignore_configured_endpoint_urls=True)
    client = SESSION.create_client(service, region, config=config, aws_access_key_id="a", aws_secret_access_key="b")
    model = client.meta.service_model
    # These services send some operations elsewhere.
    operation = {"s3": "HeadBucket", "kinesis": "ListStreams", "acm": "ListCertificates"}.get(service, model.operation_names[-1])
    row = {"service": service, "region": region, "fips": fips, "bucket": bucket, "signingName": model.signing_name}
    try:
        found = client._ruleset_resolver.construct_endpoint(model.operation_model(operation), {"Bucket": bucket}, {})
    except exceptions.EndpointResolutionError:
        return row
    return row | {"url": found.url, "signingRegion": found.properties.get("authSchemes", [{}])[0].get("signingRegion", region)}


def endpoints():
    for region in REGIONS:
        for fips in (False, True):
            yield from (endpoint(name, region, fips) for name in {*CATALOG["services"], "sts", "sso"} - {"s3", "globaltagging"})
            yield from (endpoint("s3", region, fips, bucket) for bucket in ("plain-bucket", "with.dots"))


def signatures():
    chance = random.Random(1)

    def word():
        return "".join(chance.choices("abZ09+ /=%&:~.-_*é中", k=chance.randint(0, 6)))

    for number in range(500):
        service = chance.choice(["s3", "lambda"])
        host = chance.choice(["https://example.com", "https://example.com:443", "http://127.0.0.1:8080", "http://[::1]:80"])
        query = "&".join(f"k{quote(word(), safe='')}={quote(word(), safe='')}" for _ in range(chance.randint(0, 3)))
        url = host + "/" + quote(word() + chance.choice(["", "/../", "//", "/./"]) + word()) + (query and "?" + query)
        row = {"method": chance.choice(["GET", "PUT"]), "url": url, "body": word(), "service": service, "token": "t+/=" * (number % 2)}
        request = AWSRequest(row["method"], url, {"Content-Type": "a/b;  c=d"}, row["body"].encode())
        signer = (auth.S3SigV4Auth if service == "s3" else auth.SigV4Auth)(
            Credentials("ID", "s3c/ret+", row["token"]), service, "eu-west-1"
        )
        signer.add_auth(request)
        yield row | {"time": request.headers["X-Amz-Date"], "authorization": request.headers["Authorization"]}


def errors():
    cases = [
        ("ec2", {}, "<Response><Errors><Error><Code>RequestExpired</Code><Message>m</Message></Error></Errors></Response>"),
        ("query", {}, "<ErrorResponse><Error><Code>Throttling</Code><Message>m</Message></Error></ErrorResponse>"),
        ("rest-xml", {}, "<Error><Code>SlowDown</Code><Message>m</Message></Error>"),
        ("json", {}, '{"__type": "com.amazon#LimitExceededException", "Message": "m"}'),
        ("json", {}, '{"__type": "Denied:http://internal/#x", "message": "m"}'),
        ("json", {"x-amzn-query-error": "RequestThrottled;Sender"}, '{"__type": "com.amazonaws.sqs#Other", "message": "m"}'),
        ("rest-json", {"x-amzn-errortype": "ExpiredTokenException"}, '{"message": "m"}'),
        ("rest-json", {"x-amzn-errortype": "a#NotFound:http://internal/"}, '{"__type": "Other", "message": "m"}'),
        ("rest-json", {}, '{"Code": "TooManyRequestsException", "Message": "m"}'),
    ]
    for protocol, headers, body in cases:
        parsed = parsers.create_parser(protocol).parse({"status_code": 400, "headers": HeadersDict(headers), "body": body.encode()}, None)
        yield {"headers": headers, "body": body, "code": parsed["Error"]["Code"], "message": parsed["Error"]["Message"]}


json.dump(
    {
        "endpoints": list(endpoints()),
        "signatures": list(signatures()),
        "errors": list(errors()),
        "throttling": standard.ThrottledRetryableChecker._THROTTLED_ERROR_CODES,
        "transient": standard.TransientRetryableChecker._TRANSIENT_ERROR_CODES,
    },
    sys.stdout,
)
