# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Public addresses as EC2 has them: switched in place, owned by Amazon, and routed by the default VPC."""

import importlib
from typing import Any


def support_public_addresses() -> None:
    interface = importlib.import_module("moto.ec2.models.elastic_network_interfaces").NetworkInterface
    responses = importlib.import_module("moto.ec2.responses.elastic_network_interfaces").ElasticNetworkInterfaces
    backend = importlib.import_module("moto.ec2.models").EC2Backend
    modify, association = responses.modify_network_interface_attribute, interface.association.fget
    create = backend.__init__

    def modify_with_address(response: Any) -> Any:
        result = modify(response)
        wanted = response._get_param("AssociatePublicIpAddress")
        if wanted is not None:
            changed = response.ec2_backend.get_network_interface(response._get_param("NetworkInterfaceId"))
            changed.stop()
            changed.public_ip_auto_assign = str(wanted).lower() == "true"
            if not changed.public_ip and changed.instance and changed.instance.state == "running":
                changed.start()
        return result

    def with_owner(one: Any) -> Any:
        found = association(one)
        return found and found | ({} if "allocationId" in found else {"ipOwnerId": "amazon"})

    def with_default_route(ec2: Any, *arguments: Any, **options: Any) -> None:
        create(ec2, *arguments, **options)
        route_to_internet(ec2, ec2.default_vpc)

    backend.__init__ = with_default_route
    responses.modify_network_interface_attribute = modify_with_address
    interface.association = property(with_owner)
    keep_elastic_addresses(interface)


def keep_elastic_addresses(interface: Any) -> None:
    """An Elastic IP stays through a stop and a start, and becomes free when its instance is terminated."""
    start, stop, delete = interface.start, interface.stop, interface.delete

    def elastic(one: Any) -> list[Any]:
        return [address for address in one.ec2_backend.addresses if address.eni is one]

    def delete_without_address(one: Any) -> None:
        for address in elastic(one):
            address.eni = address.instance = address.association_id = None
        delete(one)

    interface.start = lambda one: None if elastic(one) else start(one)
    interface.stop = lambda one: None if elastic(one) else stop(one)
    interface.delete = delete_without_address


def route_to_internet(ec2: Any, vpc: Any) -> None:
    for table in ec2.describe_route_tables(filters={"vpc-id": [vpc.id], "association.main": ["true"]}):
        if all(route.destination_cidr_block != "0.0.0.0/0" for route in table.routes):
            gateway = ec2.create_internet_gateway()
            ec2.attach_internet_gateway(gateway.id, vpc.id)
            ec2.create_route(table.id, "0.0.0.0/0", gateway_id=gateway.id)
