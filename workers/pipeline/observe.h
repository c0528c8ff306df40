// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/sharedanswers.h"
#include "workers/pipeline/accountsurvey.h"
#include "workers/pipeline/observation.h"

namespace csis::runs {

class Observed;
/// A phase that ends the run has reported why. Its error is what it had found until then.
using Observing = std::expected<Observed, Observation>;

/// The first phase. It signs in, finishes recording a killed apply, brings meta-state up to date with the
/// backends, and asks what the accounts lack. A run that does not plan contacts nothing.
/// It begins to share `answers`, which the caller must end before the first plan.
Observing observe(Checkout &checkout, cloud::SharedAnswers &answers);
/// The same for `bootstrap`, which surveys the account of `request.onlyRuntime` and has no other root module.
Observing observeAccount(Checkout &checkout, cloud::SharedAnswers &answers,
                         const AccountSurvey::Options &options);

/// A complete observation. Every plan needs one, so no command can skip the check for an outdated checkout.
class Observed : public Observation
{
    explicit Observed(Observation seen) : Observation(std::move(seen)) {}
    friend Observing observe(Checkout &, cloud::SharedAnswers &);
    friend Observing observeAccount(Checkout &, cloud::SharedAnswers &, const AccountSurvey::Options &);
};

/// What a phase has found, whether or not it was completed.
template<class Complete, class Partial> const Partial &soFar(const std::expected<Complete, Partial> &phase)
{
    return phase ? static_cast<const Partial &>(*phase) : phase.error();
}

} // namespace csis::runs
