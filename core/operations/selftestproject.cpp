// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/selftestproject.h"

#include "core/config/fileeditor.h"
#include "core/live/awstables.h"
#include "core/operations/say.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

constexpr QLatin1StringView selfTestGroups(R"(groups:
  - {name: testers, is_root: true, gid: 5001, admins: [tester]}
)");

constexpr QLatin1StringView selfTestUsers(R"(users:
  - {name: tester, first_name: Self, last_name: Test, email: tester@example.org, uid: 6001}
)");

constexpr QLatin1StringView selfTestImages(R"(images:
  - name: server
    source_image: amazon-linux
    group: testers
    runtimes:
      - image_builder: bake
    tests:
      post_bake:
        users: [tester]
        commands:
          - run: mountpoint /mnt/volume && runuser -u tester -- touch /mnt/volume/testers/probe
          - run: mountpoint /mnt/share && runuser -u tester -- touch /mnt/share/probe
          - run: aws s3 cp --region @REGION /etc/hostname s3://@BUCKET/testers/probe
)");

constexpr QLatin1StringView selfTestStorages(R"(storages:
  - {name: @NAME-volume, groups: [testers]}
  - {name: @NAME-share, type: shares, groups: [testers]}
  - {name: @NAME-files, type: buckets, bucket_name: @BUCKET, groups: [testers]}
)");

constexpr QLatin1StringView selfTestInstances(R"(instances:
  - name: @NAME
    image: server
    machine_type: @TYPE
    storages:
      - {name: @NAME-volume, mount_point: /mnt/volume}
      - {name: @NAME-share, mount_point: /mnt/share}
      - {name: @NAME-files, mount_point: /mnt/files}
)");

} // namespace

QString SelfTestProject::role() const
{
    return live::starterRole(values);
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
    return {
        tr("a %1 instance with Amazon Linux, without a public address").arg(instanceType),
        tr("a 1 GiB EBS volume, and an EFS file system with one mount target"),
        tr("the buckets %1 and %2").arg(dataBucket(), stateBucket()),
        tr("the role and instance profile %1, and security groups").arg(role()),
        tr("VPC endpoints for SSM and S3, unless the subnet has a route to them; they carry the SSM traffic "
           "of the whole VPC while they exist")};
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
            .imageParameters = {u"/aws/service/ami-amazon-linux-latest/*"_s},
            .hasInstances = true,
            .hasVolumes = true,
            .hasFileSystems = true,
            .usesSsm = true};
}

Result<QByteArray> SelfTestProject::file(const QString &path, const QByteArray &original) const
{
    static const QMap<QString, QLatin1StringView> own{{u"groups/groups.yaml"_s, selfTestGroups},
                                                      {u"groups/users.yaml"_s, selfTestUsers},
                                                      {u"images/images.yaml"_s, selfTestImages},
                                                      {u"storages/storages.yaml"_s, selfTestStorages},
                                                      {u"instances/instances.yaml"_s, selfTestInstances}};
    if (path == "README.md"_L1)
        return "This project belongs to `cs-image-system self-test`. Keep it until the test has cleaned up.\n"_ba;
    if (own.contains(path)) {
        return QString(own.value(path))
            .replace("@NAME"_L1, values.project)
            .replace("@REGION"_L1, values.region)
            .replace("@BUCKET"_L1, dataBucket())
            .replace("@TYPE"_L1, yaml::writeScalar(instanceType))
            .toUtf8();
    }
    QByteArray bytes = original;
    bytes.replace("explicit_removal: true", "explicit_removal: false")
        .replace("final_snapshots: true", "final_snapshots: false");
    return live::fillStarter(values, path,
                             path == "cfg/builders.yml"_L1 ? bytes.replace("size: 50", "size: 1") : bytes);
}

} // namespace csis::operations
