# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Makes moto reject what AWS rejects, and accept a root volume without a size, as AWS does."""

import functools
import importlib
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

FREE_PLAN_TYPES = {"t3.micro", "t3.small", "t4g.micro", "t4g.small", "c7i-flex.large", "m7i-flex.large"}
STOCK_ROOT_SIZE = 8
GP3_IOPS = range(3000, 80001)

# A journal from an earlier version can hold requests that are rejected today. Its resources must come back.
rules = SimpleNamespace(enforced=False, free_plan=False)


def reject(code: str, message: str) -> None:
    raise importlib.import_module("moto.ec2.exceptions").EC2ClientError(code, message)


def before(owner: Any, method: str, check: Callable[[Any], None]) -> None:
    """Runs a check before one of moto's request handlers."""
    original = getattr(owner, method)

    @functools.wraps(original)
    def checked(response: Any) -> Any:
        if rules.enforced:
            check(response)
        return original(response)

    setattr(owner, method, checked)


def check_instance_type(name: str | None) -> None:
    if name and name not in importlib.import_module("moto.ec2.models.instance_types").INSTANCE_TYPES:
        reject("InvalidParameterValue", f"Invalid value '{name}' for InstanceType.")
    if name and rules.free_plan and name not in FREE_PLAN_TYPES:
        reject("InvalidParameterCombination", "The specified instance type is not eligible for Free Tier.")


def check_launch(response: Any) -> None:
    check_instance_type(response._get_param("InstanceType"))
    image, ec2 = response._get_param("ImageId"), response.ec2_backend
    if image and image not in ec2.amis and not image.startswith("resolve:"):
        reject(
            "InvalidAMIID.Unavailable" if image in ec2.deleted_amis else "InvalidAMIID.NotFound", f"The image id '[{image}]' does not exist"
        )
    for mapping in response._get_param("BlockDeviceMappings", []):
        size = mapping.get("Ebs", {}).get("VolumeSize")
        if is_root(response, mapping) and size and int(size) < STOCK_ROOT_SIZE:
            reject("InvalidBlockDeviceMapping", f"Volume of size {size}GB is smaller than its snapshot, expect size >= {STOCK_ROOT_SIZE}GB")


def is_root(response: Any, mapping: dict[str, Any]) -> bool:
    image = response.ec2_backend.amis.get(response._get_param("ImageId"))
    return bool(image and mapping.get("DeviceName") == image.root_device_name)


def check_endpoint(response: Any) -> None:
    if response._get_param("VpcEndpointType") != "Interface" or not response._get_bool_param("PrivateDnsEnabled", True):
        return
    vpc, service = response.ec2_backend.get_vpc(response._get_param("VpcId")), response._get_param("ServiceName")
    if not (vpc.enable_dns_support and vpc.enable_dns_hostnames):
        reject("InvalidParameter", f"Enabling private DNS requires both enableDnsSupport and enableDnsHostnames for {vpc.id}")
    for other in response.ec2_backend.vpc_end_points.values():
        if (other.vpc_id, other.service_name) == (vpc.id, service) and other.private_dns_enabled and other.state != "deleted":
            reject("InvalidParameter", f"private-dns-enabled cannot be set because there is already a conflicting DNS domain for {service}")


def check_volume(response: Any) -> None:
    iops = response._get_param("Iops")
    if response._get_param("VolumeType") == "gp3" and iops is not None and int(iops) not in GP3_IOPS:
        reject("InvalidParameterValue", f"Volume iops of {iops} is outside the range of gp3, 3000 to 80000.")


def check_command(response: Any) -> None:
    ec2 = importlib.import_module("moto.ec2.models").ec2_backends[response.current_account][response.region]
    running = {instance.id for instance in ec2.all_instances() if instance.state == "running"}
    if not running.issuperset(response._get_param("InstanceIds") or []):
        error = importlib.import_module("moto.core.exceptions").JsonRESTError
        raise error("InvalidInstanceId", "Instances not in a valid state for account")


def reject_like_aws() -> None:
    instances = importlib.import_module("moto.ec2.responses.instances").InstanceResponse
    before(instances, "run_instances", check_launch)
    before(instances, "modify_instance_attribute", lambda response: check_instance_type(response._get_param("InstanceType.Value")))
    before(importlib.import_module("moto.ec2.responses.vpcs").VPCs, "create_vpc_endpoint", check_endpoint)
    before(importlib.import_module("moto.ssm.responses").SimpleSystemManagerResponse, "send_command", check_command)
    for method in ("create_volume", "modify_volume"):
        before(importlib.import_module("moto.ec2.responses.elastic_block_store").ElasticBlockStore, method, check_volume)
    parse = instances._parse_block_device_mapping

    def with_root_defaults(response: Any) -> Any:
        for mapping in response._get_param("BlockDeviceMappings", []):
            if is_root(response, mapping) and "Ebs" in mapping and not mapping["Ebs"].get("SnapshotId"):
                mapping["Ebs"].setdefault("VolumeSize", STOCK_ROOT_SIZE)
        return parse(response)

    instances._parse_block_device_mapping = with_root_defaults
