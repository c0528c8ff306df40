# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""AWS's sign-in service on a loopback port, for the real AWS CLI. The service and the browser are simulated."""

import base64
import http.server
import json
import os
import shlex
import ssl
import subprocess
import sys
import threading
import time

import login_keys

AWS_CLI = os.environ.get("CSIS_AWS_CLI")
SESSION = "arn:aws:iam::123456789012:user/test"
# It approves at once, by calling the CLI back. The code is the region of the page that it should open.
BROWSER = """import sys, urllib.parse, urllib.request
page = urllib.parse.urlsplit(sys.argv[1])
query = dict(urllib.parse.parse_qsl(page.query))
assert query["redirect_uri"].startswith("http://127.0.0.1:")
answer = urllib.parse.urlencode({"code": page.hostname.split(".")[0], "state": query["state"]})
urllib.request.build_opener(urllib.request.ProxyHandler({})).open(query["redirect_uri"] + "?" + answer).read()
"""


class SignInService:
    """The CLI reaches it as its HTTPS proxy, so the service sees the region that the CLI chose. It connects to nothing."""

    def __init__(self, test):
        self.token_life = 240  # the CLI renews a token that has under five minutes left
        self.denial = ""  # the reason for which every request is denied
        self.logins, self.renewals, self.misdirected = [], [], []  # their regions
        pem = test.home / "signin.pem"
        options = "req -x509 -newkey ed25519 -nodes -subj /CN=signin -addext subjectAltName=DNS:*.signin.aws.amazon.com".split()
        subprocess.run(["openssl", *options, "-keyout", pem, "-out", pem], check=True, capture_output=True)
        proxy = self.serve(test, pem)
        variables = f"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true HTTPS_PROXY={proxy} AWS_CA_BUNDLE={pem}"
        aws, pad_keys = f'{shlex.quote(AWS_CLI)} "$@"', shlex.join([sys.executable, login_keys.__file__])
        test.program("aws", f'export {variables}\n[ "$1" = login ] || exec {aws}\n{aws} && {pad_keys}')
        test.program("browser", f'{sys.executable} -c {shlex.quote(BROWSER)} "$1" >/dev/null &')
        test.env["BROWSER"] = str(test.home / "bin/browser")

    def answer(self, region, request):
        is_login = request["grantType"] == "authorization_code"
        if self.denial:
            return 403, {"error": self.denial, "message": "denied"}
        # AWS knows a token only in the region of its login, as users of the AWS CLI report.
        if region != request["code" if is_login else "refreshToken"]:
            self.misdirected.append(region)
            return 403, {"error": "INVALID_REQUEST", "message": "The grant is invalid."}
        (self.logins if is_login else self.renewals).append(region)
        keys = {
            "accessKeyId": f"ASIAEXPIRES{int(time.time()) + self.token_life}",
            "secretAccessKey": "mocksecret",
            "sessionToken": "mocktoken",
        }
        identity = "e30." + base64.urlsafe_b64encode(json.dumps({"sub": SESSION}).encode()).decode().rstrip("=") + ".c2ln"
        return 200, {
            "accessToken": keys,
            "tokenType": "aws_sigv4",
            "expiresIn": self.token_life,
            "refreshToken": region,
            "idToken": identity,
        }

    def serve(self, test, pem):
        answer, context = self.answer, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(pem)

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_CONNECT(self):
                self.send_response(200)
                self.end_headers()
                with context.wrap_socket(self.connection, server_side=True) as tunnel:
                    Handler(tunnel, self.client_address, self.server)

            def do_POST(self):
                status, value = answer(self.headers["Host"].split(".")[0], json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                body = json.dumps(value).encode()
                self.send_response(status)
                if status != 200:
                    self.send_header("x-amzn-ErrorType", "AccessDeniedException")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        server = test.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        test.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"
