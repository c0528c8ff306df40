// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/revocationdelivery.h"

#include "core/aws/reconciler.h"
#include "core/operations/liveupdate.h"
#include "core/operations/verification.h"
#include "workers/cloud/accountparameters.h"
#include "workers/cloud/instancecommand.h"
#include "workers/cloud/powerchange.h"
#include "workers/cloud/resourceactions.h"
#include "workers/instances/instanceupdater.h"
#include "workers/runs/say.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> publishWithout(const cloud::AccountParameters &parameters, const aws::Grants &grants)
{
    QStringList parts;
    for (const Result<QString> &part : parameters.read()) {
        if (!part)
            return std::unexpected(part.error());
        parts.append(*part);
    }
    const std::optional<QString> published = aws::joinedParts(parts);
    if (!published)
        return failure(u"live.failed"_s, tr("its published declaration is incomplete"));
    const QStringList reduced = aws::publishedParts(aws::withoutGrants(*published, grants));
    return reduced == parts ? Result<void>() : parameters.write(reduced);
}

RevocationResult readRevocationReport(const live::Invocation &answer, const aws::Grants &grants)
{
    using enum RevocationResult::State;
    if (operations::isSimulated(answer.out))
        return {Simulated};
    const QJsonObject report = operations::reportIn(answer.out);
    if (!report["installed"_L1].toBool() || report["accounts"_L1].toString().isEmpty())
        return {Failed, tr("it gave no report (%1)")
                            .arg(QString(answer.status + u' ' + answer.err.right(500)).simplified())};
    const auto isConcerned = [&](const QJsonValue &user) {
        return std::ranges::contains(grants, user.toString(), &meta::Grant::user);
    };
    for (const QJsonValue problem : report["problems"_L1].toArray()) {
        if (problem["kind"_L1] == "declaration"_L1 ||
            (problem["kind"_L1] == "user"_L1 && isConcerned(problem["name"_L1])))
            return {Failed, problem["message"_L1].toString().simplified()};
    }
    // A report describes only its first problems.
    for (const QJsonValue user : report["failed_users"_L1].toArray()) {
        if (isConcerned(user))
            return {Failed, tr("the account of %1 could not be changed").arg(user.toString())};
    }
    return {Confirmed};
}

RevocationResult revokeInside(const cloud::AwsClient &client, const lifecycle::AccessLoss &loss,
                              bool awaitsAgent)
{
    constexpr int commandSeconds = 120;
    QJsonArray grants;
    for (const meta::Grant &grant : loss.grants)
        grants.append(QJsonArray{grant.user, grant.what});
    const QJsonObject request{{u"action"_s, u"revoke"_s},
                              {u"grants"_s, grants},
                              {u"mounts"_s, QString()},
                              {u"awaits_launch"_s, loss.contents.report.time.isEmpty()}};
    const auto answer = cloud::runOnInstance(
        client, {.name = loss.instance,
                 .id = loss.contents.instance,
                 .script = std::bind_front(aws::reconcilerCommand, request),
                 .seconds = commandSeconds,
                 .comment = u"revoke on "_s + loss.instance,
                 .longestAgentWait = awaitsAgent ? std::nullopt : std::optional(std::chrono::seconds(0))});
    if (!answer && answer.error().code == cloud::agentIsStarting && !awaitsAgent)
        return {RevocationResult::State::Starting, answer.error().message};
    return answer ? readRevocationReport(*answer, loss.grants)
                  : RevocationResult{.problem = answer.error().message};
}

} // namespace

RevocationResult deliverRevocation(const cloud::AwsClient &client, const lifecycle::AccessLoss &loss,
                                   const QString &profile, bool awaitsAgent)
{
    using enum RevocationResult::State;
    const QString &id = loss.contents.instance;
    const Result<void> published = publishWithout({client, profile, id}, loss.grants);
    QString state;
    const auto isStopped = [&] {
        return cloud::describeInstances(client, cloud::ec2Filters({{u"instance-id"_s, id}}))
            .transform([&](const QList<live::Element> &found) {
                state = found.value(0)["instanceState"_L1]["name"_L1].text;
                return state.startsWith("stop"_L1);
            });
    };
    if (!cloud::staysStopped(client, isStopped))
        state = u"unknown"_s;
    if (state.isEmpty() || state == "terminated"_L1)
        return {Gone};
    if (!state.startsWith("stop"_L1))
        return revokeInside(client, loss, awaitsAgent);
    if (!loss.contents.fetchesAccounts)
        return {Failed, tr("it is stopped, and does not fetch its accounts at boot")};
    return published ? RevocationResult{AtNextStart} : RevocationResult{Failed, published.error().message};
}

} // namespace csis::runs
