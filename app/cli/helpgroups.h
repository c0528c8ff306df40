// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/command.h"

#include <array>
#include <cstddef>

namespace csis::cli {

/// The headings of `--help`, in the order of CommandGroup.
inline constexpr std::array groupHeadings{"Main commands", "Resources and images", "Secrets",
                                          "Setup and reference", "Scripts and CI"};

constexpr const char *groupHeading(CommandGroup group)
{
    return groupHeadings.at(static_cast<std::size_t>(group));
}

struct CommandHelp
{
    const char *name = "";
    CommandGroup group = CommandGroup::Scripts;
    const char *example = ""; ///< the arguments after the command's name
};

/// Covers the commands declared in arguments.cpp. Any that is missing here is listed under Scripts.
inline constexpr auto builtInHelp = std::to_array<CommandHelp>({
    {"validate", CommandGroup::Main, "--account"},
    {"plan", CommandGroup::Main, "storage --target sandbox"},
    {"apply", CommandGroup::Main, "--target sandbox"},
    {"sandbox", CommandGroup::Main, "reset"},
    {"unmount", CommandGroup::Resources, "storage --instance web --storage data --mount-point /mnt/data"},
    {"verify", CommandGroup::Resources, "instance web"},
    {"forget", CommandGroup::Resources, "instance web"},
    {"upgrade", CommandGroup::Resources, "instance web"},
    {"release", CommandGroup::Resources, "workbench --note 'Security updates'"},
    {"dispose", CommandGroup::Resources, "image --retention"},
    {"state", CommandGroup::Resources, "query --strict"},
    {"encrypt", CommandGroup::Secrets, "--file groups/people.yaml --field email"},
    {"decrypt", CommandGroup::Secrets, "--file groups/people.yaml --field email"},
    {"reencrypt", CommandGroup::Secrets, "--dry-run"},
    {"mask", CommandGroup::Secrets, "--min 12"},
    {"public-safe", CommandGroup::Secrets, "--staged"},
    {"preflight", CommandGroup::Reference, "--account"},
    {"schema", CommandGroup::Reference, "storages > storages.json"},
    {"rules", CommandGroup::Reference, "storage.single-attach"},
    {"explain", CommandGroup::Reference, "instance:web.machine_type"},
    {"completion", CommandGroup::Reference, "bash"},
    {"generate", CommandGroup::Scripts, "storage --no-tool"},
    {"run", CommandGroup::Scripts, "storage --no-dry-run --until gate --events -"},
    {"gate-plan", CommandGroup::Scripts, "--planfile tfplan --explain"},
});

inline constexpr const char *helpFooter = R"(Examples:
cs-image-system init-config my-project --from quickstart
cs-image-system --root-dir my-project apply --target sandbox

Run 'cs-image-system COMMAND --help' for the options of a command.)";

} // namespace csis::cli
