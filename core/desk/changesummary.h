// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/changeaspects.h"

#include <QCoreApplication>

namespace csis::desk {

/// Puts a project's whole change into one line for each item. A plan decides what the line says; the forecast
/// adds what a plan cannot tell, and describes the root modules that are not planned yet.
class ChangeSummary
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::ChangeSummary)

public:
    /// Fills `summary` and `access` from the items, `expected` and the whole forecast.
    static void addTo(Review &review, const events::Forecast &forecast);

    /// For example "Storage data: Create – 500 GiB volume, with backups (+$40.00/month)."
    static QString text(const SummaryLine &line);

private:
    using Expected = events::Forecast::Item;

    static SummaryLine plannedLine(const ItemChanges &planned, const Expected &expected);
    static SummaryLine expectedLine(const Expected &expected);
    static QStringList creationPhrases(const Expected &expected);
    static QStringList updatePhrases(const Expected &expected, const QList<ChangeAspect> &aspects);
    static QString phrase(const ChangeAspect &aspect);
    static QString irreversiblePart(const SummaryLine &line, bool keepsSnapshot,
                                    const QList<ChangeAspect> &aspects);
    static QString accessSentence(const AccessChange &change, const QStringList &instances);
};

} // namespace csis::desk
