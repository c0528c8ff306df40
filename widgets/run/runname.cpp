// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/runname.h"
#include "core/pending/rowtext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

struct RunName
{
    Q_DECLARE_TR_FUNCTIONS(csis::run::RunName)
};

} // namespace

QString runName(const desk::PastRun &run)
{

    if (run.kind == events::RunKind::Bootstrap)
        return RunName::tr("Account preparation");
    if (run.kind == events::RunKind::Bake)
        return RunName::tr("Bake images");
    if (run.isShutdown)
        return RunName::tr("Delete everything");
    if (run.options.isDryRun())
        return RunName::tr("Dry run");
    QStringList parts;
    QMap<pending::Verb, QStringList> namesByVerb;
    for (const events::PendingItem &item : run.changes)
        namesByVerb[pending::RowText::verbOf(item)].append(item.name);
    for (const auto &[verb, names] : namesByVerb.asKeyValueRange()) {
        parts.append(pending::RowText::task(verb, names.size() > 3
                                                      ? RunName::tr("%n item(s)", nullptr, int(names.size()))
                                                      : names.join(u", "_s)));
    }
    if (parts.isEmpty())
        return run.options.applies() ? RunName::tr("Apply") : RunName::tr("Plan");
    return run.options.applies() ? parts.join(u" · "_s) : RunName::tr("Plan: %1").arg(parts.join(u" · "_s));
}

} // namespace csis::run
