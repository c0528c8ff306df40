// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/datalesstypes.h"

#include <QString>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::gate {

bool isPublishedProgram(QStringView address)
{
    return address.startsWith(publishedProgram) && address.sliced(publishedProgram.size()).startsWith(u'[');
}

bool isAccountList(QStringView address)
{
    return address.startsWith("module.instance_"_L1) && address.contains(".aws_ssm_parameter.accounts["_L1);
}

bool isFixedAddress(QStringView address)
{
    return address.startsWith("module.instance_"_L1) && address.endsWith(".aws_eip.ssh[0]"_L1);
}

bool holdsNoData(QStringView type)
{
    static constexpr std::array types{
        "aws_budgets_budget"_L1,
        "aws_dlm_lifecycle_policy"_L1,
        "aws_efs_access_point"_L1,
        "aws_efs_backup_policy"_L1,
        "aws_efs_file_system_policy"_L1,
        "aws_efs_mount_target"_L1,
        "aws_iam_instance_profile"_L1,
        "aws_iam_role"_L1,
        "aws_iam_role_policy"_L1,
        "aws_iam_role_policy_attachment"_L1,
        "aws_s3_bucket_acl"_L1,
        "aws_s3_bucket_lifecycle_configuration"_L1,
        "aws_s3_bucket_ownership_controls"_L1,
        "aws_s3_bucket_policy"_L1,
        "aws_s3_bucket_public_access_block"_L1,
        "aws_s3_bucket_server_side_encryption_configuration"_L1,
        "aws_s3_bucket_versioning"_L1,
        "aws_scheduler_schedule"_L1,
        "aws_security_group"_L1,
        "aws_security_group_rule"_L1,
        "aws_volume_attachment"_L1,
        "aws_vpc_endpoint"_L1,
        "aws_vpc_security_group_egress_rule"_L1,
        "aws_vpc_security_group_ingress_rule"_L1,
    };
    return std::ranges::any_of(types, [type](QLatin1StringView known) { return known == type; });
}

} // namespace csis::gate
