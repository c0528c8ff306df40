// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/block.h"
#include "core/gate/fingerprint.h"

namespace csis::gate {

/// The plans of a project's run, as `plan --out` saves them for `apply --approved`. They hold digests, not
/// values.
struct ReviewedPlans
{
    QMap<QString, PlanTerms> roots; ///< by target, lifecycle and builder

    QByteArray encode() const;
    /// Errors: "gate.approval".
    static Result<ReviewedPlans> decode(const QByteArray &bytes);

    /// Blocks a plan that would do anything else than the reviewed one of its root module.
    std::optional<Block> check(const QString &root, const PlanTerms &terms) const;
};

} // namespace csis::gate
