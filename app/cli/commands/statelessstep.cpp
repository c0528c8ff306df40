// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "workers/files/materialize.h"
#include "workers/files/system.h"
#include "workers/pipeline/applycheck.h"
#include "workers/process/signals.h"
#include "workers/runs/target.h"
#include "workers/stateless/builderroot.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class StatelessStepCommand : public Command
{
public:
    CommandInfo info() const override
    {
        const auto step = [](const char *name, const char *summary) {
            return Action{name,
                          summary,
                          DryRun::rejected(tr("`plan` shows what an apply would change.")),
                          {Globals::Project}};
        };
        return {"stateless-step",
                "Run one step for a builder that uses a stateless backend",
                CommandGroup::Scripts,
                {step("plan", "Discover the resources and save a plan"),
                 step("check", "Check that the saved plan is still current"),
                 step("apply", "Apply the saved plan, which must have passed the gate"),
                 step("outputs", "Write the outputs for the root modules that read them"),
                 step("export", "Build a state from the tagged resources")}};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.text("--root", m_request.builder, "The builder of the root module", Required).takesRoot();
        options.text("--estate", m_request.estate, "The name in the ownership tags", Required);
        options.text("--tofu", m_request.tool, "The program to run", Required).takesFile();
        options.list("--tofu-argument", m_request.arguments, "An additional option for that program");
        options
            .text("--import-state", m_request.importedState,
                  "Add ownership tags to the resources in this state")
            .takesFile()
            .onlyFor({"plan"}, IfIgnored::Fail);
    }

    QString validate(const GlobalOptions &global) const override
    {
        return global.noDryRun ? QString() : tr("stateless-step contacts AWS and needs --no-dry-run.");
    }

    int execute(const GlobalOptions &global) override
    {
        const Result<void> done =
            runs::loadTree(treeOptions(global), files::SystemClock().now())
                .and_then([this](const runs::LoadedTree &tree) { return perform(tree); });
        if (!done)
            complain(done.error().message);
        return done ? 0 : 1;
    }

private:
    // `outputs` runs in the working copy of the root module that reads them.
    Result<QString> workingCopy(const runs::LoadedTree &tree) const
    {
        if (action() != "outputs"_L1)
            return QDir::currentPath();
        const config::ConfigurationPtr configuration = runs::configurationForTarget(tree);
        const QString generated =
            QDir(configuration->root)
                .absoluteFilePath(
                    aws::placeOf(*configuration, u"storage"_s, m_request.builder, u"storage-generation"_s)
                        .folder);
        if (!QFileInfo(generated).isDir())
            return failure(u"stateless.root"_s, tr("The root module of '%1' has not been generated. Include "
                                                   "the storage lifecycle in this run.")
                                                    .arg(m_request.builder));
        return files::materialize(generated, configuration->root,
                                  configuration->settings.generationDirectory);
    }

    Result<void> perform(const runs::LoadedTree &tree)
    {
        if (!tree.loads)
            return failure(
                u"stateless.root"_s,
                tr("The configuration has errors. Run `%1` to see them.").arg(mention(Remedies::validate())));
        const Result<QString> folder = workingCopy(tree);
        if (!folder)
            return std::unexpected(folder.error());
        if (const std::optional<QString> reason =
                action() == "apply"_L1 ? runs::planNotJudged() : std::nullopt)
            return failure(u"stateless.plan"_s, *reason);
        m_request.folder = *folder;
        const auto report = [](const Diagnostic &diagnostic) {
            if (diagnostic.severity != Severity::Info)
                complain(formatDiagnostic(diagnostic));
        };
        stateless::BuilderRoot root(m_request, tree, {printLine, report});
        const process::StopSignals signals;
        QObject::connect(&signals, &process::StopSignals::arrived, &root, &stateless::BuilderRoot::stop);
        if (action() == "plan"_L1)
            return root.plan();
        if (action() == "check"_L1)
            return root.check();
        if (action() == "apply"_L1)
            return root.apply(print);
        return action() == "outputs"_L1 ? root.refreshOutputs() : root.exportState();
    }

    stateless::BuilderRequest m_request;
};

const RegisterCommand<StatelessStepCommand> statelessStepCommand;

} // namespace
} // namespace csis::cli
