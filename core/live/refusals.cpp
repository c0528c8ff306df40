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

} // namespace

Advice remediesAfter(const QString &error, const QString &instance)
{
    if (!error.contains("InsufficientInstanceCapacity"_L1))
        return {adviceAfter(error, instance, {})};
    return {
        RefusalText::tr("AWS has no instance of that type free in this zone now. Try again in a few minutes, "
                        "choose another `machine_type`, or move it to another zone. Its storages are kept."),
        {Remedies::move(instance)}};
}

QString adviceAfter(const QString &error, const QString &instance, const CommandHints &hints, bool isLaunched)
{
    if (error.contains("InsufficientInstanceCapacity"_L1) && !isLaunched)
        return RefusalText::tr("AWS has no instance of that type free in this zone now. Try again in a few "
                               "minutes, apply another `machine_type`, or run `%1`. Its storages are kept.")
            .arg(hints.mention(Remedies::move(instance)));
    if (error.contains("InsufficientInstanceCapacity"_L1))
        return RefusalText::
            tr("AWS has no instance of that type free in this zone now. Try again in a few minutes (`%1` "
               "keeps trying), apply another `machine_type`, or run `%2`. A small type is enough to reach "
               "the files. Its storages are kept.")
                .arg(hints.command({u"start"_s, instance, u"--wait"_s, u"30m"_s}),
                     hints.mention(Remedies::move(instance)));
    if (error.contains("VcpuLimitExceeded"_L1))
        return RefusalText::tr("Stop another instance, apply a smaller `machine_type`, or request a higher "
                               "vCPU quota in Service Quotas. Then try again.");
    if (error.contains("VolumeModificationRateExceeded"_L1))
        return RefusalText::tr("AWS limits how often a volume can change. Try again in a few hours.");
    if (error.contains("VolumeLimitExceeded"_L1))
        return RefusalText::tr(
            "Choose a smaller `size`, or request a higher EBS quota in Service Quotas. Then try again.");
    if (error.contains("InvalidKMSKey"_L1) ||
        (error.contains("EBS Volume"_L1) && error.contains("couldn't find resource"_L1)))
        return RefusalText::tr(
            "AWS drops a new volume if you may not use its KMS key. Ask the key's owner for kms:CreateGrant, "
            "kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and kms:ReEncrypt*. Then try "
            "again.");
    return {};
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
