// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "core/base/remedies.h"
#include "workers/desk/preflight.h"
#include "workers/files/system.h"
#include "workers/runs/tree.h"
#include "workers/tools/providers.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class PreflightCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"preflight", "Check the tools and AWS sessions that a run needs", CommandGroup::Reference, DryRun::readOnly(),
                {Globals::RootDir | Globals::Overlay | Globals::Undeclare | Globals::Json}, "preflight --account"};
    }

    void declare(OptionSet &options) override
    {
        options.flag("--strict", m_strict, "Exit with code 1 if a session may expire during a run");
        options.flag("--account", m_account, "Also verify the credentials with AWS");
    }

    int execute(const GlobalOptions &global) override
    {
        constexpr int notReady = 2;
        const QString root = treeRoot(global);
        const Result<runs::LoadedTree> tree =
            runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (!tree || !tree->configuration) {
            complain(u"preflight: "_s + (tree ? tr("cannot read the project; run `%1`").arg(mention(Remedies::validate())) : tree.error().message));
            return notReady;
        }
        const desk::Preflight found = desk::preflight(root, *tree->configuration, tools::toolEnvironment(),
                                                      {.strict = m_strict, .account = m_account, .now = QDateTime::currentSecsSinceEpoch()});
        if (global.json) {
            printJson(found.json);
            return found.exit;
        }
        for (const QString &line : found.lines)
            printLine(line);
        for (const QString &line : found.troubles)
            complain(line);
        return found.exit;
    }

private:
    bool m_strict = false;
    bool m_account = false;
};

const RegisterCommand<PreflightCommand> registerPreflight;

} // namespace
} // namespace csis::cli
