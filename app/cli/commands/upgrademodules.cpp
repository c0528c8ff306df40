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
    static QStringList notesOn(const files::ModuleUpgrade &upgrade)
    {
        QStringList notes;
        for (const auto &[module, blocks] : upgrade.kept.asKeyValueRange())
            notes.append(
                tr("The Python program's module %1 stays as it is, because upgrading it would destroy %2. If "
                   "nothing uses it, delete its directory and run this command again.")
                    .arg(module, blocks.join(u", "_s)));
        if (upgrade.fromPython.contains("aws_instance"_L1))
            notes.append(tr("After the upgrade, an apply makes existing instances require IMDSv2."));
        if (upgrade.fromPython.contains("aws_storage_s3"_L1))
            notes.append(tr("After the upgrade, an apply blocks public access to buckets, turns off their "
                            "ACLs and removes an undeclared Name tag."));
        return notes;
    }

    runs::CommandAnswer upgradeCopy(const runs::TreeOptions &options) const
    {
        const Clock::Instant now = files::SystemClock().now();
        const auto tree = runs::loadTree(options, now);
        if (const auto failed = runs::loadFailure(tree))
            return *failed;
        const QString base = tree->configuration->settings.config.moduleSourceBase;
        const QString copy = runs::moduleDirectory(*tree->configuration);
        const bool hasLostThem =
            !tree->configuration->settings.uuid.isEmpty() && !tree->configuration->modules.missing.isEmpty();
        if (!QDir(copy).exists() && !hasLostThem && !runs::lacksImpliedModules(*tree->configuration))
            return runs::refusal(
                tr("module_source_base (%1) is not a local directory, so there is no copy to upgrade.")
                    .arg(base));
        const auto upgrade = files::dataFolder().and_then(
            [&](const QString &data) { return files::compareModules(data + u"/tfmodules"_s, copy); });
        if (!upgrade)
            return runs::refusal(upgrade.error().message);
        const QStringList notes = notesOn(*upgrade);
        if (upgrade->changes.isEmpty())
            return {0,
                    {},
                    notes + QStringList{notes.isEmpty() ? tr("The modules are up to date.")
                                                        : tr("The other modules are up to date.")}};
        QString diff;
        for (const files::ModuleChange &change : upgrade->changes)
            diff += change.diff();
        diff.chop(1);
        if (!m_write)
            return {
                0,
                {diff},
                notes +
                    QStringList{tr(
                        "Nothing was changed. Use --write to update these files, which also overwrites your "
                        "own edits to them.")}};
        const auto backup =
            runs::makePrivateFolder(options.root).transform([&](const QString &folder) -> QString {
                return folder + u"/module-backups/"_s + runId(now);
            });
        if (const auto written = backup.and_then(
                [&](const QString &folder) { return files::upgradeModules(upgrade->changes, copy, folder); });
            !written)
            return runs::refusal(written.error().message);
        return {0,
                {diff},
                notes +
                    QStringList{tr("The modules were updated. The previous files are in %1.").arg(*backup)}};
    }

    bool m_write = false;
};

const RegisterCommand<UpgradeModulesCommand> registerUpgradeModules;

} // namespace
} // namespace csis::cli
