// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

#include <QHash>

namespace csis {

/// How a message refers to something that its reader can do next: in a terminal by a command that works when
/// it is pasted, and in Studio by the name of the action.
struct CommandHints
{
    enum Option : unsigned { RootDir = 1, Target = 2, Overlay = 4 };

    bool isForStudio = false;
    bool hasProject = false; ///< the running command works on one
    QString target = {};
    QString shellTarget = {}; ///< what the user's shell selects by itself; empty if that is not known
    QString directory = {};   ///< empty if the shell is in the project
    QStringList overlays = {};
    QHash<QString, unsigned> optionsByCommand = {}; ///< by the first word of a command, or its first two

    /// The remedy's command line, or its title in Studio.
    QString mention(const Remedy &remedy) const
    {
        return isForStudio ? remedy.title : command(remedy.arguments);
    }
    /// A shell-quoted command line. A `--target` or `--root-dir` among the arguments takes precedence.
    QString command(QStringList arguments) const;
    /// For a message that is also stored in the generated files or meta-state, which other checkouts read.
    QString withoutPaths(QString message) const;
};

} // namespace csis
