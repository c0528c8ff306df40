// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/aws/firstboot.h"
#include "workers/files/system.h"
#include "workers/instances/images.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class ImageCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"image",
                "Register an AMI baked elsewhere, or print what its bake must install",
                CommandGroup::Resources,
                {{"register",
                  "Add an AMI to meta-state as a build of the image",
                  DryRun::rejected(tr("Omit it to add the AMI to meta-state, which changes nothing in AWS.")),
                  {Globals::Project | Globals::Json}},
                 {"prerequisites",
                  "Print the script that a bake must run",
                  DryRun::readOnly(),
                  {Globals::Project | Globals::Json}}},
                "image prerequisites server > prerequisites.sh\nimage register server --ami "
                "ami-0123456789abcdef0"};
    }

    void declare(OptionSet &options) override
    {
        options.text("name", m_image, "The image's name", OptionSet::Presence::Required)
            .namesItem({u"images"_s});
        options.text("--ami", m_ami, "The AMI to register").onlyFor({"register"});
        options.text("--runtime", m_runtime, "The runtime, if the image has several")
            .takesRuntime()
            .onlyFor({"register"});
    }

    int execute(const GlobalOptions &global) override
    {
        if (action() == "prerequisites"_L1)
            return tell(global, prerequisites(global));
        if (m_ami.isEmpty())
            return tell(global, {2, {}, {tr("image register: --ami is required")}});
        return tell(global, runs::registerImage(treeOptions(global), m_image, m_ami, m_runtime));
    }

private:
    runs::CommandAnswer prerequisites(const GlobalOptions &global) const
    {
        const auto tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return *failed;
        const model::Image *image = tree->configuration->image(m_image);
        const model::OsBuilder *os = image ? aws::osBuilderOf(*tree->configuration, *image) : nullptr;
        if (!os)
            return runs::refusal(tr("Image '%1' is not declared, or has no OS builder.").arg(m_image));
        if (os->type == "alpine"_L1)
            return runs::refusal(tr("There is no prerequisite script for Alpine."));
        return {0,
                {u"#!/usr/bin/env bash\nset -euo pipefail\nfail() { echo \"$1\" >&2; exit 1; }"_s,
                 aws::prerequisiteScript(os->type, os->storageTypes)},
                {}};
    }

    QString m_image;
    QString m_ami;
    QString m_runtime;
};

const RegisterCommand<ImageCommand> registerImage;

} // namespace
} // namespace csis::cli
