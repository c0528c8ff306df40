// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/preparedaccount.h"
#include "workers/pipeline/decisions.h"

// The records of a project's accounts during a run. They are passed in plaintext.
namespace csis::runs {

/// Writes the record as it is.
Result<void> saveAccount(Checkout &checkout, const QString &runtime, const meta::PreparedAccount &account);

/// Writes `after` as a change that this run has made.
Result<void> recordAccountChange(Checkout &checkout, const QString &commit, const QString &runtime,
                                 const meta::PreparedAccount &before, const meta::PreparedAccount &after);

/// Gives each record to one backend, unless a root module has taken it along already.
void shareAccounts(Checkout &checkout, const Decided &decided, const QStringList &appliedRoots);

} // namespace csis::runs
