// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "workers/files/system.h"
#include "workers/runs/events.h"
#include "workers/runs/statemigration.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

runs::MigrationAnswer migrate(const GlobalOptions &global, const QString &action, const runs::MigrationRequest &request)
{
    if (action == "backup"_L1)
        return runs::backupState(request);
    const Result<runs::LoadedTree> tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
    if (!tree)
        return {1, {u"Error reading config file : "_s + tree.error().message}};
    if (!tree->loads) {
        runs::MigrationAnswer answer{1, {}};
        for (const Diagnostic &one : tree->diagnostics)
            answer.lines.append(formatDiagnostic(one));
        return answer;
    }
    return action == "begin"_L1 ? runs::beginMigration(request, *tree) : runs::finishMigration(request);
}

class StateMigrationCommand : public Command
{
public:
    CommandInfo info() const override
    {
        const auto step = [](const char *name, const char *summary) {
            return Action{name, summary, DryRun::rejected(tr("`validate` reports the states that need a migration.")),
                          {Globals::Project | Globals::Json}};
        };
        return {"state-migration", "Perform one step of a migration to another state backend", CommandGroup::Scripts,
                {step("begin", "Check both locations and back up the state"), step("finish", "Record the new location in meta-state"),
                 step("backup", "Back up the state")}};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.text("--workspace", m_request.workspace, "The builder whose state is migrated", Required).takesRoot();
        options.text("--run", m_request.run, "The ID of the run", Required);
        options.text("--tofu", m_request.tool, "The OpenTofu or Terraform executable (default: tofu)").takesFile().onlyFor({"begin", "backup"});
        options.text("--backend-config", m_request.backendConfig, "The settings file of the new backend").takesFile().onlyFor({"begin"}, IfIgnored::Fail);
        options.text("--location", m_request.location, "The new state location").onlyFor({"begin"}, IfIgnored::Fail);
    }

    int execute(const GlobalOptions &global) override
    {
        m_request.root = treeRoot(global);
        m_request.folder = QDir::currentPath();
        const runs::MigrationAnswer answer = migrate(global, action(), m_request);
        for (const QString &line : answer.lines)
            complain(line);
        if (global.json)
            printJson(QJsonObject{{u"exit"_s, answer.exit}, {u"text"_s, answer.lines.join(u'\n')}});
        return answer.exit;
    }

private:
    runs::MigrationRequest m_request;
};

const RegisterCommand<StateMigrationCommand> registerStateMigration;

} // namespace
} // namespace csis::cli
