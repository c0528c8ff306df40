// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/refusals.h"

#include "core/base/remedies.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

/// The translation context of this file.
struct RefusalText
{
    Q_DECLARE_TR_FUNCTIONS(csis::live::RefusalText)
};

bool hasSessionEnded(const QString &error)
{
    return error.contains("failed to refresh cached credentials"_L1) || error.contains("ExpiredToken"_L1);
}

Remedy keepBucket()
{
    return Remedy::command(RefusalText::tr("Keep the bucket"), {u"state"_s, u"import"_s});
}

} // namespace

Advice adviceAfter(const QString &error, const QString &instance, bool isLaunched)
{
    if (hasSessionEnded(error))
        return {RefusalText::tr("Your AWS session has ended. Sign in, and then try again."),
                {Remedies::signIn()}};
    if (error.contains("BucketAlreadyOwnedByYou"_L1))
        return {RefusalText::tr("If an interrupted apply created the bucket, keep it, and then apply again. "
                                "Otherwise, choose another `bucket_name`."),
                {keepBucket()}};
    if (error.contains("InsufficientInstanceCapacity"_L1)) {
        const QString waiting =
            RefusalText::tr("`%1` keeps trying. A small type is enough to reach the files.")
                .arg(mentionCommand({u"start"_s, instance, u"--wait"_s, u"30m"_s}));
        return {RefusalText::tr(
                    "AWS has no instance of that type free in this zone now. Try again in a few minutes, "
                    "choose another `machine_type`, or move it to another zone. Its storages are kept.") +
                    (isLaunched ? byReader(u' ' + waiting) : QString()),
                {Remedies::move(instance)}};
    }
    if (error.contains("not eligible for Free Tier"_L1) || error.contains("FreeTierRestrictionError"_L1))
        return {RefusalText::tr(
            "The account is on AWS's Free plan, which allows only a few small types. Choose such a "
            "`machine_type`, for example t3.micro, or upgrade to the paid plan in AWS's Billing console.")};
    if (error.contains("VcpuLimitExceeded"_L1))
        return {RefusalText::tr("Stop another instance, apply a smaller `machine_type`, or request a higher "
                                "vCPU quota in Service Quotas. Then try again.") +
                u' ' + freePlanQuotaAdvice()};
    if (error.contains("AddressLimitExceeded"_L1))
        return {RefusalText::tr("Each instance with `ssh_from` needs an Elastic IP. Release unused ones, or "
                                "request more in Service Quotas. Then try again.")};
    if (error.contains("IncorrectModificationState"_L1))
        return {RefusalText::tr("AWS is still optimizing the volume after its last change, which can take "
                                "hours. Try again later.")};
    if (error.contains("VolumeModificationRateExceeded"_L1))
        return {RefusalText::tr("AWS limits how often a volume can change. Try again in a few hours.")};
    if (error.contains("VolumeLimitExceeded"_L1))
        return {RefusalText::tr(
            "Choose a smaller `size`, or request a higher EBS quota in Service Quotas. Then try again.")};
    if (error.contains("InvalidKMSKey"_L1) ||
        (error.contains("EBS Volume"_L1) && error.contains("couldn't find resource"_L1)))
        return {RefusalText::tr(
            "AWS drops a new volume if you may not use its KMS key. Ask the key's owner for kms:CreateGrant, "
            "kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and kms:ReEncrypt*. Then try "
            "again.")};
    return {adviceAfterOrganizationDenial(error)};
}

QString adviceAfterOrganizationDenial(const QString &error)
{
    if (!error.contains("service control policy"_L1))
        return {};
    return RefusalText::tr("A policy of the account's organization denies this. An account from AWS's new "
                           "sign-up can use only one "
                           "region: us-east-2, eu-north-1 or ap-southeast-2, as its console shows. Choose "
                           "that region, or ask the "
                           "organization's administrator.");
}

QString freePlanQuotaAdvice()
{
    return RefusalText::tr("An account on AWS's Free plan must first upgrade to the paid plan.");
}

QString denialIn(const QString &errors)
{
    static const QRegularExpression denial(u"AccessDenied|UnauthorizedOperation|not authorized to perform"_s);
    static const QRegularExpression action(uR"(to perform:? (\w[\w-]*:\w+))"_s);
    const QString text = QString(errors).remove(u'│').simplified();
    if (!text.contains(denial))
        return {};
    QStringList actions;
    for (const QRegularExpressionMatch &match : action.globalMatch(text))
        actions.append(match.captured(1));
    actions.removeDuplicates();
    return actions.isEmpty() ? RefusalText::tr("AWS denied a request.")
                             : RefusalText::tr("AWS denied %1.").arg(actions.join(u", "_s));
}

} // namespace csis::live
