# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# How each resource type is discovered. docs/dev/stateless.md describes the keys and how to regenerate catalog.json.

# ---- VPC
aws_vpc:
  layer: 1
  version: 1
  settings: ipv4_ipam_pool_id ipv4_netmask_length ipv6_netmask_length
  list: {call: ec2.DescribeVpcs, id: "{VpcId}"}
  match: {cidr_block: "{CidrBlock}"}
  automatic: {"{IsDefault}": "true"}
aws_default_vpc: {like: aws_vpc, unrecorded: force_destroy} # without it, a destroy leaves the VPC in place
aws_subnet:
  layer: 3
  version: 1
  list: {call: ec2.DescribeSubnets, id: "{SubnetId}"}
  match: {cidr_block: "{CidrBlock}", availability_zone: "{AvailabilityZone}"}
  automatic: {"{DefaultForAz}": "true"}
aws_default_subnet: {like: aws_subnet, unrecorded: force_destroy}
aws_internet_gateway:
  layer: 2
  list: {call: ec2.DescribeInternetGateways, id: "{InternetGatewayId}"}
  automatic: {"{Attachments.VpcId} {@defaultVpc}": '(\S+) \1'}
aws_egress_only_internet_gateway: {layer: 2, list: {call: ec2.DescribeEgressOnlyInternetGateways, id: "{EgressOnlyInternetGatewayId}"}}
aws_eip:
  layer: 3
  settings: associate_with_private_ip
  list: {call: ec2.DescribeAddresses, id: "{AllocationId}"}
  automatic: {"{ServiceManaged}": .+}
aws_eip_association:
  name: "{allocation_id}"
  lookup: true
  settings: allow_reassociation
  parent: allocation_id = aws_eip.id
  peer: instance_id
  list:
    call: ec2.DescribeAddresses
    # An address of a NAT gateway or load balancer has no instance.
    if: {"{parent.id?}{parent.instance? }": '|\S+ \S+'}
    with: {AllocationIds: ["{arg.allocation_id}"]}
    id: "{AssociationId}"
    where: {"{AssociationId}": .+}
    set: {instance_id: "{InstanceId}"}
    inline: instance
    unless: network_interface
aws_nat_gateway: {layer: 5, list: {call: ec2.DescribeNatGateways, id: "{NatGatewayId}", where: {"{State}": pending|available}}}
aws_network_interface:
  layer: 4
  steering: private_ip_list_enabled ipv6_address_list_enabled
  list: {call: ec2.DescribeNetworkInterfaces, id: "{NetworkInterfaceId}"}
  automatic: {"{RequesterManaged}": "true", "{Attachment.DeviceIndex}": "0", "{Attachment.DeleteOnTermination}": "true", "{InterfaceType}": "(?!interface|efa).+"}
aws_vpc_endpoint:
  layer: 5
  list: {call: ec2.DescribeVpcEndpoints, id: "{VpcEndpointId}", where: {"{State}": &alive "(?i)(?!delet|expired).*"}}
  automatic: {"{RequesterManaged}": "true"}
aws_vpc_endpoint_route_table_association:
  name: "{vpc_endpoint_id}/{route_table_id}"
  parent: vpc_endpoint_id = aws_vpc_endpoint.id
  list: {state: route_table_ids, inline: route_table_ids, set: {route_table_id: "{value}"}}
aws_vpc_endpoint_subnet_association:
  name: "{vpc_endpoint_id}/{subnet_id}"
  parent: vpc_endpoint_id = aws_vpc_endpoint.id
  list: {state: subnet_ids, inline: subnet_ids, set: {subnet_id: "{value}"}}
aws_vpc_peering_connection:
  layer: 2
  list: {call: ec2.DescribeVpcPeeringConnections, id: "{VpcPeeringConnectionId}", where: {"{Status.Code}": active|provisioning|pending-acceptance|initiating-request}}
aws_route_table:
  layer: 3
  list: {call: ec2.DescribeRouteTables, id: "{RouteTableId}"}
  automatic: {"{Associations.Main}": .*true.*}
aws_default_route_table:
  like: aws_route_table
  list: {call: ec2.DescribeRouteTables, id: "{RouteTableId}", set: {default_route_table_id: "{RouteTableId}", vpc_id: "{VpcId}"}}
aws_route:
  name: "{route_table_id}_{destination_cidr_block|destination_ipv6_cidr_block|destination_prefix_list_id}"
  parent: route_table_id = aws_route_table.id
  list:
    state: route
    inline: route
    set: {destination_cidr_block: "{cidr_block}", destination_ipv6_cidr_block: "{ipv6_cidr_block}", destination_prefix_list_id: "{destination_prefix_list_id}"}
aws_route_table_association:
  name: "{subnet_id|gateway_id}/{route_table_id}"
  lookup: true
  parent: route_table_id = aws_route_table.id
  list:
    call: ec2.DescribeRouteTables
    with: {RouteTableIds: ["{arg.route_table_id}"]}
    items: RouteTables.Associations
    id: "{RouteTableAssociationId}"
    where: {"{SubnetId|GatewayId}": .+}
    set: {subnet_id: "{SubnetId}", gateway_id: "{GatewayId}"}
    blocking: true
aws_security_group:
  layer: 3
  version: 1
  list: {call: ec2.DescribeSecurityGroups, id: "{GroupId}"}
  match: {name: "{GroupName}"}
  automatic: {"{GroupName}": default}
aws_default_security_group: {like: aws_security_group}
aws_vpc_security_group_ingress_rule:
  layer: 4
  list: {call: ec2.DescribeSecurityGroupRules, id: "{SecurityGroupRuleId}", where: {"{IsEgress}": "false"}}
  automatic: {"{Tags.Key}": ""}
aws_vpc_security_group_egress_rule:
  layer: 4
  list: {call: ec2.DescribeSecurityGroupRules, id: "{SecurityGroupRuleId}", where: {"{IsEgress}": "true"}}
  automatic: {"{Tags.Key}": ""}
aws_security_group_rule:
  name: "{security_group_id}_{type}_{protocol}_{from_port}_{to_port}"
  seeds: security_group_id type protocol from_port to_port cidr_blocks ipv6_cidr_blocks prefix_list_ids source_security_group_id self
  parent: security_group_id = aws_security_group.id
  list:
    - &rules
      call: ec2.DescribeSecurityGroupRules
      with: {Filters: [{Name: group-id, Values: ["{arg.security_group_id}"]}]}
      id: "{SecurityGroupRuleId}"
      where: {"{IsEgress}": "false", "{Tags.Key}": &untagged "(?!.*tofu-address).*"}
      inline: ingress
      set: &rule
        type: ingress
        protocol: "{IpProtocol}"
        from_port: "{FromPort}"
        to_port: "{ToPort}"
        cidr_blocks: ["{CidrIpv4}"]
        ipv6_cidr_blocks: ["{CidrIpv6}"]
        prefix_list_ids: ["{PrefixListId}"]
        source_security_group_id: "{ReferencedGroupInfo.GroupId}"
    - {<<: *rules, where: {"{IsEgress}": "true", "{Tags.Key}": *untagged}, inline: egress, set: {<<: *rule, type: egress}}
aws_network_acl:
  layer: 4
  list: {call: ec2.DescribeNetworkAcls, id: "{NetworkAclId}"}
  automatic: {"{IsDefault}": "true"}
aws_default_network_acl: {like: aws_network_acl, list: {call: ec2.DescribeNetworkAcls, id: "{NetworkAclId}", set: {default_network_acl_id: "{NetworkAclId}"}}}
aws_network_acl_rule:
  name: "{network_acl_id}:{rule_number}:{egress}"
  # AWS returns these only for ICMP.
  needsRecords:
    icmp_type: {"{icmp_type}": .+, "{protocol}": &notIcmp "(?i)(?!(icmp|1|ipv6-icmp|58)$).*"}
    icmp_code: {"{icmp_code}": .+, "{protocol}": *notIcmp}
  parent: network_acl_id = aws_network_acl.id
  list:
    - {state: ingress, inline: ingress, set: {rule_number: "{rule_no}", egress: false}}
    - {state: egress, inline: egress, set: {rule_number: "{rule_no}", egress: true}}
