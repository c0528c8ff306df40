// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/obstacle.h"

#include "core/base/remedies.h"
#include "core/live/say.h"

using namespace Qt::StringLiterals;

namespace csis::live {

QString Obstacle::message() const
{
    const auto withFix = [&](const QString &cause, const QString &inConsole, const QString &command) {
        return cause + u' ' + byReader(tr("Run `%1`.").arg(command), inConsole);
    };
    switch (kind) {
    case Kind::DnsResolution:
    case Kind::DnsHostnames:
        return withFix(
            tr("%1 has %2 switched off, which EFS mounts and SSM endpoints need.")
                .arg(resource, kind == Kind::DnsHostnames ? tr("DNS hostnames") : tr("DNS resolution")),
            tr("Switch it on in the VPC's settings in the AWS console."),
            u"aws ec2 modify-vpc-attribute --vpc-id %1 %2"_s.arg(resource, kind == Kind::DnsHostnames
                                                                               ? u"--enable-dns-hostnames"_s
                                                                               : u"--enable-dns-support"_s));
    case Kind::PrivateDns:
        return withFix(
            tr("The %2 endpoint %1 has no private DNS, so instances cannot reach it unless your own DNS "
               "points to it.")
                .arg(resource, detail),
            tr("Switch on its private DNS name in the AWS console."),
            u"aws ec2 modify-vpc-endpoint --vpc-endpoint-id %1 --private-dns-enabled"_s.arg(resource));
    case Kind::ReadsAllParameters:
        break;
    }
    return tr("Every user of an instance with role %1 can read all secrets in Parameter Store, through "
              "%2. Run `%3` in the checkout that created the role, or replace that policy with "
              "AmazonSSMManagedEC2InstanceDefaultPolicy.")
        .arg(resource, detail.section(u'/', -1), mention(Remedies::prepareAccount()));
}

} // namespace csis::live
