// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

namespace csis::runs {

/// Asks STS whose credentials a runtime has, and returns the account. Error "account.wrong" when it is not
/// the one that the runtime declares or the one in which any of `roots` was last applied. Any other error
/// means STS did not answer.
Result<QString> verifyAccount(const LoadedTree &tree, const model::AwsRuntime &runtime,
                              const QStringList &roots, const QProcessEnvironment &environment);
/// The same, for a caller that has asked STS itself.
Result<QString> verifyAccount(const LoadedTree &tree, const model::AwsRuntime &runtime,
                              const QStringList &roots, const Result<live::CallerIdentity> &identity);

/// The storage and instance builders of a runtime.
QStringList rootsOf(const config::Configuration &configuration, const model::AwsRuntime &runtime);

} // namespace csis::runs
