// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/condition.h"
#include "core/overview/pythonswitch.h"

namespace csis::overview {

/// The figures of the first line.
struct Totals
{
    int instances = 0;
    int running = 0;
    int unknown = 0; ///< instances whose state is not known
    /// Of the running instances and of all volumes. Nothing if a state or a price is unknown.
    std::optional<double> hourly = {};

    QJsonObject toJson() const;
};

/// What runs, who uses it, what it costs, and what needs attention. Studio and the CLI both show this.
struct Summary
{
    Facts facts = {};
    QList<DeployedRow> rows = {};
    Totals totals = {};
    QList<Attention> attention = {}; ///< the most serious first
    QList<Attention> lines = {};     ///< the same, with those of one kind in one line
    QList<SwitchStep> switchSteps = {};
    QList<PersonRow> people = {};
    CostOutlook outlook = {};
    Condition condition = {};

    const DeployedRow *row(const model::ItemRef &item) const;
    /// The most serious entry about an item, or null.
    const Attention *attentionOf(const model::ItemRef &item) const;
    /// The part of `condition` that concerns one row.
    Condition::State stateOf(const DeployedRow &row) const;
    /// Whether the rows show what AWS has answered in this session.
    bool isChecked() const { return facts.status.read.isValid() && !facts.isStale; }
};

using SummaryPtr = std::shared_ptr<const Summary>;

Summary summarize(Facts facts);

} // namespace csis::overview
