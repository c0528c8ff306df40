// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/cloud/standin.h"

namespace csis::test {

/// Answers a request to AWS from the SimulatedAccount. An action that is not simulated gets an error that
/// names it.
Reply simulatedAwsReply(const QByteArray &request);
/// The AMI that an SSM parameter names.
QString simulatedAmi(const QString &parameter);

} // namespace csis::test
