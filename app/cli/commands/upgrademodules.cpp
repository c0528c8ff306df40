// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/base/names.h"
#include "workers/files/moduleupgrade.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/project/singlefileproject.h"
#include "workers/runs/runfolder.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class UpgradeModulesCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"upgrade-modules",
                "Compare the project's copy of the OpenTofu modules with this version's, and update it",
                CommandGroup::Resources,
                DryRun::supported(tr("Only prints the differences, even with --write.")),
                {Globals::Project | Globals::Json},
                "upgrade-modules\nupgrade-modules --write"};
    }

    void declare(OptionSet &options) override
    {
        options.flag("--write", m_write, "Update the files, after saving a backup");
    }

    int execute(const GlobalOptions &global) override
    {
        m_write = m_write && !global.dryRun;
        return tell(global, upgradeCopy(treeOptions(global)));
    }

private:
    runs::CommandAnswer upgradeCopy(const runs::TreeOptions &options) const
    {
        const Clock::Instant now = files::SystemClock().now();
        const auto tree = runs::loadTree(options, now);
        if (const auto failed = runs::loadFailure(tree))
            return *failed;
        const QString base = tree->configuration->settings.config.moduleSourceBase;
        const QString copy = QDir(options.root).absoluteFilePath(base);
        if (!QDir(copy).exists() && !runs::lacksImpliedModules(*tree->configuration))
            return runs::refusal(
                tr("module_source_base (%1) is not a local directory, so there is no copy to upgrade.")
                    .arg(base));
        const auto changes = files::dataFolder().and_then(
            [&](const QString &data) { return files::compareModules(data + u"/tfmodules"_s, copy); });
        if (!changes)
            return runs::refusal(changes.error().message);
        if (changes->isEmpty())
            return {0, {}, {tr("The modules are up to date.")}};
        QString diff;
        for (const files::ModuleChange &change : *changes)
            diff += change.diff();
        diff.chop(1);
        if (!m_write)
            return {0,
                    {diff},
                    {tr("Nothing was changed. Use --write to update these files, which also overwrites your "
                        "own edits to them.")}};
        const auto backup =
            runs::makePrivateFolder(options.root).transform([&](const QString &folder) -> QString {
                return folder + u"/module-backups/"_s + runId(now);
            });
        if (const auto written = backup.and_then(
                [&](const QString &folder) { return files::upgradeModules(*changes, copy, folder); });
            !written)
            return runs::refusal(written.error().message);
        return {0, {diff}, {tr("The modules were updated. The previous files are in %1.").arg(*backup)}};
    }

    bool m_write = false;
};

const RegisterCommand<UpgradeModulesCommand> registerUpgradeModules;

} // namespace
} // namespace csis::cli
