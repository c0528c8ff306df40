// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"

#include "app/cli/console.h"

namespace csis::cli {

const runs::DeployedProject &Command::deployed(const GlobalOptions &global)
{
    if (m_deployed)
        return *m_deployed;
    for (const Action &one : info().actions) {
        if (action() == QLatin1StringView(one.name) && one.deployed)
            return m_deployed.emplace(treeOptions(global), *one.deployed);
    }
    qFatal("%s does not declare that it reads what is deployed", qPrintable(fullName()));
}

const runs::DeployedProject &Command::deployedWithWarnings(const GlobalOptions &global)
{
    const bool isFirstUse = !m_deployed;
    const runs::DeployedProject &project = deployed(global);
    if (const QStringList warnings = project.warnings(); isFirstUse && !warnings.isEmpty())
        complain(tr("warning: %1").arg(warnings.join(u'\n')));
    return project;
}

} // namespace csis::cli
