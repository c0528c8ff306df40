# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Operations and response fields that stateless mode relies on, and that moto lacks."""

import copy
import functools
import hashlib
import importlib
import itertools
import json
from collections.abc import Callable
from typing import Any
from urllib.parse import unquote

from managed_policies import load_managed_policies, needs_managed_policies

JSON_HEADERS = {"Content-Type": "application/json"}


def moto(path: str) -> Any:
    module, _, name = path.rpartition(".")
    return getattr(importlib.import_module("moto." + module), name)


def action_result(body: dict[str, Any]) -> Any:
    return moto("core.responses.ActionResult")(body)


def wraps(path: str) -> Callable[[Callable[..., Any]], None]:
    """Replaces the method of the same name in a moto class. The replacement gets the original as its first argument."""

    def install(replacement: Callable[..., Any]) -> None:
        original = getattr(moto(path), replacement.__name__, None)
        setattr(moto(path), replacement.__name__, lambda *args, **kwargs: replacement(original, *args, **kwargs))

    return install


def fix_ec2() -> None:
    moto("ec2.models.nat_gateways.NatGateway").availability_mode = "zonal"
    moto("ec2.models.instances.Instance").enclave_options = {"Enabled": False}
    # moto keeps reporting the tags that a template was created with.
    moto("ec2.models.launch_templates.LaunchTemplate").tags = property(lambda template: template.get_tags(), lambda *_: None)
    # The emulator cannot create these, so their lists are always empty.
    responses, result = moto("ec2.responses.EC2Response"), moto("core.responses.ActionResult")
    responses.describe_capacity_reservations = lambda _: result({"CapacityReservations": []})
    responses.describe_placement_groups = lambda _: result({"PlacementGroups": []})
    responses.describe_vpc_block_public_access_exclusions = lambda _: result({"VpcBlockPublicAccessExclusions": []})

    @wraps("ec2.responses.instances.InstanceResponse")
    def modify_instance_attribute(original: Any, response: Any) -> Any:
        behavior = response._get_param("InstanceInitiatedShutdownBehavior.Value")
        if not behavior:
            return original(response)
        # moto takes an attribute that it does not know for an empty list of security groups.
        response.ec2_backend.get_instance(response._get_param("InstanceId")).instance_initiated_shutdown_behavior = behavior
        return action_result({})

    @wraps("ec2.models.iam_instance_profile.IamInstanceProfileAssociationBackend")
    def replace_iam_instance_profile_association(original: Any, backend: Any, *args: Any, **kwargs: Any) -> Any:
        association = original(backend, *args, **kwargs)
        # The provider waits until the instance itself reports the new profile.
        association.instance.iam_instance_profile = {"Arn": association.iam_instance_profile.arn, "Id": association.association_id}
        return association

    @wraps("ec2.responses.dhcp_options.DHCPOptions")
    def create_dhcp_options(original: Any, response: Any) -> Any:
        created = original(response)
        created.result["DhcpOptions"].add_tags(response._parse_tag_specification().get("dhcp-options", {}))
        return created

    @wraps("ec2.models.vpcs.VPCBackend")
    def delete_vpc(original: Any, backend: Any, vpc_id: str) -> Any:
        # moto deletes the DHCP options with the VPC and keeps the default network ACL. AWS does the opposite.
        options = dict(backend.dhcp_options_sets)
        vpc = original(backend, vpc_id)
        backend.dhcp_options_sets.update(options)
        backend.network_acls = {key: acl for key, acl in backend.network_acls.items() if acl.vpc_id != vpc_id}
        return vpc

    @wraps("ec2.responses.transit_gateway_attachments.TransitGatewayAttachment")
    def create_transit_gateway_vpc_attachment(original: Any, response: Any) -> Any:
        created = original(response)
        created.result["TransitGatewayVpcAttachment"].add_tags(response._parse_tag_specification().get("transit-gateway-attachment", {}))
        return created

    @wraps("ec2.models.transit_gateway_attachments.TransitGatewayAttachmentBackend")
    def delete_transit_gateway_vpc_attachment(original: Any, backend: Any, **arguments: Any) -> Any:
        deleted = original(backend, **arguments)
        backend.transit_gateway_attachments[deleted.id] = deleted  # the provider waits for the state "deleted"
        return deleted

    @wraps("ec2.models.managed_prefixes.ManagedPrefixListBackend")
    def modify_managed_prefix_list(original: Any, backend: Any, prefix_list_name: str | None = None, **arguments: Any) -> Any:
        name = prefix_list_name or backend.managed_prefix_lists[arguments["prefix_list_id"]].prefix_list_name
        return original(backend, prefix_list_name=name, **arguments)

    @wraps("ec2.responses.network_acls.NetworkACLs")
    def _get_param(original: Any, response: Any, name: str, *default: Any, **options: Any) -> Any:
        return original(response, name.replace("Icmp.", "IcmpTypeCode."), *default, **options)

    @wraps("ec2.models.network_acls.NetworkAclBackend")
    def describe_network_acls(original: Any, *arguments: Any, **options: Any) -> Any:
        try:
            return original(*arguments, **options)
        except moto("ec2.exceptions.InvalidRouteTableIdError") as error:
            raise moto("ec2.exceptions.EC2ClientError")("InvalidNetworkAclID.NotFound", "The network ACL does not exist") from error

    @wraps("ec2.models.launch_templates.LaunchTemplateBackend")
    def create_launch_template(original: Any, backend: Any, name: str, description: str, data: Any, tags: Any) -> Any:
        # The template's own tags are not part of what it launches.
        launched = [one for one in data.get("TagSpecifications", []) if one["ResourceType"] != "launch-template"]
        return original(backend, name, description, data | {"TagSpecifications": launched}, tags)


