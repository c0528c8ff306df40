// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/pipeline/sideeffects.h"
#include "workers/runs/stepadvice.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class SideEffectCommand : public Command
{
public:
    CommandInfo info() const override
    {
        const auto step = [](const char *name, const char *summary) {
            return Action{name,
                          summary,
                          DryRun::rejected(tr("`plan` lists the side effects of an apply.")),
                          {Globals::Project}};
        };
        return {
            "side-effect",
            "List or perform the work that a gated plan needs outside OpenTofu",
            CommandGroup::Scripts,
            {step("list", "Record the side effects of the plan with their resource IDs"),
             step("check-detached", "Check that no instance uses a storage"),
             step("detach", "Detach the volumes that move to another instance, or one that is replaced"),
             step("stop", "Stop an instance"), step("snapshot", "Take the snapshot that archives a volume"),
             step("final-snapshot", "Take the final snapshot of a volume"),
             step("root-snapshot", "Take the final snapshot of an instance's root volume"),
             step("empty", "Delete all objects in a bucket"),
             step("delete-snapshot", "Delete the snapshot of an archived storage"),
             step("delete-leftover", "Delete what an unfinished apply left outside the state"),
             step("set-types", "Change the types of a builder's stopped instances"),
             step("release-addresses", "Release the public addresses of a builder's instances"),
             step("secure-ssh", "Turn off password logins before a builder's instances open their SSH port"),
             step("assign-addresses", "Give a builder's instances their public addresses"),
             step("grant-access", "Let each instance use its own buckets and secrets, and no others"),
             step("update-instances",
                  "Update the accounts and file systems of a builder's running instances"),
             step("restore", "Check a restored volume, and delete the snapshot that it came from")}};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.list("items", m_request.items,
                     "The storage, instance or builder; for list, ACTION:NAME entries");
        options.text("--lifecycle", m_request.lifecycle, "The lifecycle of the root module", Required,
                     {u"storage"_s, u"instances"_s});
        options.text("--root", m_request.root, "The builder of the root module", Required).takesRoot();
        options.text("--apply-runtime", m_request.applyRuntime, "The value that the run was given")
            .takesRuntime();
        options.text("--tofu", m_request.tool, "The program that shows the plan (default: tofu)")
            .takesFile()
            .onlyFor({"list"});
        options.text("--plan-json", m_request.planJson, "The plan's JSON, as saved by gate-plan")
            .takesFile()
            .onlyFor({"list"});
    }

    QString validate(const GlobalOptions &global) const override
    {
        if (action() == "list"_L1 || (global.noDryRun && m_request.items.size() == 1))
            return {};
        return tr("side-effect %1 changes AWS. It needs one name and --no-dry-run.").arg(action());
    }

    int execute(const GlobalOptions &global) override
    {
        m_request.action = action();
        m_request.tree = treeOptions(global);
        const Result<void> done = runs::runSideEffect(m_request, printLine);
        if (done)
            return 0;
        complain(done.error().message);
        runs::StepAdvice::leave(done.error());
        return done.error().id == "side-effect.unsafe"_L1 || done.error().id == "side-effect.ungated"_L1 ? 3
                                                                                                         : 1;
    }

private:
    runs::SideEffectRequest m_request;
};

const RegisterCommand<SideEffectCommand> sideEffectCommand;

} // namespace
} // namespace csis::cli
