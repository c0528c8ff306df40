// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/power.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/base/remedies.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/live/refusals.h"
#include "core/meta/applied.h"
#include "core/review/pendingchanges.h"
#include "workers/files/system.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/snapshots.h"
#include "workers/instances/statequery.h"
#include "workers/process/hints.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include <QDeadlineTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// An instance whose entry was removed exists, and is billed, until the next apply.
QStringList declaredAndLaunched(const LoadedTree &tree)
{
    QStringList names;
    for (const model::Instance &instance : tree.configuration->instances)
        names.append(instance.name);
    for (const auto &[name, launch] : tree.meta.launchParams.asKeyValueRange()) {
        if (launch.launched)
            names.append(name);
    }
    names += meta::Resources(tree.meta).unfinished();
    names.removeDuplicates();
    return names;
}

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

// Without the console, the reason is only less exact.
operations::StopReason stopReasonOf(const FoundInstance &found, const meta::ResourceRecord &record)
{
    const auto reason = operations::StopReason::of(found.machine);
    if (reason.kind == "request"_L1 && record.unconfirmed.contains("machine_type"_L1))
        return {u"failed-change"_s};
    if (reason.kind != "shutdown"_L1)
        return reason;
    return operations::StopReason::of(
        found.machine, cloud::consoleOutputOf(found.access.client, found.machine.id).value_or(QString()));
}

// Its entry was removed here, or is in a commit that this checkout lacks.
Result<operations::InstanceStatus> undeclaredStatus(const LoadedTree &tree, const model::ItemRef &item)
{
    const QString id = aws::resourceId(tree.meta, item);
    const model::Builder *builder =
        tree.configuration->builder(config::BuilderClass::Instance, lifecycle::recordedRoot(tree.meta, item));
    if (!builder)
        return failure(u"machine.unknown"_s,
                       tr("status: instance '%1' and its builder are not declared").arg(item.name));
    return clientOfBuilder(tree, *builder)
        .and_then([](const cloud::AwsClient &client) { return client.machinesNamed({}); })
        .transform([&](const QList<live::Machine> &machines) {
            const auto found = std::ranges::find(machines, id, &live::Machine::id);
            const live::Machine machine =
                found != machines.end() && found->stands() ? *found : live::Machine{.state = u"missing"_s};
            return operations::InstanceStatus{item.name,  machine.state,
                                              machine.id, tree.meta.launchParams.value(item.name).hostname,
                                              {},         machine.settings.value(u"address"_s)};
        });
}

void addUnrecorded(operations::StatusReport &report, const LoadedTree &tree)
{
    const auto found = askUnrecorded(tree);
    // A project that was never applied needs no sign-in for its status.
    if (!found && report.problems.isEmpty() && !meta::appliedRoots(tree.meta).isEmpty())
        report.warnings.append(tr("It is unknown whether more is billed: %1").arg(found.error().message));
    for (const operations::Untracked &one : found.value_or(QList<operations::Untracked>()))
        report.unrecorded.append({one.id, one.item.kind == aws::instancesKind ? u"instance"_s : u"volume"_s,
                                  one.item.name, operations::describeUnrecorded(*tree.configuration, one)});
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

operations::StatusReport instanceStatus(const LoadedTree &tree, const QStringList &names)
{
    InstanceFinder finder(u"status"_s, tree, SessionUse::None);
    review::Observations observed{.expectsAccount = tree.target == Target::Cloud};
    operations::StatusReport report;
    for (const QString &name : names.isEmpty() ? declaredAndLaunched(tree) : names) {
        if (const model::ItemRef item{aws::instancesKind, name};
            !tree.configuration->instance(name) && lifecycle::isDeployed(tree.meta, item)) {
            const Result<operations::InstanceStatus> status = undeclaredStatus(tree, item);
            report.instances.append(status.value_or(operations::InstanceStatus{name, u"unknown"_s}));
            if (!status)
                report.problems.append(status.error().message);
            continue;
        }
        const Result<FoundInstance> found = finder.find(name);
        if (found) {
            const QString &declared = found->access.instance->name;
            report.instances.append({declared,
                                     found->machine.state,
                                     found->machine.id,
                                     tree.meta.launchParams.value(declared).hostname,
                                     {},
                                     found->machine.settings.value(u"address"_s)});
            const meta::InstanceContents contents =
                meta::Resources(tree.meta).find(u"instances"_s, declared).contents;
            meta::InstanceReport &shown = report.instances.last().report;
            if (contents.instance == found->machine.id)
                shown = contents.report;
            observed.isStopped.insert(declared, found->machine.state.startsWith("stop"_L1));
            report.instances.last().stopReason =
                stopReasonOf(*found, meta::Resources(tree.meta).find(u"instances"_s, declared));
        } else if (found.error().id == "machine.not-launched"_L1) {
            report.instances.append({name, u"not-launched"_s, {}, {}, {}, {}});
        } else {
            report.instances.append({name,
                                     found.error().id == "machine.absent"_L1 ? u"missing"_s : u"unknown"_s,
                                     {},
                                     {},
                                     {},
                                     {}});
            report.problems.append(found.error().message);
        }
    }
    report.problems.removeDuplicates();
    if (names.isEmpty())
        addUnrecorded(report, tree);
    const review::PendingChanges pending =
        review::pendingChanges(*configurationForTarget(tree), tree.meta, observed);
    for (operations::InstanceStatus &instance : report.instances) {
        if (const review::Pending *item = pending.find({u"instances"_s, instance.name});
            item && !instance.id.isEmpty())
            instance.pending = item->inside.changes;
        instance.report.confirmed &= instance.pending.isEmpty();
    }
    const auto isAsked = [&](const model::ItemRef &item) {
        return names.isEmpty() || (item.kind == "instances"_L1 && observed.isStopped.contains(item.name));
    };
    for (const events::PendingItem &item : pending.items) {
        if (isAsked(item.ref()))
            report.changes.items.append(item);
    }
    for (const model::ItemRef &item : pending.unknown) {
        if (isAsked(item))
            report.changes.unchecked.append(item.name);
    }
    return report;
}

CommandAnswer changePower(const PowerRequest &request)
{
    const auto [command, goal, done, planned, perform] = changeFor(request.action);
    const Result<LoadedTree> tree = loadTree(request.tree, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    InstanceFinder finder(command, *tree, SessionUse::None);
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
