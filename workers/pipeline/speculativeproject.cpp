// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/speculativeproject.h"

#include "core/base/remedies.h"
#include "core/base/text.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/runs/steps.h"
#include "workers/runs/target.h"
#include "workers/sandbox/sandbox.h"
#include "workers/tools/providers.h"

#include <QDir>
#include <QDirIterator>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// A root module without a backend has its state in its working copy.
QStringList statesInWorkingCopies(const QDir &project, Target target)
{
    QStringList states;
    QDirIterator files(project.filePath(targetPath(target, u"_private"_s)), {u"terraform.tfstate"_s},
                       QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext())
        states.append(project.relativeFilePath(files.next()));
    return states;
}

} // namespace

SpeculativeProject::~SpeculativeProject()
{
    constexpr int timeoutMs = 1000;
    process::reapAll(timeoutMs); // so that nothing writes to the copy after its removal
    if (m_initCache)
        m_initCache->save();
}

Result<LoadedTree> SpeculativeProject::open(RunRequest &request, const LoadedTree &original,
                                            Clock::Instant started, const std::stop_token &stop)
{
    const QString generated = QDir::cleanPath(configurationForTarget(original)->settings.generationDirectory);
    if (generated.startsWith(u'/') || generated == "."_L1 || generated.section(u'/', 0, 0) == ".."_L1)
        return failure(u"copy.outside"_s,
                       tr("A speculative plan needs a `generation_directory` inside the project. "
                          "Change that setting, or run `%1`.")
                           .arg(mention(Remedies::plan())));
    Result<ProjectCopy> made = ProjectCopy::create(*original.configuration);
    if (!made)
        return std::unexpected(made.error());
    const QString copy = m_copy.emplace(std::move(*made)).root();

    const bool isSandbox = request.target == Target::Sandbox;
    const QDir project(request.root);
    QStringList paths = QStringList{generated} + statesInWorkingCopies(project, request.target);
    if (isSandbox)
        paths.append(targetPath(request.target, u"state"_s));
    for (const QString &path : std::as_const(paths)) {
        // A real plan replaces the drift report, so an old one must not fail this plan.
        const QStringList skipped{u".terraform"_s, u"state-report.json"_s};
        if (const Result<void> copied = copyEntry(project.filePath(path), copy + u'/' + path, skipped);
            !copied)
            return std::unexpected(copied.error());
    }
    m_initCache.emplace(original, copy).restore();

    if (isSandbox && original.loads) {
        const Result<void> lent = makePrivateFolder(request.root).and_then([&](const QString &) {
            return process::aside([&] {
                return sandbox::Sandbox(request.root)
                    .lendTo(sandbox::Sandbox(copy), *original.configuration, original.meta, stop);
            });
        });
        if (!lent)
            return std::unexpected(lent.error());
    }
    request.original = std::exchange(request.root, copy);
    request.stateQuery = false;
    return loadTree({request.root, request.overlays, request.undeclare, request.target}, started);
}

Result<void> isolateStep(PlannedStep &step, const lifecycle::Root &root, const QString &copy)
{
    const bool isTool = step.process.program == root.tool; // a stateless plan has a state of its own
    if (isTool && step.kind == events::StepKind::Init)
        step.process.arguments.append(u"-lock=false"_s);
    if (isTool && step.kind == events::StepKind::Plan) {
        // An interrupted plan saves the state that it read, which without the lock could undo an apply.
        // -state-out diverts that for a local backend, whoever sends the signal.
        step.process.arguments += {u"-lock=false"_s, u"-state-out=interrupted.tfstate"_s};
        step.isKilledOnStop = true;
    }

    // `init` locks the provider cache, and can replace a provider that a real run is executing.
    QProcessEnvironment &environment = step.process.environment;
    const QString cache = speculativeCacheFolder();
    environment.insert(u"TF_PLUGIN_CACHE_DIR"_s, cache + u"/plugin-cache"_s);
    QDir(cache).mkpath(u"plugin-cache"_s);
    // The cache links to the providers of a mirror, so the way to them must outlast the copy.
    if (!environment.value(u"TF_CLI_CONFIG_FILE"_s).startsWith(copy + u'/'))
        return {};
    const QString mirror = QDir(environment.value(u"CSIS_PROVIDER_MIRROR"_s)).absolutePath();
    return tools::prepareProviders(mirror, cache + u"/mirror-"_s + sha256Hex(mirror.toUtf8()))
        .transform([&](const QString &file) { environment.insert(u"TF_CLI_CONFIG_FILE"_s, file); });
}

} // namespace csis::runs
