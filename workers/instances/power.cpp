// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/power.h"

#include "core/base/remedies.h"
#include "core/live/refusals.h"
#include "workers/instances/instancefinder.h"
#include "workers/process/hints.h"
#include "workers/runs/say.h"
#include <QDeadlineTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> stop(const FoundInstance &found, const cloud::Progress &progress)
{
    return cloud::stopInstance(found.access.client, found.machine.id, progress)
        .and_then([&](bool isStopped) -> Result<void> {
            if (isStopped)
                return {};
            return failure(u"instance.terminated"_s,
                           tr("instance %1 was terminated in the meantime").arg(found.machine.id));
        });
}

Result<void> start(const FoundInstance &found, const cloud::Progress &progress)
{
    return cloud::startInstance(found.access.client, found.machine.id, progress)
        .transform_error([&found](Error error) {
            if (const QString advice =
                    live::adviceAfter(error.message, found.access.instance->name, process::hints());
                !advice.isEmpty()) {
                error.advice = live::remediesAfter(error.message, found.access.instance->name);
                error.advice.sentence.prepend(error.message + u'\n');
                error.message += u'\n' + advice;
            }
            return error;
        });
}

Result<void> reboot(const FoundInstance &found, const cloud::Progress &)
{
    return cloud::rebootInstance(found.access.client, found.machine.id);
}

/// What differs between the actions.
struct PowerChange
{
    QString command;
    QString goal; ///< the state in which there is nothing to do
    QString done;
    QString planned;
    Result<void> (*perform)(const FoundInstance &, const cloud::Progress &);
};

PowerChange changeFor(PowerRequest::Action action)
{
    if (action == PowerRequest::Action::Start)
        return {u"start"_s, u"running"_s, tr("Instance %1 is running."), tr("Would start instance %1."),
                start};
    if (action == PowerRequest::Action::Stop)
        return {u"stop"_s, u"stopped"_s, tr("Instance %1 is stopped. AWS still bills for its volumes."),
                tr("Would stop instance %1."), stop};
    return {u"reboot"_s,
            {},
            tr("Requested a reboot of instance %1. `console-log` shows its progress."),
            tr("Would reboot instance %1."),
            reboot};
}

QString labelOf(const FoundInstance &found)
{
    return u"'%1' (%2)"_s.arg(found.access.instance->name, found.machine.id);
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

} // namespace

CommandAnswer changePower(const DeployedProject &project, const PowerRequest &request)
{
    const auto [command, goal, done, planned, perform] = changeFor(request.action);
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
                            process::mention(Remedies::start(found->access.instance->name))),
                   {tr("%1 is not running, so it cannot restart.").arg(name),
                    {Remedies::start(found->access.instance->name)}});
        else if (found->machine.state == goal)
            answer.out.append(done.arg(labelOf(*found)));
        else if (request.dryRun)
            answer.out.append(planned.arg(labelOf(*found)));
        else
            changing.append(*found);
    }
    if (request.action != PowerRequest::Action::Start && !changing.isEmpty() &&
        !request.approves(question(request.action, changing))) {
        answer.err.append(tr("Not approved; nothing was changed. Use --yes to skip the prompt."));
        changing.clear();
    }
    const QDeadlineTimer deadline(request.wait);
    for (const FoundInstance &found : std::as_const(changing)) {
        Result<void> changed = perform(found, request.progress);
        for (int seconds = 2; !changed && changed.error().code.endsWith("InsufficientInstanceCapacity"_L1) &&
                              !deadline.hasExpired();
             seconds = std::min(2 * seconds, 60)) {
            request.progress(tr("Waiting until AWS has capacity for instance %1.").arg(labelOf(found)));
            if (!found.access.client.pause(std::chrono::seconds(seconds)))
                break;
            changed = perform(found, request.progress);
        }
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