def fix_application_autoscaling() -> None:
    responses = moto("applicationautoscaling.responses.ApplicationAutoScalingResponse")

    def tags_of(response: Any, arn: str | None = None) -> Any:
        by_arn = vars(response.applicationautoscaling_backend).setdefault("tags", {})
        return by_arn.setdefault(arn or response._get_param("ResourceARN"), {})

    responses.list_tags_for_resource = lambda response: json.dumps({"Tags": tags_of(response)})
    responses.tag_resource = lambda response: tags_of(response).update(response._get_param("Tags")) or "{}"

    @wraps("applicationautoscaling.responses.ApplicationAutoScalingResponse")
    def register_scalable_target(original: Any, response: Any) -> Any:
        registered = original(response)
        tags_of(response, json.loads(registered)["ScalableTargetARN"]).update(response._get_param("Tags") or {})
        return registered


def fix_backup() -> None:
    @wraps("backup.responses.BackupResponse")
    def list_tags(original: Any, response: Any) -> Any:
        response.path = response.path.rstrip("/") + "/"
        return original(response)

    paths = moto("backup.urls.url_paths")
    paths["{0}/backup-vaults$"] = paths["{0}/backup-vaults/$"]


def fix_ecs() -> None:
    @wraps("ecs.models.EC2ContainerServiceBackend")
    def create_service(original: Any, *arguments: Any, **options: Any) -> Any:
        service = original(*arguments, **options)
        service.network_configuration = service.network_configuration or None  # the provider crashes on an empty one
        return service


def fix_eks() -> None:
    vars(importlib.import_module("moto.eks.models"))["DEFAULT_REMOTE_ACCESS"] = None

    def node_group(backend: Any, arn: str) -> Any:  # moto can only tag clusters
        return next((group for cluster in backend.clusters.values() for group in cluster.nodegroups.values() if group.arn == arn), None)

    @wraps("eks.models.EKSBackend")
    def tag_resource(original: Any, backend: Any, arn: str, tags: Any) -> None:
        if group := node_group(backend, arn):
            group.tags.update(tags)
        else:
            original(backend, arn, tags)

    @wraps("eks.responses.EKSResponse")
    def untag_resource(_: Any, response: Any) -> Any:  # moto reads only the first key
        backend, arn, keys = response.eks_backend, response._extract_arn_from_path(), response.querystring["tagKeys"]
        if group := node_group(backend, arn):
            group.tags = {key: value for key, value in group.tags.items() if key not in keys}
        else:
            backend.untag_resource(arn, keys)
        return action_result({})


def fix_elasticache() -> None:
    @wraps("elasticache.responses.ElastiCacheResponse")
    def delete_cache_subnet_group(_: Any, response: Any) -> Any:
        response.elasticache_backend.cache_subnet_groups.pop(response._get_param("CacheSubnetGroupName"), None)
        return action_result({})


