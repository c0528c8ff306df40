// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/runname.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

struct RunName
{
    Q_DECLARE_TR_FUNCTIONS(csis::run::RunName)
};

} // namespace

QString changeName(events::PendingItem::Action action, const QString &names)
{
    const std::array byAction{RunName::tr("Update %1"), RunName::tr("Create %1"), RunName::tr("Replace %1"),
                              RunName::tr("Delete %1"), RunName::tr("Stop managing %1")};
    return byAction.at(std::size_t(action)).arg(names);
}

QString runName(const desk::PastRun &run)
{
    using enum events::PendingItem::Action;
    if (run.kind == events::RunKind::Bootstrap)
        return RunName::tr("Account preparation");
    if (run.kind == events::RunKind::Bake)
        return RunName::tr("Bake images");
    if (run.isShutdown)
        return RunName::tr("Delete everything");
    if (run.options.isDryRun())
        return RunName::tr("Dry run");
    QStringList parts;
    for (const auto action : {Destroy, Replace, Forget, Create, Update}) {
        QStringList names;
        for (const events::PendingItem &item : run.changes) {
            if (item.action == action)
                names.append(item.name);
        }
        if (!names.isEmpty())
            parts.append(changeName(action, names.size() > 3
                                                ? RunName::tr("%n item(s)", nullptr, int(names.size()))
                                                : names.join(u", "_s)));
    }
    if (parts.isEmpty())
        return run.options.applies() ? RunName::tr("Apply") : RunName::tr("Plan");
    return run.options.applies() ? parts.join(u" · "_s) : RunName::tr("Plan: %1").arg(parts.join(u" · "_s));
}

} // namespace csis::run
