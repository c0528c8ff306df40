// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/runsession.h"

namespace csis::runs {

/// One row in the table of a run.
struct Stage
{
    /// What a stage does. A function without a result cannot fail.
    struct Work : std::function<StageResult()>
    {
        Work(std::invocable auto work) // NOLINT(google-explicit-constructor)
            : function([work] {
                  if constexpr (std::is_void_v<decltype(work())>) {
                      work();
                      return StageResult::Done;
                  } else {
                      return work();
                  }
              })
        {
        }
    };

    QByteArrayView name;
    bool isIncluded = true; ///< in this mode
    Work work;
    QByteArrayView needsOnly = {}; ///< if that stage was done, this one runs whatever became of the others
};

/// Returns the result of the first stage that is not done. After it, only stages with `needsOnly` run.
StageResult runStages(const QList<Stage> &stages, const RunSession &session);

} // namespace csis::runs
