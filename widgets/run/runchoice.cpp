// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/runchoice.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::run {

QString targetName(Target target)
{
    return target == Target::Sandbox ? u"sandbox"_s : u"cloud"_s;
}

QString targetWord(Target target)
{
    return target == Target::Sandbox ? QCoreApplication::translate("csis::run", "Sandbox")
                                     : QCoreApplication::translate("csis::run", "Cloud");
}

QStringList RunScope::arguments() const
{
    QStringList flags;
    if (!runtime.isEmpty())
        flags << (appliesRuntime ? u"--apply-runtime"_s : u"--only-runtime"_s) << runtime;
    for (const QString &builder : builders)
        flags << u"--only-builder"_s << builder;
    return flags;
}

QStringList runArguments(const RunChoice &choice)
{
    const QStringList common = choice.scope.value_or(RunScope()).arguments() + choice.arguments + QStringList{u"--target"_s, targetName(choice.target), u"--events"_s, u"-"_s};
    if (choice.isShutdown)
        return QStringList{u"destroy"_s} + common;
    if (choice.kind == events::RunKind::Bootstrap || choice.kind == events::RunKind::Bake) {
        const QString command = choice.kind == events::RunKind::Bake ? u"bake"_s : u"bootstrap"_s;
        return (choice.mode == Mode::Apply ? QStringList{command} : QStringList{command, u"--plan"_s}) + common;
    }
    QStringList arguments{u"run"_s};
    arguments += choice.lifecycles;
    switch (choice.mode) {
    case Mode::Dry:
        break;
    case Mode::Judge:
        arguments << u"--no-dry-run"_s << u"--until"_s << u"gate"_s;
        break;
    case Mode::Apply:
        arguments << u"--no-dry-run"_s << u"--apply"_s << u"--ask"_s;
        break;
    }
    return arguments + common;
}

QStringList lifecycleNames()
{
    return {u"identity"_s, u"storage"_s, u"instance-image"_s};
}

} // namespace csis::run
