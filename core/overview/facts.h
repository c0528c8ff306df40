// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "core/operations/deployment.h"
#include "core/operations/drift.h"
#include "core/overview/usage.h"
#include "core/rules/verdict.h"

namespace csis::overview {

/// The result of `state query`.
struct DriftCheck
{
    QDateTime time;
    QList<operations::Drift> drift;
    QStringList unavailable; ///< what could not be compared, and why
    QString log;
    QStringList notCompared = {}; ///< what no check can compare, such as encrypted values
    bool needsApply = false;      ///< the last apply did not record what to compare with

    /// A command that printed no report has compared nothing.
    static DriftCheck fromOutput(const QByteArray &json, const QString &errorOutput, const QDateTime &time);
};

/// Everything that an overview is derived from. A part that has not been read is empty.
struct Facts
{
    bool hasProject = false;                     ///< the next three have been read
    config::ConfigurationPtr configuration = {}; ///< null if it does not load
    meta::MetaState meta = {};
    QList<pending::Pending> pending = {};
    operations::DeploymentStatus status = {};
    QString statusError = {}; ///< why `status` could not be renewed
    bool isStale = false;     ///< `status` is from an earlier session, or from before that error
    UsageReport usage = {};
    std::optional<DriftCheck> drift = {};
    int commitsBehind = 0;
    cost::PriceBook prices = {};
    bool isSandbox = false;
    QDateTime now = {};
    QStringList dismissed = {}; ///< see Attention::key()
    int errors = 0;             ///< of the validation
    bool isCommitted = false;   ///< git has the project as it is
    bool isRunActive = false;   ///< what it has recorded so far is no failure
    bool isChecking = false;    ///< answers are on their way
    int failedCommands = 0;     ///< of Studio, by cause

    /// What the status and the check for drift have found.
    QList<operations::Drift> allDrift() const;
    void setProject(const rules::Verdict &verdict);
    /// The configuration without decrypted values, or an empty one.
    const config::Configuration &project() const;
};

} // namespace csis::overview
