// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/instances/images.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class ReplaceCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {
            "replace",
            "Re-create an instance from the same AMI at the next apply",
            CommandGroup::Resources,
            DryRun::rejected(tr(
                "Omit it to only schedule the replacement. `plan` then shows it, and --cancel undoes it.")),
            {Globals::Project | Globals::Json},
            "replace db\nreplace db --cancel",
            Deployed::Requests};
    }

    void declare(OptionSet &options) override
    {
        options.text("instance", m_instance, "The instance's name", OptionSet::Presence::Required)
            .namesInstance();
        options.flag("--cancel", m_cancel, "Cancel a scheduled replacement");
    }

    int execute(const GlobalOptions &global) override
    {
        if (const auto rejected = deployedWithWarnings(global).rejectOutdated({m_instance}))
            return tell(global, *rejected);
        return tell(global, runs::scheduleReplacement(deployed(global).options, m_instance, m_cancel));
    }

private:
    QString m_instance;
    bool m_cancel = false;
};

const RegisterCommand<ReplaceCommand> registerReplace;

} // namespace
} // namespace csis::cli
