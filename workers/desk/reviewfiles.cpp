// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/reviewfiles.h"

#include "core/base/remedies.h"
#include "core/events/codec.h"
#include "workers/cloud/pricelist.h"
#include "workers/desk/runarchive.h"
#include "workers/runs/runfolder.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QIODevice>
#include <QMap>

using namespace Qt::StringLiterals;

namespace csis::desk {

namespace {

// The folders of the runs in `directory`, by run ID. With `root`, only those of that root module.
QMap<QString, QString> runFolders(const QString &directory, const QString &root = {})
{
    QMap<QString, QString> folders;
    for (const QFileInfo &run : QDir(directory).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        QFile file(run.filePath() + u"/events.jsonl"_s);
        const auto isOfRoot = [&] {
            const QList<events::Event> first = events::Decoder().feed(file.readLine());
            const auto *started = first.isEmpty() ? nullptr : first.first().as<events::RunStarted>();
            return started && QFileInfo(started->tree) == QFileInfo(root);
        };
        if (root.isEmpty() ? file.exists() : file.open(QIODevice::ReadOnly) && isOfRoot())
            folders.insert(run.fileName(), run.filePath());
    }
    return folders;
}

} // namespace

runreview::PlanDetails readPlanDetails(const QString &path)
{
    constexpr qint64 sizeLimit = 256LL * 1024 * 1024;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {{}, {}, file.errorString()};
    if (file.size() > sizeLimit)
        return {{}, {}, QCoreApplication::translate("csis::desk", "the plan is larger than 256 MB")};
    return runreview::parsePlanDetails(file.readAll(), cloud::cachedPrices());
}

Result<runreview::ReviewBuilder> readRun(const QString &project, const QString &id)
{
    QMap<QString, QString> runs = runFolders(project + u"/.csis/runs"_s);
    runs.insert(runFolders(runs::statelessRunsDirectory(), project));
    const QStringList ids = runs.keys();
    if (ids.isEmpty())
        return failure(u"review.no-runs"_s,
                       QCoreApplication::translate("csis::desk", "%1 has no runs. Run `%2` first.")
                           .arg(project, mention(Remedies::plan())));
    if (!id.isEmpty() && !ids.contains(id))
        return failure(
            u"review.unknown-run"_s,
            QCoreApplication::translate("csis::desk", "There is no run '%1'. The latest run is %2.")
                .arg(id, ids.last()));
    const QDir folder(runs.value(id.isEmpty() ? ids.last() : id));
    QFile file(folder.filePath(u"events.jsonl"_s));
    if (!file.open(QIODevice::ReadOnly))
        return failure(u"review.unreadable"_s, QCoreApplication::translate("csis::desk", "Cannot read %1: %2")
                                                   .arg(file.fileName(), file.errorString()));

    runreview::ReviewBuilder builder;
    events::Decoder decoder;
    while (!file.atEnd()) {
        for (const events::Event &event : decoder.feed(file.readLine().trimmed() + '\n')) {
            if (event.as<events::Incompatible>())
                return failure(
                    u"review.newer"_s,
                    QCoreApplication::translate(
                        "csis::desk", "A newer version wrote this run. Update cs-image-system to read it."));
            builder.addEvent(event);
        }
    }
    if (!isRunProcess(builder.started().pid))
        builder.processEnded(false, {});
    // Events hold absolute paths, which are wrong once the project has moved.
    const QMap<QString, QString> plans = builder.planFiles();
    for (const auto &[root, path] : plans.asKeyValueRange())
        builder.setPlanDetails(root, readPlanDetails(folder.filePath(QFileInfo(path).fileName())));
    return builder;
}

} // namespace csis::desk
