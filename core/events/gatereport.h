// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/record.h"

namespace csis::events {

/// The numbers of resources in a plan. A replacement counts once.
struct Counts
{
    int create = 0;
    int update = 0;
    int replace = 0;
    int destroy = 0;
    int unchanged = 0;

    friend bool operator==(const Counts &, const Counts &) = default;
};

/// A planned change, with what the gate and the run say about it.
struct Change : gate::Change
{
    QString explanation = {};                  ///< how to resolve it, if it is blocked
    std::optional<gate::LossClass> worst = {}; ///< only with guards
    QString declaredBy = {};                   ///< what in the configuration requests this destroy
};

/// The addresses of resources that changed outside OpenTofu.
struct Drift
{
    QStringList changed;
    QStringList vanished;
};

/// The gate's result, as `gate-plan --json` prints it. The optional parts are missing if the plan could not
/// be read, and `drift` and `checks` also without guards.
struct GateReport
{
    gate::Outcome verdict = gate::Outcome::NotEvaluated;
    QString rule;
    QList<gate::Block> blocks;
    QList<Change> changes;
    std::optional<Counts> counts;
    std::optional<QStringList> notes;
    std::optional<Drift> drift;
    std::optional<QList<gate::FailedCheck>> checks;
    QString fingerprint;
    std::optional<gate::GateRecord> record;

    bool passed() const { return verdict == gate::Outcome::Passed; }
};

GateReport reportOf(const gate::Verdict &verdict);

} // namespace csis::events
