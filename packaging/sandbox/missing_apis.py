# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""APIs that moto 5.2.1 lacks, simulated on top of those it has: Cloud Control, parts of the tag index, and CBOR."""

import importlib
import json
import re
from collections.abc import Callable, Iterator
from types import SimpleNamespace
from typing import Any, NamedTuple

from budgets import Budgets
from lifecycle_policies import LifecyclePolicies

Json = dict[str, Any]
GATEWAY_TAGS = re.compile(r"(?:/v2)?/tags/arn:[^:]*:apigateway:[^/]*/((?:restapis|apikeys|usageplans)/.*|apis/.*/stages/.*)")
CREDENTIAL_SCOPE = re.compile(r"Credential=[^/]*/\d+/([^/]*)/")


class CloudControlType(NamedTuple):
    service: str
    identifier: str  # the names of two CloudFormation properties
    tags: str
    resources: Callable[[Any, str], Iterator[tuple[str, str, Any]]]  # yields identifier, ARN and tags
    parent: str = ""  # the property that ListResources requires, whose value starts each identifier


def http_apis(client: Any, arn_prefix: str) -> Iterator[tuple[str, str, Any]]:
    for api in client.get_apis()["Items"]:
        yield api["ApiId"], f"{arn_prefix}/apis/{api['ApiId']}", api.get("Tags", {})


def workgroups(client: Any, arn_prefix: str) -> Iterator[tuple[str, str, Any]]:
    for group in client.list_work_groups()["WorkGroups"]:
        arn = f"{arn_prefix}workgroup/{group['Name']}"
        yield group["Name"], arn, client.list_tags_for_resource(ResourceARN=arn).get("Tags", [])


def backup_vaults(client: Any, _: str) -> Iterator[tuple[str, str, Any]]:
    for vault in client.list_backup_vaults()["BackupVaultList"]:
        yield vault["BackupVaultName"], vault["BackupVaultArn"], client.list_tags(ResourceArn=vault["BackupVaultArn"])["Tags"]


def backup_plans(client: Any, _: str) -> Iterator[tuple[str, str, Any]]:
    for plan in client.list_backup_plans()["BackupPlansList"]:
        yield plan["BackupPlanId"], plan["BackupPlanArn"], client.list_tags(ResourceArn=plan["BackupPlanArn"])["Tags"]


def prometheus_workspaces(client: Any, _: str) -> Iterator[tuple[str, str, Any]]:
    for workspace in client.list_workspaces()["workspaces"]:
        yield workspace["arn"], workspace["arn"], workspace.get("tags", {})


def schedule_groups(client: Any, _: str) -> Iterator[tuple[str, str, Any]]:
    for group in client.list_schedule_groups()["ScheduleGroups"]:
        yield group["Name"], group["Arn"], client.list_tags_for_resource(ResourceArn=group["Arn"]).get("Tags", [])


def applications(client: Any, arn_prefix: str) -> Iterator[tuple[str, str, Any]]:
    region, account = arn_prefix.split(":")[3:5]  # moto has no ListApplications
    for one in importlib.import_module("moto.appconfig.models").appconfig_backends[account][region].applications.values():
        yield one.id, one.arn, client.list_tags_for_resource(ResourceArn=one.arn)["Tags"]


def configuration_profiles(client: Any, arn_prefix: str) -> Iterator[tuple[str, str, Any]]:
    for application, application_arn, _ in applications(client, arn_prefix):
        for profile in client.list_configuration_profiles(ApplicationId=application)["Items"]:
            arn = f"{application_arn}/configurationprofile/{profile['Id']}"
            yield f"{application}|{profile['Id']}", arn, client.list_tags_for_resource(ResourceArn=arn)["Tags"]


def activities(client: Any, _: str) -> Iterator[tuple[str, str, Any]]:
    for arn in (one["activityArn"] for one in client.list_activities()["activities"]):
        yield arn, arn, [{"Key": tag["key"], "Value": tag["value"]} for tag in client.list_tags_for_resource(resourceArn=arn)["tags"]]


def gateway_tags(region: str, account: str, arn_path: list[str], request: Any) -> Any:
    """moto can change the tags of few API Gateway resources. `arn_path` is the end of the ARN, such as restapis/ID."""
    rest = importlib.import_module("moto.apigateway.models").apigateway_backends[account][region]
    http = importlib.import_module("moto.apigatewayv2.models").apigatewayv2_backends[account][region]
    resource = {"restapis": rest.apis, "apikeys": rest.keys, "usageplans": rest.usage_plans, "apis": http.apis}[arn_path[0]].get(
        arn_path[1]
    )
    if resource and len(arn_path) > 2:
        resource = resource.stages.get(arn_path[3])
    if not resource:
        return response(b"{}", 404, headers={"x-amzn-ErrorType": "NotFoundException"})
    tags = (resource.tags or {}) | json.loads(request.get_data() or "{}").get("tags", {})
    resource.tags = {key: value for key, value in tags.items() if key not in request.args.getlist("tagKeys")}
    return json_response({"tags": resource.tags})


