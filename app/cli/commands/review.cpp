// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "core/base/result.h"
#include "core/runreview/shortreview.h"
#include "workers/desk/reviewfiles.h"
#include "workers/files/system.h"
#include "workers/runs/machines.h"

#include <QDir>

#include <limits>

namespace csis::cli {

namespace {

class ReviewCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"review",           "Print the review of a run as Markdown",
                CommandGroup::Main, DryRun::readOnly(),
                {Globals::RootDir}, "review > plan.md\nreview 2026_11_30t08_13_18_847966"};
    }

    void declare(OptionSet &options) override
    {
        options.text("RUN", m_run, "ID of a run in .csis/runs (default: the latest run)");
        options.number("--max-bytes", m_maxBytes,
                       "Drop details until the review fits; keep blocks and destroys", 1, unlimited);
    }

    int execute(const GlobalOptions &global) override
    {
        runs::TreeOptions options;
        options.root = QDir(global.rootDir).absolutePath();
        Result<runreview::ReviewBuilder> run = desk::readRun(options.root, m_run);
        if (!run) {
            complain(run.error().message);
            return 1;
        }
        options.target = run->build().sandbox ? runs::Target::Sandbox : runs::Target::Cloud;
        // The configuration only supplies item names, so a broken one does not prevent the review.
        if (const auto project = runs::loadTree(options, files::SystemClock().now());
            project && project->configuration)
            run->addNames(*project->configuration, project->meta);
        const Result<QString> text = runreview::markdownWithin(run->build(), m_maxBytes);
        if (!text) {
            complain(text.error().message);
            return 1;
        }
        print(*text);
        return 0;
    }

private:
    static constexpr int unlimited = std::numeric_limits<int>::max();

    QString m_run;
    int m_maxBytes = unlimited;
};

const RegisterCommand<ReviewCommand> reviewCommand;

} // namespace

} // namespace csis::cli
