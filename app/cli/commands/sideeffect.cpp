// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/runs/sideeffects.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class SideEffectCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"side-effect", "List or perform the work that a gated plan needs outside OpenTofu",
                CommandGroup::Scripts};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.text("action", m_request.action, "list, or the side effect to perform", Required,
                     {u"list"_s, u"check-detached"_s, u"stop"_s, u"snapshot"_s, u"final-snapshot"_s,
                      u"empty"_s, u"delete-snapshot"_s, u"restore"_s});
        options.list("items", m_request.items, "The storage or instance; for list, ACTION:NAME entries");
        options.text("--lifecycle", m_request.lifecycle, "The lifecycle of the root module", Required,
                     {u"storage"_s, u"instances"_s});
        options.text("--root", m_request.root, "The builder of the root module", Required);
        options.text("--apply-runtime", m_request.applyRuntime, "The value that the run was given");
        options.text("--tofu", m_request.tool, "The program that shows the plan (default: tofu)");
        options.text("--plan-json", m_request.planJson, "The plan's JSON, as saved by gate-plan");
    }

    int execute(const Arguments &global) override
    {
        if (m_request.action != "list"_L1 && (global.dryRun || m_request.items.size() != 1)) {
            complain(
                tr("side-effect %1 changes AWS. It needs one name and --no-dry-run.").arg(m_request.action));
            return 2;
        }
        m_request.tree = treeOptions(global);
        const Result<void> done = runs::runSideEffect(m_request, printLine);
        if (done)
            return 0;
        complain(done.error().message);
        return done.error().id == "side-effect.unsafe"_L1 || done.error().id == "side-effect.ungated"_L1 ? 3
                                                                                                         : 1;
    }

private:
    runs::SideEffectRequest m_request;
};

const RegisterCommand<SideEffectCommand> sideEffectCommand;

} // namespace
} // namespace csis::cli
