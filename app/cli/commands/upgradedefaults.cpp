// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/upgradedefaults.h"

#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"
#include "app/cli/streams.h"
#include "core/config/defaultsupgrade.h"
#include "core/model/singlefile.h"
#include "core/yaml/reader.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/project/projectedits.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// The file is the same for both targets, and only the cloud has instances that matter.
runs::TreeOptions cloudTree(const GlobalOptions &global)
{
    return {treeRoot(global), {}, {}, runs::Target::Cloud};
}

bool hasOutdatedDefaults(const runs::LoadedTree &tree)
{
    return std::ranges::contains(tree.diagnostics, QString(config::outdatedDefaultsId), &Diagnostic::id);
}

runs::CommandAnswer upgradeDefaults(const runs::LoadedTree &tree, bool isDryRun)
{
    const Result<QByteArray> bytes = config::upgradeDefaults(tree.texts.value(model::singleFile));
    if (!bytes)
        return runs::refusal(bytes.error().message);
    if (isDryRun)
        return {0, {QString::fromUtf8(*bytes).trimmed()}, {tr("Nothing was written.")}};
    if (const Result<void> saved = runs::saveIfValid(tree, {{model::singleFile, *bytes}}); !saved)
        return runs::refusal(saved.error().message);
    return {
        0,
        {tr("csis.yaml now has `defaults: 2`. The next apply replaces nothing."),
         tr("Deleting now takes `remove` and leaves a final snapshot, and instances get security updates."),
         tr("Everything else stays as it is, until you delete the keys that were added:"),
         tr("  Without `admin: true`, a user has no sudo."),
         tr("  Without `internet: false`, an instance has internet access."),
         tr("  Without `home: none`, its homes move to a volume with backups.")},
        {}};
}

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
        const auto tree = runs::loadTree(cloudTree(global), files::SystemClock().now());
        if (!tree || !hasOutdatedDefaults(*tree)) {
            if (const auto failed = runs::loadFailure(tree))
                return *failed;
            if (!tree->configuration->isSingleFile)
                return runs::refusal(tr("This is not a single-file project, so it has no implied values."));
            return {0,
                    {},
                    {tr("The project has `defaults: %1`, which is the newest.").arg(model::newestDefaults)}};
        }
        return upgradeDefaults(*tree, global.dryRun);
    }
};

const RegisterCommand<UpgradeDefaultsCommand> registerUpgradeDefaults;

} // namespace

void offerDefaultsUpgrade(const GlobalOptions &global)
{
    if (!Streams::current().isTyped || !Streams::current().isTerminal || global.json || global.dryRun)
        return;
    const QString file = treeRoot(global) + u'/' + model::singleFile;
    const QByteArray text = files::DiskFiles().read(file).value_or(QByteArray());
    if (!config::hasOutdatedDefaults(yaml::read({file, text}).root))
        return;
    const auto tree = runs::loadTree(cloudTree(global), files::SystemClock().now());
    if (tree && hasOutdatedDefaults(*tree) &&
        confirm(tr("This project has `defaults: 1`, which this version no longer runs. Upgrade csis.yaml? "
                   "That keeps its settings and replaces nothing.")))
        tell(global, upgradeDefaults(*tree, false));
}

} // namespace csis::cli
