// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/planreview.h"

#include "core/aws/addresses.h"
#include "core/aws/policytag.h"
#include "core/aws/serviceroles.h"
#include "core/base/jsonnumbers.h"
#include "core/base/text.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/resources.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/runs/statequery.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool isMainResource(const QString &type)
{
    return type == "aws_ebs_volume"_L1 || type == "aws_efs_file_system"_L1 || type == "aws_s3_bucket"_L1 ||
           type == "aws_instance"_L1;
}

QString moduleCallOf(const QString &address)
{
    return address.section(u'.', 0, 1).section(u'[', 0, 0);
}

QHash<QString, model::ItemRef> itemsByAddress(const QString &kind, const QStringList &names)
{
    QHash<QString, model::ItemRef> items;
    for (const QString &name : names)
        items.insert(aws::moduleAddress({kind, name}), {kind, name});
    return items;
}

} // namespace

QList<gate::Block> duplicateBlocks(const RunContext &context, const lifecycle::Root &root,
                                   const QList<events::Change> &changes)
{
    const QString kind = lifecycle::itemKindOf(root);
    const auto declared = itemsByAddress(kind, context.tree.configuration->names(kind));
    QList<model::ItemRef> created;
    for (const events::Change &change : changes) {
        const QString module = moduleCallOf(change.address);
        if (change.actions == QStringList{u"create"_s} && isMainResource(change.type) &&
            declared.contains(module) &&
            !gate::isAllowed(context.request.allowedChanges, change.address, gate::duplicateRule))
            created.append(declared.value(module));
    }
    if (created.isEmpty())
        return {};
    const Result<QList<operations::Untracked>> untracked =
        context.accounts.value(root.runtime).isEmpty()
            ? failure(u"account.unknown"_s, tr("the AWS account is not confirmed"))
            : process::aside([&] {
                  return askUntracked(*context.tree.configuration, context.tree.meta, created,
                                      context.target.environment);
              });
    if (!untracked) {
        context.note(tr("%1 was not checked for resources that an interrupted apply left: %2")
                         .arg(root.name, untracked.error().message));
        return {};
    }
    QList<gate::Block> blocks;
    for (const operations::Untracked &one : *untracked) {
        const QString address = aws::moduleAddress(one.item);
        const QString fix = one.item.kind == aws::storagesKind
                                ? tr("Run `cs-image-system state import` to keep it, or delete it.")
                                : tr("Terminate it.");
        blocks.append(gate::allowableBlock(
            gate::duplicateRule,
            tr("DUPLICATE: %1 already has the tags of %2 '%3' but is in no state, probably after an "
               "interrupted "
               "apply. %4 If it belongs to something else, pass --allow-change %5=duplicate.")
                .arg(one.id, one.item.kind.chopped(1), one.item.name, fix, address),
            address, gate::duplicateRule));
    }
    return blocks;
}

QList<gate::Block> policyTagBlocks(const RunContext &context, const lifecycle::Root &root,
                                   const QByteArray &planJson)
{
    const QString kind = lifecycle::itemKindOf(root);
    const meta::Resources resources(context.tree.meta);
    const auto recorded =
        itemsByAddress(kind, context.tree.meta.storageState.keys() + context.tree.meta.launchParams.keys());
    const auto policiesIn = [](const QJsonValue &values) {
        return values["tags"_L1][aws::policyTag].toString().split(u' ', Qt::SkipEmptyParts);
    };
    QList<gate::Block> blocks;
    const QJsonArray changes = readStateJson(planJson)["resource_changes"_L1].toArray();
    for (const QJsonValue &entry : changes) {
        const QJsonValue change = entry["change"_L1];
        const QString module = moduleCallOf(entry["address"_L1].toString());
        const meta::ResourceRecord record = resources.find(kind, recorded.value(module).name);
        QStringList known =
            aws::policyTagValue(record.protect, record.retain, record.finalSnapshot).split(u' ');
        if (!change["actions"_L1].toArray().contains(u"delete"_s))
            known += policiesIn(change["after"_L1]);
        QStringList dropped = policiesIn(change["before"_L1]);
        dropped.removeIf([&](const QString &policy) { return known.contains(policy); });
        if (dropped.isEmpty() || !isMainResource(entry["type"_L1].toString()) ||
            gate::isAllowed(context.request.allowedChanges, module, gate::overwriteRule))
            continue;
        blocks.append(gate::allowableBlock(
            u"behind"_s,
            tr("CHECKOUT BEHIND: the tags of %1 have the policy %2, which this checkout has not seen and the "
               "plan ignores. Pull the latest commit, or pass --allow-change %1=overwrite.")
                .arg(module, dropped.join(u", "_s)),
            module, gate::overwriteRule));
    }
    return blocks;
}

