// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/bootstrap.h"

#include "core/lifecycle/projectchanges.h"
#include "workers/files/system.h"
#include "workers/pipeline/projectrun.h"
#include "workers/runs/say.h"
#include "workers/tools/variables.h"

#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace csis::runs {

CommandAnswer runBootstrap(const TreeOptions &options, RunRequest request, const Channels &channels,
                           std::function<void()> &stop)
{
    if (options.target == Target::Sandbox)
        return refusal(
            tr("bootstrap: the sandbox already provides what the project needs; use --target cloud"));
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment());
        !usable)
        return refusal(u"bootstrap: "_s + usable.error().message);
    const Clock::Instant started = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(options, started);
    if (const auto failed = loadFailure(tree))
        return *failed;

    const config::Configuration &configuration = *tree->configuration;
    const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
        request.onlyRuntime.isEmpty()
            ? configuration.defaultBuilder(config::BuilderClass::Runtime)
            : configuration.builder(config::BuilderClass::Runtime, request.onlyRuntime));
    if (!runtime || !runtime->networking)
        return refusal(tr("bootstrap: select an AWS runtime that has `networking` with --runtime"));
    if (const auto changes = lifecycle::projectChanges(configuration, tree->meta); !changes.isEmpty())
        return refusal(changes.first().block.message);

    request.root = options.root;
    request.overlays = options.overlays;
    request.undeclare = options.undeclare;
    request.onlyRuntime = runtime->name;
    request.isReadOnly = !request.applies();
    request.redeploy = true; // that needs the account first
    ProjectRun run(request, *tree, started, channels);
    stop = [&run] { run.stop(); };
    const auto forget = qScopeGuard([&stop] { stop = {}; });
    const int exit = run.run();
    if (exit == 0)
        return {0, {run.conclusion()}, {}};
    CommandAnswer answer{exit, {}, {run.conclusion()}};
    if (request.bootstrap && request.bootstrap->isShutdown && !run.folder().isEmpty())
        answer.err.append(tr("Logs: %1").arg(run.folder()));
    return answer;
}

} // namespace csis::runs
