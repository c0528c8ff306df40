// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/base/remedies.h"
#include "core/config/defaultsupgrade.h"
#include "core/model/singlefile.h"
#include "workers/files/system.h"
#include "workers/project/projectedits.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// Moves a single-file project to the newest implied values.
class UpgradeDefaultsCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"upgrade-defaults",
                "Move csis.yaml to the newest implied values, without replacing anything",
                CommandGroup::Resources,
                DryRun::supported(tr("Prints the file instead of writing it.")),
                {Globals::Project | Globals::Json},
                "upgrade-defaults"};
    }

    void declare(OptionSet & /*options*/) override {}

    int execute(const GlobalOptions &global) override { return tell(global, upgradeFile(global)); }

private:
    static runs::CommandAnswer upgradeFile(const GlobalOptions &global)
    {
        const auto tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return *failed;
        const int version = tree->configuration->defaultsVersion;
        if (version == 0)
            return runs::refusal(tr("This is not a single-file project, so it has no implied values."));
        if (version == model::newestDefaults)
            return {0, {}, {tr("The project has `defaults: %1`, which is the newest.").arg(version)}};
        const Result<QByteArray> bytes = config::upgradeDefaults(tree->texts.value(model::singleFile));
        if (!bytes)
            return runs::refusal(bytes.error().message);
        if (global.dryRun)
            return {0, {QString::fromUtf8(*bytes).trimmed()}, {tr("Nothing was written.")}};
        if (const Result<void> saved = runs::saveIfValid(*tree, {{model::singleFile, *bytes}}); !saved)
            return runs::refusal(saved.error().message);
        return {
            0,
            {tr("csis.yaml now has `defaults: 2`. The next apply changes only tags."),
             tr("Unless `config` says otherwise, deleting now takes `remove` and leaves a final snapshot."),
             tr("Existing users and instances stay as they are. To change that, delete these lines and "
                "apply:"),
             tr("  `admin: true`      takes sudo away from a user"),
             tr("  `internet: false`  gives an instance internet access; `bootstrap` then removes the "
                "endpoints"),
             tr("  `home: none`       moves its homes to a volume with backups"),
             tr("Idle stop and file systems also need `%1`.").arg(mention(Remedies::upgradeModules()))},
            {}};
    }
};

const RegisterCommand<UpgradeDefaultsCommand> registerUpgradeDefaults;

} // namespace
} // namespace csis::cli
