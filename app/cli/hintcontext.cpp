// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/hintcontext.h"

#include "app/cli/projectdirectory.h"
#include "core/base/commandhint.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr const char *hintContextVariable = "CSIS_HINT_CONTEXT";

/// What a hint needs, so that it acts like this run when it is pasted into the user's shell.
struct HintContext
{
    QString shellTarget; ///< empty if it is not known
    QString target;
    QString directory; ///< empty if the shell is in the project
    QStringList overlays;
};

HintContext hintContextOf(const DeclaredCommand &running, const GlobalOptions &global)
{
    const QString target = runs::targetName(global.target);
    const bool isForScripts = running.info.group == CommandGroup::Scripts;
    const QJsonObject parent = QJsonDocument::fromJson(qgetenv(hintContextVariable)).object();
    if (!parent.isEmpty()) {
        // A step of a run has another working directory, and may work on a copy of the project.
        const bool isStep = isForScripts && parent.contains("directory"_L1);
        return {parent["shellTarget"_L1].toString(), target,
                isStep ? parent["directory"_L1].toString() : treeRoot(global),
                isStep ? parent["overlays"_L1].toVariant().toStringList() : global.overlays};
    }
    const QFileInfo project(treeRoot(global));
    const bool isInProject = project == QFileInfo(QDir::currentPath()) ||
                             project == QFileInfo(enclosingProject(QDir::currentPath()));
    // A runner script sets CSIS_TARGET only for itself.
    const bool isShellKnown = !isForScripts || runs::defaultTarget() == runs::Target::Cloud;
    return {isShellKnown ? runs::targetName(runs::defaultTarget()) : QString(), target,
            isInProject ? QString() : global.rootDir, global.overlays};
}

QStringList completedHint(const HintContext &context, const QHash<QString, unsigned> &globalsByName,
                          QStringList arguments)
{
    const unsigned globals =
        globalsByName.value(arguments.mid(0, 2).join(u' '), globalsByName.value(arguments.value(0)));
    QString target = context.target;
    if (const qsizetype at = arguments.indexOf("--target"_L1); at >= 0 && at + 1 < arguments.size()) {
        target = arguments.at(at + 1);
        arguments.remove(at, 2);
    }
    if ((globals & Globals::Target) != 0 && target != context.shellTarget)
        arguments << u"--target"_s << target;
    if (arguments.contains("--root-dir"_L1)) // another project
        return arguments;
    if ((globals & Globals::RootDir) != 0 && !context.directory.isEmpty())
        arguments << u"--root-dir"_s << context.directory;
    for (const QString &overlay : (globals & Globals::Overlay) != 0 ? context.overlays : QStringList())
        arguments << u"--overlay"_s << overlay;
    return arguments;
}

} // namespace

void installHintContext(const DeclaredCommands &commands, const DeclaredCommand &running,
                        const GlobalOptions &global)
{
    QHash<QString, unsigned> globalsByName;
    for (const DeclaredCommand &declared : commands) {
        const QString name = QString::fromLatin1(declared.name());
        globalsByName.insert(
            name, (declared.alias ? *declared.action() : declared.info.actions.front()).globals.used);
        for (const Action &action : declared.info.actions)
            globalsByName.insert(name + u' ' + QLatin1StringView(action.name), action.globals.used);
    }
    const HintContext context = hintContextOf(running, global);
    setHintCompleter(std::bind_front(completedHint, context, globalsByName), context.directory,
                     context.overlays);
    QJsonObject inherited{{u"shellTarget"_s, context.shellTarget},
                          {u"overlays"_s, QJsonArray::fromStringList(context.overlays)}};
    if ((running.action()->globals.used & Globals::RootDir) != 0)
        inherited.insert("directory"_L1, context.directory);
    qputenv(hintContextVariable, QJsonDocument(inherited).toJson(QJsonDocument::Compact));
}

} // namespace csis::cli