aws_vpc_dhcp_options:
  layer: 0
  list: {call: ec2.DescribeDhcpOptions, id: "{DhcpOptionsId}"}
  automatic: {"{DhcpConfigurations.Values.Value}{Tags.Key?,}": '((ec2|[^,]*compute)\.internal,)?AmazonProvidedDNS'}
aws_vpc_dhcp_options_association:
  name: "{dhcp_options_id}-{vpc_id}"
  parent: vpc_id = aws_vpc.id
  peer: dhcp_options_id
  list: {state: dhcp_options_id, where: {"{value}": dopt-.*}, set: {dhcp_options_id: "{value}"}}
aws_vpc_ipv4_cidr_block_association:
  layer: 2
  name: "{vpc_id}/{cidr_block}"
  lookup: true
  needsRecords: {ipv4_netmask_length: .+}
  list:
    call: ec2.DescribeVpcs
    with: {VpcIds: ["{arg.vpc_id}"]}
    items: Vpcs.CidrBlockAssociationSet
    id: "{AssociationId}"
    where: {"{CidrBlockState.State}": associat.*, "{CidrBlock} {parent.cidr_block}": '(?!(\S+) \1$).*'}
    set: {vpc_id: "{arg.vpc_id}", cidr_block: "{CidrBlock}"}
  parent: vpc_id = aws_vpc.id
aws_vpc_block_public_access_exclusion:
  layer: 4
  list: {call: ec2.DescribeVpcBlockPublicAccessExclusions, with: {MaxResults: 100}, id: "{ExclusionId}", where: {"{State}": *alive}}
aws_vpc_block_public_access_options: {name: "{@region}"}
aws_customer_gateway: {layer: 0, list: {call: ec2.DescribeCustomerGateways, id: "{CustomerGatewayId}", where: {"{State}": *alive}}}
aws_vpn_gateway: {layer: 2, list: {call: ec2.DescribeVpnGateways, id: "{VpnGatewayId}", where: {"{State}": *alive}}}
aws_vpn_gateway_attachment:
  name: "{vpn_gateway_id}/{vpc_id}"
  parent: vpn_gateway_id = aws_vpn_gateway.id
  list: {state: vpc_id, inline: vpc_id, set: {vpc_id: "{value}"}}
aws_vpn_gateway_route_propagation:
  name: "{vpn_gateway_id}_{route_table_id}"
  parent: route_table_id = aws_route_table.id
  list: {state: propagating_vgws, inline: propagating_vgws, set: {vpn_gateway_id: "{value}"}}
aws_vpn_connection: {layer: 4, list: {call: ec2.DescribeVpnConnections, id: "{VpnConnectionId}", where: {"{State}": *alive}}}
aws_flow_log: {layer: 5, list: {call: ec2.DescribeFlowLogs, id: "{FlowLogId}"}}
aws_ec2_managed_prefix_list:
  layer: 0
  list: {call: ec2.DescribeManagedPrefixLists, id: "{PrefixListId}", where: {"{State}": *alive}}
  automatic: {"{OwnerId}": AWS|aws}
aws_ec2_managed_prefix_list_entry:
  name: "{prefix_list_id},{cidr}"
  parent: prefix_list_id = aws_ec2_managed_prefix_list.id
  list: {state: entry, inline: entry, set: {cidr: "{cidr}"}}
aws_ec2_transit_gateway: {layer: 0, list: {call: ec2.DescribeTransitGateways, id: "{TransitGatewayId}", where: {"{State}": *alive}}}
aws_ec2_transit_gateway_route_table:
  layer: 1
  list: {call: ec2.DescribeTransitGatewayRouteTables, id: "{TransitGatewayRouteTableId}", where: {"{State}": *alive}}
  automatic: {"{DefaultAssociationRouteTable}": "true", "{DefaultPropagationRouteTable}": "true"}
aws_ec2_transit_gateway_vpc_attachment: {layer: 4, list: {call: ec2.DescribeTransitGatewayVpcAttachments, id: "{TransitGatewayAttachmentId}", where: {"{State}": *alive}}}

# ---- EC2 and Auto Scaling
aws_instance:
  layer: 6
  version: 1
  settings: volume_tags network_interface
  steering: user_data_replace_on_change get_password_data
  evidence: {user_data_base64: present user_data}
  list: {call: ec2.DescribeInstances, items: Reservations.Instances, id: "{InstanceId}", where: {"{State.Name}": pending|running|stopping|stopped}}
aws_ebs_volume:
  layer: 1
  settings: final_snapshot
  list: {call: ec2.DescribeVolumes, id: "{VolumeId}", where: {"{State}": *alive}, implicit: {"{Attachments.DeleteOnTermination}": ".*true.*"}}
  automatic: {"{Attachments.DeleteOnTermination}": .*true.*}
aws_ebs_snapshot:
  layer: 2
  copiesTags: true
  settings: permanent_restore temporary_restore_days
  list: {call: ec2.DescribeSnapshots, with: {OwnerIds: [self]}, id: "{SnapshotId}"}
  automatic: {"{Description}": (Created by CreateImage|Copied for DestinationAmi|Auto-created snapshot for AMI).*}
aws_volume_attachment:
  name: "{device_name}:{volume_id}:{instance_id}"
  key: "{volume_id}:{instance_id}"
  lookup: true
  settings: stop_instance_before_detaching
  parent: volume_id = aws_ebs_volume.id
  peer: instance_id
  list:
    call: ec2.DescribeVolumes
    with: {VolumeIds: ["{arg.volume_id}"]}
    items: Volumes.Attachments
    where: {"{State}": "(?!detach).*"}
    set: {device_name: "{Device}", instance_id: "{InstanceId}"}
    blocking: true
aws_key_pair:
  layer: 0
  name: "{key_name}"
  version: 1
  evidence: {public_key: same-key public_key}
  list: {call: ec2.DescribeKeyPairs, with: {IncludePublicKey: true}, id: "{KeyName}", indexId: "{KeyPairId}", set: {public_key: "{PublicKey}"}}
  untag: {DeleteTags: {Resources: ["{key_pair_id}"], Tags: [{Key: "{@key}"}]}}
aws_launch_template:
  layer: 4
  settings: update_default_version
  list: {call: ec2.DescribeLaunchTemplates, id: "{LaunchTemplateId}"}
  match: {name: "{LaunchTemplateName}"}
  automatic: {"{Tags.Key}": .*eks:nodegroup-name.*}
aws_launch_configuration:
  layer: 4
  # A replacement needs a new name, so only the prefix is derived from the address.
  name: "{name_prefix|name}"
  generated: name_prefix
  unrecorded: name
  lookup: true
  evidence: {user_data_base64: present user_data}
  parent: name = aws_autoscaling_group.launch_configuration
  list:
    - call: autoscaling.DescribeLaunchConfigurations
      if: {"{arg.name_prefix}": .+}
      id: "{LaunchConfigurationName}"
      where: {"{@id} {arg.name_prefix}": '(.+)[0-9a-f]{26} \1'}
      set: {name_prefix: "{arg.name_prefix}"}
    - call: autoscaling.DescribeLaunchConfigurations
      if: {"{arg.name}": .+, "{parent.id}": ""}
      with: {LaunchConfigurationNames: ["{arg.name}"]}
      id: "{LaunchConfigurationName}"
    - {state: launch_configuration, id: "{value}", where: {"{value}": ".*[0-9a-f]{26}-[0-9a-f]{26}"}, blocking: true}
aws_placement_group:
  layer: 0
  name: "{name}"
  list: {call: ec2.DescribePlacementGroups, id: "{GroupName}", indexId: "{GroupId}", where: {"{State}": *alive}}
  untag: {DeleteTags: {Resources: ["{placement_group_id}"], Tags: [{Key: "{@key}"}]}}
aws_ec2_capacity_reservation: {layer: 1, list: {call: ec2.DescribeCapacityReservations, id: "{CapacityReservationId}", where: {"{State}": active|pending}}}
aws_ec2_tag: {name: "{resource_id},{key}"}
aws_autoscaling_group:
  layer: 7
  name: "{name}"
  settings: initial_lifecycle_hook
  steering: min_elb_capacity ignore_failed_scaling_activities instance_refresh
  unrecorded: instance_refresh.triggers # a change of tofu-arguments could start a refresh
  list: {call: autoscaling.DescribeAutoScalingGroups, id: "{AutoScalingGroupName}", where: {"{Status}": *alive}}
  automatic: {"{Tags.Key}": .*eks:nodegroup-name.*}
