// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/commands/commands.h"
#include "app/cli/console.h"
#include "workers/runs/images.h"
#include "workers/runs/statequery.h"

using namespace Qt::StringLiterals;

namespace csis::cli {

namespace {

runs::StateRequest stateRequest(const Arguments &arguments)
{
    return {treeOptions(arguments)};
}

} // namespace

int forget(const Arguments &arguments)
{
    return tell(arguments, runs::forgetInstance(treeOptions(arguments), arguments.name));
}

int upgrade(const Arguments &arguments)
{
    return tell(arguments, runs::upgradeWithLookup(treeOptions(arguments), {arguments.what, arguments.name, arguments.to, arguments.runtime}));
}

int release(const Arguments &arguments)
{
    return tell(arguments,
                runs::releaseBuild(treeOptions(arguments), {arguments.name, arguments.build, arguments.model, arguments.note, arguments.runtime}));
}

int dispose(const Arguments &arguments)
{
    const int ways = int(!arguments.builds.isEmpty()) + int(arguments.all) + int(arguments.retention);
    if (ways != 1) {
        complain(tr("dispose image: name builds, or give --all or --retention"));
        return 2;
    }
    const operations::Disposal disposal{arguments.builds, arguments.runtime, arguments.all, arguments.retention};
    return tell(arguments, runs::disposeImages(stateRequest(arguments), disposal, arguments.dryRun, QProcessEnvironment::systemEnvironment()));
}

int state(const Arguments &arguments)
{
    runs::StateRequest request = stateRequest(arguments);
    request.strict = arguments.strict;
    request.import = {arguments.images, arguments.storages};
    const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    if (arguments.action == "import"_L1)
        return tell(arguments, runs::stateImport(request, environment));
    if (!arguments.json)
        return tell(arguments, runs::stateQuery(request, environment));
    QJsonObject report;
    const runs::CommandAnswer answer = runs::stateQuery(request, environment, &report);
    for (const QString &line : answer.err)
        complain(line);
    printJson(report);
    return answer.exit;
}

} // namespace csis::cli
