// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/review.h"

#include <QCoreApplication>

namespace csis::desk {

/// Puts a project's whole change into one line for each item, as pipes and JSON have it. A plan decides the
/// action and the cost. The pending changes give the keys and values, and whatever the plan holds beyond them
/// is added.
class ChangeSummary
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::ChangeSummary)

public:
    /// Fills `summary` and `access` from the items, `expected` and the whole forecast.
    static void addTo(Review &review, const events::Forecast &forecast);

    /// For example "Storage data: Create – 500 GiB volume, with backups (+$40.00/month)."
    static QString text(const SummaryLine &line);
    static QString actionText(const SummaryLine &line);

private:
    using Expected = events::PendingItem;

    static SummaryLine plannedLine(const ItemChanges &planned, const Expected &expected,
                                   const CommandHints &hints);
    static SummaryLine expectedLine(const Expected &expected, const CommandHints &hints);

    static QString irreversiblePart(const SummaryLine &line, bool keepsSnapshot,
                                    const QList<SettingChange> &settings);
    static QString accessSentence(const AccessChange &change, const QStringList &instances);
};

} // namespace csis::desk