aws_autoscaling_schedule:
  name: "{scheduled_action_name}"
  key: "{autoscaling_group_name}/{scheduled_action_name}"
  parent: &group autoscaling_group_name = aws_autoscaling_group.id
  list: {call: autoscaling.DescribeScheduledActions, with: &ofGroup {AutoScalingGroupName: "{arg.autoscaling_group_name}"}, set: {scheduled_action_name: "{ScheduledActionName}"}}
aws_autoscaling_policy:
  name: "{name}"
  key: "{autoscaling_group_name}/{name}"
  parent: *group
  list: {call: autoscaling.DescribePolicies, with: *ofGroup, where: {"{PolicyName}": "(?!ECSManaged).*"}, set: {name: "{PolicyName}"}}
aws_autoscaling_lifecycle_hook:
  name: "{name}"
  key: "{autoscaling_group_name}/{name}"
  parent: *group
  list:
    call: autoscaling.DescribeLifecycleHooks
    with: *ofGroup
    where: {"{LifecycleHookName}": "(?!ecs-managed-|CodeDeploy-managed-).*"}
    set: {name: "{LifecycleHookName}"}
    inline: initial_lifecycle_hook
aws_autoscaling_attachment:
  name: "{autoscaling_group_name}/{lb_target_group_arn|elb}"
  parent: *group
  list:
    - {state: target_group_arns, inline: target_group_arns, unless: &traffic traffic_source aws_autoscaling_traffic_source_attachment, set: {lb_target_group_arn: "{value}"}}
    - {state: load_balancers, inline: load_balancers, unless: *traffic, set: {elb: "{value}"}}

# ---- Load balancers
aws_lb:
  layer: 5
  list: {call: elbv2.DescribeLoadBalancers, id: "{LoadBalancerArn}", then: &elbTags {DescribeTags: {ResourceArns: ["{@id}"]}}}
  match: {name: "{LoadBalancerName}"}
aws_lb_target_group:
  layer: 2
  settings: lambda_multi_value_headers_enabled proxy_protocol_v2 slow_start deregistration_delay
  list: {call: elbv2.DescribeTargetGroups, id: "{TargetGroupArn}", then: *elbTags}
  match: {name: "{TargetGroupName}"}
aws_lb_listener:
  layer: 6
  settings: default_action
  list: {within: aws_lb, call: elbv2.DescribeListeners, with: {LoadBalancerArn: "{@outer}"}, id: "{ListenerArn}", then: *elbTags}
aws_lb_listener_rule:
  layer: 7
  settings: action
  list:
    within: aws_lb_listener
    call: elbv2.DescribeRules
    with: {ListenerArn: "{@outer}"}
    id: "{RuleArn}"
    where: {"{IsDefault}": "(?!true).*"}
    then: *elbTags
aws_lb_target_group_attachment:
  name: "{target_group_arn},{target_id}{port?,}{availability_zone?,}"
  key: "{target_group_arn},{target_id}"
  parent: target_group_arn = aws_lb_target_group.id
  peer: target_id
  list:
    call: elbv2.DescribeTargetHealth
    with: {TargetGroupArn: "{arg.target_group_arn}"}
    where: {"{TargetHealth.State}": "(?!.*draining).*"}
    set: {target_id: "{Target.Id}", port: "{Target.Port}"}
    unless: aws_alb_target_group_attachment
aws_lb_listener_certificate:
  name: "{listener_arn}_{certificate_arn}"
  parent: listener_arn = aws_lb_listener.id
  list:
    call: elbv2.DescribeListenerCertificates
    if: {"{parent.certificate_arn}": .+}
    with: {ListenerArn: "{arg.listener_arn}"}
    where: {"{CertificateArn} {parent.certificate_arn}": '(?!(\S+) \1$).*'}
    set: {certificate_arn: "{CertificateArn}"}
    unless: aws_alb_listener_certificate
aws_alb: {like: aws_lb}
aws_alb_target_group: {like: aws_lb_target_group}
aws_alb_listener: {like: aws_lb_listener}
aws_alb_listener_rule: {like: aws_lb_listener_rule}
aws_elb: {layer: 5, name: "{name}", list: {call: elb.DescribeLoadBalancers, id: "{LoadBalancerName}", then: {DescribeTags: {LoadBalancerNames: ["{@id}"]}}}}

# ---- IAM
aws_iam_role:
  layer: 1
  name: "{name}"
  list:
    - call: iam.GetAccountAuthorizationDetails
      with: &principals {Filter: [Role, User], MaxItems: 1000}
      items: RoleDetailList
      id: "{RoleName}"
      where: &ownRoles {"{Path}": "(?!/aws-service-role/|/aws-reserved/).*"}
    - {fallback: true, call: iam.ListRoles, id: "{RoleName}", where: *ownRoles, then: {ListRoleTags: {RoleName: "{@id}"}}}
  automatic: {"{RoleName}": OrganizationAccountAccessRole|AWSControlTowerExecution|aws-controltower-.*|stacksets-exec-.*}
  untag: {UntagRole: {RoleName: "{id}", TagKeys: ["{@key}"]}}
aws_iam_role_policy:
  layer: 2 # services need their permissions while they are deleted
  name: "{role}:{name}"
  generated: name
  parent: role = aws_iam_role.id
  list: {state: inline_policy, inline: inline_policy, where: {"{name}": .+}, set: {name: "{name}"}, blocking: true}
aws_iam_role_policy_attachment:
  layer: 2
  name: "{role}/{policy_arn}"
  parent: role = aws_iam_role.id
  list: {state: managed_policy_arns, inline: managed_policy_arns, unless: aws_iam_policy_attachment aws_iam_role_policy_attachments_exclusive, set: {policy_arn: "{value}"}, blocking: true}
aws_iam_instance_profile:
  layer: 2
  name: "{name}"
  list: {call: iam.ListInstanceProfiles, id: "{InstanceProfileName}", then: {GetInstanceProfile: {InstanceProfileName: "{@id}"}}}
  untag: {UntagInstanceProfile: {InstanceProfileName: "{id}", TagKeys: ["{@key}"]}}
aws_iam_policy:
  layer: 0
  name: "arn:{@partition}:iam::{@account}:policy{path}{name}"
  steering: delay_after_policy_creation_in_ms
  list: {call: iam.ListPolicies, with: {Scope: Local}, id: "{Arn}", then: {ListPolicyTags: {PolicyArn: "{@id}"}}}
  untag: {UntagPolicy: {PolicyArn: "{id}", TagKeys: ["{@key}"]}}
aws_iam_user:
  layer: 1
  name: "{name}"
  list:
    - {call: iam.GetAccountAuthorizationDetails, with: *principals, items: UserDetailList, id: "{UserName}"}
    - {fallback: true, call: iam.ListUsers, id: "{UserName}", then: {ListUserTags: {UserName: "{@id}"}}}
  untag: {UntagUser: {UserName: "{id}", TagKeys: ["{@key}"]}}
aws_iam_user_policy:
  name: "{user}:{name}"
  generated: name
  parent: user = aws_iam_user.id
  list: {call: iam.ListUserPolicies, with: {UserName: "{arg.user}"}, set: {name: "{value}"}, blocking: true}
aws_iam_user_policy_attachment:
  name: "{user}/{policy_arn}"
  parent: user = aws_iam_user.id
  list: {call: iam.ListAttachedUserPolicies, unless: aws_iam_policy_attachment aws_iam_user_policy_attachments_exclusive, with: {UserName: "{arg.user}"}, set: {policy_arn: "{PolicyArn}"}, blocking: true}
