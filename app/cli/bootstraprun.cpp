// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/bootstraprun.h"

#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"
#include "app/cli/terminalreview.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
int runBootstrap(const runs::BootstrapRequest &request, const GlobalOptions &global,
                 const QString &eventsFile)
{
    RunConsole console;
    if (!console.open(eventsFile))
        return 2;
    console.answers.acceptShortAnswers();
    TerminalReview review(console, global);
    runs::RunSession session{review.channels()};
    console.onStop([&session] { session.stop(); });
    runs::CommandAnswer answer = runs::bootstrapAccount(request, session);
    if (console.printsEvents())
        answer.err += std::exchange(answer.out, {});
    return tell(global, answer);
}

bool offerBootstrap(const GlobalOptions &global, const QString &runtime)
{
    return confirm(tr("Run `bootstrap` now, and then apply? It shows its plan and asks first.")) &&
           runBootstrap({.tree = treeOptions(global), .runtime = runtime, .precedesApply = true}, global,
                        {}) == 0;
}

} // namespace csis::cli
