// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/wishes.h"

#include "core/model/describecommon.h"

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

schema::Wish wishFor(const QString &keys, const QString &answer)
{
    return {keys.split(u' '), answer};
}

schema::Wish quotaWish()
{
    return wishFor(u"quota quotas disk_quota"_s,
                   Say::tr("To limit each person's files on an instance's home volume, give the instance "
                           "`limits: {home: 10 GiB}`. Other storages have no quotas."));
}

QList<schema::Wish> dataWishes()
{
    return QList{quotaWish()}
           << wishFor(
                  u"read_only readonly"_s,
                  Say::tr(
                      "To make a storage read-only, list it as `{name: NAME, read_only: true}` under an "
                      "instance's `storages`. To only read a bucket that exists, write `access: {read: "
                      "[s3://BUCKET]}` instead of a storage, at the top level of csis.yaml or on a group."))
           << wishFor(u"bucket buckets"_s,
                      Say::tr("To create a bucket, give a storage `type: s3` and a `bucket_name`. To use one "
                              "that exists, list it under `access.read` or `access.write` instead."))
           << wishFor(u"kms_key kms_key_id kms_key_arn encryption_key"_s,
                      Say::tr("Remove it. To use your own KMS key for new encrypted EBS volumes, make it the "
                              "account's default key for EBS in the region's EC2 settings. File systems and "
                              "buckets are created with keys that AWS manages."));
}

QList<schema::Wish> systemWishes()
{
    return {
        wishFor(u"allowed_ips allowed_cidrs"_s,
                Say::tr("To open SSH to some addresses, list their ranges on an instance, as in `ssh_from: "
                        "[192.0.2.0/24]`. No other port can be opened to them.")),
        wishFor(u"swap swap_size swap_gb"_s,
                Say::tr("Swap is not set up. Choose a `machine_type` with more memory, or create a swap file "
                        "in an instance's `userdata`.")),
        wishFor(u"env environment env_vars"_s,
                Say::tr("Environment variables are not managed. An instance's `userdata` can write them to a "
                        "file in /etc/profile.d at first boot.")),
        wishFor(
            u"cron crontab"_s,
            Say::tr("Scheduled jobs are not managed. An instance's `userdata` can set up a systemd timer, "
                    "and its `schedule` starts and stops it.")),
        wishFor(u"capacity_reservation capacity_reservation_id capacity_block"_s,
                Say::tr("Targeted reservations and Capacity Blocks are not supported. An instance uses an "
                        "open reservation for its type and zone without any key.")),
    };
}

QList<schema::Wish> sharedWishes()
{
    return {
        wishFor(
            u"ports port open_ports expose allow_from allow_ports ingress firewall"_s,
            Say::tr("To open a port between the project's instances, list it under the project's "
                    "`internal_ports`. To reach one from your computer, forward it when you connect. Only "
                    "SSH can be opened to the internet, with an instance's `ssh_from`.")),
        wishFor(u"spot use_spot spot_price preemptible instance_market_options"_s,
                Say::tr("Spot instances are not supported. An instance's `idle_stop` or `schedule` lowers "
                        "its cost instead.")),
        wishFor(u"domain dns elastic_ip static_ip load_balancer"_s,
                Say::tr("Domain names and load balancers are not supported. An instance gets a fixed public "
                        "address only together with `ssh_from`.")),
    };
}

} // namespace

QList<schema::Wish> projectWishes()
{
    return sharedWishes() << systemWishes() << dataWishes()
                          << wishFor(u"database databases rds"_s,
                                     Say::tr("Managed databases are not supported. Run one on an instance, "
                                             "and list its port under `internal_ports`."))
                          << wishFor(u"budget"_s,
                                     Say::tr("Write `monthly_budget` and `budget_email` under `config`."));
}

QList<schema::Wish> instanceWishes()
{
    return sharedWishes()
           << systemWishes() << dataWishes()
           << wishFor(u"disk disk_gb home_size storage_size"_s,
                      Say::tr("For larger home directories, give the instance's `home` storage a `size`; in "
                              "csis.yaml, add `{name: %1-home, size: 200GB}` to the project's `storages`. "
                              "For the system's disk, write `root_volume_size`."))
           << wishFor(u"count replicas copies num_nodes for_each"_s,
                      Say::tr("Each instance needs its own entry. To repeat its settings, begin this one "
                              "with the anchor `&box`, and add entries such as `{<<: *box, name: %1-2}`."))
           << wishFor(u"cpu cpus cores memory ram gpu gpus accelerators"_s,
                      Say::tr("`machine_type` decides the processors, the memory and the GPUs. One with a "
                              "GPU, such as g5.xlarge, also needs an image with its driver, such as `gpu`."))
           << wishFor(u"jupyter jupyterlab pip conda services setup run command"_s,
                      Say::tr("Install software with `packages`, or with a script in `userdata` that ends. "
                              "To reach a server on the instance, forward its port when you connect."))
           << wishFor(u"key_name ssh_key ssh_keys public_keys"_s,
                      Say::tr("SSH keys belong to users. List them under a user's `public_keys`."));
}

QList<schema::Wish> storageWishes()
{
    return dataWishes()
           << wishFor(u"mount path instance instances attach_to"_s,
                      Say::tr("To mount it, list it under an instance's `storages`, where it can have a "
                              "`mount_point`."))
           << wishFor(u"users members"_s,
                      Say::tr("A storage cannot be limited to some users. Attach a volume or a file system "
                              "only to instances that list those people under `users`."));
}

QList<schema::Wish> userWishes()
{
    return {
        quotaWish(),
        wishFor(u"github gitlab github_user gitlab_user"_s,
                Say::tr("A run never fetches keys. Paste them under `public_keys`, or let the dialog or the "
                        "command that adds a user get them.")),
        wishFor(
            u"count"_s,
            Say::tr(
                "Each user needs an entry. The dialog or the command that adds a user also takes a list.")),
        wishFor(u"password passwd"_s,
                Say::tr("Users log in with the SSH keys under `public_keys`, and have no password."))};
}

} // namespace csis::model
