// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/overviewoutput.h"

#include "app/cli/console.h"
#include "app/cli/table.h"
#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"
#include "workers/cloud/pricelist.h"
#include "workers/instances/statequery.h"
#include "workers/pipeline/monthcost.h"
#include "workers/process/hints.h"
#include "workers/team/githistory.h"
#include "workers/tools/providers.h"

using namespace Qt::StringLiterals;

namespace csis::cli {

overview::Summary summaryOf(const runs::DeployedProject &project, const operations::DeploymentStatus &status,
                            const overview::UsageReport &usage,
                            const std::optional<overview::DriftCheck> &drift)
{
    overview::Facts facts{.hasProject = true,
                          .status = status,
                          .usage = usage,
                          .drift = drift,
                          .prices = cloud::cachedPrices(),
                          .isSandbox = project.options.target == runs::Target::Sandbox,
                          .now = QDateTime::currentDateTimeUtc()};
    if (!project.failure()) {
        facts.configuration = project.tree().configuration;
        facts.meta = project.tree().meta;
    }
    for (const events::PendingItem &item : status.changes.items)
        facts.pending.append(pending::Pending{item});
    if (facts.configuration && overview::isSwitchingFromPython(facts)) {
        facts.isCommitted = !runs::committedConfiguration(project.tree()).isEmpty();
        facts.errors =
            int(std::ranges::count(runs::validateTree(project.tree(), true, tools::toolEnvironment()).found,
                                   Severity::Error, &Diagnostic::severity));
    }
    return overview::summarize(facts);
}

overview::Summary checkedSummaryOf(const runs::DeployedProject &project,
                                   const operations::DeploymentStatus &status)
{
    QJsonObject report;
    const runs::CommandAnswer answer =
        runs::stateQuery({.tree = project.options, .import = {}, .writesReport = false},
                         QProcessEnvironment::systemEnvironment(), &report);
    return summaryOf(project, status, runs::readMonthCost(project, status, cloud::cachedPrices()).usage,
                     overview::DriftCheck::fromOutput(QJsonDocument(report).toJson(), answer.err.join(u'\n'),
                                                      status.read));
}

QStringList switchLines(const QList<overview::SwitchStep> &steps)
{
    const qsizetype next = overview::nextStep(steps);
    if (next == steps.size())
        return {};
    QString text = steps[next].text;
    if (!steps[next].command.isEmpty())
        text += u' ' + tr("Run `%1`.").arg(process::hints().command(steps[next].command));
    return {QString(), tr("Switch from the Python program, step %1 of %2:").arg(next + 1).arg(steps.size()),
            u"  "_s + text};
}

QJsonArray switchJson(const QList<overview::SwitchStep> &steps)
{
    QJsonArray json;
    for (const overview::SwitchStep &step : steps)
        json.append(QJsonObject{{u"id"_s, step.id}, {u"text"_s, step.text}, {u"done"_s, step.isDone}});
    return json;
}

QJsonArray attentionJson(const QList<overview::Attention> &entries)
{
    QJsonArray json;
    for (const overview::Attention &one : entries)
        json.append(one.toJson());
    return json;
}

QStringList attentionLines(const QString &heading, const QList<overview::Attention> &entries)
{
    using Fix = overview::Attention::Fix;
    QStringList lines;
    for (const overview::Attention &one : entries) {
        const overview::Attention::Button button = one.buttons.value(0);
        const auto toRun = [](const QStringList &words) {
            return tr("Run `%1`.").arg(process::hints().command(words));
        };
        QString fix;
        if (button.fix == Fix::SetValue)
            fix = tr("Set `%1: %2` in its entry, and apply.").arg(button.key, button.value);
        else if (button.fix == Fix::EditField)
            fix = tr("Change `%1` in its entry, and apply.").arg(button.key);
        else if (button.fix == Fix::Archive)
            fix = tr("Set `state: archived` in its entry, and apply.");
        else if (button.fix == Fix::UpgradeImage)
            fix = toRun({u"upgrade"_s, u"instance"_s, one.item.name});
        else if (button.fix == Fix::DeleteSnapshots)
            fix = toRun(QStringList{u"snapshot"_s, u"delete"_s} + one.snapshots);
        else if (button.fix == Fix::Snapshot)
            fix = toRun(QStringList{u"snapshot"_s, u"create"_s} + one.names());
        else if (button.fix == Fix::Start)
            fix = toRun(QStringList{u"start"_s} + (one.hosts.isEmpty() ? one.names() : one.hosts));
        else if (button.fix == Fix::Restart)
            fix = toRun(QStringList{u"reboot"_s} + one.names());
        else if (button.fix == Fix::ShowCost)
            fix = toRun({u"cost"_s, u"--so-far"_s});
        else if (button.fix == Fix::ShowPeople)
            fix = tr("Add `public_keys` to their entries, and apply.");
        else if (button.fix == Fix::Review &&
                 one.id != "resource.unrecorded"_L1) // its text has the next step
            fix = toRun({u"apply"_s});
        else if (one.level == overview::Attention::Level::Unchecked)
            fix = one.log.section(u'\n', 0, 0);
        lines.append(u"  "_s + QStringList{one.text, fix, button.remains}.join(u' ').simplified());
        // It names the security group and the rule.
        for (const QString &line : one.id == "port.open"_L1 ? one.log.split(u'\n') : QStringList())
            lines.append(u"    "_s + line);
    }
    return lines.isEmpty() ? lines : QStringList{QString(), heading} + lines;
}

} // namespace csis::cli
