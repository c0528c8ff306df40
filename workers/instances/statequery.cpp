// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/statequery.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/config/sourcetree.h"
#include "core/operations/drifttext.h"
#include "core/pending/pendingchanges.h"
#include "workers/cloud/accounts.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/instances/accountdrift.h"
#include "workers/instances/instanceupdater.h"
#include "workers/instances/loststates.h"
#include "workers/instances/realityquery.h"
#include "workers/instances/storageimport.h"
#include "workers/process/hints.h"
#include "workers/runs/events.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QDateTime>
#include <QDir>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

operations::StateReport forStorage(operations::StateReport report)
{
    const process::CommandHints hints = process::hints().portable();
    for (QString &reason : report.unavailable)
        reason = hints.fill(reason);
    for (operations::Drift &drift : report.drift)
        drift.detail = hints.fill(drift.detail);
    return report;
}

bool sessionsLast(const config::Configuration &configuration, const QProcessEnvironment &environment, QStringList &lines)
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const int minutes = configuration.settings.config.expectedRunMinutes;
    bool last = true;
    for (const live::SessionState &one : cloud::sessionsOf(config::awsRuntimes(configuration), environment, now)) {
        lines.append(live::sessionLine(one, now, minutes));
        last = last && !live::isUnusable(one) && !live::isShort(one, now, minutes);
    }
    return last;
}

} // namespace

Result<QList<operations::Untracked>> askUntracked(const LoadedTree &tree, const QList<model::ItemRef> &items, const QProcessEnvironment &environment)
{
    AwsView aws(tree, environment);
    return operations::findUntracked(*tree.configuration, tree.meta, items, listerOf(aws));
}

Result<QList<operations::Untracked>> askUnrecorded(const LoadedTree &tree)
{
    AwsView aws(tree);
    return operations::findUnrecorded(*tree.configuration, tree.meta, listerOf(aws));
}

bool isAsApplied(const LoadedTree &tree, const QProcessEnvironment &environment, const QString &root)
{
    AwsView aws(tree, environment);
    return operations::compareState(*tree.configuration, tree.meta, askReality(aws, Depth::Parts), {}).verifiedRoots.contains(root);
}

Result<operations::StateReport> queryState(LoadedTree &tree, const QString &run, const QProcessEnvironment &environment, bool contact,
                                           const QList<gate::GuardSanction> &allowed)
{
    operations::Reality reality;
    if (AwsView aws(tree, environment); contact)
        reality = askReality(aws, Depth::Everything);
    reality.asked = contact;
    operations::StateReport report = operations::compareState(*tree.configuration, tree.meta, reality, run);
    for (operations::Drift &drift : report.drift) {
        const QString module = aws::moduleAddress({drift.kind + u's', drift.name});
        drift.hard = drift.hard && std::ranges::none_of(allowed, [&](const gate::GuardSanction &one) {
            return one.rule == "recreate"_L1 && gate::sanctions(module, one.address);
        });
    }
    // A dry run leaves no report where there is nothing to say.
    if (!contact && tree.stateReport.isEmpty() && report.drift.isEmpty())
        return report;
    QByteArray bytes = contact ? forStorage(report).encode() : operations::withRecordsOf(forStorage(report), tree.stateReport);
    if (tree.configuration->opened)
        bytes = tree.configuration->opened->conceal(QString::fromUtf8(bytes)).toUtf8();
    if (const auto written = files::replaceFile(QDir(tree.configuration->root).filePath(targetPath(tree.target, config::stateReportFile)), bytes); !written)
        return std::unexpected(written.error());
    tree.stateReport = bytes;
    return report;
}

