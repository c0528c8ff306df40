// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/usagecheck.h"

#include "app/cli/console.h"
#include "app/cli/jsonoutput.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr auto globalNames =
    std::to_array<std::pair<unsigned, const char *>>({{Globals::RootDir, "--root-dir"},
                                                      {Globals::Target, "--target"},
                                                      {Globals::Overlay, "--overlay"},
                                                      {Globals::Undeclare, "--undeclare"},
                                                      {Globals::Json, "--json"},
                                                      {Globals::Verbose, "--verbose"}});

} // namespace

QString checkUsage(const Command &command, const Action &action, const OptionSet &options,
                   const GlobalOptions &global, const IsGiven &isGiven)
{
    const QString name = command.fullName();
    const DryRun &dryRun = action.dryRun;
    if (global.dryRun && dryRun.isRejected && (dryRun.option.empty() || isGiven(dryRun.option)))
        return tr("Error: `%1` does not support --dry-run, so nothing was done. %2")
            .arg((name + u' ' + QString::fromLatin1(dryRun.option)).trimmed(), dryRun.text);

    QStringList ignored;
    for (const Option &option : options.all()) {
        const std::string_view names = option.name;
        if (isUsedBy(option, action) || !isGiven(names.substr(0, names.find(','))))
            continue;
        const QString described =
            tr("%1 (an option of %2)")
                .arg(QString::fromLatin1(names).replace(",!"_L1, "/"_L1), actionNames(option));
        if (option.ifIgnored == IfIgnored::Fail)
            return unsafeToIgnore(name, described);
        ignored.append(described);
    }
    for (const auto &[flag, option] : globalNames) {
        // --no-verbose asks for nothing, and JsonOutput serves a command that does not read --json.
        if (flag == Globals::Json || (action.globals.used & flag) != 0 ||
            !(flag == Globals::Verbose ? global.verbose : isGiven(option)))
            continue;
        if ((action.globals.unsafeToIgnore & flag) != 0)
            return unsafeToIgnore(name, QString::fromLatin1(option));
        ignored.append(QString::fromLatin1(option));
    }
    for (const QString &option : std::as_const(ignored))
        warnIgnored(name, option);
    return command.validate(global);
}

bool isUsedBy(const Option &option, const Action &action)
{
    return option.actions.empty() || std::ranges::contains(option.actions, std::string_view(action.name));
}

QString actionNames(const Option &option)
{
    QStringList list;
    for (const std::string_view name : option.actions)
        list.append(QString::fromLatin1(name));
    return list.join(u", "_s);
}

QStringList globalOptionNames(unsigned globals)
{
    QStringList names;
    for (const auto &[flag, option] : globalNames) {
        if ((globals & flag) != 0)
            names.append(QString::fromLatin1(option));
    }
    return names;
}

void warnIgnored(const QString &commandLine, const QString &option)
{
    if (option == "--json"_L1)
        JsonOutput::instance().disable();
    complain(tr("warning: `%1` ignores %2").arg(commandLine, option));
}

QString unsafeToIgnore(const QString &commandLine, const QString &option)
{
    return tr("Error: `%1` would ignore %2, so nothing was done. Remove it to run the command anyway.")
        .arg(commandLine, option);
}

} // namespace csis::cli
