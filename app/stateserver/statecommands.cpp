// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/stateserver/commands.h"

#include "workers/stateserver/administration.h"
#include "workers/stateserver/publish.h"

using namespace Qt::StringLiterals;
using namespace csis::statestore;

namespace csis::stateserver {
namespace {

using Access = StateSession::Access;
using StateAction = std::function<Result<Report>(Service &, const StateCall &)>;

constexpr const char *versionHelp = "A name from 'versions', a serial, 'previous' or 'current'";

// A command whose first argument is a state.
struct StateCommand : Command
{
    StateCommand(CommandLine &cli, const char *name, const char *help)
        : Command(cli.add(name, help)), m_cli(cli), m_path(required("state", "The state, as project/name"))
    {
    }

    void onRun(Access access, const StateAction &action) const
    {
        const auto run = [path = m_path, access, action](const ServerSettings &settings) {
            return StateSession::run(settings, *path, access, action);
        };
        if (access == Access::Read)
            m_cli.onRun(*this, run);
        else
            m_cli.onAuditedRun(*this, run, m_path);
    }

private:
    CommandLine &m_cli;
    Value<QString> m_path;
};

QString orDash(const QString &text)
{
    return text.isEmpty() ? u"-"_s : text;
}

QString versionColumns(const VersionSummary &version)
{
    return u"  serial %1  %2  %3"_s.arg(orDash(version.serial), orDash(version.writtenAt),
                                        orDash(version.writtenBy));
}

Report restoredReport(const VersionSummary &current)
{
    return {
        .lines = {u"Restored as serial %1. No infrastructure was changed; run 'tofu plan' to compare."_s.arg(
            orDash(current.serial))},
        .json = {{u"current"_s, current.toJson()}}};
}

void addStates(CommandLine &cli)
{
    const Command command = cli.add("states", "List states and their lock holders");
    const auto withDeleted = command.flag("--deleted", "Include deleted states");
    cli.onRun(command, [=](const ServerSettings &settings) {
        return listStoredStates(settings).transform([&](QList<StateSummary> states) {
            states.removeIf([&](const StateSummary &state) {
                return state.isDeleted && state.lock.id.isEmpty() && !*withDeleted;
            });
            Report report{.json = {{u"states"_s, toJsonArray(states)}}};
            for (const StateSummary &state : std::as_const(states)) {
                QString line =
                    state.id.left(12) + u"  "_s + orDash(state.path) + versionColumns(state.latest);
                if (state.isDeleted)
                    line += u"  deleted"_s;
                if (state.isLost)
                    line += u"  lost"_s;
                if (!state.lock.id.isEmpty())
                    line += u"  locked by %1 since %2, ID %3"_s.arg(
                        orDash(state.lock.who), orDash(state.lock.created), state.lock.id);
                report.lines.append(line);
            }
            return report;
        });
    });
}

Result<Report> listVersions(Service &service, const StateCall &call)
{
    return Management(service).versions(call).transform([](const QList<VersionSummary> &versions) {
        Report report{.json = {{u"versions"_s, toJsonArray(versions)}}};
        for (const VersionSummary &version : versions) {
            if (version.name != currentVersion)
                report.lines.append(version.name + versionColumns(version));
        }
        return report;
    });
}

void addShow(CommandLine &cli)
{
    const StateCommand command(cli, "show",
                               "Print a state or one of its versions, including sensitive values");
    const auto version = command.text("version", versionHelp, "current");
    command.onRun(Access::Read, [=](Service &service, const StateCall &call) {
        return Management(service).contents(call, *version).transform([](const QByteArray &state) {
            writeOutput(state);
            return Report();
        });
    });
}

Report diffReport(const QList<StateChange> &changes)
{
    Report report{.json = {{u"changes"_s, toJsonArray(changes)}}};
    for (const StateChange &change : changes) {
        if (change.action == "changed"_L1)
            report.lines.append(u"~ %1.%2: %3 -> %4"_s.arg(change.address, change.attribute,
                                                           orDash(change.before), orDash(change.after)));
        else
            report.lines.append((change.action == "added"_L1 ? u"+ "_s : u"- "_s) + change.address);
    }
    if (changes.isEmpty())
        report.lines.append(u"No differences in resources or outputs."_s);
    return report;
}

void addDiff(CommandLine &cli)
{
    const StateCommand command(cli, "diff", "Compare two versions of a state, with sensitive values masked");
    const auto from = command.text("from", versionHelp, "previous");
    const auto to = command.text("to", versionHelp, "current");
    command.onRun(Access::Read, [=](Service &service, const StateCall &call) {
        return Management(service).diff(call, *from, *to).transform(diffReport);
    });
}

void addRollback(CommandLine &cli)
{
    const StateCommand command(cli, "rollback", "Make an earlier version the current state");
    const auto version = command.required("version", "A name from 'versions', a serial or 'previous'");
    command.onRun(Access::Write, [=](Service &service, const StateCall &call) {
        return Management(service).rollback(call, *version).transform([&](const VersionSummary &current) {
            Report report = restoredReport(current);
            report.auditNote = u"rolled back to %1 as serial %2"_s.arg(*version, orDash(current.serial));
            return report;
        });
    });
}

Result<Report> undeleteState(Service &service, const StateCall &call)
{
    return Management(service).undelete(call).transform(restoredReport);
}

Result<Report> unlockState(Service &service, const StateCall &call)
{
    return Management(service).unlock(call).transform([](const LockSummary &lock) {
        return Report{.lines = {u"Released the lock that %1 acquired at %2"_s.arg(orDash(lock.who),
                                                                                  orDash(lock.created))},
                      .json = {{u"released"_s, lock.toJson()}}};
    });
}

Result<Report> acceptNextWrite(Service &service, const StateCall &call)
{
    return service.states().accept(call.id).transform([] { return Report{.json = {{u"accepted"_s, true}}}; });
}

void addPublish(CommandLine &cli)
{
    const Command command =
        cli.add("publish", "Copy chosen outputs of a state to ADDRESS-addresses, as TF_HTTP_USERNAME");
    const auto address = command.text("address", "The URL of the state (default: TF_HTTP_ADDRESS)");
    const auto outputs = command.list(
        "--output", "An output to publish; repeatable",
        {u"ipv4"_s, u"bridge_ipv4"_s, u"ipv6"_s, u"operator_limits_acl"_s, u"spire_generation"_s});
    const auto from =
        command.text("--from", "Take the values from this 'tofu output -json' file; - for standard input");
    cli.onRun(command, [=]() -> Result<Report> {
        const QString source = address->isEmpty() ? qEnvironmentVariable("TF_HTTP_ADDRESS") : *address;
        if (source.isEmpty())
            return failure(u"usage"_s, u"specify the URL of the state, or set TF_HTTP_ADDRESS"_s);
        return publishOutputs({.address = source, .outputs = *outputs, .valuesFile = *from})
            .transform([&](bool changed) {
                return Report{.lines = {changed ? u"Published "_s + outputs->join(u", ")
                                                : u"The published outputs are up to date."_s},
                              .json = {{u"changed"_s, changed}}};
            });
    });
}

} // namespace

void addStateCommands(CommandLine &commandLine)
{
    addStates(commandLine);
    StateCommand(commandLine, "versions", "List the earlier versions of a state, newest first")
        .onRun(Access::Read, listVersions);
    addShow(commandLine);
    addDiff(commandLine);
    addRollback(commandLine);
    StateCommand(commandLine, "undelete", "Restore a deleted state").onRun(Access::Write, undeleteState);
    StateCommand(commandLine, "unlock", "Release the lock of a state, whoever holds it")
        .onRun(Access::LockOnly, unlockState);
    StateCommand(commandLine, "accept", "Allow the next write to have a lower serial or a different lineage")
        .onRun(Access::Write, acceptNextWrite);
    addPublish(commandLine);
}

} // namespace csis::stateserver
