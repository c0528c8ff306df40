// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/unlistedchanges.h"

#include "core/aws/accountsettings.h"
#include "core/aws/grantpolicies.h"
#include "core/aws/membertags.h"
#include "core/aws/settingstable.h"
#include "core/model/sshranges.h"
#include "core/runreview/reviewtext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runreview {
namespace {

/// Where a tracked setting shows in a plan.
struct PlanPath
{
    QString key;
    QString path;
    bool isValue = false;
    bool restarts = false;
};

const QList<PlanPath> &planPaths()
{
    static const QList<PlanPath> all = [] {
        QList<PlanPath> paths;
        const auto add = [&](const auto &rows) {
            for (const auto &row : rows) {
                for (const auto &tracked : row.tracked) {
                    if (!tracked.attribute.isEmpty())
                        paths.append({tracked.key, tracked.attribute, true,
                                      tracked.consequence == Consequence::Restart});
                    for (const QString &path : tracked.plan)
                        paths.append({tracked.key, path});
                }
            }
        };
        add(aws::instanceSettings());
        for (const model::StorageKind kind :
             {model::StorageKind::Ebs, model::StorageKind::Efs, model::StorageKind::S3})
            add(aws::storageSettings(kind));
        return paths;
    }();
    return all;
}

QString addressInModule(const ResourceChange &change)
{
    return change.address.startsWith("module."_L1) ? change.address.section(u'.', 2)
                                                   : change.type + u".this"_s;
}

// As in "tags.team"; empty for any other attribute.
QString tagKey(const QString &path)
{
    static const QRegularExpression tag(uR"((?:^|\.)(?:tags|tags_all|tags_to_add|target_tags)\.(.*))"_s);
    const QRegularExpressionMatch match = tag.match(path);
    return match.hasMatch() ? u"tags."_s + match.captured(1) : QString();
}

bool isListedPath(const QString &path, bool isResource, const events::PendingItem &listed)
{
    return std::ranges::any_of(planPaths(), [&](const PlanPath &one) {
        return !one.isValue && listed.setting(one.key) &&
               (path.startsWith(one.path) || (isResource && one.path.startsWith(path)));
    });
}

// What follows from a rename, from mounts and from the work inside an instance, none of which the table
// tracks.
bool followsFromItem(const QString &path, const events::PendingItem &listed)
{
    const bool changesMounts = !listed.attached.isEmpty() || !listed.detached.isEmpty();
    if (path.startsWith("aws_ssm_parameter.accounts"_L1) ||
        path.startsWith(u"tags."_s + aws::readersTagPrefix))
        return changesMounts || !listed.updates.isEmpty();
    if (path.startsWith("aws_instance.this.vpc_security_group_ids"_L1))
        return listed.joinsGroups || !listed.detached.isEmpty(); // a gained group is also an exposure
    if (path.startsWith(u"tags."_s + aws::memberTagPrefix))
        return !listed.access.isEmpty() || listed.setting(u"uid");
    if (path == "aws_instance.this.instance_initiated_shutdown_behavior"_L1)
        return listed.setting(u"idle_stop") != nullptr;
    if (path.endsWith("http_put_response_hop_limit"_L1))
        return listed.setting(u"docker") != nullptr;
    if (path.endsWith("role_arn"_L1))
        return listed.setting(u"tags.csis_backup") || listed.setting(u"tags.csis_schedule");
    static const QStringList named{u"tags.Name"_s, u"tags.csis_backup"_s, u"tags.csis_storage"_s,
                                   u"aws_dlm_lifecycle_policy.this[0].description"_s};
    return !listed.formerName.isEmpty() && named.contains(path);
}

// Someone has opened them in AWS, in the instance's own security group.
bool closesListedPorts(const ResourceChange &group, const events::PendingItem &listed)
{
    return !group.ports.closed.isEmpty() && group.ports.opened.isEmpty() &&
           std::ranges::all_of(group.ports.closed, [&](const QString &port) {
               return std::ranges::any_of(listed.settings, [&](const SettingChange &one) {
                   return one.key == events::openedPortKey && one.before == port;
               });
           });
}

bool isListedResource(const ResourceChange &change, const events::PendingItem &listed)
{
    const QString address = addressInModule(change);
    if (change.type == "aws_volume_attachment"_L1) {
        const QString storage = address.section(u'"', 1, -2);
        return (change.action == ReviewAction::Create && listed.attached.contains(storage)) ||
               (change.action == ReviewAction::Destroy && listed.detached.contains(storage));
    }
    return isListedPath(address, true, listed) || followsFromItem(address, listed);
}

// The root module of an account has a resource or an attribute for each of its keys.
bool isListedInAccount(const ResourceChange &change, const events::PendingItem &listed)
{
    const auto lists = [&](QLatin1StringView prefix, const QString &name = {}) {
        return std::ranges::any_of(listed.settings, [&](const SettingChange &one) {
            return one.key.startsWith(prefix) && (name.isEmpty() || one.after == hiddenValue ||
                                                  (entriesOfListValue(one.after).contains(name) &&
                                                   !entriesOfListValue(one.before).contains(name)));
        });
    };
    const QString label = addressInModule(change).section(u'[', 0, 0).section(u'.', 1);
    const QString name = change.address.section(u'"', 1, 1);
    const bool listsBudget = lists("monthly_budget"_L1) || lists("budget_email"_L1);
    if (label == "access"_L1    ? lists("access."_L1)
        : label == "buckets"_L1 ? lists("storages"_L1)
                                : label == "monthly"_L1 && listsBudget)
        return true;
    if (change.action == ReviewAction::Create && !name.isEmpty())
        return std::ranges::any_of(std::array{"state"_L1, "instance_profile"_L1, "backup"_L1, "schedule"_L1},
                                   [&](QLatin1StringView key) { return lists(key, name); });
    return change.action == ReviewAction::Update && !change.attributes.isEmpty() &&
           std::ranges::all_of(change.attributes, [&](const gate::Attribute &one) {
               const QString tag = tagKey(one.path);
               return tag.isEmpty() ? listed.setting(one.path) != nullptr
                                    : listed.setting(tag) ||
                                          (tag.startsWith("tags.csis_"_L1) && !listed.settings.isEmpty());
           });
}

Consequence consequenceOfKey(const QString &key)
{
    const bool restarts =
        std::ranges::any_of(planPaths(), [&](const PlanPath &one) { return one.restarts && one.key == key; });
    return restarts ? Consequence::Restart : Consequence::InPlace;
}

// When a default tag changes, the provider reads its old value as the resource's own, and plans to remove
// that.
bool isFormerDefaultTag(const gate::Attribute &attribute, const events::PendingItem &listed)
{
    const SettingChange *change =
        attribute.path.startsWith("tags."_L1) ? listed.setting(attribute.path) : nullptr;
    return change && attribute.kind == gate::Attribute::Kind::Removed && change->before == attribute.before;
}

// A value that a resource lacks can be anything in a plan, as the IOPS of a gp2 volume are.
bool isListedValue(const SettingChange &planned, const events::PendingItem &listed)
{
    const SettingChange *change = listed.setting(planned.key);
    return change && change->after == planned.after &&
           (change->before == planned.before || change->before == unsetValue);
}

} // namespace

