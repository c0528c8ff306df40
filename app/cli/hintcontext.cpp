// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/hintcontext.h"

#include "app/cli/projectdirectory.h"
#include "workers/process/hints.h"

#include <QDir>

namespace csis::cli {
namespace {

using process::CommandHints;

static_assert(unsigned(Globals::RootDir) == CommandHints::RootDir &&
              unsigned(Globals::Target) == CommandHints::Target &&
              unsigned(Globals::Overlay) == CommandHints::Overlay);

CommandHints hintsOf(const DeclaredCommand &running, const GlobalOptions &global)
{
    const bool isForScripts = running.info.group == CommandGroup::Scripts;
    CommandHints hints = process::hints();
    const bool hasParent = !hints.target.isEmpty();
    hints.target = runs::targetName(global.target);
    // A step of a run has another working directory, and may work on a copy of the project.
    if (hasParent && isForScripts && hints.hasProject)
        return hints;
    hints.hasProject = (running.action()->globals.used & Globals::RootDir) != 0;
    hints.overlays = global.overlays;
    if (hasParent) {
        hints.directory = treeRoot(global);
        return hints;
    }
    const QFileInfo project(treeRoot(global));
    if (project != QFileInfo(QDir::currentPath()) &&
        project != QFileInfo(enclosingProject(QDir::currentPath())))
        hints.directory = global.rootDir;
    // A runner script sets CSIS_TARGET only for itself.
    if (!isForScripts || runs::defaultTarget() == runs::Target::Cloud)
        hints.shellTarget = runs::targetName(runs::defaultTarget());
    return hints;
}

} // namespace

void installHintContext(const DeclaredCommands &commands, const DeclaredCommand &running,
                        const GlobalOptions &global)
{
    CommandHints hints = hintsOf(running, global);
    for (const DeclaredCommand &declared : commands) {
        const QString name = QString::fromLatin1(declared.name());
        hints.optionsByCommand.insert(
            name, (declared.alias ? *declared.action() : declared.info.actions.front()).globals.used);
        for (const Action &action : declared.info.actions)
            hints.optionsByCommand.insert(name + u' ' + QLatin1StringView(action.name), action.globals.used);
    }
    process::exportHints(hints);
}

} // namespace csis::cli
