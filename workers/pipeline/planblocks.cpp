// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/planblocks.h"

#include "core/aws/serviceroles.h"
#include "core/base/remedies.h"
#include "core/operations/planchecks.h"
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
        account.isEmpty()
            ? failure(u"account.unknown"_s, tr("the AWS account is not confirmed"))
            : process::aside([&] { return askUntracked(inputs.tree, created, inputs.environment); });
    if (!untracked) {
        inputs.session.note(Notice::LeftoversUnchecked,
                            tr("%1 was not checked for resources that an interrupted apply left: %2")
                                .arg(inputs.root.name, untracked.error().message),
                            {.arguments = {{u"cause"_s, untracked.error().message}}});
        return {};
    }
    QList<gate::Block> blocks;
    for (const operations::Untracked &one : *untracked)
        blocks.append(operations::PlanChecks::duplicateBlock(one));
    return blocks;
}

QList<gate::Block> missingRoleBlocks(const RootInputs &inputs, const QList<gate::ResourceChange> &changes,
                                     const QStringList &promisedRoles, bool &needsPromisedRole)
{
    QList<gate::ResourceChange> users = changes;
    users.removeIf([](const gate::ResourceChange &change) {
        return !change.after.isObject() ||
               (change.type != "aws_dlm_lifecycle_policy"_L1 && change.type != "aws_scheduler_schedule"_L1);
    });
    const auto *runtime =
        inputs.emitted.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, inputs.root.runtime);
    if (users.isEmpty() || !runtime || inputs.tree.target == Target::Sandbox)
        return {};
    const QString role = aws::serviceRoleName(inputs.emitted.settings, *runtime,
                                              inputs.root.lifecycle == "storage"_L1 ? aws::backupsPurpose
                                                                                    : aws::schedulesPurpose);
    const auto changed = std::ranges::find_if(std::as_const(users), [](const gate::ResourceChange &change) {
        return change.creates() || change.action == gate::PlanAction::Update;
    });
    if (promisedRoles.contains(role)) {
        needsPromisedRole |= changed != users.cend();
        return {};
    }
    const Result<bool> exists =
        cloud::clientOf(*runtime, inputs.environment).and_then([&](const cloud::AwsClient &client) {
            return cloud::roleExists(client, role);
        });
    if (!exists)
        inputs.session.note(
            Notice::RoleUnchecked,
            tr("Whether the role %1 exists was not checked: %2").arg(role, exists.error().message));
    if (exists.value_or(true))
        return {};
    const Advice advice{tr("Backups or schedules need the role %1, which does not exist yet.").arg(role),
                        {Remedies::prepareAccount()}};
    if (changed != users.cend())
        return {gate::advisedBlock(u"missing-role"_s, advice, {}, changed->address)};
    inputs.session.warn(Notice::RoleMissing, offering(advice),
                        {.arguments = {{u"role"_s, role}}, .advice = {{}, {Remedies::prepareAccount()}}});
    return {};
}

} // namespace csis::runs