aws_iam_group_policy: {name: "{group}:{name}", generated: name}
aws_iam_group_policy_attachment: {name: "{group}/{policy_arn}"}
aws_iam_openid_connect_provider:
  layer: 0
  list: {call: iam.ListOpenIDConnectProviders, id: "{Arn}", then: {ListOpenIDConnectProviderTags: {OpenIDConnectProviderArn: "{@id}"}}}
  untag: {UntagOpenIDConnectProvider: {OpenIDConnectProviderArn: "{id}", TagKeys: ["{@key}"]}}
aws_iam_saml_provider:
  layer: 0
  list: {call: iam.ListSAMLProviders, id: "{Arn}", then: {ListSAMLProviderTags: {SAMLProviderArn: "{@id}"}}}
  automatic: {"{@id!last}": AWSSSO_.*}
  untag: {UntagSAMLProvider: {SAMLProviderArn: "{id}", TagKeys: ["{@key}"]}}
aws_iam_account_password_policy: {name: iam-account-password-policy}

# ---- KMS, Secrets Manager, Systems Manager, ACM
aws_kms_key:
  layer: 0
  steering: deletion_window_in_days
  list:
    call: kms.ListKeys
    id: "{KeyId}"
    then: {DescribeKey: {KeyId: "{@id}"}, ListResourceTags: {KeyId: "{@id}"}}
    where: {"{DescribeKey.KeyMetadata.KeyManager}": "(?!AWS).*", "{DescribeKey.KeyMetadata.KeyState}": "(?!Pending.*Deletion).*"}
aws_kms_alias:
  name: "{name}"
  key: "{target_key_id!last}/{name}"
  lookup: true
  needsRecords: {name: ""}
  parent: target_key_id = aws_kms_key.id
  list: {call: kms.ListAliases, with: {KeyId: "{arg.target_key_id}"}, set: {name: "{AliasName}"}, blocking: true}
aws_kms_key_policy:
  name: "{key_id}"
  key: "{key_id!last}"
  parent: key_id = aws_kms_key.id
  list: {state: policy, inline: policy, where: {"{value.Id} {value.Statement.Action}": '(?!(key-default-1|default) kms:\*$).*'}}
aws_secretsmanager_secret:
  layer: 1
  steering: recovery_window_in_days
  # Without a recovery window, the provider would delete a removed secret at once.
  list: {call: secretsmanager.ListSecrets, id: "{ARN}", where: {"{DeletedDate}": "", "{OwningService}": ""}, set: {recovery_window_in_days: 30}}
aws_secretsmanager_secret_version:
  name: "{secret_id}"
  lookup: true
  # After a rotation, the block still means the version that the provider created.
  list:
    - &versions
      call: secretsmanager.ListSecretVersionIds
      with: {SecretId: "{arg.secret_id}", IncludeDeprecated: true}
      id: "{arg.secret_id}|{VersionId}"
      where: {"{VersionId}": terraform-.*, "{VersionStages}": .*AWSCURRENT.*}
      set: {secret_id: "{arg.secret_id}", version_id: "{VersionId}"}
    - {<<: *versions, where: {"{VersionId}": terraform-.*, "{VersionStages}": .*AWSPREVIOUS.*}}
    - {<<: *versions, where: {"{VersionId}": terraform-.*}}
    - {<<: *versions, where: {"{VersionStages}": .*AWSCURRENT.*}}
aws_secretsmanager_secret_policy:
  name: "{secret_arn}"
  steering: block_public_policy
  parent: secret_arn = aws_secretsmanager_secret.id
  list: &policy {state: policy, inline: policy}
aws_ssm_parameter:
  layer: 1
  name: "{name}"
  settings: insecure_value
  steering: overwrite
  list: {call: ssm.DescribeParameters, with: {ParameterFilters: [{Key: "tag:tofu-estate", Values: ["{@estate}"]}]}, id: "{Name}", then: {ListTagsForResource: {ResourceType: Parameter, ResourceId: "{@id}"}}}
aws_acm_certificate:
  layer: 0
  steering: early_renewal_duration
  needsRecords: {private_key: .+}
  list:
    call: acm.ListCertificates
    with: {Includes: {keyTypes: [RSA_1024, RSA_2048, RSA_3072, RSA_4096, EC_prime256v1, EC_secp384r1, EC_secp521r1]}}
    id: "{CertificateArn}"
    then: {ListTagsForCertificate: {CertificateArn: "{@id}"}}
  match: {domain_name: "{DomainName}"}
aws_acm_certificate_validation: {name: "{certificate_arn}", steering: validation_record_fqdns}

# ---- S3
aws_s3_bucket:
  layer: 1
  name: "{bucket}"
  list: {call: s3.ListBuckets, with: {BucketRegion: "{@region}"}, id: "{Name}", then: {GetBucketTagging: {Bucket: "{@id}"}}}
aws_s3_bucket_policy: {name: "{bucket}", parent: &bucket bucket = aws_s3_bucket.id, list: *policy}
aws_s3_bucket_cors_configuration: {name: "{bucket}", parent: *bucket, list: {state: cors_rule, inline: cors_rule}}
aws_s3_bucket_lifecycle_configuration: {name: "{bucket}", parent: *bucket, list: {state: lifecycle_rule, inline: lifecycle_rule}}
aws_s3_bucket_website_configuration: {name: "{bucket}", parent: *bucket, list: {state: website, inline: website}}
aws_s3_bucket_logging: {name: "{bucket}", parent: *bucket, list: {state: logging, inline: logging}}
aws_s3_bucket_replication_configuration: {name: "{bucket}", parent: *bucket, list: {state: replication_configuration, inline: replication_configuration}}
aws_s3_bucket_notification:
  unrecorded: eventbridge
  name: "{bucket}"
  parent: *bucket
  list:
    call: s3.GetBucketNotificationConfiguration
    with: &ofBucket {Bucket: "{arg.bucket}"}
    items: ""
    where: {"{TopicConfigurations.TopicArn|QueueConfigurations.QueueArn|LambdaFunctionConfigurations.LambdaFunctionArn}": .+}
aws_s3_bucket_ownership_controls:
  name: "{bucket}"
  parent: *bucket
  likeDefault: {"{rule.object_ownership}": "(BucketOwnerEnforced)?"}
  list:
    - &controls {call: s3.GetBucketOwnershipControls, with: *ofBucket, items: OwnershipControls.Rules, where: {"{ObjectOwnership}": ObjectWriter|BucketOwnerPreferred}}
    - {<<: *controls, where: {}, if: {"{parent.tags.tofu-settings}": .*aws_s3_bucket_ownership_controls.*}}
aws_s3_bucket_public_access_block:
  name: "{bucket}"
  parent: *bucket
  likeDefault: {"{block_public_acls?}{block_public_policy?}{ignore_public_acls?}{restrict_public_buckets?}": "(true)*"}
  list:
    - &accessBlock
      call: s3.GetPublicAccessBlock
      with: *ofBucket
      items: PublicAccessBlockConfiguration
      where: {"{BlockPublicAcls?}{BlockPublicPolicy?}{IgnorePublicAcls?}{RestrictPublicBuckets?}": .*false.*}
    - {<<: *accessBlock, where: {}, if: {"{parent.tags.tofu-settings}": .*aws_s3_bucket_public_access_block.*}}
aws_s3_bucket_server_side_encryption_configuration:
  name: "{bucket}"
  parent: *bucket
  # The console also turns the bucket key on. Without it, AES256 is what a destroy leaves.
  likeDefault: {"{rule.apply_server_side_encryption_by_default.sse_algorithm}": AES256}
  staysInPlace: {"{rule.bucket_key_enabled}": "(?!true).*"}
  list:
    - &encryption
      state: server_side_encryption_configuration
      inline: server_side_encryption_configuration
      where: {"{rule.apply_server_side_encryption_by_default.sse_algorithm}": "aws:kms.*"}
    - <<: *encryption
      where: {"{rule.bucket_key_enabled}": "true", "{parent.tags.tofu-settings}": .*aws_s3_bucket_server_side_encryption_configuration.*}
aws_s3_bucket_versioning:
  name: "{bucket}"
  parent: *bucket
  list: {state: versioning, inline: versioning, where: {"{enabled}": "true", "{parent.object_lock_enabled}": "(?!true).*"}}
aws_s3_bucket_accelerate_configuration:
  name: "{bucket}"
  parent: *bucket
  list: {state: acceleration_status, inline: acceleration_status, where: {"{value}": Enabled}}
