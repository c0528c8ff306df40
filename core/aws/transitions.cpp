// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/transitions.h"

#include "core/aws/addresses.h"
#include "core/meta/applied.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// Access points, prefix markers, policies and lifecycle rules hold no data and follow the keys of their
// storage.
bool isDeclaredPart(const StorageView &storage, const QString &part)
{
    if (part.startsWith("aws_efs_access_point.this["_L1) || part.startsWith("aws_s3_object.group_prefix["_L1))
        return storage.allowedGroups.contains(part.section(u'"', 1, -2));
    if (part.endsWith(".public_read[0]"_L1))
        return storage.publicRead;
    return !part.startsWith("aws_s3_bucket_lifecycle_configuration."_L1) || !storage.lifecycle.isEmpty();
}

QList<terraform::Sanction> editedParts(const StorageView &storage)
{
    const bool modeChanged =
        !storage.recorded.shareMode.isEmpty() && storage.recorded.shareMode != storage.shareMode;
    QList<terraform::Sanction> sanctions;
    for (auto part = storage.recorded.parts.keyBegin(); part != storage.recorded.parts.keyEnd(); ++part) {
        if (isDeclaredPart(storage, *part) &&
            !(modeChanged && part->startsWith("aws_efs_access_point.this["_L1)))
            continue;
        sanctions.append({moduleAddress(storage.ref()) + u'.' + *part,
                          u"the settings of storage %1 changed"_s.arg(storage.name),
                          {storage.key(u"groups"_s), storage.key(u"public_read"_s),
                           storage.key(u"share_mode"_s), storage.key(u"lifecycle"_s)}});
    }
    return sanctions;
}

} // namespace

Transition transitionOf(const StorageRootView &root, const StorageView &storage)
{
    Transition transition;
    const QString from = storage.current.value_or(QString());
    if ((from != "active"_L1 && from != "archived"_L1) || (!storage.declared && storage.recorded.retain))
        return transition;
    const terraform::SourceList sources{storage.key(u"state"_s), storage.key(u"name"_s)};
    const auto effect = [&](const QString &kind) {
        transition.effects.append({kind, storage.name, sources});
    };
    const meta::SnapshotRecord &snapshot = storage.recorded.snapshot;
    const bool isArchived = root.archives && from == "archived"_L1;

    if (isLive(root, storage)) {
        transition.sanctions = editedParts(storage);
        const bool deleteIsPending =
            !snapshot.id.isEmpty() && snapshot.volume != storage.recorded.id && !snapshot.keep;
        if (isArchived || deleteIsPending)
            effect(u"restore"_s);
        return transition;
    }
    if (isArchived) {
        if (storage.state == "destroyed"_L1 && !storage.finalSnapshot && !snapshot.keep)
            effect(u"delete-snapshot"_s);
        return transition;
    }
    transition.sanctions.append({moduleAddress(storage.ref()),
                                 storage.declared
                                     ? u"storage %1 is declared %2"_s.arg(storage.name, storage.state)
                                     : u"storage %1 is no longer declared"_s.arg(storage.name),
                                 sources});
    effect(root.capability == "s3"_L1 ? u"empty"_s : u"check-detached"_s);
    if (root.archives && (storage.state == "archived"_L1 || storage.finalSnapshot))
        effect(storage.state == "archived"_L1 ? u"snapshot"_s : u"final-snapshot"_s);
    return transition;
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
        changes.forget(module, u"storage %1 has on_remove: retain"_s.arg(storage.name), source);
    if (!storage.recorded.retained || !isLive(root, storage))
        return;
    QMap<QString, QString> parts;
    for (const auto &[part, id] : storage.recorded.parts.asKeyValueRange()) {
        // The empty objects that mark prefixes are written again instead.
        if (isDeclaredPart(storage, part) && !part.startsWith("aws_s3_object."_L1))
            parts.insert(part, root.capability == "s3"_L1 ? bucketOf(root, storage) : id);
    }
    changes.import(module, parts, u"retained storage %1 is declared again"_s.arg(storage.name), source);
}

QList<terraform::Sanction> unfinishedResources(const meta::MetaState &meta, const QString &root)
{
    const meta::AppliedRoot applied = meta::appliedRoots(meta).value(root);
    QList<terraform::Sanction> sanctions;
    for (const yaml::Record &address : applied.raw[u"tainted"_s].list())
        sanctions.append({address.text(), u"run %1 failed while creating it"_s.arg(applied.run), {}});
    return sanctions;
}

} // namespace csis::aws
