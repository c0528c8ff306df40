// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

#include <QString>
#include <QStringList>

namespace csis::run {

enum class Target { Sandbox, Cloud };
enum class Mode {
    Dry,   ///< generate and check, nothing is asked of a cloud
    Judge, ///< plan and gate, nothing is applied
    Apply, ///< plan, gate, ask, apply
};

/// The root modules that a run is limited to.
struct RunScope {
    QString runtime;             ///< empty for all
    bool appliesRuntime = false; ///< even where the project's settings do not allow it
    QStringList builders;        ///< empty for all

    QStringList arguments() const;
    friend bool operator==(const RunScope &, const RunScope &) = default;
};

/// What a run is to do.
struct RunChoice {
    QStringList lifecycles = {QStringLiteral("storage"), QStringLiteral("instance-image")};
    Mode mode = Mode::Dry;
    Target target = Target::Sandbox;
    QStringList arguments = {}; ///< further flags of the command
    events::RunKind kind = events::RunKind::Project;
    bool isShutdown = false; ///< `destroy`
    std::optional<RunScope> scope = {}; ///< if it is not that of the run configuration

    friend bool operator==(const RunChoice &, const RunChoice &) = default;
};

/// "sandbox" or "cloud": the word of the command line.
QString targetName(Target target);
/// The word for people.
QString targetWord(Target target);
/// The arguments of cs-image-system after the root folder.
QStringList runArguments(const RunChoice &choice);
/// The lifecycles that can be chosen now, in the order they run.
QStringList lifecycleNames();

} // namespace csis::run
