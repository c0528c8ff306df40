// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/earlyquestions.h"

#include "workers/instances/realityquery.h"
#include "workers/pipeline/leftparts.h"
#include "workers/pipeline/preflight.h"
#include "workers/process/aside.h"

#include <QThreadPool>

namespace csis::runs {

StageResult whileAskingAhead(const Checkout &checkout, Observation seen, OpenBackends &backends,
                             const std::function<StageResult()> &work)
{
    // Without an answer from STS, the others would only fail twice. `destroy` asks about another
    // configuration.
    if (seen.accounts.isEmpty() || std::ranges::contains(seen.accounts, QString()) ||
        checkout.request.isShutdown) {
        backends = openBackends(checkout, false);
        return work();
    }
    const std::initializer_list<std::function<void()>> questions{
        [&] { backends = openBackends(checkout, true); },
        [&] {
            if (AwsView aws(checkout.tree(), checkout.environment()); checkout.request.stateQuery)
                askReality(aws, Depth::Everything);
        },
        [&] {
            lifecycle::RunOptions options = checkout.requestedOptions();
            findLeftParts(checkout, seen, options, false);
        },
        [&] { askPowerStates(checkout, seen.accounts); },
        [&] { lookForLaunchSources(checkout, seen.accounts); }};
    QThreadPool pool;
    pool.setMaxThreadCount(int(questions.size()));
    for (const std::function<void()> &question : questions)
        pool.start(question);
    const StageResult result = work();
    process::aside([&] { return pool.waitForDone(); });
    return result;
}

} // namespace csis::runs
