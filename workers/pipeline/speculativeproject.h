// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/initcache.h"
#include "workers/pipeline/request.h"
#include "workers/project/projectcopy.h"

#include <stop_token>

namespace csis::runs {

struct PlannedStep;

/// The copy of a project in which `plan --speculative` runs. The run is an ordinary one, so its records,
/// locks, logs and saved plans all end with this object.
class SpeculativeProject
{
public:
    SpeculativeProject() = default;
    ~SpeculativeProject();
    Q_DISABLE_COPY_MOVE(SpeculativeProject)

    /// Makes the copy, redirects `request` to it, and loads it. Starts the project's sandbox if that is the
    /// target.
    Result<LoadedTree> open(RunRequest &request, const LoadedTree &original, Clock::Instant started,
                            const std::stop_token &stop);

private:
    std::optional<ProjectCopy> m_copy;
    std::optional<InitCache> m_initCache;
};

/// Keeps a step that runs in `copy` away from what real runs lock: the state and the provider cache.
Result<void> isolateStep(PlannedStep &step, const lifecycle::Root &root, const QString &copy);

} // namespace csis::runs