CommandAnswer stateQuery(const StateRequest &request, const QProcessEnvironment &caller, QJsonObject *json)
{
    const Clock::Instant started = files::SystemClock().now();
    Result<LoadedTree> tree = loadTree(request.tree, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<QProcessEnvironment> environment = environmentForTarget(*tree, caller);
    if (!environment)
        return {1, {}, {u"state: "_s + environment.error().message}};
    CommandAnswer answer;
    const bool lasting = sessionsLast(*tree->configuration, *environment, answer.err);
    AwsView aws(*tree, *environment);
    Result<operations::StateReport> report =
        request.writesReport ? queryState(*tree, runId(started), *environment, true)
                             : operations::compareState(*tree->configuration, tree->meta, askReality(aws, Depth::Everything), runId(started));
    if (!report)
        return {1, {}, {u"state: "_s + report.error().message}};
    addAccountDrift(*report, aws); // a run has its own check of that
    if (!report->rootsWithoutValues.isEmpty() && !report->hasNoAnswer)
        report->unavailable.append(tr("the security groups, schedules, policies and other parts, because the last apply did not record them. Run `%1` once.")
                                       .arg(mention(Remedies::review())));
    answer.out = operations::DriftText::whole(*report, !process::hints().isForStudio);
    if (lasting)
        answer.err.clear();
    if (request.writesReport) {
        const LaunchScripts scripts = readLaunchScripts(*tree->configuration, tree->meta, *environment);
        answer.err += scripts.problems + pending::pendingChanges(*tree->configuration, tree->meta, {.launchScripts = scripts.byId}).insideNotes();
    }
    if (json) {
        const QString text = QString::fromUtf8(forStorage(*report).encode());
        *json = QJsonDocument::fromJson((tree->configuration->opened ? tree->configuration->opened->conceal(text) : text).toUtf8()).object();
        if (!report->rootsWithoutValues.isEmpty())
            json->insert("needs_apply"_L1, true);
    }
    if (report->hasNoAnswer)
        answer.err.append(tr("Nothing could be checked. Sign in or fix the cause above, and check again."));
    answer.exit = report->isHard() || report->hasNoAnswer || (request.strict && (report->isStrictlyWrong() || !lasting)) ? 1 : 0;
    return answer;
}

CommandAnswer stateImport(const StateRequest &request, const QProcessEnvironment &caller)
{
    const Clock::Instant started = files::SystemClock().now();
    Result<LoadedTree> tree = loadTree(request.tree, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<QProcessEnvironment> environment = environmentForTarget(*tree, caller);
    if (!environment)
        return refusal(u"state: "_s + environment.error().message);
    AwsView aws(*tree, *environment);
    operations::Reality reality = askReality(aws, Depth::Everything);
    reality.roots.clear(); // they refer to a configuration that is loaded again
    const CommandAnswer rebuilt = request.import.storages ? importLostStates(request.tree, *tree, reality) : CommandAnswer();
    if (rebuilt.exit != 0)
        return rebuilt;
    CommandAnswer adapted = request.import.storages ? importForeignStorages(request.tree, *tree, reality) : CommandAnswer();
    adapted.out = rebuilt.out + adapted.out;
    if (!adapted.out.isEmpty())
        tree = loadTree(request.tree, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const QList<meta::BuildRecord> before = tree->meta.lineage;
    const auto takeOver = [&](const LoadedTree &now, const lifecycle::Occasion &occasion) -> Result<operations::RecordChange> {
        const auto isIn = [](const QList<meta::BuildRecord> &lineage, const QString &id) {
            return std::ranges::find(lineage, id, &meta::BuildRecord::buildId) != lineage.end();
        };
        // What somebody disposed of since the account was asked is not foreign: it is gone.
        for (Result<QList<live::OwnImage>> &images : reality.images) {
            if (images)
                images->removeIf([&](const live::OwnImage &image) { return isIn(before, image.id) && !isIn(now.meta.lineage, image.id); });
        }
        operations::RecordChange change = operations::importState(now.configuration->forEmission(), now.meta, reality, request.import, occasion.run);
        const QString imported = change.lines.join(u", "_s);
        change.lines = adapted.out;
        if (!imported.isEmpty() || adapted.out.isEmpty())
            change.lines.append(imported.isEmpty() ? u"nothing foreign to import"_s : u"imported: "_s + imported);
        for (const QString &one : operations::compareState(*now.configuration, now.meta, reality, occasion.run).unavailable)
            change.lines.append(u"  unavailable: "_s + one);
        return change;
    };
    CommandAnswer answer = changeRecords(*tree, request.tree.root, {runId(started), recordTime()}, takeOver);
    answer.err += adapted.err;
    answer.exit = std::max(answer.exit, adapted.exit);
    return answer;
}

} // namespace csis::runs
