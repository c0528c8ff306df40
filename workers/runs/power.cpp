// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/power.h"

#include "core/lifecycle/instanceupdates.h"
#include "workers/files/system.h"
#include "workers/runs/instancefinder.h"
#include "workers/runs/say.h"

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
        if (launch.launched && !names.contains(name))
            names.append(name);
    }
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

} // namespace

StatusReport instanceStatus(const LoadedTree &tree, const QStringList &names)
{
    InstanceFinder finder(u"status"_s, tree, SessionUse::None);
    QMap<QString, QStringList> pending;
    for (const lifecycle::PendingUpdate &update :
         lifecycle::InstanceUpdates(*tree.configuration, tree.meta).pending())
        pending.insert(update.instance, update.changes);
    StatusReport report;
    for (const QString &name : names.isEmpty() ? declaredAndLaunched(tree) : names) {
        const Result<FoundInstance> found = finder.find(name);
        if (found) {
            const QString &declared = found->access.instance->name;
            report.instances.append({declared, found->machine.state, found->machine.id,
                                     tree.meta.launchParams.value(declared).hostname,
                                     pending.value(declared)});
        } else if (found.error().id == "machine.not-launched"_L1) {
            report.instances.append({name, u"not-launched"_s});
        } else {
            report.instances.append(
                {name, found.error().id == "machine.absent"_L1 ? u"missing"_s : u"unknown"_s});
            report.problems.append(found.error().message);
        }
    }
    report.problems.removeDuplicates();
    return report;
}

CommandAnswer changePower(const PowerRequest &request)
{
    const bool stops = request.action == PowerRequest::Action::Stop;
    const QString command = stops ? u"stop"_s : u"start"_s;
    const Result<LoadedTree> tree = loadTree(request.tree, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<FoundInstance> found =
        InstanceFinder(command, *tree, SessionUse::None).find(request.instance);
    if (!found)
        return refusal(found.error().message);
    const QString &id = found->machine.id;
    const QString which = u"'%1' (%2)"_s.arg(found->access.instance->name, id);
    const QString done = (stops ? tr("Instance %1 is stopped. AWS still bills for its volumes.")
                                : tr("Instance %1 is running."))
                             .arg(which);
    if (found->machine.state == (stops ? "stopped"_L1 : "running"_L1))
        return {0, {done}, {}};
    if (request.dryRun)
        return {0, {(stops ? tr("Would stop instance %1.") : tr("Would start instance %1.")).arg(which)}, {}};
    if (stops &&
        !request.approves(tr("Stop instance %1? This ends every session and program on it, and erases "
                             "instance store disks. EBS volumes are kept.")
                              .arg(which)))
        return refusal(tr("Not approved; nothing was changed. Use --yes to skip the prompt."));
    const Result<void> changed = stops ? stop(*found, request.progress)
                                       : cloud::startInstance(found->access.client, id, request.progress);
    return changed ? CommandAnswer{0, {done}, {}} : refusal(command + u": "_s + changed.error().message);
}

} // namespace csis::runs
