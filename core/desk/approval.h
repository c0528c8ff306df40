// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/review.h"

namespace csis::desk {

/// The user's approval of one review. It answers the run's later questions as long as their plans stay within
/// what that review showed.
class Approval
{
public:
    /// Whether the user also confirmed the deletions of data, by typing their names.
    enum class Deletions { Unconfirmed, Confirmed };

    Approval(Review shown, Deletions deletions) : m_shown(std::move(shown)), m_deletions(deletions) {}

    /// Whether the plan that `question` is about needs no new approval. `now` must have its plan details.
    /// Each root module is covered once at most.
    bool cover(const events::Ask &question, const Review &now);

private:
    bool isExpected(const ItemChanges &planned) const;

    Review m_shown;
    Deletions m_deletions;
    QSet<QString> m_asked;
};

} // namespace csis::desk