aws_s3_bucket_object_lock_configuration:
  name: "{bucket}"
  parent: *bucket
  list: {state: object_lock_configuration, inline: object_lock_configuration, where: {"{rule.default_retention.mode}": .+}}
aws_s3_bucket_request_payment_configuration:
  name: "{bucket}"
  parent: *bucket
  list: {state: request_payer, inline: request_payer, where: {"{value}": Requester}}
aws_s3_bucket_metadata_configuration: {name: "{bucket}"}
aws_s3_bucket_analytics_configuration:
  name: "{bucket}:{name}"
  parent: *bucket
  list: {call: s3.ListBucketAnalyticsConfigurations, with: *ofBucket, set: {name: "{Id}"}}
aws_s3_bucket_intelligent_tiering_configuration:
  name: "{bucket}:{name}"
  parent: *bucket
  list: {call: s3.ListBucketIntelligentTieringConfigurations, with: *ofBucket, set: {name: "{Id}"}}
aws_s3_bucket_inventory:
  name: "{bucket}:{name}"
  parent: *bucket
  list: {call: s3.ListBucketInventoryConfigurations, with: *ofBucket, set: {name: "{Id}"}}
aws_s3_bucket_metric:
  name: "{bucket}:{name}"
  parent: *bucket
  list: {call: s3.ListBucketMetricsConfigurations, with: *ofBucket, set: {name: "{Id}"}}
aws_s3_bucket_acl:
  # The provider takes a canned ACL from the ID without checking it, so it is recognized by its grants.
  name: "{bucket}{acl?,}"
  parent: *bucket
  likeDefault: {"{acl?}": .*}
  staysInPlace: {"{acl?}": .*}
  lookup: true
  needsRecords: {acl: "(?!(private|public-read|log-delivery-write)$).+"}
  list:
    # Every bucket has an ACL, so these are only for the lookup, which has no parent.
    - &acl {call: s3.GetBucketAcl, if: {"{parent.id}": ""}, with: {Bucket: "{arg.bucket}"}, items: "", set: {bucket: "{arg.bucket}"}}
    - {<<: *acl, where: {"{Grants.Permission}": FULL_CONTROL}, set: {bucket: "{arg.bucket}", acl: private}}
    - {<<: *acl, where: {"{Grants.Grantee.URI}": "[^,]*AllUsers", "{Grants.Permission}": "FULL_CONTROL,READ"}, set: {bucket: "{arg.bucket}", acl: public-read}}
    - {<<: *acl, where: {"{Grants.Grantee.URI}": "([^,]*LogDelivery,?)+"}, set: {bucket: "{arg.bucket}", acl: log-delivery-write}}
aws_s3_object:
  name: "{bucket}/{key}"
  settings: source_hash override_provider checksum_algorithm
  needsRecords: {acl: .+}
  evidence: {content: body, content_base64: body, source: body}
aws_s3_account_public_access_block: {name: "{account_id|@account}"}

# ---- EFS
aws_efs_file_system: {layer: 1, list: {call: efs.DescribeFileSystems, id: "{FileSystemId}", where: {"{LifeCycleState}": *alive}}}
aws_efs_access_point: {layer: 2, list: {call: efs.DescribeAccessPoints, id: "{AccessPointId}", where: {"{LifeCycleState}": *alive}}}
aws_efs_mount_target:
  layer: 5
  name: "{file_system_id}/{subnet_id}"
  seeds: ""
  lookup: true
  parent: &fileSystem file_system_id = aws_efs_file_system.id
  list:
    call: efs.DescribeMountTargets
    with: &ofFileSystem {FileSystemId: "{arg.file_system_id}"}
    id: "{MountTargetId}"
    where: {"{LifeCycleState}": *alive}
    set: {subnet_id: "{SubnetId}"}
    blocking: true
aws_efs_file_system_policy: {name: "{file_system_id}", parent: *fileSystem, list: {call: efs.DescribeFileSystemPolicy, with: *ofFileSystem, items: Policy}}
aws_efs_backup_policy:
  name: "{file_system_id}"
  parent: *fileSystem
  # One Zone file systems have backups by default.
  likeDefault: {"{parent.availability_zone_name}": .+}
  list:
    - &backupPolicy {call: efs.DescribeBackupPolicy, if: {"{parent.availability_zone_name}": ""}, with: *ofFileSystem, items: BackupPolicy, where: {"{Status}": ENABL.*}}
    - {<<: *backupPolicy, if: {"{parent.tags.tofu-settings}": .*aws_efs_backup_policy.*}}
aws_efs_replication_configuration:
  name: "{source_file_system_id}"
  parent: source_file_system_id = aws_efs_file_system.id
  list:
    call: efs.DescribeReplicationConfigurations
    with: {FileSystemId: "{arg.source_file_system_id}"}
    where: {"{SourceFileSystemId} {parent.id}": '(\S+) \1'}
    blocking: true

# ---- Databases
aws_dynamodb_table:
  layer: 1
  version: 1
  name: "{name}"
  list: {call: dynamodb.ListTables, id: "{value}", then: {ListTagsOfResource: {ResourceArn: "arn:{@partition}:dynamodb:{@region}:{@account}:table/{@id}"}}}
aws_db_instance:
  layer: 6
  steering: &database final_snapshot_identifier delete_automated_backups allow_major_version_upgrade
  evidence: &managed {manage_master_user_password: present master_user_secret}
  needsRecords: {password: .+, snapshot_identifier: .+}
  list:
    call: rds.DescribeDBInstances
    id: "{DbiResourceId}"
    where: {"{DBInstanceStatus}": *alive, "{DBClusterIdentifier}": ""}
    set: {identifier: "{DBInstanceIdentifier}", final_snapshot_identifier: "final-{DbiResourceId}"}
aws_rds_cluster:
  layer: 5
  name: "{cluster_identifier}"
  steering: *database
  evidence: *managed
  needsRecords: {master_password: .+, snapshot_identifier: .+}
  list: {call: rds.DescribeDBClusters, id: "{DBClusterIdentifier}", where: {"{Status}": *alive}, set: {final_snapshot_identifier: "final-{DbClusterResourceId}"}}
aws_rds_cluster_instance:
  layer: 6
  name: "{identifier}"
  copiesTags: true
  list: {call: rds.DescribeDBInstances, id: "{DBInstanceIdentifier}", where: {"{DBInstanceStatus}": *alive, "{DBClusterIdentifier}": .+}}
aws_db_subnet_group:
  layer: 4
  name: "{name}"
  list: {call: rds.DescribeDBSubnetGroups, id: "{DBSubnetGroupName}", then: {ListTagsForResource: {ResourceName: "{DBSubnetGroupArn}"}}}
  automatic: {"{@id}": default|default-vpc-.*}
aws_db_parameter_group:
  layer: 0
  name: "{name}"
  settings: parameter
  list: {call: rds.DescribeDBParameterGroups, id: "{DBParameterGroupName}", where: &custom {"{@id}": "(?!default[.:]).*"}, then: {ListTagsForResource: {ResourceName: "{DBParameterGroupArn}"}}}
aws_rds_cluster_parameter_group:
  layer: 0
  name: "{name}"
  settings: parameter
  list: {call: rds.DescribeDBClusterParameterGroups, id: "{DBClusterParameterGroupName}", where: *custom, then: {ListTagsForResource: {ResourceName: "{DBClusterParameterGroupArn}"}}}
aws_db_option_group:
  layer: 4
  name: "{name}"
  settings: option
  list: {call: rds.DescribeOptionGroups, id: "{OptionGroupName}", where: *custom, then: {ListTagsForResource: {ResourceName: "{OptionGroupArn}"}}}
aws_elasticache_subnet_group:
  layer: 4
  name: "{name}"
  list: {call: elasticache.DescribeCacheSubnetGroups, id: "{CacheSubnetGroupName}", then: {ListTagsForResource: {ResourceName: "{ARN}"}}}
  automatic: {"{@id}": default}
aws_redshift_subnet_group:
  layer: 4
  name: "{name}"
  list: {call: redshift.DescribeClusterSubnetGroups, id: "{ClusterSubnetGroupName}"}
  automatic: {"{@id}": default}

