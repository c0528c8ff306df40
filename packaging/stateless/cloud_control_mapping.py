# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Derives entries in the form of types.yaml by joining the provider's schema with CloudFormation's, which cfn-lint provides.

A wrong ID would show only after the resource was created. So a type is mapped only if the provider publishes its identity,
and both schemas agree that one and the same attribute identifies it.
"""

import functools
import importlib
import re
from typing import Any

Json = dict[str, Any]
SCHEMAS = importlib.import_module("cfnlint.schema").PROVIDER_SCHEMA_MANAGER
SESSION = importlib.import_module("botocore.session").get_session()
REGION = "us-east-1"
LAYER = 4  # destroyed after instances, functions and load balancers, and before networks, roles and keys
# The provider's prefixes that are not CloudFormation's service names
PREFIXES = {
    "cloudwatch_log": "logs",
    "cloudwatch_event": "events",
    "sfn": "stepfunctions",
    "prometheus": "aps",
    "db": "rds_db",
    "lb": "elasticloadbalancingv2",
}


def plain(name: str) -> str:
    return re.sub("[^a-z0-9]", "", name.removeprefix("/properties/").lower())


def schema_of(name: str) -> Json:
    return dict(SCHEMAS.get_resource_schema(REGION, name).schema)


def tags_property(schema: Json) -> str:
    """The property in which GetResource returns the tags, if it does."""
    tagging = schema.get("tagging", {})
    path = str(tagging.get("tagProperty", "/properties/Tags"))
    is_read = path.removeprefix("/properties/") in schema["properties"] and path not in schema.get("writeOnlyProperties", [])
    return path if tagging.get("taggable") and is_read else ""


def required_scope(schema: Json) -> list[str]:
    """The properties without which ListResources fails."""
    handler = schema["handlers"]["list"].get("handlerSchema", {})
    alternatives = handler.get("oneOf") or handler.get("anyOf") or [{}]
    return list(handler.get("required") or alternatives[0].get("required", []))


@functools.cache
def cloudformation_types() -> dict[str, str]:
    return {plain(name.removeprefix("AWS")): name for name in SCHEMAS.get_resource_types(REGION) if name.startswith("AWS::")}


def cloudformation_type(kind: str) -> str:
    name = kind.removeprefix("aws_")
    spellings = [name, "ec2" + name, *(new + name.removeprefix(old) for old, new in PREFIXES.items() if name.startswith(old + "_"))]
    return next(filter(None, (cloudformation_types().get(plain(one)) for one in spellings)), "")


def same_property(one: str, other: str, resource: str) -> bool:
    """True for `Id`, `ApiId` and `api_id` if the resource is an Api."""
    return plain(one).removeprefix(plain(resource)) == plain(other).removeprefix(plain(resource))


def identity_attribute(kind: str, name: str, provider: Json) -> str:
    identity = provider["resource_identity_schemas"].get(kind, {}).get("attributes", {})
    attributes = [one for one in identity if one not in ("account_id", "region")]
    primary = schema_of(name)["primaryIdentifier"]
    if len(attributes) != 1 or len(primary) != 1:
        return ""
    is_own_arn = plain(primary[0]).endswith("arn") and primary[0] in schema_of(name).get("readOnlyProperties", [])
    agree = same_property(attributes[0], primary[0], name.rpartition(":")[2]) or (attributes == ["arn"] and is_own_arn)
    return attributes[0] if agree else ""


@functools.cache
def service_names() -> dict[str, str]:
    return {plain(name): name for name in SESSION.get_available_services()}


def untag_operation(name: str) -> Json:
    """The service, and its operation that takes an ARN and a list of tag keys."""
    service = service_names().get(plain(name.split("::")[1]))
    if service == "ec2":
        return {"service": service}
    if not service or "UntagResource" not in SESSION.get_service_model(service).operation_names:
        return {}
    shape = SESSION.get_service_model(service).operation_model("UntagResource").input_shape
    arns = [one for one, member in shape.members.items() if member.type_name == "string" and "arn" in one.lower()]
    keys = [one for one, member in shape.members.items() if member.type_name == "list" and member.member.type_name == "string"]
    if len(arns) != 1 or len(keys) != 1 or set(shape.required_members) - {*arns, *keys}:
        return {}
    return {"service": service, "untag": {"UntagResource": {arns[0]: "{arn}", keys[0]: ["{@key}"]}}}


def entry(kind: str, provider: Json) -> Json:
    name = cloudformation_type(kind)
    attributes = provider["resource_schemas"][kind]["block"].get("attributes", {})
    # Records are matched by `id`. A type without `region` is global, and each provider configuration would list it again.
    if not name or not {"tags_all", "id", "arn", "region"} <= set(attributes):
        return {}
    schema = schema_of(name)
    if "list" not in schema.get("handlers", {}) or not tags_property(schema) or required_scope(schema):
        return {}
    attribute, untag = identity_attribute(kind, name, provider), untag_operation(name)
    if not attribute or not untag:
        return {}
    listing: Json = {"cloudControl": name} | ({} if attribute == "id" else {"set": {attribute: "{Identifier}"}})
    # A create call can return someone else's resource of the same name.
    unique = {"unique": {attribute: "{Identifier}"}} if attribute not in ("id", "arn") else {}
    return {"layer": LAYER, "list": listing} | untag | unique


def derive(written: Json, provider: Json) -> Json:
    """Entries for the types that `written`, the contents of types.yaml, lacks."""
    return {kind: one for kind in sorted(provider["resource_schemas"]) if kind not in written and (one := entry(kind, provider))}
