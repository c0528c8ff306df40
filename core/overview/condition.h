// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/attention.h"
#include "core/overview/outlook.h"

#include <QCoreApplication>

namespace csis::overview {

/// Whether anything needs the administrator. The tile, the rows, the toolbar and `status --strict` all show
/// this one value.
struct Condition
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::Condition)

public:
    /// `Ok` means that every check that applies has run, and that none has found a problem.
    enum class State { Error, Warning, Unchecked, Ok };
    enum class Check { States, Ports, Settings, Disks, Backups, Budget };

    State state = State::Unchecked;
    int problems = 0;
    QList<Check> checked = {};
    QList<Check> unchecked = {};  ///< these apply, but have no recent result
    QList<Check> impossible = {}; ///< these cannot be made here, or only in part
    bool isChecking = false;

    static Condition of(const Facts &facts, const QList<DeployedRow> &rows, const QList<Attention> &entries,
                        const CostOutlook &outlook);
    /// Whether an instance's report is new enough to say how its disks are.
    static bool hasRecentReport(const Facts &facts, const DeployedRow &row);

    /// As in "2 things need you".
    QString headline() const;
    /// As in "states, ports and backups". Empty if nothing was checked.
    QString checkedText() const;
    /// As in "not checked: disks". Empty if everything was.
    QString uncheckedText() const;
    /// All three as sentences.
    QString text() const;
    QJsonObject toJson() const;

    bool operator==(const Condition &) const = default;

private:
    static QString words(const QList<Check> &checks);
};

} // namespace csis::overview