# ---- Lambda and containers
aws_lambda_function:
  layer: 6
  name: "{function_name}"
  settings: publish
  steering: replace_security_groups_on_destroy replacement_security_group_ids
  evidence: {source_code_hash: code, filename: code, s3_bucket: code, s3_key: code, s3_object_version: code}
  list: {call: lambda.ListFunctions, id: "{FunctionName}", then: {ListTags: {Resource: "{FunctionArn}"}}}
aws_lambda_permission:
  unrecorded: qualifier
  name: "{statement_id}"
  key: "{function_name!last}{qualifier?:}/{statement_id}"
  generated: statement_id
  parent: &function function_name = aws_lambda_function.id
  list: {call: lambda.GetPolicy, with: &ofFunction {FunctionName: "{arg.function_name}"}, document: Policy, items: Statement, where: {"{Sid}": "(?!FunctionURLAllow).*"}, set: {statement_id: "{Sid}"}}
aws_lambda_alias:
  name: "{function_name!last}/{name}"
  lookup: true
  parent: *function
  list: {call: lambda.ListAliases, with: *ofFunction, id: "{AliasArn}", set: {name: "{Name}"}}
aws_lambda_function_event_invoke_config:
  unrecorded: qualifier
  name: "{function_name}{qualifier?:}"
  key: "{function_name!last}"
  parent: *function
  list: {call: lambda.GetFunctionEventInvokeConfig, with: *ofFunction, items: ""}
aws_lambda_function_url:
  unrecorded: qualifier
  name: "{function_name}{qualifier?/}"
  key: "{function_name!last}{qualifier?:}"
  parent: *function
  list: {call: lambda.GetFunctionUrlConfig, with: *ofFunction, items: ""}
aws_lambda_event_source_mapping:
  layer: 7
  list: {call: lambda.ListEventSourceMappings, id: "{UUID}", where: {"{State}": *alive}, then: {ListTags: {Resource: "{EventSourceMappingArn}"}}}
aws_ecr_repository: {layer: 1, name: "{name}", list: {call: ecr.DescribeRepositories, id: "{repositoryName}", then: {ListTagsForResource: {resourceArn: "{repositoryArn}"}}}}
aws_ecr_repository_policy:
  name: "{repository}"
  parent: repository = aws_ecr_repository.id
  list: {call: ecr.GetRepositoryPolicy, with: {repositoryName: "{arg.repository}"}, items: policyText}
aws_ecr_lifecycle_policy:
  name: "{repository}"
  parent: repository = aws_ecr_repository.id
  list: {call: ecr.GetLifecyclePolicy, with: {repositoryName: "{arg.repository}"}, items: lifecyclePolicyText}
aws_ecs_cluster:
  layer: 1
  name: "arn:{@partition}:ecs:{@region}:{@account}:cluster/{name}"
  list: {call: ecs.ListClusters, id: "{value}", then: {ListTagsForResource: {resourceArn: "{@id}"}}}
aws_ecs_service:
  layer: 8
  list:
    within: aws_ecs_cluster
    call: ecs.ListServices
    with: {cluster: "{@outer}"}
    id: "{value}"
    set: {cluster: "{@outer}"}
    where: {"{DescribeServices.services.status}": "(?!INACTIVE|DRAINING).*"}
    then: {DescribeServices: {cluster: "{@outer}", services: ["{@id}"]}, ListTagsForResource: {resourceArn: "{@id}"}}
  settings: task_definition
aws_eks_cluster:
  layer: 5
  name: "{name}"
  settings: bootstrap_self_managed_addons access_config
  list: {call: eks.ListClusters, id: "{value}", then: {DescribeCluster: {name: "{@id}"}}}
aws_eks_node_group:
  layer: 7
  name: "{cluster_name}:{node_group_name}"
  list: {within: aws_eks_cluster, call: eks.ListNodegroups, with: {clusterName: "{@outer}"}, id: "{@outer}:{value}", then: {DescribeNodegroup: {clusterName: "{@outer}", nodegroupName: "{value}"}}}

# ---- Messaging
aws_sqs_queue: {layer: 1, list: {call: sqs.ListQueues, with: {MaxResults: 1000}, id: "{value}", then: {ListQueueTags: {QueueUrl: "{@id}"}}}, unique: {name: "{@id!last}"}}
aws_sqs_queue_policy: {name: "{queue_url}", parent: &queue queue_url = aws_sqs_queue.id, list: *policy}
aws_sqs_queue_redrive_policy: {name: "{queue_url}", parent: *queue, list: {state: redrive_policy, inline: redrive_policy}}
aws_sqs_queue_redrive_allow_policy: {name: "{queue_url}", parent: *queue, list: {state: redrive_allow_policy, inline: redrive_allow_policy}}
aws_sns_topic:
  layer: 1
  name: "arn:{@partition}:sns:{@region}:{@account}:{name}"
  list: {call: sns.ListTopics, id: "{TopicArn}", then: {ListTagsForResource: {ResourceArn: "{@id}"}}}
  match: {name: "{@id!last}"}
aws_sns_topic_policy: {name: "{arn}", parent: arn = aws_sns_topic.id, list: {<<: *policy, where: {"{value}": "(?!.*__default_policy_ID).*"}}}
aws_sns_topic_subscription:
  name: "{topic_arn}/{protocol}/{endpoint}"
  lookup: true
  steering: confirmation_timeout_in_minutes endpoint_auto_confirms
  # SNS does not list the ARN of a subscription until it is confirmed.
  needsRecords: {protocol: email.*|http.*}
  parent: topic_arn = aws_sns_topic.id
  list:
    call: sns.ListSubscriptionsByTopic
    with: {TopicArn: "{arg.topic_arn}"}
    id: "{SubscriptionArn}"
    where: {"{SubscriptionArn}": "arn:.*"}
    set: {protocol: "{Protocol}", endpoint: "{Endpoint}"}
aws_kinesis_stream:
  layer: 1
  name: "arn:{@partition}:kinesis:{@region}:{@account}:stream/{name}"
  steering: enforce_consumer_deletion
  list: {call: kinesis.ListStreams, items: StreamSummaries, id: "{StreamARN}", set: {name: "{StreamName}"}, then: {ListTagsForStream: {StreamName: "{StreamName}", Limit: 50}}}
aws_sfn_state_machine:
  layer: 7
  name: "arn:{@partition}:states:{@region}:{@account}:stateMachine:{name}"
  settings: publish
  list: {call: stepfunctions.ListStateMachines, id: "{stateMachineArn}", then: {ListTagsForResource: {resourceArn: "{@id}"}}}
  match: {name: "{name}"}

# ---- CloudWatch and EventBridge
aws_cloudwatch_log_group:
  layer: 1
  name: "{name}"
  list: {call: logs.DescribeLogGroups, id: "{logGroupName}", then: {ListTagsForResource: {resourceArn: "arn:{@partition}:logs:{@region}:{@account}:log-group:{@id}"}}}
  automatic: {"{@id}": '/aws/\S*|RDSOSMetrics'}
aws_cloudwatch_log_stream: {name: "{name}", key: "{log_group_name}:{name}"}
aws_cloudwatch_log_metric_filter:
  name: "{name}"
  key: "{log_group_name}:{name}"
  parent: log_group_name = aws_cloudwatch_log_group.id
  list: {call: logs.DescribeMetricFilters, with: {logGroupName: "{arg.log_group_name}"}, set: {name: "{filterName}"}}
aws_cloudwatch_log_subscription_filter:
  name: "{log_group_name}|{name}"
  parent: log_group_name = aws_cloudwatch_log_group.id
  list: {call: logs.DescribeSubscriptionFilters, with: {logGroupName: "{arg.log_group_name}"}, set: {name: "{filterName}"}}
aws_cloudwatch_metric_alarm:
  layer: 7
  name: "{alarm_name}"
  list: {call: cloudwatch.DescribeAlarms, items: MetricAlarms, id: "{AlarmName}", then: &alarmTags {ListTagsForResource: {ResourceARN: "{AlarmArn}"}}}
  automatic: {"{@id}": TargetTracking-.*}