gate::PlanTerms policyChanges(const RunContext &context, const lifecycle::Root &root)
{
    const meta::Resources resources(context.tree.meta);
    gate::PlanTerms terms;
    const auto compare = [&](const auto &item, bool finalSnapshot) {
        if (item.type != root.name)
            return;
        const meta::ResourceRecord record = resources.find(item.kind, item.name);
        const QString declared =
            aws::policyTagValue(item.protect, item.onRemove == "retain"_L1, finalSnapshot);
        if (!record.root.isEmpty() &&
            declared != aws::policyTagValue(record.protect, record.retain, record.finalSnapshot))
            terms.insert(u"policy of "_s + aws::moduleAddress(item.ref()),
                         {{u"update"_s}, {{u"after.policy"_s, sha256Hex(declared.toUtf8()).toLatin1()}}});
    };
    if (lifecycle::itemKindOf(root) == aws::storagesKind) {
        for (const model::Storage &storage : context.emitted->storages)
            compare(storage, storage.finalSnapshot);
    } else {
        for (const model::Instance &instance : context.emitted->instances)
            compare(instance, false);
    }
    return terms;
}

QList<gate::Block> startBlocks(const RunContext &context, const QByteArray &planJson)
{
    const auto declared =
        itemsByAddress(aws::instancesKind, context.tree.configuration->names(aws::instancesKind));
    QList<gate::Block> blocks;
    const QJsonArray changes = readStateJson(planJson)["resource_changes"_L1].toArray();
    for (const QJsonValue &entry : changes) {
        const QJsonValue change = entry["change"_L1];
        const QJsonValue before = change["before"_L1];
        const QString address = entry["address"_L1].toString();
        if (change["actions"_L1] == QJsonArray{u"update"_s} &&
            before["instance_state"_L1].toString().startsWith("stop"_L1) &&
            before["instance_type"_L1] != change["after"_L1]["instance_type"_L1])
            blocks.append({u"stopped"_s,
                           context.conceal(tr("Instance '%1' is stopped, and changing its type would start "
                                              "it. Run `start %1` and apply again, "
                                              "or set its `machine_type` to %2.")
                                               .arg(declared.value(moduleCallOf(address)).name,
                                                    before["instance_type"_L1].toString())),
                           address});
    }
    return blocks;
}

QList<gate::Block> missingRoleBlocks(const RunContext &context, const lifecycle::Root &root,
                                     const QList<events::Change> &changes)
{
    const auto created = std::ranges::find_if(changes, [](const events::Change &change) {
        return change.actions.contains("create"_L1) &&
               (change.type == "aws_dlm_lifecycle_policy"_L1 || change.type == "aws_scheduler_schedule"_L1);
    });
    const auto *runtime =
        context.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime);
    if (created == changes.end() || !runtime || context.request.target == Target::Sandbox)
        return {};
    const QString role =
        aws::serviceRoleName(context.emitted->settings, *runtime,
                             root.lifecycle == "storage"_L1 ? aws::backupsPurpose : aws::schedulesPurpose);
    const Result<bool> exists =
        cloud::clientOf(*runtime, context.target.environment).and_then([&](const cloud::AwsClient &client) {
            return cloud::roleExists(client, role);
        });
    if (!exists)
        context.note(tr("Whether the role %1 exists was not checked: %2").arg(role, exists.error().message));
    if (exists.value_or(true))
        return {};
    return {{u"missing-role"_s,
             context.conceal(tr("%1 needs the role %2. Run `bootstrap` to create it, and apply again.")
                                 .arg(created->address, role)),
             created->address}};
}

QStringList unencryptedInstances(const RunContext &context, const QByteArray &planJson)
{
    const auto declared =
        itemsByAddress(aws::instancesKind, context.tree.configuration->names(aws::instancesKind));
    QStringList names;
    const QJsonArray changes = readStateJson(planJson)["resource_changes"_L1].toArray();
    for (const QJsonValue &entry : changes) {
        const QString module = moduleCallOf(entry["address"_L1].toString());
        if (declared.contains(module) &&
            entry["change"_L1]["after"_L1]["root_block_device"_L1][0]["encrypted"_L1] == false)
            names.append(declared.value(module).name);
    }
    return names;
}

} // namespace csis::runs
