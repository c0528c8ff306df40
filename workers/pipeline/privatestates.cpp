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
Result<lifecycle::RootState> copyToBackend(const Checkout &checkout, const lifecycle::Root &root,
                                           const QByteArray &bytes, const lifecycle::RootState &local)
{
    const model::Builder &builder = *checkout.emitted().builder(
        lifecycle::itemKindOf(root) == aws::storagesKind ? config::BuilderClass::Storage
                                                         : config::BuilderClass::Instance,
        root.name);
    const Result<BackendClient> client =
        SharedBackend(checkout.sharedEmitted(), builder, root, {checkout.environment()})
            .clientOf(SharedBackend::Part::State, checkout.session.stopSource.get_token());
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
        return client->push(bytes, checkout.request.lockTimeoutSeconds)
            .and_then(read)
            .and_then([&](const lifecycle::RootState &copy) -> Result<lifecycle::RootState> {
                if (copy.content != local.content)
                    return failure(u"state.absent"_s, tr("the copy differs from the original"));
                return copy;
            });
    });
}

// The copy may have begun a new lineage.
Result<void> recordMove(Checkout &checkout, const QString &name, const lifecycle::RootState &local,
                        const lifecycle::RootState &stored)
{
    const meta::AppliedRoot recorded = meta::appliedRoots(checkout.meta()).value(name);
    if (recorded.lineage != local.lineage || recorded.serial > local.serial ||
        stored.content != local.content)
        return {};
    return checkout.changeRecord(meta::file::applied, [&] {
        meta::AppliedRoots roots = meta::appliedRoots(checkout.meta());
        roots[name].lineage = stored.lineage;
        roots[name].serial = stored.serial;
        return meta::encodeApplied(roots, checkout.meta().files.value(meta::file::applied));
    });
}

} // namespace

StageResult movePrivateStates(Checkout &checkout, const QList<lifecycle::Root> &roots,
                              const std::function<void()> &beforeMove)
{
    for (const lifecycle::Root &root : roots) {
        if (root.location.isEmpty() || root.runtime.isEmpty() ||
            !terraform::estateAt(root.location).isEmpty())
            continue;
        const QString file = checkout.path(
            targetPath(checkout.request.target,
                       u"_private/%1/%2/%3/terraform.tfstate"_s.arg(root.lifecycle, root.name, root.phase)));
        const QByteArray bytes = contentsOf(file);
        if (bytes.isEmpty())
            continue;
        beforeMove();
        const QString backup = u"%1.moved-%2"_s.arg(file, checkout.session.id);
        const Result<void> moved =
            lifecycle::readRootState(bytes).and_then([&](const lifecycle::RootState &local) {
                return process::aside([&] { return copyToBackend(checkout, root, bytes, local); })
                    .and_then([&](const lifecycle::RootState &stored) {
                        return recordMove(checkout, root.name, local, stored);
                    });
            });
        if (!moved || !QFile::rename(file, backup))
            return checkout.session.report(checkout.session.conceal(
                tr("The state in %1 could not be moved to the declared backend, %2: %3. Fix that, or set "
                   "`config.use_state_backends: false` to go on with that file.")
                    .arg(file, root.location, moved ? tr("it cannot be renamed") : moved.error().message)));
        checkout.session.note(
            Notice::MetaStateUpdated,
            tr("The state of %1 is now in the declared backend, %2.").arg(root.name, root.location));
    }
    return StageResult::Done;
}

} // namespace csis::runs