aws_cloudwatch_composite_alarm:
  layer: 8
  name: "{alarm_name}"
  list: {call: cloudwatch.DescribeAlarms, with: {AlarmTypes: [CompositeAlarm]}, items: CompositeAlarms, id: "{AlarmName}", then: *alarmTags}
aws_cloudwatch_event_bus:
  layer: 1
  name: "{name}"
  list: {call: events.ListEventBuses, id: "{Name}", then: &eventTags {ListTagsForResource: {ResourceARN: "{Arn}"}}}
  automatic: {"{@id}": default}
aws_cloudwatch_event_rule:
  layer: 2
  unique: {name: "{Name}", event_bus_name: "{@outer}"}
  list:
    - &eventRules {within: aws_cloudwatch_event_bus, call: events.ListRules, with: {EventBusName: "{@outer}"}, id: "{Name}", where: {"{@outer}": default}, then: *eventTags}
    - {<<: *eventRules, id: "{@outer}/{Name}", where: {"{@outer}": "(?!default$).*"}}
  automatic: {"{ManagedBy}": .+}
aws_cloudwatch_event_target:
  name: "{rule}-{target_id}"
  key: "{event_bus_name!last}/{rule}/{target_id}"
  generated: target_id
  parent: rule = aws_cloudwatch_event_rule.name
  list:
    call: events.ListTargetsByRule
    with: {Rule: "{arg.rule}", EventBusName: "{parent.event_bus_name}"}
    set: {target_id: "{Id}", event_bus_name: "{parent.event_bus_name}"}
    blocking: true

# ---- Route 53 and CloudFront
aws_route53_zone:
  layer: 2
  list: {call: route53.ListHostedZones, id: "{Id!last}", then: {ListTagsForResource: {ResourceType: hostedzone, ResourceId: "{@id}"}}}
  match: {name: "{Name!dns}"}
  automatic: {"{LinkedService.ServicePrincipal}": .+}
  untag: {ChangeTagsForResource: {ResourceType: hostedzone, ResourceId: "{id}", RemoveTagKeys: ["{@key}"]}}
aws_route53_health_check:
  layer: 0
  settings: reference_name
  list: {call: route53.ListHealthChecks, id: "{Id}", then: {ListTagsForResource: {ResourceType: healthcheck, ResourceId: "{@id}"}}}
  automatic: {"{LinkedService.ServicePrincipal}": .+}
  untag: {ChangeTagsForResource: {ResourceType: healthcheck, ResourceId: "{id}", RemoveTagKeys: ["{@key}"]}}
aws_route53_record:
  name: "{zone_id}_{name?}_{type}{set_identifier?_}"
  key: "{zone_id}_{fqdn|name|zone_id!dns}_{type}{set_identifier?_}"
  steering: allow_overwrite
  parent: zone_id = aws_route53_zone.id
  list:
    call: route53.ListResourceRecordSets
    with: {HostedZoneId: "{arg.zone_id}"}
    # The NS and SOA records at the apex belong to the zone itself.
    where: {"{Type} {Name!dns} {parent.name!dns}": '(?!(?:NS|SOA) (\S+) \1$).*'}
    set: {name: "{Name!dns}", type: "{Type}", set_identifier: "{SetIdentifier}"}
    blocking: true
aws_route53_zone_association: {name: "{zone_id}:{vpc_id}:{vpc_region|@region}"}
aws_cloudfront_distribution:
  layer: 7
  list: {call: cloudfront.ListDistributions, items: DistributionList.Items, id: "{Id}", then: {ListTagsForResource: {Resource: "{ARN}"}}}
# These have no tags, and AWS keeps their names unique.
aws_cloudfront_cache_policy:
  layer: 0
  name: "{name}"
  lookup: true
  list: {call: cloudfront.ListCachePolicies, with: {Type: custom}, items: CachePolicyList.Items.CachePolicy, id: "{Id}", set: {name: "{CachePolicyConfig.Name}"}}
aws_cloudfront_origin_request_policy:
  layer: 0
  name: "{name}"
  lookup: true
  list: {call: cloudfront.ListOriginRequestPolicies, with: {Type: custom}, items: OriginRequestPolicyList.Items.OriginRequestPolicy, id: "{Id}", set: {name: "{OriginRequestPolicyConfig.Name}"}}
aws_cloudfront_response_headers_policy:
  layer: 0
  name: "{name}"
  lookup: true
  list: {call: cloudfront.ListResponseHeadersPolicies, with: {Type: custom}, items: ResponseHeadersPolicyList.Items.ResponseHeadersPolicy, id: "{Id}", set: {name: "{ResponseHeadersPolicyConfig.Name}"}}
aws_cloudfront_origin_access_control:
  layer: 0
  name: "{name}"
  lookup: true
  list: {call: cloudfront.ListOriginAccessControls, items: OriginAccessControlList.Items, id: "{Id}", set: {name: "{Name}"}}
aws_route53_cidr_collection:
  layer: 0
  name: "{name}"
  lookup: true
  list: {call: route53.ListCidrCollections, id: "{Id}", set: {name: "{Name}"}}

# ---- API Gateway
aws_api_gateway_rest_api:
  layer: 5
  steering: fail_on_warnings put_rest_api_mode
  needsRecords: {body: .+}
  list: {call: apigateway.GetRestApis, id: "{id}"}
  match: {name: "{name}"}
aws_api_gateway_resource:
  layer: 6
  name: "{rest_api_id}/{parent_id}/{path_part}"
  lookup: true
  renamedInPlace: true
  parent: &restApi rest_api_id = aws_api_gateway_rest_api.id
  list:
    <<: &restResources
      call: apigateway.GetResources
      with: {restApiId: "{arg.rest_api_id}", embed: [methods], limit: 500}
      inline: body
      unless: aws_api_gateway_rest_api_put
    id: "{id}"
    where: {"{parentId}": .+}
    set: {parent_id: "{parentId}", path_part: "{pathPart}"}
aws_api_gateway_method:
  layer: 7
  name: "agm-{rest_api_id}-{resource_id}-{http_method}"
  parent: *restApi
  list: {<<: *restResources, items: items.resourceMethods.*, set: {resource_id: "{@item.id}", http_method: "{httpMethod}"}}
aws_api_gateway_integration:
  layer: 8
  name: "agi-{rest_api_id}-{resource_id}-{http_method}"
  parent: *restApi
  list:
    <<: *restResources
    items: items.resourceMethods.*.methodIntegration
    set: &method {resource_id: "{@item.id}", http_method: "{@resourceMethods.httpMethod}"}
aws_api_gateway_method_response:
  layer: 8
  name: "agmr-{rest_api_id}-{resource_id}-{http_method}-{status_code}"
  parent: *restApi
  list: {<<: *restResources, items: items.resourceMethods.*.methodResponses.*, set: &response {<<: *method, status_code: "{statusCode}"}}
aws_api_gateway_integration_response:
  name: "agir-{rest_api_id}-{resource_id}-{http_method}-{status_code}"
  parent: *restApi
  list: {<<: *restResources, items: items.resourceMethods.*.methodIntegration.integrationResponses.*, set: *response}
aws_api_gateway_authorizer:
  layer: 6
  name: "{rest_api_id}/{name}"
  lookup: true
  renamedInPlace: true
  parent: *restApi
  list: {<<: *restResources, call: apigateway.GetAuthorizers, with: {restApiId: "{arg.rest_api_id}"}, id: "{id}", set: {name: "{name}"}}
aws_api_gateway_api_key: {layer: 1, list: {call: apigateway.GetApiKeys, items: items, id: "{id}"}, match: {name: "{name}"}}
aws_api_gateway_usage_plan: {layer: 7, list: {call: apigateway.GetUsagePlans, id: "{id}"}, match: {name: "{name}"}}
aws_api_gateway_usage_plan_key:
  name: "{key_id}"
  key: "{usage_plan_id}/{key_id}"
  parent: usage_plan_id = aws_api_gateway_usage_plan.id
  peer: key_id
  list: {call: apigateway.GetUsagePlanKeys, with: {usagePlanId: "{arg.usage_plan_id}"}, set: {key_id: "{id}"}}
