# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates core/live/awstables.json from botocore: the endpoints of all services, and the errors that are retried.
Also generates core/cost/instancetypes.json: botocore's instance types, with the hardware that moto lists for them.

Run it with the sandbox's Python after changing the pinned botocore or moto.
"""

import functools
import gzip
import importlib
import importlib.resources
import json
import re
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Resolver = Callable[..., Any]
OUTPUT = Path(__file__).resolve().parents[2] / "core/live/awstables.json"
TYPES_OUTPUT = OUTPUT.parents[1] / "cost/instancetypes.json"
BOTOCORE = importlib.import_module("botocore")
SESSION = importlib.import_module("botocore.session").get_session()
LOADER = SESSION.get_component("data_loader")
PARTITIONS = LOADER.load_data("partitions")
EXCEPTIONS = importlib.import_module("botocore.exceptions")
RETRIES = importlib.import_module("botocore.retries.standard")


def regions_of(partition: Json) -> list[str]:
    """The first is invented, and gets the rule for regions that AWS opens later."""
    known = [name for name in partition["regions"] if not name.endswith("-global")]
    return [known[0].rpartition("-")[0] + "-99", *known]


def resolver_of(model: Any) -> Resolver:
    """A few services have no endpoint without the fixed parameters of an operation. These get the most common ones."""
    rules = LOADER.load_service_model(model.service_name, "endpoint-rule-set-1")
    resolver: Resolver = importlib.import_module("botocore.endpoint_provider").EndpointProvider(rules, PARTITIONS).resolve_endpoint
    if resolve(resolver, "us-east-1", False):
        return resolver
    fixed = Counter(tuple(model.operation_model(name).static_context_parameters) for name in model.operation_names)
    return functools.partial(resolver, **dict(fixed.most_common(1)[0][0]))


def resolve(resolver: Resolver, region: str, fips: bool) -> str:
    """Returns the host and the signing region, with a placeholder for the region, or nothing if there is no endpoint."""
    try:
        endpoint = resolver(Region=region, UseFIPS=fips, UseDualStack=False)
    except EXCEPTIONS.EndpointResolutionError:
        return ""
    schemes = [one for one in endpoint.properties.get("authSchemes", []) if one["name"] == "sigv4"]
    signing_region = schemes[0].get("signingRegion", region) if schemes else region
    return f"{endpoint.url.removeprefix('https://')} {signing_region}"


def exceptions_to(prefix: str, resolver: Resolver) -> dict[str, str]:
    """The endpoints that are not PREFIX.REGION.DOMAIN or PREFIX-fips.REGION.DOMAIN, by partition or region."""
    found = {}
    for partition in PARTITIONS["partitions"]:
        invented, *known = regions_of(partition)
        for suffix in ("", "-fips"):
            rule = resolve(resolver, invented, bool(suffix)).replace(invented, "*")
            if rule != f"{prefix}{suffix}.*.{partition['outputs']['dnsSuffix']} *":
                found[partition["id"] + suffix] = rule
            for region in known:
                if (endpoint := resolve(resolver, region, bool(suffix))) != rule.replace("*", region):
                    found[region + suffix] = endpoint
    return found


def describe_service(name: str) -> Json:
    model = SESSION.get_service_model(name)
    listed = SESSION.get_data("endpoints")["partitions"]
    offered = [one["partition"] for one in listed if model.endpoint_prefix in one["services"]]
    service = {
        "variable": model.service_id.upper().replace(" ", "_").replace("-", "_"),
        "signingName": model.signing_name,
        "prefix": model.endpoint_prefix,
        "exceptions": exceptions_to(model.endpoint_prefix, resolver_of(model)),
        # botocore does not list every service. If the standard partition lacks it, the list says nothing.
        "absent": " ".join(one["partition"] for one in listed if "aws" in offered and one["partition"] not in offered),
    }
    defaults = {"variable": name.upper().replace("-", "_"), "signingName": name, "prefix": name}
    return {key: value for key, value in service.items() if value and value != defaults.get(key)}


def family_and_size(name: str) -> tuple[str, bool, int]:
    family, _, size = name.partition(".")
    small = ["nano", "micro", "small", "medium", "large", "xlarge"]
    factor = re.search(r"\d+", size)
    return family, size.startswith("metal"), small.index(size) - len(small) if size in small else int(factor[0]) if factor else 0


def describe_type(name: str, hardware: Json | None) -> list[Any]:
    """The name, vCPUs, GiB, architecture, GB of instance store, and the number and model of the GPUs. The row ends where the facts do."""
    if not hardware:
        return [name]
    memory = round(hardware["MemoryInfo"]["SizeInMiB"] / 1024, 3)
    row = [name, hardware["VCpuInfo"]["DefaultVCpus"], memory, hardware["ProcessorInfo"]["SupportedArchitectures"][-1]]
    row.append(hardware.get("InstanceStorageInfo", {}).get("TotalSizeInGB", 0))
    for gpu in hardware.get("GpuInfo", {}).get("Gpus", [])[:1]:
        share = "" if gpu["Count"] else f"1/{round(1 / gpu['GpuPartitionSize'])} of "
        row += [gpu["Count"] or 1, f"{share}{gpu['Manufacturer']} {gpu['Name']}"]
    return row


def write_instance_types() -> None:
    packed = importlib.resources.files("moto").joinpath("ec2/resources/instance_types.json.gz").read_bytes()
    hardware = json.loads(gzip.decompress(packed))
    names = sorted(SESSION.get_service_model("ec2").shape_for("InstanceType").enum, key=family_and_size)
    TYPES_OUTPUT.write_text("[\n" + ",\n".join(json.dumps(describe_type(name, hardware.get(name))) for name in names) + "\n]\n")


def main() -> None:
    partitions = [
        {"id": one["id"], "regions": one["regionRegex"], "domain": one["outputs"]["dnsSuffix"], "names": regions_of(one)[1:]}
        for one in PARTITIONS["partitions"]
    ]
    head = {
        "botocore": BOTOCORE.__version__,
        "throttlingCodes": RETRIES.ThrottledRetryableChecker._THROTTLED_ERROR_CODES,
        "transientCodes": RETRIES.TransientRetryableChecker._TRANSIENT_ERROR_CODES,
        "transientStatuses": RETRIES.TransientRetryableChecker._TRANSIENT_STATUS_CODES,
        "partitions": partitions,
    }
    lines = [f'"{key}": {json.dumps(value)},' for key, value in head.items()]
    services = ",\n".join(f'"{name}": {json.dumps(describe_service(name))}' for name in SESSION.get_available_services())
    OUTPUT.write_text("{\n" + "\n".join(lines) + '\n"services": {\n' + services + "\n}}\n")
    write_instance_types()


if __name__ == "__main__":
    main()
