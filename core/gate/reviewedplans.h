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
    /// For each root module that could not be planned yet: a digest of what the review expected of it.
    QMap<QString, QString> forecasts = {};
    QString uuid = {}; ///< the one that the plans give a project which has none yet

    QByteArray encode() const;
    /// Errors: "gate.approval".
    static Result<ReviewedPlans> decode(const QByteArray &bytes);

    std::optional<PlanTerms> planOf(const QString &root) const
    {
        return roots.contains(root) ? std::optional(roots[root]) : std::nullopt;
    }
};

} // namespace csis::gate
