# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Names the AWS operation of a request, such as ec2:RunInstances."""

import functools
import importlib
import re
from collections.abc import Mapping
from typing import Any, NamedTuple
from urllib.parse import parse_qs

SCOPE = re.compile(r"Credential=[^/]*/\d+/[^/]*/([^/]*)/")
BOTOCORE_NAMES = {"elasticfilesystem": "efs"}


class Route(NamedTuple):
    name: str
    method: str
    path: re.Pattern[str]
    required: frozenset[str]  # query parameters, and headers in lower case


@functools.cache
def routes_of(service: str) -> list[Route]:
    """The operations of a REST service, the most specific first."""
    try:
        model = importlib.import_module("botocore.loaders").Loader().load_service_model(service, "service-2")
    except importlib.import_module("botocore.exceptions").DataNotFoundError:
        return []
    routes = []
    for name, operation in model["operations"].items():
        path, _, query = operation["http"]["requestUri"].partition("?")
        shape = model["shapes"].get(operation.get("input", {}).get("shape"), {})
        members: list[dict[str, Any]] = [shape["members"][one] for one in shape.get("required", [])]
        required = {one["locationName"] for one in members if one.get("location") == "querystring"}
        required |= {one["locationName"].lower() for one in members if one.get("location") == "header"}
        required |= set(parse_qs(query, keep_blank_values=True))
        pattern = re.sub(r"\{\w+\}", "[^/]+", re.sub(r"\{\w+\+\}", ".+", path.rstrip("/")))
        if not operation.get("deprecated") and name != "ListDirectoryBuckets":
            routes.append(Route(name, operation["http"]["method"], re.compile(pattern + "/?"), frozenset(required)))
    return sorted(routes, key=lambda route: -len(route.required))


def action_of(method: str, path: str, query: str, headers: Mapping[str, str], body: bytes) -> str:
    """`headers` has its names in lower case. Returns an empty string for a request that is not AWS's."""
    scope = SCOPE.search(headers.get("authorization", ""))
    if not scope:
        return ""
    service = scope[1]
    if target := headers.get("x-amz-target"):
        return f"{service}:{target.rpartition('.')[2]}"
    if "smithy-protocol" in headers:
        return f"{service}:{path.rpartition('/')[2]}"
    if service != "s3" and (action := re.search(rb"(?:^|&)Action=(\w+)", body or query.encode())):
        return f"{service}:{action[1].decode()}"
    given = {*parse_qs(query, keep_blank_values=True), *headers}
    for route in routes_of("s3control" if path.startswith("/v20180820/") else BOTOCORE_NAMES.get(service, service)):
        if route.method == method and route.required <= given and route.path.fullmatch(path):
            return f"{service}:{route.name}"
    return f"{service}:?"
