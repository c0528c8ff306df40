// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/scheduledwork.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/lifecycle/removals.h"
#include "core/meta/resources.h"
#include "workers/cloud/backuppolicies.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

/// The applied backups and schedules of one runtime.
struct ScheduledWork
{
    QStringList roots;
    QMap<QString, QStringList> itemsByRole;
    QMap<QString, QString> storageByTag;
};

QMap<QString, ScheduledWork> scheduledWorkByRuntime(const LoadedTree &tree)
{
    using enum config::BuilderClass;
    const meta::Resources resources(tree.meta);
    QMap<QString, ScheduledWork> byRuntime;
    for (const model::ItemRef &item : lifecycle::deployedItems(tree.meta)) {
        const bool isStorage = item.kind == aws::storagesKind;
        const meta::ResourceRecord record = resources.find(item.kind, item.name);
        const QString tag = record.tags.value(isStorage ? u"csis_backup"_s : u"csis_schedule"_s);
        const model::Builder *builder =
            tree.configuration->builder(isStorage ? Storage : Instance, record.root);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(*tree.configuration, *builder) : nullptr;
        if (tag.isEmpty() || !runtime)
            continue;
        ScheduledWork &work = byRuntime[runtime->name];
        work.roots.append(record.root);
        work.itemsByRole[tag.section(u'/', 0, 0)].append(item.name);
        if (isStorage)
            work.storageByTag.insert(tag, item.name);
    }
    return byRuntime;
}

Result<void> addMissingRoles(QStringList &problems, const cloud::AwsClient &client, const ScheduledWork &work)
{
    for (const auto &[role, items] : work.itemsByRole.asKeyValueRange()) {
        const Result<bool> exists = cloud::roleExists(client, role);
        if (!exists)
            return std::unexpected(exists.error());
        if (!*exists)
            problems.append(tr("The role %1 does not exist, so the backups or schedules of %2 do not run.")
                                .arg(role, items.join(u", "_s)));
    }
    return {};
}

Result<void> addFailedPolicies(QStringList &problems, const cloud::AwsClient &client,
                               const ScheduledWork &work)
{
    if (work.storageByTag.isEmpty())
        return {};
    return cloud::failedBackupPolicies(client).transform([&](const QList<cloud::BackupPolicy> &failed) {
        for (const auto &[id, target, cause] : failed) {
            if (work.storageByTag.contains(target))
                problems.append(
                    tr("The backup policy %1 of storage '%2' is in error (%3), so it takes and"
                       " deletes no snapshots. Once the cause is fixed, an apply enables it again.")
                        .arg(id, work.storageByTag.value(target), cause));
        }
    });
}

} // namespace

void checkScheduledWork(AwsView &view, operations::DeploymentStatus &status)
{
    const LoadedTree &tree = view.tree();
    QStringList problems;
    for (const ScheduledWork &work : scheduledWorkByRuntime(tree)) {
        const Result<cloud::AwsClient> client = view.client(work.roots.first());
        Result<void> checked = client.and_then(
            [&](const cloud::AwsClient &one) { return addFailedPolicies(problems, one, work); });
        if (client && tree.target != Target::Sandbox) { // the sandbox is never bootstrapped
            const Result<void> roles = addMissingRoles(problems, *client, work);
            checked = checked ? roles : checked;
        }
        if (!checked) // a policy of an earlier version does not allow these requests
            status.warnings.append(
                tr("Cannot check the backups and schedules: %1").arg(checked.error().message));
    }
    for (const QString &problem : std::as_const(problems))
        status.problems.append(u"status: "_s + tr("%1 Run `%2`.").arg(problem, mention(Remedies::review())));
    status.stalledWork = problems;
}

} // namespace csis::runs
