// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/privatestates.h"

#include "core/aws/addresses.h"
#include "core/lifecycle/statemove.h"
#include "core/meta/applied.h"
#include "core/terraform/backendstateless.h"
#include "workers/process/aside.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/team/sharedbackend.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Returns the state that the backend has afterward.
Result<lifecycle::RootState> copyToBackend(const RunContext &run, const lifecycle::Root &root,
                                           const QByteArray &bytes, const lifecycle::RootState &local)
{
    const model::Builder &builder = *run.emitted->builder(lifecycle::itemKindOf(root) == aws::storagesKind
                                                              ? config::BuilderClass::Storage
                                                              : config::BuilderClass::Instance,
                                                          root.name);
    const Result<BackendClient> client =
        SharedBackend(run.emitted, builder, root, {run.target.environment})
            .clientOf(SharedBackend::Part::State, run.stopSource.get_token());
    const auto read = [&] {
        return client.and_then([](const BackendClient &one) { return one.pull(); })
            .and_then(lifecycle::readRootState);
    };
    return read().and_then([&](const lifecycle::RootState &stored) -> Result<lifecycle::RootState> {
        const lifecycle::MoveCase found = lifecycle::moveCase(local, stored, {});
        if (found == lifecycle::MoveCase::Collision)
            return failure(u"state.collision"_s, tr("it already has another state"));
        if (found != lifecycle::MoveCase::Move)
            return stored;
        return client->push(bytes, run.request.lockTimeoutSeconds)
            .and_then(read)
            .and_then([&](const lifecycle::RootState &copy) -> Result<lifecycle::RootState> {
                if (copy.content != local.content)
                    return failure(u"state.absent"_s, tr("the copy differs from the original"));
                return copy;
            });
    });
}

// The copy may have begun a new lineage.
Result<void> recordMove(RunContext &run, const QString &name, const lifecycle::RootState &local,
                        const lifecycle::RootState &stored)
{
    const meta::AppliedRoot recorded = meta::appliedRoots(run.tree.meta).value(name);
    if (recorded.lineage != local.lineage || recorded.serial > local.serial ||
        stored.content != local.content)
        return {};
    return run.changeRecord(meta::file::applied, [&] {
        meta::AppliedRoots roots = meta::appliedRoots(run.tree.meta);
        roots[name].lineage = stored.lineage;
        roots[name].serial = stored.serial;
        return meta::encodeApplied(roots, run.tree.meta.files.value(meta::file::applied));
    });
}

} // namespace

StageResult movePrivateStates(RunContext &run)
{
    for (const lifecycle::Root &root : std::as_const(run.emission.roots)) {
        if (root.location.isEmpty() || root.runtime.isEmpty() ||
            !terraform::estateAt(root.location).isEmpty())
            continue;
        const QString file = run.path(
            targetPath(run.request.target,
                       u"_private/%1/%2/%3/terraform.tfstate"_s.arg(root.lifecycle, root.name, root.phase)));
        const QByteArray bytes = contentsOf(file);
        if (bytes.isEmpty())
            continue;
        const QString backup = u"%1.moved-%2"_s.arg(file, run.id);
        const Result<void> moved =
            lifecycle::readRootState(bytes).and_then([&](const lifecycle::RootState &local) {
                return process::aside([&] { return copyToBackend(run, root, bytes, local); })
                    .and_then([&](const lifecycle::RootState &stored) {
                        return recordMove(run, root.name, local, stored);
                    });
            });
        if (!moved || !QFile::rename(file, backup))
            return run.report(run.conceal(
                tr("The state in %1 could not be moved to the declared backend, %2: %3. Fix that, or set "
                   "`config.use_state_backends: false` to go on with that file.")
                    .arg(file, root.location, moved ? tr("it cannot be renamed") : moved.error().message)));
        run.note(Notice::MetaStateUpdated,
                 tr("The state of %1 is now in the declared backend, %2.").arg(root.name, root.location));
    }
    return StageResult::Done;
}

} // namespace csis::runs
