// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/savedplancontroller.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace csis::studio {

SavedPlanController::SavedPlanController(shell::PlanOnSave *plans, InvocationFactory invocation)
    : QObject(plans)
{
    connect(plans, &shell::PlanOnSave::planAsked, this, [this, invocation = std::move(invocation)] {
        m_command.start(invocation({u"plan"_s, u"--speculative"_s, u"--events"_s, u"-"_s}));
    });
    connect(plans, &shell::PlanOnSave::cancelAsked, &m_command, &BackgroundCommand::cancel);
    connect(&m_command, &BackgroundCommand::output, this,
            [plans](const QByteArray &bytes) { plans->follower()->feed(bytes); });
    connect(&m_command, &BackgroundCommand::finished, this,
            [plans](int exitCode, const QString &errorOutput) {
                plans->follower()->feedError(errorOutput.toUtf8());
                plans->follower()->childEnded(exitCode, false);
            });
}

} // namespace csis::studio
