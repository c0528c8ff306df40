// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/system.h"
#include "workers/process/hints.h"
#include "workers/sandbox/sandbox.h"

#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/base/text.h"
#include "workers/runs/runfolder.h"
#include "workers/runs/sandboxrecords.h"
#include "workers/runs/target.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

int fail(const Error &error)
{
    complain(u"sandbox: "_s + error.message);
    return 1;
}

void printStatus(const GlobalOptions &global, const csis::sandbox::Sandbox &sandbox, const std::optional<csis::sandbox::Running> &running)
{
    if (global.json) {
        QJsonObject object{{u"running"_s, running.has_value()}, {u"folder"_s, sandbox.folder()}, {u"log"_s, sandbox.logFile()}};
        if (running) {
            object.insert(u"pid"_s, running->pid);
            object.insert(u"endpoint"_s, running->endpoint.toString());
            object.insert(u"started"_s, running->started);
        }
        printJson(object);
    } else if (running) {
        printLine(tr("sandbox, no real cloud: running at %1 (process %2, log %3)")
                      .arg(running->endpoint.toString())
                      .arg(running->pid)
                      .arg(sandbox.logFile()));
    } else {
        printLine(tr("sandbox: not running"));
    }
}

Result<runs::LoadedTree> soundTree(const GlobalOptions &global)
{
    Result<runs::LoadedTree> tree =
        runs::loadTree({treeRoot(global), overlayPaths(global), global.undeclare, runs::Target::Sandbox}, files::SystemClock().now());
    if (tree && !tree->loads)
        return failure(u"sandbox.tree"_s, tr("cannot load the project; run `%1`")
                                        .arg(process::hints().command({u"validate"_s, u"--target"_s, u"sandbox"_s})));
    return tree;
}

int start(const GlobalOptions &global, csis::sandbox::Sandbox &sandbox, int timeout)
{
    const Result<runs::LoadedTree> tree = soundTree(global);
    if (!tree)
        return fail(tree.error());
    if (const auto made = runs::makePrivateFolder(treeRoot(global)); !made)
        return fail(made.error());
    const Result<csis::sandbox::Running> running = sandbox.start(*tree->configuration, tree->meta, timeout * 1000);
    if (!running)
        return fail(running.error());
    printStatus(global, sandbox, *running);
    return 0;
}

// What a script started by hand needs, as lines for a shell.
int environment(const GlobalOptions &global, csis::sandbox::Sandbox &sandbox)
{
    const std::optional<csis::sandbox::Running> running = sandbox.status();
    if (!running)
        return fail({{}, tr("not running; run `%1` first").arg(mention(Remedies::startSandbox()))});
    const Result<runs::LoadedTree> tree = soundTree(global);
    if (!tree)
        return fail(tree.error());
    const Result<runs::TargetEnvironment> target = runs::prepareTarget(treeRoot(global), runs::Target::Sandbox, *tree, true);
    if (!target)
        return fail(target.error());
    const QProcessEnvironment before = QProcessEnvironment::systemEnvironment();
    QJsonObject object;
    QStringList names = target->environment.keys();
    names.sort();
    for (const QString &name : std::as_const(names)) {
        const QString value = target->environment.value(name);
        if (name != runs::targetVariable && before.contains(name) && before.value(name) == value)
            continue;
        object.insert(name, value);
        if (!global.json)
            printLine(u"export %1=%2"_s.arg(name, shellQuote(value)));
    }
    for (const QString &name : before.keys()) {
        if (target->environment.contains(name))
            continue;
        object.insert(name, QJsonValue::Null);
        if (!global.json)
            printLine(u"unset "_s + name);
    }
    if (global.json)
        printJson(object);
    return 0;
}

class SandboxCommand : public Command
{
public:
    CommandInfo info() const override
    {
        constexpr unsigned folder = Globals::RootDir | Globals::Json;
        constexpr unsigned project = folder | Globals::Overlay | Globals::Undeclare;
        const QString useStatus = tr("`sandbox status` shows whether the emulator is running.");
        return {"sandbox", "Control the project's local AWS emulator", CommandGroup::Main,
                {{"start", "Start the emulator", DryRun::rejected(useStatus), {project}},
                 {"stop", "Stop the emulator", DryRun::rejected(useStatus), {folder}},
                 {"status", "Report whether the emulator is running", DryRun::readOnly(), {folder}},
                 // Studio passes its overlays to reset and move-records.
                 {"reset", "Delete everything in the sandbox",
                  DryRun::rejected(tr("`drift --target sandbox` checks the resources that the sandbox has now.")),
                  {folder | Globals::Overlay, Globals::Undeclare}},
                 {"env", "Print the shell commands that point other tools at the emulator", DryRun::readOnly(), {project}},
                 {"move-records", "Move what an older version recorded for the sandbox out of meta-state",
                  DryRun::rejected(tr("Omit it to move the records. The original files are backed up first.")), {folder | Globals::Overlay}}},
                "sandbox reset"};
    }

    void declare(OptionSet &options) override
    {
        options.number("--timeout", m_timeout, "Seconds to wait for the emulator", 1, 3600).onlyFor({"start", "stop"});
    }

    int execute(const GlobalOptions &global) override
    {
        csis::sandbox::Sandbox sandbox(treeRoot(global));
        if (action() == "start"_L1)
            return start(global, sandbox, m_timeout);
        if (action() == "move-records"_L1)
            return tell(global, runs::moveSandboxRecords(treeRoot(global)));
        if (action() == "env"_L1)
            return environment(global, sandbox);
        if (action() == "status"_L1) {
            const auto running = sandbox.status();
            printStatus(global, sandbox, running);
            return running ? 0 : 3;
        }
        if (action() == "reset"_L1) {
            if (const auto done = sandbox.reset(); !done)
                return fail(done.error());
            if (!global.json)
                complain(tr("Deleted everything in the sandbox."));
            printStatus(global, sandbox, sandbox.status());
            return 0;
        }
        const Result<bool> stopped = sandbox.stop(m_timeout * 1000);
        if (!stopped)
            return fail(stopped.error());
        if (global.json)
            printJson(QJsonObject{{u"stopped"_s, *stopped}});
        else
            printLine(*stopped ? tr("sandbox: stopped") : tr("sandbox: not running"));
        return 0;
    }

private:
    int m_timeout = 60;
};

const RegisterCommand<SandboxCommand> registerSandbox;

} // namespace
} // namespace csis::cli
