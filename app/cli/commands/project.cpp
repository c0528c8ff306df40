// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/project/projectcommands.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class ProjectCommand : public Command
{
public:
    CommandInfo info() const override
    {
        constexpr Globals globals{Globals::RootDir | Globals::Target | Globals::Json,
                                  Globals::Overlay | Globals::Undeclare};
        const DryRun dryRun = DryRun::rejected(tr("It changes only files in the project's directory."));
        return {"project",
                "Rename the project, or turn a copy into a new project",
                CommandGroup::Resources,
                {{"rename", "Change the project's ID and keep its resources", dryRun, globals},
                 {"new", "Give a copied directory its own ID and states, and no resources", dryRun, globals}},
                "project new staging\nproject rename lab"};
    }

    void declare(OptionSet &options) override
    {
        options.text("id", m_id, "The new ID, unless you have changed `id` already");
    }

    int execute(const GlobalOptions &global) override
    {
        return tell(global, (action() == "new"_L1 ? runs::startNewProject
                                                  : runs::renameProject)(treeOptions(global), m_id));
    }

private:
    QString m_id;
};

const RegisterCommand<ProjectCommand> registerProject;

} // namespace
} // namespace csis::cli
