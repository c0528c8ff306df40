// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/ledger.h"

#include <QCoreApplication>

namespace csis::overview {

/// The words for a month's cost, which Studio and the CLI share. All of it is plain text.
class LedgerText
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::LedgerText)

public:
    /// A labelled amount above the chart.
    struct Figure
    {
        QString label;
        QString amount;
        QString note = {};
        bool isWarning = false;
    };

    /// As in "January 2027".
    static QString month(QDate day);
    /// As in "24 January".
    static QString day(QDate day);
    /// "unknown" if there is none.
    static QString amount(std::optional<double> dollars);
    /// As in "web" or "3 snapshots of data".
    static QString title(const LedgerLine &line);
    /// As in "t3.large, 120 hours" or "EFS, 31 GiB".
    static QString detail(const LedgerLine &line);
    /// The charges of a line with their cost so far. Empty if it has only one.
    static QList<std::pair<QString, double>> charges(const LedgerLine &line);
    /// The cost, the forecast, the budget and AWS's own figure, as far as they apply.
    static QList<Figure> figures(const Ledger &ledger);
    /// How exact the figures are.
    static QString basis(const Ledger &ledger);
    /// The chart in sentences, for screen readers.
    static QString chart(const Ledger &ledger);

private:
    static QString charge(cost::Meter meter, bool isInstance);
    static Figure budget(const Ledger &ledger, double limit);
};

} // namespace csis::overview