def route53_resources(client: Any) -> Iterator[tuple[str, str, Any]]:
    kinds = {"hostedzone": client.list_hosted_zones()["HostedZones"], "healthcheck": client.list_health_checks()["HealthChecks"]}
    for kind, items in kinds.items():
        for name in (item["Id"].rpartition("/")[2] for item in items):
            tags = client.list_tags_for_resource(ResourceType=kind, ResourceId=name)["ResourceTagSet"].get("Tags", [])
            yield name, f"arn:aws:route53:::{kind}/{name}", tags


TYPES = {
    "AWS::APS::Workspace": CloudControlType("amp", "Arn", "Tags", prometheus_workspaces),
    "AWS::ApiGatewayV2::Api": CloudControlType("apigatewayv2", "ApiId", "Tags", http_apis),
    "AWS::AppConfig::Application": CloudControlType("appconfig", "ApplicationId", "Tags", applications),
    "AWS::AppConfig::ConfigurationProfile": CloudControlType("appconfig", "ApplicationId", "Tags", configuration_profiles, "ApplicationId"),
    "AWS::Athena::WorkGroup": CloudControlType("athena", "Name", "Tags", workgroups),
    "AWS::Backup::BackupPlan": CloudControlType("backup", "BackupPlanId", "BackupPlanTags", backup_plans),
    "AWS::Backup::BackupVault": CloudControlType("backup", "BackupVaultName", "BackupVaultTags", backup_vaults),
    "AWS::Scheduler::ScheduleGroup": CloudControlType("scheduler", "Name", "Tags", schedule_groups),
    "AWS::StepFunctions::Activity": CloudControlType("stepfunctions", "Arn", "Tags", activities),
}


def response(body: bytes, status: int = 200, **options: Any) -> Any:
    return importlib.import_module("werkzeug.wrappers").Response(body, status, **options)


def json_response(body: Json) -> Any:
    return response(json.dumps(body).encode(), 400 if "__type" in body else 200, content_type="application/x-amz-json-1.0")


