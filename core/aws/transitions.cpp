// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/transitions.h"

#include "core/aws/addresses.h"
#include "core/aws/pythonmodules.h"
#include "core/aws/storagetype.h"
#include "core/meta/applied.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QList<terraform::Sanction> editedParts(const StorageType &type, const StorageView &storage)
{
    const bool modeChanged =
        !storage.recorded.shareMode.isEmpty() && storage.recorded.shareMode != storage.shareMode;
    QList<terraform::Sanction> sanctions;
    for (auto part = storage.recorded.parts.keyBegin(); part != storage.recorded.parts.keyEnd(); ++part) {
        if (type.declaresPart(storage, *part) &&
            !(modeChanged && ownPartName(*part).startsWith("aws_efs_access_point.this["_L1)))
            continue;
        sanctions.append({moduleAddress(storage.ref()) + u'.' + *part,
                          u"the settings of storage %1 changed"_s.arg(storage.name),
                          {storage.key(u"groups"_s), storage.key(u"public_read"_s),
                           storage.key(u"share_mode"_s), storage.key(u"lifecycle"_s), storage.key(u"backup"_s)}});
    }
    return sanctions;
}

} // namespace

Transition transitionOf(const StorageRootView &root, const StorageView &storage)
{
    const StorageType &type = StorageType::of(root.capability);
    Transition transition;
    const QString from = storage.current.value_or(QString());
    if ((from != "active"_L1 && from != "archived"_L1) || (!storage.declared && storage.recorded.retain))
        return transition;
    const terraform::SourceList sources{storage.key(u"state"_s), storage.key(u"name"_s)};
    const auto effect = [&](terraform::EffectKind kind) {
        transition.effects.append({kind, storage.name, sources});
    };
    const meta::SnapshotRecord &snapshot = storage.recorded.snapshot;
    const bool isArchived = root.archives && from == "archived"_L1;

    if (isLive(root, storage)) {
        transition.sanctions = editedParts(type, storage);
        const bool deleteIsPending =
            !snapshot.id.isEmpty() && snapshot.volume != storage.recorded.id && !snapshot.keep;
        if (isArchived || deleteIsPending)
            effect(terraform::EffectKind::Restore);
        return transition;
    }
    if (isArchived) {
        if (storage.state == "destroyed"_L1 && !storage.finalSnapshot && !snapshot.keep)
            effect(terraform::EffectKind::DeleteSnapshot);
        return transition;
    }
    transition.sanctions.append({moduleAddress(storage.ref()),
                                 storage.declared
                                     ? u"storage %1 is declared %2"_s.arg(storage.name, storage.state)
                                     : u"storage %1 is no longer declared"_s.arg(storage.name),
                                 sources});
    effect(type.effectBeforeDeletion());
    if (root.archives && (storage.state == "archived"_L1 || storage.finalSnapshot))
        effect(storage.state == "archived"_L1 ? terraform::EffectKind::Snapshot : terraform::EffectKind::FinalSnapshot);
    return transition;
}

bool expiresOnlyNewVersions(const StorageView &storage)
{
    const QMap<QString, QString> &parts = storage.recorded.parts;
    return storage.backup && !storage.recorded.retained && parts.contains(s3StorageType().dataAddress()) &&
           !parts.contains(u"aws_s3_bucket_versioning.this[0]"_s) && !storage.lifecycle.contains(u"expire_days"_s);
}

void addStateChanges(terraform::StateChanges &changes, const StorageRootView &root,
                     const StorageView &storage)
{
    if (!storage.current)
        return;
    const QString module = moduleAddress(storage.ref());
    const terraform::Source source = storage.key(u"name"_s);
    QStringList earlier;
    for (const QString &name : storage.recorded.movedFrom)
        earlier.append(moduleAddress({storagesKind, name}));
    changes.move(earlier, module, source);

    if (!storage.declared && storage.recorded.retain)
        changes.forget(module, u"storage %1 is retained"_s.arg(storage.name), source);
    if (!(storage.recorded.retained || storage.isStateLost) || !isLive(root, storage))
        return;
    QMap<QString, QString> parts;
    const StorageType &type = StorageType::of(root.capability);
    for (const QString &part : storage.recorded.parts.keys()) {
        if (const QString id = type.importId(root, storage, part); !id.isEmpty() && type.declaresPart(storage, part))
            parts.insert(part, id);
    }
    changes.import(module, parts, (storage.isStateLost ? u"the state of storage %1 was lost"_s : u"storage %1 exists already and was retained or imported"_s).arg(storage.name), source);
}

QList<terraform::Sanction> unfinishedResources(const meta::MetaState &meta, const QString &root)
{
    const meta::AppliedRoot applied = meta::appliedRoots(meta).value(root);
    QList<terraform::Sanction> sanctions;
    for (const yaml::Record &address : applied.raw[u"tainted"_s].list())
        sanctions.append({address.text(), u"run %1 ended while creating it"_s.arg(applied.run), {}});
    return sanctions;
}

} // namespace csis::aws
