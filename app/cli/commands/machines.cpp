// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/instances/unmount.h"
#include "workers/instances/verification.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr int maxTimeout = 86400;

class UnmountCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"unmount", "Unmount a storage and write the receipt that the gate requires", CommandGroup::Resources,
                DryRun::rejected(tr("`plan` lists the storages that an apply would unmount.")), {Globals::Project | Globals::Json},
                "unmount storage --instance web --storage data --mount-point /mnt/data", Deployed::Records};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.text("what", m_kind, "storage", Required, {u"storage"_s});
        options.text("--instance", m_request.instance, "The name of the instance", Required).takesName({u"instances"_s});
        options.text("--storage", m_request.storage, "The storage to unmount", Required).takesName({u"storages"_s});
        options.text("--mount-point", m_request.mountPoint, "The mount point on the instance", Required);
        options.text("--workdir", m_request.workdir, "Where to write the receipt (default: the current directory)").takesDirectory();
        options.flag("--confirm", m_request.confirm, "Confirm that nothing is mounted, without contacting the instance");
        options.flag("--recheck", m_request.recheck, "Keep the receipt, unless it is of a stopped instance that has started since");
        options.number("--timeout", m_request.timeout, "Seconds to wait for the instance (default: 300)", 1, maxTimeout);
    }

    int execute(const GlobalOptions &global) override
    {
        m_request.tree = deployedWithWarnings(global).options;
        m_request.workdir = absolutePath(m_request.workdir);
        m_request.progress = complain;
        return tell(global, runs::unmountStorage(m_request, QProcessEnvironment::systemEnvironment()));
    }

private:
    QString m_kind;
    runs::UnmountRequest m_request;
};

const RegisterCommand<UnmountCommand> registerUnmount;

class VerifyCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"verify", "Check that an instance booted correctly", CommandGroup::Resources,
                {{"instance", "Check the instance now, and record the result",
                  DryRun::rejected(tr("`verify assert` reports the last recorded result.")), {Globals::Project | Globals::Json}, Deployed::Requests},
                 {"assert", "Report the last recorded result", DryRun::readOnly(), {Globals::RootDir | Globals::Target | Globals::Json}}},
                "verify instance web"};
    }

    void declare(OptionSet &options) override
    {
        options.text("name", m_request.instance, "The name of the instance", OptionSet::Presence::Required).namesInstance();
        options.text("--expect-build", m_request.expectBuild, "The expected image build (default: the recorded build)")
            .onlyFor({"instance"}, IfIgnored::Fail);
        options.number("--timeout", m_request.timeout, "Seconds to wait for the launch script (default: 600)", 1, maxTimeout).onlyFor({"instance"});
        options.flag("--record-only", m_request.recordOnly, "Record a failure but exit with code 0").onlyFor({"instance"});
    }

    int execute(const GlobalOptions &global) override
    {
        if (action() == "assert"_L1)
            return tell(global, runs::assertVerified(treeOptions(global), m_request.instance));
        if (const auto rejected = deployedWithWarnings(global).rejectOutdated({m_request.instance}))
            return tell(global, *rejected);
        m_request.tree = deployed(global).options;
        return tell(global, runs::verifyInstance(m_request, QProcessEnvironment::systemEnvironment()));
    }

private:
    runs::VerifyRequest m_request;
};

const RegisterCommand<VerifyCommand> registerVerify;

} // namespace
} // namespace csis::cli
