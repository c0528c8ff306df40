// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/bootstrap.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"
#include "app/cli/terminalreview.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class BootstrapCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"bootstrap",
                "Apply only the account's part: state bucket, roles, security group, endpoints and budget",
                CommandGroup::Main,
                DryRun::supported(tr("Same as --plan.")),
                {Globals::Project | Globals::Json},
                "bootstrap --plan\nbootstrap"};
    }

    void declare(OptionSet &options) override
    {
        options.text("--runtime", m_request.runtime, "The runtime to prepare (default: the default runtime)")
            .takesRuntime();
        options.flag("--plan", m_request.planOnly, "Show the plan and the gate result without applying");
        options.flag("--yes", m_yes, "Apply without prompting");
        options.flag("--no-endpoints", m_request.noEndpoints, "Do not create VPC endpoints");
        options
            .flag("--remove", m_request.remove,
                  "Remove what bootstrap created, except a state bucket that is not empty")
            .excludes("--no-endpoints");
        options.list("--allow-change", m_allowChange,
                     "ADDRESS=RULE: allow a change that this gate rule blocks");
        options.flag("--sync", m_request.sync, "First update meta-state, as `state sync` does");
        options.list("--restore-access", m_request.restoredAccess,
                     "Confirm that this withdrawn location or policy is granted again");
        options.text("--events", m_events, eventsHelp).takesFile();
    }

    QString validate(const GlobalOptions &global) const override { return eventsConflict(m_events, global); }

    int execute(const GlobalOptions &global) override
    {
        m_request.tree = treeOptions(global);
        m_request.planOnly = m_request.planOnly || global.dryRun;
        m_request.ask = !m_yes && !m_request.planOnly;
        for (const QString &text : std::as_const(m_allowChange)) {
            const Result<gate::GuardSanction> allowed = gate::allowedChange(text);
            if (!allowed)
                return tell(global, runs::refusal(allowed.error().message));
            m_request.allowedChanges.append(*allowed);
        }
        RunConsole console;
        if (!console.open(m_events))
            return 2;
        console.answers.acceptShortAnswers();
        TerminalReview review(console, global);
        runs::BootstrapRun run(m_request, review.channels());
        console.onStop([&run] { run.session().stop(); });
        runs::CommandAnswer answer = run.run();
        if (console.printsEvents())
            answer.err += std::exchange(answer.out, {});
        return tell(global, answer);
    }

private:
    runs::BootstrapRequest m_request;
    QStringList m_allowChange;
    QString m_events;
    bool m_yes = false;
};

const RegisterCommand<BootstrapCommand> registerBootstrap;

} // namespace
} // namespace csis::cli