class MissingApis:
    """A WSGI application in front of moto's."""

    def __init__(self, moto: Any) -> None:
        self._moto = moto
        self.lifecycle_policies = LifecyclePolicies()
        self.budgets = Budgets()
        self._clients: dict[tuple[str, str], Any] = {}
        self._used_regions = {"us-east-1"}  # its tag index includes the global services

    def __call__(self, environ: Json, start_response: Any) -> Any:
        scope = CREDENTIAL_SCOPE.search(environ.get("HTTP_AUTHORIZATION", ""))
        region = scope[1] if scope else "us-east-1"
        api, _, action = environ.get("HTTP_X_AMZ_TARGET", "").partition(".")
        path, application = environ["PATH_INFO"], self._moto
        if action != "GetResources":
            self._used_regions.add(region)
        if api == "CloudApiService":
            application = json_response(self._cloud_control(region, action, json.load(environ["wsgi.input"])))
        elif api == "AWSBudgetServiceGateway":
            application = json_response(self.budgets.answer(action, json.load(environ["wsgi.input"])))
        elif api.startswith("ResourceGroupsTaggingAPI") and action == "GetResources":
            application = json_response(self._tag_index(region, json.load(environ["wsgi.input"])))
        elif f"/{region}/dlm/" in environ.get("HTTP_AUTHORIZATION", ""):
            application = self.lifecycle_policies.answer(region, self._account(region), environ)
        elif tagged := GATEWAY_TAGS.fullmatch(path):
            request = importlib.import_module("werkzeug.wrappers").Request(environ)
            application = gateway_tags(region, self._account(region), tagged[1].split("/"), request)
        elif path.startswith("/service/GraniteServiceVersion20100801/"):
            application = self._cloudwatch_cbor(region, path.rpartition("/")[2], environ["wsgi.input"].read())
        elif path == "/2015-02-01/file-systems/replication-configurations":  # the emulator cannot create one
            application = json_response({"Replications": []})
        return application(environ, start_response)

    def _client(self, service: str, region: str) -> Any:
        """A botocore client whose requests go straight to moto, without a socket and without the user's settings."""
        if (service, region) not in self._clients:
            unset = dict.fromkeys(("profile", "config_file", "credentials_file"), (None, None, None, None))
            session = importlib.import_module("botocore.session").Session(unset)
            session._config = {"profiles": {}}
            config = importlib.import_module("botocore.config").Config(retries={"max_attempts": 0}, defaults_mode="legacy")
            keys = {"aws_access_key_id": "sandbox", "aws_secret_access_key": "sandbox"}
            client = session.create_client(service, region, endpoint_url="http://127.0.0.1", config=config, **keys)
            client.meta.events.register_first("before-send", self._send)
            self._clients[service, region] = client
        return self._clients[service, region]

    def _send(self, request: Any, **_: Any) -> Any:
        headers = {name: value.decode() if isinstance(value, bytes) else value for name, value in request.headers.items()}
        client = importlib.import_module("werkzeug.test").Client(self._moto)
        sent = client.open(request.url, method=request.method, headers=headers, data=request.body)
        raw = SimpleNamespace(stream=lambda: [sent.data])
        return importlib.import_module("botocore.awsrequest").AWSResponse(request.url, sent.status_code, dict(sent.headers), raw)

    def _resources(self, kind: CloudControlType, region: str) -> list[tuple[str, str, Any]]:
        if kind.service.removesuffix("v2") not in self._moto.app_instances:  # never used, and slow to load
            return []
        client = self._client(kind.service, region)
        return list(kind.resources(client, f"arn:aws:{client.meta.service_model.signing_name}:{region}:{self._account(region)}:"))

    def _account(self, region: str) -> str:
        return str(self._client("sts", region).get_caller_identity()["Account"])

    def _cloud_control(self, region: str, action: str, request: Json) -> Json:
        kind = TYPES.get(request.get("TypeName", ""))
        if action not in ("ListResources", "GetResource"):
            return {"__type": "UnsupportedActionException", "message": f"The sandbox does not simulate {action}."}
        if not kind:
            return {"__type": "TypeNotFoundException", "message": "The sandbox does not simulate this type."}
        tags = {name: tags for name, _, tags in self._resources(kind, region)}
        if action == "ListResources":
            parent = json.loads(request.get("ResourceModel", "{}")).get(kind.parent)
            if kind.parent and not parent:
                return {"__type": "InvalidRequestException", "message": f"The ResourceModel lacks {kind.parent}."}
            names = [name for name in tags if not parent or name.startswith(parent + "|")]
            return {"ResourceDescriptions": [{"Identifier": name, "Properties": json.dumps({kind.identifier: name})} for name in names]}
        name = request["Identifier"]
        if name not in tags:
            return {"__type": "ResourceNotFoundException", "message": f"{name} does not exist."}
        return {"ResourceDescription": {"Identifier": name, "Properties": json.dumps({kind.identifier: name, kind.tags: tags[name]})}}

    def _tag_index(self, region: str, request: Json) -> Json:
        if region not in self._used_regions:  # moto would take seconds to set it up
            return {"ResourceTagMappingList": []}
        page: Json = self._client("resourcegroupstaggingapi", region).get_resources(**request)
        del page["ResponseMetadata"]
        if set(request) != {"TagFilters"}:  # only the first page of a search by tag is extended
            return page
        resources = [one for kind in TYPES.values() if kind.service not in ("athena", "backup") for one in self._resources(kind, region)]
        if region == "us-east-1" and "route53" in self._moto.app_instances:
            resources += route53_resources(self._client("route53", region))
        for _, arn, found in resources:
            tags = found if isinstance(found, dict) else {tag["Key"]: tag["Value"] for tag in found}
            if all(tags.get(one["Key"]) in (one.get("Values") or tags.values()) for one in request["TagFilters"]):
                page["ResourceTagMappingList"].append({"ResourceARN": arn, "Tags": [{"Key": key, "Value": tags[key]} for key in tags]})
        return page

    def _cloudwatch_cbor(self, region: str, action: str, body: bytes) -> Any:
        """AWS provider 6 calls CloudWatch with CBOR. botocore's codec translates to a protocol that moto has."""
        client = self._client("cloudwatch", region)
        operation = client.meta.service_model.operation_model(action)
        parser = importlib.import_module("botocore.parsers").RpcV2CBORParser()
        serializer = importlib.import_module("botocore.serialize").RpcV2CBORSerializer()
        parameters = parser.parse_data_item(parser.get_peekable_stream_from_bytes(body)) if body else {}
        encoded, status, headers = bytearray(), 200, {"smithy-protocol": "rpc-v2-cbor"}
        try:
            result, shape = client._make_api_call(action, parameters), operation.output_shape
            del result["ResponseMetadata"]
        except client.exceptions.ClientError as error:
            result, status = {"__type": error.response["Error"]["Code"], "message": str(error)}, 400
            builder = importlib.import_module("botocore.model").DenormalizedStructureBuilder()
            shape = builder.with_members({name: {"type": "string"} for name in result}).build_model()
        if shape:
            serializer._serialize_data_item(encoded, result, shape)
        return response(bytes(encoded), status, headers=headers, content_type="application/cbor")
