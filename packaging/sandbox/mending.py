# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Where moto 5.2.1 answers otherwise than AWS, or differently after each start, and a plan would notice."""

import json
import re
import shlex

from seeding import make_instance_profile


def profiles_on_demand(account):
    """Makes the instance profile that a launch names: a seed without instance_profiles leaves them to the tree."""
    from moto.ec2 import utils
    from moto.ec2.models import iam_instance_profile
    from moto.ec2.responses import instances
    from moto.iam.models import iam_backends

    original = utils.filter_iam_instance_profiles

    def made(account_id, partition, arn, name):
        wanted = name or (arn.rpartition("/")[2] if arn else None)
        if wanted and account_id == account:
            make_instance_profile(iam_backends[account_id][partition], wanted)
        return original(account_id, partition, arn, name)

    def by_keyword(account_id, partition, iam_instance_profile_arn=None, iam_instance_profile_name=None):
        return made(account_id, partition, iam_instance_profile_arn, iam_instance_profile_name)

    for module in (utils, instances, iam_instance_profile):
        module.filter_iam_instance_profiles = by_keyword


def mend_moto():
    """Corrects what moto 5.2.1 tells of instances, which every plan would want to change, and adds what it lacks."""
    from moto.ec2.models.elastic_network_interfaces import NetworkInterface
    from moto.ec2.models.instances import Instance

    # Without a public address the association is empty, which clients read as one.
    original = NetworkInterface.association.fget
    NetworkInterface.association = property(lambda interface: original(interface) or None)

    # An instance wears the groups of its first interface, whichever of the two was asked to change them.
    def groups(instance):
        interface = getattr(instance, "nics", {}).get(0)
        return list(interface._group_set) if interface else instance.__dict__["_groups"]

    def set_groups(instance, value):
        interface = getattr(instance, "nics", {}).get(0)
        if interface:
            interface._group_set = list(value)
        instance.__dict__["_groups"] = value

    Instance.security_groups = property(groups, set_groups)

    # The throughput of a file system can be changed.
    from moto.efs.exceptions import FileSystemNotFound
    from moto.efs.responses import EFSResponse

    def update_file_system(response):
        files = response.efs_backend.file_systems_by_id.get(response._get_param("FileSystemId"))
        if files is None:
            raise FileSystemNotFound(response._get_param("FileSystemId"))
        files.throughput_mode = response._get_param("ThroughputMode") or files.throughput_mode
        files.provisioned_throughput_in_mibps = response._get_param("ProvisionedThroughputInMibps")
        return json.dumps(files.info_json()), {"status": 202, "Content-Type": "application/json"}

    EFSResponse.update_file_system = update_file_system
    machines_answer()
    support_packer()


def support_packer():
    """CreateImage accepts tags for the AMI's snapshot, which Packer sends, and makes an AMI that Packer can start from."""
    from moto.ec2.models.amis import AmiBackend

    original = AmiBackend.create_image

    def create_image(backend, instance_id, name, description, tag_specifications):
        for_snapshot = [one for one in tag_specifications if one["ResourceType"] == "snapshot"]
        image = original(backend, instance_id, name, description, [one for one in tag_specifications if one not in for_snapshot])
        image.ebs_snapshot.add_tags({tag["Key"]: tag["Value"] for one in for_snapshot for tag in one["Tags"]})
        image.root_device_type = "ebs"
        return image

    AmiBackend.create_image = create_image


# What a script says when a question is answered with yes: `… && echo 'mounted' || echo 'not mounted'`.
YES = re.compile(r"&& echo ((?:'[^']*'|\\.|[^\s'\\])+)")


def machines_answer():
    """No machine runs here. Asked over Systems Manager, it answers as one on which everything is as it should be."""
    from moto.ssm.models import Command
    from moto.ssm.responses import SimpleSystemManagerResponse

    original = Command.invocation_response

    def answered(command, instance_id, plugin_name):
        answer = original(command, instance_id, plugin_name)
        script = "\n".join((command.parameters or {}).get("commands", []))
        lines = [" ".join(shlex.split(word)) for word in YES.findall(script)]
        answer["StandardOutputContent"] = "".join(f"{line}\n" for line in ["csis-sandbox: simulated", *lines])
        return answer

    Command.invocation_response = answered

    def connection_status(response):
        return json.dumps({"Target": response._get_param("Target"), "Status": "connected"})

    SimpleSystemManagerResponse.get_connection_status = connection_status


def steady_backends():
    """Whenever moto first makes a service in a region, it does so with the same ids, and no id drawn later depends on it."""
    from moto.core.base_backend import AccountSpecificBackend
    from moto.moto_api._internal import mock_random

    original = AccountSpecificBackend.__getitem__

    def made(services, region):
        if region in services.keys():
            return original(services, region)
        state = mock_random.getstate()
        mock_random.seed(f"{services.service_name}/{services.account_id}/{region}")
        try:
            return original(services, region)
        finally:
            mock_random.setstate(state)

    AccountSpecificBackend.__getitem__ = made
