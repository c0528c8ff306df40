// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// usage: providers_owner TOFU CACHE
// Runs an attached plan in the working directory, so that a test can kill the owner of a relay.
#include "workers/process/process.h"
#include "workers/providers/reuse.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;
using namespace csis;

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    process::Command plan{arguments.value(1), {u"plan"_s}, QDir::currentPath()};
    const Result<providers::Attachment> attachment =
        providers::ProviderReuse(arguments.value(2)).attach(plan, plan.program);
    if (!attachment)
        return 1;
    plan.environment = attachment->environment();
    process::Process tofu;
    QObject::connect(&tofu, &process::Process::finished, &app, &QCoreApplication::quit);
    tofu.start(plan);
    return QCoreApplication::exec();
}
