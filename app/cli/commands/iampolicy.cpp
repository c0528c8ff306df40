// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/iampolicy.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/policyoutput.h"
#include "core/live/awstables.h"
#include "core/model/statelessbackend.h"
#include "workers/files/system.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class IamPolicyCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"iam-policy",
                "Print the IAM policy that deploying this project needs",
                CommandGroup::Reference,
                DryRun::readOnly(),
                {Globals::Project | Globals::Json},
                "iam-policy\niam-policy --bootstrap"};
    }

    void declare(OptionSet &options) override
    {
        options.text("--runtime", m_runtime, "The runtime (default: the default runtime)");
        options.flag("--bootstrap", m_bootstrap,
                     "Add the permissions of `bootstrap`, which can create any role's policy");
        m_output.declare(options);
    }

    int execute(const GlobalOptions &global) override
    {
        using enum config::BuilderClass;
        const Result<runs::LoadedTree> tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return tell(global, *failed);
        const config::Configuration &configuration = *tree->configuration;
        const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
            m_runtime.isEmpty() ? configuration.defaultBuilder(Runtime)
                                : configuration.builder(Runtime, m_runtime));
        if (!runtime)
            return tell(global, runs::refusal(tr("iam-policy: select an AWS runtime with --runtime")));
        for (const config::BuilderPtr &backend : configuration.builders.value(StateBackend)) {
            if (dynamic_cast<const model::StatelessBackend *>(backend.get()))
                complain(tr("The policy does not cover the discovery and the lease store of stateless "
                            "backend '%1'.")
                             .arg(backend->name));
        }
        const aws::PolicyScope scope =
            aws::policyScopeOf(configuration, *runtime, live::partitionOf(runtime->region));
        return m_output.print(global, aws::iamPolicies(scope, m_bootstrap));
    }

private:
    QString m_runtime;
    bool m_bootstrap = false;
    PolicyOutput m_output;
};

const RegisterCommand<IamPolicyCommand> registerIamPolicy;

} // namespace
} // namespace csis::cli
