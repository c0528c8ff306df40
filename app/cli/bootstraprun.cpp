// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/bootstraprun.h"

#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// Prints the question, which names the account.
class BootstrapPrompt
{
public:
    void take(const events::TargetChecked &target) { m_account = target.accounts.value(0); }
    void take(const events::Ask &) const
    {
        complainRaw(tr("Apply this plan to account %1 in %2?").arg(m_account.account, m_account.region) +
                    u" [y/N] "_s);
    }

private:
    events::Account m_account;
};

} // namespace

int runBootstrap(const runs::BootstrapRequest &request, const GlobalOptions &global,
                 const QString &eventsFile)
{
    BootstrapPrompt prompt;
    RunConsole console;
    if (!console.open(eventsFile))
        return 2;
    console.answers.acceptShortAnswers();
    if (!console.printsEvents())
        console.events.add([&prompt](const events::Event &event) { events::deliver(event, prompt); });
    runs::RunSession session{console.channels()};
    console.onStop([&session] { session.stop(); });
    runs::CommandAnswer answer = runs::bootstrapAccount(request, session);
    if (console.printsEvents())
        answer.err += std::exchange(answer.out, {});
    return tell(global, answer);
}

bool offerBootstrap(const GlobalOptions &global, const QString &runtime)
{
    return confirm(tr("Run `bootstrap` now, and then apply? It shows its plan and asks first.")) &&
           runBootstrap({.tree = treeOptions(global), .runtime = runtime}, global, {}) == 0;
}

} // namespace csis::cli
