# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Operations and response fields that stateless mode relies on, and that moto 5.2.1 lacks."""

import functools
import importlib
import json
from collections.abc import Callable
from typing import Any

JSON_HEADERS = {"Content-Type": "application/json"}


def moto(path: str) -> Any:
    module, _, name = path.rpartition(".")
    return getattr(importlib.import_module("moto." + module), name)


def wraps(path: str) -> Callable[[Callable[..., Any]], None]:
    """Replaces the method of the same name in a moto class. The replacement gets the original as its first argument."""

    def install(replacement: Callable[..., Any]) -> None:
        original = getattr(moto(path), replacement.__name__, None)
        setattr(moto(path), replacement.__name__, lambda *args, **kwargs: replacement(original, *args, **kwargs))

    return install


def fix_ec2() -> None:
    moto("ec2.models.nat_gateways.NatGateway").availability_mode = "zonal"
    moto("ec2.models.instances.Instance").enclave_options = {"Enabled": False}
    # The emulator cannot create these, so their lists are always empty.
    responses, result = moto("ec2.responses.EC2Response"), moto("core.responses.ActionResult")
    responses.describe_capacity_reservations = lambda _: result({"CapacityReservations": []})
    responses.describe_placement_groups = lambda _: result({"PlacementGroups": []})
    responses.describe_vpc_block_public_access_exclusions = lambda _: result({"VpcBlockPublicAccessExclusions": []})

    @wraps("ec2.responses.dhcp_options.DHCPOptions")
    def create_dhcp_options(original: Any, response: Any) -> Any:
        created = original(response)
        created.result["DhcpOptions"].add_tags(response._parse_tag_specification().get("dhcp-options", {}))
        return created

    @wraps("ec2.models.launch_templates.LaunchTemplateBackend")
    def create_launch_template(original: Any, backend: Any, name: str, description: str, data: Any, tags: Any) -> Any:
        # The template's own tags are not part of what it launches.
        launched = [one for one in data.get("TagSpecifications", []) if one["ResourceType"] != "launch-template"]
        return original(backend, name, description, data | {"TagSpecifications": launched}, tags)


def fix_autoscaling() -> None:
    @wraps("autoscaling.models.AutoScalingBackend")
    def put_scaling_policy(original: Any, backend: Any, **arguments: Any) -> Any:
        policy = original(backend, **arguments)
        policy.enabled, policy.cooldown = True, arguments["cooldown"]
        policy.predictive_scaling_configuration = policy.predictive_scaling_configuration or None
        return policy


def fix_efs() -> None:
    def file_system(response: Any) -> Any:
        return response.efs_backend.describe_file_systems(file_system_id=response._get_param("FileSystemId"))[1][0]

    @wraps("efs.responses.EFSResponse")
    def put_backup_policy(_: Any, response: Any) -> Any:
        policy = file_system(response)._backup_policy = response._get_param("BackupPolicy")
        return json.dumps({"BackupPolicy": policy}), dict(JSON_HEADERS)

    @wraps("efs.responses.EFSResponse")
    def describe_backup_policy(original: Any, response: Any) -> Any:
        policy = getattr(file_system(response), "_backup_policy", None)
        return (json.dumps({"BackupPolicy": policy}), dict(JSON_HEADERS)) if policy else original(response)

    @wraps("efs.responses.EFSResponse")
    def delete_file_system_policy(_: Any, response: Any) -> Any:
        file_system(response).file_system_policy = None
        return "{}", dict(JSON_HEADERS)


def fix_sqs() -> None:
    queue_class = moto("sqs.models.Queue")
    queue_class.redrive_allow_policy = None
    queue_class.BASE_ATTRIBUTES.append("RedriveAllowPolicy")
    read_attributes = queue_class.attributes.fget

    def compact_attributes(queue: Any) -> Any:  # the provider compares the redrive policy as text
        compact = {"RedrivePolicy": json.dumps(queue.redrive_policy, separators=(",", ":"))}
        return read_attributes(queue) | (compact if queue.redrive_policy else {})

    queue_class.attributes = property(compact_attributes)

    @wraps("sqs.models.Queue")
    def _set_attributes(original: Any, queue: Any, attributes: dict[str, Any], now: float | None = None) -> None:
        # Setting another attribute must not clear the policy.
        original(queue, {"Policy": getattr(queue, "policy", None)} | attributes, now)
        queue.redrive_allow_policy = queue.redrive_allow_policy or None


def fix_events() -> None:
    # moto confuses a bus with a rule of the same name.
    @wraps("events.models.EventsBackend")
    def list_tags_for_resource(original: Any, backend: Any, arn: str) -> Any:
        original(backend, arn)
        return backend.tagger.list_tags_for_resource(arn)

    @wraps("events.models.EventsBackend")
    def tag_resource(original: Any, backend: Any, arn: str, tags: Any) -> None:
        original(backend, arn, [])
        backend.tagger.tag_resource(arn, tags)


def fix_kinesis() -> None:
    @wraps("kinesis.responses.KinesisResponse")
    def create_stream(original: Any, response: Any) -> Any:
        result = original(response)
        response.kinesis_backend.streams[response._get_param("StreamName")].tags.update(response._get_param("Tags") or {})
        return result


def fix_rds() -> None:
    @wraps("rds.models.RDSBackend")
    def describe_option_groups(original: Any, backend: Any, arguments: Any) -> Any:
        return original(backend, arguments) if arguments.get("option_group_name") else list(backend.option_groups.values())


def support_discovery() -> None:
    """Applies the fixes for a service when it is first used, because importing a service is slow."""
    fixes = {name: functools.cache(fix) for name, fix in FIXES.items()}

    @wraps("moto_server.werkzeug_app.DomainDispatcherApplication")
    def get_backend_for_host(original: Any, application: Any, host: str) -> Any:
        service = original(application, host)
        if service in fixes:
            fixes[service]()
        return service


FIXES = {
    "autoscaling": fix_autoscaling,
    "ec2": fix_ec2,
    "efs": fix_efs,
    "events": fix_events,
    "kinesis": fix_kinesis,
    "rds": fix_rds,
    "sqs": fix_sqs,
}
