// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/obstacle.h"

#include "core/base/remedies.h"
#include "core/live/say.h"

using namespace Qt::StringLiterals;

namespace csis::live {

QString Obstacle::message(const CommandHints &hints) const
{
    switch (kind) {
    case Kind::DnsResolution:
    case Kind::DnsHostnames:
        return tr("%1 has %2 switched off, which EFS mounts and SSM endpoints need. Run `aws ec2 "
                  "modify-vpc-attribute --vpc-id %1 %3`.")
            .arg(resource, kind == Kind::DnsHostnames ? tr("DNS hostnames") : tr("DNS resolution"),
                 kind == Kind::DnsHostnames ? u"--enable-dns-hostnames"_s : u"--enable-dns-support"_s);
    case Kind::PrivateDns:
        return tr("The %2 endpoint %1 has no private DNS, so instances cannot reach it unless your own DNS "
                  "points to it. Run `aws ec2 modify-vpc-endpoint --vpc-endpoint-id %1 "
                  "--private-dns-enabled`.")
            .arg(resource, detail);
    case Kind::ReadsAllParameters:
        break;
    }
    return tr("Every user of an instance with role %1 can read all secrets in Parameter Store, through "
              "%2. Run `%3` in the checkout that created the role, or replace that policy with "
              "AmazonSSMManagedEC2InstanceDefaultPolicy.")
        .arg(resource, detail.section(u'/', -1),
             hints.withoutPaths(hints.mention(Remedies::prepareAccount())));
}

} // namespace csis::live
