// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/runreview/review.h"

namespace csis::runreview {

/// A review's Markdown in at most `maxBytes` of UTF-8. It drops attributes first, then changes without
/// consequences, and says what it dropped. Error "review.too-large" if the blocks and destroys do not fit.
Result<QString> markdownWithin(Review review, qsizetype maxBytes);

} // namespace csis::runreview
