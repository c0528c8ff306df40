// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/selftestproject.h"

#include "core/aws/serviceroles.h"
#include "core/config/projectedit.h"
#include "core/live/awstables.h"
#include "core/model/singlefile.h"
#include "core/operations/say.h"
#include "core/yaml/edits.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
QString SelfTestProject::role() const
{
    return live::starterRole(values);
}

QStringList SelfTestProject::roles() const
{
    return {role(), role() + u'-' + aws::backupsPurpose, role() + u'-' + aws::schedulesPurpose};
}

QString SelfTestProject::dataBucket() const
{
    return live::starterBucket(values, u"files"_s);
}

QString SelfTestProject::stateBucket() const
{
    return live::starterBucket(values, u"state"_s);
}

QStringList SelfTestProject::resources() const
{
    const QString address = values.hasInternetGateway ? tr("with a public address and no open port")
                                                      : tr("without a public address");
    QStringList lines{
        tr("a %1 instance with Amazon Linux and a schedule, %2").arg(instanceType, address),
        tr("a 2 GiB EBS volume and a home volume for each instance, with backup policies and snapshots"),
        tr("an EFS file system with its mount targets"),
        tr("the buckets %1 and %2").arg(dataBucket(), stateBucket()),
        tr("the roles %1, an instance profile, and security groups").arg(roles().join(u", "_s))};
    if (hasUbuntu())
        lines.insert(1, tr("a %1 instance with Ubuntu, %2").arg(instanceType, address));
    if (!values.hasInternetGateway)
        lines.append(tr(
            "VPC endpoints for SSM and S3, unless the subnet has a route to them; they carry the SSM traffic "
            "of the whole VPC while they exist"));
    return lines;
}

aws::PolicyScope SelfTestProject::policyScope() const
{
    const QString names = namePrefix + u'*';
    return {.partition = live::partitionOf(values.region),
            .account = values.account,
            .region = values.region,
            .stateLocations = {names + u'/'},
            .buckets = {names},
            .roles = {u"csis-"_s + names},
            .imageParameters = {u"/aws/service/ami-amazon-linux-latest/*"_s,
                                u"/aws/service/canonical/ubuntu/*"_s},
            .hasInstances = true,
            .hasVolumes = true,
            .hasFileSystems = true,
            .usesSsm = true,
            .serviceRoles = {u"csis-"_s + names}};
}

Result<QByteArray> SelfTestProject::file(const QByteArray &original) const
{
    live::StarterValues starter = values;
    starter.user = user;
    // Only a subnet that is named in the project can do without an internet gateway.
    starter.isDefaultVpc &= values.hasInternetGateway;
    return live::fillStarter(starter, model::singleFile, original).and_then([this](const QByteArray &tutorial) {
        config::ProjectEdit edit(yaml::Source{model::singleFile, tutorial});
        const config::Place top{model::singleFile};
        const QString share = values.project + u"-share"_s;
        const QString files = values.project + u"-files"_s;
        edit.addAfter(top / u"state", u"region"_s, u"s3"_s);
        if (isUpdated)
            edit.append(top / u"users", u"name: second"_s);
        edit.setList(top / u"storages",
                     {u"{name: %1, size: %2, backup: true}"_s.arg(volume()).arg(isUpdated ? 2 : 1),
                      u"{name: %1, type: efs}"_s.arg(share),
                      u"{name: %1, type: s3, bucket_name: %2}"_s.arg(files, dataBucket())});
        const QString common = u"machine_type: %1\ninternet: %2\n"_s.arg(
            yaml::writeScalar(instanceType), values.hasInternetGateway ? "true"_L1 : "false"_L1);
        const QString shared = u"{name: %1, mount_point: /share}"_s.arg(share);
        QStringList instances{
            u"name: %1\n%2schedule: {stop: \"%3\", time_zone: UTC}\nstorages: [{name: %4, mount_point: /data}, %5, %6]"_s
                .arg(values.project, common, stopTime.toString(u"HH:mm"), volume(), shared, files)};
        if (hasUbuntu())
            instances.append(
                u"name: %1\n%2image: ubuntu-24.04\npackages: [tree]\nupdates: security\nidle_stop: 4h\nstorages: [%3]"_s
                    .arg(ubuntuInstance(), common, shared));
        edit.setList(top / u"instances", instances);
        return edit.contents(model::singleFile);
    });
}

QList<SelfTestCheck> SelfTestProject::checks(const QString &instance) const
{
    const bool isUbuntu = instance == ubuntuInstance();
    if (isUpdated && isUbuntu)
        return {{u"units"_s, u"Idle stop and updates run"_s,
                 u"systemctl is-active csis-idle.service && systemctl is-active csis-updates.timer"_s}};
    if (isUpdated)
        return {{u"second"_s, u"The new user exists"_s, u"id second"_s},
                {u"size"_s, u"The file system has grown"_s,
                 uR"sh(test "$(df -m --output=size /data | tail -n 1)" -gt 1500)sh"_s}};
    QList<SelfTestCheck> checks{
        {u"home"_s, u"Write to the home volume"_s, u"mountpoint /home && touch ~/probe"_s},
        {u"agent"_s, u"The shell without SSH has a home"_s,
         u"sudo -n -u ssm-user touch /home/ssm-user/probe"_s},
        {u"efs"_s, u"Write to EFS"_s, u"mountpoint /share && touch /share/probe"_s}};
    if (isUbuntu)
        return checks << SelfTestCheck{u"package"_s, u"Run a package"_s, u"tree --version"_s};
    return checks << SelfTestCheck{u"volume"_s, u"Write to the volume"_s,
                                   u"mountpoint /data && touch /data/team/probe"_s}
                  << SelfTestCheck{u"bucket"_s, u"Write to the bucket"_s,
                                   u"aws s3 cp --region %1 /etc/hostname s3://%2/team/probe"_s.arg(
                                       values.region, dataBucket())};
}

} // namespace csis::operations
