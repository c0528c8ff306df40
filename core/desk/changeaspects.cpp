// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/changeaspects.h"

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

using AspectKind = ChangeAspect::Kind;

std::optional<AspectKind> aspectOfPart(const ResourceChange &change)
{
    static const QHash<QString, AspectKind> parts{{u"aws_ssm_parameter"_s, AspectKind::Accounts},
                                                  {u"aws_scheduler_schedule"_s, AspectKind::Schedule},
                                                  {u"aws_dlm_lifecycle_policy"_s, AspectKind::Backups},
                                                  {u"aws_efs_backup_policy"_s, AspectKind::Backups},
                                                  {u"aws_s3_bucket_versioning"_s, AspectKind::Backups}};
    if (change.type == "aws_volume_attachment"_L1 && change.action == ReviewAction::Create)
        return AspectKind::Attach;
    if (change.type == "aws_volume_attachment"_L1 && change.action == ReviewAction::Destroy)
        return AspectKind::Detach;
    const auto found = parts.constFind(change.type);
    return found == parts.cend() ? std::nullopt : std::optional(*found);
}

AspectKind aspectOfAttribute(const QString &type, const QString &path)
{
    static const QHash<QString, AspectKind> attributes{
        {u"aws_instance.instance_type"_s, AspectKind::MachineType},
        {u"aws_instance.root_block_device[0].volume_size"_s, AspectKind::RootSize},
        {u"aws_ebs_volume.size"_s, AspectKind::Size}};
    if (path.endsWith("tags.Name"_L1) || path.endsWith("tags_all.Name"_L1))
        return AspectKind::Name;
    if (path.contains(".csis_users_"_L1))
        return AspectKind::Members;
    if (path.startsWith("tags"_L1))
        return AspectKind::Tags;
    if (type == "aws_instance"_L1 && path.startsWith("vpc_security_group_ids"_L1))
        return AspectKind::Network;
    return attributes.value(type + u'.' + path, AspectKind::Other);
}

} // namespace

QList<ChangeAspect> aspectsOf(const ItemChanges &item)
{
    QList<ChangeAspect> aspects;
    for (const ResourceChange &change : item.resources) {
        if (change.action == ReviewAction::Move)
            continue;
        const std::optional<AspectKind> part = aspectOfPart(change);
        if (part || change.action != ReviewAction::Update || change.attributes.isEmpty()) {
            aspects.append(
                {.kind = part.value_or(AspectKind::Other), .action = change.action, .path = change.type});
            continue;
        }
        for (const gate::Attribute &attribute : change.attributes) {
            // An instance that restarts gets another public address.
            if (!(attribute.unknown && attribute.path.startsWith("public_"_L1)))
                aspects.append({aspectOfAttribute(change.type, attribute.path), change.action,
                                attribute.before, attribute.after, attribute.path});
        }
    }
    return aspects;
}

} // namespace csis::desk
