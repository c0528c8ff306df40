// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "core/base/names.h"
#include "workers/runs/itemcommands.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class UndeleteCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"undelete", "Restore a destroyed EBS storage from its final snapshot",
                CommandGroup::Resources, "cs-image-system undelete storage results"};
    }

    void declare(OptionSet &options) override
    {
        options.text("kind", m_kind, "What to restore", OptionSet::Presence::Required, {u"storage"_s});
        options.text("name", m_name, "The name of the storage", OptionSet::Presence::Required);
    }

    int execute(const Arguments &global) override
    {
        return tell(global, runs::undeleteStorage(treeOptions(global), safeName(m_name)));
    }

private:
    QString m_kind;
    QString m_name;
};

const RegisterCommand<UndeleteCommand> undeleteCommand;

} // namespace
} // namespace csis::cli
