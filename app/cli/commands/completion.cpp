// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/completionscript.h"
#include "app/cli/console.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class CompletionCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"completion", "Print a shell completion script", CommandGroup::Reference, DryRun::readOnly(), {}, "completion bash"};
    }

    void declare(OptionSet &options) override
    {
        options.text("shell", m_shell, "bash, zsh or fish", OptionSet::Presence::Required, {u"bash"_s, u"zsh"_s, u"fish"_s});
    }

    int execute(const GlobalOptions &) override
    {
        print(completionScript(m_shell));
        return 0;
    }

private:
    QString m_shell;
};

const RegisterCommand<CompletionCommand> registerCompletion;

} // namespace

} // namespace csis::cli
