// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/table.h"
#include "core/review/changetext.h"
#include "workers/instances/deploymentquery.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/statusquery.h"
#include "workers/pipeline/remains.h"
#include "workers/process/hints.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QStringList instanceTable(const QList<operations::InstanceStatus> &instances, bool withAddress)
{
    constexpr qsizetype addressColumn = 4;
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
               : QStringList{QString(),
                             review::ChangeText::conclusion(changes, {}, process::hints()).join(u"\n  "_s)};
}

QStringList unrecordedLines(const QList<operations::UnrecordedResource> &resources)
{
    QStringList lines;
    for (const operations::UnrecordedResource &one : resources)
        lines << QString() << one.text;
    return lines;
}

QStringList exceptionLines(const auto &status)
{
    QStringList lines;
    for (const operations::ResizedItem &one : status.resized)
        lines << one.text();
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
        tr("Applied from another checkout (pull, or run `%1`):").arg(process::mention(Remedies::sync()))};
    for (const QString &change : changes)
        lines << u"  "_s + change;
    return lines;
}

QStringList deploymentLines(const operations::DeploymentStatus &status)
{
    QStringList lines = instanceTable(status.instances, true);
    lines << QString() << storageTable(status.storages) << exceptionLines(status)
          << changeLines(status.changes) << unrecordedLines(status.unrecorded) << QString();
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
                const QStringList &problems)
{
    const int code = problems.isEmpty() ? 0 : 1;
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
        return {
            "status",           "Show which instances are running", CommandGroup::Resources,
            DryRun::readOnly(), {Globals::Project | Globals::Json}, "status\nstatus db --json\nstatus --all",
            Deployed::Status};
    }

    void declare(OptionSet &options) override
    {
        options.list("instances", m_names, "Names, host names or aliases (default: all instances)")
            .namesInstance();
        options.flag("--all", m_all,
                     "Also show addresses, storages, snapshots and what other checkouts applied");
        options
            .flag("--billed", m_billed,
                  "Also list what else is billed, such as snapshots, AMIs and endpoints")
            .needs("--all");
    }

    QString validate(const GlobalOptions &) const override
    {
        return m_all && !m_names.isEmpty() ? tr("status --all takes no names.") : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        const runs::DeployedProject &project = deployed(global);
        if (m_all) {
            operations::DeploymentStatus status = runs::queryDeployment(project);
            if (m_billed && project.errors.isEmpty())
                runs::addBilledResources(project.options, status);
            return printStatus(global, toJson(status), deploymentLines(status), status.problems);
        }
        if (const auto failed = project.failure())
            return tell(global, *failed);
        const runs::LoadedTree *tree = &project.tree();
        operations::StatusReport report = runs::instanceStatus(project, m_names);
        report.warnings << project.warnings();
        report.age = project.age;
        const int code =
            printStatus(global, toJson(report),
                        instanceTable(report.instances, false) + exceptionLines(report) +
                            changeLines(report.changes) + unrecordedLines(report.unrecorded) +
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
    QStringList m_names;
    bool m_all = false;
    bool m_billed = false;
};

const RegisterCommand<StatusCommand> registerStatus;

} // namespace
} // namespace csis::cli
