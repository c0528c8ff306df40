// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/review.h"
#include "widgets/look/card.h"

namespace csis::run {

/// One line for each item of the whole change, and who gains or loses access.
class SummaryCard : public look::Card
{
    Q_OBJECT

public:
    /// Shows `limit` routine lines at most. What cannot be undone is never left out.
    SummaryCard(const desk::Review &review, qsizetype limit);
};

} // namespace csis::run
