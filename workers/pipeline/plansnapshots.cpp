// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/plansnapshots.h"

#include "core/aws/addresses.h"
#include "core/base/names.h"
#include "workers/cloud/resourceactions.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/instances/snapshots.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool isFinalSnapshot(const events::SideEffect &effect)
{
    return effect.step.startsWith(effectName(terraform::EffectKind::FinalSnapshot));
}

QString newSnapshotName(const model::ItemRef &item, const QString &purpose, const QString &volume)
{
    return u"csis-%1-%2-%3-%4"_s.arg(hclLabel(item.name),
                                     item.kind == aws::instancesKind ? u"root"_s : purpose, volume,
                                     runId(files::SystemClock().now()));
}

} // namespace

PlanSnapshots::PlanSnapshots(LoadedTree &tree, const model::AwsRuntime &runtime, cloud::AwsClient client,
                             cloud::Progress progress)
    : m_tree(tree), m_runtime(runtime), m_client(std::move(client)), m_progress(std::move(progress))
{
}

// The volume may have been written to since an earlier attempt, so a snapshot serves only one step, once. A
// new one is incremental.
Result<void> PlanSnapshots::take(const events::SideEffect &own, const QList<events::SideEffect> &listed)
{
    QJsonObject byVolume = QJsonDocument::fromJson(contentsOf(file)).object();
    const QJsonObject waiting = byVolume.value(own.id).toObject();
    const Result<QJsonObject> started = waiting.isEmpty() ? start(own) : waiting;
    if (!started)
        return std::unexpected(started.error());
    byVolume.insert(own.id, QJsonObject());
    for (const events::SideEffect &other : listed) {
        // If that fails, its own step tries again and reports the cause.
        if (other.kind == terraform::EffectKind::Snapshot && !byVolume.contains(other.id))
            byVolume.insert(other.id, start(other).value_or(QJsonObject()));
    }
    const QString id = started->value("id"_L1).toString();
    const QString earlier = started->value("earlier"_L1).toString();
    const Result<void> completed =
        files::replaceFile(QDir::current().filePath(file), QJsonDocument(byVolume).toJson(), {.mode = 0600})
            .and_then([&] { return cloud::awaitSnapshot(m_client, id, m_progress); });
    if (!completed || own.item.kind == aws::instancesKind) // only its tags record that of a root volume
        return completed;
    return record(own.item.name,
                  {id, started->value("name"_L1).toString(), own.id, true, isFinalSnapshot(own)})
        .and_then(
            [&] { return earlier.isEmpty() ? Result<void>() : cloud::deleteSnapshot(m_client, earlier); });
}

Result<QJsonObject> PlanSnapshots::start(const events::SideEffect &effect)
{
    const QString name =
        newSnapshotName(effect.item, isFinalSnapshot(effect) ? u"final"_s : u"archive"_s, effect.id);
    return begin(effect.item, effect.id, name).and_then([&](const QString &id) -> Result<QJsonObject> {
        QJsonObject started{{u"id"_s, id}, {u"name"_s, name}};
        if (effect.item.kind == aws::instancesKind)
            return started;
        if (const meta::SnapshotRecord earlier =
                meta::Resources(m_tree.meta).find(aws::storagesKind, effect.item.name).snapshot;
            earlier.volume == effect.id)
            started.insert("earlier"_L1, earlier.id);
        return record(effect.item.name, {id, name, effect.id, false, isFinalSnapshot(effect)}).transform([&] {
            return started;
        });
    });
}

Result<QString> PlanSnapshots::begin(const model::ItemRef &item, const QString &volume,
                                     const QString &name) const
{
    return cloud::startSnapshot(m_client, volume, snapshotTags(*m_tree.configuration, m_runtime, item, name))
        .transform([this](const QString &id) {
            m_progress(tr("Started snapshot %1").arg(id));
            return id;
        });
}

Result<void> PlanSnapshots::takeUnrecorded(const model::ItemRef &item, const QString &volume) const
{
    return begin(item, volume, newSnapshotName(item, u"leftover"_s, volume))
        .and_then([this](const QString &id) { return cloud::awaitSnapshot(m_client, id, m_progress); });
}

Result<void> PlanSnapshots::record(const QString &storage, const meta::SnapshotRecord &snapshot)
{
    const CommandAnswer answer = changeRecords(
        m_tree, m_tree.configuration->root, {}, [&](const LoadedTree &tree, const lifecycle::Occasion &) {
            meta::Resources resources(tree.meta);
            meta::ResourceRecord entry = resources.find(aws::storagesKind, storage);
            entry.snapshot = snapshot;
            if (!snapshot.volume.isEmpty())
                entry.id = snapshot.volume;
            resources.set(aws::storagesKind, storage, entry);
            return operations::RecordChange{{{meta::file::resources, resources.encode()}}, {}};
        });
    return answer.exit == 0 ? Result<void>() : failure(u"records.refused"_s, answer.err.join(u'\n'));
}

} // namespace csis::runs
