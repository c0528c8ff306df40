// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"

namespace csis::runreview {

/// Whether an item's plan does only what a forecast has announced.
bool isExpected(const QList<events::PendingItem> &forecast, const ItemChanges &planned);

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
    bool coversTeardown(const QString &root, const Review &now) const;

    Review m_shown;
    QSet<QString> m_asked;
};

} // namespace csis::runreview
