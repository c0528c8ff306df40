# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Bucket tags for AWS provider 6, which sends them with CreateBucket and reads them through S3 Control.

S3 Control clients put the account ID in front of the host name, which cannot work with an IP address.
They are given a reserved host name instead, and reach it by using the emulator as their HTTP proxy.
"""

from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit
from xml.etree import ElementTree

HOST = "s3-control.sandbox.invalid"


def use_path_style(environ: dict[str, Any]) -> None:
    """Moves a bucket name from the host to the path. Clients put names with dots in front of even an IP address."""
    target = urlsplit(environ.get("RAW_URI", "/"))
    own = f"{environ['SERVER_NAME']}:{environ['SERVER_PORT']}"
    if not target.netloc.endswith(f".{own}"):
        return
    prefix = "/" + target.netloc.removesuffix(f".{own}")
    uri = prefix + target.path + (f"?{target.query}" if target.query else "")
    environ.update(HTTP_HOST=own, PATH_INFO=prefix + environ["PATH_INFO"], RAW_URI=uri, REQUEST_URI=uri)


def foreign_host(environ: Mapping[str, Any]) -> str | None:
    """Returns the host of a proxy request that is not meant for the emulator."""
    target = str(environ.get("RAW_URI", "/"))
    if target.startswith("/"):
        return None
    host = urlsplit(target).hostname or target
    return None if f".{host}".endswith(f".{HOST}") else host


def keep_creation_tags() -> None:
    """Stores the tags of a CreateBucket request, which moto ignores."""
    from moto.s3.responses import S3Response

    original = S3Response._bucket_response_put

    def put(response: Any, request: Any, bucket_name: str, query: Any) -> Any:
        result = original(response, request, bucket_name, query)
        if response.body and not query:
            found = ElementTree.fromstring(response.body).iterfind("{*}Tags/{*}Tag")
            if tags := {tag.findtext("{*}Key", ""): tag.findtext("{*}Value", "") for tag in found}:
                response.backend.put_bucket_tagging(bucket_name, tags)
        return result

    S3Response._bucket_response_put = put
