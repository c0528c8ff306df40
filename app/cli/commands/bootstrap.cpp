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
                {Globals::Project | Globals::Json | Globals::Verbose},
                "bootstrap --plan\nbootstrap"};
    }

    void declare(OptionSet &options) override
    {
        options
            .text("--runtime", m_request.onlyRuntime, "The runtime to prepare (default: the default runtime)")
            .takesRuntime();
        options.flag("--plan", m_planOnly, "Show the plan and the gate result without applying");
        options.flag("--yes", m_yes, "Apply without prompting");
        options.flag("--no-endpoints", m_options.noEndpoints, "Do not create VPC endpoints");
        options
            .flag("--remove", m_options.removes,
                  "Remove what bootstrap created, except a state bucket that is not empty")
            .excludes("--no-endpoints");
        options.list("--allow-change", m_allowChange,
                     "ADDRESS=RULE: allow a change that this gate rule blocks");
        options.list("--adopt", m_request.adopted,
                     "Use this role, although another project seems to have created it");
        options.flag("--sync", m_request.sync, "First update meta-state, as `state sync` does");
        options.list("--restore-access", m_request.restoredUsers,
                     "Confirm that this withdrawn location or policy is granted again");
        options.text("--events", m_events, eventsHelp).takesFile();
    }

    QString validate(const GlobalOptions &global) const override { return eventsConflict(m_events, global); }

    int execute(const GlobalOptions &global) override
    {
        const bool planOnly = m_planOnly || global.dryRun;
        static_cast<events::RunSettings &>(m_request) =
            events::RunSettings::planOrApply(planOnly, !m_yes && !planOnly);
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
        std::function<void()> stop;
        console.onStop([&stop] {
            if (stop)
                stop();
        });
        runs::CommandAnswer answer =
            runs::runBootstrap(treeOptions(global), m_options, m_request, review.channels(), stop);
        if (!global.json)
            answer.err.removeIf([&review](const QString &line) { return review.hasSaid(line); });
        if (console.printsEvents())
            answer.err += std::exchange(answer.out, {});
        return tell(global, answer);
    }

private:
    runs::RunRequest m_request;
    runs::BootstrapOptions m_options;
    QStringList m_allowChange;
    QString m_events;
    bool m_planOnly = false;
    bool m_yes = false;
};

const RegisterCommand<BootstrapCommand> registerBootstrap;

} // namespace
} // namespace csis::cli
