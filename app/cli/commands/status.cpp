// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/overviewoutput.h"
#include "app/cli/table.h"
#include "core/model/timetable.h"
#include "core/operations/drifttext.h"
#include "core/overview/overviewtext.h"
#include "core/pending/changetext.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/statusquery.h"
#include "workers/pipeline/remains.h"
#include "workers/process/hints.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QString activityOf(const overview::DeployedRow &row, const overview::Facts &facts)
{
    const QDateTime &now = facts.now;
    using overview::OverviewText;
    QStringList parts{OverviewText::type(row), OverviewText::uptime(row, now),
                      row.isRunning() ? OverviewText::stopping(row, now) : QString()};
    parts.removeAll(QString());
    const QString text = parts.join(u", "_s);
    return facts.configuration && facts.configuration->opened ? facts.configuration->opened->conceal(text)
                                                              : text;
}

QStringList instanceTable(const overview::Summary &summary, bool withAddress)
{
    constexpr qsizetype addressColumn = 4;
    const QList<operations::InstanceStatus> &instances = summary.facts.status.instances;
    QList<QStringList> rows{{u"NAME"_s, u"STATE"_s, u"ID"_s, u"HOSTNAME"_s, u"ADDRESS"_s, {}}};
    for (const operations::InstanceStatus &one : instances) {
        rows.append({one.name, one.state, one.id, one.hostname, one.address, one.pending.join(u"; "_s)});
        if (!one.pending.isEmpty())
            rows.first().last() = u"PENDING"_s;
    }
    if (!withAddress) {
        for (QStringList &row : rows)
            row.removeAt(addressColumn);
    }
    QStringList lines = tableLines(rows);
    for (const operations::InstanceStatus &one : instances) {
        if (one.id.isEmpty())
            continue;
        lines.append(QString());
        if (const overview::DeployedRow *row = summary.row({u"instances"_s, one.name})) {
            lines.append(one.name + u": "_s + activityOf(*row, summary.facts));
            if (row->ssh)
                lines.append(one.name + u": "_s + overview::OverviewText::ssh(*row));
            if (row->loggedIn || !row->loginsProblem.isEmpty())
                lines.append(one.name + u": "_s + overview::OverviewText::logins(*row, summary.facts.now));
        }
        if (const QString reason = one.stopReason.text(); !reason.isEmpty())
            lines.append(one.name + u": "_s + reason);
        for (const QString &line : one.report.lines())
            lines.append(one.name + u": "_s + line);
    }
    return lines;
}

QStringList storageTable(const QList<operations::StorageStatus> &storages)
{
    QList<QStringList> rows{
        {u"STORAGE"_s, u"STATE"_s, u"ID"_s, u"ADDRESS"_s, u"SNAPSHOTS"_s, u"LAST COMPLETE"_s}};
    for (const operations::StorageStatus &one : storages) {
        const auto last = std::ranges::find(one.snapshots, true, &operations::SnapshotStatus::complete);
        rows.append(
            {one.name, one.state, one.id, one.address,
             one.snapshotsKnown ? QString::number(one.snapshots.size()) : u"-"_s,
             last == one.snapshots.end() ? QString() : last->id + u' ' + last->taken.toString(Qt::ISODate)});
    }
    return tableLines(rows);
}

QStringList changeLines(const events::Remaining &changes)
{
    return changes.isEmpty()
               ? QStringList()
               : QStringList{QString(), pending::ChangeText::conclusion(changes, {}).join(u"\n  "_s)};
}

// For the whole project, these are among what needs attention.
QStringList exceptionLines(const operations::DeploymentStatus &status, bool hasDrift)
{
    QStringList lines = hasDrift ? operations::DriftText::inStatus(status) : QStringList();
    if (status.isShutDown)
        lines << tr("This project was shut down with `destroy`. To create its resources again, run `%1`.")
                     .arg(process::hints().command({u"apply"_s, u"--redeploy"_s}));
    return lines.isEmpty() ? lines : QStringList{QString()} + lines;
}

QStringList elsewhereLines(const QStringList &changes)
{
    if (changes.isEmpty())
        return {};
    QStringList lines{
        tr("Applied from another checkout (pull, or run `%1`):").arg(mention(Remedies::sync()))};
    for (const QString &change : changes)
        lines << u"  "_s + change;
    return lines;
}

