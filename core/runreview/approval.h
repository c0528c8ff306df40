// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/block.h"
#include "core/runreview/review.h"

namespace csis::runreview {

/// Whether an item's plan does only what a forecast has announced.
bool isExpected(const QList<events::PendingItem> &forecast, const ItemChanges &planned);

/// What somebody has approved of one root module. The default covers nothing.
struct ApprovedChanges
{
    std::optional<gate::PlanTerms> terms = {}; ///< of its plan, if it had one
    gate::Leeway leeway = gate::Leeway::None;
    /// What was announced for a root module that had no plan yet, with the digest and the warnings of then.
    std::optional<QList<events::PendingItem>> forecast = {};
    QString forecastDigest = {};
    QStringList warnings = {};
    QList<model::ItemRef> teardowns = {}; ///< the ephemeral instances whose removal was announced
};

/// A gated plan of one root module. Only a comparison with a forecast needs more than its terms.
struct PlannedChanges
{
    gate::PlanTerms terms;
    std::optional<QList<ItemChanges>> items = {}; ///< nothing until the plan is read
    QString forecastDigest = {};
    QStringList warnings = {};
};

/// Why an approval does not cover a plan; empty if it does. Approval files, people's answers, later passes
/// and stateless mode all rely on this one comparison.
QList<gate::Block> approvalBlocks(const ApprovedChanges &approved, const PlannedChanges &plan);

/// The user's approval of one review. It answers the run's later questions as long as their plans stay within
/// what that review showed.
class Approval
{
public:
    explicit Approval(Review shown) : m_shown(std::move(shown)) {}

    /// Whether the plan that `question` is about needs no new approval. `now` must have its plan details.
    /// Each root module is covered once at most, and once more for the removal of its ephemeral instances.
    bool cover(const events::Ask &question, const Review &now);
    /// What that plan has beyond the approved review, in sentences.
    QStringList news(const events::Ask &question, const Review &now) const;

private:
    Review m_shown;
    QSet<QString> m_asked;
};

} // namespace csis::runreview
