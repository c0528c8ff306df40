// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/plandetails.h"

#include <QJsonObject>
#include <QJsonValue>
#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::runreview {

namespace {

// Providers read an unset attribute back as the zero value of its type, and reformat JSON documents.
bool isNormalisation(const gate::Attribute &attribute)
{
    static const QStringList zeroValues{u""_s, u"[]"_s, u"{}"_s, u"false"_s, u"0"_s};
    return !attribute.sensitive &&
           (attribute.before == attribute.after ||
            (zeroValues.contains(attribute.before) && zeroValues.contains(attribute.after)));
}

// These attributes are usage figures or times, or mirror a setting that a separate resource manages. That
// resource reports its own drift.
bool isMirrored(const gate::ResourceChange &entry, const gate::Attribute &attribute,
                const QSet<QString> &moduleTypes)
{
    static const QHash<QString, QString> managedBy{
        {u"aws_ebs_volume.create_time"_s, u"aws_ebs_volume"_s},
        {u"aws_efs_file_system.size_in_bytes"_s, u"aws_efs_file_system"_s},
        {u"aws_efs_file_system.number_of_mount_targets"_s, u"aws_efs_mount_target"_s},
        {u"aws_instance.ebs_block_device"_s, u"aws_volume_attachment"_s},
        {u"aws_s3_bucket.lifecycle_rule"_s, u"aws_s3_bucket_lifecycle_configuration"_s},
        {u"aws_s3_bucket.policy"_s, u"aws_s3_bucket_policy"_s},
        {u"aws_s3_bucket.server_side_encryption_configuration"_s,
         u"aws_s3_bucket_server_side_encryption_configuration"_s},
        {u"aws_s3_bucket.versioning"_s, u"aws_s3_bucket_versioning"_s}};
    const QString name = attribute.path.section(u'.', 0, 0).section(u'[', 0, 0);
    const auto type = managedBy.constFind(entry.type + u'.' + name);
    return type != managedBy.cend() && moduleTypes.contains(*type);
}

QList<gate::Attribute> withoutRepeatedTags(QList<gate::Attribute> attributes)
{
    QSet<QString> repeated;
    for (const gate::Attribute &attribute : std::as_const(attributes)) {
        if (attribute.path.startsWith("tags."_L1))
            repeated.insert(u"tags_all."_s + attribute.path.section(u'.', 1));
    }
    attributes.removeIf([&](const gate::Attribute &attribute) { return repeated.contains(attribute.path); });
    return attributes;
}

} // namespace

PlanDetails parsePlanDetails(const QByteArray &json, const cost::PriceBook &prices)
{
    const Result<gate::DetailedPlan> plan = gate::readDetailedPlan(json, JsonNumbers::Exact);
    if (!plan)
        return {.error = plan.error().message};
    PlanDetails details;
    QHash<QString, QSet<QString>> typesByModule;
    for (const gate::ResourceChange &entry : plan->resources) {
        typesByModule[entry.module].insert(entry.type);
        if (entry.type == "aws_security_group"_L1 && !entry.isDeposed)
            details.ports.insert(entry.address, aws::portChangesOf(entry.before, entry.after));
        if (entry.action != gate::PlanAction::NoOp && !entry.isDeposed)
            details.changes.insert(entry.address, withoutRepeatedTags(gate::attributesOf(entry)));
    }
    for (const gate::ResourceChange &entry : plan->drift) {
        const QSet<QString> types = typesByModule.value(entry.module);
        QList<gate::Attribute> attributes = withoutRepeatedTags(gate::attributesOf(entry));
        attributes.removeIf([&](const gate::Attribute &one) {
            return isNormalisation(one) || isMirrored(entry, one, types);
        });
        details.drift.insert(entry.address, attributes);
    }
    details.cost = cost::planCost(*plan, prices);
    return details;
}

} // namespace csis::runreview
