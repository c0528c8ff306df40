// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/livereports.h"

#include "core/aws/instanceviews.h"
#include "core/base/remedies.h"
#include "core/lifecycle/instanceupdates.h"
#include "workers/cloud/instancecommand.h"
#include "workers/runs/say.h"

#include <QThreadPool>

using namespace Qt::StringLiterals;

namespace csis::runs {

using operations::LiveUpdate;

void LiveReports::prepare(const FoundInstance &found)
{
    m_questions.push_back({found, requestFor(found)});
}

Result<LiveUpdate> LiveReports::requestFor(const FoundInstance &found) const
{
    const LoadedTree &tree = m_project.tree();
    const config::Configuration &configuration = *tree.configuration;
    const model::Instance *instance = configuration.instance(found.access.instance->name);
    if (!instance)
        return failure(u"machine.unknown"_s, tr("its entry is missing, or the configuration has an error"));
    if (found.access.runtime->sessionMechanism.isEmpty())
        return failure(u"machine.session"_s, tr("its runtime does not use Systems Manager"));
    const QString &id = found.machine.id;
    return LiveUpdate(
        LiveUpdate::Action::Report, configuration, tree.meta,
        aws::viewOf({.configuration = configuration, .meta = tree.meta}, *instance, *found.access.runtime),
        lifecycle::InstanceUpdates(configuration, tree.meta)
            .known(instance->name, id)
            .value_or(meta::InstanceContents{.instance = id}));
}

Result<LiveUpdate::Outcome> LiveReports::ask(const FoundInstance &found, const LiveUpdate &request)
{
    constexpr int secondsToAnswer = 30;
    const QString &name = found.access.instance->name;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto script = [&](const QDateTime &deadline) { return request.script(now, deadline); };
    return cloud::runOnInstance(found.access.client, {name,
                                                      found.machine.id,
                                                      script,
                                                      secondsToAnswer,
                                                      u"status "_s + name,
                                                      {},
                                                      std::chrono::seconds(0)})
        .and_then([&](const live::Invocation &invocation) -> Result<LiveUpdate::Outcome> {
            LiveUpdate::Outcome outcome = request.outcome(invocation.out, now);
            if (outcome.logins)
                return outcome;
            return failure(u"machine.unreachable"_s,
                           outcome.hasReport ? tr("the instance is simulated")
                                             : outcome.awaited.value(
                                                   0, tr("it sent no report (%1)").arg(invocation.status)));
        });
}

void LiveReports::askAndAddTo(QList<operations::InstanceStatus> &instances)
{
    constexpr int parallelQuestions = 8;
    QThreadPool pool;
    pool.setMaxThreadCount(parallelQuestions);
    for (Question &question : m_questions)
        pool.start([&question] {
            question.answer =
                question.request.and_then(std::bind_front(&LiveReports::ask, std::cref(question.instance)));
        });
    pool.waitForDone();
    for (const auto &[found, request, answer] : m_questions) {
        for (operations::InstanceStatus &status : instances) {
            if (status.id != found.machine.id)
                continue;
            if (answer) {
                status.report = answer->contents.report;
                status.logins = answer->logins;
                status.people = answer->people;
            } else {
                status.loginsProblem = adviceOf(answer.error()).sentenceOr(answer.error().message);
            }
        }
    }
}

} // namespace csis::runs