QStringList overviewLines(const overview::Summary &summary, bool isStrict)
{
    QList<overview::Attention> entries;
    for (const overview::Attention &line : summary.lines) {
        // A shared line is of use only if one command resolves all of it.
        if (line.buttons.value(0).fix != overview::Attention::Fix::ShowItem)
            entries.append(line);
        else
            std::ranges::copy_if(
                summary.attention, std::back_inserter(entries),
                [&](const overview::Attention &one) { return one.id == line.id && one.level == line.level; });
    }
    // These have lines of their own, which say more.
    entries.removeIf([](const overview::Attention &one) {
        return one.id == "project.shut-down"_L1 || one.id == "status.incomplete"_L1;
    });
    QStringList lines = attentionLines(tr("Needs attention:"), entries);
    if (!summary.rows.isEmpty()) {
        lines = QStringList{QString(), overview::OverviewText::totals(summary)} + lines;
        lines << QString() << summary.condition.text();
        if (!isStrict && !summary.condition.unchecked.isEmpty())
            lines << tr("To check everything, run `%1`.")
                         .arg(process::hints().command({u"status"_s, u"--strict"_s}));
    }
    return lines + switchLines(summary.switchSteps);
}

QJsonObject withOverview(QJsonObject json, const overview::Summary &summary, bool isWholeProject)
{
    QJsonArray instances = json["instances"_L1].toArray();
    for (QJsonValueRef value : instances) {
        QJsonObject instance = value.toObject();
        const overview::DeployedRow *row =
            summary.row({u"instances"_s, instance.value("name"_L1).toString()});
        if (!row)
            continue;
        if (row->ssh) {
            instance.insert("ssh_address"_L1, row->ssh->address);
            instance.insert("ssh_from"_L1, QJsonArray::fromStringList(row->ssh->ranges));
        }
        if (const QDateTime stop =
                model::nextStop(row->schedule.value_or(model::Schedule()), summary.facts.now);
            row->isRunning() && stop.isValid())
            instance.insert("next_stop"_L1, stop.toUTC().toString(Qt::ISODate));
        if (row->isRunning() && row->idleMinutes > 0)
            instance.insert("idle_stop_minutes"_L1, row->idleMinutes);
        value = instance;
    }
    json.insert("instances"_L1, instances);
    if (isWholeProject) {
        json.insert("totals"_L1, summary.totals.toJson());
        json.insert("attention"_L1, attentionJson(summary.attention));
        json.insert("condition"_L1, summary.condition.toJson());
        if (!summary.switchSteps.isEmpty())
            json.insert("python_switch"_L1, switchJson(summary.switchSteps));
    }
    return json;
}

QStringList deploymentLines(const overview::Summary &summary, bool isStrict)
{
    const operations::DeploymentStatus &status = summary.facts.status;
    QStringList lines = instanceTable(summary, true);
    lines << QString() << storageTable(status.storages) << overviewLines(summary, isStrict)
          << exceptionLines(status, false) << changeLines(status.changes) << QString();
    if (status.billed) {
        QList<QStringList> rows{{u"ALSO BILLED"_s, u"ID"_s, u"NAME"_s, u"USD/MONTH"_s}};
        for (const operations::BilledResource &one : *status.billed)
            rows.append(
                {one.kind, one.id, one.name, one.monthly ? QString::number(*one.monthly, 'f', 2) : u"?"_s});
        lines << tableLines(rows) << QString();
    }
    for (const auto &[arn, addresses] : status.roles.asKeyValueRange())
        lines << tr("Role %1, declared for: %2").arg(arn, addresses.join(u", "_s));
    lines << elsewhereLines(status.appliedElsewhere) << status.warnings;
    if (!status.age.isEmpty())
        lines << status.age;
    lines << tr("Read at %1.").arg(status.read.toString(Qt::ISODate));
    return lines;
}

int printStatus(const GlobalOptions &global, QJsonObject json, const QStringList &lines,
                const QStringList &problems, bool needsAttention = false)
{
    const int code = problems.isEmpty() && !needsAttention ? 0 : 1;
    if (!global.json)
        return tell(global, {code, lines, problems});
    json.insert("exit"_L1, code);
    printJson(json);
    return code;
}

class StatusCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"status",
                "Show which instances are running",
                CommandGroup::Resources,
                DryRun::readOnly(),
                {Globals::Project | Globals::Json},
                "status\nstatus db --json\nstatus --all\nstatus --logins\nstatus --strict",
                Deployed::Status};
    }

    void declare(OptionSet &options) override
    {
        options.list("instances", m_names, "Names, host names or aliases (default: all instances)")
            .namesInstance();
        options.flag("--all", m_detail.isWhole,
                     "Also show addresses, storages, snapshots and what other checkouts applied");
        options
            .flag("--billed", m_billed,
                  "Also list what else is billed, such as snapshots, AMIs and endpoints")
            .needs("--all");
        options.flag("--logins", m_detail.asksInstances,
                     "Ask each running instance who is logged in, and for a new report");
        options.flag(
            "--quick", m_detail.isQuick,
            "Leave out what takes a request each, such as roles, schedules and the reasons of idle stops");
        options.flag(
            "--strict", m_isStrict,
            "Check everything, and exit with code 1 if something needs attention or was not checked");
    }

    QString validate(const GlobalOptions &) const override
    {
        if (m_isStrict && (m_detail.isQuick || !m_names.isEmpty()))
            return tr("status --strict checks everything, so it takes neither names nor --quick.");
        return m_detail.isWhole && !m_names.isEmpty() ? tr("status --all takes no names.") : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        const runs::DeployedProject &project = deployed(global);
        if (m_detail.isWhole || m_isStrict)
            return printWhole(global, project);
        if (const auto failed = project.failure())
            return tell(global, *failed);
        const runs::LoadedTree *tree = &project.tree();
        operations::DeploymentStatus report = runs::queryStatus(project, m_names, m_detail);
        report.warnings << project.warnings();
        const overview::Summary summary = summaryOf(project, report);
        QJsonObject json = toJson(report);
        json.remove("storages"_L1); // they were not asked for
        const int code =
            printStatus(global, withOverview(json, summary, m_names.isEmpty()),
                        instanceTable(summary, false) +
                            (m_names.isEmpty() ? overviewLines(summary, false) : QStringList()) +
                            exceptionLines(report, !m_names.isEmpty()) + changeLines(report.changes) +
                            (project.hasUnseen ? elsewhereLines(report.appliedElsewhere) : QStringList()) +
                            report.warnings,
                        report.problems);
        const bool hasLaunched =
            std::ranges::any_of(tree->meta.launchParams, [](const auto &one) { return one.launched; });
        if (global.target == runs::Target::Cloud && !hasLaunched && !runs::launchedInSandbox(*tree).isEmpty())
            complain(tr("No instance is launched in AWS. To see those in the sandbox, run `%1`.")
                         .arg(process::hints().command({u"status"_s, u"--target"_s, u"sandbox"_s})));
        return code;
    }

private:
    int printWhole(const GlobalOptions &global, const runs::DeployedProject &project) const
    {
        runs::StatusDetail detail = m_detail;
        // The check for drift asks about each resource, so the status need not.
        if (m_isStrict)
            detail = {
                .isQuick = true, .asksInstances = global.target == runs::Target::Cloud, .isWhole = true};
        operations::DeploymentStatus status = runs::queryStatus(project, {}, detail);
        const bool isLoaded = project.errors.isEmpty() && !project.failure();
        if (m_billed && isLoaded)
            runs::addBilledResources(project.aws(), status);
        const overview::Summary summary =
            m_isStrict && isLoaded ? checkedSummaryOf(project, status) : summaryOf(project, status);
        return printStatus(global, withOverview(toJson(status), summary, true),
                           deploymentLines(summary, m_isStrict), status.problems,
                           m_isStrict && summary.condition.state != overview::Condition::State::Ok);
    }

    QStringList m_names;
    bool m_isStrict = false;
    bool m_billed = false;
    runs::StatusDetail m_detail;
};

const RegisterCommand<StatusCommand> registerStatus;

} // namespace
} // namespace csis::cli
