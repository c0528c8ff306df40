// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/declaredcommand.h"

#include <algorithm>
#include <array>

namespace csis::cli {
namespace {

constexpr std::array commandAliases{Alias{"drift", "state", "query"}};

} // namespace

const Action *DeclaredCommand::action() const
{
    const auto found = std::ranges::find_if(
        info.actions, [this](const Action &one) { return actionName == QLatin1StringView(one.name); });
    return found == info.actions.end() ? nullptr : &*found;
}

DeclaredCommands createCommands()
{
    DeclaredCommands commands;
    for (const CommandFactory &create : commandFactories()) {
        const std::string_view name = commands.emplace_back(create()).info.name;
        for (const Alias &alias : commandAliases) {
            if (name == alias.command)
                commands.emplace_back(create(), &alias);
        }
    }
    commands.sort([](const DeclaredCommand &a, const DeclaredCommand &b) {
        return std::string_view(a.name()) < b.name();
    });
    return commands;
}

} // namespace csis::cli
