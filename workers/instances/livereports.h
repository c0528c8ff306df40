// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "core/operations/liveupdate.h"
#include "workers/instances/instancefinder.h"

#include <vector>

namespace csis::runs {

/// Asks running instances for a new report, which says who is logged in. It records nothing.
class LiveReports
{
public:
    explicit LiveReports(const DeployedProject &project) : m_project(project) {}

    void prepare(const FoundInstance &found);
    /// Asks the prepared instances in parallel, and waits for no agent that is still starting.
    void askAndAddTo(QList<operations::InstanceStatus> &instances);

private:
    struct Question
    {
        FoundInstance instance;
        Result<operations::LiveUpdate> request;
        Result<operations::LiveUpdate::Outcome> answer = {};
    };

    Result<operations::LiveUpdate> requestFor(const FoundInstance &found) const;
    static Result<operations::LiveUpdate::Outcome> ask(const FoundInstance &found,
                                                       const operations::LiveUpdate &request);

    const DeployedProject &m_project;
    std::vector<Question> m_questions;
};

} // namespace csis::runs
