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

/// Whether the run was blocked or cancelled, so that the rest of its changes will not happen.
bool isCalledOff(const desk::Review &review);
/// A change of cost, with words for what has no amount.
QString costInWords(const cost::Difference &change);
/// Escapes a sentence from a run, in which backticks mark code.
QString withCodeSpans(const QString &text);

} // namespace csis::run
