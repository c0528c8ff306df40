// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/revocations.h"
#include "workers/cloud/awsclient.h"

namespace csis::runs {

/// How far the revocation on one instance got.
struct RevocationResult
{
    enum class State { Failed, Starting, Confirmed, Simulated, AtNextStart, Gone };

    State state = State::Failed;
    QString problem = {};
};

/// Takes the grants out of the instance's published declaration, which it fetches before anybody can log in,
/// and then off the instance if it is running. It needs neither a plan nor a lock, and blocks.
/// The result is Starting if the instance has no SSM agent yet, unless it `awaitsAgent`.
RevocationResult deliverRevocation(const cloud::AwsClient &client, const lifecycle::AccessLoss &loss,
                                   const QString &profile, bool awaitsAgent);

} // namespace csis::runs