def fix_elb() -> None:
    @wraps("elbv2.responses.ELBV2Response")
    def describe_listeners(original: Any, response: Any) -> Any:
        page = original(response).result
        listeners = [copy.copy(listener) for listener in page["Listeners"]]
        for listener in listeners:  # AWS reports only the default certificate here
            listener.certificates = listener.certificates[:1]
        return action_result(page | {"Listeners": listeners})

    @wraps("elb.models.ELBBackend")
    def create_load_balancer(original: Any, backend: Any, **arguments: Any) -> Any:
        created = original(backend, **arguments)
        # The provider crashes without the default health check.
        backend.configure_health_check(created.name, timeout=5, healthy_threshold=10, unhealthy_threshold=2, interval=30, target="TCP:80")
        return created


def fix_iam() -> None:
    def saml_tags(response: Any, arn: str | None = None) -> Any:
        provider = response.backend.get_saml_provider(arn or response._get_param("SAMLProviderArn"))
        return vars(provider).setdefault("tags", [])

    def change_saml_tags(response: Any, arn: str | None = None) -> Any:
        tags, added = saml_tags(response, arn), response._get_param("Tags", [])
        dropped = [*response._get_param("TagKeys", []), *(tag["Key"] for tag in added)]
        tags[:] = [tag for tag in tags if tag["Key"] not in dropped] + added
        return action_result({})

    responses = moto("iam.responses.IamResponse")
    responses.tag_saml_provider = responses.untag_saml_provider = change_saml_tags
    responses.list_saml_provider_tags = lambda response: action_result({"Tags": saml_tags(response)})

    @wraps("iam.responses.IamResponse")
    def call_action(original: Any, response: Any) -> Any:
        if not response.backend.aws_managed_policies and needs_managed_policies(response._get_action(), response.querystring):
            load_managed_policies(response.backend)
        return original(response)

    @wraps("iam.responses.IamResponse")
    def create_saml_provider(original: Any, response: Any) -> Any:
        created = original(response)
        change_saml_tags(response, created.result["SAMLProviderArn"])
        return created


def fix_autoscaling() -> None:
    @wraps("autoscaling.responses.AutoScalingResponse")
    def put_lifecycle_hook(original: Any, response: Any) -> Any:
        result, given = original(response), response._get_param
        for hook in response.autoscaling_backend.describe_lifecycle_hooks(given("AutoScalingGroupName"), [given("LifecycleHookName")]):
            hook.role_arn, hook.notification_target_arn = given("RoleARN"), given("NotificationTargetARN")
        return result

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
    def describe_file_system_policy(original: Any, response: Any) -> Any:
        file_system(response)  # raises the right error if it is gone
        return original(response)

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
    def tag_resource(original: Any, backend: Any, arn: str, tags: dict[str, str]) -> None:
        original(backend, arn, {})
        backend.tagger.tag_resource(arn, backend.tagger.convert_dict_to_tags_input(tags))

    @wraps("events.models.EventsBackend")
    def untag_resource(original: Any, backend: Any, arn: str, keys: Any) -> None:
        original(backend, arn, [])
        backend.tagger.untag_resource_using_names(arn, keys)


def fix_kinesis() -> None:
    @wraps("kinesis.responses.KinesisResponse")
    def create_stream(original: Any, response: Any) -> Any:
        result = original(response)
        response.kinesis_backend.streams[response._get_param("StreamName")].tags.update(response._get_param("Tags") or {})
        return result


def fix_route53() -> None:
    @wraps("route53.responses.Route53")
    def create_hosted_zone(original: Any, response: Any) -> Any:
        if response._get_param("VPC.VPCId"):  # this alone makes a zone private
            response.params["HostedZoneConfig"] = response.params.get("HostedZoneConfig", {}) | {"PrivateZone": True}
        return original(response)


def fix_s3() -> None:
    moto("s3.exceptions.MissingInventoryConfig").code = "NoSuchConfiguration"

    @wraps("s3.models.FakeBucket")
    def get_permission(original: Any, bucket: Any, action: str, resource: str) -> Any:
        """moto would deny everyone what a policy denies only to some roles. No request here comes from a role."""
        if b"aws:PrincipalArn" in (bucket.policy or b""):
            return moto("iam.access_control.PermissionResult").NEUTRAL
        return original(bucket, action, resource)

    @wraps("s3.responses.S3Response")
    def _bucket_response_delete(original: Any, response: Any, bucket_name: str, query: Any) -> Any:
        if "inventory" not in query:
            return original(response, bucket_name, query)
        response.backend.get_bucket(bucket_name).inventory_configs.pop(query["id"][0], None)  # moto would delete the bucket
        return 204, {}, ""


