// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/namesakes.h"

#include "core/aws/accountsettings.h"
#include "core/aws/projecttag.h"
#include "core/lifecycle/projectuuid.h"
#include "workers/cloud/rolepolicies.h"
#include "workers/process/aside.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QUuid>

#include <future>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// The tags of the roles that some project has created. The survey reports a role that cannot be read.
QMap<QString, live::AwsTags> createdRoles(const Checkout &checkout, const model::AwsRuntime &runtime)
{
    const Result<cloud::AwsClient> client = checkout.clientOf(runtime);
    const aws::BootstrapInputs needs = aws::bootstrapNeeds(checkout.emitted(), runtime);
    std::map<QString, std::future<Result<cloud::Role>>> answers;
    for (const QString &name :
         client ? needs.instanceProfiles.keys() + needs.serviceRoles.keys() : QStringList())
        answers.emplace(name, std::async(std::launch::async, cloud::findRole, std::cref(*client), name));
    QMap<QString, live::AwsTags> roles;
    for (auto &[name, answer] : answers) {
        if (const live::AwsTags tags = answer.get().value_or(cloud::Role()).tags;
            tags.contains(aws::bootstrapTag))
            roles.insert(name, tags);
    }
    return roles;
}

// A record of the account lists the roles. Without one, an apply or the state that `bootstrap` has left does.
bool hasUsed(const Checkout &checkout, const QString &runtime, const QString &role)
{
    const meta::PreparedAccount recorded = aws::recordedAccount(checkout.emitted(), checkout.meta(), runtime);
    if (!recorded.isEmpty())
        return std::ranges::any_of(recorded.settings, [&](const QString &names) {
            return entriesOfListValue(names).contains(role);
        });
    return !lifecycle::deployedItems(checkout.meta()).isEmpty() ||
           !meta::appliedRoots(checkout.meta()).isEmpty() ||
           contentsOf(checkout.path(u"_bootstrap/%1/terraform.tfstate"_s.arg(runtime)))
               .contains('"' + role.toUtf8() + '"');
}

} // namespace

StageResult checkNamesakes(Checkout &checkout, Observation &seen)
{
    QString uuid = lifecycle::projectUuid(checkout.emitted(), checkout.meta());
    for (const model::AwsRuntime *runtime : aws::accountRuntimes(checkout.emitted())) {
        if (seen.accounts.value(runtime->name).isEmpty() || checkout.request.isSpeculative())
            continue;
        const auto roles = process::aside([&] { return createdRoles(checkout, *runtime); });
        for (const auto &[role, tags] : roles.asKeyValueRange()) {
            // The owner of a role with another ID does not matter to a project that has used it before.
            const QString owner =
                aws::isOwn(checkout.emitted().settings, tags) ? tags.value(aws::uuidTag) : QString();
            const bool mayAdopt = owner.isEmpty() || uuid.isEmpty();
            if (mayAdopt && seen.adopted.removeAll(role) > 0) {
                uuid = uuid.isEmpty() ? owner : uuid;
                continue;
            }
            if (owner.isEmpty() ? hasUsed(checkout, runtime->name, role) ||
                                      (!uuid.isEmpty() && tags.value(aws::uuidTag) == uuid)
                                : owner == uuid)
                continue;
            const Remedy adopt = Remedy::runAgain(tr("Use that role anyway"), {u"--adopt"_s, role});
            return checkout.session.block(lifecycle::namesakeBlock(
                checkout.session.conceal(tr("The role %1 belongs to another project, which is called %2.")
                                             .arg(role, tags.value(aws::projectTag))),
                mayAdopt && !checkout.request.isShutdown ? QList{adopt} : QList<Remedy>()));
        }
    }
    if (uuid.isEmpty()) {
        const QString reviewed = checkout.request.approved.value_or(gate::ReviewedPlans()).uuid;
        uuid = reviewed.isEmpty() ? QUuid::createUuid().toString(QUuid::WithoutBraces) : reviewed;
        seen.newUuid = uuid;
    }
    checkout.amend([&](config::Configuration &configuration) { configuration.settings.uuid = uuid; });
    return StageResult::Done;
}

} // namespace csis::runs
