// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/stages.h"

namespace csis::runs {

StageResult runStages(const QList<Stage> &stages, const RunSession &session)
{
    StageResult first = StageResult::Done;
    QList<QByteArrayView> done;
    for (const Stage &stage : stages) {
        if (!stage.isIncluded || (first != StageResult::Done && !done.contains(stage.needsOnly)))
            continue;
        const StageResult result = stage.work();
        if (result == StageResult::Done)
            done.append(stage.name);
        if (first == StageResult::Done)
            first = session.stopped() ? StageResult::Stopped : result;
    }
    return first;
}

} // namespace csis::runs
