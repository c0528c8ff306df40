// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/lockrelease.h"

#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/team/lockblock.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

StageResult releaseLeftLocks(const Checkout &checkout, ApplyRecorder &recorder, bool &hasReleased)
{
    using enum SharedBackend::Part;
    constexpr int briefLockSeconds = 5;
    const std::shared_ptr<SharedBackend> backend = recorder.backend().backend();
    const bool wasKilledHere = recorder.isUnfinished();
    if (!backend || backend->isStateless() || (!wasKilledHere && checkout.request.releasedLocks.isEmpty()))
        return StageResult::Done;
    const QString &root = backend->root().name;
    const std::stop_token stop = checkout.session.stopSource.get_token();
    // OpenTofu can outlive the run that started it.
    if (const Result<void> ended = recorder.lock(); !ended)
        return checkout.session.require(ended);
    for (const SharedBackend::Part part : {Lease, State}) {
        const Result<BackendClient> client = process::aside([&] { return backend->clientOf(part, stop); });
        const auto findLock = [&](int seconds) {
            const Result<void> free =
                client ? process::aside([&] { return client->waitForLock(seconds, stop); }) : Result<void>();
            return free ? std::nullopt : StateLock::in(free.error().message);
        };
        const std::optional<StateLock> lock =
            findLock(std::min(briefLockSeconds, checkout.request.lockTimeoutSeconds));
        const bool isNamed = lock && checkout.request.releasedLocks.contains(lock->id);
        if (!lock || (!isNamed && !wasKilledHere))
            continue;
        const QString prompt =
            describeLock(root, *lock) + u'\n' + tr("If that is the run which was killed here, type release:");
        if (!isNamed && !(checkout.request.asksForNames &&
                          checkout.session.askForName(u"release."_s + lock->id, prompt, u"release"_s)))
            return checkout.session.block(lockBlock(root, *lock));
        recorder.backend().outlastLease();
        if (const Result<void> held = part == State ? recorder.acquire() : Result<void>(); !held)
            return checkout.session.require(held);
        // Some versions release whatever lock there is, and this one may have ended meanwhile.
        if (findLock(0).value_or(StateLock()).id != lock->id)
            continue;
        if (const Result<void> released = process::aside([&] { return client->releaseLock(lock->id); });
            !released)
            return checkout.session.report(checkout.session.conceal(released.error().message));
        hasReleased = true;
        checkout.session.console.say(tr("%1: released the lock %2.").arg(root, lock->id));
    }
    return StageResult::Done;
}

} // namespace csis::runs
