// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/emit.h"
#include "widgets/run/runchoice.h"

#include <QCoreApplication>
#include <QVariantMap>

namespace csis::run {

/// What Run means. Validation, the preview, the cost and the review all follow it.
struct RunConfiguration
{
    Target target = Target::Sandbox;
    QStringList overlays = {}; ///< relative to the project
    QStringList lifecycles = RunChoice().lifecycles;
    RunScope scope = {};
    bool commits = false; ///< after a run in the cloud

    bool operator==(const RunConfiguration &) const = default;

    RunChoice choice(Mode mode) const;
    /// The lifecycles and the scope, as the generator takes them.
    lifecycle::RunOptions options() const;
    /// What it has besides the target and the defaults, such as "east only" and "trial.yaml".
    QStringList details() const;
    /// The shell command that applies it, in the project's directory.
    QString command() const;

    QVariantMap stored() const;
    static RunConfiguration fromStored(const QVariantMap &stored);
    /// For people, such as "Storages".
    static QString lifecycleLabel(const QString &lifecycle);

    Q_DECLARE_TR_FUNCTIONS(csis::run::RunConfiguration)
};

} // namespace csis::run
