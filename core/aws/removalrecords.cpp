// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/removalrecords.h"

#include "core/aws/addresses.h"
#include "core/meta/applied.h"
#include "core/secrets/markers.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::aws {

QString resourceId(const meta::MetaState &meta, const model::ItemRef &item)
{
    const meta::ResourceRecord record = meta::Resources(meta).find(item.kind, item.name);
    if (!record.id.isEmpty())
        return record.id;
    const QString name = record.createdAs.isEmpty() ? item.name : record.createdAs;
    if (item.kind == instancesKind) {
        const QString id = meta::instanceId(meta, item.name);
        return id.isEmpty() ? u"%1@%2"_s.arg(name, meta.launchParams.value(item.name).launchedRun) : id;
    }
    const meta::StorageRecord state = meta.storageState.value(item.name);
    QString run;
    for (const meta::StorageTransition &step : state.history) {
        if (step.to == "active"_L1)
            run = step.run;
    }
    const QString bucket = state.facts.value(u"bucket_name"_s);
    return u"%1@%2"_s.arg(bucket.isEmpty() || !secrets::markersIn(bucket).isEmpty() ? name : bucket, run);
}

const model::RemovalRequest *requestFor(const config::Configuration &configuration, const QString &kind,
                                        const QString &id)
{
    for (const model::RemovalRequest &request : std::views::reverse(configuration.settings.removed)) {
        if (request.id == id && request.kind + u's' == kind)
            return &request;
    }
    return nullptr;
}

meta::ResourceRecord recordAtRemoval(const config::Configuration &configuration, const meta::MetaState &meta,
                                     const model::ItemRef &item)
{
    meta::ResourceRecord record = meta::Resources(meta).find(item.kind, item.name);
    if (const model::RemovalRequest *request = requestFor(configuration, item.kind, resourceId(meta, item))) {
        record.retain |= request->keep;
        record.finalSnapshot |= request->finalSnapshot;
    }
    // Until the setting has been applied, no record says that its entry declined.
    if (configuration.settings.config.finalSnapshots &&
        !meta::appliedRoots(meta).value(record.root).finalSnapshots)
        record.finalSnapshot = true;
    return record;
}

bool takesFinalSnapshot(const config::Configuration &configuration, const model::Storage &storage)
{
    return storage.finalSnapshot.value_or(
        configuration.settings.config.finalSnapshots &&
        configuration.builderAs<model::EbsBuilder>(config::BuilderClass::Storage, storage.type));
}

bool takesFinalSnapshot(const config::Configuration &configuration, const model::Instance &instance)
{
    return !instance.ephemeral &&
           instance.finalSnapshot.value_or(configuration.settings.config.finalSnapshots);
}

} // namespace csis::aws
