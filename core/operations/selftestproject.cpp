// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/selftestproject.h"

#include "core/aws/serviceroles.h"
#include "core/live/awstables.h"
#include "core/operations/say.h"
#include "core/yaml/edits.h"

#include <array>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

/// A file of the project: its start, what the update adds, and what the Ubuntu instance adds.
struct SelfTestFile
{
    QLatin1StringView path;
    QLatin1StringView text;
    QLatin1StringView updated;
    QLatin1StringView ubuntu;
    QLatin1StringView ubuntuUpdated = {};
};

constexpr std::array selfTestFiles{
    SelfTestFile{"groups/groups.yaml"_L1,
                 R"(groups:
  - name: testers
    is_root: true
    gid: 5001
    admins: [tester]
)"_L1,
                 "    members: [second]\n"_L1,
                 {}},
    SelfTestFile{
        "groups/users.yaml"_L1,
        R"(users:
  - {name: tester, first_name: Self, last_name: Test, email: tester@example.org, uid: 6001, public_keys: [@KEY]}
)"_L1,
        "  - {name: second, first_name: Self, last_name: Test, email: second@example.org, uid: 6002}\n"_L1,
        {}},
    SelfTestFile{"images/images.yaml"_L1, R"yaml(images:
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
)yaml"_L1,
                 R"yaml(          - run: id second
          - run: test "$(df -m --output=size /mnt/volume | tail -n 1)" -gt 1500
)yaml"_L1,
                 R"(  - name: desk
    source_image: ubuntu-base
    group: testers
    runtimes:
      - image_builder: bake
    tests:
      post_bake:
        users: [tester]
        commands:
          - run: tree --version
          - run: mountpoint /home && runuser -u tester -- touch /home/tester/probe
          - run: mountpoint /mnt/share && runuser -u tester -- touch /mnt/share/probe
)"_L1,
                 "          - run: systemctl is-active csis-idle.service csis-updates.timer\n"_L1},
    SelfTestFile{"storages/storages.yaml"_L1,
                 R"(storages:
  - {name: @NAME-volume, groups: [testers], size: @SIZE, backup: true}
  - {name: @NAME-share, type: shares, groups: [testers]}
  - {name: @NAME-files, type: buckets, bucket_name: @BUCKET, groups: [testers]}
)"_L1,
                 {},
                 "  - {name: @NAME-home, groups: [testers]}\n"_L1},
    SelfTestFile{"instances/instances.yaml"_L1,
                 R"(instances:
  - name: @NAME
    image: server
    machine_type: @TYPE
    schedule: {stop: "@STOP", time_zone: UTC}
    storages:
      - {name: @NAME-volume, mount_point: /mnt/volume}
      - {name: @NAME-share, mount_point: /mnt/share}
      - {name: @NAME-files, mount_point: /mnt/files}
)"_L1,
                 {},
                 R"(  - name: @NAME-ubuntu
    image: desk
    machine_type: @TYPE
    internet: @INTERNET
    home: @NAME-home
    packages: [tree]
    updates: security
    idle_stop: 4h
    storages:
      - {name: @NAME-share, mount_point: /mnt/share}
)"_L1}};

constexpr auto selfTestUbuntuBuilder = R"(  - name: ubuntu-base
    type: ubuntu
    family: ubuntu
    family_version: "24.04"
    stock_image: {distribution: ubuntu-24.04}
    identity_types: [posix]
    storage_types: [ebs, efs]
    runtimes:
      - {name: aws-ubuntu, image_builder: bake}

image_builders:)";

} // namespace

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
    QStringList lines{
        tr("a %1 instance with Amazon Linux and a schedule, without a public address").arg(instanceType),
        tr("a 2 GiB EBS volume with a backup policy and a snapshot, and an EFS file system with one mount "
           "target"),
        tr("the buckets %1 and %2").arg(dataBucket(), stateBucket()),
        tr("the roles %1, an instance profile, and security groups").arg(roles().join(u", "_s)),
        tr("VPC endpoints for SSM and S3, unless the subnet has a route to them; they carry the SSM traffic "
           "of the whole VPC while they exist")};
    if (hasUbuntu())
        lines.insert(
            1, tr("a %1 instance with Ubuntu, outbound internet access and a 1 GiB volume for the homes")
                   .arg(instanceType));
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

QMap<QString, QByteArray> SelfTestProject::declarations() const
{
    QMap<QString, QByteArray> files;
    for (const SelfTestFile &one : selfTestFiles) {
        QString text = QString(one.text) + (isUpdated ? one.updated : ""_L1);
        if (hasUbuntu())
            text += QString(one.ubuntu) + (isUpdated ? one.ubuntuUpdated : ""_L1);
        text.replace("@NAME"_L1, values.project)
            .replace("@REGION"_L1, values.region)
            .replace("@BUCKET"_L1, dataBucket())
            .replace("@SIZE"_L1, isUpdated ? "2"_L1 : "1"_L1)
            .replace("@STOP"_L1, stopTime.toString(u"HH:mm"))
            .replace("@INTERNET"_L1, values.hasInternetGateway ? "true"_L1 : "false"_L1)
            .replace("@KEY"_L1, values.publicKey)
            .replace("@TYPE"_L1, yaml::writeScalar(instanceType));
        files.insert(one.path, text.toUtf8());
    }
    return files;
}

Result<QByteArray> SelfTestProject::file(const QString &path, const QByteArray &original) const
{
    if (path == "README.md"_L1)
        return "This project belongs to `cs-image-system self-test`. Keep it until the test has cleaned up.\n"_ba;
    if (const QByteArray own = declarations().value(path); !own.isEmpty())
        return own;
    QByteArray bytes = original;
    bytes.replace("explicit_removal: true", "explicit_removal: false")
        .replace("final_snapshots: true", "final_snapshots: false");
    if (path == "cfg/builders.yml"_L1)
        bytes.replace("size: 50", "size: 1").replace("\nimage_builders:", selfTestUbuntuBuilder);
    return live::fillStarter(values, path, bytes);
}

} // namespace csis::operations
