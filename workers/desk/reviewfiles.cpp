// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/reviewfiles.h"

#include "workers/desk/runarchive.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QIODevice>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>

using namespace Qt::StringLiterals;

namespace csis::desk {

PlanDetails readPlanDetails(const QString &path)
{
    constexpr qint64 sizeLimit = 256LL * 1024 * 1024;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {{}, {}, file.errorString()};
    if (file.size() > sizeLimit)
        return {{}, {}, QCoreApplication::translate("csis::desk", "the plan is larger than 256 MB")};
    return parsePlanDetails(file.readAll());
}

Result<ReviewBuilder> readRun(const QString &project, const QString &id)
{
    const QDir runs(project + u"/.csis/runs"_s);
    QStringList ids = runs.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    ids.removeIf([&](const QString &name) { return !runs.exists(name + u"/events.jsonl"_s); });
    if (ids.isEmpty())
        return failure(
            u"review.no-runs"_s,
            QCoreApplication::translate("csis::desk", "%1 has no runs. Run `cs-image-system plan` first.")
                .arg(project));
    if (!id.isEmpty() && !ids.contains(id))
        return failure(
            u"review.unknown-run"_s,
            QCoreApplication::translate("csis::desk", "There is no run '%1'. The latest run is %2.")
                .arg(id, ids.last()));
    const QDir folder(runs.filePath(id.isEmpty() ? ids.last() : id));
    QFile events(folder.filePath(u"events.jsonl"_s));
    if (!events.open(QIODevice::ReadOnly))
        return failure(u"review.unreadable"_s, QCoreApplication::translate("csis::desk", "Cannot read %1: %2")
                                                   .arg(events.fileName(), events.errorString()));

    ReviewBuilder builder;
    qint64 pid = 0;
    while (!events.atEnd()) {
        const QJsonObject event = QJsonDocument::fromJson(events.readLine()).object();
        if (event["v"_L1].toInt() > 1)
            return failure(
                u"review.newer"_s,
                QCoreApplication::translate(
                    "csis::desk", "A newer version wrote this run. Update cs-image-system to read it."));
        pid = event["pid"_L1].toInteger(pid);
        builder.addEvent(event);
    }
    if (!isRunProcess(pid))
        builder.processEnded(false, {});
    // Events hold absolute paths, which are wrong once the project has moved.
    const QMap<QString, QString> plans = builder.planFiles();
    for (const auto &[root, path] : plans.asKeyValueRange())
        builder.setPlanDetails(root, readPlanDetails(folder.filePath(QFileInfo(path).fileName())));
    return builder;
}

} // namespace csis::desk
