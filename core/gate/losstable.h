// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// For this room alone: the loss table. docs/reference/gate.md lists the same rules.
#pragma once

#include "core/gate/lossrules.h"

namespace csis::gate {

// Long names, short rows.
inline constexpr LossClass outage = LossClass::Outage;
inline constexpr LossClass exposure = LossClass::Exposure;
inline constexpr LossClass loss = LossClass::Loss;

inline constexpr LossRule lossRules[] = {
    // machines
    {"aws_instance", "root-volume", loss, "root_block_device[].delete_on_termination", Test::TurnsOn, "", QT_TRANSLATE_NOOP("csis::gate", "its root volume would be deleted with the instance")},
    {"aws_instance", "root-volume-size", loss, "root_block_device[].volume_size", Test::Shrinks, "", QT_TRANSLATE_NOOP("csis::gate", "its root volume cannot shrink"), false, false},
    {"aws_instance", "data-volume", loss, "ebs_block_device[].delete_on_termination", Test::TurnsOn, "", QT_TRANSLATE_NOOP("csis::gate", "a data volume would be deleted with the instance")},
    {"aws_instance", "termination-protection", loss, "disable_api_termination", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "termination protection would be disabled")},
    {"aws_instance", "stop-protection", loss, "disable_api_stop", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "stop protection would be disabled")},
    {"aws_instance", "shutdown-terminates", loss, "instance_initiated_shutdown_behavior", Test::Becomes, "terminate", QT_TRANSLATE_NOOP("csis::gate", "an operating system shutdown would terminate it")},
    {"aws_instance", "instance-metadata", exposure, "metadata_options[].http_tokens", Test::Leaves, "required", QT_TRANSLATE_NOOP("csis::gate", "its metadata, including credentials, would be readable without a token")},
    {"aws_instance", "metadata-hops", exposure, "metadata_options[].http_put_response_hop_limit", Test::Grows, "", QT_TRANSLATE_NOOP("csis::gate", "its metadata would be readable over more hops")},
    {"aws_instance", "security-groups", exposure, "vpc_security_group_ids", Test::Gains, "", QT_TRANSLATE_NOOP("csis::gate", "another security group would open it to others")},
    {"aws_instance", "public-address", exposure, "tags.csis_internet", Test::IsSetTo, "outbound", QT_TRANSLATE_NOOP("csis::gate", "it would get a public address, so it could reach the internet, and every port that its security groups open to all could be reached")},
    {"aws_instance", "instance-profile", exposure, "iam_instance_profile", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "its IAM permissions would change")},
    {"aws_instance", "source-dest-check", exposure, "source_dest_check", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "it would accept traffic for other addresses")},
    {"aws_instance", "machine-type", outage, "instance_type", Test::Changes, "", "it would be stopped and started", false, false},
    {"aws_instance", "user-data", outage, "user_data", Test::Changes, "", "it would be stopped and started", false, false},
    {"aws_instance", "user-data", outage, "user_data_base64", Test::Changes, "", "it would be stopped and started", false, false},
    {"aws_instance", "security-groups-gone", outage, "vpc_security_group_ids", Test::Loses, "", "a security group that allows access would be removed"},
    {"aws_instance", "auto-recovery", outage, "maintenance_options[].auto_recovery", Test::Becomes, "disabled", "it would not recover from a host failure"},
    {"aws_volume_attachment", "force-detach", loss, "force_detach", Test::TurnsOn, "", QT_TRANSLATE_NOOP("csis::gate", "the volume would be detached without being unmounted")},
    {"aws_volume_attachment", "stop-before-detach", loss, "stop_instance_before_detaching", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "the instance would keep running while the volume is detached")},

    // disks and file systems
    {"aws_ebs_volume", "final-snapshot", loss, "final_snapshot", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "no snapshot would be taken before it is deleted")},
    {"aws_ebs_volume", "volume-size", loss, "size", Test::Shrinks, "", QT_TRANSLATE_NOOP("csis::gate", "it might be too small for its data; if it was enlarged elsewhere, raise `size` to match")},
    {"aws_ebs_volume", "volume-speed", outage, "iops", Test::Shrinks, "", "it would be slower", false, false},
    {"aws_dlm_lifecycle_policy", "backup-retention", loss, "policy_details[].schedule[].retain_rule[].interval", Test::Shrinks, "", QT_TRANSLATE_NOOP("csis::gate", "its new snapshots would be deleted sooner")},
    {"aws_efs_file_system", "overwrite-protection", loss, "protection[].replication_overwrite", Test::Leaves, "ENABLED", QT_TRANSLATE_NOOP("csis::gate", "a replication could overwrite it")},
    {"aws_efs_file_system", "throughput", outage, "provisioned_throughput_in_mibps", Test::Shrinks, "", "it would be slower", false, false},
    {"aws_efs_mount_target", "security-groups", exposure, "security_groups", Test::Gains, "", QT_TRANSLATE_NOOP("csis::gate", "another security group would open it to others")},
    {"aws_efs_mount_target", "security-groups-gone", outage, "security_groups", Test::Loses, "", "clients in a security group would lose access"},
    {"aws_efs_backup_policy", "backups-off", loss, "backup_policy[].status", Test::Leaves, "ENABLED", QT_TRANSLATE_NOOP("csis::gate", "it would not be backed up any more")},
    {"aws_efs_file_system_policy", "public-policy", exposure, "policy", Test::OpensToAll, "", QT_TRANSLATE_NOOP("csis::gate", "everyone could reach it"), true},
    {"aws_efs_file_system_policy", "policy", exposure, "policy", Test::OtherPolicy, "", QT_TRANSLATE_NOOP("csis::gate", "others could reach it"), true},

    // buckets
    {"aws_s3_bucket", "bucket-acl", exposure, "acl", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "others could access its objects")},
    {"aws_s3_bucket_public_access_block", "block-public-acls", exposure, "block_public_acls", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "public ACLs would be allowed")},
    {"aws_s3_bucket_public_access_block", "block-public-policy", exposure, "block_public_policy", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "a public policy would be allowed")},
    {"aws_s3_bucket_public_access_block", "ignore-public-acls", exposure, "ignore_public_acls", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "public ACLs would take effect")},
    {"aws_s3_bucket_public_access_block", "restrict-public-buckets", exposure, "restrict_public_buckets", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "a public policy would apply to everyone")},
    {"aws_s3_bucket_ownership_controls", "object-ownership", exposure, "rule[].object_ownership", Test::Leaves, "BucketOwnerEnforced", QT_TRANSLATE_NOOP("csis::gate", "ACLs would be enabled again")},
    {"aws_s3_bucket_acl", "bucket-acl", exposure, "acl", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "others could access its objects"), true},
    {"aws_s3_bucket_acl", "bucket-acl", exposure, "access_control_policy", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "others could access its objects"), true},
    {"aws_s3_bucket_policy", "public-policy", exposure, "policy", Test::OpensToAll, "", QT_TRANSLATE_NOOP("csis::gate", "everyone could access its objects"), true},
    {"aws_s3_bucket_policy", "policy", exposure, "policy", Test::OtherPolicy, "", QT_TRANSLATE_NOOP("csis::gate", "others could access its objects"), true},
    {"aws_s3_bucket_server_side_encryption_configuration", "encryption", exposure, "rule[].apply_server_side_encryption_by_default[].sse_algorithm", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "new objects would use another encryption algorithm")},
    {"aws_s3_bucket_server_side_encryption_configuration", "encryption-key", exposure, "rule[].apply_server_side_encryption_by_default[].kms_master_key_id", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "new objects would be encrypted with another key")},
    {"aws_s3_bucket_versioning", "versioning-off", loss, "versioning_configuration[].status", Test::Leaves, "Enabled", QT_TRANSLATE_NOOP("csis::gate", "overwritten or deleted objects could not be recovered")},
    {"aws_s3_bucket_versioning", "mfa-delete-off", loss, "versioning_configuration[].mfa_delete", Test::Leaves, "Enabled", QT_TRANSLATE_NOOP("csis::gate", "versions could be deleted without a second factor")},
    {"aws_s3_bucket_object_lock_configuration", "object-lock-days", loss, "rule[].default_retention[].days", Test::Shrinks, "", QT_TRANSLATE_NOOP("csis::gate", "objects would be locked for a shorter time")},
    {"aws_s3_bucket_object_lock_configuration", "object-lock-mode", loss, "rule[].default_retention[].mode", Test::Leaves, "COMPLIANCE", QT_TRANSLATE_NOOP("csis::gate", "locks could be lifted")},
    {"aws_s3_bucket_lifecycle_configuration", "new-expiry", loss, "rule", Test::NewExpiry, "", QT_TRANSLATE_NOOP("csis::gate", "objects that were kept would expire"), true},
    {"aws_s3_bucket_lifecycle_configuration", "shorter-expiry", loss, "rule", Test::ShorterExpiry, "", QT_TRANSLATE_NOOP("csis::gate", "objects would expire sooner")},
    {"aws_s3_object", "object-content", loss, "content", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "the object would be overwritten")},
    {"aws_s3_object", "object-source", loss, "source_hash", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "the object would be overwritten")},

    // networks
    {"aws_security_group", "ingress", exposure, "tags.csis_ssh", Test::IsSetTo, "anywhere", QT_TRANSLATE_NOOP("csis::gate", "everyone on the internet could reach its SSH port"), true},
    {"aws_security_group", "ingress", exposure, "tags.csis_ssh", Test::IsSetTo, "ranges", QT_TRANSLATE_NOOP("csis::gate", "its SSH port would be open to address ranges on the internet"), true},
    {"aws_security_group", "ingress", exposure, "ingress", Test::GainsTraffic, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow more inbound traffic")},
    {"aws_security_group", "egress", exposure, "egress", Test::GainsTraffic, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow more outbound traffic")},
    {"aws_security_group", "ingress-gone", outage, "ingress", Test::LosesTraffic, "", "some inbound traffic would be blocked"},
    {"aws_security_group", "egress-gone", outage, "egress", Test::LosesTraffic, "", "some outbound traffic would be blocked"},
    {"aws_vpc_security_group_ingress_rule", "ingress", exposure, "cidr_ipv4", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow other inbound traffic"), true},
    {"aws_vpc_security_group_ingress_rule", "ingress", exposure, "cidr_ipv6", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow other inbound traffic"), true},
    {"aws_vpc_security_group_ingress_rule", "ingress", exposure, "prefix_list_id", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow other inbound traffic"), true},
    {"aws_vpc_security_group_ingress_rule", "ingress", exposure, "referenced_security_group_id", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow other inbound traffic"), true},
    {"aws_vpc_security_group_ingress_rule", "ingress-port", exposure, "from_port", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow other inbound traffic"), true},
    {"aws_vpc_security_group_ingress_rule", "ingress-port", exposure, "ip_protocol", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow other inbound traffic"), true},
    {"aws_vpc_security_group_ingress_rule", "ingress-port", exposure, "to_port", Test::Changes, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow other inbound traffic"), true},
    {"aws_security_group_rule", "ingress", exposure, "ipv6_cidr_blocks", Test::Gains, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow traffic for more addresses"), true},
    {"aws_security_group_rule", "ingress", exposure, "cidr_blocks", Test::Gains, "", QT_TRANSLATE_NOOP("csis::gate", "it would allow traffic for more addresses"), true},

    // any type: what the provider names alike everywhere
    {"*", "force-destroy", loss, "force_destroy", Test::TurnsOn, "", QT_TRANSLATE_NOOP("csis::gate", "destroying it would delete its contents")},
    {"*", "deletion-protection", loss, "deletion_protection", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "deletion protection would be disabled")},
    {"*", "deletion-protection", loss, "deletion_protection_enabled", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "deletion protection would be disabled")},
    {"*", "skip-final-snapshot", loss, "skip_final_snapshot", Test::TurnsOn, "", QT_TRANSLATE_NOOP("csis::gate", "no snapshot would be taken before it is deleted")},
    {"*", "retention", loss, "retention_in_days", Test::Shorter, "", QT_TRANSLATE_NOOP("csis::gate", "its data would be deleted sooner")},
    {"*", "backup-retention", loss, "backup_retention_period", Test::Shrinks, "", QT_TRANSLATE_NOOP("csis::gate", "its backups would be deleted sooner")},
    {"*", "deletion-window", loss, "deletion_window_in_days", Test::Shrinks, "", QT_TRANSLATE_NOOP("csis::gate", "its deletion could be undone for a shorter time")},
    {"*", "encryption", exposure, "encrypted", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "its data would not be encrypted")},
    {"*", "encryption", exposure, "storage_encrypted", Test::TurnsOff, "", QT_TRANSLATE_NOOP("csis::gate", "its data would not be encrypted")},
    {"*", "public-access", exposure, "publicly_accessible", Test::TurnsOn, "", QT_TRANSLATE_NOOP("csis::gate", "everyone could reach it")},
    {"*", "public-access", exposure, "map_public_ip_on_launch", Test::TurnsOn, "", QT_TRANSLATE_NOOP("csis::gate", "new instances in it would get public addresses")},
};

} // namespace csis::gate
