// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/power.h"

#include "core/base/remedies.h"
#include "core/live/refusals.h"
#include "core/overview/overviewtext.h"
#include "workers/cloud/powerchange.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/livereports.h"
#include "workers/runs/say.h"

#include <algorithm>
#include <ranges>
#include <vector>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Error withAdvice(Error error, const QString &instance)
{
    if (const Advice advice = live::adviceAfter(error.message, instance); !advice.isEmpty()) {
        error.advice = {{}, advice.remedies};
        error.message += u'\n' + offering(advice);
    }
    return error;
}

/// What differs between the actions.
struct PowerWords
{
    QString command;
    QString goal; ///< the state in which it ends
    QString done;
    QString planned;
};

PowerWords wordsFor(PowerRequest::Action action)
{
    if (action == PowerRequest::Action::Start)
        return {u"start"_s, u"running"_s, tr("Instance %1 is running."), tr("Would start instance %1.")};
    if (action == PowerRequest::Action::Stop)
        return {u"stop"_s, u"stopped"_s, tr("Instance %1 is stopped. AWS still bills for its volumes."),
                tr("Would stop instance %1.")};
    return {u"reboot"_s,
            {},
            tr("Requested a reboot of instance %1. `console-log` shows its progress."),
            tr("Would reboot instance %1.")};
}

QString labelOf(const FoundInstance &found)
{
    return u"'%1' (%2)"_s.arg(found.access.instance->name, found.machine.id);
}

// One line for each instance.
QString loginLines(const DeployedProject &project, const QList<FoundInstance> &instances)
{
    LiveReports reports(project);
    QList<operations::InstanceStatus> answers;
    for (const FoundInstance &found : instances) {
        answers.append({.name = found.access.instance->name, .id = found.machine.id});
        if (found.machine.state == "running"_L1)
            reports.prepare(found);
    }
    reports.askAndAddTo(answers);
    QString lines;
    for (const operations::InstanceStatus &answer : std::as_const(answers)) {
        overview::DeployedRow row;
        row.item.name = answer.name;
        row.report = answer.report;
        row.loggedIn = answer.logins;
        row.loginsProblem = answer.loginsProblem;
        lines += overview::OverviewText::logins(row, QDateTime::currentDateTimeUtc()) + u'\n';
    }
    return lines;
}

QString question(PowerRequest::Action action, const QList<FoundInstance> &instances)
{
    QStringList labels;
    for (const FoundInstance &found : instances)
        labels.append(labelOf(found));
    if (action == PowerRequest::Action::Reboot)
        return tr("Reboot %1? This ends every session and program. All disks are kept.")
            .arg(labels.join(u", "_s));
    return (labels.size() == 1
                ? tr("Stop instance %1? This ends every session and program on it, and erases "
                     "instance store disks. EBS volumes are kept.")
                : tr("Stop instances %1? This ends every session and program on them, and erases "
                     "instance store disks. EBS volumes are kept."))
        .arg(labels.join(u", "_s));
}

// The results are in the order of the instances.
QList<Result<void>> perform(const PowerRequest &request, const QList<FoundInstance> &instances)
{
    using Goal = cloud::PowerChange::Goal;
    const bool starts = request.action == PowerRequest::Action::Start;
    QList<Result<void>> results;
    std::vector<cloud::PowerChange> changes;
    for (const FoundInstance &found : instances) {
        if (request.action == PowerRequest::Action::Reboot) {
            results.append(cloud::rebootInstance(found.access.client, found.machine.id));
            continue;
        }
        const QString waiting = tr("Waiting until AWS has capacity for instance %1.").arg(labelOf(found));
        changes.emplace_back(found.access.client, found.machine.id, starts ? Goal::Running : Goal::Stopped,
                             request.progress, request.wait,
                             [&request, waiting] { request.progress(waiting); });
    }
    cloud::PowerChange::completeAll(changes);
    for (const cloud::PowerChange &change : changes) {
        const QString &name = instances[results.size()].access.instance->name;
        results.append(change.result().transform_error(
            [&](const Error &error) { return starts ? withAdvice(error, name) : error; }));
    }
    return results;
}

} // namespace

CommandAnswer changePower(const DeployedProject &project, const PowerRequest &request)
{
    const auto [command, goal, done, planned] = wordsFor(request.action);
    if (const auto failed = project.failure())
        return *failed;
    InstanceFinder finder(command, project, SessionUse::None);
    CommandAnswer answer;
    const auto refuse = [&answer](const QString &line, const Advice &advice) {
        if (answer.err.contains(line))
            return;
        answer.err.append(line);
        answer.advice.sentence = QString(answer.advice.sentence + u'\n' + advice.sentenceOr(line)).trimmed();
        answer.advice.remedies += advice.remedies;
    };
    QList<FoundInstance> changing;
    QSet<QString> seen; // a name and an alias can mean the same instance
    for (const QString &name : request.instances) {
        const Result<FoundInstance> found = finder.find(name);
        if (!found) {
            refuse(found.error().message, adviceOf(found.error()));
            continue;
        }
        if (seen.contains(found->machine.id))
            continue;
        seen.insert(found->machine.id);
        if (request.action == PowerRequest::Action::Reboot && found->machine.state != "running"_L1)
            refuse(tr("Instance %1 is %2, so it cannot reboot. Use `%3`.")
                       .arg(labelOf(*found), found->machine.state,
                            mention(Remedies::start(found->access.instance->name))),
                   {{}, {Remedies::start(found->access.instance->name)}});
        else if (request.dryRun)
            answer.out.append((found->machine.state == goal ? done : planned).arg(labelOf(*found)));
        else
            changing.append(*found);
    }
    // If one that is listed as stopped has in fact just started, it has no session to end yet.
    const auto needsApproval = [&goal](const FoundInstance &found) { return found.machine.state != goal; };
    QList<FoundInstance> disturbed;
    std::ranges::copy_if(changing, std::back_inserter(disturbed), needsApproval);
    if (request.action != PowerRequest::Action::Start && !disturbed.isEmpty() && !request.isApproved &&
        !request.approves(loginLines(project, disturbed) + question(request.action, disturbed))) {
        answer.err.append(tr("Not approved; nothing was changed. Use --yes to skip the prompt."));
        changing.clear();
    }
    const QList<Result<void>> results = perform(request, changing);
    for (const auto &[found, changed] : std::views::zip(std::as_const(changing), results)) {
        const QString prefix = request.instances.size() == 1 ? command : command + u' ' + labelOf(found);
        if (changed)
            answer.out.append(done.arg(labelOf(found)));
        else
            refuse(prefix + u": "_s + changed.error().message, adviceOf(changed.error()));
    }
    answer.exit = answer.err.isEmpty() ? 0 : 1;
    return answer;
}

} // namespace csis::runs
