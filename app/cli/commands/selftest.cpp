// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/selftest.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/policyoutput.h"
#include "app/cli/runconsole.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class SelfTestCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"self-test",
                "Deploy, verify and remove a small project in your AWS account, and write a report",
                CommandGroup::Reference,
                DryRun::supported(tr("Only lists what the test would create.")),
                {Globals::Target},
                "self-test --profile PROFILE"};
    }

    void declare(OptionSet &options) override
    {
        options.text("--profile", m_options.profile, "The AWS profile").takes(Takes::Profile);
        options.text("--region", m_options.region, "The region (default: the profile's)");
        options.text("--vpc", m_options.vpc, "The VPC (default: the region's default VPC)");
        options.text("--machine-type", m_options.instanceType, "An x86 instance type (default: t3.micro)");
        options
            .text("--dir", m_options.folder,
                  "The directory for the project and the report (default: csis-self-test)")
            .takesDirectory();
        options.number("--timeout", m_options.verifySeconds,
                       "Seconds to wait for the first boot (default: 600)", 1, 86400);
        options.flag("--iam-policy", m_printsPolicy, "Only print the IAM policy that the test needs");
        m_policies.declare(options).needs("--iam-policy");
        options.flag("--yes", m_yes, "Start without prompting");
    }

    int execute(const GlobalOptions &global) override
    {
        if (global.target == runs::Target::Sandbox)
            return tell(global,
                        runs::refusal(tr("self-test: this tests an AWS account; use --target cloud")));
        m_options.folder = absolutePath(m_options.folder);
        runs::SelfTest test(m_options, [](const QString &text) { complainRaw(text); });
        if (const Result<void> prepared = test.prepare(); !prepared)
            return tell(global, runs::refusal(u"self-test: "_s + prepared.error().message));
        if (m_printsPolicy)
            return m_policies.print(global, aws::iamPolicies(test.project().policyScope(), true));
        const Result<QString> warning = test.resumes() ? QString() : test.networkWarning();
        if (!warning)
            return tell(global, runs::refusal(u"self-test: "_s + warning.error().message));
        if (!warning->isEmpty())
            return tell(global, runs::refusal(u"self-test: "_s + *warning + u' ' +
                                              tr("Choose another VPC with --vpc.")));
        announce(test);
        if (global.dryRun)
            return 0;
        if (!m_yes && !confirm(tr("Continue?")))
            return tell(global, runs::refusal(
                                    tr("Not approved; nothing was changed. Use --yes to skip the prompt.")));
        RunConsole console;
        console.onStop([&test] { test.stop(); });
        return tell(global, test.run());
    }

private:
    void announce(const runs::SelfTest &test) const
    {
        const live::StarterValues &values = test.project().values;
        if (test.resumes()) {
            complain(tr("%1 holds the unfinished test %2. This removes what is left of it in account %3, %4.")
                         .arg(m_options.folder, values.project, values.account, values.region));
            return;
        }
        complain(tr("The test %1 creates these in account %2, %3, %4, and then removes them:")
                     .arg(values.project, values.account, values.region, values.subnets.first().vpc));
        for (const QString &line : test.project().resources())
            complain(u"  - "_s + line);
        complain(tr("AWS bills for them while they exist."));
    }

    runs::SelfTest::Options m_options{.folder = u"csis-self-test"_s, .instanceType = u"t3.micro"_s};
    PolicyOutput m_policies;
    bool m_printsPolicy = false;
    bool m_yes = false;
};

const RegisterCommand<SelfTestCommand> registerSelfTest;

} // namespace
} // namespace csis::cli
