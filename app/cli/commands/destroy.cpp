// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"
#include "app/cli/table.h"
#include "app/cli/terminalreview.h"
#include "core/cost/costtext.h"
#include "workers/pipeline/shutdown.h"
#include "workers/process/hints.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class DestroyCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"destroy",
                "Delete everything that is deployed, and list what remains",
                CommandGroup::Main,
                DryRun::supported(tr("Same as --plan.")),
                {Globals::RootDir | Globals::Target | Globals::Overlay | Globals::Json | Globals::Verbose,
                 Globals::Undeclare},
                "destroy --plan\ndestroy"};
    }

    void declare(OptionSet &options) override
    {
        options.flag("--plan", m_request.planOnly,
                     "Show the plans of the instances and storages, and delete nothing");
        options.flag("--yes", m_yes, "Do not ask for the project's name; the gate still runs");
        options.flag("--keep-bootstrap", m_request.keepsBootstrap, "Keep what bootstrap created");
        options
            .flag("--delete-state", m_request.deletesState,
                  "Also delete the state bucket that bootstrap created")
            .excludes("--keep-bootstrap");
        options.list("--allow-change", m_allowChange,
                     "ADDRESS=RULE: allow a change that this gate rule blocks");
        options.list("--discard", m_request.discarded,
                     "Also delete the unrecorded instance or volume with this ID, after a snapshot");
        options
            .list("--release-lock", m_request.releasedLocks,
                  "Release the state lock with this ID, which a killed run left")
            .excludes("--plan");
        options.number("--lock-timeout", m_request.lockTimeoutSeconds,
                       "Seconds to wait for another run's state lock (default: 120)", 0, 86400);
        options.text("--events", m_events, eventsHelp).takesFile();
    }

    QString validate(const GlobalOptions &global) const override { return eventsConflict(m_events, global); }

    int execute(const GlobalOptions &global) override
    {
        m_request.tree = treeOptions(global);
        m_request.planOnly |= global.dryRun;
        m_request.asks = !m_yes;
        for (const QString &text : std::as_const(m_allowChange)) {
            const Result<gate::GuardSanction> allowed = gate::allowedChange(text);
            if (!allowed)
                return tell(global, {2, {}, {allowed.error().message}});
            m_request.allowedChanges.append(*allowed);
        }
        RunConsole console;
        if (!console.open(m_events))
            return 2;
        TerminalReview review(console, global);
        runs::Shutdown shutdown(m_request, review.channels());
        console.onStop([&shutdown] { shutdown.stop(); });
        const Result<void> result = shutdown.run();
        if (!result && !review.hasSaid(result.error().message))
            complain(result.error().message);
        const std::optional<runs::Remains> &remains = shutdown.remains();
        const int code = result && (!remains || remains->problems.isEmpty()) ? 0 : 1;
        // Studio follows the events, which have so far told only of the instances and storages.
        if (code != 0 && remains && process::hints().isForStudio)
            console.events.send(failureAfterRun(result, *remains));
        QStringList lines = remains ? describe(*remains) : QStringList();
        QStringList again{u"destroy"_s};
        if (m_request.keepsBootstrap || m_request.deletesState)
            again.append(m_request.keepsBootstrap ? u"--keep-bootstrap"_s : u"--delete-state"_s);
        if (m_request.planOnly)
            lines.append(tr("Nothing was deleted."));
        else
            lines.append(result ? tr("The project is shut down.")
                                : tr("The project is NOT shut down. Run `%1` again to continue.")
                                      .arg(process::hints().command(again)));
        if (global.json)
            printJson(QJsonObject{{u"exit"_s, code},
                                  {u"error"_s, result ? QJsonValue() : result.error().message},
                                  {u"remains"_s, remains ? json(*remains) : QJsonValue()}});
        else
            std::ranges::for_each(lines, console.printsEvents() ? complain : printLine);
        return code;
    }

private:
    static events::RunFinished failureAfterRun(const Result<void> &result, const runs::Remains &remains)
    {
        if (!result)
            return {.exit = 1,
                    .reason = result.error().message,
                    .advice = {result.error().advice.sentence, {Remedies::deleteEverything()}}};
        return {.exit = 1,
                .reason = tr("The project is shut down.") + u' ' +
                          tr("It is unknown whether more remains: %1").arg(remains.problems.join(u'\n'))};
    }

    static QStringList describe(const runs::Remains &remains)
    {
        QStringList lines;
        QList<QStringList> rows{{u"REMAINS"_s, u"COST"_s, u"NAME"_s}};
        for (const cost::ItemCost &one : remains.estimate.items)
            rows.append({one.item.name, cost::CostText::amount(one), one.title});
        if (rows.size() > 1)
            lines = tableLines(rows) << tr("Total: %1").arg(cost::CostText::amount(remains.estimate));
        else if (remains.problems.isEmpty())
            lines.append(tr("Nothing remains in AWS."));
        for (const QString &problem : remains.problems)
            lines.append(tr("It is unknown whether more remains: %1").arg(problem));
        return lines + remains.notes;
    }

    static QJsonValue json(const runs::Remains &remains)
    {
        QJsonArray resources;
        for (const cost::ItemCost &one : remains.estimate.items)
            resources.append(
                QJsonObject{{u"id"_s, one.item.name},
                            {u"name"_s, one.title},
                            {u"monthly"_s, one.hasUnknown || one.hasUsage ? QJsonValue() : one.monthly}});
        return QJsonObject{{u"resources"_s, resources},
                           {u"monthly"_s, remains.estimate.monthly},
                           {u"problems"_s, QJsonArray::fromStringList(remains.problems)},
                           {u"notes"_s, QJsonArray::fromStringList(remains.notes)}};
    }

    runs::ShutdownRequest m_request;
    QStringList m_allowChange;
    QString m_events;
    bool m_yes = false;
};

const RegisterCommand<DestroyCommand> registerDestroy;

} // namespace
} // namespace csis::cli
