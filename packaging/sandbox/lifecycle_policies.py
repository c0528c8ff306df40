# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Data Lifecycle Manager, which moto 5.2.1 lacks. Policies are stored, but never take a snapshot."""

import importlib
import json
from typing import Any
from urllib.parse import parse_qs

Json = dict[str, Any]


class LifecyclePolicies:
    """The policies of all regions, by ARN."""

    def __init__(self) -> None:
        self._policies: dict[str, Json] = {}
        self._created = 0  # numbers the policies, so that replaying the journal gives the same IDs

    def reset(self) -> None:
        self._policies.clear()
        self._created = 0

    def answer(self, region: str, account: str, environ: Json) -> Any:
        """Returns a WSGI application with the response."""
        request = json.loads(environ["wsgi.input"].read() or b"{}")
        request["TagKeys"] = parse_qs(environ.get("QUERY_STRING", "")).get("tagKeys", [])
        prefix = f"arn:aws:dlm:{region}:{account}:policy/"
        collection, _, name = environ["PATH_INFO"].strip("/").partition("/")
        method = environ["REQUEST_METHOD"]
        policy = self._policies.get(prefix + name.rpartition("/")[2])
        respond = importlib.import_module("werkzeug.wrappers").Response
        if not name:
            body = self._create(prefix, request) if method == "POST" else self._list(prefix)
        elif not policy:
            return respond(json.dumps({"Message": f"{name} does not exist."}), 404, {"x-amzn-ErrorType": "ResourceNotFoundException"})
        elif collection == "tags":
            policy["Tags"] = {
                key: value for key, value in (policy["Tags"] | request.get("Tags", {})).items() if key not in request["TagKeys"]
            }
            body = {"Tags": policy["Tags"]}
        else:
            if method == "DELETE":
                del self._policies[policy["PolicyArn"]]
            self._update(policy, request)
            body = {"Policy": policy}
        return respond(json.dumps(body), content_type="application/json")

    def _create(self, prefix: str, request: Json) -> Json:
        self._created += 1
        name = f"policy-{self._created:017x}"
        self._policies[prefix + name] = {"PolicyId": name, "PolicyArn": prefix + name, "Tags": request.get("Tags", {})}
        self._update(self._policies[prefix + name], request)
        return {"PolicyId": name}

    def _list(self, prefix: str) -> Json:
        keys = ("PolicyId", "Description", "State", "Tags")
        return {"Policies": [{key: one[key] for key in keys} for arn, one in self._policies.items() if arn.startswith(prefix)]}

    @staticmethod
    def _update(policy: Json, request: Json) -> None:
        policy |= {key: request[key] for key in ("Description", "State", "ExecutionRoleArn", "PolicyDetails") if key in request}
