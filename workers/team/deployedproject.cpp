// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/deployedproject.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/meta/applied.h"
#include "core/model/singlefile.h"
#include "workers/cloud/awsconnection.h"
#include "workers/files/backendcache.h"
#include "workers/files/system.h"
#include "workers/process/hints.h"
#include "workers/project/projectcopy.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include "workers/team/metastatesync.h"
#include "workers/team/sharedbackend.h"

#include <thread>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Reading a backend needs an initialized working directory, and a run may be using the project's own.
Result<MetaStateUpdate> readInCopy(const LoadedTree &tree, const TreeOptions &options,
                                   DeployedProject::Scope scope)
{
    constexpr std::chrono::seconds patience{60}; // without a network, OpenTofu tries for minutes
    const Result<ProjectCopy> copy = ProjectCopy::create(*tree.configuration);
    if (!copy)
        return std::unexpected(copy.error());
    const Clock::Instant now = files::SystemClock().now();
    const Result<LoadedTree> copied =
        loadWithAccountId({copy->root(), options.overlays, options.undeclare, options.target}, now);
    const auto target = copied.and_then(
        [&](const LoadedTree &one) { return prepareTarget(copy->root(), options.target, one, false); });
    if (!target)
        return std::unexpected(target.error());
    if (hasBackendErrors(*copied))
        return failure(u"backend.invalid"_s, tr("The backend settings have errors. Run `%1` to see them.")
                                                 .arg(process::mention(Remedies::validate())));

    auto backends = SharedBackend::ofProject(*copied, {target->environment, {}, 0});
    backends.removeIf([scope](const auto &one) {
        return scope == DeployedProject::Scope::Instances && one->root().lifecycle == "storage"_L1;
    });
    std::stop_source deadline;
    const std::jthread timer([&](const std::stop_token &isDone) {
        if (cloud::waitFor(patience, isDone))
            deadline.request_stop();
    });
    MetaStateUpdate update(backends, GitHistory({options.root, deadline.get_token()}));
    update.compute(*copied, runId(now), MetaStateUpdate::Purpose::Read);
    return update;
}

QString ageOf(const meta::MetaState &meta, const std::optional<files::BackendCache> &cache)
{
    if (cache)
        return tr("This is what was deployed on %1, when the backend was last read.")
            .arg(cache->read.toLocalTime().toString(u"yyyy-MM-dd HH:mm"));
    QString run;
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta))
        run = std::max(run, root.run);
    const QDateTime applied = QDateTime::fromString(run.left(16), u"yyyy_MM_dd't'HH_mm");
    return applied.isValid()
               ? tr("This is what was deployed on %1, by the last apply that this checkout knows.")
                     .arg(applied.toString(u"yyyy-MM-dd HH:mm"))
               : tr("This checkout knows of no apply, but another may have made one.");
}

} // namespace

DeployedProject DeployedProject::read(const TreeOptions &options, Scope scope)
{
    DeployedProject project{options, {}, {}, {}};
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (!tree || !tree->loads || SharedBackend::ofProject(*tree, {}).isEmpty())
        return project;

    const Result<MetaStateUpdate> update = readInCopy(*tree, options, scope);
    files::BackendCache found{QDateTime::currentDateTimeUtc(), {}};
    if (update) {
        for (const auto &[name, bytes] : update->files().asKeyValueRange())
            found.files.insert(u"meta-state/"_s + name, bytes);
        project.missed = update->missed;
        project.hasUnseen = update->hasUnseen;
        // The first apply creates the bucket.
        if (!update->lacksBucket || !meta::appliedRoots(tree->meta).isEmpty())
            project.problems = update->problems;
    } else {
        project.problems = {
            tr("Cannot compare meta-state with the backends: %1").arg(update.error().message)};
    }
    if (!project.problems.isEmpty()) {
        const std::optional<files::BackendCache> cache = files::BackendCache::load(options.root, tree->texts);
        project.age = ageOf(tree->meta, cache);
        found = cache.value_or(found);
    } else if (scope == Scope::Everything && options.overlays.isEmpty() && options.undeclare.isEmpty()) {
        std::ignore = found.save(options.root, tree->texts); // without it, the knowledge is only older
    }
    project.options.edited.insert(found.files);
    for (QStringList *sentences : {&project.missed, &project.problems}) {
        for (QString &sentence : *sentences)
            sentence =
                tree->configuration->opened ? tree->configuration->opened->conceal(sentence) : sentence;
    }
    return project;
}

} // namespace csis::runs
