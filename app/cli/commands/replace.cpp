// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/runs/images.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class ReplaceCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"replace", "Re-create an instance from the same AMI at the next apply",
                CommandGroup::Resources, "cs-image-system replace db\ncs-image-system replace db --cancel"};
    }

    void declare(OptionSet &options) override
    {
        options.text("instance", m_instance, "The instance's name", OptionSet::Presence::Required);
        options.flag("--cancel", m_cancel, "Cancel a scheduled replacement");
    }

    int execute(const Arguments &global) override
    {
        return tell(global, runs::scheduleReplacement(treeOptions(global), m_instance, m_cancel));
    }

private:
    QString m_instance;
    bool m_cancel = false;
};

const RegisterCommand<ReplaceCommand> registerReplace;

} // namespace
} // namespace csis::cli
