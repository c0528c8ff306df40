// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/targethints.h"

#include "core/base/commandhint.h"

using namespace Qt::StringLiterals;

namespace csis::studio {
namespace {

QStringList withSandboxTarget(QStringList arguments)
{
    if (arguments.value(0) != "sandbox"_L1 && !arguments.contains("--target"_L1))
        arguments << u"--target"_s << u"sandbox"_s;
    return arguments;
}

} // namespace

void followTargetInHints(shell::Workspace *workspace)
{
    const auto update = [workspace] {
        setHintCompleter(workspace->target() == run::Target::Sandbox ? withSandboxTarget : HintCompleter());
    };
    QObject::connect(workspace, &shell::Workspace::targetChanged, workspace, update);
    QObject::connect(workspace, &QObject::destroyed, workspace, [] { setHintCompleter({}); });
    update();
}

} // namespace csis::studio