def fix_rds() -> None:
    cluster = moto("rds.models.DBCluster")
    read_scaling = cluster.scaling_configuration_info.fget
    cluster.scaling_configuration_info = property(lambda one: read_scaling(one) if one.scaling_configuration else None)

    @wraps("rds.models.RDSBackend")
    def create_db_instance(original: Any, backend: Any, arguments: Any) -> Any:
        taken = {database.dbi_resource_id for database in backend.databases.values()}
        created = original(backend, arguments)
        if created.dbi_resource_id in taken:  # moto gives every instance the same ID
            created.dbi_resource_id = "db-" + hashlib.sha256(created.db_instance_identifier.encode()).hexdigest()[:26].upper()
        return created

    @wraps("rds.models.RDSBackend")
    def describe_option_groups(original: Any, backend: Any, arguments: Any) -> Any:
        return original(backend, arguments) if arguments.get("option_group_name") else list(backend.option_groups.values())


def fix_secrets_manager() -> None:
    @wraps("secretsmanager.responses.SecretsManagerResponse")
    def get_secret_value(original: Any, response: Any) -> Any:
        invalid = moto("secretsmanager.exceptions.InvalidRequestException")
        try:
            return original(response)
        except invalid as error:
            if "marked deleted" not in error.message:
                raise
            # The provider recognizes a deleted secret by AWS's wording.
            raise invalid("You can't perform this operation on the secret because it was marked for deletion.") from error


def fix_stepfunctions() -> None:
    responses = moto("stepfunctions.responses.StepFunctionResponse")
    responses.validate_state_machine_definition = lambda _: json.dumps({"result": "OK", "diagnostics": []})
    responses.list_state_machine_versions = lambda _: json.dumps({"stateMachineVersions": []})


def fix_api_gateway() -> None:
    def or_not_found(operation: Callable[..., Any]) -> Callable[..., Any]:
        """moto fails internally if the method or integration in a request does not exist."""

        def checked(*arguments: Any, **options: Any) -> Any:
            try:
                found = operation(*arguments, **options)
            except (AttributeError, KeyError):
                found = None
            if found is None:
                raise moto("apigateway.exceptions.MethodNotFoundException")()
            return found

        return checked

    backend = moto("apigateway.models.APIGatewayBackend")
    for verb, part in itertools.product(("get", "delete"), ("integration", "integration_response", "method_response")):
        setattr(backend, f"{verb}_{part}", or_not_found(getattr(backend, f"{verb}_{part}")))

    @wraps("apigatewayv2.responses.ApiGatewayV2Response")
    def get_authorizers(_: Any, response: Any) -> Any:
        api = response.apigatewayv2_backend.get_api(response.path.split("/")[-2])
        return 200, {}, json.dumps({"items": [one.to_json() for one in api.authorizers.values()]})

    @wraps("apigatewayv2.responses.ApiGatewayV2Response")
    def update_stage(_: Any, response: Any) -> Any:
        api_id, _, name = unquote(response.path).split("/")[-3:]
        api = response.apigatewayv2_backend.get_api(api_id)
        stage = api.get_stage(name)
        return 200, {}, json.dumps(api.create_stage(stage.config | {"tags": stage.tags} | json.loads(response.body)).to_json())

    @wraps("apigateway.models.Integration")
    def to_json(original: Any, integration: Any) -> Any:
        return original(integration) | {"responseTransferMode": "BUFFERED"}


def fix_waf() -> None:
    @wraps("wafv2.models.WAFV2Backend")
    def get_logging_configuration(original: Any, backend: Any, arn: str) -> Any:
        if arn not in backend.logging_configurations:
            raise moto("wafv2.exceptions.WAFNonexistentItemException")()
        return original(backend, arn)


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
    "apigateway": fix_api_gateway,
    "applicationautoscaling": fix_application_autoscaling,
    "autoscaling": fix_autoscaling,
    "backup": fix_backup,
    "ec2": fix_ec2,
    "ecs": fix_ecs,
    "efs": fix_efs,
    "eks": fix_eks,
    "elasticache": fix_elasticache,
    "elb": fix_elb,
    "events": fix_events,
    "iam": fix_iam,
    "kinesis": fix_kinesis,
    "rds": fix_rds,
    "route53": fix_route53,
    "s3": fix_s3,
    "secretsmanager": fix_secrets_manager,
    "sqs": fix_sqs,
    "stepfunctions": fix_stepfunctions,
    "wafv2": fix_waf,
}
