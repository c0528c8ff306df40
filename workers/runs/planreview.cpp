// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/planreview.h"

#include "core/aws/serviceroles.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/runs/statequery.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {

QList<gate::Block> duplicateBlocks(const RunContext &context, const lifecycle::Root &root,
                                   const QList<model::ItemRef> &created)
{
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
    for (const operations::Untracked &one : *untracked)
        blocks.append(operations::PlanChecks::duplicateBlock(one));
    return blocks;
}

QList<gate::Block> missingRoleBlocks(const RunContext &context, const lifecycle::Root &root,
                                     const QList<gate::ResourceChange> &changes)
{
    const auto created = std::ranges::find_if(changes, [](const gate::ResourceChange &change) {
        return change.creates() &&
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

} // namespace csis::runs
