// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/consolelog.h"

#include "core/base/printable.h"
#include "workers/cloud/resourceactions.h"
#include "workers/instances/instancefinder.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

CommandAnswer readConsoleLog(const DeployedProject &project, const QString &instance)
{
    if (const auto failed = project.failure())
        return *failed;
    Result<QString> output = InstanceFinder(u"console-log"_s, project, SessionUse::None)
                                 .find(instance)
                                 .and_then([](const FoundInstance &found) {
                                     return cloud::consoleOutputOf(found.access.client, found.machine.id);
                                 });
    if (!output)
        return refusal(output.error());
    if (const auto &opened = project.tree().configuration->opened)
        output = opened->conceal(output->remove(u'\r'));
    const QString text = printable(output->replace(u'\t', u' ')).trimmed();
    if (text.isEmpty())
        return refusal(
            tr("EC2 has no console output of instance '%1'. After a start, that can take a few minutes.")
                .arg(instance));
    CommandAnswer answer{0, text.split(u'\n'), {}};
    if (project.tree().target == Target::Sandbox)
        answer.out.append(tr("This log is simulated, because no instance runs in the sandbox."));
    return answer;
}

} // namespace csis::runs
