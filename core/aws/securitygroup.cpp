// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/securitygroup.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

void writeSecurityGroup(hcl::Body &file, terraform::Sources &sources, const InstanceRootView &root,
                        const terraform::SourceList &why)
{
    const RuntimeView &runtime = root.runtime;
    const terraform::SourceList network = why
        + terraform::SourceList{{root.builder, u"runtime"_s}, runtime.key(u"is_default"_s),
                                runtime.key(u"networking"_s)};
    const hcl::Origins origins = sources.of(network);
    const hcl::Origins alias = sources.of(terraform::SourceList{{root.builder, u"name"_s}});
    const hcl::Expression provider("aws." + root.alias.toUtf8());

    hcl::Value vpcId = runtime.vpc;
    if (runtime.vpc == "default"_L1) {
        hcl::Body &subnet = file.block("data", {u"aws_subnet"_s, u"csis_instances"_s}, origins);
        subnet.attribute("provider", provider, alias);
        if (runtime.subnet == "default"_L1) {
            subnet.attribute("default_for_az", true, origins);
            subnet.attribute("availability_zone", runtime.zone, origins);
        } else {
            subnet.attribute("id", runtime.subnet, origins);
        }
        vpcId = hcl::Expression("data.aws_subnet.csis_instances.vpc_id");
    }
    hcl::Body &vpc = file.block("data", {u"aws_vpc"_s, u"csis_instances"_s}, origins);
    vpc.attribute("provider", provider, alias);
    vpc.attribute("id", vpcId, origins);

    hcl::Body &group = file.block("resource", {u"aws_security_group"_s, u"csis_instances"_s}, origins);
    group.attribute("provider", provider, alias);
    group.attribute("name_prefix", u"csis-instances-"_s);
    group.attribute("description", u"cs-image-system instances: SSH from the session relay; all egress"_s);
    group.attribute("vpc_id", hcl::Expression("data.aws_vpc.csis_instances.id"));
    hcl::Body &ingress = group.block("ingress");
    ingress.attribute("from_port", 22);
    ingress.attribute("to_port", 22);
    ingress.attribute("protocol", u"tcp"_s);
    if (runtime.sshGroups.isEmpty())
        ingress.attribute("cidr_blocks", hcl::Value::list({hcl::Expression("data.aws_vpc.csis_instances.cidr_block")}),
                          origins);
    else
        ingress.attribute("security_groups", hcl::Value::texts(runtime.sshGroups), origins);
    for (const model::PortRange &ports : runtime.internalPorts) {
        hcl::Body &internal = group.block("ingress", {}, origins);
        internal.attribute("from_port", ports.first, origins);
        internal.attribute("to_port", ports.last, origins);
        internal.attribute("protocol", ports.protocol(), origins);
        internal.attribute("self", true);
    }
    hcl::Body &egress = group.block("egress");
    egress.attribute("from_port", 0);
    egress.attribute("to_port", 0);
    egress.attribute("protocol", u"-1"_s);
    egress.attribute("cidr_blocks", hcl::Value::texts({u"0.0.0.0/0"_s}));
    QList<hcl::MapEntry> tags{{u"Name"_s, u"csis-instances"_s, true}};
    if (!root.configTag.isEmpty())
        tags.append({u"csis_config"_s, root.configTag, true});
    group.attribute("tags", hcl::Value::map(std::move(tags), hcl::Layout::OneLine), sources.of(configTagSources()));
    group.comment(u"A security group cannot be deleted while it is attached,"_s);
    group.comment(u"so a replacement is created and attached to the instances"_s);
    group.comment(u"before the old one is deleted."_s);
    group.block("lifecycle").attribute("create_before_destroy", true);
}

} // namespace csis::aws
