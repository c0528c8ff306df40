// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/lifecycle/loststate.h"
#include "core/model/singlefile.h"
#include "workers/files/system.h"
#include "workers/project/singlefileproject.h"
#include "workers/runs/firstkeys.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// Turns a single-file project into one with directories.
class WriteDefaultsCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"write-defaults",
                "Replace csis.yaml with separate files that declare every implied value",
                CommandGroup::Resources,
                DryRun::supported(tr("Prints the files instead of writing them.")),
                {Globals::Project | Globals::Json},
                "write-defaults"};
    }

    void declare(OptionSet & /*options*/) override {}

    int execute(const GlobalOptions &global) override { return tell(global, write(global)); }

private:
    static runs::CommandAnswer write(const GlobalOptions &global)
    {
        const auto tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return *failed;
        // The state may be in the bucket already, if the keys of the first apply were never committed.
        const auto located = runs::lacksStateKey(*tree) && lifecycle::needsStoredState(tree->meta)
                                 ? runs::loadWithFirstKeys(treeOptions(global), files::SystemClock().now())
                                 : tree;
        const auto replacements = located.and_then(runs::filesWithDefaults);
        if (!replacements)
            return runs::refusal(replacements.error().message);
        if (global.dryRun) {
            QStringList texts;
            for (const auto &[path, bytes] : replacements->asKeyValueRange())
                texts.append(u"# %1\n%2"_s.arg(path, QString::fromUtf8(bytes)));
            return {0, texts, {tr("Nothing was written.")}};
        }
        // Only a single file gets its modules from the first run. A project that has lost them restores its
        // own.
        if (runs::lacksImpliedModules(*tree->configuration) && !runs::hasRunBefore(*tree->configuration)) {
            if (const Result<void> copied = runs::copyImpliedModules(*tree->configuration, false); !copied)
                return runs::refusal(copied.error().message);
        }
        if (const Result<void> written = runs::replaceSingleFile(*tree, *replacements); !written)
            return runs::refusal(written.error().message);
        return {0,
                replacements->keys(),
                {tr("These files replace %1. They generate the same root modules.").arg(model::singleFile)}};
    }
};

const RegisterCommand<WriteDefaultsCommand> registerWriteDefaults;

} // namespace
} // namespace csis::cli
