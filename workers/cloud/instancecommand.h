// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/ssm.h"
#include "workers/cloud/requests.h"

#include <QDateTime>

namespace csis::cloud {

/// A shell script for an instance, which Systems Manager runs as root.
struct InstanceCommand
{
    QString name; ///< of the instance, for messages
    QString id;
    /// It is given the time after which it must do nothing, because the caller has given up by then.
    std::function<QString(const QDateTime &deadline)> script;
    int seconds = 0;
    QString comment;
    Progress progress = {};                                    ///< is told of a wait for the agent
    std::optional<std::chrono::seconds> longestAgentWait = {}; ///< the default is reportWaitLimit()
};

/// The Error::code of "machine.unreachable" if the agent is only late.
inline constexpr QLatin1StringView agentIsStarting{"AgentStarting"};

/// Runs the command and waits for its end. EC2 reports an instance as running before its agent has
/// registered, so it first waits for the agent of one that has just started. After any error, it cancels what
/// it has sent. Errors: "machine.unreachable", "machine.timeout" and those of AwsClient.
Result<live::Invocation> runOnInstance(const AwsClient &client, const InstanceCommand &command);

/// Whether the command never reached an agent.
bool isUndelivered(const Result<live::Invocation> &answer);

/// The error for an agent that does not answer although it has had its time. `cause` has no final period.
Error silentAgent(const QString &cause, const QString &name);

/// The value of CSIS_REPORT_WAIT, which limits the waits for agents and for their reports.
std::optional<std::chrono::seconds> reportWaitLimit();

} // namespace csis::cloud
