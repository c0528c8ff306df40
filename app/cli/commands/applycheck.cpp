// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/applycheck.h"

#include "app/cli/command.h"
#include "app/cli/console.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class ApplyCheckCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"apply-check", "Check that a root module may be applied now", CommandGroup::Scripts, DryRun::readOnly(),
                {Globals::Target | Globals::Overlay | Globals::Json}};
    }

    void declare(OptionSet &options) override
    {
        options.text("--lifecycle", m_request.lifecycle, "identity, storage, instances or release", OptionSet::Presence::Required,
                     {u"identity"_s, u"storage"_s, u"instances"_s, u"release"_s});
        options.text("--config-root", m_request.configRoot, "The project directory (default: search upward from the current directory)").takesDirectory();
        options.text("--root", m_request.root, "The builder of the root module").takesRoot();
        options.list("--root-alias", m_request.rootAliases, "An alternative name for the root module, such as its runtime").takesRuntime();
        options.text("--apply-runtime", m_request.applyRuntime, "The value that the run was given").takesRuntime();
    }

    int execute(const GlobalOptions &global) override
    {
        m_request.overlays = global.overlays;
        const runs::ApplyCheckAnswer answer = runs::applyCheck(m_request);
        if (global.json)
            printJson(QJsonObject{{u"allowed"_s, answer.allowed}, {u"text"_s, answer.text}});
        if (!answer.allowed)
            complain(answer.text);
        else if (!global.json)
            printLine(answer.text);
        return answer.allowed ? 0 : 3;
    }

private:
    runs::ApplyCheckRequest m_request;
};

const RegisterCommand<ApplyCheckCommand> registerApplyCheck;

} // namespace
} // namespace csis::cli
