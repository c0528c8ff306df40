// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/planreview.h"

#include "core/aws/serviceroles.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/instances/statequery.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {

QList<gate::Block> duplicateBlocks(const RootInputs &inputs, const QString &account,
                                   const QList<model::ItemRef> &created)
{
    if (created.isEmpty())
        return {};
    const Result<QList<operations::Untracked>> untracked =
        account.isEmpty() ? failure(u"account.unknown"_s, tr("the AWS account is not confirmed"))
                          : process::aside([&] {
                                return askUntracked(*inputs.tree.configuration, inputs.tree.meta, created,
                                                    inputs.environment);
                            });
    if (!untracked) {
        inputs.session.note(tr("%1 was not checked for resources that an interrupted apply left: %2")
                                .arg(inputs.root.name, untracked.error().message));
        return {};
    }
    QList<gate::Block> blocks;
    for (const operations::Untracked &one : *untracked)
        blocks.append(operations::PlanChecks::duplicateBlock(one));
    return blocks;
}

QList<gate::Block> missingRoleBlocks(const RootInputs &inputs, const QList<gate::ResourceChange> &changes)
{
    const auto created = std::ranges::find_if(changes, [](const gate::ResourceChange &change) {
        return change.creates() &&
               (change.type == "aws_dlm_lifecycle_policy"_L1 || change.type == "aws_scheduler_schedule"_L1);
    });
    const auto *runtime =
        inputs.emitted.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, inputs.root.runtime);
    if (created == changes.end() || !runtime || inputs.tree.target == Target::Sandbox)
        return {};
    const QString role = aws::serviceRoleName(inputs.emitted.settings, *runtime,
                                              inputs.root.lifecycle == "storage"_L1 ? aws::backupsPurpose
                                                                                    : aws::schedulesPurpose);
    const Result<bool> exists =
        cloud::clientOf(*runtime, inputs.environment).and_then([&](const cloud::AwsClient &client) {
            return cloud::roleExists(client, role);
        });
    if (!exists)
        inputs.session.note(
            tr("Whether the role %1 exists was not checked: %2").arg(role, exists.error().message));
    if (exists.value_or(true))
        return {};
    return {{u"missing-role"_s,
             inputs.session.conceal(tr("%1 needs the role %2. Run `bootstrap` to create it, and apply again.")
                                        .arg(created->address, role)),
             created->address}};
}

} // namespace csis::runs