aws_apigatewayv2_api:
  layer: 5
  service: apigatewayv2
  needsRecords: {body: .+, target: .+, route_key: .+, credentials_arn: .+}
  steering: fail_on_warnings
  list: {cloudControl: "AWS::ApiGatewayV2::Api"}
aws_apigatewayv2_stage:
  layer: 8
  seeds: api_id
  list:
    within: aws_apigatewayv2_api
    call: apigatewayv2.GetStages
    with: {ApiId: "{@outer}"}
    id: "{StageName}"
    where: &notQuickCreate {"{ApiGatewayManaged}": "(?!true).*"}
    set: {api_id: "{@outer}"}
aws_apigatewayv2_route:
  name: "{api_id}/{route_key}"
  lookup: true
  renamedInPlace: true
  parent: &httpApi api_id = aws_apigatewayv2_api.id
  list: {call: apigatewayv2.GetRoutes, with: &ofHttpApi {ApiId: "{arg.api_id}"}, id: "{RouteId}", where: *notQuickCreate, set: {route_key: "{RouteKey}"}, inline: body}
aws_apigatewayv2_integration:
  layer: 6
  # Two integrations can be equal in every argument, so only a generated description identifies one.
  name: "{api_id}/{description}"
  generated: description
  needsRecords: {description: "(?!terraform-[0-9a-f]{26}$).+"}
  lookup: true
  renamedInPlace: true
  parent: *httpApi
  list: {call: apigatewayv2.GetIntegrations, with: *ofHttpApi, id: "{IntegrationId}", where: {"{Description}": "terraform-[0-9a-f]{26}"}, set: {description: "{Description}"}}
aws_apigatewayv2_authorizer:
  layer: 6
  name: "{api_id}/{name}"
  lookup: true
  renamedInPlace: true
  parent: *httpApi
  list: {call: apigatewayv2.GetAuthorizers, with: *ofHttpApi, id: "{AuthorizerId}", set: {name: "{Name}"}, inline: body}
aws_apigatewayv2_vpc_link: {layer: 4, list: {call: apigatewayv2.GetVpcLinks, id: "{VpcLinkId}"}, match: {name: "{Name}"}}

# ---- WAF. Resources for CloudFront are in us-east-1.
aws_wafv2_web_acl:
  layer: 2
  unrecorded: rule_json
  match: {name: "{Name}"}
  list:
    - &webAcls {call: wafv2.ListWebACLs, with: {Scope: REGIONAL}, id: "{Id}", set: &regional {name: "{Name}", scope: REGIONAL}, then: &wafTags {ListTagsForResource: {ResourceARN: "{ARN}"}}}
    - {<<: *webAcls, if: &cloudFrontRegion {"{@region}": us-east-1}, with: {Scope: CLOUDFRONT}, set: &cloudFront {name: "{Name}", scope: CLOUDFRONT}}
aws_wafv2_rule_group:
  layer: 1
  unrecorded: rules_json
  match: {name: "{Name}"}
  list:
    - &ruleGroups {call: wafv2.ListRuleGroups, with: {Scope: REGIONAL}, id: "{Id}", set: *regional, then: *wafTags}
    - {<<: *ruleGroups, if: *cloudFrontRegion, with: {Scope: CLOUDFRONT}, set: *cloudFront}
aws_wafv2_ip_set:
  layer: 0
  match: {name: "{Name}"}
  list:
    - &ipSets {call: wafv2.ListIPSets, with: {Scope: REGIONAL}, id: "{Id}", set: *regional, then: *wafTags}
    - {<<: *ipSets, if: *cloudFrontRegion, with: {Scope: CLOUDFRONT}, set: *cloudFront}
aws_wafv2_regex_pattern_set:
  layer: 0
  match: {name: "{Name}"}
  list:
    - &patternSets {call: wafv2.ListRegexPatternSets, with: {Scope: REGIONAL}, id: "{Id}", set: *regional, then: *wafTags}
    - {<<: *patternSets, if: *cloudFrontRegion, with: {Scope: CLOUDFRONT}, set: *cloudFront}
aws_wafv2_web_acl_association:
  name: "{web_acl_arn},{resource_arn}"
  lookup: true
  parent: resource_arn = aws_lb.arn
  list:
    call: wafv2.GetWebACLForResource
    if: {"{parent.load_balancer_type}": "|application"}
    with: {ResourceArn: "{arg.resource_arn}"}
    items: WebACL
    where: {"{ManagedByFirewallManager}": "(?!true).*"}
    set: {web_acl_arn: "{ARN}"}
aws_wafv2_web_acl_logging_configuration:
  name: "{resource_arn}"
  parent: resource_arn = aws_wafv2_web_acl.arn
  list: {call: wafv2.GetLoggingConfiguration, with: {ResourceArn: "{arg.resource_arn}"}, items: LoggingConfiguration}

# ---- Listed through Cloud Control
aws_appconfig_application: {layer: 1, service: appconfig, list: {cloudControl: "AWS::AppConfig::Application"}}
aws_appconfig_configuration_profile:
  layer: 2
  service: appconfig
  list: {cloudControl: "AWS::AppConfig::ConfigurationProfile", within: aws_appconfig_application, id: "{Identifier!last}:{@outer}"}
aws_athena_workgroup: {layer: 2, service: athena, name: "{name}", automatic: {"{@id}": primary}, list: {cloudControl: "AWS::Athena::WorkGroup"}}
aws_backup_vault:
  layer: 1
  service: backup
  name: "{name}"
  automatic: {"{@id}": Default}
  list: {cloudControl: "AWS::Backup::BackupVault", where: {"{@id}": "(?!aws/).*"}}
aws_backup_plan: {layer: 2, service: backup, list: {cloudControl: "AWS::Backup::BackupPlan", where: {"{@id}": "(?!aws/).*"}}}
aws_codeartifact_domain: {layer: 1, service: codeartifact, list: {cloudControl: "AWS::CodeArtifact::Domain"}}
aws_codeartifact_repository: {layer: 2, service: codeartifact, list: {cloudControl: "AWS::CodeArtifact::Repository"}}
aws_prometheus_workspace: {layer: 2, service: amp, list: {cloudControl: "AWS::APS::Workspace", id: "{Identifier!last}"}}
aws_scheduler_schedule_group: {layer: 1, service: scheduler, name: "{name}", automatic: {"{@id}": default}, list: {cloudControl: "AWS::Scheduler::ScheduleGroup"}}
aws_scheduler_schedule:
  name: "{group_name}/{name}"
  needsRecords: {name: ""}
  parent: group_name = aws_scheduler_schedule_group.id
  list: {call: scheduler.ListSchedules, with: {GroupName: "{arg.group_name}"}, set: {name: "{Name}"}}
aws_dlm_lifecycle_policy: {layer: 2, list: {call: dlm.GetLifecyclePolicies, id: "{PolicyId}"}}
aws_xray_group: {layer: 1, service: xray, automatic: {"{@id!last}": Default}, list: {cloudControl: "AWS::XRay::Group"}}

# ---- Listed by the provider itself
aws_glue_job: {layer: 7, service: glue, name: "{name}", list: {provider: aws_glue_job}}
aws_route53_resolver_rule: {layer: 7, service: route53resolver, automatic: {"{id}": "rslvr-autodefined.*"}, list: {provider: aws_route53_resolver_rule}}

# ---- Types with no reliable sign of ownership in AWS. They need a record store.
aws_spot_instance_request: {recorded: true}
aws_ecs_task_definition: {recorded: true}
aws_appautoscaling_target: {recorded: true}
aws_appautoscaling_policy: {recorded: true}
aws_iam_group: {recorded: true}
aws_iam_group_membership: {recorded: true}
aws_iam_user_group_membership: {recorded: true}
aws_iam_user_login_profile: {recorded: true}
aws_iam_user_ssh_key: {recorded: true}
aws_iam_account_alias: {recorded: true}
aws_lambda_layer_version: {recorded: true}
aws_s3_directory_bucket: {recorded: true}
aws_cloudwatch_dashboard: {recorded: true}
aws_cloudfront_origin_access_identity: {recorded: true}
aws_api_gateway_deployment: {recorded: true}
aws_api_gateway_stage: {recorded: true}
