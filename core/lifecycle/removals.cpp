// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/removals.h"

#include "core/aws/addresses.h"
#include "core/aws/instanceroot.h"
#include "core/aws/removalrecords.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

/// The translation context of this file.
struct RemovalText
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::RemovalText)
};

/// What is left of a deleted item.
struct RemainingCopy
{
    QString sentence;
    bool exists = false;
};

RemainingCopy remainingCopy(const config::Configuration &configuration, const meta::MetaState &meta,
                            const model::ItemRef &item)
{
    const meta::ResourceRecord record = aws::recordAtRemoval(configuration, meta, item);
    if (item.kind == aws::instancesKind)
        return record.finalSnapshot
                   ? RemainingCopy{RemovalText::tr("A snapshot of its root volume is kept."), true}
                   : RemainingCopy{RemovalText::tr("No copy of its root volume is kept."), false};
    const meta::StorageRecord state = meta.storageState.value(item.name);
    if (state.facts.contains(u"adopted"_s))
        return RemainingCopy{RemovalText::tr("The adopted file system itself is kept."), true};
    const model::Storage *entry = configuration.storage(item.name);
    const bool isArchiveKept = state.state == "archived"_L1 && record.snapshot.keep;
    if (configuration.builderAs<model::EbsBuilder>(config::BuilderClass::Storage, recordedRoot(meta, item)) &&
        (isArchiveKept || (entry ? aws::takesFinalSnapshot(configuration, *entry) : record.finalSnapshot)))
        return RemainingCopy{RemovalText::tr("A final snapshot is kept."), true};
    if (record.parts.contains(u"aws_efs_backup_policy.this[0]"_s) ||
        record.parts.contains(u"aws_dlm_lifecycle_policy.this[0]"_s))
        return RemainingCopy{RemovalText::tr("No copy is made; only earlier backups remain."), false};
    return RemainingCopy{RemovalText::tr("No copy of its data is made, so this cannot be undone."), false};
}

} // namespace

bool isDeployed(const meta::MetaState &meta, const model::ItemRef &item)
{
    const meta::ResourceRecord record = meta::Resources(meta).find(item.kind, item.name);
    const bool exists = item.kind == aws::storagesKind
                            ? isRecorded(meta, item)
                            : meta.launchParams.value(item.name).launched || record.isUnfinished;
    return exists && !record.retained;
}

QList<model::ItemRef> deployedItems(const meta::MetaState &meta)
{
    QList<model::ItemRef> items;
    QStringList instances = meta.launchParams.keys() + meta::Resources(meta).unfinished();
    instances.removeDuplicates();
    for (const QString &name : std::as_const(instances))
        items.append({aws::instancesKind, name});
    for (const QString &name : meta.storageState.keys())
        items.append({aws::storagesKind, name});
    items.removeIf([&](const model::ItemRef &item) { return !isDeployed(meta, item); });
    return items;
}

QList<model::ItemRef> pendingRemovals(const config::Configuration &configuration, const meta::MetaState &meta)
{
    QList<model::ItemRef> items;
    for (const QString &name : meta.storageState.keys()) {
        const model::Storage *entry = configuration.storage(name);
        if ((!entry || entry->state == "destroyed"_L1) && isDeployed(meta, {aws::storagesKind, name}))
            items.append({aws::storagesKind, name});
    }
    for (const QString &name : aws::leftInstances({.configuration = configuration, .meta = meta})) {
        if (!meta.launchParams.value(name).ephemeral)
            items.append({aws::instancesKind, name});
    }
    return items;
}

RemovalDecision decideRemoval(const config::Configuration &configuration, const meta::MetaState &meta,
                              const RunOptions &options, const model::ItemRef &item)
{
    using enum RemovalDecision::Outcome;
    const QString id = aws::resourceId(meta, item);
    const model::RemovalRequest *request = aws::requestFor(configuration, item.kind, id);
    const bool isMissing = !configuration.item(item);
    const bool isUndeclared = configuration.undeclaredItems.contains(item);
    if (isMissing && aws::recordAtRemoval(configuration, meta, item).retain)
        return {item, id, Keep, {}, request || isUndeclared};
    if (request && !request->keep)
        return {item, id, Destroy, RemovalText::tr("Its deletion was requested."), true};
    if (isUndeclared)
        return {item, id, Destroy, RemovalText::tr("This run undeclares it."), true};
    // Turning the setting off takes an apply, so that one edit cannot do both.
    if (isMissing && (configuration.settings.config.explicitRemoval ||
                      meta::appliedRoots(meta).value(recordedRoot(meta, item)).explicitRemoval))
        return {item, id, Undecided, RemovalText::tr("A missing entry deletes nothing.")};
    if (!options.proofs || options.proofs->contains(item))
        return {item, id, Destroy, options.proofs ? options.proofs->value(item) : QString()};
    return {item, id, Undecided,
            RemovalText::tr("Nothing shows that it was removed here on purpose. Its entry may be on another "
                            "branch, in a stash, or in a checkout that has not pushed it.")};
}

Result<model::RemovalRequest> requestRemoval(const config::Configuration &configuration,
                                             const meta::MetaState &meta, const model::ItemRef &item,
                                             bool keep)
{
    const meta::ResourceRecord record = meta::Resources(meta).find(item.kind, item.name);
    model::RemovalRequest request{item.kind.chopped(1), item.name, aws::resourceId(meta, item),
                                  keep || record.retain};
    // Once the entry is gone, only the earlier request knows that it asked for a snapshot.
    if (const model::RemovalRequest *earlier = aws::requestFor(configuration, item.kind, request.id))
        request.finalSnapshot = earlier->finalSnapshot;
    bool isProtected = record.protect;
    const auto addPolicies = [&](const auto *entry) {
        if (!entry)
            return;
        isProtected |= entry->protect;
        request.keep |= entry->onRemove == "retain"_L1;
        request.finalSnapshot = !record.finalSnapshot && aws::takesFinalSnapshot(configuration, *entry);
    };
    if (item.kind == aws::storagesKind)
        addPolicies(configuration.storage(item.name));
    else
        addPolicies(configuration.instance(item.name));
    if (isProtected && !request.keep)
        return failure(
            u"remove.protected"_s,
            RemovalText::tr("The %1 is protected. To delete it, first apply its entry with `protect: false`.")
                .arg(describeItem(item)));
    return request;
}

QString describeRemoval(const config::Configuration &configuration, const meta::MetaState &meta,
                        const RemovalDecision &decision)
{
    if (decision.outcome == RemovalDecision::Outcome::Keep)
        return RemovalText::tr("The %1 (%2) stays in AWS and will no longer be managed.")
            .arg(describeItem(decision.item), decision.id);
    QStringList sentences{
        RemovalText::tr("The %1 (%2) will be deleted.").arg(describeItem(decision.item), decision.id),
        decision.reason, remainingCopy(configuration, meta, decision.item).sentence};
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

bool isFinalLoss(const config::Configuration &configuration, const meta::MetaState &meta,
                 const RemovalDecision &decision)
{
    return decision.outcome != RemovalDecision::Outcome::Keep &&
           !remainingCopy(configuration, meta, decision.item).exists;
}

QString describeItem(const model::ItemRef &item)
{
    if (item.kind == aws::instancesKind)
        return RemovalText::tr("instance '%1'").arg(item.name);
    if (item.kind == aws::storagesKind)
        return RemovalText::tr("storage '%1'").arg(item.name);
    return u"%1 '%2'"_s.arg(item.kind.chopped(1), item.name);
}

} // namespace csis::lifecycle
