# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""s3emulator.py PORT FLAG: moto's S3, with signatures checked by botocore.

The secret key is "bucket-secret". While the file FLAG exists, the second part of every upload is denied.
While FLAG.hang exists, that part waits. If FLAG.error exists, the next completion fails once, with status 200.
Unsigned requests, which tests use to prepare and inspect the bucket, need the header X-Test.
"""

import hashlib
import io
import re
import sys
import time
from pathlib import Path

from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from moto.server import create_backend_app
from werkzeug import Request, Response, run_simple

S3 = create_backend_app("s3")


def is_signed(request):
    match = re.search(r"SignedHeaders=(.+), *Signature=(\w+)", request.headers.get("Authorization", ""))
    if not match or request.headers["X-Amz-Content-Sha256"] != hashlib.sha256(request.get_data()).hexdigest():
        return False
    headers = {name: request.headers[name] for name in match[1].split(";")}
    copy = AWSRequest(request.method, request.base_url, headers, params=request.args.to_dict())
    copy.context["timestamp"] = request.headers["X-Amz-Date"]
    signer = S3SigV4Auth(Credentials("bucket-key", "bucket-secret"), "s3", "us-east-1")
    return match[2] == signer.signature(signer.string_to_sign(copy, signer.canonical_request(copy)), copy)


@Request.application
def application(request):
    request.environ["wsgi.input"] = io.BytesIO(request.get_data())
    if "X-Test" not in request.headers and not is_signed(request):
        return Response("<Error><Code>SignatureDoesNotMatch</Code></Error>", 403)
    if request.args.get("partNumber") == "2" and Path(sys.argv[2]).exists():
        return Response("<Error><Code>QuotaExceeded</Code></Error>", 403)
    while request.args.get("partNumber") == "2" and Path(sys.argv[2] + ".hang").exists():
        time.sleep(0.05)
    if request.method == "POST" and "uploadId" in request.args and Path(sys.argv[2] + ".error").exists():
        Path(sys.argv[2] + ".error").unlink()
        return Response("<Error><Code>InternalError</Code></Error>", 200)
    return S3


run_simple("127.0.0.1", int(sys.argv[1]), application, threaded=True)
