// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/bootstrap.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"

#include <QTextStream>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class BootstrapCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {
            "bootstrap",
            "Create what the AWS account lacks: state bucket, instance profile, security group, route to SSM",
            CommandGroup::Main,
            DryRun::supported(tr("Same as --plan.")),
            {Globals::Project | Globals::Json},
            "bootstrap --plan\nbootstrap"};
    }

    void declare(OptionSet &options) override
    {
        options.text("--runtime", m_request.runtime, "The runtime to prepare (default: the default runtime)");
        options.flag("--plan", m_request.planOnly, "Show the plan and the gate result without applying");
        options.flag("--yes", m_yes, "Apply without prompting");
        options.flag("--no-endpoints", m_request.noEndpoints, "Do not create VPC endpoints");
    }

    int execute(const GlobalOptions &global) override
    {
        m_request.tree = treeOptions(global);
        m_request.planOnly = m_request.planOnly || global.dryRun;
        m_request.report = complain;
        m_request.approve = [this](const QString &question) {
            if (m_yes)
                return true;
            complainRaw(question + u" [y/N] "_s);
            const QString answer = QTextStream(stdin).readLine().trimmed().toLower();
            return answer == "y"_L1 || answer == "yes"_L1;
        };
        return tell(global, runs::bootstrapAccount(m_request));
    }

private:
    runs::BootstrapRequest m_request;
    bool m_yes = false;
};

const RegisterCommand<BootstrapCommand> registerBootstrap;

} // namespace
} // namespace csis::cli
