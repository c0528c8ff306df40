// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/lockrelease.h"

#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/team/lockblock.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

StageResult releaseLeftLocks(RunContext &run, ApplyRecorder &recorder)
{
    using enum SharedBackend::Part;
    constexpr int briefLockSeconds = 5;
    const std::shared_ptr<SharedBackend> backend = recorder.backend().backend();
    const bool wasKilledHere = recorder.isUnfinished();
    if (!backend || backend->isStateless() || (!wasKilledHere && run.request.releasedLocks.isEmpty()))
        return StageResult::Done;
    const QString &root = backend->root().name;
    const std::stop_token stop = run.stopSource.get_token();
    // OpenTofu can outlive the run that started it.
    if (const Result<void> ended = recorder.lock(); !ended)
        return run.require(ended);
    for (const SharedBackend::Part part : {Lease, State}) {
        const Result<BackendClient> client = process::aside([&] { return backend->clientOf(part, stop); });
        const auto findLock = [&](int seconds) {
            const Result<void> free =
                client ? process::aside([&] { return client->waitForLock(seconds, stop); }) : Result<void>();
            return free ? std::nullopt : StateLock::in(free.error().message);
        };
        const std::optional<StateLock> lock =
            findLock(std::min(briefLockSeconds, run.request.lockTimeoutSeconds));
        const bool isNamed = lock && run.request.releasedLocks.contains(lock->id);
        if (!lock || (!isNamed && !wasKilledHere))
            continue;
        const QString prompt =
            describeLock(root, *lock) + u'\n' + tr("If that is the run which was killed here, type release:");
        if (!isNamed &&
            !(run.request.asksForNames && run.askForName(u"release."_s + lock->id, prompt, u"release"_s)))
            return run.block(lockBlock(root, *lock));
        recorder.backend().outlastLease();
        if (const Result<void> held = part == State ? recorder.acquire() : Result<void>(); !held)
            return run.require(held);
        // Some versions release whatever lock there is, and this one may have ended meanwhile.
        if (findLock(0).value_or(StateLock()).id != lock->id)
            continue;
        if (const Result<void> released = process::aside([&] { return client->releaseLock(lock->id); });
            !released)
            return run.report(run.conceal(released.error().message));
        run.followsKilledApply = true;
        run.console.say(tr("%1: released the lock %2.").arg(root, lock->id));
    }
    return StageResult::Done;
}

} // namespace csis::runs