bool isImpliedExposure(const QString &rule, const events::PendingItem &listed)
{
    const SettingChange *docker = listed.setting(u"docker");
    const SettingChange *ssh = listed.setting(model::sshFromKey.toString());
    return (rule == "ingress"_L1 && ssh && !model::admitsEveryone(entriesOfListValue(ssh->after))) ||
           (rule == "metadata-hops"_L1 && docker && docker->after == flagValue(true)) ||
           (rule == "security-groups"_L1 && listed.joinsGroups);
}

QString keyOfAttribute(const ResourceChange &change, const QString &path)
{
    const QString whole = addressInModule(change) + u'.' + path;
    const auto found = std::ranges::find_if(
        planPaths(), [&](const PlanPath &one) { return one.isValue && one.path == whole; });
    return found == planPaths().end() ? QString() : found->key;
}

QList<SettingChange> unlistedChanges(const ItemChanges &planned, const events::PendingItem &listed)
{
    QList<SettingChange> found;
    for (const ResourceChange &change : planned.resources) {
        if (change.address.startsWith(aws::accountModule)) {
            if (!isListedInAccount(change, listed))
                found.append({addressInModule(change), {}, ReviewText::action(change.action)});
            continue;
        }
        if (change.action != ReviewAction::Update || change.attributes.isEmpty()) {
            // An update without attributes has a plan that could not be read.
            if (change.action != ReviewAction::Move &&
                (change.action == ReviewAction::Update || !isListedResource(change, listed)))
                found.append({addressInModule(change), {}, ReviewText::action(change.action)});
            continue;
        }
        for (const gate::Attribute &attribute : change.attributes) {
            if (attribute.path.startsWith("ingress"_L1) && closesListedPorts(change, listed))
                continue;
            const QString tag = tagKey(attribute.path);
            const QString path = tag.isEmpty() ? addressInModule(change) + u'.' + attribute.path : tag;
            const QString key = keyOfAttribute(change, attribute.path);
            const SettingChange one{key.isEmpty() ? path : key, valueOrUnset(ReviewText::before(attribute)),
                                    valueOrUnset(ReviewText::after(attribute)), consequenceOfKey(key)};
            const bool isNewAddress =
                attribute.unknown && attribute.path.startsWith("public_"_L1); // after a restart
            if (!isNewAddress && !isFormerDefaultTag(attribute, listed) && !isListedValue(one, listed) &&
                !isListedPath(path, false, listed) && !followsFromItem(path, listed) && !found.contains(one))
                found.append(one);
        }
    }
    return found;
}

} // namespace csis::runreview
