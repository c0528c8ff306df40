# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Serves the metadata service to the users without sudo, except for the user data."""

import re
import socketserver
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler
from urllib.parse import urlsplit

from .fetch import metadata_url

PROXY_PORT = 169  # only root can listen below 1024
# No part of a path can lead out of these directories.
OPEN_METADATA = r"(?a)/((latest|\d[\d.-]*)(/+api/token|/+(meta-data|dynamic)(/+[\w:@=+,-][\w:@=+,.-]*)*)?/*)?"


def metadata_server() -> tuple[str, int]:
    url = urlsplit(metadata_url())
    return url.hostname or "", url.port or 80


def token_headers(headers: list[tuple[str, str]]) -> dict[str, str]:
    return {name: value for name, value in headers if name.lower().startswith("x-aws-ec2-metadata-token")}


class MetadataHandler(BaseHTTPRequestHandler):
    """Answers one request."""

    timeout = 5

    def do_GET(self) -> None:
        status, headers, body = 403, {}, b"Only root can read this.\n"
        if re.fullmatch(OPEN_METADATA, self.path):
            service = HTTPConnection(*metadata_server(), timeout=5)
            service.request(self.command, self.path, headers=token_headers(self.headers.items()))
            response = service.getresponse()
            status, headers, body = response.status, token_headers(response.getheaders()), response.read()
            service.close()
        self.send_response(status)
        for name, value in [*headers.items(), ("Content-Type", "text/plain"), ("Content-Length", str(len(body)))]:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_PUT = do_GET

    def log_message(self, *_: object) -> None:
        pass


class MetadataProxy(socketserver.ThreadingTCPServer):
    """A user's requests must not fill the journal."""

    allow_reuse_address = daemon_threads = True
    block_on_close = False
    request_queue_size = 128

    def handle_error(self, *_: object) -> None:
        pass


def serve_metadata() -> None:
    MetadataProxy(("127.0.0.1", PROXY_PORT), MetadataHandler).serve_forever()
